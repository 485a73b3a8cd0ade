// Leader election for Discord's gateway: one replica has it, and another takes over when that one stops or vanishes.

import { describe, expect, test, vi } from 'vitest'
import { createSharedDiscordAdapter } from '../../../adapters/discord/leader.ts'
import type { Adapter } from '../../../src/core/platform/adapter.ts'
import { createSharedClaims } from '../../../src/core/platform/deduplicate.ts'
import { createLeaderElection } from '../../../src/core/platform/leader-election.ts'
import { text } from '../../../src/core/reply.ts'
import { openStore, type Store } from '../../../src/store/store.ts'
import { direct, ENGINES } from '../../support/stores.ts'
import { openBot } from '../../support/world.ts'
import * as people from './people.ts'
import { configFor } from './run-bot.ts'
import { startDiscord } from './server.ts'
import { APPLICATION, CHANNEL } from './world.ts'

interface Replica {
  readonly adapter: Adapter
  readonly problems: string[]
  /** From now on the store does not answer this replica. */
  cut(): void
  stop(): Promise<void>
}

const until = (said: () => unknown): Promise<void> =>
  vi.waitFor(() => expect(said()).toBeTruthy(), { timeout: 100_000 })

// At once, since each waits for a lease.
describe.concurrent.each(ENGINES)('replicas on $name', ({ fresh }) => {
  /** A store and a Discord, which all replicas of a test share. */
  async function world() {
    const config = await fresh()
    const discord = await startDiscord()
    const replicas: Replica[] = []

    async function running(startsCut = false): Promise<Replica> {
      const opened = await openStore(config)
      const problems: string[] = []
      let gone = startsCut
      const store = async (): Promise<Store> => {
        if (gone) throw new Error('the store is gone')
        return opened
      }
      const adapter = createSharedDiscordAdapter({
        bot: await openBot(),
        config: configFor(discord),
        prefix: '',
        claims: createSharedClaims(store, () => {}),
        store,
        everyMs: 100,
        log: (_, message, error) => problems.push(`${message} ${error ?? ''}`),
      })
      const made: Replica = {
        adapter,
        problems,
        cut() {
          gone = true
        },
        async stop() {
          await adapter.stop()
          await opened.close()
        },
      }
      await adapter.start()
      replicas.push(made)
      return made
    }
    return {
      config,
      discord,
      replicas,
      running,
      /** Who has the lease, by the store. */
      holders: async () => (await direct(config, 'select holder from leases')).map(({ holder }) => String(holder)),
      async [Symbol.asyncDispose]() {
        for (const each of replicas) await each.stop()
        await discord.stop()
      },
    }
  }

  test('connect once, answer once, and all post', async () => {
    await using own = await world()
    const { discord, running, config } = own
    const [first, second] = [await running(), await running()]
    const deadline = async () => Number((await direct(config, 'select deadline from leases'))[0]?.deadline)
    const begun = await deadline()
    await vi.waitFor(async () => expect(await deadline()).toBeGreaterThan(begun), { timeout: 100_000 })
    discord.deliver('MESSAGE_CREATE', people.mention('what is a quorum?'))
    await discord.seen(1)
    await discord.settle()

    expect(discord.gateway.identified).toBe(1)
    expect(discord.effects).toHaveLength(1)
    expect([first.adapter.connected(), second.adapter.connected()]).toEqual([true, true])
    const reply = { blocks: [text('Question of the day')], answer: { type: 'help' as const } }
    for (const { adapter } of [first, second])
      expect(await adapter.post(CHANNEL, reply, `key-${discord.effects.length}`)).toMatchObject({ outcome: 'posted' })
    expect([...first.problems, ...second.problems]).toEqual([])
  })

  test('hand the gateway on when the one that has it stops', async () => {
    await using own = await world()
    const { discord, running, replicas, holders } = own
    const first = await running()
    await running()
    const [before] = await holders()
    replicas.shift()
    await first.stop()

    await until(() => discord.gateway.identified === 2)
    expect(await holders()).not.toContain(before)
    discord.deliver('MESSAGE_CREATE', people.mention('what is a quorum?'))
    expect(await discord.seen(1)).toHaveLength(1)
  })

  test('stand by while another has the gateway, and take it once that one is not heard of any more', async () => {
    await using own = await world()
    const { discord, running, config, holders } = own
    const store = await openStore(config)
    const lease = [`discord:application:${APPLICATION}`, 'gateway', 'vanished'] as const
    await store.leases.take(...lease, 600_000)
    const replica = await running()

    expect([replica.adapter.connected(), discord.gateway.identified]).toEqual([true, 0])
    await store.leases.take(...lease, 1)
    await until(() => discord.gateway.identified === 1)
    expect(await holders()).not.toContain('vanished')
    await store.close()
  })

  test('fall silent on hearing that the gateway is with another', async () => {
    await using own = await world()
    const { discord, running, config } = own
    const replica = await running()
    await direct(config, "update leases set holder = 'another', deadline = deadline + 600000")
    await until(() => discord.gateway.open === 0)

    expect(discord.effects).toEqual([])
    expect(replica.adapter.connected()).toBe(true)
  })

  test('go on answering where the store is gone for all of them', async () => {
    await using own = await world()
    const { discord, running } = own
    const both = [await running(), await running()]
    for (const each of both) each.cut()
    await until(() => both.every(({ problems }) => problems.some((line) => line.includes('who holds the lease'))))
    discord.deliver('MESSAGE_CREATE', people.mention('what is a quorum?'))
    await discord.seen(1)
    await discord.settle()

    expect(discord.effects).toHaveLength(1)
    expect(discord.gateway.identified).toBe(1)
  })

  test('answer if the store is gone from the start', async () => {
    await using own = await world()
    await own.running(true)
    expect(own.discord.gateway.identified).toBe(1)
    own.discord.deliver('MESSAGE_CREATE', people.mention('what is a quorum?'))
    await own.discord.seen(1)
  })

  test('of different applications do not wait for each other', async () => {
    await using own = await world()
    await own.running()

    expect((await direct(own.config, 'select workspace from leases')).map(({ workspace }) => workspace)).toEqual([
      `discord:application:${APPLICATION}`,
    ])
  })
})

test('a lease that was not renewed in time is not relied on', async () => {
  vi.useFakeTimers()
  let answer = Promise.resolve(true)
  const tenure = createLeaderElection({
    take: () => answer,
    release: async () => {},
    gained: async () => {},
    lost: async () => {},
    onError: () => {},
    forMs: 60,
    everyMs: 20_000,
  })
  await tenure.start()
  await vi.advanceTimersByTimeAsync(59)
  expect(tenure.held()).toBe(true)
  answer = Promise.resolve(false)
  await vi.advanceTimersByTimeAsync(1)

  expect(tenure.held()).toBe(false)
  await tenure.stop()
  vi.useRealTimers()
})

test('what can not be begun is told at the start, and the lease is given back', async () => {
  const done: string[] = []
  const tenure = createLeaderElection({
    take: async () => true,
    release: async () => void done.push('released'),
    gained: async () => {
      throw new Error('no token')
    },
    lost: async () => void done.push('lost'),
    onError: () => {},
    forMs: 60,
    everyMs: 20,
  })

  await expect(tenure.start()).rejects.toThrow('no token')
  await tenure.stop()
  expect(done).toEqual(['released'])
})
