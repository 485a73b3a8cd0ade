// What a cost on a measured SLO rests on: the burn that its outage was matched with, or nothing.

import { SAME_OUTAGE } from '../../../../assistant/talk/reading/told-phase.ts'
import { compact } from '../../../../core/reply.ts'
import { percentText } from '../../../../format/numbers.ts'
import { meanShare } from '../../../../imports/flat-incident.ts'
import { type Ratio, toNumber } from '../../../../math/rational.ts'
import { STEP_MS } from '../../../../prometheus/indicator.ts'
import { overlapOf, sumOf } from '../../../../prometheus/steps.ts'
import type { BurnMatch, Incident } from '../../../store/slos.ts'
import { burnFiguresText, matchText } from '../../slo/burn-text.ts'
import type { Cost } from '../../slo/cost.ts'
import { isLogged, type SloStatus } from '../../slo/ledger.ts'
import {
  allowedErrorRate,
  budgetShareSpent,
  incidentSpan,
  isMeasured,
  isUnmatched,
  measuredImpact,
  overWholePeriod,
  partlyCovered,
} from '../../slo/measured.ts'
import { countedImpactText, coveredText, impactText, isUnscraped } from '../../slo/measured-text.ts'
import { accountsForBurn, isDuring } from '../../slo/same-outage.ts'
import { affectedService, type Review } from '../record/review.ts'

/** A measured balance only covers the time that has passed, but a cost is a share of a running period's whole budget. */
export const wholeBudget = ({ end }: Cost): Ratio => overWholePeriod(end).budget

/** Whether nothing was counted during some of it, so that its own figures stand in. */
export const isBlind = ({ measured, clock }: SloStatus, incident: Incident): boolean =>
  measured?.blind.some((gap) => overlapOf(gap, incidentSpan(incident, clock.now.epochMilliseconds)) > 0) === true

/** Whether Prometheus has data for its outages, but no burn that is theirs. That says nothing of what they cost. */
export function lacksBurn({ incidents, end, window }: Cost): boolean {
  if (!isMeasured(end)) return false
  const isInGap = (incident: Incident): boolean => isBlind(end, incident) || isUnscraped(end, incident)
  const isCalm = (incident: Incident): boolean =>
    (measuredImpact(window, incident)?.share ?? 1) <= allowedErrorRate(end)
  const hasNoCount = (each: Incident): boolean => !each.clocked || (!each.read && !isLogged(each) && isCalm(each))
  return incidents.every((each) => (isUnmatched(each) || (!each.planned && hasNoCount(each))) && !isInGap(each))
}

/** Whether Prometheus has data for all of the outage, and so gives its size. */
export const isSizeMeasured = ({ window: { measured }, incidents }: Cost): boolean =>
  measured?.blind.every((gap) => incidents.every((each) => !isDuring(each, gap))) === true

export function lackingBurnText({ incidents, slo, window, clock }: Cost): string {
  const reasons = incidents.map((each) => {
    if (each.read) return matchText(each.read.match, each, slo, clock)
    return each.clocked ? impactText(window, each) : 'Without a time of day, I have no cost for it from Prometheus.'
  })
  return [...new Set(reasons)].join(' ')
}

export interface ReviewMatch {
  readonly name: string
  readonly match: BurnMatch | undefined
  /** Says whose figures the outage has. */
  readonly text: string
}

/** One for each of a review's outages that a reading has found on a measured SLO. */
export function matchesOf(review: Review): ReviewMatch[] {
  return (review.incidents[0] ? review.incidents : [undefined]).flatMap((incident) => {
    const { slo } = affectedService(review, incident)
    const mark = incident ? incident.read : review.facts?.[0]?.read
    if (!slo?.indicator || !mark || incident?.planned) return []
    return { name: slo.name, match: mark.match, text: matchText(mark.match, incident, slo, review.clock) }
  })
}

export const sharesDiffer = (told: number, measured: number): boolean => Math.abs(measured - told) > told / 10

/** Names the burns of which the times that members have set leave much out. */
export function longerBurnsText({ incidents, window, clock, burns = [] }: Cost): string {
  const spans = incidents.map((each) => incidentSpan(each, clock.now.epochMilliseconds))
  const longer = burns.filter((burn) => {
    const length = burn.to - burn.from
    const leftOut = spans.reduce((rest, span) => rest - overlapOf(burn, span), length)
    const isTheirs = !burn.isInGap && incidents.some((each) => accountsForBurn(each, burn, clock))
    return isTheirs && leftOut > Math.max(STEP_MS, (1 - SAME_OUTAGE) * length)
  })
  if (!isMeasured(window) || longer.length === 0) return ''
  const cost = percentText(budgetShareSpent(window, sumOf(longer).bad))
  return `Prometheus measured ${burnFiguresText(longer, clock)}, which took ${cost} of the budget${coveredText(partlyCovered(window))}.`
}

/** What Prometheus counted during incidents whose share members have set, if it differs from that by over a tenth. */
export function differingCountsText({ incidents, window, clock }: Cost): string {
  function differs(incident: Incident): boolean {
    const told = toNumber(meanShare(incident, clock.now.epochMilliseconds))
    return told < 1 && sharesDiffer(told, measuredImpact(window, incident)?.share ?? told)
  }
  return compact(incidents.map((each) => !each.read && differs(each) && countedImpactText(window, each))).join(' ')
}
