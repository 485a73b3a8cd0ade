// Who gets to see another channel's SLO, through each platform's SDK. Only Slack has guests and shared channels.

import { expect, test } from 'vitest'
import { chatOnDiscord } from '../adapters/discord/chat.ts'
import { chatOnSlack, type SlackChat } from '../adapters/slack/chat.ts'
import { only } from '../support/chat.ts'

const SHARED = { is_ext_shared_channel: true }
/** The other channel's name for its SLO, its target and its incident's note. */
const MARKER = /zebra|99\.73|okapi/

async function withOtherTeam(sharing: string): Promise<SlackChat> {
  const chat = await chatOnSlack()
  const there = { channel: 'C0OTHER' }
  await chat.mention(`/slo set zebra 99.73 30d shared=${sharing}`, there)
  await chat.mention('/slo log zebra 10m okapi', there)
  return chat
}

const LINES = [
  '/slo',
  '/slo show zebra',
  '/slo deploy zebr',
  '/slo deploy zebra',
  '/slo log zebra 5m',
  '/slo edit last 7m',
  '/slo review',
  '/slo postmortem',
  '/slo incidents',
  '/slo report',
  '/slo export',
  '/slo audit',
]

test.each([false, true])('a member gets it alone where another company reads (own SLO: %s)', async (hasOwn) => {
  const chat = await withOtherTeam('open')
  if (hasOwn) await chat.mention('/slo set zebra-two 99.9 30d')
  const inPublic: string[] = []

  for (const line of LINES)
    for (const { to, text } of await chat.mention(line, {}, SHARED))
      if (to === 'place' && !text.startsWith('From another channel')) inPublic.push(text.replaceAll('zebra-two', ''))

  expect(inPublic.join('\n')).not.toMatch(MARKER)
  expect(await chat.mention('/slo show zebra', {}, SHARED)).toMatchObject([
    { to: 'asker', text: expect.stringContaining('Only you see this') },
  ])
  expect(await chat.mention('/slo show zebra')).toMatchObject([{ to: 'place', text: expect.stringMatching(MARKER) }])
  if (hasOwn) expect(await chat.mention('/slo show zebra-two', {}, SHARED)).toMatchObject([{ to: 'place' }])
})

test("such an answer can't be shared", async () => {
  const chat = await withOtherTeam('yes')
  const answer = only(await chat.command('/slo show', 'zebra'))
  chat.slack.api.next('conversations.info', { body: { ok: true, channel: { is_ext_shared: true } } })

  expect(await chat.press(answer, 'Share')).toMatchObject([
    { to: 'asker', text: expect.stringContaining("can't share") },
  ])
})

test("another company's people get nothing of it", async () => {
  const chat = await withOtherTeam('open')

  for (const line of ['/slo', '/slo deploy', '/slo show zebr', '/slo log', '/slo hours'])
    expect(only(await chat.mention(line, { user_team: 'T9' }, SHARED)).text).not.toMatch(MARKER)
})

test("a guest can't change an incident on another channel's SLO", async () => {
  const chat = await withOtherTeam('open')
  const user = { team_id: 'T0001', is_restricted: true }
  chat.slack.api.next('users.info', { body: { ok: true, user } })

  const seen = only(await chat.mention('/slo edit last 1m', { user: chat.slack.api.people.bob }, SHARED))

  expect(seen.text).not.toMatch(MARKER)
  expect(seen.text).not.toContain("needs a member's Yes")
})

test("a direct chat gets a shared SLO, and none that isn't", async () => {
  for (const sharing of ['yes', 'no']) {
    const chat = await withOtherTeam(sharing)
    const { text } = only(await chat.mention('/slo', { channel: chat.slack.api.direct, channel_type: 'im' }))

    expect(MARKER.test(text)).toBe(sharing === 'yes')
    expect(text).not.toContain('Only you see this')
  }
})

test('Discord has no other companies, so an answer can be shared there', async () => {
  const chat = await chatOnDiscord()
  await chat.command('/slo set', 'zebra', '99.73')
  const shared = await chat.press(only(await chat.command('/slo show', 'zebra')), 'Share')

  expect(shared).toContainEqual(expect.objectContaining({ to: 'place', text: expect.stringMatching(MARKER) }))
})
