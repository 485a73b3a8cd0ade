import { expect, test } from 'vitest'
import { type CompanyPlan, openCompany } from '../../support/company.ts'
import type { Team } from '../../support/team.ts'

const LEADS = { place: 'leads', manager: true }
const CHECKOUT = { place: 'checkout' }
const DELIVERY = { place: 'delivery' }

/** Two teams have each logged the same outage. */
const SAME_OUTAGE: CompanyPlan = {
  teams: { checkout: ['checkout 99.9 30d'], delivery: ['delivery 99 30d'] },
  history: [
    ['/slo log checkout 2027-05-03 10:00-10:50', CHECKOUT],
    ['/slo log delivery 2027-05-03 10:10-10:40', DELIVERY],
  ],
}

async function weeklyPostIn(team: Team, who: { place: string }, weeks = 1): Promise<string> {
  await team.say('/slo weekly mon 09:00', who)
  await team.wait((7 * weeks - 4) * 24 * 60 + 16 * 60)
  return team.posts.findLast(({ place, text }) => place === who.place && text.includes('this week'))?.text ?? ''
}

test('a report says that it counts overlapping outages apart, and joins them in one press', async () => {
  const team = await openCompany(SAME_OUTAGE)
  const apart = await team.say('/slo report', LEADS)

  expect(apart.answer.markdown).toContain('overlap in time but have separate reviews, so they count as 2 incidents')
  expect(apart.answer.markdown).toContain('The total counts overlapping time once')

  await team.press(apart, 'Join them')
  const { answer, buttons } = await team.say('/slo report', LEADS)

  expect(answer.count).toBe(1)
  expect(answer.markdown).toContain('were one outage, which counts once')
  expect(buttons.map(({ label }) => label)).not.toContain('Join them')
})

test("outages at different times get no such words, and a table has no column that's empty", async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.say('/slo log checkout 2027-05-03 10:50-11:00', { ...CHECKOUT, thread: 'later' })

  expect((await team.say('/slo report', CHECKOUT)).answer.markdown).not.toMatch(/overlap|Severity/)
})

test('its decisions have an exclusion that has ended since', async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.press(await team.say('/slo exclude 1 it was the CDN', CHECKOUT), 'Yes')
  await team.wait(7 * 24 * 60)
  await team.say('/slo include 1', CHECKOUT)

  expect((await team.say('/slo report', LEADS)).answer.markdown).toMatch(/excluded .*the CDN.* stopped excluding/)
})

test("a repeat has its own cause beside the first outage's", async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.say('/slo note cause: the pool ran dry incident=1', CHECKOUT)
  await team.say('/slo log checkout 2027-05-05 10:00-10:05', CHECKOUT)
  await team.say('/slo note cause: a leak took all connections incident=3', CHECKOUT)
  await team.say('/slo edit 3 repeats=1', CHECKOUT)

  expect((await team.say('/slo report', CHECKOUT)).text).toMatch(
    /pool ran dry.*leak took all connections.* repeats #1/,
  )
})

test("a review of two teams is both teams', in what's owed, in lists and once it's published", async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.say('/slo join 1, 2', LEADS)
  await team.say('/slo action add retry the deliveries incident=2', LEADS)

  expect((await team.say('/slo actions', LEADS)).text).toContain('#1 on checkout and #2 on delivery, action 1')
  expect(await weeklyPostIn(team, DELIVERY)).toMatch(/#2 on delivery and #1 on checkout, 3 May: .* budget for #1/)

  await team.press(await team.say('/slo publish 1', LEADS), 'Yes')

  expect((await team.say('/slo report', LEADS)).answer.markdown).toMatch(
    /Published: .*1 on checkout with .*2 on delivery/,
  )
})

test("the weekly post says when the policy's minimum is left again, and which days had no outage", async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.say('/slo policy min=10 teams=all', LEADS)
  const post = await weeklyPostIn(team, CHECKOUT, 2)

  expect(post).toContain('You have the 10% that a deploy needs again on 2 Jun.')
  expect(post).not.toContain('No outage counted.')
})

test('the weekly post still has an overdue action after its last reminder', async () => {
  const team = await openCompany(SAME_OUTAGE)
  await team.say('/slo action add retry the deliveries, owner Raj, due 2027-05-07 incident=2', LEADS)

  expect(await weeklyPostIn(team, DELIVERY, 8)).toMatch(/1 is overdue[\s\S]*retry the deliveries/)
})
