// Offers **It's failing now** below a verdict that may have missed trouble, and names a question on that which nobody has answered.

import { allOf, type Call, sloCall } from '../../../../core/call.ts'
import { caveat, ranked } from '../../../../core/parts.ts'
import { compact, type Maybe, type Part } from '../../../../core/reply.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { Context } from '../../../declarations/context.ts'
import { isReview } from '../../../declarations/thread.ts'
import { isSavedSlo, type SloStatus } from '../../slo/ledger.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { dayAskedAbout, questionText } from '../../slo/pending/questions.ts'
import type { Verdict } from '../../slo/pending/verdict.ts'
import { RUNNING } from '../facts/slots.ts'
import { dismissCall } from '../record/channel.ts'

const OF_NOW = { yes: "It's failing now", no: "It's not failing" }
const OF_PAST = { yes: 'It had an outage', no: 'It had none' }

/** Opens an unconfirmed outage, apart from any that the thread has. Without a thread, it can only be logged. */
export function failingCall(
  name: string | undefined,
  asked: UnloggedOutage | undefined,
  { asker, thread }: Context,
): Call {
  const day = asked && dayAskedAbout(asked)
  if (!asker.conversation) return sloCall('log', { name, when: day ?? 'since now' })
  const start = asked?.question === 'open' ? new Date(asked.startsAt).toISOString() : 'now'
  const movesOn = (isReview(thread) || hasOutage(thread.subject)) && sloCall('move-on', { guessed: 'yes' })
  const facts = day ? { day } : { start, end: RUNNING, assumed: 'start' }
  return allOf(compact([movesOn, sloCall('facts', { name, ...facts })]))
}

export function failingParts(
  verdict: Verdict,
  asked: UnloggedOutage | undefined,
  statuses: readonly SloStatus[],
  context: Context,
): Maybe<Part>[] {
  const mention = caveat(asked && questionText(asked, verdict.assessment.likely.clock))
  const [only, other] = statuses.map(({ slo }) => slo).filter(isSavedSlo)
  const isGuarded = verdict.state === 'fits' && context.mayTellMore && only
  if (context.asker.readOnly || !(asked || isGuarded)) return [mention]
  const name = asked?.slo?.name ?? (other ? undefined : only?.name)
  const labels = asked && dayAskedAbout(asked) ? OF_PAST : OF_NOW
  const yes = context.answerButton(labels.yes, failingCall(name, asked, context))
  // Only its own channel can drop a question.
  const no = asked && !asked.isElsewhere && context.answerButton(labels.no, dismissCall(asked, context))
  return [mention, ranked('answer', yes, no)]
}
