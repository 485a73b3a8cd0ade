// The buttons that answer a Hold.

import { type Call, sloCall } from '../../core/call.ts'
import { type Button, compact } from '../../core/reply.ts'
import type { Hold } from '../../store/record.ts'
import { PASSED_ON } from '../../store/settle-reports.ts'
import { mayAnswerHold } from '../record/permissions.ts'
import type { Turn } from '../record/receipt.ts'
import { isOfWatch } from '../record/unread-holds.ts'

/** The channel that has passed trouble on answers for all teams. */
function answerCall({ id, toldIn }: Hold, failing: 'yes' | 'no', here: string): Call {
  return sloCall('answer-hold', { hold: toldIn === here ? id.split(PASSED_ON)[0] : id, failing })
}

/** Only its own channel can answer it, or the one where it was told. */
export function holdButtons(hold: Hold, { context, viewer }: Turn): Button[] {
  if (hold.reason === 'unsettled' || !mayAnswerHold(hold, viewer.place)) return []
  if (isOfWatch(hold))
    return compact([
      context.button("Don't count it", sloCall('answer-hold', { failing: 'no', until: `${hold.since}` })),
    ])
  return compact([
    context.button("It's failing now", answerCall(hold, 'yes', viewer.place)),
    context.button('It was nothing', answerCall(hold, 'no', viewer.place)),
  ])
}
