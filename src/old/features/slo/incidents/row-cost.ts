// Words what each incident of a list has cost. The figures are those of `incidentCosts`, without the balances that take a query each.

import type { Clock } from '../../../../core/read/values.ts'
import { percentText } from '../../../../format/numbers.ts'
import { equal, fromNumber } from '../../../../math/rational.ts'
import { periodAt, periodTraffic, withSchedule } from '../../../../slos/objective.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import type { BudgetStatus, SloStatus } from '../../../declarations/domain/budget.ts'
import type { Incident } from '../../../store/slos.ts'
import { amountText } from '../amounts.ts'
import { spentBeside } from '../cost.ts'
import { conditionOf, isUnknown, shownCost, shownSpentText } from '../estimate-text.ts'
import { computeSpending } from '../ledger.ts'
import {
  countsRequests,
  isMeasured,
  isUnmatched,
  type MeasuredStatus,
  measuredImpact,
  partlyCovered,
  secondsSpentBy,
  shareSpentBy,
} from '../measured.ts'
import { coveredText, isUnscraped } from '../measured-text.ts'
import { sizedIncident } from '../pending/impact.ts'
import { costRange } from '../range.ts'
import { type IncidentRecord, incidentsOf, isInTotals, isOutage } from './record.ts'

/** What a row is shown with. */
export interface RowSetting {
  readonly clock: Clock
  /** Its whole list, for the time that it shares with others. */
  readonly among?: readonly IncidentRecord[] | undefined
  /** With its SLO's budget, the cost is what it spent in that period. Only then does a measured SLO's incident have one. */
  readonly budgets?: readonly BudgetStatus[] | undefined
}

export const UNKNOWN_COST = 'unknown'

/** An empty budget with the rules of the incident's window, but without its bounds. */
function budgetAround(slo: SloRow, { startsAt }: Incident, clock: Clock): SloStatus {
  const now = clock.now.epochMilliseconds
  const window = withSchedule(slo, periodAt(slo, Temporal.Instant.fromEpochMilliseconds(startsAt)), now)
  const of = { slo, target: slo.target, period: window, traffic: periodTraffic(slo, window, now), incidents: [], clock }
  return { ...of, ...computeSpending(of), period: { ...window, from: 0, to: now + 1 } }
}

/** @param end of the outage, which decides its window */
const shareText = (share: number, status: MeasuredStatus, end: Ms): string =>
  `${percentText(share)} of the budget${coveredText(partlyCovered(status, end))}`

/** A share is of the SLO's own window and not of a report's period, so that it's the same in every reply. */
function measuredCostText(incident: Incident, status: MeasuredStatus): string {
  const end = Math.min(incident.endsAt ?? Infinity, status.period.to)
  const spent = (): string => shareText(shareSpentBy(status, incident), status, end)
  if (isUnscraped(status, incident)) return `at most ${spent()}`
  if (!measuredImpact(status, incident) || isUnmatched(incident)) return ''
  if (!countsRequests(status)) return amountText(status, fromNumber(secondsSpentBy(status, incident)), 'document')
  return spent()
}

/** The other incidents of its list that count on the same budget. */
function othersOnBudget({ ref, slo, incident }: IncidentRecord, among: readonly IncidentRecord[]): Incident[] {
  const isIt = (other: IncidentRecord): boolean => other.incident === incident || (ref !== '' && other.ref === ref)
  return incidentsOf(among.filter(isInTotals).filter((each) => each.slo.id === slo?.id && !isIt(each)))
}

function reportedCostText(incident: Incident, others: readonly Incident[], budget: SloStatus): string {
  const shown = shownCost([incident], budget)
  if (shown) return isUnknown(shown) ? UNKNOWN_COST : `${shownSpentText(shown)}${conditionOf(shown)}`
  const amount = amountText(budget, spentBeside([incident], { ...budget, incidents: others }), 'document')
  return equal(...costRange([incident], budget)) ? amount : `at most ${amount}`
}

function countedPart(record: IncidentRecord, clock: Clock): Incident | undefined {
  if (record.status !== 'unconfirmed' || (isInTotals(record) && record.incident.size && !record.update))
    return record.incident
  return sizedIncident(record.update ?? record.origin, clock.now.epochMilliseconds)
}

/** Such as "30 minutes", "at most 30 minutes" or `UNKNOWN_COST`. Empty if it counts on no budget, or if only Prometheus could tell. */
export function rowCostText(record: IncidentRecord, { clock, among = [], budgets = [] }: RowSetting): string {
  if (record.status === 'measured') return shareText(record.cost, record.budget, record.burn.to)
  const { slo } = record
  const incident = countedPart(record, clock)
  if (!slo || !incident || incident.planned || !isOutage(record)) return ''
  const budget = budgets.find((each) => each.slo.id === slo.id)
  if (budget && 'problem' in budget) return ''
  if (budget && isMeasured(budget)) return measuredCostText(incident, budget)
  if (slo.indicator) return ''
  return reportedCostText(incident, othersOnBudget(record, among), budget ?? budgetAround(slo, incident, clock))
}
