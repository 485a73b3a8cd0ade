// Says under an answer on the budget or on deploying that Nines hasn't read what people said to each other in the thread.

import type { Context } from '../../core/context.ts'
import { caveat, withParts } from '../../core/reply.ts'
import type { Answered } from '../../core/run/turn.ts'

const UNREAD = "I haven't read what you said to each other here, so an outage may be missing."

/** Only a language model reads messages. Nines can't tell whether a thread has any, unless its own question began it. */
function mayHaveUnreadMessages({ asker, model, overhears }: Context): boolean {
  const isInThread = asker.parent !== undefined || asker.channel !== undefined
  return isInThread && !asker.direct && !(model && overhears)
}

const OF_RECORD = ['error-budget', 'slos']

function restsOnRecord({ outcome: { reply, writes }, event }: Answered): boolean {
  if (writes) return false
  if (event.code === 'no-outage') return true
  if ('verdict' in reply.answer && reply.answer.verdict !== undefined) return true
  return event.command === 'slo' ? OF_RECORD.includes(reply.answer.type) : event.form === 'no-money'
}

export function withUnreadThread(answered: Answered, context: Context): Answered {
  if (!mayHaveUnreadMessages(context) || !restsOnRecord(answered)) return answered
  const { outcome } = answered
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, caveat(UNREAD)) } }
}
