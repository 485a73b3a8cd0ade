// Says what is known of the outage that a verdict depends on, and asks for the figure that would settle it.

import type { Size, ToldPhase } from '../../store/slos.ts'
import { incidentLength } from './ledger.ts'
import { lacksShare, tippingShare } from './pending/tipping-share.ts'
import { type Verdict, vagueOutages } from './pending/verdict.ts'
import { hasVagueTimes, lengthRangeText, SHARE_QUESTION, sizeQuestion, TIMES_QUESTION } from './size-text.ts'

/** Such as "It lasted 24 to 38 minutes". A wide range is a guess, and reads as one. */
function lastedText({ least, most, ending }: Size): string {
  const shortest = incidentLength(least, 0)
  const longest = incidentLength(most, 0)
  if (ending !== 'over') return `With no sign of an end, it may have lasted ${lengthRangeText(0, longest)}`
  return `It ${longest > 2 * shortest ? 'may have lasted' : 'lasted'} ${lengthRangeText(shortest, longest)}`
}

/** The tipping share, unless it's below all that chat suggests and the times could settle the verdict instead. */
function shareWorthAsking(verdict: Verdict, phases: readonly ToldPhase[]): number | undefined {
  const share = tippingShare(verdict)
  const lowest = Math.min(...phases.filter(lacksShare).map(({ shares, percent = 0 }) => shares?.[0] ?? percent))
  return share !== undefined && (share > lowest || !hasVagueTimes(phases)) ? share : undefined
}

function questionWithoutShare(phases: readonly ToldPhase[]): string {
  if (phases.some(lacksShare) && !hasVagueTimes(phases)) return SHARE_QUESTION
  const hasHint = phases.every(({ percent, shares }) => (percent ?? shares) !== undefined)
  return hasHint ? TIMES_QUESTION : sizeQuestion(phases)
}

/** @param name the service's */
export function knownAndAsked(verdict: Verdict, size: Size, name: string): { known: string; question: string } {
  const { assessment, minimum } = verdict
  const { phases } = size
  const share = shareWorthAsking(verdict, phases)
  if (share === undefined) {
    const beside = vagueOutages(assessment).length > 1 ? ' beside its other unconfirmed outages' : ''
    const known = `${lastedText(size)}, which could be more than ${name} can afford${beside}.`
    return { known, question: questionWithoutShare(phases) }
  }
  // A policy's minimum or a go-ahead moves the point at which deploys stop.
  const isAtBudget = !minimum && assessment.forDeploy === assessment.worst
  const result = isAtBudget ? 'is within budget' : 'has enough budget to deploy'
  const part = phases.every(lacksShare) ? '' : " in the part whose share I don't know"
  const known = `${lastedText(size)}, so ${name} ${result} if under ${share}% of requests failed${part}.`
  return { known, question: 'Do you know the share?' }
}
