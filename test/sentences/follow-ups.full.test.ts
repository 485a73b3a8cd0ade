// A follow-up is about what was last shown, and an offer stays with its review.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const SAVED = '/slo set api 99.9'
const HISTORY = [
  SAVED,
  '/slo log api 3 Nov 10:00-10:25 || cause: a stale DNS record || fix: flushed the resolver || action: lower the TTL',
  '^/slo log api 8 Nov 14:00-14:04 || cause: a full queue || action: shed load',
  '^/slo log api 11 Nov 09:00-09:08 || cause: a bad flag || action: review flags',
].join(' || ')

test.each([
  ['have we had DNS problems before? || when was that?', '3 Nov'],
  [
    '/slo log api 09:00-09:30 DNS errors || have we seen this before? || how long did it last?',
    '#4 on api: 30 minutes',
  ],
  ['I was on vacation for 10 days, any downtime?', '1 incident logged for api in the last 10 days'],
])('%s', async (messages, words) => {
  expect((await played(`${HISTORY} || ^${messages}`)).reply.text).toContain(words)
})

test.each([
  ["it wasn't fully down", 4],
  ['cpu was more like 90%', 4],
])('the share after "%s"', async (message, minutes) => {
  for (const report of ['api was down 09:10-09:30 for 20% of users', '/slo log api 09:10-09:30 20%']) {
    const { reply } = await played(`${SAVED} || ${report} || ${message} || how much budget is left?`)
    expect(reply.answer.spentSeconds).toBe(60 * minutes)
  }
})

test.each([
  ['what if it had been 40 minutes? || how much budget is left?', '23 minutes left'],
  ['what if the slo was 99.99? || how much is left?', '23 minutes left'],
  ['what if it had been 40 minutes? || how much is left then?', '40 down'],
])('without a saved SLO: %s', async (messages, words) => {
  expect((await played(`we were down 20 minutes, slo 99.9 || ${messages}`)).reply.text).toContain(words)
})

test.each(['', `${SAVED} || `])('a length that picks incidents is no outage: %s', async (before) => {
  const { reply } = await played(`${before}How many outages lasted over an hour in 2023?`)

  expect(reply.text).toMatch(/^No incidents logged lasting over an hour|^Nothing is logged/)
})

const CAUSE = 'cause: the zebra cache filled up || fix: flushed the okapi queue'
const [LOGGED_ELSEWHERE, _TOLD_ELSEWHERE] = [
  `${SAVED} || /slo log api yesterday 09:02-09:52 || ${CAUSE}`,
  `/slo tell name=shop when="yesterday 09:02-09:52" || ${CAUSE}`,
]

test.each([[LOGGED_ELSEWHERE, '/slo incidents || why?', 'zebra']])(
  "another thread's incident is followed up: %s || %s",
  async (before, messages, words) => {
    expect((await played(`${before} || ^${messages}`)).reply.text).toContain(words)
  },
)
