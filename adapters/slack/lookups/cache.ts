// Caches Slack's answers and its long lists, so that the last one stands if a call fails or is slow.

import { setTimeout as pause } from 'node:timers/promises'
import { LRUCache } from 'lru-cache'
import { within } from '../../../src/lib/runtime/timeout.ts'
import { DAY_MS } from '../../../src/values/time.ts'
import { isHidden, reasonOf, retryAfterOf } from '../errors.ts'

/** How long an answer waits for a call that it can do without. */
const PATIENCE_MS = 800

interface Wishes {
  /** An answer that is younger than this needs no call. */
  readonly freshMs: number
  /** How long to wait if there's no earlier answer. */
  readonly waitsMs: number
}

export interface Known<T> {
  readonly value: T
  /** When Slack was asked, by `performance.now`. */
  readonly at: number
}

interface Request<T> {
  readonly began: number
  readonly answer: Promise<T>
}

/** Waits until `ms` after a request began, so that one slow call doesn't hold up each step of a reply in turn. */
const waitFor = <T>({ began, answer }: Request<T>, ms: number): Promise<T> =>
  within(Math.max(0, Math.ceil(began + ms - performance.now())), answer)

/**
 * Remembers single answers by their keys. If a call fails and there's no earlier answer, the failure is passed on.
 * @param keptMs an answer that is older no longer stands
 */
export function createLastKnown<T>(keptMs: number) {
  const known = new LRUCache<string, Known<T>>({ max: 5000, ttl: keptMs })
  const running = new Map<string, Request<T>>()

  /** Notes that a request has ended. Returns false if a later one has overtaken it, or it was forgotten. */
  const finish = (key: string, request: Request<T>): boolean => running.get(key) === request && running.delete(key)

  /** Starts a call, and stores its answer when it arrives, unless a later call for the same key has begun. */
  function start(key: string, ask: () => Promise<T>): Request<T> {
    const request = { began: performance.now(), answer: ask() }
    running.set(key, request)
    request.answer.then(
      (value) => {
        if (finish(key, request)) known.set(key, { value, at: request.began })
        // An answer that has been overtaken isn't kept, but an even older one mustn't stand in its place.
        else if ((known.get(key)?.at ?? 0) < request.began) known.delete(key)
      },
      (error: unknown) => {
        // That the bot can't see a channel any more is an answer too.
        if (finish(key, request) && isHidden(error)) known.delete(key)
      },
    )
    return request
  }

  /** The stored answer for a key, if it's younger than `freshMs`. It makes no call. */
  function peek(key: string, freshMs = keptMs): Known<T> | undefined {
    const last = known.get(key)
    return last && performance.now() - last.at < freshMs ? last : undefined
  }

  return {
    peek,
    /** Asks in any case, and rejects if that fails. Others may use its answer. */
    refresh: (key: string, ask: () => Promise<T>): Promise<T> => start(key, ask).answer,

    /** Gives a fresh stored answer, or else asks. If that call fails or is slow, an older answer stands in. */
    async get(key: string, ask: () => Promise<T>, { freshMs, waitsMs }: Wishes): Promise<T> {
      const fresh = peek(key, freshMs)
      if (fresh) return fresh.value
      try {
        // With an older answer to fall back on, the wait is only `PATIENCE_MS`.
        return await waitFor(running.get(key) ?? start(key, ask), known.has(key) ? PATIENCE_MS : waitsMs)
      } catch (error) {
        const last = peek(key)
        if (!last) throw error
        return last.value
      }
    },

    /** Drops the answers with these keys, and ignores those of calls that are under way. */
    forget(isOutdated: (key: string) => boolean): void {
      for (const key of [...known.keys(), ...running.keys()].filter(isOutdated)) {
        known.delete(key)
        running.delete(key)
      }
    },
  }
}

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
  loading?: Request<void> | undefined
}

const MOST_PAUSES = 20

/**
 * Keeps a list of each workspace's people or channels in memory. Slack allows 20 pages a minute, so a large one takes minutes to load.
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

  /** Fetches a page, and waits out rate limits. */
  async function fetchPagePatiently(workspace: string, cursor: string): Promise<Page<T>> {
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

  /** Loads all pages of a workspace's list into `progress`. After a failure, the next call goes on at the same page. Never rejects. */
  async function load(workspace: string, progress: Progress<T>): Promise<void> {
    if (!progress.next?.cursor) progress.next = { items: new Map(), began: performance.now(), cursor: '' }
    const { next } = progress
    try {
      do {
        const { items, cursor } = await fetchPagePatiently(workspace, next.cursor)
        for (const item of items) next.items.set(item.id ?? '', item)
        next.cursor = cursor
      } while (next.cursor)
      progress.whole = next
      progress.next = undefined
    } catch (error) {
      // Slack no longer takes this cursor, so the next call has to start from the first page.
      if (reasonOf(error) === 'invalid_cursor') progress.next = undefined
    }
  }

  const ageOf = ({ whole }: Progress<T>): number => performance.now() - (whole?.began ?? -Infinity)

  return {
    /**
     * Gives a workspace's list, and loads it again if it's due. Never rejects. While a new list loads or Slack fails, the last one stands for a day.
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
