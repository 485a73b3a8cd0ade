// A follow-up never uses an earlier value in a role that its words contradict.

import { expect, test } from 'vitest'
import { openChat, played } from '../support/channel.ts'

const textOf = async (...steps: Parameters<typeof played>) => (await played(...steps)).reply.text

const CLUSTER = '3 brokers at 99 each, a majority must be up, what availability?'
const TRAFFIC = '6M requests a month at 99.9, how many can fail? || 3000 failed so far'
const LIMIT = 'at most 2 hours of downtime a year, what availability is that?'

test.each([
  [`${CLUSTER} || and with 7 nodes?`, 'A majority, 4 of 7', '7 × 99%, 4 needed'],
  [`${CLUSTER} || and with 7 nodes?`, 'Still 2 of 7', '7 × 99%, 2 needed'],
  [`${CLUSTER} || add two more nodes`, 'A majority', '5 × 99%, 3 needed'],
  [`${CLUSTER} || add two more nodes`, 'As many as before', '5 × 99%, 2 needed'],
  [`${CLUSTER} || what about 5 nodes, still 2 needed`, undefined, '5 × 99%, 2 needed'],
])('a majority may grow: %s [%s]', async (messages, button, text) => {
  expect(await textOf(messages, button)).toContain(text)
})

test.each([
  `${TRAFFIC} || it's day 10, will we make it at this rate?`,
  `${TRAFFIC} || will we make it at this rate? || it's day 10, will we make it?`,
  "6M requests a month at 99.9, 3000 errors so far and it's day 10. will we make it at this rate?",
])('failures so far are held against the requests so far: %s', async (messages) => {
  expect(await textOf(messages, '6,000,000 requests in the whole window')).toContain('0.15% errors')
})

test("a forecast asks how far the window is, if the requests are the whole window's", async () => {
  expect(await textOf(`${TRAFFIC} || will we make it at this rate?`)).toContain('How far into the window')
})

test.each([
  [`${LIMIT} || and per month?`, 'allows 9 minutes 51 seconds'],
  [`${LIMIT} || and with 99.99?`, 'allows 52 minutes'],
  [`${LIMIT} || we were down 30 minutes, what's left?`, '30 down, 120 allowed'],
  ['we were down at most 2 hours in a year, what availability is that? || and with 99.99?', 'Over budget'],
])('a limit on downtime is a target, and no outage: %s', async (messages, text) => {
  expect(await textOf(messages)).toContain(text)
})

test('copies behind something are never put in series unasked', async () => {
  const { text } = await openChat().say('one box at 99%. what do i get with two behind a load balancer')

  expect(text).toContain('Do you need both, or is one enough?')
})
