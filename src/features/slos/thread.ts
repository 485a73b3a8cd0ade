// What follows an answer from the record in a thread: the call that "and last month?" asks again, and a warning of unread messages.

import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { caveat, type Reply, withParts } from '../../core/reply.ts'
import type { Answered } from '../../core/run/turn.ts'
import type { Thread } from '../../core/thread.ts'

const ASKED_AGAIN: readonly Call['form'][] = ['show', 'deploy', 'needs-freeze', 'incidents', 'burns', 'what-if']
/** The record has taken over, so an earlier sum mustn't answer for it. */
const NO_SUM: Thread = { question: undefined, calculation: undefined, subject: undefined }

/** What a thread remembers after an answer from the record: the call that "and last month?" asks again. It forgets any earlier calculation. */
export function rememberRecord(call: Call, { answer, thread }: Reply): Thread {
  if (answer.type === 'refusal') return {}
  if (thread?.review !== undefined) return { ...NO_SUM, about: undefined }
  if (call.form === 'freeze' && 'verdict' in answer)
    return { ...NO_SUM, about: sloCall('needs-freeze', { name: call.raw.name }) }
  if (!ASKED_AGAIN.includes(call.form)) return {}
  // A thread keeps nobody's words or name.
  const hasWords = call.raw.about ?? call.raw.step ?? call.raw.lead
  return { ...NO_SUM, about: hasWords ? undefined : call }
}

const UNREAD = "I haven't read what you said to each other here, so an outage may be missing."

/**
 * Whether people may have talked in this thread unread. Only a language model reads along, and Nines can't tell if there are
 * messages, unless its own question began the thread.
 */
function mayHaveUnreadMessages({ asker, model, overhears }: Context): boolean {
  const isInThread = asker.parent !== undefined || asker.channel !== undefined
  return isInThread && !asker.direct && !(model && overhears)
}

const OF_RECORD = ['error-budget', 'slos']

/** Whether a reply only holds if the record has every outage, as a budget or a verdict does. */
function restsOnRecord({ outcome: { reply, writes }, event }: Answered): boolean {
  if (writes) return false
  if (event.code === 'no-outage') return true
  if ('verdict' in reply.answer && reply.answer.verdict !== undefined) return true
  return event.command === 'slo' ? OF_RECORD.includes(reply.answer.type) : event.form === 'no-money'
}

/** Says under an answer on a budget or on deploying that Nines hasn't read what people said to each other in the thread. */
export function withUnreadThread(answered: Answered, context: Context): Answered {
  if (!mayHaveUnreadMessages(context) || !restsOnRecord(answered)) return answered
  const { outcome } = answered
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, caveat(UNREAD)) } }
}
