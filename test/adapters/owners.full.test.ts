// Typed names and reminders through the real SDKs.

import { describe, expect, test, vi } from 'vitest'
import { officeOnDiscord } from './discord/office.ts'
import { type Office, type Place, pressLabel, type Shown } from './office.ts'
import { officeOnSlack } from './slack/office.ts'

const textOf = (shown: readonly Shown[]): string => shown.map(({ text }) => text).join('\n')
const remindersIn = (shown: readonly Shown[]): Shown[] =>
  shown.filter(({ text }) => /(?:is|was) due .*: feed/.test(text))
const bobsId = (office: Office): string => office.idsOf({ place: 'team', who: 'bob' }).person

/** Ada logs an outage in a thread, and adds an action there. */
async function addAction(office: Office, owner: string, place: Place = 'team', due = '2027-03-01'): Promise<Shown[]> {
  const here = { place, thread: 'T', who: 'ada' } as const
  for (const line of ['/slo set checkout 99.9 30d', '/slo log checkout 14:02-14:49 UTC']) await office.say(here, line)
  return office.say(here, `/slo note kind=action text="feed the zebra" owner="${owner}" due=${due}`)
}

async function remindFrom(office: Office, place: Place): Promise<Shown[]> {
  return pressLabel(office, await office.say({ place, who: 'ada' }, '/slo actions'), 'Remind the owners')
}

describe.each([
  ['Slack', officeOnSlack, 'BOB'],
  ['Discord', officeOnDiscord, 'Évé'],
])('on %s', (_, open, bob) => {
  test('a typed name is pinged once when another channel asks for the reminders', async () => {
    const office = await open()
    await addAction(office, bob)
    const shown = await remindFrom(office, 'other')

    expect(textOf(shown)).toContain('Sent 1 reminder')
    expect(remindersIn(shown)).toMatchObject([
      { spot: { place: 'team', thread: 'T' }, payload: expect.stringContaining(bobsId(office)) },
    ])
    expect(remindersIn(await remindFrom(office, 'other'))).toEqual([])
  })

  test("somebody outside a private channel doesn't fit, and nor does the bot", async () => {
    const office = await open()
    await addAction(office, `${bob} and nines`, 'private')

    expect(textOf(await remindFrom(office, 'private'))).toMatch(new RegExp(`Only a name.*${bob}.*nines`))
  })

  test('a press picks one of two people with the same name', async () => {
    const office = await open()
    office.renameBob('Ada Byron')
    const shown = await addAction(office, 'Ada')
    expect(textOf(shown)).toContain('fits several people')
    await pressLabel(office, shown, 'Ada Byron')

    expect(remindersIn(await remindFrom(office, 'team'))).toMatchObject([
      { payload: expect.stringContaining(bobsId(office)) },
    ])
  })

  test('a form picks one of three, also a day later', async () => {
    const office = await open()
    office.renameBob('Ada Byron', { hasNamesake: true })
    const shown = await addAction(office, 'Ada', 'team', '2027-05-10')
    await office.tick('05-07T18:00')
    const [form] = await pressLabel(office, shown, 'Pick the person')
    await office.fill(form as Shown, { owner: bobsId(office) })

    expect(remindersIn(await office.tick('05-10T09:01'))).toMatchObject([
      { payload: expect.stringContaining(bobsId(office)) },
    ])
  })
})

describe('on Slack', () => {
  test.each([
    ['who is deactivated', { deleted: true }],
    ['who is a bot', { is_bot: true }],
  ])("somebody %s doesn't fit", async (_, fields) => {
    const office = await officeOnSlack()
    office.slack.api.setUser(bobsId(office), fields)
    await addAction(office, 'Bob')

    expect(textOf(await remindFrom(office, 'team'))).toContain('Only a name')
  })

  test.each([
    ['other', 'Only a name'],
    ['team', 'Sent 1 reminder'],
  ] as const)('a guest only fits in their own channel: in %s', async (place, expected) => {
    const office = await officeOnSlack()
    await office.join?.(place, 'guest')
    await addAction(office, 'Gus')

    expect(textOf(await remindFrom(office, 'team'))).toContain(expected)
  })

  test("a name stays if Slack doesn't list its people", async () => {
    const office = await officeOnSlack()
    for (let n = 0; n < 50; n++) office.slack.api.next('users.list', { body: { ok: false, error: 'internal_error' } })
    await addAction(office, 'Bob')

    expect(textOf(await remindFrom(office, 'team'))).toContain('Only a name')
  })

  test("Send the rest sends what Slack didn't take", async () => {
    const office = await officeOnSlack()
    await addAction(office, 'Bob')
    const listed = await office.say({ place: 'other', who: 'ada' }, '/slo actions')
    office.slack.api.next('chat.postMessage', { body: { ok: false, error: 'ratelimited' } })
    const first = await pressLabel(office, listed, 'Remind the owners')

    expect(remindersIn(await pressLabel(office, first, 'Send the rest'))).toHaveLength(1)
  })

  test('several names take one list of the people', async () => {
    const office = await officeOnSlack()
    const before = office.slack.calls('users.list').length
    await addAction(office, 'Bob')
    await office.say({ place: 'other', who: 'ada' }, '/slo note #1 action: wash the zebra, Ada, by Friday')

    expect(office.slack.calls('users.list').length - before).toBe(1)
  })
})

describe('on Discord', () => {
  test("Send the rest sends what Discord didn't take", async () => {
    const office = await officeOnDiscord()
    await addAction(office, 'Eve')
    office.limitPosts({ place: 'team', thread: 'T', who: 'ada' })
    const first = await remindFrom(office, 'other')

    expect(remindersIn(first)).toEqual([])
    await vi.waitFor(async () =>
      expect(remindersIn(await pressLabel(office, first, 'Send the rest'))).toHaveLength(1),
    )
  })

  test('the owner gets a direct message without buttons if the thread is locked', async () => {
    const office = await officeOnDiscord()
    await addAction(office, 'Eve', 'team', '2027-05-10')
    office.lockThread({ place: 'team', thread: 'T', who: 'ada' })

    expect(remindersIn(await office.tick('05-10T09:01'))).toMatchObject([{ spot: { place: 'bobs' }, buttons: [] }])
  })

  test('the owner gets a direct message if the channel that wrote the action is deleted', async () => {
    const office = await officeOnDiscord()
    await addAction(office, 'nobody')
    await office.say({ place: 'other', who: 'ada' }, '/slo note #1 action: feed the yak, Eve, by 10 May')
    await office.deleteChannel('other')

    expect(remindersIn(await office.tick('05-10T09:01'))).toMatchObject([
      { spot: { place: 'bobs' }, text: expect.stringContaining('outage of checkout on 6 May') },
    ])
  })
})
