// A review's lines and actions, through the bot.

import { expect, test } from 'vitest'
import { formOf } from '../../../src/core/reply.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { openCompany } from '../../support/company.ts'
import { beginReview } from '../../support/review.ts'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

const THREAD = { thread: 't1' }
const LEADS = { place: 'leads', person: 'lea', name: 'Lea' }
const MINUTES_A_DAY = 24 * 60

async function withOutage(sharing = ''): Promise<Team> {
  const team = await openCompany({ teams: { team: [`checkout 99.9 30d ${sharing}`] } })
  return beginReview(team, ['/slo log checkout 14:00-14:20'], THREAD)
}

test("an action's receipt names its incident, and says if it has no owner", async () => {
  const { say, send } = await withOutage()
  expect((await say('/slo note action: add fencing')).text).toContain('#1, action 1: add fencing (no owner)')
  const raw = { text: `action: split the queue, ${mention('mia')}, by Friday` }
  const owned = await send({ call: { command: 'slo', form: 'note', raw } })
  expect(owned.answer.lines).toMatchObject([{ text: 'split the queue', owner: '@Mia', due: '2027-05-07' }])
})

test("a guest's line waits for a Yes, and secrets are masked", async () => {
  const { say, press } = await withOutage()
  const asked = await say('/slo note action: rotate password=hunter2hunter2', GUEST)
  expect(asked.answer.code).toBe('confirm')
  expect((await say('/slo actions')).answer.actions).toEqual([])
  const kept = await press(asked, 'Yes')
  expect(kept.answer.change).toBe('added')
  expect(JSON.stringify([asked.reply, kept.reply])).not.toContain('hunter2')
})

test('a new kind only returns the new line, and Undo brings back the old one', async () => {
  const { say, press } = await withOutage()
  const changed = await press(await say('/slo note the disk filled up'), 'Cause')
  expect(changed.answer.lines).toEqual([{ kind: 'cause', number: 1, text: 'the disk filled up' }])
  expect((await press(changed, 'Undo')).answer.lines).toMatchObject([{ kind: 'note', number: 1 }])
})

test("a number alone means the thread's action, and elsewhere Nines asks which", async () => {
  const { say } = await withOutage()
  await say('/slo note action: add fencing', THREAD)
  await say('/slo log checkout 10:00-10:05')
  await say('/slo note action: add a probe')
  expect((await say('/slo action done 1')).answer.code).toBe('which')
  expect((await say('/slo action #2 done 1')).answer.lines).toMatchObject([{ text: 'add a probe', done: true }])
  expect((await say('/slo action done 1')).answer.code).toBe('which')
  expect((await say('/slo action done 1', THREAD)).answer.lines).toMatchObject([{ text: 'add fencing', done: true }])
})

test('a verb finds an action by its words, and postpones it from its due day', async () => {
  const { say } = await withOutage()
  await say('/slo note action: add a canary stage due=2027-05-20')
  expect((await say('/slo action postpone canary 1 week')).answer.lines).toMatchObject([{ due: '2027-05-27' }])
})

test("another channel only sees a closed one's actions once it has opened, and can then change them", async () => {
  const { say, press } = await withOutage('open')
  await say('/slo share off')
  await say('/slo note action: add fencing')
  expect((await say('/slo actions', LEADS)).answer).toMatchObject({ actions: [], unseen: ['checkout'] })
  expect((await say('/slo action assign 1 Tom', LEADS)).answer.type).toBe('refusal')
  await press(await say('/slo share reviews'), 'Yes')
  expect((await say('/slo actions', { ...LEADS, ...GUEST })).answer.actions).toEqual([])
  expect((await say('/slo action assign fencing to Tom', LEADS)).answer.lines).toMatchObject([{ owner: 'Tom' }])
})

test('my actions leave out the closed channels that I am not in', async () => {
  const { say } = await withOutage()
  await say('/slo share off')
  await say('/slo note action: add fencing owner=Lea')
  expect((await say('/slo my-actions', { ...LEADS, isIn: async () => false })).answer.actions).toEqual([])
  expect((await say('/slo my-actions', { ...LEADS, isIn: async () => true })).answer.actions).toHaveLength(1)
})

test('an owner is reminded once of each due day, and not within an hour of a change', async () => {
  const { say, press, wait, posts } = await withOutage()
  const reminders = () => posts.filter(({ answer }) => answer.type === 'reminder')
  await say('/slo note action: add fencing owner=me due=today', THREAD)
  await wait(30)
  expect(reminders()).toHaveLength(0)
  await wait(31)
  await wait(60)
  expect(reminders()).toHaveLength(1)
  await press(reminders()[0] as (typeof posts)[number], 'Another week')
  await wait(7 * MINUTES_A_DAY)
  expect(reminders()).toHaveLength(2)
})

test("an action's form clears an empty field, and never overwrites a later change", async () => {
  const { say, send, press } = await withOutage()
  const form = formOf((await press(await say('/slo note action: add fencing due=2027-05-20'), 'Assign')).reply)
  const filled = { fill: form?.submit ?? '', values: { owner: 'Tom', due: '', ticket: 'OPS-1' } }
  expect((await send(filled)).answer.lines).toEqual([
    {
      kind: 'action',
      number: 1,
      text: 'add fencing',
      done: false,
      owner: 'Tom',
      owners: ['Tom'],
      ticket: 'OPS-1',
      firstDue: '2027-05-20',
      moves: 0,
    },
  ])
  expect((await send(filled)).answer.code).toBe('changed-since')
})

test('an event after midnight falls on the day that its incident ran into', async () => {
  const { say } = await withOutage()
  await say('/slo log checkout yesterday 23:50-00:20')
  expect((await say('/slo note 23:52-23:58 errors rose\n00:10 rollback started')).answer.lines).toMatchObject([
    { text: 'errors rose (until 23:58)', at: '2027-05-05T23:52:00Z' },
    { text: 'rollback started', at: '2027-05-06T00:10:00Z' },
  ])
})

test('a time without a day goes to the nearer of two outages', async () => {
  const { say } = await openTeam()
  await say('/slo set checkout 99.9 30d')
  await say('/slo tell name=checkout when="2027-05-04 18:00-18:20"', THREAD)
  await say('/slo tell name=checkout when="2027-05-05 10:00-10:30"', THREAD)
  for (const line of ['18:10 restarted', '09:55 deployed', '10:15 rolled back'])
    await say(`/slo note ${line}`, THREAD)

  const { markdown } = (await say('/slo postmortem', THREAD)).answer
  expect(markdown).toMatch(/restarted.*was back.*deployed.*was down.*rolled back.*was back/s)
})
