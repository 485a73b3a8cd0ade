// Asks before a sentence edits, or runs a what-if on, an old incident that it doesn't name. A typed command means the
// last incident, but a sentence in a thread without a review may be about an outage that nobody has reported yet.

import { seesChannel } from '../../../../core/access/checks.ts'
import type { Call } from '../../../../core/call.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { withStore } from '../../../../core/with-store.ts'
import { readPostmortem } from '../../../../values/postmortem/postmortem.ts'
import { findTimeline } from '../../../../values/timeline/timeline.ts'
import type { Context } from '../../../declarations/context.ts'
import { GOING_ON_MS } from '../../../store/review-cards.ts'
import { changesIncident } from '../questions/imagine.ts'
import { findOutage, findReview, hasOwnReview, whichIncident } from '../record/find.ts'
import { loggedIncidents, type Review } from '../record/review.ts'

/**
 * Returns the review that a call would pick by default. Returns undefined for a call that picks none, such as a pasted
 * timeline, which begins its own review.
 */
async function defaultReview(call: Call, context: Context): Promise<Review | undefined> {
  const { form, raw } = call
  const { name, text = '', service, target } = raw
  if (form === 'edit' && (service ?? target) === undefined) return (await findOutage({ name }, context)).review
  if (form === 'what-if' && changesIncident(raw)) return (await findOutage({ name }, context)).review
  const isLine = form === 'line' || (form === 'note' && !findTimeline(text) && !readPostmortem(text)?.timeline)
  return isLine ? findReview({ name }, context, call) : undefined
}

/**
 * Throws a Refusal that asks which incident is meant, if the call would fall back on a logged incident. Outside a
 * private thread, an incident that is still running or was changed recently needs no question.
 */
export async function askIfOldIncident(call: Call, context: Context): Promise<void> {
  const { conversation, now } = context.asker
  if (!conversation || call.raw.incident !== undefined || hasOwnReview(context)) return
  // Ignore a refusal here, because the call reports the same problem when it runs.
  const review = await defaultReview(call, context).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error
  })
  const [incident] = review ? loggedIncidents(review) : []
  if (!review?.slo || !incident) return
  const { workspace, place } = review.slo
  const row = await withStore(context, ({ slos }) => slos.incident(workspace, place, incident.number))
  const isGoingOn = incident.endsAt === null || (row?.changedAt ?? 0) > now.epochMilliseconds - GOING_ON_MS
  if (isGoingOn && seesChannel(context.asker)) return
  throw whichIncident([{ slo: review.slo, incident }], call, review.clock, call.form === 'note')
}
