// The buttons that answer a Hold.

import { sloCall } from '../../core/call.ts'
import { type Button, compact } from '../../core/reply.ts'
import type { Hold } from '../../store/record.ts'
import type { Turn } from '../record/confirmation.ts'
import { isOfWatch } from '../record/holds.ts'
import { mayAnswerHold } from '../record/permissions.ts'

/** Only its own channel can answer it, or the one where it was reported. */
export function holdButtons(hold: Hold, { context, viewer }: Turn): Button[] {
  if (hold.reason === 'unsettled' || !mayAnswerHold(hold, viewer.place)) return []
  if (isOfWatch(hold))
    return compact([
      context.button("Don't count it", sloCall('answer-hold', { failing: 'no', until: `${hold.since}` })),
    ])
  return compact([
    context.button("It's failing now", sloCall('answer-hold', { hold: hold.id, failing: 'yes' })),
    context.button('It was nothing', sloCall('answer-hold', { hold: hold.id, failing: 'no' })),
  ])
}
