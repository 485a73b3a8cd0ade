// Keeps a sentence from changing an old incident that it doesn't name, or from imagining it otherwise. A typed command means the last
// one, but a sentence in a thread without a review may well be about an outage that nobody has told of yet.

import type { Call } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { GOING_ON_MS } from '../../../store/review-cards.ts'
import { readPostmortem } from '../../../values/review/document.ts'
import { findTimeline } from '../../../values/timeline/timeline.ts'
import { withStore } from '../../slo/command-context.ts'
import { changesIncident } from '../questions/imagine.ts'
import { findOutage, findReview, hasOwnReview, whichIncident } from './find.ts'
import { loggedOf, type Review } from './review.ts'

/** The review that a call would change, for the forms that pick one by themselves. A paste begins its own. */
async function defaultReview(call: Call, context: Context): Promise<Review | undefined> {
  const { form, raw } = call
  const { name, text = '', service, target } = raw
  if (form === 'edit' && (service ?? target) === undefined) return (await findOutage({ name }, context)).review
  if (form === 'what-if' && changesIncident(raw)) return (await findOutage({ name }, context)).review
  const isLine = form === 'line' || (form === 'note' && !findTimeline(text) && !readPostmortem(text)?.timeline)
  return isLine ? findReview({ name }, context, call) : undefined
}

/** Throws a Refusal that asks which incident is meant. */
export async function askIfOldIncident(call: Call, context: Context): Promise<void> {
  const { conversation, isPrivateThread, now } = context.asker
  if (!conversation || call.raw.incident !== undefined || hasOwnReview(context)) return
  // The call itself says what's wrong with it.
  const review = await defaultReview(call, context).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error
  })
  const [incident] = review ? loggedOf(review) : []
  if (!review?.slo || !incident) return
  const { workspace, place } = review.slo
  const row = await withStore(context, ({ slos }) => slos.incident(workspace, place, incident.number))
  const isGoingOn = incident.endsAt === null || (row?.changedAt ?? 0) > now.epochMilliseconds - GOING_ON_MS
  if (isGoingOn && !isPrivateThread) return
  throw whichIncident([{ slo: review.slo, incident }], call, review.clock, call.form === 'note')
}
