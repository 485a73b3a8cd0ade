// Without a model, a sentence is only stored if it says that a named service has failed, and when.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../support/team.ts'

/** Resolves to the number of outages that checkout's team has after these messages in one thread. */
async function storedAfter(said: readonly string[], where: Parameters<Team['say']>[1] = {}) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo set search 99.9 30d', { place: 'finders' })
  for (const say of said) await team.send({ say }, { thread: 'T', ...where })
  return (await team.say('/slo deploy checkout')).answer.unconfirmed?.count ?? 0
}

test.each([
  'the checkout tests were failing from 10:00 to 11:00',
  'checkout staging was down for 2 hours',
  'I was debugging checkout errors for 2 hours',
  'SEV1 means checkout is down for more than 10 minutes',
  'we page when checkout is down for 5 minutes',
  'the deploy of checkout failed at 14:00, retrying',
  "we couldn't deploy checkout for 2 hours because of the freeze",
  'checkout had an incident review at 14:00',
  'checkout error rate has been zero since 9:00',
  'last year checkout was down for 3 hours',
  'Slack was down from 10:00 to 12:00',
  'the build broke at 18:00',
  'checkout had problems yesterday',
  "I don't think checkout was down for 2 hours",
  'for example, checkout was down for 2 hours',
  'Shopify checkout was down for 3 hours today',
  'checkout was down on my laptop for 2 hours',
  'checkout traffic was down for 2 hours',
  'checkout was down 14:00-15:00. False alarm, sorry',
  'the checkout timeout is 5 minutes',
  "we should do a retro on Monday's incident",
])('“%s” stores nothing', async (said) => {
  expect(await storedAfter([said])).toBe(0)
})

test.each([
  'the checkout API returned 503s between 13:00 and 14:30',
  "checkout wasn't working from 13:00 to 15:00",
  'we saw errors on checkout between 13:00 and 15:00',
  '30% of checkout requests failed from 12:00 to 15:00',
  'fyi checkout was down today 13:00-15:00 after a bad deploy, so nobody could pay',
  'checkout and search were down from 13:00 to 15:00',
  'a bad deploy took checkout down from 13:00 to 14:30',
  "people couldn't open checkout from 9:00 to 11:00",
])("“%s” is stored, also from another team's channel", async (said) => {
  expect(await storedAfter([said])).toBe(1)
  expect(await storedAfter([said], { place: 'finders' })).toBe(1)
})

test.each([
  ['the database was down from 12:00 to 14:00', 1],
  ['we were down from 12:00 to 14:00', 1],
  ['I was down with a cold from 12:00 to 14:00', 0],
  ['GitHub was down from 12:00 to 14:00', 0],
  ['billing was down from 12:00 to 14:00', 0],
  ['GitHub had an outage. It was down from 12:00 to 14:00', 0],
  ['search was down 12:00-14:00, checkout was not affected', 0],
  ['in 2019 the site was down for 5 hours', 0],
])('an incident channel needs no name: %s', async (said, count) => {
  expect(await storedAfter([said], { place: 'incidents' })).toBe(count)
})

async function openLogged(figures: string): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set name=checkout target=99.9 window=30d traffic="1M a day"')
  await team.send({ say: `/slo log checkout ${figures}` }, { thread: 'T' })
  return team
}

const verdictIn = async (team: Team, thread: string) =>
  (await team.send({ say: '/slo deploy checkout' }, { thread })).answer.verdict

test.each([
  'the postmortem took 2 hours',
  'Ada was debugging from 14:00 to 16:30',
  'in March it was down for 2 hours',
  'it could have been down for 2 hours',
  'it lasted longer than that',
])('in a review, “%s” only holds that thread, until the figures change', async (say) => {
  const team = await openLogged('14:00-14:10')
  await team.send({ say }, { thread: 'T' })

  expect([await verdictIn(team, 'T'), await verdictIn(team, 'other')]).toEqual(['depends', 'yes'])
  await team.say('/slo edit 1 end=14:12')
  expect(await verdictIn(team, 'T')).toBe('yes')
})

test.each([
  ['checkout was down 12:00-12:10, 90000 requests failed', 'other', 'depends'],
  ['checkout was down 14:00-14:10, 90000 requests failed', 'other', 'depends'],
  ['90000 requests failed', 'T', 'depends'],
  ['checkout was down 11:00-13:00, 3 payments failed', 'other', 'depends'],
  ['50 requests failed', 'T', 'yes'],
])('a count of failed requests is used: %s', async (say, thread, verdict) => {
  const team = await openLogged('14:00-16:00 failed=100')
  await team.send({ say }, { thread })

  expect(await verdictIn(team, 'third')).toBe(verdict)
})

test("a guest's relapse counts on the SLO that they can't see", async () => {
  const said = ['checkout was down today 09:00-09:05', 'and again from 12:00 to 14:00']

  expect(await storedAfter(said, { place: 'support', ...GUEST })).toBe(2)
})

test('a stated range counts at its high end', async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  const { text } = await team.send(
    { say: 'checkout failed for 20-30% of users for 10 to 20 minutes today' },
    { thread: 'T' },
  )

  expect(text).toContain('20 minutes, today, 30% of users')
})
