// Lays out the picture of a report or a weekly post: a bar for each SLO, and a strip of days.

import type { Overview, OverviewDay, OverviewRow } from '../../core/pictures/overview.ts'
import { canDraw } from '../../core/pictures/svg.ts'
import { type Block, compact, smallText } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText, uncapitalized } from '../../lib/format/text.ts'
import { sign } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import { dateText } from '../../values/day.ts'
import type { Period } from '../../values/periods/period.ts'
import { localOf } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { overlapOf } from '../prometheus/counts.ts'
import type { Reader } from '../record/reader.ts'
import { sizeOf } from '../record/size.ts'
import type { Budget } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import type { Lowered } from '../slos/exclusions.ts'
import { touches } from '../slos/ledger.ts'
import { notableBurns } from '../slos/measured/trouble.ts'
import { savedAt } from '../slos/objective.ts'
import type { Report, Standing } from './gather.ts'
import { badMonthsText, excludedAmountText, reportName, resultLabel, usedText } from './report-text.ts'
import { exclusionsEffect, type Result, resultOf } from './result.ts'
import { incidentsOf, isCounted } from './rows.ts'

const TONES: Readonly<Record<Result, OverviewRow['tone']>> = {
  missed: 'bad',
  'off-track': 'unsure',
  open: 'unsure',
  met: 'good',
  unmeasured: 'none',
  untracked: 'none',
}
const MOST_BARS = 12
const MOST_DAYS_NAMED = 8
/** With more, their names would leave no room for the SLO's. */
const MOST_MONTHS_NAMED = 2
/** Without any budget, all downtime is off the scale. Unlike Infinity, this survives JSON. */
const OFF_THE_SCALE = Number.MAX_SAFE_INTEGER
const STAR_NOTE = '* Rests on a decision that the report names'

interface Pictured {
  /** The file's name, without ".png". */
  readonly name: string
  readonly title: string
  /** The worst first. */
  readonly standings: readonly Standing[]
  /** The strip's time, which may differ from that of the budgets, and its counted incidents. */
  readonly period: Period
  readonly incidents: readonly Incident[]
  readonly zone: string
}

function monthsNote({ badMonths }: Standing): string {
  if (badMonths.length <= MOST_MONTHS_NAMED && new Set(badMonths.map(resultOf)).size < 2)
    return badMonthsText(badMonths)
  const isSure = badMonths.every((month) => resultOf(month) === 'missed')
  return `${isSure ? 'missed' : 'missed or in doubt'} in ${plural(badMonths.length, 'month')}`
}

/** An SLO's bar. There's only room for a word or two beside it, so bad months go above it. */
function rowOf(standing: Standing): OverviewRow {
  const { budget, result, badMonths } = standing
  const row = {
    name: budget.slo.name,
    result: resultLabel(standing),
    tone: result === 'met' && badMonths.length > 0 ? 'unsure' : TONES[result],
  }
  if (row.tone === 'none') return { ...row, figures: '' }
  const { seen } = budget.spent
  const used = shareOfBudget(budget, seen) ?? sign(seen) * OFF_THE_SCALE
  const figures = compact([usedText(budget), excludedAmountText(standing), monthsNote(standing)])
  return { ...row, figures: figures.join(', '), used }
}

/** Whether an SLO has a record of a day: a connected one if it has data, and any other once it was saved. */
function hasRecord({ slo, measured }: Budget, day: TimeSpan): boolean {
  if (!slo.indicator) return day.to > savedAt(slo)
  return measured?.steps.some((step) => overlapOf(step, day) > 0) ?? false
}

function daysOf({ standings, period, incidents, zone }: Pictured, { now }: Reader): OverviewDay[] {
  const budgets = standings.map(({ budget }) => budget)
  const burns = budgets.flatMap((budget) => notableBurns(budget))
  const spells = incidents.flatMap((incident) => sizeOf(incident, now))
  const days: OverviewDay[] = []
  let day = localOf(period.from, zone)
  while (day.epochMilliseconds < period.to) {
    const next = day.add({ days: 1 }).startOfDay()
    const span = { from: day.epochMilliseconds, to: next.epochMilliseconds }
    const hadOutage =
      burns.some((burn) => overlapOf(burn, span) > 0) ||
      spells.some((spell) => touches(spell, { ...period, ...span, kind: 'calendar' }))
    const quiet = span.from <= now && budgets.some((budget) => hasRecord(budget, span)) ? 'quiet' : 'unknown'
    days.push({ label: dateText(span.from, zone), dayOfMonth: day.day, state: hadOutage ? 'outage' : quiet })
    day = next
  }
  return days
}

const badDaysOf = (days: readonly OverviewDay[]): string[] =>
  days.flatMap(({ state, label }) => (state === 'outage' ? label : []))

function altText({ title, rows, rowsNote, days, daysTitle }: Overview): string {
  const results = rows.map(
    ({ name, result, figures }) => `${name}: ${compact([uncapitalized(result), figures]).join(', ')}`,
  )
  const dates = badDaysOf(days)
  const which = dates.length > 0 && dates.length <= MOST_DAYS_NAMED ? `: ${listText(dates)}` : ''
  return `${compact([title, ...results, rowsNote, daysTitle + which]).join('. ')}.`
}

/** The picture, and a key to the names that its font can't draw. Empty if no SLO has figures. */
function pictureBlocks(pictured: Pictured, reader: Reader): Block[] {
  const { name, title, standings } = pictured
  const shown = standings.slice(0, MOST_BARS)
  const rows = shown.map(rowOf)
  if (rows.every(({ used }) => used === undefined)) return []
  const days = daysOf(pictured, reader)
  const badDays = badDaysOf(days).length
  const overview: Overview = {
    title,
    rows,
    rowsNote: compact([
      standings.length > MOST_BARS && `The worst ${MOST_BARS} of ${standings.length} SLOs`,
      shown.some(({ decisions }) => decisions.effect) && STAR_NOTE,
    ]).join('. '),
    days,
    daysTitle: badDays > 0 ? `${plural(badDays, 'day')} with an outage` : `No outage counted ${pictured.period.text}`,
  }
  const drawn = rows.map((row, at) => (canDraw(row.name) ? row : { ...row, name: `SLO ${at + 1}` }))
  const key = rows.flatMap((row, at) => (canDraw(row.name) ? [] : `${drawn[at]?.name} is ${row.name}`))
  return [
    { kind: 'picture', name: `${name}.png`, overview: { ...overview, rows: drawn }, alt: altText(overview) },
    ...smallText(key.length > 0 && `In the picture, ${listText(key)}.`),
  ]
}

export function reportPicture(report: Report, reader: Reader): Block[] {
  const { id, standings, figures, rows, request } = report
  const pictured = {
    name: `reliability-${id}`,
    title: `Error budget used in ${reportName(report, reader)}`,
    standings,
    period: figures.period,
    incidents: incidentsOf(rows.filter(isCounted)),
    zone: request.zone,
  }
  return pictureBlocks(pictured, reader)
}

/** The weekly post's picture. `budgets` are each over their own window, the worst first. */
export function weeklyPicture(
  budgets: readonly Lowered[],
  week: Pick<Pictured, 'period' | 'incidents'>,
  reader: Reader,
): Block[] {
  function standingOf(lowered: Lowered): Standing {
    const { budget } = lowered
    const decisions = { lines: [], effect: exclusionsEffect(lowered), grounds: [] }
    return { budget, result: resultOf(budget), badMonths: [], decisions, decidedMonths: [] }
  }
  const pictured = {
    ...week,
    name: 'error-budgets',
    title: "Error budget used, and the past week's outages",
    standings: budgets.map(standingOf),
    zone: reader.clock.zone,
  }
  return pictureBlocks(pictured, reader)
}
