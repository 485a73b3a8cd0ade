// A reminder reaches somebody who may read its action, also if the channel is archived or its owner hasn't joined it.

import { expect, test } from 'vitest'
import { type Office, type Person, type Place, pressLabel, type Shown } from '../office.ts'
import { officeOnSlack } from './office.ts'

/** Ada writes an action that is due on 10 May. Resolves to what she's told. */
async function addAction(office: Office, place: Place, owner: Person | 'Yuki'): Promise<string> {
  const here = { place, thread: 'T', who: 'ada' } as const
  const name = owner === 'Yuki' ? owner : `<@${office.idsOf({ place, who: owner }).person}>`
  for (const line of ['/slo set checkout 99.9 30d', '/slo log checkout 14:02-14:49']) await office.say(here, line)
  const shown = await office.say(here, `/slo note kind=action text="feed the zebra" owner=${name} due=2027-05-10`)
  await office.tick('05-06T18:00')
  return shown.map(({ text }) => text).join()
}

const remindersAt = async (office: Office, time: string): Promise<Shown[]> =>
  (await office.tick(time)).filter(({ text }) => text.includes('is due today: feed the zebra'))

/** What a direct message to this person has in its payload. */
const sentTo = (office: Office, who: Person): unknown =>
  expect.stringContaining(`"channel":"${office.idsOf({ place: 'team', who }).person}"`)

test.each([
  ['whose channel is archived', (office: Office) => office.archive?.('team')],
  ["who hasn't joined the public channel", (office: Office) => office.leave?.('team', 'bob')],
])('an owner %s gets one direct message, and its Done works', async (_, change) => {
  const office = await officeOnSlack()
  await addAction(office, 'team', 'bob')
  await change(office)
  const reminders = await remindersAt(office, '05-10T09:01')

  expect(reminders).toMatchObject([
    { payload: sentTo(office, 'bob'), text: expect.stringContaining('action 1 of #1 in #team') },
  ])
  expect(await remindersAt(office, '05-10T09:30')).toEqual([])
  const received = reminders.map((each): Shown => ({ ...each, spot: { place: 'bobs', who: 'bob' } }))
  expect((await pressLabel(office, received, 'Done')).map(({ text }) => text).join()).toMatch(/^Closed .*action 1/)
})

test("nobody is told that a member can't read a public channel", async () => {
  const office = await officeOnSlack()
  await office.leave?.('team', 'bob')

  expect(await addAction(office, 'team', 'bob')).not.toContain("can't read this")
})

test.each([
  ['private', 'bob'],
  ['team', 'guest'],
  ['team', 'outsider'],
] as const)("an action in %s isn't sent to %s, who can't open that channel", async (place, owner) => {
  const office = await officeOnSlack()

  expect(await addAction(office, place, owner)).toContain("can't read this")
  expect(await remindersAt(office, '05-10T09:01')).toMatchObject([
    { spot: { place }, text: expect.stringContaining("They can't read this") },
  ])
})

test.each([
  ['team', 'Yuki'],
  ['private', 'bob'],
] as const)('once %s is archived, the reminder for %s goes to whoever wrote the action', async (place, owner) => {
  const office = await officeOnSlack()
  await addAction(office, place, owner)
  await office.archive?.(place)

  expect(await remindersAt(office, '05-10T09:01')).toMatchObject([
    { payload: sentTo(office, 'ada'), text: expect.stringContaining('please pass it on'), buttons: [] },
  ])
})
