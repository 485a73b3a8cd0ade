// Works out what an incident cost of its SLO's budget. docs/reference/counting.md has the rules.

import { equal, most, type Ratio, sum, ZERO } from '../../lib/math/rational.ts'
import type { BadNews, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/periods/period.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Burn } from '../prometheus/burns.ts'
import { countsOn } from '../record/counts-on.ts'
import { badNewsFor, incidentsOn, inOrder, type Reader } from '../record/reader.ts'
import { hasSize, isRunning, lacksImpact, lacksLength, sizeOf, startOf } from '../record/size.ts'
import { accountOf, type Budget, computeBudget, incidentCosts } from '../slos/budget.ts'
import { asMeasured, spentBy } from '../slos/ledger.ts'
import { incidentOfBurn, measuredErrorsOf, measuredUntil, scrapedBy } from '../slos/measured/cost.ts'
import { fittingBurns, hasExactTimes, LAG_MS } from '../slos/measured/match.ts'
import type { Problem, Series } from '../slos/measured/measure.ts'
import { BRIEF_WAIT_MS, loadSeries } from '../slos/measured/series.ts'
import { isCalendar, objectiveUntil, periodAt } from '../slos/objective.ts'
import { objectiveOf } from './budget.ts'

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
interface CostBasis {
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

/** When the last of these incidents ended, but no later than now and no earlier than their first start. */
function lastEnd(incidents: readonly Incident[], now: Ms): Ms {
  const ends = incidents.flatMap((each) => sizeOf(each, now).map(({ to }) => to))
  return Math.max(firstStart(incidents), Math.min(now, Math.max(...ends)))
}

/** When an outage starts and ends within a window. One with a break at the turn of a month has other edges in each month. */
function edgesIn(period: Period, incidents: readonly Incident[], now: Ms): { readonly start: Ms; readonly end: Ms } {
  const spells = incidents.flatMap((each) => sizeOf(each, now))
  const inside = spells.filter(({ from, to }) => from < period.to && to > period.from)
  if (inside.length === 0 || inside.length === spells.length) {
    return { start: firstStart(incidents), end: lastEnd(incidents, now) }
  }
  const end = Math.min(now, Math.max(...inside.map(({ to }) => to)))
  return { start: Math.min(...inside.map(({ from }) => from)), end }
}

const windowAt = (slo: SloRow, time: Ms): Period =>
  periodAt(slo, Temporal.Instant.fromEpochMilliseconds(Math.round(time)))

/** The kind of window that the SLO had when an outage ended. A period that was cut short by a change gives way to the new one. */
function windowThen(slo: SloRow, end: Ms, now: Ms): string {
  const { window } = objectiveUntil(slo, end, now)
  const { to } = windowAt({ ...slo, window }, end)
  return objectiveUntil(slo, to, now).window
}

/** The windows that these incidents count in: the rolling one that ended with them, or each calendar period that they touch. */
function windowsOf(slo: SloRow, incidents: readonly Incident[], now: Ms): Period[] {
  const end = lastEnd(incidents, now)
  const sloThen = { ...slo, window: windowThen(slo, end, now) }
  if (!isCalendar(sloThen.window)) return [windowAt(sloThen, end)]
  const windows = new Map<Ms, Period>()
  for (const { from, to, isTimed } of incidents.flatMap((each) => sizeOf(each, now))) {
    let window = windowAt(sloThen, from)
    windows.set(window.from, window)
    while (isTimed && window.to < to) {
      window = windowAt(sloThen, window.to)
      windows.set(window.from, window)
    }
  }
  return [...windows.values()].sort((a, b) => a.from - b.from)
}

/** The window as it lay when the outage began. A rolling window moves on during an outage, so it may have held more when that began. */
function windowAtStart(period: Period, incidents: readonly Incident[]): Period {
  const moved = period.kind === 'rolling' ? period.to - firstStart(incidents) : 0
  return { ...period, from: period.from - moved, to: period.to - moved }
}

export const isCounted = ({ counts }: Incident): boolean => counts === 'yes'

/** What these incidents had spent of a budget by a time. */
export function spentUntil(at: Ms, incidents: readonly Incident[], { period, traffic, now }: Budget): Ratio {
  const to = Math.max(period.from, Math.min(at, period.to))
  const accounts = incidents.map((incident) => accountOf(incident, now))
  return spentBy(accounts, { period: { ...period, to }, traffic })
}

/** Whether an outage is a part of what a budget shows as spent. */
const isInBudget = ({ sized, measured }: Budget, { id, isLogged, counts }: Incident): boolean =>
  counts === 'yes' && (isLogged || sized.some((each) => each.id === id) || Boolean(measured?.matched.has(id)))

/** What these incidents cost in one window, by their own figures. Time that an earlier outage already counts is free. */
function costIn(budget: Budget, incidents: readonly Incident[]): Cost {
  const { now } = budget
  const counted = incidents.filter(isCounted)
  const { start, end } = edgesIn(budget.period, incidents, now)
  const isOwn = ({ id }: Incident): boolean => incidents.some((each) => each.id === id)
  const neighbours = budget.incidents.filter((each) => isCounted(each) && !isOwn(each))
  const budgeted = neighbours.filter((each) => isInBudget(budget, each))
  const costOf = incidentCosts(inOrder([...budgeted, ...counted]), budget, now)
  const spent = sum(counted.map(({ id }) => costOf(id)))
  const lacksTime = counted.some((each) => lacksLength(each) && !(budget.traffic && each.failed !== null))
  return {
    incidents,
    budget,
    spent,
    isKnown: !lacksTime && !counted.some(lacksImpact),
    atMost: lacksTime ? undefined : spent,
    spentAtStart: spentUntil(start, budgeted, budget),
    spentAtEnd: spentUntil(end, [...budgeted, ...counted], budget),
    isBalanceExact: [...neighbours, ...counted].every((each) => each.startsAt > end || isInBudget(budget, each)),
  }
}

/**
 * What these incidents cost in one window by Prometheus. The errors in an outage's time are only its own
 * if its times are known, and Prometheus may not show it at all.
 */
function measuredCostIn(budget: Budget, incidents: readonly Incident[]): Cost {
  const { measured, period, now } = budget
  const cost = costIn(budget, incidents)
  if (!measured) return { ...cost, spent: ZERO, isKnown: false, atMost: undefined, isBalanceExact: false }
  const counted = incidents.filter(isCounted)
  const { kind } = measuredErrorsOf(counted, measured, now)
  const unseen = budget.unseen.filter(({ id }) => counted.some((each) => each.id === id))
  const accounts = unseen.map((incident) => accountOf(incident, now))
  const byOwnFigures = spentBy(accounts, { period })
  const cannotBeFound = kind === 'untimed' && unseen.length === 0
  const isMeasurable = kind !== 'unscraped' && !cannotBeFound && !counted.some(lacksLength)
  const allMeasured = budget.incidents.filter(isCounted).map((each) => asMeasured(each, budget))
  return {
    ...cost,
    isKnown: kind === 'gap' ? counted.every(hasSize) : isMeasurable,
    atMost: cannotBeFound ? undefined : cost.atMost && most(cost.atMost, byOwnFigures),
    spentAtStart: measuredUntil(firstStart(incidents), 'start', allMeasured, { ...budget, measured }),
    spentAtEnd: measuredUntil(lastEnd(incidents, now), 'end', allMeasured, { ...budget, measured }),
    isBalanceExact: cost.isBalanceExact && budget.unseen.length === 0,
  }
}

/** What it spent, or undefined if it may have been more or less. */
export const knownCost = ({ spent, isKnown, atMost }: Cost): Ratio | undefined =>
  isKnown && atMost && equal(spent, atMost) ? spent : undefined

/** An outage's burn may lie this far outside the times that people gave. */
const MARGIN_MS = DAY_MS

/** The time to read from Prometheus for these incidents: all their windows, with a margin on each side. */
function spanToRead(slo: SloRow, incidents: readonly Incident[], now: Ms): Period {
  const windows = windowsOf(slo, incidents, now)
  const to = Math.min(now, (windows.at(-1)?.to ?? now) + MARGIN_MS)
  return {
    from: (windows[0]?.from ?? now) - MARGIN_MS,
    to,
    kind: 'rolling',
    text: 'around that time',
  }
}

/** The finished burns that one vague, unconfirmed outage may have been, without those that another outage has. */
function burnsFor(incidents: readonly Incident[], budget: Budget): Burn[] {
  const [only] = incidents
  if (!only || incidents.length > 1 || !budget.measured) return []
  if (only.isLogged || !isCounted(only) || hasExactTimes(only) || isRunning(only, budget.now)) return []
  return fittingBurns(only, budget.measured).filter(
    (burn) => burn.to < budget.now - LAG_MS && (incidentOfBurn(burn, budget)?.id ?? only.id) === only.id,
  )
}

/** One cost for each window of a measured SLO. A vague outage first gets the times of its burn, since its window ends with that. */
function measuredCosts({ slo, incidents, badNews, now, series }: CostBasis, all: readonly Incident[]): Cost[] {
  const wideBudget = computeBudget({
    slo,
    period: spanToRead(slo, incidents, now),
    incidents: all,
    badNews,
    now,
    series,
  })
  const { measured } = wideBudget
  const retimed = incidents.map((each) => asMeasured(each, wideBudget))
  const matchedSeries = measured
    ? { indicator: measured.indicator, steps: measured.steps, matched: measured.matched }
    : series
  return windowsOf(slo, retimed, now).map((window) => {
    const scrapeDelay =
      measured && window.kind === 'rolling' ? Math.min(now, scrapedBy(window.to, measured)) - window.to : 0
    const period = {
      ...window,
      from: window.from + scrapeDelay,
      to: window.to + scrapeDelay,
    }
    const basis = {
      slo,
      period,
      incidents: all,
      badNews,
      now,
      series: matchedSeries,
      withTimeToCome: true,
    }
    return { ...measuredCostIn(computeBudget(basis), retimed), fitting: burnsFor(retimed, wideBudget) }
  })
}

/** One cost for each window, the earliest first. Pure. */
function computeCosts(basis: CostBasis): Cost[] {
  const { slo, incidents, others, badNews, now } = basis
  const ids = new Set(incidents.map(({ id }) => id))
  const all = inOrder([...others.filter((each) => !ids.has(each.id)), ...incidents])
  if (slo.indicator) return measuredCosts(basis, all)
  const budgetFor = (period: Period): Budget => computeBudget({ slo, period, incidents: all, badNews, now })
  return windowsOf(slo, incidents, now).map((period) => {
    const cost = costIn(budgetFor(period), incidents)
    if (period.kind !== 'rolling') return cost
    const before = budgetFor(windowAtStart(period, incidents))
    const earlier = before.incidents.filter((each) => isInBudget(before, each) && !ids.has(each.id))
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
  const groups = [...byService.values()].flatMap((ofService) => {
    const slo = objectiveOf(ofService[0] as Incident, reader)
    return slo ? { slo, incidents: ofService } : []
  })
  const saved = groups.filter(({ slo }) => slo.id !== '')
  const windows = saved.flatMap((group) =>
    windowsOf(group.slo, group.incidents, now).flatMap((window) => [window, windowAtStart(window, group.incidents)]),
  )
  const from = Math.min(...windows.map((window) => window.from))
  const to = Math.max(...windows.map((window) => window.to))
  const slos = [...new Set(saved.map(({ slo }) => slo))]
  const others = slos.length > 0 ? await incidentsOn(reader, slos, from, to) : []
  const badNews = await badNewsFor(reader, [...others, ...incidents])
  const series = await Promise.all(
    groups.map(({ slo, incidents: ofService }) =>
      loadSeries(slo, spanToRead(slo, ofService, now), reader, BRIEF_WAIT_MS),
    ),
  )
  const othersOn = (slo: SloRow): Incident[] => (slo.id ? others.filter((each) => countsOn(each, slo, reader)) : [])
  return groups.flatMap((group, at) =>
    computeCosts({ ...group, others: othersOn(group.slo), badNews, now, series: series[at] }),
  )
}
