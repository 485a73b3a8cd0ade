// What Discord says of who can read a channel, by events and when it's asked.

import { expect, onTestFinished, test } from 'vitest'
import type { Bot } from '../../../src/core/bot.ts'
import { openBot } from '../../support/world.ts'
import type { Json } from './check.ts'
import { after, makeProgram, type Program, running } from './run-bot.ts'
import { ADA, BOT_ROLE, CHANNEL, GUILD, guild, PRIVATE_THREAD, snowflake } from './world.ts'

const [VIEW, HISTORY, SEND] = [1n << 10n, 1n << 16n, 1n << 11n]
const [FORUM, VOICE, CATEGORY] = [15, 2, 4]
const HIDDEN = { flags: 1 << 17, name: '___hidden___' }
const [GENERAL] = guild(GUILD, CHANNEL).channels as [Json]
const [EVERYONE] = guild(GUILD, CHANNEL).roles as [Json]

const denying = (id: string, permission: bigint): Json => ({
  permission_overwrites: [{ id, type: id === ADA.id ? 1 : 0, allow: '0', deny: String(permission) }],
})

async function locate({ adapter }: Pick<Program, 'adapter'>, ...places: string[]): Promise<unknown[]> {
  const found = await adapter.channels?.locate?.(`discord:${GUILD}`, places)
  return places.map((place) => found?.get(place)?.visibility)
}

async function listening() {
  const heard: string[] = []
  const notePlace: Bot['notePlace'] = async (_, { visibility, name }) => void heard.push(`${visibility} ${name}`)
  return { heard, ...(await running({ bot: { ...(await openBot()), notePlace } })) }
}

test.each([
  ['without overwrites', {}, 'public'],
  ['where only some may write', denying(GUILD, SEND), 'public'],
  ['that is a forum', { type: FORUM, available_tags: [] }, 'public'],
  ['that @everyone may not view', denying(GUILD, VIEW), 'private'],
  ['without history for @everyone', denying(GUILD, HISTORY), 'private'],
  ['that is denied to a role', denying(BOT_ROLE, VIEW), 'private'],
  ['that is denied to a member', denying(ADA.id, HISTORY), 'private'],
  ['that @everyone may not connect to', { type: VOICE, bitrate: 64_000 }, 'private'],
  ['that is hidden from the bot', HIDDEN, 'missing'],
])(
  'a channel %s is the same by an event, on the leader and on a replica that stands by',
  async (_, more, expected) => {
    await using world = await listening()
    const standby = await makeProgram(world.discord)
    onTestFinished(() => standby.adapter.stop())
    const id = snowflake()
    await after(world, 'CHANNEL_CREATE', { ...GENERAL, id, name: 'ops', ...more })

    expect(world.heard).toEqual([`${expected} ${expected === 'missing' ? '' : 'ops'}`])
    expect([await locate(world, id), await locate(standby, id)]).toEqual([[expected], [expected]])
  },
)

test('the bot hears when a channel closes, and when @everyone loses its history', async () => {
  await using world = await listening()
  const role = (changed: Json) =>
    after(world, 'GUILD_ROLE_UPDATE', { guild_id: GUILD, role: { ...EVERYONE, ...changed } })
  await after(world, 'CHANNEL_CREATE', { ...GENERAL, id: snowflake(), type: CATEGORY })
  await after(world, 'CHANNEL_UPDATE', { ...GENERAL, ...denying(GUILD, VIEW) })
  await after(world, 'CHANNEL_UPDATE', GENERAL)
  await role({ mentionable: true })
  await role({ permissions: String(VIEW) })

  expect(world.heard).toEqual(['private general', 'public general', 'private general'])
})

test('one channel takes no request, and many take one', async () => {
  await using world = await running()
  const before = world.discord.requests.length
  await locate(world, CHANNEL)
  expect(world.discord.requests).toHaveLength(before)

  expect(await locate(world, CHANNEL, PRIVATE_THREAD, snowflake())).toEqual(['public', 'missing', 'missing'])
  expect(world.discord.requests).toHaveLength(before + 1)
})

test("a failure isn't taken for missing channels", async () => {
  await using world = await running()
  world.discord.fail({ method: 'GET', path: /\/channels$/, answer: { status: 500 }, times: 2 })

  await expect(locate(world, CHANNEL, snowflake())).rejects.toThrow()
})
