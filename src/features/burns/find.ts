// Finds a connected SLO's burns: those of a period, each with its cost and its incident, or the latest one.

import type { Context } from '../../core/context.ts'
import { div, sign, toNumber } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { dateText, readDay } from '../../values/day.ts'
import { countedLength } from '../../values/hours/counted.ts'
import { readOutages } from '../../values/outage/options.ts'
import type { Outage } from '../../values/outage/types.ts'
import type { Period } from '../../values/periods/period.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { PART_OF_DAY } from '../../values/scan/patterns.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import { type Burn, findBurns, isFastBurn } from '../prometheus/burns.ts'
import { countsInSpell, overlapOf } from '../prometheus/counts.ts'
import { parseIndicator } from '../prometheus/indicator.ts'
import { prometheusOf } from '../prometheus/prometheus.ts'
import { lengthText } from '../record/describe.ts'
import { phaseOf } from '../record/phases.ts'
import type { Reader } from '../record/reader.ts'
import { openSpellOf } from '../record/size.ts'
import { type Budget, overWholePeriod } from '../slos/budget.ts'
import { tryBudgets } from '../slos/load-budget.ts'
import { incidentOfBurn } from '../slos/measured/cost.ts'
import type { Measured } from '../slos/measured/measure.ts'
import { objectiveToMeasure } from '../slos/measured/series.ts'
import { SMALLEST_BURN } from '../slos/measured/trouble.ts'
import { periodAt } from '../slos/objective.ts'
import type { AskedSpan } from './load-breakdown.ts'

export interface CostedBurn extends Burn {
  /** As a share of the budget that the SLO's balance is of, which leaves out time without data. */
  readonly cost: number
  /** As a share of a whole window's budget, as if time without data had the same traffic. */
  readonly wholeCost: number
  readonly incident: Incident | undefined
}

export type MeasuredBudget = Budget & { readonly measured: Measured }

export interface Burns {
  /** The SLO in the period that was asked for. */
  readonly during: MeasuredBudget
  /** The one budget that all costs are shares of. It's today's, unless the period ended before that began. */
  readonly window: MeasuredBudget
  readonly burns: readonly CostedBurn[]
}
/** This much more is read on each side, so that a burn which only partly lies in the period is shown whole. */
const MARGIN_MS = 2 * DAY_MS

const isMeasured = (budget: Budget): budget is MeasuredBudget => budget.measured !== undefined

/** The burns that took 1% of `window`'s budget or more, each counted as its incident would be. */
function costedBurns(budget: MeasuredBudget, window: MeasuredBudget): CostedBurn[] {
  const { measured = window.measured, allowed, period } = overWholePeriod(window)
  const costPerError = sign(allowed) === 0 ? 0 : toNumber(div(measured.secondsEach, allowed))
  const coveredShare = 1 - (measured.passedMs - measured.coveredMs) / countedLength(period)
  return budget.measured.burns
    .filter(({ bad }) => bad * costPerError >= SMALLEST_BURN)
    .map((burn) => (burn.isInGap ? burn : { ...burn, ...countsInSpell(burn, budget.measured.counted) }))
    .map((burn) => ({
      ...burn,
      cost: burn.bad * costPerError,
      wholeCost: burn.bad * costPerError * coveredShare,
      incident: incidentOfBurn(burn, budget),
    }))
}

function budgetWindowFor(slo: SloRow, period: Period | undefined, { clock }: Reader): Period {
  const current = periodAt(slo, clock.now)
  if (!period || period.to > current.from) return current
  return periodAt(slo, localOf(period.to - 1, clock.zone).toInstant())
}

/** The burns of each SLO, in a fixed number of queries. One that Prometheus has no figures for gets a sentence that says why. */
export async function loadBurns(
  slos: readonly SloRow[],
  period: Period | undefined,
  reader: Reader,
): Promise<(Burns | string)[]> {
  const load = (periodOf: (slo: SloRow) => Period): Promise<Budget[]> => tryBudgets(reader, slos, { periodOf })
  const [windows, inPeriod, withMargins] = await Promise.all([
    load((slo) => budgetWindowFor(slo, period, reader)),
    period && load(() => period),
    period && load(() => ({ ...period, from: period.from - MARGIN_MS, to: period.to + MARGIN_MS })),
  ])
  return windows.map((window, at) => {
    const during = inPeriod?.[at] ?? window
    const around = withMargins?.[at] ?? window
    if (!isMeasured(during) || !isMeasured(window) || !isMeasured(around))
      return during.problem ?? window.problem ?? around.problem ?? ''
    return { during, window, burns: costedBurns(around, window).filter((burn) => overlapOf(burn, during.period) > 0) }
  })
}

/** The latest Saturday. During a weekend, "last weekend" is the one before. */
function saturdayMeant(words: string, today: Temporal.ZonedDateTime): Temporal.ZonedDateTime {
  const daysSince = (today.dayOfWeek + 1) % 7
  const meansWeekBefore = daysSince < 2 && /last/i.test(words)
  return today.subtract({ days: daysSince + (meansWeekBefore ? 7 : 0) })
}

/** The hours at which each part of a day starts and ends. The night runs until 08:00 of the next day. */
const PARTS_OF_DAY: Readonly<Record<string, readonly [number, number]>> = {
  morning: [0, 12],
  afternoon: [12, 18],
  evening: [17, 24],
  night: [18, 32],
}

/** Reads the period to look for burns in: a usual one, or "the weekend", "yesterday afternoon", "14:00-16:00" or "around 14:30". */
export async function readBurnPeriod(typed: string, context: Context, clock: Clock): Promise<Period> {
  const words = typed.replace(/^overnight$/i, 'last night')
  const now = clock.now.epochMilliseconds
  const isSince = /^since /i.test(words)
  const period = (from: number, to: number, label: string): Period =>
    isSince
      ? { from, to: now, kind: 'calendar', text: `since ${timeText(from, clock)}` }
      : { from, to, kind: 'calendar', text: label }
  if (/^(?:since )?(?:the |last |this )?weekend$/i.test(words)) {
    const start = saturdayMeant(words, localOf(now, clock.zone).startOfDay())
    const from = start.epochMilliseconds
    return period(from, start.add({ days: 2 }).epochMilliseconds, `on the weekend of ${dateText(from, clock.zone)}`)
  }
  const values = valuesIn(words)
  if (values.some(({ kind }) => kind === 'time' || kind === 'range')) {
    // The parser for outages needs "since" before a single time, and then gives it no end.
    const [outage] = readOutages(isSince ? words : `since ${words}`, clock)
    const { from: start, to: end } = openSpellOf(phaseOf(outage as Outage, clock))
    if (isSince) return period(start, now, words)
    if (end !== Infinity)
      return period(start, end, `in the ${lengthText(end - start)} from ${timeText(start, clock)}`)
    return period(start - HOUR_MS, start + HOUR_MS, `within an hour of ${timeText(start, clock)}`)
  }
  const hours = PARTS_OF_DAY[new RegExp(`(?:${PART_OF_DAY})$`, 'i').exec(words)?.[0].toLowerCase() ?? '']
  if (!hours || values[0]?.kind !== 'day') return readPeriod(words, context, clock.zone)
  const midnight = readDay(values[0].text, clock).toPlainDateTime()
  const at = (hour: number): number => midnight.add({ hours: hour }).toZonedDateTime(clock.zone).epochMilliseconds
  return period(at(hours[0]), at(hours[1]), values[0].text)
}

/** Whoever asks without naming an outage this soon after a burn means that burn. */
const LATELY_MS = 6 * HOUR_MS

/** The burn that somebody means if they name no outage: the latest fast one on an SLO that counts requests. Rejects with NoData. */
export async function findLatestBurn(slos: readonly SloRow[], context: Pick<Context, 'asker' | 'prometheus'>) {
  const now = context.asker.now.epochMilliseconds
  const recent: { slo: SloRow; span: AskedSpan }[] = []
  for (const slo of slos) {
    const indicator = parseIndicator(slo)
    if (!indicator?.total) continue
    const objective = objectiveToMeasure(slo)
    const span = { from: now - 4 * LATELY_MS, to: now }
    const steps = await prometheusOf(context, slo.workspace).steps(indicator, objective, span, now)
    const burn = findBurns(steps, objective.allowed).findLast((each) => isFastBurn(each, objective.allowed))
    if (burn && now - burn.to < LATELY_MS)
      recent.push({ slo, span: { from: burn.from, to: burn.to, isOutage: true } })
  }
  return recent.toSorted((a, b) => b.span.to - a.span.to)[0]
}
