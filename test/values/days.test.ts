// The words for a day: one that has passed, and one that lies ahead.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readDate } from '../../src/values/dates.ts'
import { dayOf, daysMeant, weekdayText } from '../../src/values/day.ts'
import { dueDayIn } from '../../src/values/due-day.ts'

const clock = { now: Temporal.Instant.from('2026-03-05T12:00Z'), zone: 'UTC' }

test.each([
  ['the 3rd', '2026-03-03'],
  ['the 27th', '2026-02-27'],
  ['the 30th', undefined],
  ['13.12.', '2025-12-13'],
  ['13.12.2026', '2026-12-13'],
  ['31 Nov', undefined],
  ['3/2', undefined],
  ['Tue 3/2', '2026-02-03'],
  ['2/2', '2026-02-02'],
  ['Wed 3 Mar', undefined],
  ['Monday 9 March', '2026-03-09'],
])('on 5 March, an outage on "%s" was on %s', (text, day) => expect(dayOf(text, clock)?.toString()).toBe(day))

test.each([
  ['3 June', '2026-06-03'],
  ['3 junk', undefined],
])('on 5 March, a pause until "%s" ends on %s', (text, day) =>
  expect(readDate(text, Temporal.PlainDate.from('2026-03-05'))?.toString()).toBe(day),
)

const anyDay = fc.integer({ min: 0, max: 1500 }).map((days) => Temporal.PlainDate.from('2025-01-01').add({ days }))

test('a day ahead is the same for a pause and for an action', async () => {
  const words = fc.constantFrom(
    'Friday',
    'next Friday',
    'this Monday',
    'tomorrow',
    '24 Nov',
    'in 2 weeks',
    'the 15th',
  )
  await fc.assert(
    fc.property(anyDay, words, (today, text) => {
      const due = dueDayIn(text, { now: today.toZonedDateTime('UTC').toInstant(), zone: 'UTC' })
      expect(due).toBeDefined()
      expect(readDate(text, today)?.toString()).toBe(due)
    }),
  )
})

test('a day that is written with its year reads back in every tense', async () => {
  await fc.assert(
    fc.property(anyDay, anyDay, fc.constantFrom('past', 'future', 'deadline'), (today, day, tense) => {
      const text = weekdayText(day, day.add({ years: 1 }))
      expect(daysMeant(text, today, tense).map(String)).toEqual([String(day)])
    }),
  )
})
