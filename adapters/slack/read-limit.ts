// Counts a workspace's reads of threads, so that questions in a channel with many threads stay within Slack's rate limit.
//
// Nothing that was read is reused, because an edit or a deletion has to change the next answer.

import { LRUCache } from 'lru-cache'

const MINUTE_MS = 60_000
/** Slack allows about 50 a minute for conversations.replies. The rest is for questions that only need their own thread. */
const MOST_FOR_CHANNELS = 42
/** Half of what Slack allows for each method. */
const MOST_FOR_WATCHING = 25

export interface ReadLimit {
  count(): void
  /** Whether one more of a channel's threads may be read now. */
  hasRoom(): boolean
  /** Counts a read that nobody has asked for. Throws if that would take what questions need. */
  takeUnasked(method: 'history' | 'replies'): void
}

/** @param now a monotonic clock in milliseconds */
export function createReadLimits(now = (): number => performance.now()): (workspace: string) => ReadLimit {
  const times = new LRUCache<string, readonly number[]>({ max: 5000 })
  return (workspace) => {
    const lastMinute = (key: string): number[] => (times.get(key) ?? []).filter((at) => now() - at < MINUTE_MS)
    const count = (key: string): void => void times.set(key, [...lastMinute(key), now()].slice(-MOST_FOR_CHANNELS))
    const hasRoom = (): boolean => lastMinute(workspace).length < MOST_FOR_CHANNELS
    return {
      count: () => count(workspace),
      hasRoom,
      takeUnasked(method) {
        const key = `${workspace} ${method}`
        if (lastMinute(key).length >= MOST_FOR_WATCHING || (method === 'replies' && !hasRoom()))
          throw new Error("watching has used its share of Slack's rate limit for this minute")
        count(key)
      },
    }
  }
}
