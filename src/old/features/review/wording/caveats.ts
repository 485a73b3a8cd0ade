// Says what a reply about a review has assumed or left out.

import { note, withParts } from '../../../../core/parts.ts'
import { type Block, text } from '../../../../core/reply.ts'
import { listText } from '../../../../format/text.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { unseenAmong, unseenText, withSharedReviews } from '../../slo/sharing.ts'
import type { Which } from '../record/find.ts'
import { byService, loggedIncidents, type Review } from '../record/review.ts'

/** Adds to "I can't answer that" that a language model could, once in a thread. */
export function withModelHint(reply: Reply, { model, thread }: Context): Reply {
  if (model || thread.knowsOfModel) return reply
  const hint = note('With a language model I could answer open questions. Whoever runs me can set one up.')
  return withParts({ ...reply, thread: { ...reply.thread, knowsOfModel: true } }, hint)
}

/** For a review that shows no lines, if another channel has some or may keep some to itself. Otherwise ''. */
export function hiddenText({ slo, key, lines, subject, isWrittenElsewhere }: Review): string {
  if (lines.length > 0) return ''
  if (slo && slo.place !== key.place && subject.incidents.length > 0)
    return `I can't see any lines of its review from here, so ask in the channel of ${slo.name}.`
  return isWrittenElsewhere ? "Another channel wrote its review, so I can't show its lines here." : ''
}

/** Says which of a review's services may have a review in their own channel that can't be read here. Empty if none may. */
export async function unseenInReview(review: Review, context: Context): Promise<string> {
  const slos = byService(review).flatMap(({ slo }) => slo ?? [])
  // A team's own unconfirmed review is read without looking up who shares.
  const isUnchecked = loggedIncidents(review).length === 0 && unseenAmong(slos, context).length > 0
  return unseenText('reviews', slos, isUnchecked ? await withSharedReviews(context) : context)
}

/** Says which incident the bot assumed, if neither the thread nor the asker named one. */
export function assumedText(review: Review, { incident }: Which, { thread: { subject }, asker }: Context): Block[] {
  const [taken] = loggedIncidents(review)
  return taken && asker.conversation && incident === undefined && !hasOutage(subject)
    ? [text(`I only see messages that mention me, so this is about the latest logged incident, #${taken.number}.`)]
    : []
}

export const waitingText = ({ waiting }: Review): string =>
  waiting.length > 0 ? `Left out, because nobody has confirmed it yet: ${listText(waiting)}.` : ''
