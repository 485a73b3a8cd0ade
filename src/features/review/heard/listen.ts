// Reads the thread that a question was asked in, and makes an offer of what its people said. Nothing is stored here.

import type { Context } from '../../../declarations/context.ts'
import type { Heard } from '../../../declarations/domain/heard.ts'
import type { Recent } from '../../../declarations/history.ts'
import { mentionsIn } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { isUnderReview } from '../facts/told-outage.ts'
import { type Item, itemsOf } from '../imports/message-quotes.ts'
import { likeliestOutage, pickedProposals, pickFor, scopeOf } from '../imports/picked.ts'
import type { ImportPreview } from '../imports/preview.ts'
import type { Review } from '../record/review.ts'

export interface Findings {
  readonly items: readonly Item[]
  readonly heard: Heard
  readonly offer: ImportPreview
  /** The thread is about an outage, whether or not the question is. */
  readonly isOutage: boolean
  /** Some of its messages couldn't be read. */
  readonly isPart: boolean
}

/** From this chance on, a question about the budget at large counts the thread's outage. */
const IS_OUTAGE = 0.75

/** @param named the service that the question names */
export async function listen(
  { messages, missing }: Recent,
  review: Review,
  context: Context,
  named?: string,
): Promise<Findings> {
  const items = await itemsOf(messages)
  const heard = await pickFor(items, review, context)
  const { thread } = context
  // Two messages are too few for the picker, but "checkout is down since 19:40" is clear enough.
  const [start] = heard.starts
  const isPlainReport =
    start?.isTyped && start.source === heard.report && mentionsIn(start.source.text, await loadSlos(context))[0]
  const isOutage =
    Boolean(isPlainReport && items.length <= 3) ||
    (heard.chance >= IS_OUTAGE && heard.report !== undefined) ||
    thread.wasHeard === true ||
    isUnderReview(review, thread)
  const isPart = missing !== undefined
  const offer: ImportPreview = {
    facts: isPart ? [] : [likeliestOutage(heard, review)],
    proposals: await pickedProposals(items, isOutage ? { ...heard, chance: 1 } : heard, review),
    scope: await scopeOf(items, heard, review, context, named),
    // Catching up still has to read what was left out.
    ...(!isPart && { until: Math.max(...messages.map(({ at, editedAt = at }) => editedAt)) }),
  }
  return { items, heard, offer, isOutage, isPart }
}
