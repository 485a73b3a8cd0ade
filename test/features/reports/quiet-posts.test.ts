// A post that nobody has asked for is only as long as its news.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

const DAY = 24 * 60
const LEADS = { place: 'leads' }

async function teamWithPosts(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  await team.say('/slo log 2027-04-20 10:00-10:05')
  for (const who of [{}, LEADS]) await team.say('/slo weekly thu 17:00', who)
  return team
}

async function nextWeek(team: Team) {
  await team.wait(7 * DAY)
  const postIn = (place: string) => team.posts.findLast((it) => it.place === place && it.answer.type === 'slo-review')
  return { own: postIn('team')?.text, leads: postIn('leads')?.text }
}

test('a week without news gets one line', async () => {
  const team = await teamWithPosts()
  await team.say('/slo note #1 action: add a pooler owner=Ben due=2027-06-30')
  expect((await nextWeek(team)).own).toBe(
    'Error budgets this week: no outage counted, and checkout has 38 minutes left.',
  )
})

test.each([
  ['an outage', '/slo log 16:00-16:01', 'In the last 7 days: #2'],
  ['an owed postmortem', '/slo edit 1 severity=SEV1', '1 postmortem is owed'],
  ['too little for a deploy', '/slo policy min=95', 'that a deploy needs'],
])('%s is news', async (_, line, news) => {
  const team = await teamWithPosts()
  await team.say('/slo weekly fri 17:00')
  await team.say(line)
  await team.wait(DAY)
  expect(team.posts.findLast(({ answer }) => answer.type === 'slo-review')?.text).toContain(news)
})

test('a team hears of an overdue action at once, and the leads after two weeks', async () => {
  const team = await teamWithPosts()
  await team.say('/slo note #1 action: add a pooler owner=Ben due=2027-05-12')
  const weeks = [await nextWeek(team), await nextWeek(team), await nextWeek(team)]
  expect(weeks.map(({ own }) => own?.includes('add a pooler'))).toEqual([true, true, true])
  expect(weeks.map(({ leads }) => leads?.includes('add a pooler'))).toEqual([false, false, true])
})

test.each([
  [0, [], /Reliability report/],
  [21, [], /^My record only begins on 27 May, so I'm skipping the report on May 2027\.\s*$/],
  [21, ['/slo log 10:00-11:00'], /Missed: checkout/],
])('the monthly post on an SLO that was saved %i days later, after %j', async (days, lines, expected) => {
  const team = await openTeam()
  await team.wait(days * DAY)
  for (const line of ['/slo set checkout 99.9 30d', '/slo monthly on', ...lines]) await team.say(line)
  await team.wait((26 - days) * DAY)
  expect(team.posts.find(({ answer }) => answer.type.startsWith('slo-re'))?.text).toMatch(expected)
})
