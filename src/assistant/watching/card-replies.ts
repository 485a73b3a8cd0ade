// Notices a reply below an outage's card, which is read within a minute because somebody may be waiting to deploy.

import { LRUCache } from 'lru-cache'
import type { Poster } from '../../core/platform/adapter.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { watchQueries } from '../../store/watches.ts'
import { keyOf } from './watch.ts'

/** People often answer in two or three messages. */
const READ_AFTER_MS = 30_000
/** A retro may go on below a card, and mustn't cost a request for each message. */
const MOST_EARLY_READINGS = 5

export type CardReplies = ReturnType<typeof createCardReplies>

export function createCardReplies(store: OpenStore, poster: Poster) {
  /** By channel. */
  const repliedAt = new Map<string, Ms>()
  const earlyReadings = new LRUCache<string, number>({ max: 10_000 })
  return {
    async noteActivity(channel: InPlace, thread: string, now: Ms): Promise<void> {
      const source = poster.channels?.(channel.workspace)
      if (!thread || !source?.threadBelow || repliedAt.has(keyOf(channel))) return
      const cards = await (await store()).use(watchQueries).cardsAtTopLevel(channel)
      const card = cards.find(({ ref }) => ref && source.threadBelow?.(ref) === thread)
      const count = earlyReadings.get(card?.id ?? '') ?? 0
      if (!card || count === MOST_EARLY_READINGS) return
      earlyReadings.set(card.id, count + 1)
      repliedAt.set(keyOf(channel), now)
    },
    noteReading: (channel: InPlace): void => void repliedAt.delete(keyOf(channel)),
    isDue: (channel: InPlace, now: Ms): boolean => now - (repliedAt.get(keyOf(channel)) ?? now) >= READ_AFTER_MS,
  }
}
