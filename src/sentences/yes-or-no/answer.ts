// Opens the answer to a yes-or-no question with its Yes or No. "Did we meet 99.9 with 47 minutes down?" gets "No." before the figures.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { ignoredCaveat } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { bold, caveat, compact, type Reply, ranked, text, withParts } from '../../core/reply.ts'
import { withReadingNotes } from '../../core/run/answer.ts'
import { checkClaims, withVerdict } from '../../features/budgets/replies/claims.ts'
import { words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { NAME } from '../../values/slo-names.ts'
import { DEPLOYS } from '../trouble/cues.ts'
import { type Claim, claimAsked } from './question.ts'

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

/** Whether an answer says that the SLO is met, or that the copies or the budget are enough. Undefined if it doesn't tell. */
function isMet(
  { type, met, enough, spentRatio, remainingSeconds = 0 }: Figures,
  { call, next }: Candidate,
): boolean | undefined {
  if (type === 'redundancy') return call.raw.count ? enough : undefined
  if (type !== 'error-budget') return undefined
  const outageSeconds = next?.question?.facts.mttr
  if (call.raw.each) return outageSeconds === undefined ? undefined : remainingSeconds >= outageSeconds
  // A calculation without an outage knows nothing of what happened.
  return call.command === 'budget' && !spentRatio ? undefined : (met ?? undefined)
}

/** Whether the answer bears out the claim, such as that the SLO is met. Undefined if its figures leave that open. */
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
    if (!isPaceSoFar || !burnRate) return undefined
    return claim === 'lasts' ? burnRate <= 1 : burnRate > 1
  }
  const met = meetsGoal ?? isMet(figures, request)
  return met === undefined ? undefined : met === (claim === 'met')
}

/** The option of `/slo measure` whose yes means what the question's does: 'breach', 'met', or 'verdict', which has no yes or no. */
export function verdictMeasure(message: Message): string {
  const claim = claimAsked(message)
  if (claim === 'missed') return 'breach'
  return claim === 'met' ? 'met' : 'verdict'
}

/**
 * The "Yes." or "No." that opens a reply. Only a sum of the message's own numbers gets one, and a what-if that surely misses its SLO.
 * A saved SLO's other answers word their own verdicts, with whatever is unconfirmed.
 */
function yesOrNo({ answer }: Reply, candidate: Candidate, message: Message, meetsGoal?: boolean): string | undefined {
  const { call, next } = candidate
  const isMissed = call.form === 'what-if' && 'met' in answer && answer.met === false && !('without' in answer)
  if ((call.command === 'slo' && !isMissed) || call.raw.check || next?.question?.isSaved) return undefined
  const claim = claimAsked(message)
  const isYes = claim && holds(claim, answer, candidate, meetsGoal)
  if (isYes === undefined) return undefined
  return isYes ? 'Yes.' : 'No.'
}

/** Opens a reply with its yes or no and the check of a claimed figure, and names the words that were ignored. */
function withVerdictFirst(reply: Reply, candidate: Candidate, message: Message): Reply {
  const verdict = checkClaims(candidate.claims ?? [], reply.answer)
  const ignored = (candidate.unread ?? []).filter((word) => word !== verdict?.claim.text)
  const mayAnswer = ignored.length === 0 && (!verdict || verdict.claim.asks === 'goal')
  const answer = mayAnswer && yesOrNo(reply, candidate, message, verdict?.meetsGoal)
  const lead = compact([answer, verdict?.sentence]).join(' ')
  return withParts(lead ? withVerdict(reply, lead) : reply, ignoredCaveat(ignored))
}

/** Makes the reply open with a yes or no, or with a figure that was checked, and say how the message was read. */
export const withNotes = (candidate: Candidate, message: Message, context: Context): Candidate =>
  withReadingNotes(candidate, context, (reply) => withVerdictFirst(reply, candidate, message))

const ONLY_BUDGET = 'I only checked the budget, so hold off if something is failing.'

/** There's no end to the ways of saying that something is wrong, so these are the words that can't. */
const HARMLESS = wordSet(
  `${NAME} can could may should shall am is are do does we i it the a an to for of on in at with there have any
  ok okay safe good clear fine allowed enough budget error freeze reason hey hi please thanks
  now today tonight this week morning afternoon friday prod production go ahead roll out green light new our my
  still right about all team nines like that id question quick`,
)

/** Rewords a verdict's opening "Yes, you can deploy", so that it only speaks for the record. */
function withoutYes(reply: Reply): Reply {
  const [first, ...others] = reply.blocks
  if (first?.kind !== 'text' || first.text[0]?.kind !== 'bold' || !first.text[0].text.startsWith('Yes')) return reply
  const lead = first.text[0].text.replace('Yes, you can deploy', 'Nothing on my record blocks releases')
  return { ...reply, blocks: [text(bold(lead), ...first.text.slice(1)), ...others] }
}

/** Gives no plain yes to deploying if the message has words that Nines may not have understood, as in "can we ship, it's on fire?". */
export function withOnlyBudget(candidate: Candidate, typed: string, { button }: Context): Candidate {
  const { finish = (reply) => reply, message, call } = candidate
  if (words(message?.masked ?? typed).every((word) => HARMLESS.has(word) || DEPLOYS.test(word))) return candidate
  const isYes = ({ answer }: Reply): boolean => 'verdict' in answer && answer.verdict === 'yes'
  const failing = () => button("It's failing now", sloCall('answer-trouble', { failing: 'yes', name: call.raw.name }))
  const qualified = (reply: Reply): Reply =>
    withParts(finish(withoutYes(reply)), caveat(ONLY_BUDGET), ranked('first', failing()))
  return { ...candidate, finish: (reply) => (isYes(reply) ? qualified(reply) : finish(reply)) }
}
