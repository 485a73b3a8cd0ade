// The buttons that answer a Hold.

import { type Call, sloCall } from '../core/call.ts'
import { type Button, compact } from '../core/reply.ts'
import type { Turn } from '../record/receipt.ts'
import { isOfWatch } from '../record/unread-holds.ts'
import type { Hold } from '../store/record.ts'

const answerCall = ({ id }: Hold, failing: 'yes' | 'no'): Call => sloCall('answer-hold', { hold: id, failing })

/** Only its own channel can answer it. */
export function holdButtons(hold: Hold, { context, viewer }: Turn): Button[] {
  if (hold.place !== viewer.place) return []
  if (isOfWatch(hold))
    return compact([context.button('Go ahead', sloCall('answer-hold', { failing: 'no', until: `${hold.since}` }))])
  return compact([
    context.button("It's failing now", answerCall(hold, 'yes')),
    context.button('It was nothing', answerCall(hold, 'no')),
  ])
}
