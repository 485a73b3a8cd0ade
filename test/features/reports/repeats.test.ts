// A repeat is a fact that somebody records. Reports lead with it, and weigh each outage by its share.

import { expect, test } from 'vitest'
import { type CompanyPlan, openCompany } from '../../support/company.ts'
import { GUEST, type Team } from '../../support/team.ts'

const [PAY, FIND, LEADS] = [{ place: 'pay' }, { place: 'find' }, { place: 'leads' }]

/** #1 on checkout in February, with an open action, and #2 on search in May, whose cause has other words. */
const TWO_OUTAGES: CompanyPlan = {
  teams: { pay: ['checkout 99.9 calendar month'], find: ['search 99.9 calendar month'] },
  history: [
    ['/slo log checkout 2027-02-02 14:00-14:10', PAY],
    ['/slo note #1 cause: twice the workers, each with its own pool', PAY],
    ['/slo note #1 action: put a pooler in front', PAY],
    ['/slo log search 2027-05-03 14:00-14:10', { ...FIND, thread: 'T' }],
    ['/slo note #2 cause: the autoscaler went to thirty pods', FIND],
  ],
}

const repeatsIn = async (team: Team, who = LEADS) => (await team.say('/slo report this month', who)).answer.repeats

test("a team's report leads with a repeat of another team's old outage, and its open action", async () => {
  const team = await openCompany(TWO_OUTAGES)
  expect(await repeatsIn(team, FIND)).toEqual([])
  const saved = await team.say('/slo edit 2 repeats=1', LEADS)
  expect(saved.text).toMatch(/^It repeats #1\./)
  const { text, answer } = await team.say('/slo report this month', FIND)
  expect(text).toMatch(
    /^A cause came back\.\n.*#2 on search \(3 May, .*\) repeats #1 on checkout.*Finish action 1 of #1: put a/,
  )
  expect(answer.repeats).toMatchObject([{ first: 1, again: [2], actions: [{ text: 'put a pooler in front' }] }])
  await team.press(saved, 'Undo')
  expect(await repeatsIn(team)).toEqual([])
})

test('a repeat of a repeat goes back to the first, and needs no open action', async () => {
  const team = await openCompany(TWO_OUTAGES)
  await team.say('/slo action done pooler', PAY)
  await team.wait(60)
  await team.say('/slo log search 17:10-17:20', FIND)
  await team.say('/slo edit 2 repeats=1', FIND)
  await team.say('/slo edit 3 repeats 2', FIND)
  expect(await repeatsIn(team)).toEqual([{ first: 1, again: [2, 3], actions: [] }])
})

test('the card, the postmortem and "has this happened before?" have it', async () => {
  const team = await openCompany(TWO_OUTAGES)
  const thread = { ...FIND, thread: 'T' }
  await team.send({ say: 'this is a repeat of #1' }, thread)
  const card = await team.say('/slo review 2', LEADS)
  expect(card.text).toMatch(/It repeats #1 on checkout.*own pool\. 1 action is still open/)
  expect(card.answer.repeats).toBe(1)
  expect((await team.say('/slo postmortem 2', FIND)).answer.markdown).toMatch(/that it repeats\n+- #1 on checkout/)
  expect((await team.say('/slo similar', thread)).text).toMatch(/^Yes, it repeats #1/)
})

test('the same words are only a guess until somebody has said', async () => {
  const team = await openCompany(TWO_OUTAGES)
  await team.say('/slo log checkout 2027-05-04 14:00-14:10', PAY)
  await team.say('/slo note #3 cause: twice the workers, each with its own pool', PAY)
  expect((await team.say('/slo postmortem 3', PAY)).text).toContain('similar cause')
  await team.wait(24 * 60)
  await team.say('/slo log checkout 10:00-10:10', PAY)
  await team.say('/slo note #4 cause: twice the workers, each with its own pool', PAY)
  expect((await team.say('/slo report this month', PAY)).text).toContain('/slo edit 4 repeats=1')

  for (const number of [3, 4]) await team.say(`/slo edit ${number} repeats=none`, PAY)
  expect((await team.say('/slo report this month', PAY)).text).not.toContain('came back')
  expect((await team.say('/slo postmortem 3', PAY)).text).not.toContain('similar cause')
  expect((await team.say('/slo review 3', PAY)).answer.repeats).toBeNull()
})

test.each([
  ['/slo edit 2 repeats=2', /this very outage/],
  ['/slo edit 2 repeats=9', /no incident #9/],
  ['/slo edit 2 repeats=pool', /can't tell which incident/],
  ['/slo edit 1 repeats=2', /#2 began after #1/],
])('%s is refused, and changes nothing', async (line, reason) => {
  const team = await openCompany(TWO_OUTAGES)
  expect((await team.say(line, LEADS)).text).toMatch(reason)
  expect(await repeatsIn(team)).toEqual([])
})

test('it follows a join, and ends if the earlier outage is removed', async () => {
  const team = await openCompany(TWO_OUTAGES)
  await team.say('/slo log checkout 2027-02-02 14:20-14:30', PAY)
  await team.say('/slo edit 2 repeats=3', FIND)
  await team.say('/slo join 1, 3', PAY)
  expect(await repeatsIn(team)).toMatchObject([{ first: 1, again: [2] }])
  await team.say('/slo remove 1', PAY)
  expect(await repeatsIn(team)).toEqual([])
})

test("a private channel's repeat neither stops a join nor shows in it, and follows its Undo", async () => {
  const team = await openCompany({ ...TWO_OUTAGES, visibility: { secret: 'private' } })
  const secret = { place: 'secret' }
  await team.say('/slo log checkout 2027-02-02 14:20-14:30', PAY)
  await team.say('/slo edit 2 repeats=3', secret)

  const joined = await team.say('/slo join 1, 3', PAY)
  expect(joined.text).toMatch(/^Joined #3 with #1/)
  expect(JSON.stringify(joined.reply)).not.toMatch(/repeats|secret/)
  expect(await repeatsIn(team, secret)).toMatchObject([{ first: 1, again: [2] }])
  await team.press(joined, 'Undo')
  expect(await repeatsIn(team, secret)).toMatchObject([{ first: 3, again: [2] }])
})

test("what a private channel records stays there, and a guest gets nothing of another team's outage", async () => {
  const team = await openCompany({ ...TWO_OUTAGES, visibility: { secret: 'private' } })
  await team.say('/slo edit 2 repeats=1', { place: 'secret' })
  expect(await repeatsIn(team, { place: 'secret' })).toHaveLength(1)
  expect(await repeatsIn(team)).toEqual([])

  await team.say('/slo edit 2 repeats=1', FIND)
  for (const line of ['/slo report this month', '/slo review 2', '/slo postmortem 2', '/slo edit 2 repeats=1']) {
    const { reply } = await team.say(line, { ...FIND, ...GUEST })
    expect(JSON.stringify(reply), line).not.toMatch(/checkout|pool/)
  }
})

test.each([
  [['/slo log search 2027-05-04 10:00-10:20'], '30 minutes down'],
  [['/slo log search 2027-05-04 10:00-12:10 5%'], 'the same as 16.5 minutes fully down'],
  [['/slo log checkout 2027-05-03 14:00-14:20 50%'], 'the same as 15 minutes fully down'],
  [['search failed for some users yesterday 10:00 to 11:00'], 'the same as at least 10 minutes fully down'],
])("a report's summary weighs each outage by its share: %s", { tags: 'guessing' }, async (lines, weighted) => {
  const team = await openCompany(TWO_OUTAGES)
  for (const say of lines) await team.send({ say }, { ...FIND, thread: 'U' })
  expect((await team.say('/slo report this month', LEADS)).text).toContain(`, ${weighted}`)
})

test('an outage with a count of failed events weighs what that count has cost', async () => {
  const team = await openCompany(TWO_OUTAGES)
  await team.say('/slo set cart 99.9 traffic=1440000/day', PAY)
  await team.say('/slo log cart 2027-05-04 10:00-11:00 failed=2000', PAY)
  const { text, answer } = await team.say('/slo report this month', LEADS)

  expect(text).toContain(', the same as 12 minutes fully down')
  expect(answer.weightedSeconds).toBe(720)
})

test("a report's file has what its reviews have decided", async () => {
  const team = await openCompany(TWO_OUTAGES)
  await team.say('/slo note #2 decision: no deploys on Fridays', FIND)
  const { markdown } = (await team.say('/slo report this month', LEADS)).answer
  expect(markdown).toMatch(/## Decided in reviews\n+- #2 on search: no deploys on Fridays/)
})
