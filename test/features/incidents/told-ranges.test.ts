import { expect, test } from 'vitest'
import { openTeam } from '../../support/team.ts'

const IN_THREAD = { thread: 'a' }

test.each([
  ['yesterday', '5 to 30 minutes', ': 30 minutes'],
  ['yesterday at 14:00', '1-2 hours', ': 2 hours'],
  ['yesterday at 14:00', 'up to 30 minutes', ': 30 minutes'],
  ['yesterday 14:00-14:30', 'between 10 and 40%', ', 40% affected'],
])('after "%s", a review takes "%s" at its high end', { tags: 'guessing' }, async (first, range, figure) => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9')
  for (const line of ["let's review the outage", first]) await team.say(line, IN_THREAD)

  expect((await team.say(range, IN_THREAD)).text).toContain(figure)
})

test.each([
  ['checkout was down yesterday for 5 to 30 minutes', ': 30 minutes'],
  [
    '# Postmortem\n## Summary\nOn 2027-05-03, 10-40% of checkout requests failed.\n## Timeline\n- 14:05 checkout errors started\n- 14:11 pager fired\n- 14:41 fully recovered',
    ': 36 minutes, 3 May 14:05 UTC, 40%',
  ],
  ['checkout failed for 10 to 40% of users yesterday 14:00-14:30', ', 40% of users'],
  ['impact: 10-40% of users\n13:00 checkout errors started\n13:10 paged\n14:00 recovered', ', 40% '],
  [
    'service,start,duration,impact\ncheckout,2027-05-01 14:02 UTC,10-20 min,5% to 40%',
    '20 minutes, 1 May 14:02 UTC, 40%',
  ],
])('%j counts at its high end', { tags: 'guessing' }, async (report, figures) => {
  expect(await firstReply(report)).toContain(figures)
})

async function firstReply(report: string, slo = 'checkout'): Promise<string> {
  const team = await openTeam()
  await team.say(`/slo set "${slo}" 99.9`)
  return (await team.say(report, IN_THREAD)).text
}

test.each([
  'checkout was down for some users yesterday 14:00-14:30',
  'checkout was down yesterday 14:00-14:30 for some users',
  'checkout was down for most users on Sunday 14:00-14:30',
  'checkout was down for many of our customers yesterday 14:00-14:30',
  'checkout was down for a few people yesterday 14:00-14:30',
  'checkout was down for EU customers yesterday 14:00-14:30',
  'checkout was down for logged-in users yesterday 14:00-14:30',
  'checkout was down in eu-west-1 yesterday 14:00-14:30',
  'log checkout 14:00-14:30 yesterday for some users',
])('"%s" is not counted for everybody', { tags: 'guessing' }, async (report) => {
  expect(await firstReply(report)).toContain('impact unknown')
})

test.each([
  ['checkout was down for all of our users yesterday 14:00-14:30', 'checkout'],
  ['checkout was down for customers yesterday 14:00-14:30', 'checkout'],
  ['checkout was down yesterday 14:00-14:30 for 30% of EU and US users', 'checkout'],
  ['checkout was down yesterday for half an hour and customers noticed', 'checkout'],
  ['checkout was down yesterday 14:00-14:30 Europe/Berlin', 'checkout'],
  ['payments eu was down yesterday 14:00-14:30', 'payments eu'],
])('"%s" has a known impact', { tags: 'guessing' }, async (report, slo) => {
  const reply = await firstReply(report, slo)

  expect(reply).toMatch(/^#1 on .* 30 minutes/)
  expect(reply).not.toContain('impact unknown')
})

test('a pasted outage of some users is not counted for everybody', { tags: 'guessing' }, async () => {
  const timeline = '13:00 checkout is down for android users\n13:10 paged\n14:00 recovered'

  expect(await firstReply(timeline)).toContain('impact unknown')
})

test.each([
  'checkout was down 20 minutes between 9 and 10',
  'checkout was down for 20 minutes between 9:00 and 10:00',
  'checkout was down for 20 minutes between 9am and 10am yesterday',
  'checkout was down yesterday between 9:00 and 10:00 for 20 minutes',
])('"%s" is one outage of that length', { tags: 'guessing' }, async (report) => {
  const reply = await firstReply(report)

  expect(reply).toMatch(
    new RegExp(`^#1 on checkout is unconfirmed: 20 minutes, ${report.includes('yesterday') ? 'yesterday' : 'today'}`),
  )
  expect(reply).not.toContain('#2')
})

test("times that don't fit a known length aren't dropped for their day", { tags: 'guessing' }, async () => {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9')
  await team.say('we had 55 minutes of downtime on checkout, how much is left?', IN_THREAD)

  expect((await team.say('checkout was down on Monday from 05:00 to 07:00', IN_THREAD)).text).toContain('2 hours')
})

test.each(['for some users', 'for EU customers', ': login broke for android users'])(
  '/slo log with "%s" and no share asks for one',
  async (words) => {
    const team = await openTeam()
    await team.say('/slo set checkout 99.9')

    const asked = await team.say(`/slo log checkout yesterday 14:00-14:30 ${words}`)

    expect((await team.say('/slo checkout')).text).toContain('nothing spent')
    expect((await team.press(asked, '50%')).text).toContain('15 spent')
  },
)

test.each([
  ['20% for some users', '6 spent'],
  ['for some users share=20%', '6 spent'],
  ['for all our users', '30 spent'],
  ['eu-west failover', '30 spent'],
  ['note="for some users"', '30 spent'],
])('/slo log with "%s" logs at once', async (words, cost) => {
  expect(await firstReply(`/slo log checkout yesterday 14:00-14:30 ${words}`)).toContain(cost)
})
