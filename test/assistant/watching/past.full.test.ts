// What `/slo watch since=` reads, what it leaves alone, and what its summary offers.

import { expect, test } from 'vitest'
import { keepNewest, MOST_PAST_MESSAGES } from '../../../src/assistant/watching/past/survey.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { APRIL, FEBRUARY, findsBoth, openNewTeam } from './past-team.ts'
import { GUEST, labelsOf, textOf } from './team.ts'

test('nothing is read before a member presses, and then each channel is told first', async () => {
  const team = await openNewTeam()
  const offer = await team.send('/slo watch since=90d')
  expect(plainReply(offer)).toMatch(/#incidents, #team and #inc-1.*stub at 127.0.0.1.*block deploys/)
  await team.press(offer, 'Read the last 90 days', { by: GUEST })
  await team.finish()
  expect(team.sent()).toBe('')

  const told: string[][] = []
  team.model.reads((request) => {
    told.push(team.posts.map(({ place }) => place))
    return findsBoth(request)
  })
  await team.order()
  await team.finish()
  await team.gate()
  await team.tickAt('05-01 12:00', '05-03 12:00')
  expect(told).toEqual([
    ['team', 'inc-1'],
    ['team', 'inc-1', 'incidents'],
  ])
  expect(team.posts).toHaveLength(4)
  expect(team.sent()).toMatch(/14:00-14:30.*10:00-10:20/s)
  expect(textOf(team.posts[0])).toMatch(/^I found 2 outages in 2 messages.*23 minutes left.*add an alert/s)
  expect(await team.ask('/slo report February')).toMatch(/1 unconfirmed incident.*record from chat begins on 31 Jan/s)
})

test.each([
  ['0', 'since=30d', 'NINES_READ_PAST_DAYS'],
  ['30', 'since=31d', 'only read the last 30 days'],
  ['90', '#random since=2026-01-01', 'only read the last 90 days'],
  ['90', 'since=banana', 'Since when?'],
  ['90', 'since=2027-06-01', 'Since when?'],
  ['90', 'since 1 April', 'since 1 Apr in'],
])('with %s days allowed, "%s" says "%s"', async (days, words, answer) => {
  const team = await openNewTeam({ env: { NINES_READ_PAST_DAYS: days } })
  expect(await team.ask(`/slo watch ${words}`)).toContain(answer)
  expect(team.posts).toEqual([])
})

test("an offer doesn't cover a channel that it hasn't named", async () => {
  const team = await openNewTeam()
  const offer = await team.send('/slo watch since=90d')
  await team.send('/slo watch #random')
  expect(plainReply(await team.press(offer, /^Read/))).toMatch(/^I can read.*#random/)
})

test.each([{ isArchived: true }, { isShared: true }, { isPrivate: true }] as const)(
  'a channel with %o is named and left out',
  async (facts) => {
    const team = await openNewTeam()
    team.facts['inc-1'] = facts
    await team.order()
    await team.finish()
    expect(team.sent()).not.toContain(FEBRUARY)
    expect(textOf(team.posts[0])).toMatch(/found 1 outage.*can't read #inc-1.*\/slo import/s)
    expect(await team.ask('/slo report April')).toContain('It has gaps')
  },
)

test("a channel that can't be told isn't read", async () => {
  const team = await openNewTeam()
  await team.order()
  const replica = await team.openReplica((work) => {
    team.state.mayPost = team.posts.length < 1
    return work()
  })
  await replica.tick()
  expect(team.sent()).toBe('')
  expect(textOf(team.posts[0])).toMatch(/#inc-1, .*\(I couldn't post my notice there\)/)
})

test('guests, stops and people who have deleted their data stay out', async () => {
  const team = await openNewTeam()
  team.write('03-01 10:00', 'a zebra', { by: GUEST })
  team.write('03-01 11:00', 'an okapi', { by: 'U5' })
  team.setClock('05-01 09:20')
  await team.send('/nines privacy delete', { by: 'U5' })
  await team.send('/slo watch off #incidents')
  team.write('05-01 09:30', 'a quagga', { place: 'incidents' })
  team.setClock('05-01 09:40')
  await team.send('/slo watch #incidents')
  await team.order()
  await team.finish()
  expect(team.sent()).toContain(APRIL)
  expect(team.sent()).not.toMatch(/zebra|okapi|quagga/)
  expect(await team.ask('/slo report May')).toContain('watching was stopped')
})

test('a logged outage keeps its figures, and only loses the added lines again', async () => {
  const team = await openNewTeam()
  await team.send('/slo log checkout 2027-04-20 10:00-10:10 50%')
  const before = await team.ask('/slo checkout')
  await team.order()
  await team.finish()
  expect(await team.ask('/slo checkout')).toBe(before)
  expect(await team.record()).toContain('add an alert')
  await team.press(
    await team.press(team.posts.findLast((post) => textOf(post).startsWith('I found'))?.reply, /^Remove/),
    'Yes',
  )
  expect(await team.record()).not.toContain('add an alert')
})

test.each([false, true])('what later talk has told stays, also if it was dismissed: %s', async (isDismissed) => {
  const team = await openNewTeam()
  team.model.reads(finds({ outages: [{ phases: '2027-04-20 10:00-10:05 100%', title: 'Short blip' }] }), findsBoth)
  await team.say('05-01 09:11', 'the short blip on 20 April was 10:00-10:05')
  const [card] = await team.tickAt('05-01 09:50')
  if (isDismissed) await team.press(card?.reply, "Don't count it")
  const before = await team.ask('/slo checkout')
  await team.order('30d')
  await team.finish()
  expect(team.sent()).toContain(APRIL)
  expect(await team.ask('/slo checkout')).toBe(before)
  expect(await team.record()).not.toContain('Certificate expired')
})

test('a later part closes an action of an earlier one', async () => {
  const team = await openNewTeam()
  team.chatter()
  team.write('04-25 10:00', 'the renewal is automated now')
  const done = {
    kind: 'action',
    was: 'automate the renewal',
    text: 'automate the renewal',
    state: 'done',
    from: 'automated now',
  }
  team.model.reads(findsBoth, finds({ lines: [done] }))
  await team.order()
  await team.finish()
  expect(await team.record()).toMatch(/Certificate expired.*no open actions/s)
})

test('one press closes the old actions, one removes all, and it can be read again', async () => {
  const team = await openNewTeam()
  await team.order()
  await team.finish()
  await team.press(team.posts[0]?.reply, 'Close 1 action older than 30 days')
  expect(await team.ask('/slo actions')).toMatch(/^(?!.*renewal).*add an alert/s)
  expect(plainReply(await team.press(await team.press(team.posts[0]?.reply, /^Remove/), 'Yes'))).toContain(
    'deleted 2',
  )
  await team.finish()
  expect((await team.kept()) + textOf(team.posts[0])).not.toMatch(/certificate/i)
  await team.order('90d', '05-01 12:00')
  await team.finish()
  expect(await team.record()).toMatch(/^2 unconfirmed incidents .*50 minutes down.*2 (open )?actions/s)
})

test('reading the past again reopens no action that somebody has closed', async () => {
  const team = await openNewTeam()
  await team.order('85d')
  await team.finish()
  await team.press(team.posts[0]?.reply, 'Close 1 action older than 30 days')
  const open = {
    kind: 'action',
    was: 'automate the renewal',
    text: 'automate the renewal',
    state: 'open',
    from: FEBRUARY,
  }
  team.model.reads(finds({ lines: [open] }))
  await team.order('90d', '05-01 12:00')
  await team.finish()

  expect(await team.ask('/slo actions')).toMatch(/^(?!.*renewal).*add an alert/s)
})

test("the summary asks for the size that decides today's budget", async () => {
  const team = await openNewTeam()
  team.write('04-22 12:00', 'checkout had errors 09:00-11:00')
  const found = finds({ outages: [{ phases: '2027-04-22 09:00-11:00 ?', from: 'had errors' }] })
  team.model.reads((request) => (request.includes('had errors') ? found(request) : {}))
  await team.order()
  await team.finish()
  expect(textOf(team.posts[0])).toMatch(/Today's budget depends on what follows.*#1 on checkout: 2 hours, 22 Apr/s)
  expect(labelsOf(team.posts[0]?.reply)).toContain('Log #1…')
  expect((await team.press(team.posts[0]?.reply, 'Log #1…')).blocks[0]?.kind).toBe('form')
})

test('past the limit, the newest messages are kept', () => {
  const stubs = Array.from({ length: MOST_PAST_MESSAGES + 5 }, (_, at) => ({ thread: '', at, size: 1 })).reverse()
  const survey = { todo: [], stubs, startsAt: 0 }
  keepNewest(survey)
  expect([survey.startsAt, survey.stubs[0]?.at, survey.stubs.length]).toEqual([5, 5, MOST_PAST_MESSAGES])
})
