// A sum in plain words is right, or it's a question with the right reading a press away.

import { describe, expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const DAY = 86_400

/** The answers behind the buttons of a question back, which also has the form. */
async function offeredFor(message: string) {
  const { reply } = await played(message)
  expect(reply.answer.type, reply.text).toBe('refusal')
  expect(reply.row).toContain('Fill it in')
  const labels = reply.row.filter((label) => label !== 'Fill it in')
  return Promise.all(labels.map(async (label) => (await played(message, label)).reply.answer))
}

test.each([
  [
    '3,000 errors before the outage plus 80,000 during it, 100M requests this month, slo 99.9. budget used?',
    { badEvents: 83_000 },
  ],
  [
    '3,000 errors before the outage plus 80k during it, 100M requests this month, slo 99.9. budget used?',
    { badEvents: 83_000 },
  ],
  ['40M requests in the EU and 60M in the US, 50,000 failed, slo 99.9. budget used?', { spentRatio: 0.5 }],
  [
    'outage began 31 October 23:15 and lasted 2 hours. how much counts against November at 99.9?',
    { spentSeconds: 4500 },
  ],
  ['a 2 hour outage ended 1 November 00:30, how much counts against November at 99.9?', { spentSeconds: 1800 }],
  ['we were down 2 hours on 30 September. how much counts against October at 99.9?', { windowSeconds: 30 * DAY }],
  ['20 minutes outage, 95% disk full, slo 99.9. how much budget is left?', { spentSeconds: 1200 }],
  ["we were down 1 hour minus 10 minutes, our slo is 99.9, what's left?", { spentSeconds: 3000 }],
  ['UPS held for 15 min, after that we were dark 50 min, 99.9', { spentSeconds: 3000 }],
])('a value that could change the figure is asked about: %s', async (message, right) => {
  expect(await offeredFor(message)).toContainEqual(expect.objectContaining(right))
})

test.each([
  'on-call acked after 4 min, site was out 39 min in all, 99.8 monthly',
  'outage began 3 November 23:15 and lasted 39 minutes. how much counts against November at 99.9?',
  'api unreachable 13:05-13:44 UTC (3 consecutive failures, check every 1m). slo is 99.9 30d',
  'disk at 98% full, then 39 minutes of nothing. SLA 99.9% in June. Violated?',
])("one that can't change it is not: %s", async (message) => {
  expect((await played(message)).reply.answer).toMatchObject({ spentSeconds: 39 * 60 })
})

test.each([
  [
    "40% of the budget used after 10 of 30 days, and my boss wonders how long until it's empty",
    { exhaustsInSeconds: 15 * DAY },
  ],
  ['mainframe only does 99.2, rest is 99.99, what can the app reach', { type: 'composition' }],
])('a role without its word is only a button: %s', async (message, right) => {
  expect(await offeredFor(message)).toContainEqual(expect.objectContaining(right))
})

test('a factor after "each" counts', async () => {
  const { reply } = await played("down 10 minutes each x3, our slo is 99.9, what's left?")
  expect(reply.answer).toMatchObject({ spentSeconds: 1800 })
})

test('the size of a cluster is none of its groups', async () => {
  const { reply } = await played(
    '7 etcd members over 2 AZs, 4 in one and 3 in the other. the AZ with 4 goes down, do we keep quorum?',
  )
  expect(reply.answer).toMatchObject({ total: 7, majority: 4 })
})

describe('a count before parts', () => {
  test.each([
    ['two services in a row, 99.9 and 99.8, then a db at 99.5. total?', 0.999 * 0.998 * 0.995],
    ['lb 99.99, then two services, 99.9 and 99.5, all needed. total?', 0.9999 * 0.999 * 0.995],
    ['two services in a row, each 99.9, then a db at 99.5. total?', 0.999 * 0.999 * 0.995],
  ])('is no part of the list that it announces: %s', async (message, availability) => {
    expect((await played(message)).reply.answer.availability).toBeCloseTo(availability, 9)
  })

  test('is asked about if it counts something else than the part after it', async () => {
    const question =
      'app service 99.95, sql 99.99, and we deploy to 2 regions with traffic manager 99.99. composite sla?'
    expect((await played(question)).reply.text).toContain("I can't tell how “2” fits in")
  })

  test('is asked about if they may stand side by side', async () => {
    expect((await played('two ISPs, 99 and 98, behind a router at 99.9. total?')).reply.answer.type).toBe('refusal')
  })
})

test.each([
  ["we've spent 40% of the budget after 10 of 30 days. when is it gone?", 'runs out in about 15 days'],
  ['25% of the budget left after 2 of 4 weeks, when does it run out?', 'burn rate 1.5 (over 28 days)'],
  ['/slo set api 99.9 90d || half the budget gone in 20 days, will it last?', 'burn rate 2.25 (over 90 days)'],
  ['20% of the budget used in 10 days, when does it run out at this pace?', 'lasts the whole window'],
  ['40% of the budget used in 10 days, when is it gone? || and over 90 days?', 'urn rate 3.6'],
  ['120% of the budget used in 10 days, when does it run out?', 'already gone'],
  ['40% of the budget used after 40 of 30 days, when does it run out?', 'longer than the window'],
])('the pace so far: %s', async (message, said) => {
  expect((await played(message)).reply.text).toContain(said)
})

test.each([
  ['should we go for 99.9 or 99.99?', 30],
  ['three nines vs four nines per year', 365],
  ['/availability compare 99.9 99.99 90d', 90],
  ['/budget 99.9 vs 99.99', 30],
])('two targets side by side: %s', async (message, days) => {
  expect((await played(message)).reply.answer.targets).toEqual([
    { target: 0.999, budgetSeconds: (days * DAY) / 1000 },
    { target: 0.9999, budgetSeconds: (days * DAY) / 10_000 },
  ])
})

test.each([
  ['how many seconds a week can we be out at five nines', '99.999% allows 6'],
  ['how many minutes a day can we be down at three nines', '99.9% allows'],
  ['how many nines do we need?', 'Pick the fewest nines'],
])('a target in words is calculated with, like one in digits: %s', async (message, said) => {
  expect((await played(message)).reply.text).toContain(said)
})

test('a length beside an MTBF is only the time to repair if a word says so', async () => {
  expect((await played('mtbf 500h, reliability over 24h?')).reply.answer.type).toBe('refusal')
  expect((await played('mtbf 500h and it takes 24h to fix, availability?')).reply.text).toContain('95.42%')
})

test.each([
  [
    'office hours are 7am-5pm mon-fri. outage tuesday 4pm to 8pm. availability that week?',
    '4 hours down, I left out',
  ],
  ['support hours 08:00-18:00, 30 min down, 99.9 budget?', 'up to 220 hours'],
  ['down during business hours 14:00-14:30, slo 99.9', '30 down'],
])("service hours aren't an outage: %s", async (message, said) => {
  expect((await played(message)).reply.text).toContain(said)
})

test('a wordy question with a second percentage keeps its reading as a button', async () => {
  const message =
    'Sales wants to promise 99.99% but we only deliver 99.9% today. How much downtime a month would the new promise allow?'
  expect((await played(message)).reply.row).toContain('Allowed downtime: SLO 99.99% over 30 days')
})

test('planned work that may be a part of the outage is asked about', async () => {
  const offered = await offeredFor("down 3 hours, 2 hours were planned. slo 99.9, what's left?")
  expect(offered.map(({ spentSeconds }) => spentSeconds)).toEqual([3600, 10_800])
})

test('a day is the window without its apostrophe too', async () => {
  const { reply } = await played('what was yesterdays uptime? we were down 10 minutes')
  expect(reply.answer).toMatchObject({ windowSeconds: DAY })
})

test('a success rate and its error rate are one reading', async () => {
  const { reply } = await played(
    'SLO 99.5 for 30 days. halfway through the period we are at 99.7. do we make it at this rate?',
  )
  expect(reply.answer).toMatchObject({ met: true })
})
