// Links an answer to the conversation that it came from, so that a thread started on the answer goes on from there.

import { LRUCache } from 'lru-cache'
import { createStoreBreaker } from '../../store/lazy-store.ts'
import type { ThreadKey } from '../../store/queries/threads.ts'
import type { Store } from '../../store/store.ts'
import type { Asker } from '../asker.ts'
import { threadKey } from '../run/lookups.ts'

type Where = Pick<Asker, 'workspace' | 'place' | 'channel' | 'now'>

/** Neither method rejects. Without its link, a thread starts afresh. */
export interface ThreadLinks {
  link(where: Where, message: string, conversation: string): Promise<void>
  /** Returns the id of the conversation that a message is linked to, or else the message's own id. */
  resolve(where: Where, message: string): Promise<string>
}

const TIMEOUT_MS = 400
/** How long the lack of a link is cached. A link never changes, but another replica may add one. */
const UNLINKED_MS = 2000

/**
 * Keeps the links from messages to conversations in the store, behind a cache. If the store is slow or missing, the cache alone answers.
 */
export function createThreadLinks(store: (() => Promise<Store>) | undefined): ThreadLinks {
  const cache = new LRUCache<string, string>({
    max: 5000,
    ttl: 3_600_000,
    allowStale: true,
    noDeleteOnStaleGet: true,
  })
  const withStore = store && createStoreBreaker(store, () => {})
  // Links are stored as threads, so they expire and are deleted with them.
  const linkKey = (where: Where, message: string): ThreadKey => threadKey(where, `link/${message}`)

  return {
    async link(where, message, conversation) {
      const key = linkKey(where, message)
      cache.set(JSON.stringify(key), conversation)
      const at = where.now.epochMilliseconds
      await withStore?.(TIMEOUT_MS, ({ threads }) => threads.keep(key, conversation, at)).catch(() => {})
    },

    async resolve(where, message) {
      const key = linkKey(where, message)
      const id = JSON.stringify(key)
      if (!cache.has(id))
        await withStore?.(TIMEOUT_MS, async ({ threads }) => {
          const linked = await threads.find(key, where.now.epochMilliseconds)
          // The message may have been linked while the query ran.
          if (!cache.has(id)) cache.set(id, linked ?? message, linked ? {} : { ttl: UNLINKED_MS })
        }).catch(() => {})
      return cache.get(id) ?? message
    },
  }
}
