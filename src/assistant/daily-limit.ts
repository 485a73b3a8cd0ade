// Counts a workspace's requests to the language model against NINES_MODEL_DAILY_LIMIT.

import { randomUUID } from 'node:crypto'
import type { Asker } from '../core/asker.ts'
import type { Store } from '../store/store.ts'

/**
 * Returns a function that counts a request, and tells whether it's within the limit. Each request stores a claim before it counts the
 * day's claims, so replicas together can't pass the limit.
 */
export function createDailyLimit(limit: number, store: () => Promise<Pick<Store, 'claims'>>) {
  /** The day on which a workspace reached its limit. */
  const usedUp = new Map<string, string>()
  return async ({ workspace, now: at, isUnasked, canWait }: Asker): Promise<boolean> => {
    const day = `model/${at.toString().slice(0, 10)}/`
    if (usedUp.get(workspace) === day) return false
    const { claims } = await store()
    const own = isUnasked ? `${day}watch/` : day
    // Watching leaves half of the day's requests to questions, and reading the past leaves half of the rest to new messages.
    const share = Math.floor(limit / (canWait ? 4 : 2))
    if (isUnasked && (await claims.count(workspace, own)) >= share) return false
    await claims.claim(workspace, own + randomUUID(), at.epochMilliseconds)
    if ((await claims.count(workspace, day)) > limit) usedUp.set(workspace, day)
    return usedUp.get(workspace) !== day
  }
}
