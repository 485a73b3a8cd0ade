// What a cost on a measured SLO rests on: the burn that its outage was matched with, or nothing.

import { compact } from '../../../declarations/reply.ts'
import { complement, mul, type Ratio, toNumber } from '../../../math/rational.ts'
import { overlapOf } from '../../../prometheus/steps.ts'
import type { BurnMatch, Incident } from '../../../store/slos.ts'
import { matchText } from '../../slo/burn-text.ts'
import type { Cost } from '../../slo/cost.ts'
import { countedSeconds, isLogged, meanShare, targetAsRatio } from '../../slo/ledger.ts'
import { incidentSpan, isMeasured, isUnmatched, measuredImpact } from '../../slo/measured.ts'
import { countedImpactText } from '../../slo/measured-text.ts'
import { affectedService, type Review } from '../record/review.ts'

/** A gauge's balance only covers the time with data, but a cost is always a share of a whole window's budget. */
export function wholeBudget({ end, target, period }: Cost): Ratio {
  return isMeasured(end) ? mul(complement(targetAsRatio(target)), countedSeconds(period)) : end.budget
}

/** Whether Prometheus has data for its outages, but no burn that is theirs. That says nothing of what they cost. */
export function lacksBurn({ incidents, end, clock }: Cost): boolean {
  if (!isMeasured(end)) return false
  const isInGap = (incident: Incident): boolean =>
    end.measured.blind.some((gap) => overlapOf(gap, incidentSpan(incident, clock.now.epochMilliseconds)) > 0)
  // Until it's matched, an outage without a time of day has nothing that Prometheus could count.
  return incidents.every((each) => (isUnmatched(each) || (each.read && !each.clocked)) && !isInGap(each))
}

export const lackingBurnText = ({ incidents, slo, clock }: Cost): string =>
  incidents.map((each) => matchText(each.read?.match, each, slo, clock)).join(' ')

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

/** What Prometheus counted during logged incidents whose share differs from that by over a tenth. */
export function differingCountsText({ incidents, window, clock }: Cost): string {
  function differs(incident: Incident): boolean {
    const logged = toNumber(meanShare(incident, clock.now.epochMilliseconds))
    return logged < 1 && Math.abs((measuredImpact(window, incident)?.share ?? logged) - logged) > logged / 10
  }
  return compact(incidents.map((each) => isLogged(each) && differs(each) && countedImpactText(window, each))).join(' ')
}
