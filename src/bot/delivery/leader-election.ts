// Leader election over a lease in the database: one replica does a job, and another takes over when it's gone.
//
// The store's clock says when a lease has ended. Here only a steady clock is read, begun before each request, so this side always
// thinks its lease shorter than it is. Where the store does not answer at all, the holder goes on: nobody else can take the lease
// there either, and what needs no store is answered all the same.

import { createTicker } from '../../runtime/ticker.ts'
import { within } from '../../runtime/timeout.ts'

interface ElectionOptions {
  /** Takes or renews the lease, for `forMs` from when the store hears of it. Resolves to whether it is ours. */
  take(): Promise<boolean>
  release(): Promise<void>
  /** It is ours now. Where this throws, it is given back. */
  gained(): Promise<void>
  /** It is another's now. */
  lost(): Promise<void>
  onError(message: string, error: unknown): void
  readonly forMs: number
  /** Between two requests; a third of `forMs` leaves room for two that fail. */
  readonly everyMs: number
}

interface LeaderElection {
  /** Asks for the lease a first time, and then again and again. Throws what `gained` throws that first time. */
  start(): Promise<void>
  /** Whether it is ours without a doubt, right now. */
  held(): boolean
  /** Whether it is known to be another's. */
  others(): boolean
  /** Ends what `gained` began, then gives the lease back. */
  stop(): Promise<void>
}

type Standing = 'ours' | 'others' | 'unknown'

export function createLeaderElection(parts: ElectionOptions): LeaderElection {
  const { forMs, everyMs, onError } = parts
  let standing: Standing = 'unknown'
  /** Until when it is surely ours, by the steady clock. */
  let until = 0
  let silent = false

  async function step(first: boolean): Promise<void> {
    const asked = performance.now()
    let ours: boolean
    try {
      ours = await within(forMs / 3, parts.take())
      silent = false
    } catch (error) {
      silent = true
      onError("can't check who holds the lease", error)
      if (!first) return
      // At a start without the store, two leaders until it's back are better than none.
      ours = true
    }
    if (!ours) {
      const was = standing
      standing = 'others'
      if (was === 'ours') await parts.lost()
      return
    }
    until = asked + forMs
    if (standing === 'ours') return
    standing = 'ours'
    try {
      await parts.gained()
    } catch (error) {
      standing = 'unknown'
      await giveBack()
      if (first) throw error
      onError('what the lease is for could not be begun', error)
    }
  }

  const giveBack = (): Promise<void> =>
    within(forMs / 3, parts.release()).catch((error: unknown) => onError('the lease could not be given back', error))

  const ticker = createTicker({
    tick: () => step(false),
    onError: (error) => onError('a lease could not be kept', error),
    every: everyMs,
    // Without jitter, which would delay a takeover.
    random: () => 0.5,
  })
  let isStopped = false

  return {
    held: () => standing === 'ours' && (silent || performance.now() < until),
    others: () => standing === 'others',

    async start() {
      isStopped = false
      await step(true)
      if (!isStopped) ticker.start()
    },

    async stop() {
      isStopped = true
      await ticker.stop()
      if (standing !== 'ours') return
      standing = 'unknown'
      await parts.lost()
      await giveBack()
    },
  }
}
