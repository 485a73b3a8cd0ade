// What the adapter says of a channel's readers: whether it's public, and whether a guest is in it.

import { describe, expect, onTestFinished, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import type { PlaceFacts, Watching } from '../../../src/core/platform/watching.ts'
import { skipAhead } from '../../support/skip-ahead.ts'
import { openBot } from '../../support/world.ts'
import { mentioned, run } from './run-bot.ts'
import { RATE_LIMITED } from './watching-team.ts'
import { type Answer, BOT, type Fields } from './web-api.ts'

const WORKSPACE = 'slack:T0001'
const MISSING = { visibility: 'missing', name: '' }
const FAILURE: Answer = { body: { ok: false, error: 'internal_error' } }
const SISTER = { team_id: 'T2', enterprise_user: { enterprise_id: 'E1', teams: ['T2'] } }
const NOTHING_WATCHED: Watching = {
  isWatched: () => false,
  wasWatched: () => false,
  noteActivity: async () => {},
  noteChannel: async () => {},
}

const ids = (letter: string, count: number): string[] => Array.from({ length: count }, (_, nth) => `${letter}${nth}`)

async function open() {
  const noted: (PlaceFacts & { place: string })[] = []
  const askers: Asker[] = []
  const real = await openBot()
  const bot: Bot = {
    ...real,
    watching: NOTHING_WATCHED,
    notePlace: async ({ place }, facts) => void noted.push({ place, ...facts }),
    answer(input, asker) {
      askers.push(asker)
      return real.answer(input, asker)
    },
  }
  const program = await run('http', async () => bot)
  onTestFinished(program.stop)
  const { api, sent } = program.slack
  return {
    ...program,
    api,
    noted,
    askers,
    requests: () => sent.length,
    locate: async (...places: string[]) =>
      Object.fromEntries((await program.adapter().channels?.locate?.(WORKSPACE, places)) ?? []),
    hasGuests: (place: string) => program.adapter().hasGuests?.(WORKSPACE, place),
    async create(name: string, isPrivate = false): Promise<string> {
      const fields = { name, is_private: `${isPrivate}` }
      return (await api.act<{ channel: { id: string } }>('conversations.create', fields)).channel.id
    },
    /** The next calls of a method give these items, 999 on a page. */
    nextPages(method: string, field: string, items: readonly unknown[]): void {
      for (let at = 0; at === 0 || at < items.length; at += 999) {
        const response_metadata = { next_cursor: at + 999 < items.length ? `${at + 999}` : '' }
        api.next(method, { body: { ok: true, [field]: items.slice(at, at + 999), response_metadata } })
      }
    },
  }
}

describe('a channel', () => {
  const publicChannel = (id: string): Fields => ({ id, name: id, is_private: false })

  test("is public if this workspace's members can read it, whether it's asked about alone or with others", async () => {
    const { api, create, locate } = await open()
    const [left, archived, secret] = [await create('left'), await create('old'), await create('secret', true)]
    const [sisters, both, everybodys] = [await create('sisters'), await create('both'), await create('all')]
    await api.act('conversations.invite', { channel: left, users: api.people.ada })
    await api.act('conversations.leave', { channel: left })
    await api.act('conversations.archive', { channel: archived })
    api.setChannel(sisters, { context_team_id: 'T2', shared_team_ids: ['T2', 'T3'] })
    api.setChannel(both, { context_team_id: 'T2', shared_team_ids: ['T2', 'T0001'] })
    api.setChannel(everybodys, { context_team_id: 'E1', is_global_shared: true })
    const expected = {
      [left]: { visibility: 'public', name: 'left' },
      [archived]: { visibility: 'public', name: 'old' },
      [secret]: { visibility: 'private', name: 'secret' },
      [sisters]: { visibility: 'private', name: 'sisters' },
      [both]: { visibility: 'public', name: 'both' },
      [everybodys]: { visibility: 'public', name: 'all' },
      [api.direct]: MISSING,
      [api.people.ada]: MISSING,
      C404: MISSING,
    }

    expect(await locate(...Object.keys(expected))).toEqual(expected)
    for (const [place, facts] of Object.entries(expected)) expect(await locate(place)).toEqual({ [place]: facts })
  })

  test('is left out if Slack fails, and a group message is no channel', async () => {
    const { api, locate } = await open()
    for (const answer of [FAILURE, RATE_LIMITED, { body: { ok: true } }]) {
      api.next('conversations.info', answer)
      expect(await locate(api.channel)).toEqual({})
    }
    api.setChannel(api.channel, { is_mpim: true })
    expect(await locate(api.channel)).toEqual({ [api.channel]: MISSING })
  })

  test('among 2,000 takes a request for each page, also if hundreds have turned private', async () => {
    const { locate, nextPages, requests } = await open()
    const all = ids('C', 2000)
    nextPages('conversations.list', 'channels', all.slice(300).map(publicChannel))
    const before = requests()
    const located = await locate(...all)

    expect(requests() - before).toBe(3)
    expect(all.filter((place) => located[place]?.visibility === 'public')).toEqual(all.slice(300))
    expect(Object.keys(located)).toHaveLength(2000)
  })

  test("isn't called missing because a list breaks off, and only a few are then asked about alone", async () => {
    const { api, locate, slack } = await open()
    const response_metadata = { next_cursor: '1' }
    api.next('conversations.list', { body: { ok: true, channels: [publicChannel('C0')], response_metadata } })
    api.next('conversations.list', RATE_LIMITED)
    for (const _ of ids('', 200)) api.next('conversations.info', RATE_LIMITED)

    expect(await locate(...ids('C', 200))).toEqual({ C0: { visibility: 'public', name: 'C0' } })
    expect(slack.calls('conversations.info').length).toBeLessThan(25)
  })

  test("that the public list lacks doesn't stay public, and a private one stays as it was, whatever else fails", async () => {
    const { adapter, api } = await open()
    api.next('users.conversations', FAILURE)
    for (const _ of ids('', 50)) api.next('conversations.info', RATE_LIMITED)
    const stored = new Map(ids('C', 50).map((place) => [place, place === 'C7' ? 'public' : 'private'] as const))

    expect(await adapter().channels?.locate?.(WORKSPACE, [...stored.keys()], stored)).toEqual(
      new Map([['C7', MISSING]]),
    )
  })

  test("that is in no list, like a group chat, doesn't make a sweep list the workspace", async () => {
    const { adapter, api, slack } = await open()
    const stored = new Map(ids('C', 40).map((place) => [place, 'missing'] as const))
    const located = await adapter().channels?.locate?.(WORKSPACE, [api.channel, ...stored.keys()], stored)

    expect(located?.get(api.channel)?.visibility).toBe('public')
    expect(slack.calls('conversations.list')).toEqual([])
    expect(slack.calls('conversations.info').length).toBeLessThan(10)
  })

  test("is noted as it is now when it's converted, renamed, left or joined, even if it isn't watched", async () => {
    const { api, event, noted } = await open()
    const { channel } = api
    const converted = (to: string) =>
      event('message-im', { channel, channel_type: 'channel', subtype: `channel_convert_to_${to}` })

    api.setChannel(channel, { is_private: true })
    await converted('private')
    // This one is late.
    await converted('public')
    api.next('conversations.info', { body: { ok: false, error: 'channel_not_found' } })
    await event('app-mention', { type: 'group_left', channel })
    await event('member-joined-channel', { user: BOT, channel })
    api.setChannel(channel, { name: 'inc-7' })
    await event('app-mention', { type: 'channel_rename', channel: { id: channel } })
    api.next('conversations.info', RATE_LIMITED)
    await converted('public')
    api.next('conversations.info', RATE_LIMITED)
    await converted('private')

    expect(noted.map(({ visibility, name }) => `${visibility} ${name}`.trim())).toEqual([
      'private incidents',
      'private incidents',
      'missing',
      'private incidents',
      'public inc-7',
      'private',
    ])
    expect(noted.every(({ place }) => place === channel)).toBe(true)
  })
})

describe('guests', () => {
  async function openWithBob(profile: Fields = {}) {
    const team = await open()
    const { api } = team
    api.setUser(api.people.bob, profile)
    const channel = await team.create('team')
    const invite = (users: string) => api.act('conversations.invite', { channel, users })
    await invite(api.people.ada)
    return { ...team, channel, inviteBob: () => invite(api.people.bob) }
  }

  test.each<[string, Fields, boolean]>([
    ['a member', {}, false],
    ['a guest', { is_restricted: true }, true],
    ['a guest of one channel', { is_ultra_restricted: true }, true],
    ['somebody of a sister workspace', SISTER, true],
    ['somebody who has moved to one', { ...SISTER, deleted: true }, true],
    ['somebody of both', { ...SISTER, enterprise_user: { teams: ['T2', 'T0001'] } }, false],
  ])('%s is the same as an asker and as a reader', async (_, profile, isGuest) => {
    const { api, askers, channel, event, hasGuests, inviteBob, adapter } = await openWithBob(profile)
    const { ada, bob } = api.people
    await inviteBob()
    await event('app-mention', { text: mentioned('/concept cap'), channel, user: bob })
    const member = await adapter().member?.(WORKSPACE, channel, ada)

    expect(await askers[0]?.isRestricted()).toBe(isGuest)
    expect(await askers[0]?.hasGuests?.()).toBe(isGuest)
    expect(await hasGuests(channel)).toBe(isGuest)
    expect(await member?.hasGuests?.()).toBe(isGuest)
  })

  test('a deactivated guest and an app read nothing, and a direct chat has no other reader', async () => {
    const { api, askers, channel, event, hasGuests, inviteBob } = await openWithBob({
      is_restricted: true,
      deleted: true,
    })
    api.setUser(BOT, { ...SISTER, is_bot: true })
    await inviteBob()
    await event('message-im', { text: '/concept cap', channel: api.direct })

    expect([await hasGuests(channel), await hasGuests(api.direct), await askers[0]?.hasGuests?.()]).toEqual([
      false,
      false,
      false,
    ])
  })

  test.each([
    ['nobody', {}, false],
    ['the last of 2,500', { is_restricted: true }, true],
  ])('a large channel takes a few requests once, if %s is a guest', async (_, last, expected) => {
    const { api, hasGuests, nextPages, requests } = await open()
    const all = ids('U', 2500)
    nextPages('conversations.members', 'members', all)
    api.next('users.list', { ...RATE_LIMITED, headers: { 'retry-after': '0' } })
    nextPages(
      'users.list',
      'members',
      all.map((id) => ({ id, ...(id === all.at(-1) && last) })),
    )
    const before = requests()

    expect(await Promise.all(ids('', 20).map(() => hasGuests(api.channel)))).toEqual(ids('', 20).map(() => expected))
    expect(requests() - before).toBe(7)
  })

  test("somebody whom the workspace's list lacks is asked about", async () => {
    const { api, channel, hasGuests, inviteBob, nextPages } = await openWithBob(SISTER)
    await inviteBob()
    nextPages('users.list', 'members', [{ id: api.people.ada }, { id: BOT }])

    expect(await hasGuests(channel)).toBe(true)
  })

  test('a guest who joins is seen at once, and within a quarter of a minute if the event is lost', async () => {
    const { api, channel, event, hasGuests, inviteBob } = await openWithBob({ is_restricted: true })
    expect(await hasGuests(channel)).toBe(false)
    await inviteBob()
    await event('member-joined-channel', { user: api.people.bob, channel })
    expect(await hasGuests(channel)).toBe(true)

    await api.act('conversations.kick', { channel, user: api.people.bob })
    skipAhead(15_000)
    expect(await hasGuests(channel)).toBe(false)
  })

  test("it's never a no while Slack keeps a reader to itself, and a failure isn't remembered", async () => {
    const { api, channel, hasGuests, nextPages } = await openWithBob()
    api.next('conversations.members', FAILURE)
    await expect(hasGuests(channel)).rejects.toThrow()
    api.next('users.list', FAILURE)
    api.next('users.info', RATE_LIMITED)
    await expect(hasGuests(channel)).rejects.toThrow()
    expect(await hasGuests(channel)).toBe(false)

    nextPages('conversations.members', 'members', ids('U', 40))
    for (const _ of ids('', 40)) api.next('users.info', { body: { ok: true, user: {} } })
    await expect(hasGuests(api.channel)).rejects.toThrow()
  })
})

test('a list of people goes on at the page that has failed', async () => {
  const { api, hasGuests, nextPages, slack } = await open()
  const [first, second] = [ids('U', 50), ids('W', 50)]
  nextPages('conversations.members', 'members', [...first, ...second])
  const response_metadata = { next_cursor: 'second' }
  api.next('users.list', { body: { ok: true, members: first.map((id) => ({ id })), response_metadata } })
  api.next('users.list', FAILURE)
  nextPages(
    'users.list',
    'members',
    second.map((id) => ({ id })),
  )

  await expect(hasGuests(api.channel)).rejects.toThrow()
  expect(await hasGuests(api.channel)).toBe(false)
  expect(slack.calls('users.list').map(({ body }) => body.cursor)).toEqual([undefined, 'second', 'second'])
})
