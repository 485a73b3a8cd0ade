// /slo and /slo show, through the bot.

import { expect, test } from 'vitest'
import { GUEST, openTeam, type Team } from '../../support/team.ts'

async function withCheckout(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d shared')
  return team
}

test('a period before the SLO gets no figure', async () => {
  const { say } = await withCheckout()
  const { text, answer } = await say('/slo checkout March')
  expect(text).toContain('I have no record in March 2027')
  expect(text).not.toMatch(/%|left/)
  expect(answer.met).toBeNull()
})

test('it says when budget comes back, and when an overspent SLO is met again', async () => {
  const { say } = await withCheckout()
  await say('/slo log checkout 2027-04-20 10:00-10:10')
  expect((await say('/slo checkout')).text).toContain('You get 10 minutes back on 20 May.')
  await say('/slo log checkout 2027-05-02 10:00-10:50')
  expect((await say('/slo checkout')).text).toContain("You're back within the SLO on 1 Jun")
})

test('it says when a running outage uses the budget up', async () => {
  const { say } = await withCheckout()
  await say('/slo log checkout since 16:50 50%')
  expect((await say('/slo checkout')).text).toContain('runs out at about 18:16')
})

test("who decided, and why, is for those who may read the SLO's channel", async () => {
  const { say } = await withCheckout()
  await say('/slo log checkout 14:00-14:10')
  await say('/slo exclude 1 the CDN')
  await say('/slo override checkout 2h a hotfix')
  expect((await say('/slo')).text).toMatch(/#1 was excluded by .*the CDN.*override until 19:00.*a hotfix/)
  expect((await say('/slo checkout', { place: 'other' })).text).toContain('a hotfix')
  await say('/slo set checkout shared=open')
  await say('/slo share off')
  const { text } = await say('/slo checkout', { place: 'other' })
  expect(text).toMatch(/#1 was excluded\. There's an override until 19:00/)
  expect(text).not.toMatch(/Mia|CDN|hotfix/)
})

test("a guest's report gives no figure", async () => {
  const { say } = await withCheckout()
  await say('/slo tell name=checkout when=14:00-15:00', { ...GUEST, thread: 't' })
  expect((await say('/slo checkout figure=used', { thread: 't' })).text).toMatch(
    /^I can't tell yet.*leaves out the unconfirmed #1/,
  )
  expect((await say('/slo measure what=met', { thread: 't' })).text).toMatch(/^That depends/)
})

test('it leaves out the incidents that are named, and refuses one that it lacks', async () => {
  const { say } = await withCheckout()
  await say('/slo log checkout 2027-05-02 10:00-10:10')
  await say('/slo log checkout 2027-05-03 10:00-10:20')
  expect((await say('/slo checkout without="3 May"')).answer).toMatchObject({ spentSeconds: 600, hypothetical: true })
  expect((await say('/slo checkout without="1, 9"')).answer.type).toBe('refusal')
})
