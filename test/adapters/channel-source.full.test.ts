// What Slack and Discord tell a watch, and what it can read there without an event.

import { describe, expect, test, vi } from 'vitest'
import { createReadLimits } from '../../adapters/slack/history/read-limit.ts'
import type { Bot } from '../../src/core/bot.ts'
import { MOST_MESSAGES } from '../../src/core/platform/history.ts'
import type { ChannelSource } from '../../src/core/platform/watching.ts'
import { mention, mentionsIn } from '../../src/lib/format/mentions.ts'
import { ENGINES } from '../support/stores.ts'
import { openBot, remembering } from '../support/world.ts'
import { type Channel, openWorkspace, PLATFORMS } from './channels.ts'
import * as people from './discord/people.ts'
import { after as deliver, makeProgram, running } from './discord/run-bot.ts'
import {
  BOT,
  CHANNEL,
  EVE,
  GUILD,
  guild,
  PRIVATE_THREAD,
  snowflake,
  THREAD,
  THREADS,
  written,
} from './discord/world.ts'
import { recordingWatching } from './recording-watching.ts'
import { makeReplica, startManySlack } from './slack/oauth.ts'
import { onSlack } from './slack/run-bot.ts'

const HOUR = 3_600_000
const textsOf = ({ messages }: Awaited<ReturnType<ChannelSource['read']>>): string[] =>
  messages.map(({ text }) => text)

/** Only the team's channel is watched. */
async function open(platform: (typeof PLATFORMS)[number]) {
  const watching = recordingWatching()
  const workspace = await openWorkspace(platform, { watching })
  const { id, ids, source } = workspace
  watching.isWatched = (where, place) => where === id && place === ids.team
  watching.wasWatched = watching.isWatched
  watching.channels.length = 0
  const read = (channel: Channel, thread = '', from = 0) => source.read(id, ids[channel], thread, from)
  return { ...workspace, watching, read }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test('an event says where and when a message was written, edited or deleted, as a read does', async () => {
    await using team = await open(platform)
    const thread = await team.say('team', 'checkout is down')
    const reply = await team.say('team', 'since 14:02', thread)
    await team.edit(reply, 'since 14:02')
    await team.edit(reply, 'since 14:05')
    const [first, second] = (await team.read('team', thread)).messages
    await team.remove(reply)

    const where = { workspace: team.id, place: team.ids.team }
    expect(team.watching.talk).toEqual([
      { ...where, thread: '', at: first?.at, change: 'new' },
      ...['new', 'edited', 'deleted'].map((change) => ({ ...where, thread, at: second?.at, change })),
    ])
    expect(second).toMatchObject({ text: 'since 14:05', editedAt: expect.any(Number), link: expect.any(String) })
    expect(textsOf(await team.read('team', thread))).toEqual(['checkout is down'])
  })

  test('an unwatched message costs no request, and a mention is answered once and is not talk', async () => {
    await using team = await open(platform)
    const before = team.requests()
    const id = await team.say('incident', 'lunch?')
    await team.edit(id, 'dinner?')
    await team.remove(id)

    expect(team.requests()).toBe(before)
    expect(await team.ask('team', '/concept cap')).toHaveLength(1)
    expect(team.watching.talk).toEqual([])
    expect(textsOf(await team.read('team'))).toEqual([])
  })

  test('a read begins exactly at its time, and gives the oldest messages if there are too many', async () => {
    await using team = await open(platform)
    const start = Date.now() - HOUR
    for (let count = 0; count < MOST_MESSAGES + 150; count++)
      await team.write('team', start + count * 1000, `${count}`)
    const from = (await team.read('team')).messages[10]?.at
    const part = await team.read('team', '', from)

    expect(textsOf(part)).toEqual(Array.from({ length: MOST_MESSAGES }, (_, at) => `${at + 10}`))
    expect(part.cutAt).toBe(part.messages.at(-1)?.at)
    expect(await team.read('team', '', part.cutAt)).toMatchObject({ messages: { length: 141 } })
  })

  test('lost events are found in threads, and on Discord in older ones too', async () => {
    await using team = await open(platform)
    const now = Math.floor(Date.now() / 1000) * 1000
    const old = await team.write('team', now - 9 * HOUR, 'old')
    const thread = await team.write('team', now - 3 * HOUR, 'new')
    for (const each of [old, thread]) await team.write('team', now - HOUR, 'a reply', each)

    expect(await team.source.activity(team.id, team.ids.team, now - 5 * HOUR)).toEqual([
      { thread: '', lastAt: now - 3 * HOUR },
      ...(platform === 'Discord' ? [{ thread: old, lastAt: now - HOUR }] : []),
      { thread, lastAt: now - HOUR },
    ])
    expect(textsOf(await team.read('team', thread, now - 2 * HOUR))).toEqual(['a reply'])
    await team.ask('team', '/concept cap', thread)
    expect(team.asker().conversation?.id).toBe(team.source.conversationOf(team.ids.team, thread))
  })

  test('a refusal never looks like an empty channel', async () => {
    await using team = await open(platform)
    team.fail('refused', 'team')

    await expect(team.read('team')).rejects.toThrow()
  })

  test('a channel that turns private is described so at once', async () => {
    await using team = await open(platform)
    const ask = () => team.source.describe(team.id, team.ids.incident)

    expect(await ask()).toMatchObject({ name: 'inc-2026-12-21-checkout', isPrivate: false })
    await team.turn('incident', 'private')
    expect(await ask()).toMatchObject({ isPrivate: true })
  })

  test('a new or renamed channel is noted, and found by its name, its mention or its id', async () => {
    await using team = await open(platform)
    const { id, ids, source } = team
    await team.create('tmp')
    await team.create('inc-43')
    const found = { place: ids.new, name: 'inc-43', isIn: platform === 'Discord' }

    expect(team.watching.channels).toEqual([
      { workspace: id, ...found, name: 'tmp' },
      { workspace: id, ...found },
    ])
    for (const given of ['#inc-43', 'INC-43', mention(`#${ids.new}`), `<#${ids.new}>`, ids.new])
      expect(await source.lookUp(id, given)).toEqual(found)
    expect(await source.lookUp(id, '#inc-4')).toBeUndefined()
    expect((await source.find(id, 'inc-')).map(({ place }) => place)).toEqual([ids.incident, ids.new])
  })
})

describe('only on Slack', () => {
  test('a rate limit rejects, a deleted thread is empty, and another company shows', async () => {
    await using team = await open('Slack')
    const thread = await team.say('team', 'checkout is down')
    team.fail('rate limit', 'team', thread)
    await expect(team.read('team', thread)).rejects.toThrow(/rate/i)
    await team.remove(thread)
    expect(await team.read('team', thread)).toEqual({ messages: [] })

    await team.turn('team', 'invited')
    expect(await team.source.describe(team.id, team.ids.team)).toMatchObject({ isShared: true })
    await team.turn('team', 'unknown')
    await expect(team.source.describe(team.id, team.ids.team)).rejects.toThrow()
  })

  test('watching leaves half of the reads to questions', async () => {
    let now = 0
    const limit = createReadLimits(undefined, () => now)('slack:T1')
    for (let count = 0; count < 25; count++) await limit.takeUnasked('replies')

    await expect(limit.takeUnasked('replies')).rejects.toThrow('rate limit')
    now += 60_000
    await expect(limit.takeUnasked('replies')).resolves.toBeUndefined()
  })

  const watching = recordingWatching()
  test(
    'over a socket, the bot joins without a greeting, and tells a guest from a failure',
    onSlack(
      'socket',
      async ({ slack: { api }, adapter, event }) => {
        const [source, workspace, place] = [adapter().channels as ChannelSource, 'slack:T0001', api.channel]
        const { channel } = await api.act<{ channel: { id: string } }>('conversations.create', { name: 'invited' })
        watching.isWatched = () => true
        await source.join?.(workspace, place)

        expect(await event('member-joined-channel', { user: 'U0NINES', channel: place })).toEqual([])
        expect(await event('member-joined-channel', { user: 'U0NINES', channel: channel.id })).toHaveLength(1)
        expect(watching.channels).toMatchObject([{ place, isIn: true }, { name: 'invited' }])
        await event('message-im', { channel: place, channel_type: 'channel', subtype: 'channel_join' })
        await event('message-im', { channel: place, channel_type: 'group' })
        expect(watching.talk).toMatchObject([{ place, change: 'new' }])

        api.next('users.info', { status: 429, headers: { 'retry-after': '60' }, body: {} })
        await expect(source.isGuest(workspace, api.people.bob)).rejects.toThrow()
        api.next('users.info', { body: { ok: true, user: { is_restricted: true } } })
        expect(await source.isGuest(workspace, api.people.bob)).toBe(true)
        expect(await source.isGuest(workspace, api.people.ada)).toBe(false)
        await api.act('conversations.archive', { channel: channel.id })
        expect(await source.describe(workspace, channel.id)).toMatchObject({ isArchived: true })
      },
      async () => ({ ...(await openBot()), watching }),
    ),
  )

  test('with many workspaces, each is read with its own token, and an unwatched message costs no query', async () => {
    const [slack, watching] = [await startManySlack(), recordingWatching('C1')]
    const replica = await makeReplica(slack, await (ENGINES[0] as (typeof ENGINES)[0]).fresh(), undefined, {
      watching,
    })
    await replica.adapter.start()
    try {
      for (const team of ['T1', 'T2']) await replica.install(team)
      const [find, calls] = [vi.spyOn(replica.store.installations, 'find'), slack.calls.length]
      await replica.event('message-im', { team: 'T1' }, { channel: 'C2', channel_type: 'channel' })
      expect([find.mock.calls.length, slack.calls.length]).toEqual([0, calls])

      await replica.event('message-im', { team: 'T2' }, { channel: 'C1', channel_type: 'channel' })
      expect(watching.talk).toMatchObject([{ workspace: 'slack:T2', place: 'C1' }])
      for (const team of ['T1', 'T2']) await replica.adapter.channels?.read(`slack:${team}`, 'C1', '', 0)
      const reads = slack.calls.filter(({ method }) => method === 'conversations.history')
      expect(new Set(reads.map(({ token }) => token)).size).toBe(2)
    } finally {
      await replica.stop()
      await slack.close()
    }
  })
})

describe('only on Discord', () => {
  test('answers that ask about a channel at once share their requests, but a later one asks again', async () => {
    await using team = await open('Discord')
    async function requestsFor(answers: number): Promise<number> {
      const before = team.requests()
      await Promise.all(Array.from({ length: answers }, () => team.source.describe(team.id, team.ids.team)))
      return team.requests() - before
    }
    await requestsFor(1)

    expect([await requestsFor(1), await requestsFor(10)]).toEqual([2, 2])
  })

  const workspace = `discord:${GUILD}`

  test('a replica without the gateway reads public threads, archived ones too, and no private one', async () => {
    await using leader = await running()
    const { discord } = leader
    const source = (await makeProgram(discord)).adapter.channels as ChannelSource
    const archived = { archived: true, auto_archive_duration: 60, archive_timestamp: new Date().toISOString() }
    await deliver(leader, 'THREAD_UPDATE', { ...THREADS[THREAD], thread_metadata: archived })
    for (const thread of [THREAD, PRIVATE_THREAD])
      discord.history.push(
        written(EVE, 'it is back', thread),
        written(BOT, 'noted', thread),
        people.mention('hi', EVE, thread),
      )

    expect(await source.describe(workspace, CHANNEL)).toEqual({ name: 'general', isPrivate: false })
    expect(await source.describe(workspace, THREAD)).toBeUndefined()
    expect(await source.describe('discord:1180000000000000999', CHANNEL)).toBeUndefined()
    expect(await source.activity(workspace, CHANNEL, 0)).toMatchObject([{ thread: THREAD }])
    expect(textsOf(await source.read(workspace, CHANNEL, THREAD, 0))).toEqual([
      `This thread's current title: "Review of the outage on Friday"`,
      'it is back',
    ])
    await expect(source.read(workspace, CHANNEL, PRIVATE_THREAD, 0)).rejects.toThrow('not allowed')
    await deliver(leader, 'THREAD_DELETE', THREADS[THREAD] ?? {})
    expect(await source.read(workspace, CHANNEL, THREAD, 0)).toEqual({ messages: [] })
  })

  test('a read rejects without the intent, without the permission, and at a long rate limit', async () => {
    await using program = await running()
    const { discord, adapter } = program
    const read = () => adapter.channels?.read(workspace, CHANNEL, '', 0)
    discord.history.push(written(EVE, '', CHANNEL))
    await expect(read()).rejects.toThrow('Message Content')

    const answer = { status: 429, headers: { 'retry-after': '60' }, body: { retry_after: 60, global: false } }
    discord.fail({ method: 'GET', path: /messages$/, answer })
    await expect(read()).rejects.toMatchObject({ name: expect.stringContaining('RateLimit') })

    const [channel] = guild(GUILD, CHANNEL).channels as [object]
    const permission_overwrites = [{ id: BOT.id, type: 1, allow: '0', deny: String(1n << 16n) }]
    await deliver(program, 'CHANNEL_UPDATE', { ...channel, permission_overwrites })
    await expect(read()).rejects.toThrow('not allowed')
    expect(await adapter.channels?.describe(workspace, CHANNEL)).toBeUndefined()
  })

  test.each([
    ['the view to a role', { id: snowflake(), type: 0, deny: String(1n << 10n) }],
    ['the history to a member', { id: EVE.id, type: 1, deny: String(1n << 16n) }],
    ['the history to @everyone', { id: GUILD, type: 0, deny: String(1n << 16n) }],
  ])('a channel that denies %s is private, to a watch and to a message', async (_, denial) => {
    const bot = await openBot()
    const toMessage: unknown[] = []
    const answer: Bot['answer'] = async (input, asker) => {
      toMessage.push((await asker.channelReader?.describe())?.isPrivate)
      return bot.answer(input, asker)
    }
    await using program = await running({ bot: { ...bot, answer } })
    const allowsBot = { id: BOT.id, type: 1, allow: String((1n << 10n) | (1n << 16n)), deny: '0' }
    const toWatch: unknown[] = []
    for (const permission_overwrites of [[allowsBot], [allowsBot, { ...denial, allow: '0' }]]) {
      const id = snowflake()
      const [channel] = guild(GUILD, id).channels as [object]
      await deliver(program, 'CHANNEL_CREATE', { ...channel, permission_overwrites })
      await deliver(program, 'MESSAGE_CREATE', people.mention('what is a quorum?', EVE, id))
      toWatch.push((await program.adapter.channels?.describe(workspace, id))?.isPrivate)
    }

    expect({ toMessage, toWatch }).toEqual({ toMessage: [false, true], toWatch: [false, true] })
  })

  test('talk is noted for what the SDK has not cached, but not in a private thread', async () => {
    const [watching, parts] = [recordingWatching(CHANNEL), remembering()]
    const store = vi.fn(parts.store)
    await using program = await running({ bot: { ...(await openBot()), watching }, store })
    await program.adapter.idle()
    store.mockClear()
    await deliver(program, 'MESSAGE_CREATE', written(EVE, '', CHANNEL, { type: 7 }))
    await deliver(program, 'MESSAGE_CREATE', written(EVE, '', PRIVATE_THREAD))
    expect([watching.talk, store.mock.calls]).toEqual([[], []])

    const [id, where] = [snowflake(), { channel_id: THREAD, guild_id: GUILD }]
    await deliver(program, 'MESSAGE_UPDATE', { id, ...where, edited_timestamp: new Date().toISOString() })
    // The SDK forgets the threads that a sync leaves out.
    await deliver(program, 'THREAD_LIST_SYNC', { guild_id: GUILD, threads: [], members: [] })
    await deliver(program, 'MESSAGE_DELETE_BULK', { ids: [id], ...where })
    await deliver(program, 'THREAD_DELETE', THREADS[THREAD] ?? {})
    expect(watching.talk).toMatchObject(
      ['edited', 'deleted', 'deleted'].map((change) => ({ place: CHANNEL, thread: THREAD, change })),
    )
    await parts.close()
  })

  test('a channel that is mentioned in an option or a sentence stays a mention', async () => {
    const bot = await openBot()
    const answer = vi.fn<Bot['answer']>(bot.answer)
    await using program = await running({ bot: { ...bot, answer } })
    await deliver(program, 'INTERACTION_CREATE', people.command(`/concept <#${CHANNEL}>`))
    await deliver(program, 'MESSAGE_CREATE', people.mention(`/slo watch <#${CHANNEL}>`))

    expect(answer.mock.calls.map(([input]) => mentionsIn(JSON.stringify(input)))).toEqual(
      Array(2).fill([`#${CHANNEL}`]),
    )
  })
})
