// Says what is known of the outage that a verdict depends on, and asks for the figure that would settle it.

import { seenPhase } from '../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import { amountsText } from '../../../format/numbers.ts'
import type { Ms } from '../../../store/schema.ts'
import { shortTimeText } from '../../../values/time-text.ts'
import type { Size } from '../../store/slos.ts'
import { needsPlacing } from './hours/placing.ts'
import { type TippingShare, tippingShare, tippingStart } from './pending/tipping-point.ts'
import { hasEnough, type Verdict, vagueOutages } from './pending/verdict.ts'
import { EARLIER, lengthAmounts, mayBeEarlier, seenLengthText } from './seen-text.ts'
import { lacksShare } from './size.ts'
import { hasVagueTimes, SHARE_QUESTION, START_QUESTION, sizeQuestion, TIMES_QUESTION } from './size-text.ts'
import { mayLieInGap } from './unplaced.ts'

/** Such as "People saw it for 24 minutes, and it may have begun earlier." */
function lastedText(size: Size): string {
  const length = seenLengthText(size)
  if (!length) return "I don't know how long it lasted."
  const lead = size.phases.map(seenPhase).every(({ start }) => start) ? 'People saw it for' : 'It lasted'
  if (size.ending !== 'over') return `${lead} ${length}, with no sign of an end.`
  return `${lead} ${length}${mayBeEarlier(size) ? `, and ${EARLIER}` : ''}.`
}

/** The tipping share, unless it's below all that chat suggests and the times could settle the verdict instead. */
function shareWorthAsking(verdict: Verdict, phases: readonly ToldPhase[]): TippingShare | undefined {
  const share = tippingShare(verdict, phases)
  const lowest = Math.min(...phases.filter(lacksShare).map(({ shares, percent = 0 }) => shares?.[0] ?? percent))
  return share !== undefined && (share.percent > lowest || !hasVagueTimes(phases)) ? share : undefined
}

/** Such as "under 7% of requests failed for 10 hours, the longest that I'd guess". */
function underText({ percent, length }: TippingShare, size: Size): string {
  const span = amountsText(lengthAmounts(length))
  const part = size.phases.every(lacksShare) ? span : `the ${span} whose share I don't know`
  return `under ${percent}% of requests failed for ${part}${isLengthGuessed(size) ? ", the longest that I'd guess" : ''}`
}

const isLengthGuessed = (size: Size): boolean => hasVagueTimes(size.phases) || !seenLengthText(size)

function questionWithoutShare(phases: readonly ToldPhase[]): string {
  if (phases.some(lacksShare) && !hasVagueTimes(phases)) return SHARE_QUESTION
  const hasHint = phases.every(({ percent, shares }) => (percent ?? shares) !== undefined)
  return hasHint ? TIMES_QUESTION : sizeQuestion(phases)
}

/** Undefined unless people saw its end and stated its share, and only an earlier start could tip the verdict. */
function startWorthAsking(verdict: Verdict, { phases }: Size): Ms | undefined {
  const isSeen = phases.map(seenPhase).every(({ start, share, isPartial }) => start && share && !isPartial)
  return isSeen ? tippingStart(verdict, phases) : undefined
}

/** @param name the service's */
export function knownAndAsked(verdict: Verdict, size: Size, name: string): { known: string; question: string } {
  const { assessment, minimum, impact } = verdict
  const { phases } = size
  if (impact?.incident && mayLieInGap(impact.incident, assessment.likely))
    return {
      known: `${lastedText(size)} If that was while Prometheus had no data, it could be more than ${name} can afford.`,
      question: phases.some(lacksShare) ? `${START_QUESTION} ${SHARE_QUESTION}` : START_QUESTION,
    }
  // A policy's minimum or a go-ahead moves the point at which deploys stop.
  const isAtBudget = !minimum && assessment.forDeploy === assessment.worst
  if (needsPlacing(size, assessment.likely.period) && !phases.some(lacksShare))
    return {
      known: `${lastedText(size)} Its cost depends on how much of that counts for ${name}.`,
      question: TIMES_QUESTION,
    }
  const start = startWorthAsking(verdict, size)
  if (start !== undefined) {
    const fits = isAtBudget ? 'fits the budget' : 'leaves enough budget'
    const known = `What people saw ${fits}, unless it began before ${shortTimeText(start, assessment.likely.clock)}.`
    return { known, question: START_QUESTION }
  }
  if (phases.some(lacksShare) && !hasEnough(assessment.best, minimum)) {
    // Only the model's estimate of the share stands between this and a No.
    const tipping = tippingShare(verdict, phases)
    const unless = tipping === undefined ? '' : `, unless ${underText(tipping, size)}`
    return {
      known: `${lastedText(size)} That looks like more than ${name} can afford${unless}.`,
      question: SHARE_QUESTION,
    }
  }
  const share = shareWorthAsking(verdict, phases)
  if (share === undefined) {
    const beside = vagueOutages(assessment).length > 1 ? ' beside its other unconfirmed outages' : ''
    const known = `${lastedText(size)} That could be more than ${name} can afford${beside}.`
    return { known, question: questionWithoutShare(phases) }
  }
  const result = isAtBudget ? 'is within budget' : 'has enough budget to deploy'
  const known = `${lastedText(size)} ${isLengthGuessed(size) ? '' : 'So '}${name} ${result} if ${underText(share, size)}.`
  return { known, question: 'Do you know the share?' }
}
