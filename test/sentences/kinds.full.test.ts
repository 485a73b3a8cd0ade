// One case for each kind of question and follow-up, from the first message of a thread to the numbers of its last answer.

import { describe, expect, test } from 'vitest'
import type { Input } from '../../src/core/input.ts'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const FRIDAY = Temporal.Instant.from('2026-11-20T16:00:00Z')
let threads = 0

function thread() {
  const conversation = { id: `kinds-${threads++}` }
  return async (input: Input, now = FRIDAY, zone = 'Europe/Berlin') =>
    (await bot.answer(input, asker({ conversation, now, zone: async () => zone }))).reply
}

/** Messages are separated by " | ". */
async function ends(messages: string, expected: object): Promise<void> {
  const send = thread()
  let answer: object | undefined
  for (const say of messages.split(' | ')) ({ answer } = await send({ say }))
  expect(answer).toMatchObject(expected)
}
const spent = (minutes: number) => ({ spentSeconds: expect.closeTo(minutes * 60) })
const asks = (name: string) => ({ type: 'refusal', asks: [name] })
const DOWN = 'we were down 20 minutes, slo 99.9 over 30 days'
const TWO = '12 min down on monday and 9 min on wednesday, slo 99.9, budget left?'

describe('a question', () => {
  test.each([
    ['outages of 5, 7 and 12 minutes, slo 99.9, what is left?', spent(24)],
    ['only 10% of logins succeeded for 20 minutes, slo 99.9, budget left?', spent(18)],
    ['down 14:02:30 to 14:05:00 today, slo 99.9, budget left?', spent(2.5)],
    ['down 11:30-1:15pm yesterday, slo 99.9, budget left?', spent(105)],
    ['down 3:10 p.m. to 3:40 p.m. EST yesterday, slo 99.9', spent(30)],
    ['outage 2025-06-12 10:51 to 11:21, all times Pacific. slo 99.95 in June', spent(30)],
    ['/budget 99.9 30d 2026-11-12 10:00-10:30 America/Chicago', spent(30)],
    ['down from Nov 6 23:00 UTC to Nov 7 20:00 UTC, slo 99 over 30 days', spent(21 * 60)],
    ['down since 15:35 UTC and still down, slo 99.9, how much is used?', spent(25)],
    ['we are down for 1 minute every night, slo 99.9 over 30 days, is that within budget?', spent(30)],
    ['down 6 times a year, 8 hours each. what availability is that?', { downSeconds: 48 * 3600 }],
    ['down 75 minutes, of which 60 were planned maintenance. slo 99.95', spent(15)],
    ['maintenance counts for us. 20 min maintenance and a 14 min incident, 99.9 over 30 days', spent(34)],
    ['22k requests failed, we do 60M a month, slo 99.9. budget left?', { budgetEvents: 60_000, badEvents: 22_000 }],
    ['600,000 requests daily, 15,000 failed in the last 30 days, slo 99.9. in budget?', { budgetEvents: 18_000 }],
    ['the nightly restart takes the app down for 2 minutes every day. slo 99.9 over 30 days. ok?', spent(60)],
    ['/budget 95 6h 40/900', { budgetEvents: 45, badEvents: 40 }],
    ['which burn rate uses up a 30 day budget in 6 hours?', { burnRate: 120 }],
    ['a fifth of the weekly budget was used in 4 hours. burn rate?', { burnRate: 8.4 }],
    ['2% errors for 10 minutes now, slo 99.9, what is the burn rate?', { burnRate: 20 }],
    ['is a pair of 98% servers enough for 99.99?', { enough: false }],
    ['33,000 rps, one server does 2,000 rps and should be half loaded. how many servers?', { needed: 33 }],
    ['SLO 99.9, error rate 5% for 20 minutes', spent(1)],
    ['outage duration 00:17:30, slo 99.95 30d', spent(17.5)],
    ['two ISPs, 99 and 98, only need one', { availability: 0.9998 }],
    ['began 04:12, alert fired 04:19, resolved 05:03. mttd?', { type: 'incidents' }],
    ['8 min to detect, 15 to decide, 25 to restore. rto 45 min', { type: 'rto', totalSeconds: 2880 }],
    [
      'last month we were down 2 hours. the slo is 99.7 per calendar month, did we make it',
      { windowKind: 'calendar' },
    ],
    [
      'dns 99.9 in front of 2 sites, either is enough, each site is app 99 plus db 98. composite?',
      { availability: expect.closeTo(0.999 * (1 - (1 - 0.99 * 0.98) ** 2), 9) },
    ],
    ['max burn rate for a 99% slo?', { burnRate: 100 }],
    ['/budget 99.5 May 2h', { windowSeconds: 31 * 86_400 }],
    ['stale reads after failover', { type: 'concept' }],
    ['cdn 99.95 -> app 99.9 -> db 99.99, what do we get?', { expression: expect.stringContaining('app') }],
    ['99.5 only applies during business hours, what did 50 min cost?', { asks: ['window'] }],
  ])('%s', ends)
})

describe('a follow-up', () => {
  test.each([
    [`${DOWN} | that means we're over budget | and for 99.5?`, { ...spent(20), budgetSeconds: 12_960 }],
    [`${DOWN} | try 99.95 | ok back to 99.9`, { budgetSeconds: 2592 }],
    [`${DOWN} | what if we'd rolled back 5 minutes sooner`, spent(15)],
    [`${DOWN} | it started 5 minutes earlier`, spent(25)],
    [`${DOWN} | it happened again, same length`, spent(40)],
    [`${DOWN} | there was a second outage too | 13 min`, spent(33)],
    [`${DOWN} | and 10 more minutes?`, spent(30)],
    [`${DOWN} | add 8 min | undo that`, spent(20)],
    [`${DOWN} | hours, not minutes`, { code: 'not-understood' }],
    [`${DOWN} | 75% of users were fine though`, spent(5)],
    [`${DOWN} | one more nine?`, { code: 'not-understood' }],
    [`${TWO} | leave out the longest`, spent(9)],
    ['error rate 0.6%, slo 99.9, burn rate? | it doubled', { code: 'not-understood' }],
    ['5% errors, slo 99.9, burn rate? | it lasted 2 hours, how much budget went?', spent(6)],
    ['900 of 3M failed, slo 99.9 | 200 of those were false alarms', { code: 'not-understood' }],
    [`${DOWN} | and a second blip of 30s`, spent(20.5)],
    [`${DOWN} | can someone explain burn rate`, { id: 'burn-rate' }],
    [`${DOWN} | no, 57`, spent(57)],
    [`${DOWN} | another 20 minutes`, spent(40)],
    [`${DOWN} | another 10 minutes today, are we over now?`, spent(30)],
    [`${DOWN} | and then 10% failed for another hour`, spent(26)],
    [`${DOWN} | 5 minutes of that was planned`, spent(15)],
    [`${DOWN} | it happened twice`, spent(40)],
    [`${DOWN} | only half the users | no, it was everybody`, spent(20)],
    [`${DOWN} | a fifth of the users | no, a quarter`, spent(5)],
    [`${DOWN} | what if it had been 10 minutes?`, spent(10)],
    [`${DOWN} | brb, 5 min | what is an sli? | and for 99.95?`, { ...spent(20), budgetSeconds: 1296 }],
    [`${DOWN} | our slo is 99.5 though`, { ...spent(20), budgetSeconds: 12_960 }],
    [`${DOWN} | how much more downtime can we afford?`, spent(20)],
    [`${DOWN} | what availability is that?`, { availability: expect.closeTo(1 - 20 / 43_200, 8) }],
    [
      `${DOWN} | now 1% of requests are failing, when is the budget gone?`,
      { exhaustsInSeconds: expect.closeTo(139_200) },
    ],
    [`${DOWN} | which alerts should we set? | how much is left?`, spent(20)],
    [`${TWO} | the first one was 15 minutes`, spent(24)],
    [`${TWO} | monday's was actually 15 min`, spent(24)],
    [`${TWO} | forget the 12 min one, that was staging`, spent(9)],
    [`${TWO} | drop the last one`, spent(12)],
    [`${TWO} | both only hit half the users`, spent(10.5)],
    [`${TWO} | would that have paged us? | how much is left?`, spent(21)],
    ['10 min down on nov 2 and 5 min yesterday, slo 99.9, left? | over the last 7 days?', spent(5)],
    ['10 min down on nov 2 and 5 min yesterday, slo 99.9, left? | over the last 7 days? | and 30 days?', spent(15)],
    ['down twice, 7 min each, slo 99.9, what is left | three times actually', spent(21)],
    ['down 2 hours, slo 99.5 | sorry, 3', spent(180)],
    ['85 of 20,000 jobs failed, objective 99.5% | no it was 115', { badEvents: 115, budgetEvents: 100 }],
    ['85 of 20,000 jobs failed, objective 99.5% | another 10 failed', { badEvents: 95, budgetEvents: 100 }],
    ["we're at 99.95, slo 99.9, budget left? | now we're at 99.92", { spentRatio: 0.8 }],
    [
      'gateway 99.9 and api 99.9 in series? | plus a database at 99',
      { availability: expect.closeTo(0.999 ** 2 * 0.99, 8) },
    ],
    ['2 replicas at 99, one is enough. availability? | and with 3?', { availability: 0.999999 }],
    ['how much downtime does 99.9 allow a month? | we were down 20 minutes', spent(20)],
    ['which burn rate spends 2% of the budget in 1 hour? | and 5% in 6 hours?', { burnRate: 6 }],
    ['mtbf 999h, mttr 1h, availability? | and with an mttr of 111h?', { availability: 0.9 }],
  ])('%s', ends)
})

describe('a question back', () => {
  test.each([
    ['sso was out for an hour, are we over budget | 99.7 a month', spent(60)],
    ["we're at 99.8 this month, how much budget did we burn | 99.9", { spentRatio: 2 }],
    ['99.9 vs 99.95', { type: 'targets' }],
    ['99.95 and 99.9, budget? | over 28 days', { code: 'which' }],
    ['did we break the slo?', asks('target')],
    ["did we break the slo? | it's 99.5 | 4 hours", spent(240)],
    ['we had 3 outages, slo 99.9. are we over budget? | 10, 10 and 20 min', spent(40)],
    ['slo 99.9 over 30 days, we were down for 12 | minutes', spent(12)],
    ['outage was 1:30 long, slo 99.9 over 30 days | 1h30', spent(90)],
    ['some users had errors for an hour, slo 99.9, how much budget did that take? | 30%', spent(18)],
    ['1500 requests failed, slo 99.9, budget left? | out of 3M', { badEvents: 1500, budgetEvents: 3000 }],
    ['down 5 hours in October, do they get a credit?', asks('tiers')],
    ['down 5 hours in October, do they get a credit? | 5% below 99.9, 15% below 99.5', { creditRatio: 0.15 }],
  ])('%s', ends)
})

test('a button under an earlier answer does not take the thread back to it', async () => {
  const send = thread()
  const [working] = (await send({ say: DOWN })).blocks.flatMap((block) =>
    block.kind === 'buttons' ? block.buttons : [],
  )
  await send({ say: 'another 10 minutes' })

  expect((await send({ press: working?.token ?? '', on: 'public' })).answer).toMatchObject(spent(20))
  expect((await send({ say: 'and for 99.95?' })).answer).toMatchObject(spent(30))
})

test.each(['who is on call?', 'is github down?'])('"%s" gets one line, for the asker alone', async (say) => {
  expect(await bot.answer({ say }, asker({ conversation: { id: say }, direct: false }))).toMatchObject({
    to: 'asker',
    reply: { answer: { type: 'cannot' }, blocks: [{ kind: 'text' }, { kind: 'buttons' }] },
  })
})

test('"today" stays the day on which it was said', async () => {
  const send = thread()
  await send({ say: 'down 14:00-14:10 today, slo 99.9' })

  const { answer } = await send({ say: 'another outage 14:00-14:10 today, for everybody' }, FRIDAY.add({ hours: 24 }))
  expect(answer).toMatchObject(spent(20))
})
