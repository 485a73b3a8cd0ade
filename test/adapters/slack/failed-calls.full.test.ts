// If a call to Slack fails, the last known state stands. Without one, Nines takes the safe side, says why, and stores nothing of it.

import { expect, test } from 'vitest'
import { placeStates } from '../../../src/store/queries/place-states.ts'
import { skipAhead } from '../../support/skip-ahead.ts'
import { pressLabel, type Shown, type Spot } from '../office.ts'
import { officeOnSlack } from './office.ts'

const ADA: Spot = { place: 'team', who: 'ada' }
const BOB: Spot = { place: 'team', who: 'bob' }
const COULD_NOT_CHECK = "I couldn't check who is here"
const BOBS_PROFILE = 'users.info on Bob'
const REPORT = 'checkout was down today from 09:00 to 11:00 UTC'

const textOf = (shown: readonly Shown[]): string => shown.map(({ text }) => text).join('\n')

async function open(...failingAtFirst: string[]) {
  const office = await officeOnSlack()
  const { api } = office.slack
  const { answer } = api
  const failing = new Set(failingAtFirst)
  api.answer = async (method, token, form) => {
    const isOnBob = method === 'users.info' && form.includes(api.people.bob)
    const fails = failing.has(method) || (isOnBob && failing.has(BOBS_PROFILE))
    return fails ? { body: { ok: false, error: 'internal_error' } } : answer(method, token, form)
  }
  const type = async (spot: Spot, line: string) => (await office.command?.(spot, line)) ?? []
  return { ...office, failing, type, read: async (spot: Spot, line: string) => textOf(await type(spot, line)) }
}

test("a report by somebody whose profile fails isn't saved as a guest's, and still holds deploys", async () => {
  const { failing, read, say } = await open('users.list', BOBS_PROFILE)
  await read(ADA, '/slo set checkout 99.9 30d')
  expect(textOf(await say(BOB, REPORT))).toContain(`${COULD_NOT_CHECK}, so I haven't done that`)
  failing.clear()

  expect(await read(ADA, '/slo incidents')).not.toContain('#1')
  expect(await read(ADA, '/slo deploy checkout')).toMatch(/^That depends/)
  await say(BOB, REPORT)
  expect(await read(ADA, '/slo deploy checkout')).toContain('That counts the unconfirmed #1')
})

test('a question or a refused change by them holds nothing, and says why it got less', async () => {
  const { read, say } = await open('users.list', BOBS_PROFILE)
  await read(ADA, '/slo set checkout 99.9 30d')

  expect(textOf(await say({ ...BOB, place: 'other' }, 'how is checkout doing?'))).toContain(COULD_NOT_CHECK)
  expect(await read(BOB, '/slo set checkout 99.5')).toContain(COULD_NOT_CHECK)
  expect(await read(BOB, '/budget 99.9 30d')).not.toContain(COULD_NOT_CHECK)
  expect(await read(ADA, '/slo deploy checkout')).toMatch(/^Yes/)
})

test("the workspace's list stands in for a profile that fails", async () => {
  const { failing, read, say } = await open()
  await read(ADA, '/slo set checkout 99.9 30d')
  await say({ ...ADA, place: 'other' }, '/slo deploy checkout')
  failing.add('users.info')

  expect(textOf(await say(BOB, REPORT))).not.toContain(COULD_NOT_CHECK)
  expect(await read(ADA, '/slo deploy checkout')).toContain('That counts the unconfirmed #1')
})

test.for(['conversations.info', 'conversations.members'])(
  'if %s fails, an answer is posted by what was last known, or else goes to the asker with the reason',
  async (method) => {
    const { failing, read, say } = await open()
    await read(ADA, '/slo set checkout 99.9 30d')
    const ask = async () => (await say({ ...ADA, place: 'other' }, '/slo deploy checkout')).at(-1)
    failing.add(method)
    const unchecked = await ask()
    expect([unchecked?.to, unchecked?.text]).toEqual(['asker', expect.stringContaining(COULD_NOT_CHECK)])
    expect(unchecked?.text).not.toContain('company')

    failing.clear()
    expect((await ask())?.to).toBe('place')
    failing.add(method)
    skipAhead(60_000)
    expect((await ask())?.to).toBe('place')
  },
)

test('what was last known of a channel ends when somebody joins', async () => {
  const { failing, join, read, say } = await open()
  await read(ADA, '/slo set checkout 99.9 30d')
  const ask = async () => (await say({ ...ADA, place: 'other' }, '/slo deploy checkout')).at(-1)?.to
  expect(await ask()).toBe('place')
  failing.add('conversations.members')
  await join?.('other', 'guest')

  expect(await ask()).toBe('asker')
})

test('a sweep that fails leaves an opened private channel open', async () => {
  const office = await open()
  const { failing, read, tick, type } = office
  const inPrivate: Spot = { ...ADA, place: 'private' }
  await pressLabel(office, await type(inPrivate, '/slo share reviews'), 'Yes')
  // Enough public channels without the bot that a sweep reads the workspace's list.
  const { workspace } = office.idsOf(ADA)
  const states = (await office.parts.store()).use(placeStates)
  for (let nth = 0; nth < 12; nth++)
    await states.note({ workspace, place: `C${nth}` }, { visibility: 'public', name: `c${nth}` }, 0)
  failing.add('users.conversations').add('conversations.info')
  await tick('05-06T17:10')
  failing.clear()
  await tick('05-06T17:20')

  expect(office.slack.calls('conversations.list').length).toBeGreaterThan(0)
  expect(await read(inPrivate, '/slo share')).toContain('is open')
})

test("a direct chat isn't taken for the bot's own while Slack doesn't say, and nothing of that is kept", async () => {
  const { failing, idsOf, parts, read, say } = await open('conversations.history')
  const direct: Spot = { ...ADA, place: 'direct' }
  expect(await read(direct, '/slo set zebra 99.9 30d')).toContain(COULD_NOT_CHECK)
  await read(direct, '/slo')
  expect(await (await parts.store()).use(placeStates).find(idsOf(direct))).toBeUndefined()

  // Only the bot's own chats send it messages, so the call isn't needed any more.
  await say(direct, 'hello')
  expect(await read(direct, '/slo set zebra 99.9 30d')).toContain('Saved')
  failing.clear()
  expect(await read(direct, '/slo deploy zebra')).toMatch(/^Yes/)
})
