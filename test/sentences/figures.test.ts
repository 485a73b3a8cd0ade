// Without a model, a day, a time or a share that people tell is used, or Nines asks about it.

import { expect, test } from 'vitest'
import { GUEST, openTeam } from '../support/team.ts'

const T = { thread: 'T' }
const LOGGED = '/slo log checkout 09:00-12:00 35%'
const IN_PHASES = [LOGGED, '10% until 09:20, then 50%', 'yes']
const NO_SHARE = 'checkout had errors yesterday 09:00-09:30'
const OVERNIGHT =
  "Catching up on the incident from Sunday night. Checkout broke at 23:40 and wasn't fixed until 00:20 Monday morning"

async function lastReply(said: readonly string[], who = {}) {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  for (const say of said.slice(0, -1)) await team.send({ say }, T)
  return team.send({ say: said.at(-1) ?? '' }, { ...T, ...who })
}

test.each([
  [['we had a bad one yesterday, checkout was down from 11am for 40 minutes'], 'yesterday 11:00'],
  [['we deployed yesterday, checkout was down 9:00-9:30'], 'Which day was that?'],
  [['checkout was down on good friday 14:00 to 14:30'], "I've kept nothing"],
  [['search was down for 10 minutes today'], 'Did something have an outage?'],
  [['6 hours of downtime per year is how many nines'], '99.9315% available'],
  [['Had a 12 minute outage on checkout this morning', '12 was a guess, logs say 17'], '17 minutes'],
  [[LOGGED, 'those times are CET'], "I've changed nothing"],
  [[LOGGED, 'it was yesterday, not today'], 'Should I change #1'],
  [[LOGGED, 'the 35% was from the wrong graph, the real number is 45%'], 'impact 35% → 45%'],
  [[LOGGED, '2 hours of that were planned'], "I've changed nothing"],
  [[LOGGED, 'it failed again from 12:30 to 12:40'], '2 phases'],
  [[LOGGED, 'a bad migration dropped a column that the old pods still read'], 'cause 1'],
  [['checkout is throwing errors right now', "ok we're back, errors at zero"], 'Did checkout have an outage?'],
  [[NO_SHARE, 'roughly 1 in 10 requests failed'], 'Updated #1'],
  [[LOGGED, 'can we afford 10 minutes of downtime next week?', 'ok do the postmortem'], 'Postmortem'],
  [[NO_SHARE, '100% until 09:10, then 10%'], '100%, then 10%'],
  [[LOGGED, 'one fix to the timeline: errors were back to baseline at 12:03, I misread it'], 'end 12:00 → 12:03'],
  [[LOGGED, 'the first errors showed up at 09:03'], 'start 09:00 → 09:03'],
  [[LOGGED, 'errors spiked at 09:40'], 'timeline 1'],
  [[LOGGED, 'Raj will add a soak test to the release pipeline, due May 14'], 'action 1'],
  [[LOGGED, 'it ended at 12:05, Raj will add a test'], 'end 12:00 → 12:05'],
  [[NO_SHARE, 'it finished 9h25, not 9h30'], 'end 09:30 → 09:25'],
  [[LOGGED, '2,400 of 20,000 requests failed in that window, so 12%'], 'impact 35% → 12%'],
  [
    ['checkout broke yesterday. It began around 08:40 and lasted about 45 minutes, nobody could pay at all.'],
    '45 spent',
  ],
  [[NO_SHARE, '10% for the first 20 minutes and then a full outage for 12'], '32 minutes in 2 phases'],
  [[NO_SHARE, '10% for the first 20 minutes and then a full outage'], '10%, then 100%'],
  [[...IN_PHASES, 'the first part was more like 15%'], '15%, then 50%'],
  [[...IN_PHASES, '60%, not 50%'], '10%, then 60%'],
  [[LOGGED, 'paged 09:15, acked 09:17', 'time to detect?'], '15 minutes'],
  [
    [LOGGED, 'Hana already fixed NTP last week. Still to do: clock skew monitoring, Felix is taking that.'],
    'note 1: Hana',
  ],
  [[LOGGED, 'it was more like 12%', '12%'], 'impact 35% → 12%'],
  [[OVERNIGHT], 'Which day was that?'],
  [['got paged last night. checkout hard down 02:05 to 02:31'], 'today 02:05'],
  [['got paged last night. checkout hard down 22:05 to 22:31'], 'yesterday 22:05'],
  [[NO_SHARE, 'so fully down until 09:10, then 20% failing until 09:30'], '100%, then 20%'],
  [[NO_SHARE, 'fully down until 09:10 and 20% failing until 09:30'], "I've changed nothing"],
  [['checkout failed from 13:00, 10% for 20 minutes, then full for 12'], '32 minutes in 2 phases'],
  [['checkout was down 13:00-13:30, 10% at first, then everybody'], 'impact unknown'],
  [['checkout was down 13:00-13:30 for 10% of users, the disk was full'], '10% of users'],
  [[LOGGED, 'Should we be holding off on releases for now?'], 'Freeze releases'],
])('%j gets “%s”', async (said, expected) => {
  expect((await lastReply(said)).text).toContain(expected)
})

test("a guest's answer fills in nothing by itself", async () => {
  expect((await lastReply([NO_SHARE, 'roughly 1 in 10 requests failed'], GUEST)).text).not.toContain('Updated')
})

test("a release's day isn't the outage's", async () => {
  const { text } = await lastReply([LOGGED, 'We have a big release planned for Monday, can it go ahead?'])
  expect(text).not.toContain('Should I change')
})

test('a length in small talk moves no end', async () => {
  expect((await lastReply([LOGGED, 'brb 5 min'])).text).not.toContain('Should I change')
})
