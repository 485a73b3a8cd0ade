// Reads what an input depends on, such as its thread and the asker's zone, and remembers whether any of it was missing. It also saves
// the thread again.

import { z } from 'zod'
import { STORE_TIMEOUT_MS, type StoreBreaker } from '../../store/lazy-store.ts'
import type { ThreadKey } from '../../store/queries/threads.ts'
import type { Store } from '../../store/store.ts'
import type { Asker } from '../asker.ts'
import { parseJsonAs } from '../call.ts'
import type { Zones } from '../context.ts'
import type { Thread } from '../thread.ts'

/**
 * The store reads of one input. After a failed read, terms and calculations can still be answered, but a write would
 * land in the wrong place.
 */
export interface Lookups {
  /** Runs a query. Resolves to undefined if the store fails. */
  read<T>(query: (store: Store) => Promise<T>): Promise<T | undefined>
  /** Why a read has failed, if one has. */
  readonly failure: Error | undefined
  readonly zones: Zones
}

export function createLookups(store: () => Promise<Store>, breaker: StoreBreaker, asker: Asker): Lookups {
  const { workspace, person } = asker
  let failure: Error | undefined
  let zone: Promise<string | undefined> | undefined
  const read: Lookups['read'] = (query) =>
    breaker(STORE_TIMEOUT_MS, query).catch((error: Error) => {
      failure = error
      return undefined
    })
  async function loadZone(): Promise<string | undefined> {
    const chosen = await read(({ zones }) => zones.get(workspace, person))
    // The profile is no fallback after a failure, because the person may have set another zone.
    return failure ? chosen : (chosen ?? asker.zone?.())
  }
  return {
    read,
    get failure() {
      return failure
    },
    zones: {
      get: () => (zone ??= loadZone()),
      async set(name) {
        const { zones } = await store()
        await zones.set(workspace, person, name)
        zone = Promise.resolve(name)
      },
    },
  }
}

/** The first call loads, and later ones get the same result. */
export function once<T>(load: () => Promise<T>): () => Promise<T> {
  let loaded: Promise<T> | undefined
  return () => (loaded ??= load())
}

/** The same asker, but its thread's messages are only fetched once. A platform only gives some apps one request a minute. */
export function readingOnce(asker: Asker): Asker {
  const { recent, parent } = asker
  return { ...asker, ...(recent && { recent: once(recent) }), ...(parent && { parent: once(parent) }) }
}

export function threadKey(asker: Pick<Asker, 'workspace' | 'place' | 'channel'>, thread: string): ThreadKey {
  return { workspace: asker.workspace, place: asker.channel ?? asker.place, thread }
}

/** The format of a thread's JSON. */
export const THREAD_VERSION = 3

const ROW = z.looseObject({ version: z.literal(THREAD_VERSION) })

/**
 * Upgrades a thread from schema 30, which kept the outages of its last calculation, but not the target or the window. They become an
 * unsure question, so that a follow-up asks first.
 */
function withUpgradedSum(thread: Thread): Thread {
  const outages = thread.subject?.told ?? []
  if (thread.question || thread.calculation || outages.length === 0) return thread
  return { ...thread, question: { wanted: 'budget', facts: { outages }, unsure: true } }
}

/** Parses a stored thread. Undefined if it's damaged or of an earlier format, so that the next message writes over it. */
export function parseRow(row: string | undefined): Thread | undefined {
  const thread = parseJsonAs(ROW, row ?? '') as Thread | undefined
  return thread && withUpgradedSum(thread)
}

/** Loads what the asker's thread remembers. That's empty outside a conversation, and if the store fails. */
export async function loadThread({ read }: Lookups, asker: Asker): Promise<Thread> {
  const { conversation, now } = asker
  if (!conversation) return {}
  const key = threadKey(asker, conversation.before ?? conversation.id)
  return parseRow(await read(({ threads }) => threads.find(key, now.epochMilliseconds))) ?? {}
}

/** Merges the changes into the stored thread. It tries again if somebody else's answer was saved meanwhile. */
export async function saveThread({ threads }: Store, asker: Asker, before: Thread, changes: Thread): Promise<void> {
  const { conversation, now } = asker
  if (!conversation) return
  // Each link of a chain of replies passes the thread on, even one that changes nothing.
  const isSameRow = !conversation.before
  if (isSameRow && JSON.stringify({ ...before, ...changes }) === JSON.stringify(before)) return
  const key = threadKey(asker, conversation.id)
  for (;;) {
    const row = await threads.find(key, now.epochMilliseconds)
    const next = JSON.stringify({ version: THREAD_VERSION, ...(parseRow(row) ?? before), ...changes })
    if (await threads.swap(key, row, next, now.epochMilliseconds)) return
  }
}
