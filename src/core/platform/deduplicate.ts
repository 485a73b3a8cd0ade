// Keeps track of what a platform delivers. A message may come more than once, and to any replica, but it's answered once. Stopping waits
// for the answers that are in flight.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { createFirstSeen } from '../../lib/runtime/throttles.ts'
import { within } from '../../lib/runtime/timeout.ts'
import type { Store } from '../../store/store.ts'

/** A claim lasts at least this long. After that we can't tell whether a message was answered. */
export const CLAIMED_MS = 60 * 60 * 1000

export interface Claims {
  /** True only for the first caller with this key. Keys are remembered for at least an hour. */
  claim(key: string, now: Temporal.Instant): boolean | Promise<boolean>
}

/**
 * Keeps claims in memory, so a restart forgets them. An hour is enough, because platforms repeat a delivery within
 * minutes.
 */
export const createClaims = (): { claim(key: string): boolean } => ({ claim: createFirstSeen(100_000, CLAIMED_MS) })

/** Stands in for the workspace, which isn't known yet when a delivery is claimed. */
const DELIVERIES = 'deliveries'
/** Giving up risks a second answer, and a busy database can take several hundred milliseconds. Only messages and events wait for this. */
const PATIENCE_MS = 1500

/**
 * Keeps claims in memory and in the store until they expire, so they hold across replicas and restarts. If the store is
 * slow, memory alone decides.
 */
export function createSharedClaims(
  store: () => Promise<Pick<Store, 'claims'>>,
  onProblem: (error: unknown) => void,
): Claims {
  const inMemory = createClaims()
  return {
    async claim(key, now) {
      if (!inMemory.claim(key)) return false
      try {
        return await within(
          PATIENCE_MS,
          store().then(({ claims }) => claims.claim(DELIVERIES, key, now.epochMilliseconds)),
        )
      } catch (error) {
        onProblem(error)
        return true
      }
    },
  }
}

/** Counts the requests that an adapter is answering, so that stopping can wait for them. */
export function createInFlight() {
  let running = 0
  const waiting: (() => void)[] = []
  return {
    async run<T>(work: () => Promise<T>): Promise<T> {
      running++
      try {
        return await work()
      } finally {
        if (--running === 0) for (const resolve of waiting.splice(0)) resolve()
      }
    },

    /** Resolves once nothing is in flight, and what failed has been logged. */
    async idle(): Promise<void> {
      if (running > 0) await new Promise<void>((resolve) => waiting.push(resolve))
      // Bolt only reports an error after its listener has ended, so wait one more turn of the event loop.
      await nextTurn()
    },
  }
}
