// Words of a typed command that change its figure are used or asked about, and never dropped.

import { expect, test } from 'vitest'
import { openTeam } from '../../../support/team.ts'

test.each([
  ['/budget 99.9 30d 5m per day', 'per day'],
  ['/budget 99.9 30d 5m/day', 'per day'],
  ['/budget 99.9 30d 5m daily', 'daily'],
  ['/budget 99.9 30d down 5m every monday', 'every monday'],
  ['/budget 99.9 30d 47m except weekends', 'except weekends'],
  ['/budget 99.9 30d not 47m', 'not 47m'],
  ['/budget 99.9 30d 719.5h up', '719.5h up'],
  ['/availability 10m a week for a year', 'per week'],
  ['/budget 99.9 30d available 718h', 'available 718h'],
  ['/availability uptime 47m in 30d', 'uptime 47m'],
  ['/calc sla-credit 5% per day after the first day, down 3 days', 'after the first day'],
  ['/calc sla-credit 5% per day up to the third day, down 5 days', 'up to the third day'],
])('“%s” gets no figure without “%s”', async (line, words) => {
  const { answer, text } = await (await openTeam()).say(line)

  expect(answer.type).toBe('refusal')
  expect(text).toContain(`“${words}”`)
})

test.each([
  '/availability 5m per day',
  '/availability 10m a week',
  '/budget 99.9 30d 43m per month',
  '/budget 99.9% uptime 47m',
  '/budget 99.9 30d 2M requests per day',
  '/budget 60% used after 10 days',
  '/calc sla-credit 5% per day, down 3 days',
  '/calc sla-credit 50m monthly bill 4000',
  '/calc durability 5 replicas 1% per year 30m rebuild',
  '/calc data-loss daily backup takes 10m rpo 1h',
])('“%s” has a place for its words', async (line) => {
  const { text } = await (await openTeam()).say(line)

  expect(text).not.toContain('fits in')
})

test.each(['5m every day last week', '5m per day'])('an outage of “%s” is not logged once, unasked', async (when) => {
  const team = await openTeam()
  await team.say('/slo set portal 99.9 30d')

  expect((await team.say(`/slo log portal ${when}`)).answer.type).toBe('refusal')
  expect((await team.say('/slo show portal')).answer.spentSeconds).toBe(0)
})

test.each(['available 718h', '718h available', 'uptime 718h', 'up for 718h', 'not available 2h', 'unavailable 2h'])(
  '“%s” in 30 days is two hours down',
  async (words) => {
    const { answer } = await (await openTeam()).say(`/availability ${words} in 30d`)

    expect(answer.downSeconds).toBe(7200)
  },
)

test('beside an unknown word, a length that fills most of the window may be the time up', async () => {
  const { say, press } = await openTeam()
  const asked = await say('/availability healthy 718h in 30d')

  expect((await press(asked, 'Up')).answer.downSeconds).toBe(2 * 3600)
  expect((await press(asked, 'Down')).answer.downSeconds).toBe(718 * 3600)
})
