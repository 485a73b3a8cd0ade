// What was last known of a person or a channel never stands against what Slack has said since.

import { webApi } from '@slack/bolt'
import { expect, test } from 'vitest'
import { createLastKnown } from '../../../adapters/slack/lookups/cache.ts'
import { createInfos, isShared } from '../../../adapters/slack/lookups/channels.ts'
import { createGuests } from '../../../adapters/slack/lookups/people.ts'
import { skipAhead } from '../../support/skip-ahead.ts'

const WORKSPACE = 'slack:T1'
const MINUTE_MS = 60_000

function open() {
  const user = { id: 'U1', team_id: 'T1', is_restricted: false }
  const channel = { id: 'C1', is_ext_shared: false, is_pending_ext_shared: false }
  const failing = new Set<string>()
  async function fetch(url: string | URL): Promise<Response> {
    const method = `${url}`.split('/').at(-1) ?? ''
    const members = method === 'users.list' ? [user] : [user.id]
    const answer = { ok: true, user, channel, channels: [channel], members }
    return Response.json(failing.has(method) ? { ok: false, error: 'internal_error' } : answer)
  }
  const client = new webApi.WebClient('xoxb-1', { fetch, slackApiUrl: 'http://127.0.0.1/api/' })
  const guests = createGuests(async () => client, new AbortController().signal)
  return {
    ...{ user, channel, failing, client, guests },
    infos: createInfos(),
    hasGuests: () => guests.areIn(client, WORKSPACE, 'C1'),
    isGuest: async () => (await guests.fetchUser(client, WORKSPACE, 'U1'))?.is_restricted,
  }
}

test.for(['the list fails', 'they join a channel'])(
  'a member whose profile has become a guest’s stays a guest if %s',
  async (then) => {
    const { user, failing, guests, hasGuests, isGuest } = open()
    expect(await hasGuests()).toBe(false)
    user.is_restricted = true
    expect(await isGuest()).toBe(true)
    failing.add('users.list').add('users.info')
    if (then === 'the list fails') skipAhead(11 * MINUTE_MS)
    else guests.noteJoin('C1', 'U1')

    expect([await hasGuests(), await isGuest()]).toEqual([true, true])
  },
)

test("a member's old profile doesn't stand against a later list", async () => {
  const { user, failing, hasGuests, isGuest } = open()
  expect(await isGuest()).toBe(false)
  user.is_restricted = true
  failing.add('users.info')
  skipAhead(11 * MINUTE_MS)

  expect([await hasGuests(), await isGuest()]).toEqual([true, true])
})

test('a list only stands in for a profile for a day', async () => {
  const { failing, hasGuests, isGuest } = open()
  await hasGuests()
  failing.add('users.list').add('users.info')
  skipAhead(25 * 60 * MINUTE_MS)

  await expect(isGuest()).rejects.toThrow()
})

test('in a busy minute, a post still learns of an invitation, and no earlier answer stands against it', async () => {
  const { channel, client, failing, infos } = open()
  for (let nth = 0; nth < 20; nth++) await infos.refresh(client, WORKSPACE, 'C1')
  channel.is_pending_ext_shared = true
  failing.add('conversations.info')
  await expect(infos.forPost(client, WORKSPACE, 'C1')).rejects.toThrow()

  failing.clear()
  expect(isShared(await infos.forPost(client, WORKSPACE, 'C1'))).toBe(true)
})

test('an answer that a failing call has overtaken still ends the one before it', async () => {
  const known = createLastKnown<string>(MINUTE_MS)
  await known.refresh('C1', async () => 'not shared')
  const asked = [async () => 'shared', () => Promise.reject(new Error('no answer'))]
  await Promise.allSettled(asked.map((ask) => known.refresh('C1', ask)))

  expect(known.peek('C1')).toBeUndefined()
})
