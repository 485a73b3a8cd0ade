// Describes what an incident cost, in the same words on the card, in answers and in documents.

import { percentText } from '../../../../assistant/talk/reading/phases.ts'
import { partOfBudget } from '../../../../budgets/replies/balance-lead.ts'
import { compact } from '../../../../core/reply.ts'
import { aboutShare, countText } from '../../../../format/numbers.ts'
import { listText } from '../../../../format/text.ts'
import { abs, compare, div, mul, ratio, round, sign, sub } from '../../../../math/rational.ts'
import { overlapOf } from '../../../../prometheus/steps.ts'
import { limitText } from '../../../../slos/hours/text.ts'
import { periodAt } from '../../../../slos/objective.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { dateText } from '../../../../values/day.ts'
import type { Incident } from '../../../store/slos.ts'
import { amountText, isEstimated, leftText, openShareText, type Precision, partText } from '../../slo/amounts.ts'
import { atShare, isUpperBound, mentionedShare } from '../../slo/assumptions.ts'
import { type Cost, chargedFirst } from '../../slo/cost.ts'
import {
  conditionOf,
  isUnknown,
  type ShownCase,
  shownCase,
  shownCost,
  shownLeftText,
  shownPartText,
  shownShareText,
} from '../../slo/estimate-text.ts'
import { countedPartsText } from '../../slo/hours/text.ts'
import { isFullOutage } from '../../slo/incident.ts'
import { isLogged, isSavedSlo, isUnlogged, type SloPeriod } from '../../slo/ledger.ts'
import { countsRequests, incidentSpan, isMeasured, partlyCovered } from '../../slo/measured.ts'
import { countedImpactText, coveredText, ifAllFailedText, isUnscraped } from '../../slo/measured-text.ts'
import { countingText } from '../../slo/pending/text.ts'
import { isShareOpen, sortedPhases } from '../../slo/phases.ts'
import { isRunning } from '../record/review.ts'
import type { ReviewedService } from '../record/services.ts'
import { differingCountsText, isBlind, lacksBurn, longerBurnsText, wholeBudget } from './burn-cost.ts'
import { type Costs, knownCosts, type OfService } from './cost.ts'
import { settlingText, unknownCostText } from './unknown-cost.ts'

export const objectiveText = ({ target, period }: SloPeriod): string => `${target}% ${period.text}${limitText(period)}`

/** Formats the target and the window. The SLO's name comes first if there are several services or SLOs. */
export const namedObjectiveText = (cost: SloPeriod & OfService, all: readonly SloPeriod[]): string =>
  `${cost.isOneOfSeveral || all.some(({ slo }) => slo.name !== cost.slo.name) ? `${cost.slo.name}, ` : ''}${objectiveText(cost)}`

const isCostBounded = ({ incidents, end }: Cost): boolean =>
  incidents.some(isShareOpen) && !end.traffic && isUpperBound(end)

/**
 * Words a share of a budget. With a share that only the timeline mentions, that's "7% of the budget if 5% failed, as the timeline
 * says, and 139% if all did". Undefined for any other cost.
 */
function eitherShareText(cost: Cost, name: string): string | undefined {
  const { spent, end, incidents } = cost
  const { percent } = mentionedShare(end.incidents) ?? {}
  if (!percent || !incidents.some(isShareOpen) || !isUpperBound(end) || sign(end.budget) === 0) return undefined
  const likely = sub(spent, sub(end.spent, atShare(end, percent).spent))
  const [ifSo, ifAll] = [likely, spent].map((each) => aboutShare(div(each, end.budget)))
  return `${isEstimated(cost) ? 'an estimated ' : ''}${ifSo} of ${name} if ${percentText(percent)} failed, and ${ifAll} if all did`
}

/** Undefined unless one of its outages is vague. */
export const vagueCostOf = ({ incidents, end }: Cost): ShownCase | undefined => shownCost(incidents, end)

function shareOf(cost: Cost, name: string): string {
  if (lacksBurn(cost)) return `an unknown share of ${name}`
  const shown = vagueCostOf(cost)
  if (shown) return `${shownShareText(shown)} of ${name}${conditionOf(shown)}`
  return eitherShareText(cost, name) ?? costShare(cost, name)
}

function hedgeOf(cost: Cost): string {
  if (isEstimated(cost)) return 'an estimated '
  return isCostBounded(cost) || cost.incidents.some((each) => isUnscraped(cost.end, each)) ? 'at most ' : ''
}

/** An estimate for a gap has no requests to go by, so it's a share of the whole window's time. */
function basisText({ end, incidents }: Cost): string {
  if (!isMeasured(end) || (countsRequests(end) && incidents.some((each) => isBlind(end, each)))) return ''
  return coveredText(partlyCovered(end))
}

const costShare = (cost: Cost, name: string): string =>
  sign(cost.end.budget) === 0
    ? `all of ${name}`
    : `${hedgeOf(cost)}${partOfBudget(div(cost.spent, wholeBudget(cost)), name)}${basisText(cost)}${ifAllFailedText(cost.incidents.filter((each) => isBlind(cost.end, each)))}`

/** Explains that a count of failed events was ignored, if the SLO can only count time. Otherwise returns ''. */
export function uncountedText(slo: SloRow | undefined, incidents: readonly Incident[]): string {
  if (slo?.traffic || slo?.indicator || !incidents.some(({ failed }) => failed)) return ''
  return ` That's by time, because I can only count failed events for an SLO with a traffic.`
}

/** Names an SLO's window, such as "in October 2026" or "in the window that ended on 3 Nov". */
export const windowText = ({ period, clock }: SloPeriod): string =>
  period.kind === 'calendar' ? period.text : `in the window that ended on ${dateText(period.to, clock.zone)}`

/** Names a rolling window that doesn't end now, in a sentence with a space before it. Returns '' for any other window. */
export const pastWindowText = (status: SloPeriod): string =>
  status.period.kind === 'rolling' && status.period.to < status.clock.now.epochMilliseconds
    ? ` That's ${windowText(status)}.`
    : ''

/**
 * Names a budget. That's "the budget", with the service or the window added if there are several to tell apart.
 * @param unnamed what it's called without a service
 */
function budgetName(cost: SloPeriod & OfService, all: Costs, noun = 'budget', unnamed = `the ${noun}`): string {
  const ofSlo = all.filter(({ slo }) => slo.key === cost.slo.key && slo.name === cost.slo.name)
  // Name the service even if there's only one cost, because the review's other services may have no target.
  const isNamed = ofSlo.length < all.length || cost.isOneOfSeveral
  const name = isNamed ? `${cost.slo.name}'s ${noun}` : unnamed
  return ofSlo.length > 1 ? `${name} ${windowText(cost)}` : name
}

/** Describes a cost as a share of the budget, such as "139% of the budget (60 of 43 minutes)". */
export function costText(cost: Cost, all: Costs, precision: Precision = 'chat'): string {
  const { spent, end } = cost
  if (sign(end.budget) === 0) return `${amountText(end, spent, precision)}, with no budget`
  const part = partText(isMeasured(end) ? { ...end, budget: wholeBudget(cost) } : end, spent, precision)
  const name = budgetName(cost, all)
  if (lacksBurn(cost)) return shareOf(cost, name)
  const shown = vagueCostOf(cost)
  if (shown && isUnknown(shown)) return shareOf(cost, name)
  if (shown) return `${shownShareText(shown)} of ${name} (${shownPartText(shown)})${conditionOf(shown)}`
  const soFar = isCostBounded(cost) && isRunning(cost) ? ' so far' : ''
  return eitherShareText(cost, name) ?? `${costShare(cost, name)}${soFar}${part && ` (${part})`}`
}

/** Says what the target and the window were at the time, if the SLO has changed since. */
function formerObjectiveText(cost: Cost): string {
  const { slo, target, period } = cost
  const withCurrentObjective = !isSavedSlo(slo)
    ? period
    : periodAt(slo, Temporal.Instant.fromEpochMilliseconds(period.to - 1))
  const isSame =
    target === slo.target &&
    withCurrentObjective.kind === period.kind &&
    withCurrentObjective.to - withCurrentObjective.from === period.to - period.from
  return isSame ? '' : ` The SLO was ${objectiveText(cost)} then.`
}

/** The balance after a cost. The cost has said already if it only holds for a full outage. */
function leftAfterText(cost: Cost, precision: Precision): string {
  const own = vagueCostOf(cost)
  const shown = own && conditionOf(own) ? shownCase(cost.end) : undefined
  return shown ? shownLeftText(shown, '') : leftText(cost.end, precision)
}

/** Whether nothing at all is known of a cost, because its outages lack a seen length, a stated share or a burn. */
export function isCostUnknown(cost: Cost): boolean {
  const shown = vagueCostOf(cost)
  return lacksBurn(cost) || (shown !== undefined && isUnknown(shown))
}

/** Describes a cost for the card, such as "Took 23% of the budget. 34 minutes left after it." */
export function cardCostText(cost: Cost, all: Costs, precision: Precision = 'chat'): string {
  const name = budgetName(cost, all)
  const part = vagueCostOf(cost) ? costText(cost, all) : shareOf(cost, name)
  const figures = isCostUnknown(cost)
    ? all.length > 1 && `I don't know what it took of ${name}.`
    : `Took ${part}. ${leftAfterText(cost, precision)} after it.${openShareText(cost.end)}`
  return `${figures || ''}${costRemarks(cost)}`.trimStart()
}

/** What a cost lacks or leaves out, with a space before each sentence. */
export function costRemarks(cost: Cost): string {
  const doubts = compact([unknownCostText(cost), longerBurnsText(cost) || differingCountsText(cost)])
  const shared = cost.incidents.every(isUnlogged) && !vagueCostOf(cost) ? overlapText(cost) : ''
  return `${doubts.map((each) => ` ${each}`).join('')}${shared}${countedPartsText(cost)}${formerObjectiveText(cost)}${uncountedText(cost.slo, cost.incidents)}`
}

/**
 * Explains that an incident cost less than its length because other incidents count part of that time.
 * Returns '' if none overlaps, or if the budget is measured.
 */
export function overlapText({ incidents, end, traffic, clock }: Cost): string {
  if (isMeasured(end)) return ''
  const goesByTime = ({ planned, failed }: Incident): boolean => !planned && !(traffic && failed)
  const now = clock.now.epochMilliseconds
  const timedPhases = sortedPhases(incidents).filter(goesByTime)
  const overlapping = sortedPhases(chargedFirst(incidents, end.incidents).filter(goesByTime)).filter((other) =>
    timedPhases.some((phase) => overlapOf(incidentSpan(phase, now), incidentSpan(other, now)) > 0),
  )
  const names = [
    ...new Set(overlapping.map((each) => (isLogged(each) ? `#${each.number}` : 'another unconfirmed outage'))),
  ]
  return names.length > 0 ? ` That leaves out what ${listText(names.slice(0, 5))} spent at the same time.` : ''
}

/** Says what else changed the balance during the incident, so that the figures before and after add up. */
function meanwhileText({ spent, traffic, start, end }: Cost): string {
  const others = sub(sub(end.spent, start.spent), spent)
  // A smaller difference disappears when a document rounds its figures.
  const noticeable = traffic ? div(ratio(1, 2), traffic) : ratio(3)
  if (isMeasured(end) || shownCase(end) || compare(abs(others), noticeable) < 0) return ''
  const amount = amountText(end, others, 'document')
  return sign(others) > 0
    ? ` Other incidents spent ${amount} meanwhile.`
    : ` Meanwhile ${amount} came back, because older downtime left the window.`
}

function methodText(cost: Cost): string {
  const { traffic, incidents, end } = cost
  if (traffic) {
    const daily = `${countText(round(mul(traffic, ratio(86_400))))} events a day`
    return isEstimated(cost) ? `, from its length, its share and ${daily}` : `, at ${daily}`
  }
  return countsRequests(end) || vagueCostOf(cost) || incidents.every(isFullOutage)
    ? ''
    : ', with each minute weighted by its share'
}

/** Builds a document's bullet points about the error budget. `label` introduces the target. */
export function costItems(costs: Costs, label: string, hasBalance = (_: Cost): boolean => true): readonly string[] {
  return costs.flatMap((cost) => {
    if ('problem' in cost)
      return `${budgetName(cost, costs, 'error budget', 'The error budget')} is unknown. ${cost.problem}`
    const { incidents, start, window } = cost
    const before = leftText(start, 'document').toLowerCase()
    const name = budgetName(cost, costs, 'error budget', 'Error budget')
    const isKnown = !isCostUnknown(cost)
    const took = isKnown && `This took ${costText(cost, [cost], 'document')}${methodText(cost)}.`
    const sentences = compact([took, longerBurnsText(cost), unknownCostText(cost), settlingText(cost)]).join(' ')
    const after = isKnown
      ? `, ${leftAfterText(cost, 'document').toLowerCase()} after${countingText(cost.end)}.${meanwhileText(cost)}`
      : `${countingText(start)}.`
    return [
      ...incidents.flatMap((incident) => countedImpactText(window, incident) ?? []),
      `${label}: ${namedObjectiveText(cost, costs)}. ${sentences}${countedPartsText(cost)}${overlapText(cost)}${uncountedText(cost.slo, cost.incidents)}`,
      ...(hasBalance(cost) ? [`${name}: ${before} before${after}`] : []),
    ]
  })
}

/**
 * Lists the share of each budget that was spent, such as "134% of the error budget in October 2026 and 23% of the error
 * budget in November 2026".
 */
export const sharesText = (costs: Costs): string =>
  listText(knownCosts(costs).map((cost) => shareOf(cost, budgetName(cost, costs, 'error budget'))))

/**
 * Describes a service's cost, such as "Took 42% of the budget. 25 minutes left after it." Returns '' while the service
 * is still down, because the figures would go stale.
 */
export function serviceCostText(service: ReviewedService, all: Costs, precision: Precision = 'chat'): string {
  const costs = all.filter(({ slo }) => slo.name === service.name).map((cost) => ({ ...cost, isOneOfSeveral: false }))
  if (costs.length === 0) return 'It has no SLO yet.'
  if (isRunning(service)) return ''
  return costs
    .map((cost) => ('problem' in cost ? 'The budget is unknown right now.' : cardCostText(cost, costs, precision)))
    .join(' ')
}
