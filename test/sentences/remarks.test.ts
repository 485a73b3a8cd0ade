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
  "we should do a retro on Monday's incident",
])('“%s” stores nothing', async (said) => {
  expect(await storedAfter([said])).toBe(0)
})

test.each([
  'the checkout API returned 503s between 13:00 and 14:30',
  "checkout wasn't working from 13:00 to 15:00",
  'we saw errors on checkout between 13:00 and 15:00',
  '30% of checkout requests failed from 12:00 to 15:00',
  'a bad deploy took checkout down from 13:00 to 14:30',
  "people couldn't open checkout from 9:00 to 11:00",
])("“%s” is stored, also from another team's channel", async (said) => {
  expect(await storedAfter([said])).toBe(1)
  expect(await storedAfter([said], { place: 'finders' })).toBe(1)
})

test.each([
  ['the database was down from 12:00 to 14:00', 1],
  ['I was down with a cold from 12:00 to 14:00', 0],
])('an incident channel needs no name: %s', async (said, count) => {
  expect(await storedAfter([said], { place: 'incidents' })).toBe(count)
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
