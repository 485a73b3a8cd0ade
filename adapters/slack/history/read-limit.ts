// Counts a workspace's reads of threads, so that questions in a channel with many threads stay within Slack's rate limit.
//
// That limit is for the app and the workspace, so each read also leaves a mark in the store for the other replicas. Nothing that was read is
// reused, because an edit or a deletion has to change the next answer.

import { randomUUID } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import { within } from '../../../src/lib/runtime/timeout.ts'
import type { Store } from '../../../src/store/store.ts'

const MINUTE_MS = 60_000
/** Slack allows about 50 a minute for conversations.replies. The rest is for questions that only need their own thread. */
const MOST_FOR_CHANNELS = 42
/** Half of what Slack allows for each method. */
const MOST_FOR_WATCHING = 25
/** Reading the past leaves the rest of that to new messages. */
const MOST_FOR_PAST = 15
/** If the store takes longer or fails, a replica goes by its own count. */
const PATIENCE_MS = 300
/** An app that is distributed outside the Marketplace gets one page of this size a minute. A thread's first message may come on top. */
const SMALL_PAGE = 15
const MARK = 'slack-read/'

type Method = 'history' | 'replies'
/** All reads of threads, or those of a method that nobody has asked for. */
type Counter = 'threads' | Method

/** It's for one input or one reading, since it keeps what the other replicas had read at the last `refresh`. */
export type ReadLimit = ReturnType<ReturnType<typeof createReadLimits>>

/**
 * Returns a function that gives a workspace's counter of reads in the last minute, over all replicas.
 * @param now a monotonic clock in milliseconds
 */
export function createReadLimits(
  store: (() => Promise<Pick<Store, 'claims'>>) | undefined,
  now = (): number => performance.now(),
) {
  const times = new LRUCache<string, readonly number[]>({ max: 5000 })
  const withFewReads = new LRUCache<string, true>({ max: 5000 })
  const replica = randomUUID()
  const wallClock = (): number => Temporal.Now.instant().epochMilliseconds
  /** Runs a query on the store's claims. Undefined if there's no store, or it fails or is slow. */
  async function withClaims<T>(query: (claims: Store['claims']) => Promise<T>): Promise<T | undefined> {
    if (!store) return undefined
    const querying = store().then(({ claims }) => query(claims))
    return within(PATIENCE_MS, querying).catch(() => undefined)
  }

  return (workspace: string) => {
    let others: readonly string[] = []
    /** The times of this replica's reads in the last minute. */
    const ownReadTimes = (counter: Counter): number[] =>
      (times.get(`${workspace} ${counter}`) ?? []).filter((at) => now() - at < MINUTE_MS)
    /** How many reads all replicas have made in the last minute. */
    const totalReads = (counter: Counter): number =>
      ownReadTimes(counter).length + others.filter((key) => key.startsWith(`${MARK}${counter}/`)).length
    /** Whether one more of a channel's threads may be read now. */
    const hasRoom = (): boolean => totalReads('threads') < MOST_FOR_CHANNELS

    /** Counts a read here, and leaves a mark in the store for the other replicas. */
    function count(counter: Counter): Promise<unknown> {
      times.set(`${workspace} ${counter}`, [...ownReadTimes(counter), now()].slice(-MOST_FOR_CHANNELS))
      const mark = `${MARK}${counter}/${replica}/${randomUUID()}`
      return withClaims(({ claim }) => claim(workspace, mark, wallClock()))
    }

    /** Loads the other replicas' counts. Never rejects. */
    async function refresh(): Promise<void> {
      const marks = await withClaims(({ keys }) => keys(workspace, MARK, wallClock() - MINUTE_MS))
      others = marks?.filter((key) => !key.includes(replica)) ?? []
    }

    return {
      refresh,
      count: () => void count('threads'),
      hasRoom,
      /** Notes whether the app only gets small pages, going by one that was asked to be large. Slack doesn't say which limit an app has. */
      notePage(size: number, hasMore: boolean): void {
        if (size > SMALL_PAGE + 1) withFewReads.delete(workspace)
        else if (size >= SMALL_PAGE && hasMore) withFewReads.set(workspace, true)
      },
      hasFewReads: () => withFewReads.has(workspace),
      /** Counts a read that nobody has asked for. Rejects if that would take what questions need. */
      async takeUnasked(method: Method, canWait = false): Promise<void> {
        await refresh()
        const most = canWait ? MOST_FOR_PAST : MOST_FOR_WATCHING
        if (totalReads(method) >= most || (method === 'replies' && !hasRoom()))
          throw new Error("watching has used its share of Slack's rate limit for this minute")
        await count(method)
      },
    }
  }
}
