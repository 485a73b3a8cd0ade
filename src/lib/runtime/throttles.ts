// Limits how often something happens for a key: at a rate with token buckets, or only once in a while.

export interface Rate {
  readonly burst: number
  readonly perMinute: number
}

/** Only an attack needs more buckets than this. The oldest is then dropped. */
const MOST_BUCKETS = 100_000

/** Token buckets in memory, one for each key. */
interface Buckets {
  /** Takes one token. Returns 0 if there was one, or else the seconds until there is, rounded up. */
  take(key: string): number
  /** How many keys are kept. */
  readonly size: number
}

/**
 * Creates token buckets for one rate. `now` is a monotonic clock in milliseconds, so that a jump of the system's time
 * doesn't fill or empty a bucket.
 */
export function createBuckets({ burst, perMinute }: Rate, now: () => number): Buckets {
  const refillMs = 60_000 / perMinute
  const fillMs = burst * refillMs
  /** When each bucket will be full again. A key that isn't kept has a full one. */
  const fullAt = new Map<string, number>()
  let sweptAt = now()
  return {
    get size() {
      return fullAt.size
    },
    take(key) {
      // The time is in whole milliseconds, so that rounding can't cost a burst its last token.
      const at = Math.floor(now())
      if (at - sweptAt > fillMs) {
        for (const [each, full] of fullAt) if (full <= at) fullAt.delete(each)
        sweptAt = at
      }
      const owedMs = Math.max(0, (fullAt.get(key) ?? at) - at) + refillMs
      if (owedMs > fillMs) return Math.ceil((owedMs - fillMs) / 1000)
      fullAt.set(key, at + owedMs)
      if (fullAt.size > MOST_BUCKETS) fullAt.delete(fullAt.keys().next().value ?? key)
      return 0
    },
  }
}

/**
 * A function that is true for a key that it hasn't seen within `ttl` milliseconds. Beyond `most` keys, the oldest may go early.
 *
 * A busy bot adds a key for every request, so this has to be small. It keeps two maps, and drops the older one when the newer one is full
 * or expired. An LRU cache takes three times as much memory.
 */
export function createFirstSeen(most: number, ttl: number): (key: string | number) => boolean {
  let newer = new Map<string | number, number>()
  let older = newer
  let swappedAt = performance.now()
  return (key) => {
    const now = Math.floor(performance.now())
    if (now - (newer.get(key) ?? older.get(key) ?? Number.NEGATIVE_INFINITY) <= ttl) return false
    if (newer.size >= most || now - swappedAt > ttl) {
      older = newer
      newer = new Map()
      swappedAt = now
    }
    newer.set(key, now)
    return true
  }
}
