// Decides whether an outage needs a postmortem, by its severity and its part of a budget. It's all pure.

import { compare, div, most, type Ratio, ratio, sign, sum, ZERO } from '../../../lib/math/rational.ts'
import type { BadNews, Incident } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { budgetOf } from '../../budgets/math/error-budget.ts'
import { asOutage } from '../../record/bad-news.ts'
import { countsOn, isOutage } from '../../record/counts-on.ts'
import { SEVERE } from '../../record/coverage.ts'
import { isGuests, type Reader } from '../../record/reader.ts'
import { hasSize, isRunning, lacksLength } from '../../record/size.ts'
import { accountOf } from '../../slos/budget.ts'
import { spentBy } from '../../slos/ledger.ts'
import {
  countedSeconds,
  objectiveUntil,
  periodAt,
  periodTraffic,
  targetAsRatio,
  withSchedule,
} from '../../slos/objective.ts'
import { objectiveOf } from '../budget.ts'
import type { Cost } from '../cost.ts'

/** The SRE Workbook's example policy asks for a postmortem at this part of a budget. */
const THRESHOLD = ratio(1, 5)

/** A part of a budget. */
interface Part {
  /** By the outages that have a length and an impact. */
  readonly seen: Ratio
  /** By all of them and their bad news, at 100% if the impact is unknown. Undefined if one is running or has no length. */
  readonly withUnconfirmed: Ratio | undefined
}

const UNKNOWN: Part = { seen: ZERO, withUnconfirmed: undefined }

/** What Prometheus shows for one review's incidents on one connected SLO. Undefined if it can't tell. */
export type Measure = (incidents: readonly Incident[]) => Part | undefined

/** Takes the part of the budget from costs that a view has loaded already. */
export const measureByCosts =
  (costs: readonly Cost[]): Measure =>
  (incidents) => {
    const ofReview = costs.filter((cost) => cost.incidents.some(({ id }) => id === incidents[0]?.id))
    const lacksBudget = ofReview.some(({ budget }) => budget.problem || sign(budget.allowed) === 0)
    if (ofReview.length === 0 || lacksBudget) return undefined
    const limits = ofReview.flatMap(({ atMost, budget }) => (atMost ? div(atMost, budget.allowed) : []))
    const seen = sum(ofReview.map(({ isKnown, spent, budget }) => (isKnown ? div(spent, budget.allowed) : ZERO)))
    return { seen, withUnconfirmed: limits.length === ofReview.length ? sum(limits) : undefined }
  }

/** Why a postmortem is needed, or may be. */
export interface Ground {
  readonly isCertain: boolean
  readonly incidents: readonly Incident[]
  /** Undefined if it goes by their severity. */
  readonly part?: Part
}

export interface Basis {
  readonly reader: Reader
  readonly measure: Measure | undefined
  readonly badNews: readonly BadNews[]
}

/**
 * Returns a function that gives the part of the budget that some outages spent, in the window in which `incidents` ended. Other
 * outages at the same time don't lower it.
 */
function budgetPartMeter(slo: SloRow, incidents: readonly Incident[], now: Ms) {
  const end = Math.min(now, Math.max(...incidents.map(({ endsAt }) => endsAt ?? now)))
  const periodAtEnd = periodAt(objectiveUntil(slo, end, now), Temporal.Instant.fromEpochMilliseconds(Math.round(end)))
  const window = withSchedule(slo, periodAtEnd, now)
  const { target } = objectiveUntil(slo, window.to, now)
  const allowed = budgetOf(targetAsRatio(target), countedSeconds(window))
  const from = Math.min(window.from, ...incidents.map(({ startsAt }) => startsAt))
  const ledger = {
    period: { ...window, from, to: Math.max(window.to, now) },
    traffic: periodTraffic(slo, window, now),
  }
  return (outages: readonly Incident[]): Ratio | undefined => {
    const accounts = outages.map((each) => accountOf(each, now))
    const spent = spentBy(accounts, ledger)
    if (sign(spent) === 0) return ZERO
    return sign(allowed) > 0 ? div(spent, allowed) : undefined
  }
}

/** The part of an SLO's budget that incidents spent, by the figures that people gave. */
function recordedPart(slo: SloRow, incidents: readonly Incident[], { reader: { now }, badNews }: Basis): Part {
  const partOf = budgetPartMeter(slo, incidents, now)
  const seen = partOf(incidents.filter((each) => hasSize(each) && !isGuests(each))) ?? ZERO
  const worse = incidents.map((each) => {
    const news = badNews.findLast(({ incident }) => incident === each.id)
    return news ? asOutage(news, each) : each
  })
  const withUnconfirmed = worse.some(lacksLength) ? undefined : partOf(worse)
  return { seen, withUnconfirmed: withUnconfirmed && most(seen, withUnconfirmed) }
}

export const isExcluded = ({ counts }: Incident): boolean => counts === 'excluded'

/** The part that one service's incidents spent of their SLO's budget. Without an SLO, it's an uncertain part of each that they may count on. */
function partsOf(incidents: readonly Incident[], basis: Basis): Part[] {
  const { reader, measure } = basis
  const first = incidents[0] as Incident
  const uncertainPart = (slo: SloRow): Part => ({ ...recordedPart(slo, incidents, basis), seen: ZERO })
  const objective = objectiveOf(first, reader)
  if (!objective) {
    const possible = reader.slos.filter((slo) => countsOn(first, slo, reader))
    return possible.map((slo) => (slo.indicator ? UNKNOWN : uncertainPart(slo)))
  }
  if (!objective.indicator) return [recordedPart(objective, incidents, basis)]
  // Prometheus' counts leave out what's excluded, so people's figures are all that hints at its size.
  if (incidents.some(isExcluded)) return [uncertainPart(objective)]
  return [measure?.(incidents) ?? UNKNOWN]
}

const mayReachThreshold = (part: Ratio | undefined): boolean => part === undefined || compare(part, THRESHOLD) >= 0

/** Whether its severity alone calls for a postmortem. An unconfirmed report that somebody has dismissed was no outage. */
const isSevere = ({ severity, counts, isLogged }: Incident): boolean =>
  SEVERE.has(severity) && (isLogged || counts !== 'excluded')

/**
 * Why a review needs a postmortem: a large part of a budget, or a high severity. The certain grounds come first. An excluded
 * outage counts too, since it still has its lessons.
 */
export function groundsOf(incidents: readonly Incident[], basis: Basis): Ground[] {
  const outages = incidents.filter(isOutage)
  const byService = Map.groupBy(outages, ({ slo, service }) => slo ?? service)
  const byCost = [...byService.values()].flatMap((ofService) => {
    const mayGrow = ofService.some((each) => isRunning(each, basis.reader.now))
    const parts = partsOf(ofService, basis).map((each) => (mayGrow ? { ...each, withUnconfirmed: undefined } : each))
    const part = parts.find(({ withUnconfirmed }) => mayReachThreshold(withUnconfirmed))
    return part ? { isCertain: mayReachThreshold(part.seen), incidents: ofService, part } : []
  })
  const bySeverity = incidents.filter(isSevere).map((each) => ({ isCertain: !isGuests(each), incidents: [each] }))
  return [...byCost, ...bySeverity].sort((a, b) => Number(b.isCertain) - Number(a.isCertain))
}
