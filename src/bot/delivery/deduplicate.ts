// Deduplicates deliveries: platforms send a message more than once, and to any replica, and it is answered once.

import { createFirstSeen } from '../../runtime/seen.ts'
import { within } from '../../runtime/timeout.ts'
import type { Store } from '../../store/store.ts'

/** A claim lasts at least this long. After that we can't tell whether a message was answered. */
export const CLAIMED_MS = 60 * 60 * 1000

export interface Claims {
  /** True for whoever asks first with this key, for as long as that is remembered: an hour at least. */
  claim(key: string, now: Temporal.Instant): boolean | Promise<boolean>
}

/** Kept in memory for an hour, so a restart forgets; what is claimed is the delivery of a message, which is repeated within minutes. */
export const createClaims = (): { claim(key: string): boolean } => ({ claim: createFirstSeen(100_000, CLAIMED_MS) })

/** Deliveries belong to no workspace: they are read before anybody knows which. */
const DELIVERIES = 'deliveries'
const PATIENCE_MS = 300

/** Kept in the store too, for all replicas and over restarts, until it is swept. Where that does not answer in time, what this process knows decides. */
export function createSharedClaims(
  store: () => Promise<Pick<Store, 'claims'>>,
  onProblem: (error: unknown) => void,
): Claims {
  const own = createClaims()
  return {
    async claim(key, now) {
      if (!own.claim(key)) return false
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
