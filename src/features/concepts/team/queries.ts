// Stores the terms that workspaces have defined for themselves, and caches them.

import { LRUCache } from 'lru-cache'
import type { TermCache } from '../../../core/services/library.ts'
import { within } from '../../../lib/runtime/timeout.ts'
import type { TermRow } from '../../../store/schema.ts'
import { type Db, prepared, table } from '../../../store/table.ts'

export function storedTerms(db: Db) {
  const terms = table(db, 'terms', 'key')
  return {
    ofWorkspace: prepared(db, (workspace: string) => terms.select({ workspace }).orderBy('key')),
    /** Adds a term, or replaces the one with its key. */
    put: (row: TermRow): Promise<unknown> => terms.put(row),
    /** True if there was one. */
    remove: (workspace: string, key: string): Promise<boolean> => terms.remove({ workspace, key }),
  }
}

/** How long another replica may take to see a change. */
const FRESH_MS = 5000

const TIMEOUT_MS = 300

const WORKSPACES = 2000

/** Caches each workspace's terms for five seconds, since any message may name one. If the store is slow or down, the last ones are used. */
export function createTermCache(read: (workspace: string) => Promise<readonly TermRow[]>): TermCache {
  const last = new LRUCache<string, readonly TermRow[]>({ max: WORKSPACES })
  // By default the cache would start a timer every millisecond to remember the time.
  const loading = new LRUCache<string, Promise<unknown>>({ max: WORKSPACES, ttl: FRESH_MS, ttlResolution: 0 })
  const peek = (workspace: string): readonly TermRow[] => last.get(workspace) ?? []
  return {
    peek,
    invalidate: (workspace) => loading.delete(workspace),
    async load(workspace) {
      if (!loading.has(workspace)) {
        // A late result is still kept, unless a newer read has begun.
        const reading = read(workspace).then((rows) => {
          if (loading.get(workspace) === waiting) last.set(workspace, rows)
        })
        const waiting: Promise<unknown> = within(TIMEOUT_MS, reading).catch(() => {})
        loading.set(workspace, waiting)
      }
      await loading.get(workspace)
      return peek(workspace)
    },
  }
}
