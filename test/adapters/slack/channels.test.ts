// A channel has one ledger in Enterprise Grid and Slack Connect, and keeps it when its id changes.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { openBot, remembering } from '../../support/world.ts'
import type { Seen } from '../contract.ts'
import { payload } from './payloads.ts'
import { mentioned, type Running, run } from './run-bot.ts'
import type { Fields } from './web-api.ts'

let slack: Running
let parts: ReturnType<typeof remembering>
beforeEach(async () => {
  parts = remembering()
  await parts.store()
  slack = await run('http', () => openBot(parts), parts.store)
  await command('/slo set checkout 99.9 30d')
})
afterEach(async () => {
  await slack.stop()
  await parts.close()
  expect(slack.problems).toEqual([])
})

async function command(line: string, more: Fields = {}): Promise<string> {
  const [name, ...words] = line.split(' ')
  const response_url = slack.slack.responseUrl({ person: '' })
  const sender = { channel_id: slack.slack.api.channel, user_id: slack.slack.api.people.ada }
  const body = { command: name, text: words.join(' '), ...sender, response_url, ...more }
  return JSON.stringify(await slack.delivery.command(payload('slash-command', body)))
}

const mention = async (text: string, event: Fields, outer: Fields): Promise<string> =>
  (await slack.event('app-mention', { text: mentioned(text), channel: slack.slack.api.channel, ...event }, outer))
    .map((each) => each.text)
    .join()

test('the workspaces of an organisation share what one of them has stored, and no other does', async () => {
  expect(await command('/slo', { team_id: 'T2' })).not.toContain('43 minutes')
  const [logged] = await slack.command('/slo log checkout 12m')
  expect(await command('/slo', { team_id: 'T2', enterprise_id: 'E1' })).toContain('31 minutes')

  const undo = payload('block-actions-public', {
    team: null,
    enterprise: { id: 'E1' },
    user: { team_id: 'T3' },
    channel: { id: slack.slack.api.channel },
    response_url: slack.slack.responseUrl({ person: '' }),
    actions: [{ action_id: 'nines:0', value: logged?.buttons.find(({ label }) => label === 'Undo')?.token }],
  })
  // Only a member may give budget back, and only their profile shows that they belong to this workspace too.
  const user = { name: 'ada', enterprise_user: { enterprise_id: 'E1', teams: ['T3', 'T0001'] } }
  slack.slack.api.next('users.info', { body: { ok: true, user } })
  await slack.after(async () => void (await slack.delivery.interaction(undo)))
  expect(await command('/slo')).toContain('43 minutes')
})

test('a ledger that was already split stays reachable from each side', async () => {
  await command('/slo set search 99.5 30d', { team_id: 'T2' })
  expect(await command('/slo', { team_id: 'T2', enterprise_id: 'E1' })).toContain('search')
  expect(await command('/slo', { enterprise_id: 'E1' })).toContain('43 minutes')
})

test('an event that names the other side is read under the workspace that installed the app', async () => {
  expect(await mention('/slo', {}, { team_id: 'T9', context_team_id: undefined })).toContain('43 minutes')
})

test('the ledger follows a new channel id, and goes with the channel', async () => {
  await command('/slo set checkout 99.9 30d shared')
  await slack.event('app-mention', {
    type: 'channel_id_changed',
    old_channel_id: slack.slack.api.channel,
    new_channel_id: 'C2',
  })
  expect(await command('/slo log checkout 12m', { channel_id: 'C2' })).toContain('31 minutes')
  await slack.event('app-mention', { type: 'channel_deleted', channel: 'C2' })
  expect(await command('/slo')).not.toContain('31 minutes')
})

test("between two people an answer can be shared, and a daily question can't be set", async () => {
  const between = { channel_id: 'D404', channel_name: 'directmessage' }
  expect(await command('/concept cap', between)).toContain('"Share"')
  expect(await command('/concept cap', { ...between, channel_id: slack.slack.api.direct })).not.toContain('"Share"')
  expect(await command('/quiz daily 09:00 UTC', between)).toContain("can't post in other people's direct messages")
})

test('deleting your data in a channel deletes your direct messages with the bot, and not those between two people', async () => {
  const own = { channel_id: slack.slack.api.direct, channel_name: 'directmessage' }
  const between = { ...own, channel_id: 'D404' }
  for (const where of [own, between, {}]) await command('/slo set zebra 99.9 30d', where)

  expect(await command('/nines privacy delete')).toContain('direct messages is gone too: 1 SLO.')
  expect(await command('/slo', own)).not.toContain('zebra')
  for (const where of [between, {}]) expect(await command('/slo', where)).toContain('zebra')
})

test("another company reads the channel's own SLOs and nothing else, and changes nothing", {
  tags: 'guessing',
}, async () => {
  for (const line of ['/slo set billing 99.9 30d shared', '/slo log billing 5m'])
    await command(line, { channel_id: 'C2', user_id: slack.slack.api.people.ada })
  const [asked] = await slack.command('/concept add ZBR = our zebra service')
  await slack.press(asked as Seen, 'Yes', slack.slack.api.people.ada)
  const from = (user_team: string, text: string) => mention(text, { user_team }, { is_ext_shared_channel: true })

  for (const [asked, found] of [
    ['/slo incidents billing', '5 minutes'],
    ['what is ZBR?', 'zebra'],
  ] as const) {
    expect(await from('T0001', asked)).toContain(found)
    expect(await from('T9', asked)).not.toContain(found)
  }
  expect(await from('T9', '/slo export csv billing')).toContain('no SLO called')
  expect(await from('T9', '/slo log checkout 12m')).toContain('Only people from')
  expect(await from('T9', '/slo')).toContain('43 minutes left')
})

test('a time zone from a profile is looked up again later', async () => {
  await slack.command('/nines zone')
  slack.slack.api.next('users.info', { body: { ok: true, user: { tz: 'Europe/Berlin' } } })
  const real = performance.now.bind(performance)
  using _ = vi.spyOn(performance, 'now').mockImplementation(() => real() + 11 * 60_000)
  expect(await mention('/nines zone', {}, {})).toContain('Europe/Berlin')
})
