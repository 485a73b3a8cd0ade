// Words the yes or no that opens the answer to a yes-or-no question.

import { type Call, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { type Figures, holds, verdictMeasure } from '../../../sentences/yes-or-no/holds.ts'
import { claimAsked, releaseAsked } from '../../../sentences/yes-or-no/question.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Reply } from '../../declarations/reply.ts'
import { dependsOnPastText } from '../../features/review/reading.ts'
import { isUntracked } from '../../features/slo/ledger.ts'
import { dependsText } from '../../features/slo/pending/text.ts'

/**
 * Undefined if no such question was asked, or the answer doesn't settle it.
 * @param meetsGoal whether a system reaches the target that it was held against
 */
export function yesOrNo(
  { answer, restsOn }: Reply,
  request: Candidate,
  message: Message,
  meetsGoal?: boolean,
): string | undefined {
  const { call } = request
  // These word their own verdict.
  if (call.raw.deploy || call.raw.check || call.form === 'deploy' || call.form === 'measure') return undefined
  const claim = claimAsked(message)
  const figures: Figures = answer
  const isYes = claim && holds(claim, figures, request, meetsGoal)
  const { status } = restsOn ?? {}
  if (isYes === undefined || (status && isUntracked(status))) return undefined
  const isSupposed = call.raw.unsure && (call.raw.imagined || message.mood === 'hypothetical')
  const depends = status && !isSupposed && dependsText(status)
  if (depends) return `${depends}.`
  // An outage that the record lacks could only make it worse, so bad news stands.
  const isGoodNews = figures.met && isYes === (claim === 'met')
  const onPast = isGoodNews && status && dependsOnPastText(status)
  if (onPast) return `That ${onPast}.`
  const isRunning = figures.met && restsOn?.incidents.some(({ endsAt }) => endsAt === null)
  if (isRunning) return isYes ? 'Yes, so far.' : 'Not so far.'
  return isYes ? 'Yes.' : 'No.'
}

/** A model picks a measure for its figures, whichever way round the question was put. */
export function withClaimAsked(candidate: Candidate, message: Message): Candidate {
  const { call } = candidate
  const isVerdict = call.form === 'measure' && ['met', 'breach'].includes(call.raw.what ?? '')
  return isVerdict ? { ...candidate, call: withArguments(call, { what: verdictMeasure(message) }) } : candidate
}

/** Whether a call's yes or no on releases could be taken the wrong way after this message. */
export function mayReadBackwards({ form, raw }: Call, message: Message): boolean {
  const way = ['freeze', 'deploy'].find((each) => form === each || raw.what === each || raw[each] === 'yes')
  return way !== undefined && way !== releaseAsked(message)
}
