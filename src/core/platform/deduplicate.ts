// Deduplicates deliveries: platforms send a message more than once, and to any replica, and it is answered once.

import { createFirstSeen } from '../../lib/runtime/seen.ts'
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
