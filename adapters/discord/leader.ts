// Leader election for several replicas: one has the connection to Discord's gateway, the others only send scheduled posts and stand by.
//
// Discord sends every event to each connection, so two of them would both answer. The lease is a row in the store that all replicas share.

import { randomUUID } from 'node:crypto'
import type { Adapter } from '../../src/core/platform/adapter.ts'
import { createLeaderElection } from '../../src/core/platform/leader-election.ts'
import type { Store } from '../../src/store/store.ts'
import { createDiscordAdapter, type DiscordOptions } from './app.ts'

interface SharedOptions extends DiscordOptions {
  readonly store: () => Promise<Store>
  /** How often the lease is renewed or asked for, in milliseconds. */
  readonly everyMs?: number
}

/** Another replica takes over within 20 s: the lease has to end, and the others check every 5 s. */
const LEASE_MS = 15_000
const NAME = 'gateway'

/** Creates an adapter that always sends posts, but only connects to the gateway while this replica holds the lease. */
export function createSharedDiscordAdapter({ everyMs = LEASE_MS / 3, ...options }: SharedOptions): Adapter {
  const { config, claims, log, store } = options
  const holder = randomUUID()
  /** The lease belongs to the application: two bots may share a store. */
  const application = `discord:application:${config.applicationId}`
  // Posting needs no gateway, so every replica does it.
  const posts = createDiscordAdapter(options)
  let gateway: Adapter | undefined

  const leadership = createLeaderElection({
    forMs: LEASE_MS,
    everyMs,
    take: async () => (await store()).leases.take(application, NAME, holder, LEASE_MS),
    release: async () => (await store()).leases.release(application, NAME, holder),
    onError: (message, error) => log('warn', `the gateway: ${message}`, error),

    async gained() {
      // A new client each time: discord.js doesn't support starting one again that was destroyed.
      const adapter = createDiscordAdapter({
        ...options,
        // A process that hung for a while may have lost the lease without knowing it yet.
        claims: { claim: async (key, now) => leadership.held() && claims.claim(key, now) },
      })
      try {
        await adapter.start()
        gateway = adapter
      } catch (error) {
        await adapter.stop()
        throw error
      }
    },

    async lost() {
      const stopping = gateway
      gateway = undefined
      await stopping?.stop()
    },
  })

  return {
    ...posts,
    start: () => leadership.start(),
    /** Standing by counts as connected: this replica can do its part. */
    connected: () => gateway?.connected() ?? leadership.others(),

    async stop() {
      await leadership.stop()
      await posts.stop()
    },
  }
}
