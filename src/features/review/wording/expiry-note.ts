// Says beside a postmortem that its review will expire, because a written postmortem looks as if it were saved.

import type { Context } from '../../../declarations/context.ts'
import { caveat, ranked, withParts } from '../../../declarations/parts.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { logButton } from '../record/log-choice.ts'
import { loggedIncidents, type Review } from '../record/review.ts'

export function withExpiryNote(reply: Reply, review: Review, context: Context): Reply {
  if (loggedIncidents(review).length > 0 || review.subject.isHeard) return reply
  const hasOpenAction = review.lines.some(({ kind, done }) => kind === 'action' && !done)
  const when = hasOpenAction ? 'its actions are done, or in a year' : 'its last change'
  const expiry = caveat(`This review isn't logged, so I'll delete it 30 days after ${when}.`)
  return withParts(reply, expiry, ranked('first', logButton(review, context)))
}
