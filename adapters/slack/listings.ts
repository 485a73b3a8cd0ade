// Keeps a list of each workspace's people or channels in memory. Slack allows 20 pages a minute, so a large one takes minutes to load.

import { setTimeout as pause } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import { DAY_MS } from '../../src/values/time.ts'
import { reasonOf, retryAfterOf } from './errors.ts'
import { type Known, PATIENCE_MS, waitFor } from './last-known.ts'

export interface Page<T> {
  readonly items: readonly T[]
  /** Empty on the last page. */
  readonly cursor: string
}

export interface Listing<T> {
  /** By their ids. */
  readonly items: ReadonlyMap<string, T>
  /** If not, it has the pages that have arrived so far. */
  readonly isWhole: boolean
  /** It isn't an earlier list that only stands in for one that's due. */
  readonly isFresh: boolean
}

interface Progress<T> {
  whole?: { readonly items: ReadonlyMap<string, T>; readonly began: number }
  /** It outlasts a failure, so the next try goes on at the same page. */
  next?: { readonly items: Map<string, T>; readonly began: number; cursor: string } | undefined
  loading?: { readonly began: number; readonly answer: Promise<void> } | undefined
}

const MOST_PAUSES = 20

/**
 * @param freshMs how long a list of this length isn't loaded again
 * @param signal ends what is under way
 */
export function createListings<T extends { readonly id?: string }>(
  fetchPage: (workspace: string, cursor: string) => Promise<Page<T>>,
  freshMs: (length: number) => number,
  signal: AbortSignal,
) {
  // A workspace's list goes after a week without use.
  const all = new LRUCache<string, Progress<T>>({
    max: 500,
    ttl: 7 * DAY_MS,
    updateAgeOnGet: true,
    memoMethod: () => ({}),
  })

  async function patiently(workspace: string, cursor: string): Promise<Page<T>> {
    for (let pauses = 0; ; pauses++) {
      signal.throwIfAborted()
      try {
        return await fetchPage(workspace, cursor)
      } catch (error) {
        const seconds = retryAfterOf(error)
        if (seconds === undefined || pauses >= MOST_PAUSES) throw error
        await pause(seconds * 1000, undefined, { signal, ref: false })
      }
    }
  }

  async function load(workspace: string, progress: Progress<T>): Promise<void> {
    if (!progress.next?.cursor) progress.next = { items: new Map(), began: performance.now(), cursor: '' }
    const { next } = progress
    try {
      do {
        const { items, cursor } = await patiently(workspace, next.cursor)
        for (const item of items) next.items.set(item.id ?? '', item)
        next.cursor = cursor
      } while (next.cursor)
      progress.whole = next
      progress.next = undefined
    } catch (error) {
      if (reasonOf(error) === 'invalid_cursor') progress.next = undefined
    }
  }

  const ageOf = ({ whole }: Progress<T>): number => performance.now() - (whole?.began ?? -Infinity)

  return {
    /**
     * Never rejects. While a new list loads or Slack fails, the last one stands for a day.
     * @param waitsMs how long after its start to wait for a list if there's no earlier one, and `patienceMs` if there is
     */
    async get(workspace: string, waitsMs: number, patienceMs = PATIENCE_MS): Promise<Listing<T>> {
      const progress = all.memo(workspace)
      const before = progress.whole
      const isDue = ageOf(progress) >= freshMs(before?.items.size ?? 0)
      if (isDue)
        progress.loading ??= {
          began: performance.now(),
          answer: load(workspace, progress).then(() => (progress.loading = undefined)),
        }
      const lastWhole = () => (ageOf(progress) < DAY_MS ? progress.whole?.items : undefined)
      if (progress.loading) await waitFor(progress.loading, lastWhole() ? patienceMs : waitsMs).catch(() => {})
      const items = lastWhole()
      const isFresh = !isDue || progress.whole !== before
      return { items: items ?? progress.next?.items ?? new Map(), isWhole: items !== undefined, isFresh }
    },

    /** What a list of the last day has. Neither asks Slack nor waits. */
    find(workspace: string, id: string): Known<T> | undefined {
      const { next, whole } = all.get(workspace) ?? {}
      const list = next?.items.has(id) ? next : whole
      const value = list?.items.get(id)
      return list && value && performance.now() - list.began < DAY_MS ? { value, at: list.began } : undefined
    },
  }
}
