// Without a model, bad news about a figure counts until somebody answers. Good news and unclear values only get a question.

import { expect, test } from 'vitest'
import { CHECKOUT_TEAM, openCompany } from '../support/company.ts'
import { beginReview } from '../support/review.ts'
import { openTeam } from '../support/team.ts'

const IN_THREAD = { thread: 'T' }

async function withMondaysOutage() {
  const team = await beginReview(
    await openCompany(CHECKOUT_TEAM),
    ['/slo log checkout Monday 10:00-10:10'],
    IN_THREAD,
  )
  return { team, say: team.tell, deploy: async () => (await team.say('/slo deploy')).answer }
}

test.each(['make that 100 minutes', 'duration: 2 hours', 'it really went on until 11:30'])(
  '"%s" counts in the whole channel until somebody answers',
  async (said) => {
    const { team, say, deploy } = await withMondaysOutage()
    const asked = await say(said)
    expect(await deploy()).toMatchObject({ verdict: 'depends', spentSeconds: 600 })
    await team.press(asked, 'Keep it')
    expect(await deploy()).toMatchObject({ verdict: 'yes', spentSeconds: 600 })
  },
)

test('bad news builds on the bad news before it', async () => {
  const { team, say, deploy } = await withMondaysOutage()
  await say('it really went on until 10:30')
  const asked = await say('the graphs say that it began at 09:40')
  expect(await deploy()).toMatchObject({ verdict: 'depends' })
  await team.press(asked, 'Yes')
  expect(await deploy()).toMatchObject({ verdict: 'no', spentSeconds: 3000 })
})

test.each([
  'note: it was really down for 2 hours',
  'I meant 08:00',
  'there was another one at 06:00 for an hour',
  'there was a second outage',
  'it was longer than we thought',
])('"%s" gets a question', async (said) => {
  const { say } = await withMondaysOutage()
  expect((await say(said)).text).toContain('?')
})

test.each([
  'the rollback took 5 minutes',
  'we got 200 tickets',
  'no dramas',
  'actually 100% of users were affected',
  'my release is at 18:00, can it go out?',
  'cpu was at 85%',
  'actually the rollback took 45 minutes',
  'timeline: 10:05 started rolling back',
  'No, the cache was fine.',
  'Mia will raise the timeout to 2 minutes',
  'I was out from 10:00 to 12:00',
])('"%s" leaves the cost certain', async (said) => {
  const { say, deploy } = await withMondaysOutage()
  await say(said)
  expect(await deploy()).not.toHaveProperty('unconfirmed')
})

test('good news changes nothing until its Yes', async () => {
  const { team, say, deploy } = await withMondaysOutage()
  const asked = await say('the failure share was 35% rather than 100')
  expect(await deploy()).not.toHaveProperty('unconfirmed')
  expect(await deploy()).toMatchObject({ spentSeconds: 600 })
  await team.press(asked, 'Yes')
  expect(await deploy()).toMatchObject({ spentSeconds: 210 })
})

test('the share of now leaves the earlier one as it was, even if nobody has said that the outage is running', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('checkout failed for 80% of users today', IN_THREAD)
  await team.say('it began at 16:30', IN_THREAD)
  expect((await team.say('we are at 25% errors now', IN_THREAD)).text).toContain('80% of users, then 25%')
})

test('a question on the budget counts the outage of a review that has no target yet', async () => {
  const team = await openTeam()
  await team.say('yesterday our site was down 09:00-10:00 for 50% of users', IN_THREAD)
  const asked = await team.say('We promise 99.5% of uptime in 30 days. How much budget do we have left?', IN_THREAD)
  expect(asked.answer).toMatchObject({ spentSeconds: 1800 })
})

test.each([
  ['I have to correct that, the begin was already at 09:55, not 10:00', 'Corrected #1'],
  ['actually the begin was at 09:55, the pager went off late', 'Should I change #1'],
  ['I have to correct that, the begin was only at 10:05, not 10:00', 'Should I change #1'],
  ['I have to correct that, the begin was already at 08:00, not 10:00', 'Should I change #1'],
])('only a correction that adds a little to an unconfirmed outage needs no Yes: %s', async (said, reply) => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('checkout failed for 20% of requests on Monday 10:00-10:40', IN_THREAD)
  expect((await team.say(said, IN_THREAD)).text).toContain(reply)
})

test("a target beside an outage's day offers a review, where a sum would drop that day", async () => {
  const team = await openTeam()
  const say = 'We had trouble with search on Monday. Its SLO is 99.5% over 30 days.'
  const asked = await team.send({ say }, { thread: 'a' })

  expect((await team.press(asked, 'Yes')).text).toMatch(/unconfirmed: an unknown length, 3 May.*99\.5% over 30 days/s)
})

test("an answer's times are in the zone that it names before them", async () => {
  const team = await openTeam()
  const inBerlin = { thread: 'a', zone: async () => 'Europe/Berlin' }
  await team.say('/slo set checkout 99.9 30d')
  await team.press(await team.send({ say: "we need to review Monday's checkout outage" }, inBerlin), 'Yes')
  await team.send({ say: 'our graphs are in UTC: it began at 13:02 and was over at 13:40' }, inBerlin)

  expect((await team.say('/slo review', inBerlin)).answer.incidents).toMatchObject([
    { from: '2027-05-03T13:02:00Z', to: '2027-05-03T13:40:00Z' },
  ])
})
