// Words that narrow a question, move its period or name another subject are used or asked about, and never skipped.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../support/team.ts'

const THREAD = { thread: 'T' }

async function teamWith(...days: string[]): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  for (const day of days) await team.say(`/slo log checkout 2027-${day} 10:00-10:10`, { thread: day })
  return team
}

test.each([
  ['incidents before April', '1 incident logged for checkout before 1 Apr'],
  ['/slo incidents before May', '3 incidents logged for checkout before 1 May'],
  ['how much downtime until 3 April?', '2 incidents logged for checkout before 4 Apr'],
  ['how many incidents after 20 April?', '1 incident logged for checkout since 21 Apr'],
  ['how many incidents in the first week of April?', '1 incident logged for checkout from 1 Apr to 7 Apr'],
  ['how many incidents in the last two weeks of April?', '1 incident logged for checkout from 17 Apr to 30 Apr'],
  ['how many incidents in the first half of 2027?', 'from 1 Jan to 30 Jun'],
  ['how many incidents in the week before 21 April?', 'from 14 Apr to 20 Apr'],
  ['what was our uptime in the second half of April?', 'from 16 Apr to 30 Apr'],
  ['how many incidents in early April?', 'Which days do you mean'],
  ['how many incidents this year before April?', 'Which days do you mean'],
  ["what's left after yesterday?", '23 minutes left'],
])('“%s” gets “%s”', async (question, expected) => {
  const team = await teamWith('03-20', '04-03', '04-20', '05-02')
  expect((await team.say(question, THREAD)).text).toContain(expected)
})

test.each([
  ["what's AWS's uptime?", 'I have no figures for “AWS”'],
  ['did we breach the latency SLO?', 'I have no figures for “latency”'],
  ['what did the new cluster cost?', 'I have no figures for “cluster”'],
  ['what did the outage cost?', '23% of the budget'],
  ["what's the monthly uptime?", 'Uptime is'],
])('in a review, “%s” gets “%s”', async (question, expected) => {
  const team = await teamWith('05-02')
  expect((await team.say(question, { thread: '05-02' })).text).toContain(expected)
})

test('maintenance on a bare weekday is a what-if for the next one, and stores nothing', async () => {
  const team = await teamWith()
  expect((await team.say('/nines maintenance checkout 20m sunday', THREAD)).text).toContain('20 minutes on 9 May')
  expect((await team.say('/slo incidents all')).text).toContain('No incidents')
})

test("a follow-up on another SLO doesn't start from the first one's balance", async () => {
  const team = await teamWith('05-02')
  await team.say('/slo set search 99.5 30d')
  await team.say('/budget burn checkout 2%', THREAD)
  expect((await team.say('and search at 3% errors?', THREAD)).text).toContain('a full budget lasts about 5 days')
})

test('the answer to the question for the usual traffic is saved', async () => {
  const team = await teamWith()
  await team.say('/slo log checkout 10:00-11:00 failed=5000', THREAD)
  expect((await team.say('2M a day', THREAD)).text).toContain('2,000,000 events a day')
})

test('a typed yes imports a pasted table', async () => {
  const team = await teamWith()
  await team.say('/slo import\nname,start,end\ncheckout,2027-05-01 10:00,2027-05-01 10:20', THREAD)
  expect((await team.say('yes', THREAD)).text).toContain('1 incident added')
})

test("a ticket's key never replaces an action's owner", async () => {
  const team = await teamWith('05-02')
  const review = { thread: '05-02' }
  await team.say('/slo action add rotate the keys owner=Tom', review)
  expect((await team.say('/slo line action 1 owner=OPS-412', review)).text).toContain('looks like a ticket')
  expect((await team.say('/slo line action 1 to OPS-412', review)).text).toContain('(Tom, OPS-412)')
})

test('in a review, a count of incidents is no search for similar ones', async () => {
  const team = await teamWith('04-20', '05-02')
  await team.say('cause: a cron job deleted the price cache', { thread: '05-02' })
  const { text } = await team.say('How many incidents have we had in the last 30 days?', { thread: '05-02' })
  expect(text).toContain('2 incidents logged')
})

test("a review's outage is measured against the RTO that a question names", async () => {
  const team = await teamWith('05-02')
  expect((await team.say('were we within our 5 minute RTO?', { thread: '05-02' })).text).toContain('No. It was over')
})

test("a what-if's length can be corrected, and is only logged after a Yes", async () => {
  const team = await teamWith()
  await team.say('we were down 47 minutes, SLO 99.9 over 30 days', THREAD)
  await team.say('no, it was 57', THREAD)
  const asked = await team.say('log it', THREAD)
  expect((await team.say('/slo incidents')).text).toContain('No incidents')
  expect((await team.press(asked, 'Yes')).text).toContain('Logged #1 on checkout: 57 minutes')
})
