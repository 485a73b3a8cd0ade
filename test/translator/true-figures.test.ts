// The check on an answer's figures lets true ones through, and still names those that nobody gave.

import { expect, test } from 'vitest'
import { checked } from './checked.ts'

const facts =
  '900 requests a day, 1.8 TB at 150 MB/s, 70ms apart, p95 of 2s. 99.94% and 99.99397% available, budget 43.2 minutes'
const uncheckedIn = (text: string) => checked(text, { facts, isAnswer: true }).unchecked

test.each([
  '{= 900 * 30 as number} requests in 30 days',
  '{= (3 + 1) * 4 * 4 as number} attempts',
  '{= 9 / 10 as percent} of failovers',
  '{= 1 - 43.2 / 525,600 as percent} over a year',
  '{= 365d * (1 - 0.9994) as hours} a year',
  '{= 30 * 24 * 60 * 0.0006 as minutes} a month',
  '{= 1.8 * 1,000,000 / 150 / 60 as hours} to restore',
  '{= 70ms * 3 as seconds} for a commit',
  '{= 30d * 0.06% as minutes}, which leaves {= 43.2 - 25.92 as minutes}',
  '{= 900 / 7 as number} a day, or {= 128.6 / 24 as number} an hour',
  'About 99.994%.',
  '5% of calls are slower, and 95% faster.',
  '{= 1 - 1 / 1000 / 4 as percent}, so 0.025% may fail',
  'Three nines would do.',
  "I'd promise 99.5%, which allows {= 30d * 0.5% as minutes}.",
  'You could lower your SLO to 99.5% or 99%.',
  '99.9%, because that leaves room.',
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
  ['It was down for 30 minutes.', '30 minutes'],
  ['It was down for {= 30 as minutes}.', '30 minutes'],
  ['It was down for {= 5 * 9 as minutes}.', '45 minutes'],
  ['That leaves {= 43.2 - 30 as minutes}.', '13.2 minutes'],
  ['That took {= 30 / 43.2 as percent}.', '69%'],
  ['It cost {= 900 * 47 as money}.', '42,300'],
])('“%s” is named', (text, figure) => {
  expect(uncheckedIn(text)).toEqual([figure])
})
