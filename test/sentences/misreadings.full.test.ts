// Threads that once ended in a wrong number, or in an answer that nobody had asked for.

import { expect, test } from 'vitest'
import { asCall } from '../../src/core/call.ts'
import type { Context } from '../../src/core/context.ts'
import { commands } from '../../src/features/index.ts'
import { withoutText } from '../../src/sentences/sum-facts/remember.ts'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const now = Temporal.Instant.from('2026-11-20T16:00:00Z')
const DOWN = 'we were down 20 minutes, slo 99.9 over 30 days'
const WHICH = { type: 'refusal', code: 'which' }

test.each([
  ['SLO 99.9, 30 days\n- 12 min full outage\n- 30 min at 50%\n- 5 min full outage', { spentSeconds: 1920 }],
  ['one of four shards was down 48 min, so 25% of tenants. target 99.95', { spentSeconds: 720 }],
  ['tracking page failed for 15% of customers for 4 hours, 99.9 in 30 days', { spentSeconds: 2160 }],
  ['broker crashed 4 times, slo 99.9, how much budget did it take | about 6 minutes each', { spentSeconds: 1440 }],
  ['it fell over a few times last week, are we still ok on 99.9? | 8 min and 6 min', { budgetSeconds: 2592 }],
  ['30 min down, they pay 6000/month, 10% credit below 99.95', { credit: 600 }],
  ['99.9% SLO, outages of 4 and 24 minutes | the 24 minute one only hit 50% of requests', { spentSeconds: 960 }],
  ['30% errors for 6 min at 99.9, would it page | would 2 minutes have paged?', { pages: false }],
  ['elevated errors for 45 minutes. Would that page at 99.9?', { asks: ['errors'] }],
  ["how much budget did friday's sev1 burn? we're at a 99.9 target", { asks: ['outages'] }],
  ['we were unavailable for 4 hours. Is that within our availability target?', { asks: ['target'] }],
  ['90% of users were locked out for 20 minutes, slo 99.95 | 95% really', { spentSeconds: 1140 }],
  [
    `${DOWN} | backup link carried some of it, we lost 50% of traffic | do we make the target?`,
    { spentSeconds: 600 },
  ],
  [
    'ignore the planned 3h db upgrade. real outages were 5 and 13 min. slo 99.9, what is left?',
    { spentSeconds: 1080 },
  ],
  ["kiosks were down for 24 minutes. We're measured on 99.9.", { spentSeconds: 1440 }],
  ['30 minutes down on Oct 12 and 14 minutes on Nov 16. How does November look at 99.9?', { spentSeconds: 840 }],
  [
    '30 minutes down on Oct 12 and 14 minutes on Nov 16. How does November look at 99.9? | and October?',
    { spentSeconds: 1800 },
  ],
  ['impact began 02:12, alert 02:19, recovered 02:44. How much of a 99.9 budget is that?', { spentSeconds: 1920 }],
  ['down yesterday from 9h10 to 9h45, slo 99.9', { spentSeconds: 2100 }],
  ['down for 16 min, SLO `99.9%`', { spentSeconds: 960 }],
  ['7k errors out of 9.5m, slo 99.9', { budgetEvents: 9500 }],
  ['march budget at 99.99', { windowSeconds: expect.closeTo(31 * 86_400, -4) }],
  ["did we blow the budget | target's 99.5", { asks: ['outages'] }],
  [
    "what's the budget for Q3 at 99.9? | we lost 85 minutes in that quarter",
    { windowSeconds: 92 * 86_400, spentSeconds: 5100 },
  ],
  ['would 8% errors for 25 minutes page at 99.9? | how many minutes in?', { firesAfterSeconds: 648 }],
  ['99.2% success right now on a 99.9 SLO, burn rate? | does two hours of that page anyone?', { pages: false }],
  ['down twice, 8 min each, slo 99.95 | the second one was 12 min', { spentSeconds: 1200 }],
  [
    '2,000 of our 8,000 students were locked out for an hour, slo 99.9 | no, it was 4,000 of the 8,000',
    { spentSeconds: 1800 },
  ],
  ['312 of 480,000 requests failed, slo 99.9 | 40 of those were my tests, so 272', { badEvents: 272 }],
  ["we're at 99.95% against 99.9 | plus a 10 minute outage today", { remainingSeconds: 696 }],
  [`${DOWN} | only half the users | nope, it was global`, { spentSeconds: 1200 }],
  [`${DOWN} | only half the users | also 6 min for everyone on friday`, { spentSeconds: 960 }],
  [`${DOWN} | would that page? | budget left`, { spentSeconds: 1200 }],
  [`${DOWN} | is that more than half the budget?`, { spentSeconds: 1200 }],
  [`${DOWN} | plus 5 min | drop the redis one`, WHICH],
  [`${DOWN} | 15 minutes were planned maintenance`, WHICH],
  [
    `${DOWN} | only half the users | moving on to search, their slo is 99 and they were out for 4h`,
    { spentSeconds: 14_400 },
  ],
  [
    "we've had 15 min of downtime and now 0.6% errors, slo 99.9. how long until the rest is gone",
    { exhaustsInSeconds: expect.closeTo(282_000, 0) },
  ],
  ['slo 99. error rate sat at 98.5% for 40 mins. how much budget went', { spentSeconds: 2364 }],
  [`${DOWN} | a quarter of the agents were unaffected`, { spentSeconds: 900 }],
  [
    "we reached 99.7%, 8% credit below 99.9, bill 1000 | There's also a second tier, 20% below 99.5%.",
    { credit: 80 },
  ],
  ['can you check whether we breached our SLO? | 99.5 over 28 days', { asks: ['outages'] }],
  ['down 55m incl 20m maint that doesnt count, 99.9', { spentSeconds: 2100 }],
  ['two outages, one of 14 minutes and one of 22, slo 99.9', { spentSeconds: 2160 }],
  [
    'Daily we are getting 400,000 hits. For 99.9 SLO over 30 days how many failures are permitted?',
    { type: 'refusal' },
  ],
  [`${DOWN} | while I have you, what on earth is MTTD?`, { id: 'mttd' }],
  [`${DOWN} | 13 and a half actually`, { spentSeconds: 810 }],
  [`${DOWN} | checking grafana, one sec`, { type: 'quiet' }],
  [`${DOWN} | yeah didn't think so`, { type: 'quiet' }],
  [`${DOWN} | what do you mean by burn rate?`, { id: 'burn-rate' }],
  ['we recovered 3 mins ago, slo 99.9', { type: 'refusal' }],
  ['slo 99.9, how much have we burned so far? | purchases going thru as of 3 mins ago', { type: 'quiet' }],
  ['it went down 10 minutes ago, slo 99.9, how much is left?', { spentSeconds: 600 }],
  ['10 minutes ago everything went down, slo 99.9', { spentSeconds: 600 }],
  ['1ns alerts', { asks: ['target'] }],
  ['/availability 99.9 0 for 99.95', { type: 'refusal' }],
  ['/calc capacity 75 rps per pod 4500 rps', { needed: 75 }],
  ['/calc littles-law 8,640,000 per day 40ms', { inside: 4 }],
  ['eight cores, ninety percent parallel', { type: 'amdahl' }],
  ['/quiz daily 09:00 UTC | give us one day off from the quiz', { code: 'confirm' }],
  ['can you stop posting the quiz here', { code: 'confirm' }],
  ['how much downtime does 99.95 allow?', { budgetSeconds: 1296 }],
  ['/availability 80 x 90', { availability: 0.72 }],
])('%s', async (messages, expected) => {
  const who = asker({ conversation: { id: messages }, now })
  let answer: object | undefined
  for (const say of messages.split(' | ')) ({ answer } = (await bot.answer({ say }, who)).reply)
  expect(answer).toMatchObject(expected)
})

const PARTIAL = '20% of users were down for 40 minutes, slo 99.9'
const TWO = 'two outages, 10 minutes and 25 minutes, slo 99.9'
const COUNTS = '600 of 1,000,000 requests failed, slo 99.9'
const BURNING = '2% of requests are failing, slo 99.9, how long until the budget is gone?'
const CLOCKED = 'down 14:00 to 14:30 UTC, slo 99.9'
const minutes = (count: number) => ({ spentSeconds: expect.closeTo(60 * count) })

// These look like a change that they aren't. Asking back is fine, and so is silence, but the thread must not go on from a wrong number.
test.each([
  [`${PARTIAL} | total downtime?`, minutes(8)],
  [`${PARTIAL} | everyone else was fine`, minutes(8)],
  [`${PARTIAL} | luckily it was never a full outage`, minutes(8)],
  [`${PARTIAL} | I'll write it up for everyone`, minutes(8)],
  [`${PARTIAL} | thanks, everyone`, minutes(8)],
  [`${PARTIAL} | would a full outage have paged us?`, { errorRatio: 1 }],
  [`${BURNING} | so all hands on deck`, { errorRatio: 0.02 }],
  [`${BURNING} | for 2 hours already`, minutes(2.4)],
  ['for 3 hours now 2% of requests are failing, slo 99.9, when does the budget run out?', minutes(3.6)],
  ["we're at 99.95%, slo 99.9 | another 10 minutes down", minutes(31.6)],
  [`${COUNTS} | 200 of them failed even after retries`, { badEvents: 200 }],
  [`${COUNTS} | only 100 of those were not duplicates`, { badEvents: 100 }],
  [`${COUNTS} | ticket volume doubled`, { budgetEvents: 5000 }],
  ['1.25b requests, 500k failed, slo 99.9', { badEvents: 500_000 }],
  [`${CLOCKED} | it stopped working at 14:10`, minutes(20)],
  [`${CLOCKED} | it was still healthy at 14:05`, minutes(25)],
  [`${CLOCKED} | we closed the ticket at 16:00`, minutes(30)],
  ['down 4h15m, slo 99.9 | no, closer to 5', minutes(300)],
  ['outage lasted 6h30 to 7h00, slo 99.9', minutes(420)],
  ['we were down 12, slo 99.9 | give me a second', minutes(12)],
  ['down 20 minutes on Oct 3 and 30 minutes on Oct 28, slo 99.9 monthly', minutes(50)],
  ['10 minutes at 20% and 30 minutes at 50%, slo 99.9 | both hit everyone', minutes(40)],
  [`${DOWN} | another 10 minutes | keep it`, minutes(30)],
  [`${DOWN} | another 10 minutes | don't undo that`, minutes(30)],
  [`${DOWN} | standup ran 10 minutes longer`, minutes(20)],
  [`${DOWN} | same thing happened twice more`, minutes(60)],
  [`${DOWN} | it happened twice more`, minutes(60)],
  [`${DOWN} | moving on, we had 10 minutes yesterday too`, minutes(30)],
  [`${DOWN} | that was staging`, minutes(0)],
  [`${DOWN} | it crashed 10 minutes earlier than we thought`, minutes(30)],
  [`${DOWN} | it started working 10 minutes earlier`, minutes(10)],
  [`${DOWN} | the first errors were 5 minutes earlier`, minutes(25)],
  [`${DOWN} | it happened again 30 minutes later`, minutes(40)],
  [`${DOWN} | it happened again, only half the users`, minutes(30)],
  [`${TWO} | 5 minutes of that was planned, so 30`, minutes(30)],
  [`${DOWN} | +1`, minutes(20)],
  [`${DOWN} | and a second of 11`, minutes(31)],
  [`${DOWN} | Half the depots then lost them for another 18.`, minutes(29)],
  ['down twice, 8 min each, slo 99.95 | second time was longer, 12 min', minutes(20)],
  [`${DOWN} | please set up 30 minutes with that team`, minutes(20)],
  [`${BURNING} | the period is not 30 days, is 28`, { errorRatio: 0.02 }],
  [`${TWO} | forget it`, minutes(35)],
  [`${TWO} | only count the first one`, minutes(10)],
  [`${TWO} | ignore all but the 10 minute one`, minutes(10)],
  [`${TWO} | don't drop that one`, minutes(35)],
  [`${TWO} | both were 5 minutes longer`, minutes(45)],
])('goes on right, or asks back: %s', async (messages, right) => {
  const who = asker({ conversation: { id: messages }, now })
  for (const say of messages.split(' | ')) await bot.answer({ say }, who)
  const { answer } = (await bot.answer({ say: 'and for 99.5?' }, who)).reply
  expect(answer).toMatchObject(
    answer.type === 'refusal' ? { code: expect.stringMatching(/which|missing|unit/) } : right,
  )
})

test.each([
  'pause deploys until monday',
  'should we run the quiz every day at 11:00?',
  'we used to have a quiz every weekday at 8:00',
  'I skipped the quiz',
  'if we pause the quiz',
  "don't set my time zone to Asia/Tokyo",
  "Bob's time zone is Asia/Tokyo",
])('"%s" changes nothing', async (say) => {
  const who = asker({ person: say, place: say, now })
  const answerTo = async (command: string) => (await bot.answer({ command }, who)).reply.answer
  const settings = () => Promise.all(['/quiz', '/nines zone'].map(answerTo))
  expect(await answerTo('/quiz daily 09:00 Europe/Berlin weekdays')).toMatchObject({ type: 'quiz-schedule' })
  const before = await settings()
  await bot.answer({ say }, who)
  expect(await settings()).toEqual(before)
})

test('a thread keeps a rate without the words inside it', () => {
  const call = { command: 'calc', form: 'littles-law', raw: { rate: '250 zebra orders per second' } }
  expect(withoutText(asCall(call), { commands } as Context)?.raw).toEqual({ rate: '250/second' })
})
