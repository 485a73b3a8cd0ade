// Adds to a reply what the reading has to say, and before that a yes or no, or a figure that it checked.

import type { Context } from '../core/context.ts'
import { type Candidate, ignoredCaveat } from '../core/grammar/candidate.ts'
import type { Message } from '../core/message.ts'
import { compact, type Reply, withParts } from '../core/reply.ts'
import { withReadingNotes } from '../core/run/answer.ts'
import { checkClaims, withVerdict } from '../features/budgets/replies/claims.ts'
import { holds } from './yes-or-no/holds.ts'
import { claimAsked } from './yes-or-no/question.ts'

/**
 * Only a sum of the message's own numbers gets one, and a what-if that surely misses its SLO. A saved SLO's other answers word their
 * own verdicts, with whatever is unconfirmed.
 */
function yesOrNo({ answer }: Reply, read: Candidate, message: Message, meetsGoal?: boolean): string | undefined {
  const { call, next } = read
  const isMissed = call.form === 'what-if' && 'met' in answer && answer.met === false && !('without' in answer)
  if ((call.command === 'slo' && !isMissed) || call.raw.check || next?.question?.isSaved) return undefined
  const claim = claimAsked(message)
  const isYes = claim && holds(claim, answer, read, meetsGoal)
  if (isYes === undefined) return undefined
  return isYes ? 'Yes.' : 'No.'
}

function withVerdictFirst(reply: Reply, read: Candidate, message: Message): Reply {
  const verdict = checkClaims(read.claims ?? [], reply.answer)
  const ignored = (read.unread ?? []).filter((word) => word !== verdict?.claim.text)
  const mayAnswer = ignored.length === 0 && (!verdict || verdict.claim.asks === 'goal')
  const lead = compact([mayAnswer && yesOrNo(reply, read, message, verdict?.meetsGoal), verdict?.sentence]).join(' ')
  return withParts(lead ? withVerdict(reply, lead) : reply, ignoredCaveat(ignored))
}

export const withNotes = (read: Candidate, message: Message, context: Context): Candidate =>
  withReadingNotes(read, context, (reply) => withVerdictFirst(reply, read, message))
