// Words the yes or no that opens the answer to a yes-or-no question.

import { type Call, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { type Claim, claimAsked, releaseAsked } from '../../../sentences/yes-or-no/question.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Reply } from '../../declarations/reply.ts'
import { dependsOnPastText } from '../../features/review/reading.ts'
import { isUntracked } from '../../features/slo/ledger.ts'
import { dependsText } from '../../features/slo/pending/text.ts'

/** The fields of an answer that settle a question. */
interface Figures {
  readonly type: string
  readonly met?: boolean | null
  readonly enough?: boolean
  readonly spentRatio?: number | null
  readonly remainingSeconds?: number
  readonly creditRatio?: number
  readonly burnRate?: number
  readonly without?: { readonly remainingSeconds?: number }
}

function isMet(
  { type, met, enough, spentRatio, remainingSeconds = 0 }: Figures,
  { call, next }: Candidate,
): boolean | undefined {
  if (type === 'redundancy') return call.raw.count ? enough : undefined
  if (type !== 'error-budget') return undefined
  const each = next?.question?.facts.mttr
  if (call.raw.each) return each === undefined ? undefined : remainingSeconds >= each
  // A calculation without an outage knows nothing of what happened.
  return call.command === 'budget' && !spentRatio ? undefined : (met ?? undefined)
}

function holds(
  claim: Claim,
  figures: Figures,
  request: Candidate,
  meetsGoal: boolean | undefined,
): boolean | undefined {
  const { creditRatio, burnRate } = figures
  if (claim === 'credit') return creditRatio === undefined ? undefined : creditRatio > 0
  if (claim === 'lasts' || claim === 'runs out') {
    // Only the pace so far says how much of the window is still to come.
    const { lasts, rate } = request.call.raw
    const isPaceSoFar = request.call.form === 'rate' && lasts && !rate
    return isPaceSoFar && burnRate ? burnRate <= 1 === (claim === 'lasts') : undefined
  }
  const met = meetsGoal ?? isMet(figures, request)
  return met === undefined ? undefined : met === (claim === 'met')
}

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

/** The measure whose yes means what the question's does. `verdict` has no yes or no. */
export function verdictMeasure(message: Message): string {
  const claim = claimAsked(message)
  return claim === 'missed' ? 'breach' : claim === 'met' ? 'met' : 'verdict'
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
