// Leader election over a lease in the database: one replica does a job, and another takes over when it's gone.
//
// The store's clock decides when a lease ends. This side uses a monotonic clock and starts counting before each request, so it always
// takes its lease to be shorter than it is. If the store doesn't answer at all, the leader carries on: nobody else can take the lease
// either, and it can still answer whatever needs no store.

import { createTicker } from '../../lib/runtime/jobs.ts'
import { within } from '../../lib/runtime/timeout.ts'

interface ElectionOptions {
  /**
   * Takes or renews the lease, for `forMs` from when the store gets the request. Resolves to whether the lease is ours.
   */
  take(): Promise<boolean>
  release(): Promise<void>
  /** Called when we get the lease. If this throws, the lease is released. */
  gained(): Promise<void>
  /** Called when we lose or release the lease. */
  lost(): Promise<void>
  onError(message: string, error: unknown): void
  readonly forMs: number
  /** The time between two renewals. A third of `forMs` leaves room for two that fail. */
  readonly everyMs: number
}

type Holder = 'ours' | 'others' | 'unknown'

/** Keeps trying to take or renew a lease, and calls `gained` and `lost` as this replica gets it and loses it. */
export function createLeaderElection(parts: ElectionOptions) {
  const { forMs, everyMs, onError } = parts
  let holder: Holder = 'unknown'
  /** Until when the lease is certainly ours, by the monotonic clock. */
  let until = 0
  let isStoreSilent = false

  /** Asks the store for the lease. Resolves to whether it's ours, or to undefined if the store doesn't answer. */
  async function askForLease(): Promise<boolean | undefined> {
    try {
      const isOurs = await within(forMs / 3, parts.take())
      isStoreSilent = false
      return isOurs
    } catch (error) {
      isStoreSilent = true
      onError("can't check who holds the lease", error)
      return undefined
    }
  }

  /** Becomes the leader and starts the job. If that fails, it gives the lease back, and throws only on the first try. */
  async function lead(isFirstTry: boolean): Promise<void> {
    holder = 'ours'
    try {
      await parts.gained()
    } catch (error) {
      holder = 'unknown'
      await giveBack()
      if (isFirstTry) throw error
      onError('what the lease is for could not be begun', error)
    }
  }

  /** Tries once to take or renew the lease, and calls `gained` or `lost` if the holder has changed. */
  async function step(isFirstTry: boolean): Promise<void> {
    const askedAt = performance.now()
    const isOurs = await askForLease()
    // At a start without the store, two leaders until it's back are better than none.
    if (isOurs === undefined && !isFirstTry) return
    const wasOurs = holder === 'ours'
    if (isOurs === false) {
      holder = 'others'
      if (wasOurs) await parts.lost()
      return
    }
    until = askedAt + forMs
    if (!wasOurs) await lead(isFirstTry)
  }

  const giveBack = (): Promise<void> =>
    within(forMs / 3, parts.release()).catch((error: unknown) => onError('the lease could not be given back', error))

  const ticker = createTicker({
    tick: () => step(false),
    onError: (error) => onError('a lease could not be kept', error),
    every: everyMs,
    // A fixed value turns off the jitter, which would delay a takeover.
    random: () => 0.5,
  })
  let isStopped = false

  return {
    /** Whether we certainly hold the lease right now. */
    held: () => holder === 'ours' && (isStoreSilent || performance.now() < until),
    /** Whether another replica is known to hold the lease. */
    others: () => holder === 'others',

    /** Tries to take the lease, and keeps trying or renewing. Rethrows an error of `gained` on the first try. */
    async start(): Promise<void> {
      isStopped = false
      await step(true)
      if (!isStopped) ticker.start()
    },

    /** Calls `lost`, and then releases the lease. */
    async stop(): Promise<void> {
      isStopped = true
      await ticker.stop()
      if (holder !== 'ours') return
      holder = 'unknown'
      await parts.lost()
      await giveBack()
    },
  }
}
