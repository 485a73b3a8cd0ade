// Counts a workspace's reads of threads, so that questions in a channel with many threads stay within Slack's rate limit.
//
// Nothing that was read is reused, because an edit or a deletion has to change the next answer.

import { LRUCache } from 'lru-cache'

const MINUTE_MS = 60_000
/** Slack allows about 50 a minute for conversations.replies. The rest is for questions that only need their own thread. */
const MOST_FOR_CHANNELS = 42

export interface ReadLimit {
  count(): void
  /** Whether one more of a channel's threads may be read now. */
  hasRoom(): boolean
}

/** @param now a monotonic clock in milliseconds */
export function createReadLimits(now = (): number => performance.now()): (workspace: string) => ReadLimit {
  const times = new LRUCache<string, readonly number[]>({ max: 5000 })
  return (workspace) => {
    const lastMinute = (): number[] => (times.get(workspace) ?? []).filter((at) => now() - at < MINUTE_MS)
    return {
      count: () => void times.set(workspace, [...lastMinute(), now()].slice(-MOST_FOR_CHANNELS)),
      hasRoom: () => lastMinute().length < MOST_FOR_CHANNELS,
    }
  }
}
