// Says what a reply about a review has assumed or left out.

import type { Context } from '../../../declarations/context.ts'
import { note, withParts } from '../../../declarations/parts.ts'
import { type Block, type Reply, text } from '../../../declarations/reply.ts'
import { listText } from '../../../format/text.ts'
import { unseenText } from '../../slo/sharing.ts'
import type { Which } from '../record/find.ts'
import { byService, hasOutage, loggedIncidents, type Review } from '../record/review.ts'

/** Adds to "I can't answer that" that a language model could, once in a thread. */
export function withModelHint(reply: Reply, { model, thread }: Context): Reply {
  if (model || thread.knowsOfModel) return reply
  const hint = note('With a language model I could answer open questions. Whoever runs me can set one up.')
  return withParts({ ...reply, thread: { ...reply.thread, knowsOfModel: true } }, hint)
}

/** For a review that shows no lines and whose SLO belongs to another channel, which may keep some to itself. Otherwise ''. */
export const hiddenText = ({ slo, key, lines, subject }: Review): string =>
  slo && slo.place !== key.place && lines.length === 0 && subject.incidents.length > 0
    ? `I can't see any lines of its review from here, so ask in the channel of ${slo.name}.`
    : ''

/** Says which of a review's services may have a review in their own channel that can't be read here. Empty if none may. */
export const unseenInReview = (review: Review, context: Context): Promise<string> =>
  unseenText(
    'reviews',
    byService(review).flatMap(({ slo }) => slo ?? []),
    context,
  )

/** Says which incident the bot assumed, if neither the thread nor the asker named one. */
export function assumedText(review: Review, { incident }: Which, { thread: { subject }, asker }: Context): Block[] {
  const [taken] = loggedIncidents(review)
  return taken && asker.conversation && incident === undefined && !hasOutage(subject)
    ? [text(`I only see messages that mention me, so this is about the latest logged incident, #${taken.number}.`)]
    : []
}

export const waitingText = ({ waiting }: Review): string =>
  waiting.length > 0 ? `Left out, because nobody has confirmed it yet: ${listText(waiting)}.` : ''
