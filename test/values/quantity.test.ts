// Typed lines and plain words share one scanner, so a way to write a value works in both.

import { expect, test } from 'vitest'
import { quantitiesIn } from '../../src/values/quantity.ts'
import { asker, openBot } from '../support/world.ts'

const bot = await openBot()
const who = asker({ now: Temporal.Instant.from('2026-11-20T22:00:00Z') })

test.each([
  ['a quarter of an hour', 900],
  ['five hours and a half', 19_800],
  ['one hundred and ten minutes', 6600],
  ['1 hour 20', 4800],
  ['½h', 1800],
  ['29s', 29],
  ['PT1M30.5S', 90.5],
  ['3:10 p.m. to 3:40 p.m. EST', 1800],
  ['11:30-1:15pm', 6300],
  ['from midnight until 2:20', 8400],
  ['06:30-07:10 UTC+2', 2400],
  ['2026-11-19 09:00 -05:00 to 2026-11-19 09:20 -05:00', 1200],
  ['mon 08:00-08:20, wed 08:10-08:18', 1680],
])('%s is %d seconds, typed or said', { tags: 'guessing' }, async (outage, spentSeconds) => {
  for (const say of [`/budget 99.9 30d ${outage}`, `we were down ${outage}, slo 99.9 over 30 days, what's left?`])
    expect((await bot.answer({ say }, who)).reply.answer, say).toMatchObject({
      spentSeconds,
      windowSeconds: 2_592_000,
    })
})

test.each([
  ['99.9 1d 2h', 'number 99.9 | duration 1d | duration 2h'],
  ['down 1d 2h', 'duration 1d 2h'],
  ['99.9 4w 2h', 'number 99.9 | duration 4w | duration 2h'],
  ['rebuild 6h 3 replicas', 'duration 6h | number 3'],
  ['5 into 3, 2', 'number 5 | number 3 | number 2'],
  ['38k of 12 mil', 'of 38k of 12 mil'],
  ['10m before paging', 'duration 10m'],
  ['2B requests of 1500B', 'number 2B | bytes 1500B'],
  ['a fully green p99 in eu-west-1', ''],
  ['per day 3 replicas', 'number 3'],
  ['3 x 14m at 6x 30d', 'duration 3 x 14m | times 6x | duration 30d'],
])('"%s" holds: %s', (text, expected) => {
  const found = quantitiesIn(text).map((each) => `${each.kind} ${each.text}`)
  expect(found.join(' | ')).toBe(expected)
})

test('digits beyond the precision of a double are kept', () => {
  expect(quantitiesIn('99.99999999999999999999%')).toMatchObject([{ share: { n: 10n ** 22n - 1n, d: 10n ** 22n } }])
})
