// Queues a review's card that nobody has asked for.

import { nobodyIn } from '../../../core/asker.ts'
import { saveThread } from '../../../core/run/lookups.ts'
import { cardQueue } from '../../../store/queries/card-queue.ts'
import type { InPlace } from '../../../store/schema.ts'
import type { Store } from '../../../store/store.ts'

interface Spot extends InPlace {
  /** The platform's thread. Empty for the top level. */
  readonly room: string
  readonly conversation: string | null
}

/** A card at the top level gets a conversation of its own, so that whatever is said below it is about its review. */
export async function wantUnaskedCard(
  review: string,
  spot: Spot,
  store: Store,
  now: Temporal.Instant,
): Promise<void> {
  const { workspace, place, room, conversation } = spot
  const thread = conversation ?? `card/${review}`
  if (conversation === null) {
    const below = { ...nobodyIn({ workspace, place }, now), conversation: { id: thread } }
    await saveThread(store, below, {}, { review })
  }
  const card = { workspace, place, id: review, room, thread, privateTo: null }
  await store.use(cardQueue).want(card, now.epochMilliseconds, { isUnasked: true })
}
