// A question about a saved SLO gets the figure that it asks for, from that SLO's record.

import { beforeAll, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

// Today is 20 November. In 30 days checkout has spent 30 of 43.2 minutes, and in November search has spent 57 of 216.
const RECORD = [
  '/slo set checkout 99.9 30d',
  '/slo set search 99.5 calendar month',
  '/slo log checkout 2026-10-05 14:00-14:40',
  '/slo log checkout 2026-10-25 09:00-09:18',
  '/slo log checkout 2026-11-10 11:00-11:12',
  '/slo log search 2026-11-03 11:00-11:57',
].join(' || ')

const chat = openChat()
beforeAll(() => chat.say(RECORD))

test.each([
  ['/budget rate checkout 2%', /^Burn rate 20: .* the remaining 30\.6% lasts about 11 hours/],
  ['/slo checkout || 2% errors, how long until the budget is gone?', /the remaining 30\.6%/],
  ['/slo alerts search', /99\.5%/],
  ['/calc mttr checkout', /^Time to repair: mean 15 minutes/],
  [
    '/calc sla checkout october fee $20000, 10% below 99.9, 25% below 99',
    /^The credit is 10% of the bill \(2,000 of/,
  ],
  ['our SLA gives a 10% credit below 99.9%. do we owe anything for checkout in October?', /credit is 10%.*99\.87%/],
  ['/availability checkout > search', /^99\.401%/],
  ['/incidents last month', /^2 incidents logged in October/],
  ['/budget policy', /^Google's example policy/],
])('%s', { tags: 'guessing' }, async (question, answer) => {
  expect((await chat.say(`^${question}`)).text).toMatch(answer)
})

test("a running period's uptime goes by the time that has passed, and its availability by all of it", async () => {
  const { answer } = await chat.say('^/slo search')

  expect(answer.uptime).toBeCloseTo(1 - 57 / (19 * 1440 + 17 * 60), 9)
  expect(answer.availability).toBeCloseTo(1 - 57 / (30 * 1440), 9)
})

test.each([
  '/budget burn 2%',
  '/budget alerts',
  '2% errors, how long until the budget is gone?',
  'what alerts should we set?',
])('"%s" offers the SLOs', { tags: 'guessing' }, async (question) => {
  const asked = await chat.say(`^${question}`)

  expect(asked.text).toMatch(/^Which SLO do you mean\?/)
  expect((await chat.press(asked.tokenOf('search'))).answer.target).toBe(0.995)
})

test("a menu's target may be an SLO's name", async () => {
  const { answer } = await chat.send({
    call: { command: 'budget', form: 'burn', raw: { target: 'checkout', errors: '2%' } },
  })

  expect(answer.remainingRatio).toBeCloseTo(13.2 / 43.2, 6)
})

test.each(['how do we improve checkout uptime?', 'what is uptime?', 'what was the uptime of payments last month?'])(
  '"%s" gets no SLO\'s uptime',
  async (question) => {
    expect((await chat.say(`^${question}`)).text).not.toMatch(/^(?:checkout|search): 99/)
  },
)

test.each([
  "we can't afford this, api is down for 20 minutes since Monday",
  'ok so api down 50 minutes on Monday, can we deploy?',
  '50 minute api outage on Monday, need a summary',
  'I want to report 50 minutes of api downtime on Monday',
  'can you add a 50 minute outage on Monday for api?',
  'what will the 50 minute outage on Monday cost us?',
  'api down 50 minutes, a fix is coming tomorrow',
  'api down 50 minutes and we need a fix by Monday',
  '/slo maintenance overran, api down 50m sunday',
  '/slo maintenance 50m sunday, it broke api',
  '/slo maintenance api 50m sunday, ran over',
  '/slo maintenance api 50m 1 September',
  'unplanned maintenance api 50m sunday',
  'api down 50 minutes on Sunday outside the maintenance window',
  'api down 50 minutes, we will do the postmortem next week',
])('"%s" isn\'t taken for downtime that is ahead', async (said) => {
  expect((await openChat().say(`/slo set api 99.9 30d || ^${said}`)).text).not.toMatch(/if you lose|which day/)
})

test("downtime on two days ahead isn't taken for last weekend's", { tags: 'guessing' }, async () => {
  const { text } = await chat.say('^checkout will be down for 15 minutes on Saturday and for 20 minutes on Sunday')

  expect(text).toMatch(/^I can only look ahead to one day/)
})

test("a running month's credit says what it takes for granted", async () => {
  const { text } = await chat.say('^/calc sla search 10% below 99.9')

  expect(text).toContain('It only holds if nothing else happens.')
})

test('a report has its budget once', async () => {
  const { answer } = await chat.say('^/slo report checkout this month')

  expect(String(answer.markdown).match(/^\| checkout \| Met so far /gm)).toHaveLength(1)
})

test.each(['/slo set latency 99% under 300ms', 'our checkout latency SLO is 99% under 300ms'])(
  '"%s" hears what I can do, and leaves the other SLOs alone',
  { tags: 'guessing' },
  async (said) => {
    const own = openChat()
    const asked = await own.say(`/slo set checkout 99.9 || ${said}`)
    expect(asked.text).toContain('Prometheus histogram')

    await own.press(asked.tokenOf(asked.labels[0] ?? ''))
    expect((await own.say('^/slo')).answer.slos).toMatchObject([{ target: 0.999 }, { target: 0.99 }])
  },
)
