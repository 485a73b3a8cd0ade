// A follow-up is about what was last shown, and an offer stays with its review.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const SAVED = '/slo set api 99.9'
const HISTORY = [
  SAVED,
  '/slo log api 3 Nov 10:00-10:25 || cause: a stale DNS record || fix: flushed the resolver || action: lower the TTL',
  '^/slo log api 8 Nov 14:00-14:04 || cause: a full queue || action: shed load',
  '^/slo log api 11 Nov 09:00-09:08 || cause: a bad flag || action: review flags',
].join(' || ')

test.each([
  ['what was our longest incident? || what caused it?', 'stale DNS'],
  ['what was our shortest incident? || what was the root cause?', 'full queue'],
  ['what was our last outage? || tell me more', 'bad flag'],
  ['have we had DNS problems before? || how did we fix it?', 'flushed the resolver'],
  ['have we had DNS problems before? || when was that?', '3 Nov'],
  ['/nines search queue || how long did it last?', '4 minutes, from'],
  ['/slo review 3 || what was our longest incident? || what caused it? || how long did it last?', '25 minutes, from'],
  ['/slo log api 09:00-09:30 DNS errors || have we seen this before? || how long did it last?', '30 minutes, from'],
  ['/slo incidents || what caused the first one? || details on the last one', 'bad flag'],
  ['which actions are open? || the second one is done || yes', 'is done: shed load'],
  ['/slo actions || close the first one || yes || give the last one to Sam', '“review flags” (Sam)'],
  ['I was on vacation for 10 days, any downtime?', 'One incident logged for api in the last 10 days'],
])('%s', async (messages, words) => {
  expect((await played(`${HISTORY} || ^${messages}`)).reply.text).toContain(words)
})

test('an offer stays with its review when the thread turns to another', async () => {
  const { chat, press } = await played(`${HISTORY} || ^/slo review 1 || Sam should write a runbook for this`)

  expect((await chat.say('/slo review 2 || write the postmortem')).text).not.toContain('confirmed')
  await press('Action')
  expect((await chat.say('/slo actions incident=all')).text).toContain('#1, action 2: write a runbook')
})

test.each([
  ['it was more like 40%', 8],
  ['turns out it was more like 40%', 8],
  ['actually it was fully down', 20],
  ['actually everyone was affected', 20],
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

  expect(reply.text).toMatch(/^No incidents lasting over an hour|^Nothing is logged/)
})

test("an outage that a press has just counted isn't called unconfirmed", async () => {
  const { reply } = await played('/slo set api 99.9 || api was down 20 minutes today. Are we ok?', 'Count it')

  expect(reply.text).toContain('includes what you told me')
  expect(reply.text).not.toContain('nobody has confirmed')
})

const CAUSE = 'cause: the zebra cache filled up || fix: flushed the okapi queue'
const [LOGGED_ELSEWHERE, TOLD_ELSEWHERE] = [
  `${SAVED} || /slo log api yesterday 09:02-09:52 || ${CAUSE}`,
  `/slo tell name=shop when="yesterday 09:02-09:52" || ${CAUSE}`,
]

test.each([
  [LOGGED_ELSEWHERE, '/slo incidents || why?', 'zebra'],
  [LOGGED_ELSEWHERE, 'tell me about the last incident', 'zebra'],
  [TOLD_ELSEWHERE, 'what happened yesterday? || why?', 'zebra'],
  [TOLD_ELSEWHERE, 'what happened yesterday? || who owes what? || how did we fix it?', 'okapi'],
])("another thread's incident is followed up: %s || %s", async (before, messages, words) => {
  expect((await played(`${before} || ^${messages}`)).reply.text).toContain(words)
})
