// What an incident cost of its SLO's budget, as figures, as JSON and as a sentence. docs/reference/counting.md has the rules.

import { z } from 'zod'
import { compact } from '../../core/reply.ts'
import { aboutPart, aboutShare, countText, plural, roughly } from '../../lib/format/numbers.ts'
import { listText, uncapitalized } from '../../lib/format/text.ts'
import {
  ceil,
  decimal,
  div,
  equal,
  floor,
  most,
  mul,
  type Ratio,
  sign,
  sum,
  toNumber,
  toPrecision,
  ZERO,
} from '../../lib/math/rational.ts'
import type { BadNews, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import { DAY_MS } from '../../values/time.ts'
import { isoText } from '../../values/time-text.ts'
import type { Burn } from '../prometheus/burns.ts'
import { countsOn } from '../record/counts-on.ts'
import { badNewsFor, incidentsOn, inOrder, type Reader } from '../record/reader.ts'
import { hasKnownLength, hasSize, isRunning, lacksImpact, lacksLength, sizeOf, startOf } from '../record/size.ts'
import { accountOf, type Budget, computeBudget, incidentCosts, leftAfter } from '../slos/budget.ts'
import { shareOfBudget } from '../slos/budget-json.ts'
import { goesByShare, leftText } from '../slos/budget-text.ts'
import { asMeasured, spentBy } from '../slos/ledger.ts'
import { incidentOfBurn, measuredUntil, scrapedBy, sightOf, sightText } from '../slos/measured/cost.ts'
import { fittingBurns, hasBothTimes, hasExactTimes, LAG_MS } from '../slos/measured/match.ts'
import { BRIEF_WAIT_MS, loadSeries, type Problem, type Series } from '../slos/measured/series.ts'
import { coveredText } from '../slos/measured/text.ts'
import { isCalendar, objectiveUntil, periodAt, targetAsRatio } from '../slos/objective.ts'
import { objectiveOf } from './budget-of.ts'

/** What one review's incidents on one SLO cost in one window. Every amount is in seconds. */
export interface Cost {
  readonly incidents: readonly Incident[]
  /** The whole window, as it's known today. */
  readonly budget: Budget
  /** As people saw it, at 100% if its impact is unknown. */
  readonly spent: Ratio
  /** False if a figure is missing, or Prometheus can't tell its errors from others. */
  readonly isKnown: boolean
  /** It's above `spent` if Prometheus doesn't show a logged incident. Undefined if nothing limits the cost. */
  readonly atMost: Ratio | undefined
  /** What the window had spent on the outages that it counts when it began, and when it ended. */
  readonly spentAtStart: Ratio
  readonly spentAtEnd: Ratio
  /** Those two leave out no outage. */
  readonly isBalanceExact: boolean
  /** The burns that its one vague outage may have been. */
  readonly fitting?: readonly Burn[]
}

/** What costs are worked out from. */
export interface CostBasis {
  readonly slo: SloRow
  /** Those whose cost is wanted. They replace any of `others` with the same id, so they can be a what-if. */
  readonly incidents: readonly Incident[]
  readonly others: readonly Incident[]
  readonly badNews: readonly BadNews[]
  readonly now: Ms
  /** For a connected SLO, over `spanToRead`. */
  readonly series?: Series | Problem | undefined
}

const firstStart = (incidents: readonly Incident[]): Ms => Math.min(...incidents.map(startOf))

function lastEnd(incidents: readonly Incident[], now: Ms): Ms {
  const ends = incidents.flatMap((each) => sizeOf(each, now).map(({ to }) => to))
  return Math.max(firstStart(incidents), Math.min(now, Math.max(...ends)))
}

/** An outage with a break at the turn of a month ends before it in the one, and starts after it in the other. */
function edgesIn(period: Period, incidents: readonly Incident[], now: Ms): { readonly start: Ms; readonly end: Ms } {
  const spells = incidents.flatMap((each) => sizeOf(each, now))
  const inside = spells.filter(({ from, to }) => from < period.to && to > period.from)
  if (inside.length === 0 || inside.length === spells.length)
    return { start: firstStart(incidents), end: lastEnd(incidents, now) }
  const end = Math.min(now, Math.max(...inside.map(({ to }) => to)))
  return { start: Math.min(...inside.map(({ from }) => from)), end }
}

/** The kind of window that the SLO had when an outage ended. A period that was cut short by a change gives way to the new one. */
function windowThen(slo: SloRow, end: Ms, now: Ms): string {
  const { window } = objectiveUntil(slo, end, now)
  const { to } = periodAt({ ...slo, window }, Temporal.Instant.fromEpochMilliseconds(Math.round(end)))
  return objectiveUntil(slo, to, now).window
}

/** The rolling window that ended with them, or each calendar period that they lie in. */
function windowsOf(slo: SloRow, incidents: readonly Incident[], now: Ms): Period[] {
  const then = { ...slo, window: windowThen(slo, lastEnd(incidents, now), now) }
  const at = (time: Ms): Period => periodAt(then, Temporal.Instant.fromEpochMilliseconds(Math.round(time)))
  if (!isCalendar(then.window)) return [at(lastEnd(incidents, now))]
  const windows = new Map<Ms, Period>()
  for (const { from, to, isTimed } of incidents.flatMap((each) => sizeOf(each, now))) {
    let window = at(from)
    windows.set(window.from, window)
    while (isTimed && window.to < to) {
      window = at(window.to)
      windows.set(window.from, window)
    }
  }
  return [...windows.values()].sort((a, b) => a.from - b.from)
}

/** A rolling window moves on during an outage, so it may have held more when that began. */
function windowAtStart(period: Period, incidents: readonly Incident[]): Period {
  const moved = period.kind === 'rolling' ? period.to - firstStart(incidents) : 0
  return { ...period, from: period.from - moved, to: period.to - moved }
}

const isCounted = ({ counts }: Incident): boolean => counts === 'yes'

function spentUntil(at: Ms, incidents: readonly Incident[], { period, traffic, now }: Budget): Ratio {
  const to = Math.max(period.from, Math.min(at, period.to))
  return spentBy(
    incidents.map((each) => accountOf(each, now)),
    { period: { ...period, to }, traffic },
  )
}

/** Whether a budget's figure has an outage. */
const isIn = ({ sized, measured }: Budget, { id, isLogged, counts }: Incident): boolean =>
  counts === 'yes' && (isLogged || sized.some((each) => each.id === id) || Boolean(measured?.matched.has(id)))

function costIn(budget: Budget, incidents: readonly Incident[]): Cost {
  const { now } = budget
  const own = incidents.filter(isCounted)
  const { start, end } = edgesIn(budget.period, incidents, now)
  const isOwn = ({ id }: Incident): boolean => incidents.some((each) => each.id === id)
  const around = budget.incidents.filter((each) => isCounted(each) && !isOwn(each))
  const others = around.filter((each) => isIn(budget, each))
  const charged = incidentCosts(inOrder([...others, ...own]), budget, now)
  const spent = sum(own.map(({ id }) => charged(id)))
  const lacksTime = own.some((each) => lacksLength(each) && !(budget.traffic && each.failed !== null))
  return {
    incidents,
    budget,
    spent,
    isKnown: !lacksTime && !own.some(lacksImpact),
    atMost: lacksTime ? undefined : spent,
    spentAtStart: spentUntil(start, others, budget),
    spentAtEnd: spentUntil(end, [...others, ...own], budget),
    isBalanceExact: [...around, ...own].every((each) => each.startsAt > end || isIn(budget, each)),
  }
}

/** Its time's errors are only its own if its times are known, and Prometheus may not show it at all. */
function measuredCostIn(budget: Budget, incidents: readonly Incident[]): Cost {
  const { measured, period, now } = budget
  const cost = costIn(budget, incidents)
  if (!measured) return { ...cost, spent: ZERO, isKnown: false, atMost: undefined, isBalanceExact: false }
  const own = incidents.filter(isCounted)
  const { kind } = sightOf(own, measured, now)
  const unseen = budget.unseen.filter(({ id }) => own.some((each) => each.id === id))
  const byOwnFigures = spentBy(
    unseen.map((each) => accountOf(each, now)),
    { period },
  )
  const isLost = kind === 'untimed' && unseen.length === 0
  const all = budget.incidents.filter(isCounted).map((each) => asMeasured(each, budget))
  return {
    ...cost,
    isKnown: kind === 'gap' ? own.every(hasSize) : kind !== 'unscraped' && !isLost && !own.some(lacksLength),
    atMost: isLost ? undefined : cost.atMost && most(cost.atMost, byOwnFigures),
    spentAtStart: measuredUntil(firstStart(incidents), 'start', all, { ...budget, measured }),
    spentAtEnd: measuredUntil(lastEnd(incidents, now), 'end', all, { ...budget, measured }),
    isBalanceExact: cost.isBalanceExact && budget.unseen.length === 0,
  }
}

/** Undefined if it may have been more or less. */
export const knownCost = ({ spent, isKnown, atMost }: Cost): Ratio | undefined =>
  isKnown && atMost && equal(spent, atMost) ? spent : undefined

/** An outage's burn may lie this far outside the times that people gave. */
const MARGIN_MS = DAY_MS

function spanToRead(slo: SloRow, incidents: readonly Incident[], now: Ms): Period {
  const windows = windowsOf(slo, incidents, now)
  const to = Math.min(now, (windows.at(-1)?.to ?? now) + MARGIN_MS)
  return { from: (windows[0]?.from ?? now) - MARGIN_MS, to, kind: 'rolling', text: 'around that time' }
}

/** Without those that another outage has. */
function burnsFor(incidents: readonly Incident[], around: Budget): Burn[] {
  const [only] = incidents
  if (!only || incidents.length > 1 || !around.measured) return []
  if (only.isLogged || !isCounted(only) || hasExactTimes(only) || isRunning(only, around.now)) return []
  return fittingBurns(only, around.measured).filter(
    (burn) => burn.to < around.now - LAG_MS && (incidentOfBurn(burn, around)?.id ?? only.id) === only.id,
  )
}

/** A vague outage first gets the times of its burn, since its window ends with that. */
function measuredCosts({ slo, incidents, badNews, now, series }: CostBasis, all: readonly Incident[]): Cost[] {
  const around = computeBudget({ slo, period: spanToRead(slo, incidents, now), incidents: all, badNews, now, series })
  const { measured } = around
  const own = incidents.map((each) => asMeasured(each, around))
  const known = measured ? { indicator: measured.indicator, steps: measured.steps, matched: measured.matched } : series
  return windowsOf(slo, own, now).map((window) => {
    const later = measured && window.kind === 'rolling' ? Math.min(now, scrapedBy(window.to, measured)) - window.to : 0
    const period = { ...window, from: window.from + later, to: window.to + later }
    const basis = { slo, period, incidents: all, badNews, now, series: known, withTimeToCome: true }
    return { ...measuredCostIn(computeBudget(basis), own), fitting: burnsFor(own, around) }
  })
}

/** One cost for each window, the earliest first. Pure. */
export function computeCosts(basis: CostBasis): Cost[] {
  const { slo, incidents, others, badNews, now } = basis
  const ids = new Set(incidents.map(({ id }) => id))
  const all = inOrder([...others.filter((each) => !ids.has(each.id)), ...incidents])
  if (slo.indicator) return measuredCosts(basis, all)
  const budgetFor = (period: Period): Budget => computeBudget({ slo, period, incidents: all, badNews, now })
  return windowsOf(slo, incidents, now).map((period) => {
    const cost = costIn(budgetFor(period), incidents)
    if (period.kind !== 'rolling') return cost
    const before = budgetFor(windowAtStart(period, incidents))
    const earlier = before.incidents.filter((each) => isIn(before, each) && !ids.has(each.id))
    return { ...cost, spentAtStart: spentUntil(firstStart(incidents), earlier, before) }
  })
}

/**
 * One cost for each review, SLO and window, in a fixed number of queries. An incident has none if it has no target. If Prometheus
 * gives no figures, its budget has a `problem` and its cost is unknown.
 */
export async function loadCosts(incidents: readonly Incident[], reader: Reader): Promise<Cost[]> {
  const { now } = reader
  const byService = Map.groupBy(incidents, ({ review, slo, service }) => JSON.stringify([review, slo ?? service]))
  const groups = [...byService.values()].flatMap((own) => {
    const slo = objectiveOf(own[0] as Incident, reader)
    return slo ? { slo, incidents: own } : []
  })
  const saved = groups.filter(({ slo }) => slo.id !== '')
  const windows = saved.flatMap((group) =>
    windowsOf(group.slo, group.incidents, now).flatMap((window) => [window, windowAtStart(window, group.incidents)]),
  )
  const from = Math.min(...windows.map((it) => it.from))
  const to = Math.max(...windows.map((it) => it.to))
  const slos = [...new Set(saved.map(({ slo }) => slo))]
  const others = slos.length > 0 ? await incidentsOn(reader, slos, from, to) : []
  const badNews = await badNewsFor(reader, [...others, ...incidents])
  const series = await Promise.all(
    groups.map(({ slo, incidents: own }) => loadSeries(slo, spanToRead(slo, own, now), reader, BRIEF_WAIT_MS)),
  )
  const othersOn = (slo: SloRow): Incident[] => (slo.id ? others.filter((each) => countsOn(each, slo, reader)) : [])
  return groups.flatMap((group, at) =>
    computeCosts({ ...group, others: othersOn(group.slo), badNews, now, series: series[at] }),
  )
}

export const costFields = z.strictObject({
  name: z.string(),
  incidents: z.array(z.number()),
  target: z.number(),
  windowKind: z.enum(['rolling', 'calendar']),
  from: z.string(),
  to: z.string(),
  budgetSeconds: z.number(),
  spentSeconds: z.number(),
  spentRatio: z.number().nullable(),
  remainingAtStartSeconds: z.number(),
  remainingAtEndSeconds: z.number(),
  budgetEvents: z.number().optional(),
  badEvents: z.number().optional(),
  remainingAtStartEvents: z.number().optional(),
  remainingAtEndEvents: z.number().optional(),
  /** An incident has no count, so its events come from its length, its impact and the traffic. */
  estimated: z.literal(true).optional(),
  /** Its impact is unknown, so it's taken at 100%. */
  upperBound: z.literal(true).optional(),
  /** Of the whole window, as it's known today. */
  met: z.boolean(),
})
export type CostJson = z.infer<typeof costFields>

const isEstimated = ({ budget, incidents }: Cost): boolean =>
  budget.traffic !== undefined && incidents.some((each) => isCounted(each) && (each.failed === null || each.counted))

export function costJson(cost: Cost): CostJson {
  const { budget, incidents, spent } = cost
  const { period, traffic, allowed } = budget
  const leftAtStart = leftAfter(budget, cost.spentAtStart)
  const leftAtEnd = leftAfter(budget, cost.spentAtEnd)
  return {
    name: budget.slo.name,
    incidents: incidents.map(({ number }) => number),
    target: toNumber(targetAsRatio(budget.target)),
    windowKind: period.kind,
    from: isoText(period.from),
    to: isoText(period.to),
    budgetSeconds: toNumber(allowed),
    spentSeconds: toNumber(spent),
    spentRatio: shareOfBudget(budget, spent),
    remainingAtStartSeconds: toNumber(leftAtStart),
    remainingAtEndSeconds: toNumber(leftAtEnd),
    ...(traffic && {
      budgetEvents: toNumber(mul(allowed, traffic)),
      badEvents: toNumber(mul(spent, traffic)),
      remainingAtStartEvents: toNumber(mul(leftAtStart, traffic)),
      remainingAtEndEvents: toNumber(mul(leftAtEnd, traffic)),
    }),
    ...(isEstimated(cost) && { estimated: true }),
    ...(incidents.some(lacksImpact) && { upperBound: true }),
    met: sign(leftAfter(budget, budget.spent.seen)) >= 0,
  }
}

/** Such as "42% of the budget (18 of 43 minutes)". A calendar window is named. */
export function partText(budget: Budget, seconds: Ratio, incidents: readonly Incident[] = []): string {
  const { allowed, traffic, period } = budget
  const isRough = incidents.some(({ isLogged }) => !isLogged)
  const about = isRough ? 'about ' : ''
  const amounts = traffic
    ? `${countText(ceil(mul(seconds, traffic)))} of ${plural(floor(mul(allowed, traffic)), 'event')}`
    : aboutPart(isRough ? roughly(seconds) : seconds, allowed)
  if (sign(allowed) === 0) return about + amounts
  const impact = isRough ? decimal(toPrecision(div(seconds, allowed), 2)) : div(seconds, allowed)
  const which = `${period.kind === 'calendar' ? ` ${period.text}` : ''}${coveredText(budget)}`
  return `${about}${aboutShare(impact)} of the budget${which}${goesByShare(budget) ? '' : ` (${amounts})`}`
}

function balanceText(cost: Cost): string {
  const { budget, incidents, spentAtEnd } = cost
  if (!cost.isBalanceExact) return ''
  const left = uncapitalized(leftText(budget, spentAtEnd))
  const isOver = sign(leftAfter(budget, spentAtEnd)) < 0
  if (incidents.some((each) => isRunning(each, budget.now))) return isOver ? `, and you're ${left}` : `, with ${left}`
  return isOver ? `, and you were ${left} after it` : `, with ${left} after it`
}

const AS_SEEN = ' in the time that people saw it fail'

function unknownText({ budget, isKnown, atMost }: Cost, counted: readonly Incident[]): string {
  if (budget.problem) return `I can't tell what it cost. ${budget.problem}`
  const missing = compact([counted.some(lacksLength) && 'its length', counted.some(lacksImpact) && 'its impact'])
  const part = atMost && partText(budget, atMost, counted)
  if (isKnown || missing.length === 0) return part ? `It took at most ${part}.` : "I can't tell yet what it cost."
  const lead = `I can't tell what it cost without ${listText(missing)}.`
  const isWhole = counted.every((each) => hasKnownLength(each, budget.now))
  return part ? `${lead} If everything failed, it took ${part}${isWhole ? '' : AS_SEEN}.` : lead
}

function sizeText(cost: Cost): string {
  const { budget, incidents } = cost
  const counted = incidents.filter(isCounted)
  if (counted.length === 0) return `It's ${incidents[0]?.counts}, so it costs no budget.`
  const spent = knownCost(cost)
  if (!spent) return unknownText(cost, counted)
  const isRough = counted.some(({ isLogged }) => !isLogged)
  const part = `${isEstimated(cost) && !isRough ? 'an estimated ' : ''}${partText(budget, spent, counted)}`
  if (counted.some((each) => isRunning(each, budget.now))) return `So far it has taken ${part}${balanceText(cost)}.`
  const isCovered = !budget.measured && sign(spent) === 0 && sign(spentUntil(budget.period.to, counted, budget)) > 0
  if (isCovered) return `It took no more of the budget, because another outage already counts that time.`
  return `It took ${part}${counted.every((each) => hasKnownLength(each, budget.now)) ? balanceText(cost) : AS_SEEN}.`
}

/** Says whose figures a cost on a connected SLO has, with a space before it. */
function sourceText({ budget: { measured, series, now }, incidents, fitting = [] }: Cost): string {
  const counted = incidents.filter(isCounted)
  if (!measured || counted.length === 0) return ''
  if (fitting.length > 1) return ' It may be one of several burns in Prometheus.'
  const hasCounts = counted.every((each) => hasBothTimes(each) || (each.isLogged && isRunning(each, now)))
  // Its window ends with it, and only the steps after that tell its last errors from everyday ones.
  const { steps } = series && 'steps' in series ? series : measured
  return ` ${sightText(sightOf(counted, { ...measured, steps }, now), measured, { isExact: hasCounts })}`
}

/** Says what may still change a cost, with a space before it. */
function disputeText({ budget, incidents }: Cost): string {
  const isDisputed = budget.badNews.some(({ incident }) => incidents.some(({ id }) => id === incident))
  return isDisputed ? ' Somebody reports that it was worse, so that may change.' : ''
}

/** Such as "It took 42% of the budget (18 of 43 minutes), with 25 minutes left after it." */
export const costText = (cost: Cost): string => `${sizeText(cost)}${sourceText(cost)}${disputeText(cost)}`
