// The check on an answer's figures lets true ones through, and still names those that nobody gave.

import { expect, test } from 'vitest'
import { plainBlock } from '../../../src/core/replies/plain-text.ts'
import { checked } from './checked.ts'

const facts =
  '900 requests a day, 1.8 TB at 150 MB/s, 70ms apart, p95 of 2s. 99.94% and 99.99397% available, budget 43.2 minutes, 1,296 minutes a year'
const uncheckedIn = (text: string) => checked(text, { facts, isAnswer: true }).unchecked

test.each([
  '{= 900 * 30 as number} requests in 30 days',
  '{= (3 + 1) * 4 * 4 as number} attempts',
  '{= 1 - 43.2 / 525,600 as percent} over a year',
  '{= 365d * (1 - 0.9994) as hours} a year',
  '{= 30 * 24 * 60 * 0.0006 as minutes} a month',
  '{= 1.8 * 1,000,000 / 150 / 60 as hours} to restore',
  '{= 70ms * 3 as seconds} for a commit',
  '{= 30d * 0.06% as minutes}, which leaves {= 43.2 - 25.92 as minutes}',
  '{= 900 / 7 as number} a day, or {= 128.6 / 24 as number} an hour',
  'About 99.994%.',
  '5% of calls are slower, and 95% faster.',
  'Three nines would do.',
  "I'd promise 99.5%, which allows {= 30d * 0.5% as minutes}.",
  'You could lower your SLO to 99.5% or 99%.',
  '99.9%, because that leaves room.',
  'Three nines is fine, 99.99% is not.',
  'That meets 99.9% but not 99.95%.',
  "That's below 99.95%.",
  '99.99% needs a second region.',
  'At 99.5%, you get {= 30d * 0.5% as minutes}.',
  "I'd set your SLO at 99.5%.",
  '{= 99.9% as target} geht, {= 99.9999 as target} nicht. 99,9 % erlaubt {= 365d * 0.1% as hours}.',
  'Höchstens 99,94 % und 1.296 Minuten.',
  'Soit 1 296 minutes.',
  'A month has {= 30 * 24 * 60} minutes.',
  'Use a 28-day window.',
  'For example, a 99.9% SLO leaves little room.',
  'With an SLO of 99.9%, little may fail.',
  'An SLO is a target such as 99.9%.',
])('“%s” is backed', (text) => {
  expect(checked(text, { facts, isAnswer: true })).toMatchObject({ unchecked: [], faults: [] })
})

test.each([
  ['Your SLO is 99.5%, so you should wait.', '99.5%'],
  ['You would miss your 99.5% target.', '99.5%'],
  ['Checkout runs at 99.5%, so you should wait.', '99.5%'],
  ['99.5% is your SLO, so you should wait.', '99.5%'],
  ["I'd keep 99.5%. Your SLO is 99.5%.", '99.5%'],
  ["I'd promise 99.7%.", '99.7%'],
  ['You reach 99.99%.', '99.99%'],
  ['Checkout runs on a 99.9% SLO.', '99.9%'],
  ['Checkout has a 99.9% SLO.', '99.9%'],
  ['It looks like 99.9% of users were hit.', '99.9%'],
  ['It was down for 30 minutes.', '30 minutes'],
  ['It was down for {= 30 as minutes}.', '30 minutes'],
  ['It was down for {= 5 * 9 as minutes}.', '45 minutes'],
  ['It was down for {= 744 * 1 as minutes}.', '744 minutes'],
  ['It was down for {= 3 * 10 * 24 as minutes}.', '720 minutes'],
  ['That leaves {= 43.2 - 30 as minutes}.', '13.2 minutes'],
  ['That took {= 30 / 43.2 as percent}.', '69%'],
  ['It cost {= 900 * 47 as money}.', '42,300'],
  ['It hit {= 3/10 as percent} of users.', '30%'],
  ['It hit {= 1 - 3/10 as percent} of users.', '70%'],
  ['It hit {= 3 / 10 * 100}% of users.', '30'],
  ['It cost {= 9 * 730} euros.', '6,570'],
  ['It was down for {= 30} minutes.', '30'],
  ['Es bleiben {= 43.2 - 30} Minuten.', '13.2'],
  ['It was down for {= 3 * 60 as minutes}.', '180 minutes'],
  ['It was down for {= 43.2 + 5 * 9 as minutes}.', '88.2 minutes'],
  ['The outage lasted 7 days.', '7 days'],
  ['You have 43.2 minutes. Your backups are kept for 90 days.', '90 days'],
  ['You promise 99.5% to customers.', '99.5%'],
  ['Your monthly checkout availability SLO of 99.5% allows more.', '99.5%'],
  ['The 99.5% SLO you have allows that.', '99.5%'],
  ['That misses the 99.5% target.', '99.5%'],
  ["I'd say 99% of users failed.", '99%'],
  ['You could see 99 errors. 1% of users failed.', '1%'],
  ['Your SLO is {= 99.5% as target}.', '99.5%'],
  ['Nehmt {= 99.7% as target}.', '99.7%'],
  ['Euer SLO ist 99,5 %.', '99,5 %'],
  ['可用性は97.3%です。', '97.3%'],
])('“%s” is named', (text, figure) => {
  expect(uncheckedIn(text)).toEqual([figure])
})

test.each([
  ['{= 9 / 10 as percent} of failovers', 'one failover in 10 goes wrong'],
  ['{= 1 - 1 / 1000 / 4 as percent}, so 0.025% may fail', 'three nines with 4 dependencies'],
])('“%s” is backed by “%s”', (text, facts) => {
  expect(checked(text, { facts, isAnswer: true })).toMatchObject({ unchecked: [], faults: [] })
})

test.each([
  ['If it was 100% of users, it cost more.', ''],
  ['If everything failed, it counts at 100%.', ''],
  ['At 100% it would cost more.', ''],
  ['That fits even at 100%.', ''],
  ['It came back one week later.', 'on Sunday, and again last Sunday'],
  ['It failed twice in one week.', 'on Sunday, and again last Sunday'],
  ['It came back three days later.', 'on Monday and on Thursday'],
  ['We meet at 10:00.', 'the call is at 10, ok?'],
  ['We meet at 15:00.', 'the call is at 3'],
  ['The transaction was open for 41 minutes.', 'pid 7 | idle in transaction | 00:41:47'],
  ['A 32-bit counter ran out.', 'int4 overflow'],
])('in a draft, “%s” needs no second try', (text, facts) => {
  expect(checked(text, { facts })).toMatchObject({ unbacked: [], faults: [] })
})

test.each([
  ['100% failed, so check if it is back.', '', '100%'],
  ['If it was 100%, that is bad. It was 100%.', '', '100%'],
  ['If so, that took 100% of the budget.', '', '100%'],
  ['It was down for one week.', '', 'one week'],
  ['It began at 10:00.', 'we are at 10 pods, and at 10% errors', '10:00'],
  ['It was down for 41 minutes.', 'ERROR 2026-11-17 00:41:17 timeout', '41 minutes'],
])('in a draft, “%s” is still named', (text, facts, figure) => {
  expect(checked(text, { facts }).unchecked).toEqual([figure])
})

test.each([
  ['At {= 15:21 as time in Asia/Tokyo}.', 'At 23:21.'],
  ['At {= 15:21 as time in Asia/Tokyo} JST.', 'At 23:21 JST.'],
  ['In Tokyo, at {= 15:21 as time in Asia/Tokyo}.', 'In Tokyo, at 23:21.'],
  ['At {= 15:21 as time in Europe/Berlin}.', 'At 15:21.'],
])('“%s” names its zone once, if that is another', (text, shown) => {
  expect(checked(text, { facts: '15:21' }).blocks.map(plainBlock)).toEqual([shown])
})

test.each([
  ['Pretty slow: 42.2% of requests time out.', []],
  ['The slowest pod fails 42.2% of requests.', []],
  ['Your SLO has 42.2% left.', ['42.2%']],
  ['Both SLOs have 42.2% left.', ['42.2%']],
  ['You have 42.2% of the budget left.', ['42.2%']],
])('a lookup backs “%s” unless it speaks of a budget', (text, unchecked) => {
  expect(checked(text, { values: [42.2], isAnswer: true }).unchecked).toEqual(unchecked)
})

test.each([
  ['a third failed for 300 minutes', '100 minutes'],
  ['33% failed for 300 minutes', '99 minutes'],
])('a sum with 33%% is exact after “%s”', (typed, result) => {
  const { blocks, unchecked } = checked('{= 300 * 33% as minutes}', { facts: typed, typed, isAnswer: true })

  expect(blocks.map(plainBlock)).toEqual([result])
  expect(unchecked).toEqual([])
})

test.each([
  ['The heap was 9 GB.', 'heap at 9 gig'],
  ['It has 2 TB, on a 10 Gbps link.', '2T of disk on a 10 gig link'],
  ['The limit was 10MB.', 'raised 10 -> 50MB'],
  ['The timeout was 5 seconds.', 'timeout 5→30s'],
  ['5% failed at first.', '5-30% failing'],
  ['Exim 4.87 has it, and 4.87 builds too.', 'we are on v4.87.'],
  ['It took 4.87 seconds.', 'the query is at 4.87.'],
  ['That is {= 1400 / 14 as number} a day, for all 14.', '1400 in two weeks'],
  ['It cost {= 2 * 60 * 30% as minutes}.', '30% failed for two hours'],
  ['It cost {= 8 * 0.3 as minutes}.', '30% failed for 8 minutes, so 0.3'],
  ['It cost {= 3 * 1h as hours}.', 'three outages of an hour each'],
  ['A day allows {= 1440 * 0.1% as minutes}.', '99.9%'],
])('“%s” rewords “%s”', (text, facts) => {
  expect(checked(text, { facts })).toMatchObject({ unchecked: [], faults: [] })
})

test.each([
  ['The heap was 9 GB.', '9 pods', '9 GB'],
  ['It was down for 9 minutes.', '9 members', '9 minutes'],
  ['It was down for 10 minutes.', 'raised 10 -> 50MB', '10 minutes'],
  ['It was down for 3 minutes.', '#3 - 30 minutes', '3 minutes'],
  ['0.58% failed.', 'the ratio is 0.58', '0.58%'],
  ['4.5% failed.', 'we are on 4.5.', '4.5%'],
  ['It was down for 14 minutes.', 'two weeks', '14 minutes'],
])('“%s” does not follow from “%s”', (text, facts, figure) => {
  expect(checked(text, { facts }).unchecked).toEqual([figure])
})

test.each([
  ['It cost {= 10 * 30% as minutes}.', '3 minutes'],
  ['It cost {= 30 * 30% as minutes}.', '9 minutes'],
  ['It cost {= 1h * 30% as minutes}.', '18 minutes'],
  ['It cost {= 2 * 60 * 30% as minutes}.', '36 minutes'],
  ['It took {= 10 / 43.2 as percent} of the budget.', '23%'],
  ['That leaves {= 43.2 - 12 as minutes}.', '31.2 minutes'],
  ['That leaves {= 43.2 - 30m as minutes}.', '13.2 minutes'],
])('“%s” rests on a length that nobody gave, though the material has its number', (text, result) => {
  const facts = '#10: 30% failing. The last 30 days have a budget 43.2 minutes'

  expect(checked(text, { facts, isAnswer: true }).unchecked).toEqual([result])
})
