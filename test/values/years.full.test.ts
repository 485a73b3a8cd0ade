// The turn of the year: days, periods and due days that name their year once, in words, or not at all.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Context } from '../../src/core/context.ts'
import { actionsIn } from '../../src/features/incidents/actions/parse/action.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { periodName } from '../../src/lib/format/time-names.ts'
import { calendarName } from '../../src/values/calendar.ts'
import { dueDayIn, dueText } from '../../src/values/due-day.ts'
import { periodIn } from '../../src/values/periods/period.ts'
import { readPeriod } from '../../src/values/periods/read.ts'

const clockOn = (day: string, zone = 'UTC') => ({ now: Temporal.Instant.from(`${day}T12:00Z`), zone })

const periodOn = (day: string, text: string, zone = 'UTC') =>
  readPeriod(text, { asker: clockOn(day), zones: { get: async () => zone } } as unknown as Context, zone)

test.each([
  ['2026-12-30', 'last December', 'in December 2025'],
  ['2027-01-04', 'last December', 'in December 2026'],
  ['2026-12-30', 'December', 'in December 2026'],
  ['2026-12-30', 'Q4 last year', 'in Q4 2025'],
  ['2027-01-04', "last year's Q1", 'in Q1 2026'],
  ['2027-01-04', 'January of last year', 'in January 2026'],
  ['2027-01-04', 'week 53', 'in week 53 of 2026'],
  ['2025-12-30', 'week 1', 'in week 1 of 2026'],
  ['2027-01-04', 'H2', 'in H2 2026'],
  ['2027-01-04', 'H1 2025', 'in H1 2025'],
  ['2027-01-04', 'fourth quarter', 'in Q4 2026'],
  ['2027-01-04', 'YTD', 'in 2027'],
  ['2027-01-04', 'year before last', 'in 2025'],
])('on %s, "%s" is the period %s, alone and in a sentence', async (day, said, text) => {
  expect((await periodOn(day, said)).text).toBe(text)
  expect((await periodOn(day, periodIn(`how did we do in ${said}?`)?.period ?? '')).text).toBe(text)
})

test.each([
  ['2027-01-04', 'November to January 2027', '2026-11-01', '2027-02-01'],
  ['2027-01-04', 'December and January 2026', '2025-12-01', '2026-02-01'],
  ['2027-01-04', '20 Dec 2025 to 3 Jan', '2025-12-20', '2026-01-04'],
  ['2026-12-25', '20 Dec to 3 Jan', '2026-12-20', '2027-01-04'],
  ['2026-12-30', 'October to December last year', '2025-10-01', '2026-01-01'],
  ['2026-12-30', '9 Nov last year', '2025-11-09', '2025-11-10'],
])('on %s, "%s" runs from %s to the start of %s', async (day, said, from, to) =>
  expect(await periodOn(day, said)).toMatchObject({ from: Date.parse(from), to: Date.parse(to) }),
)

test.each(['week 53 of 2025', 'week 54'])('"%s" is refused', (said) =>
  expect(periodOn('2026-12-30', said)).rejects.toThrow('The calendar has no week'),
)

test.each([
  ['add tracing, Mia, by Q1', 'add tracing', 'Mia', '2027-03-31'],
  ['add tracing, Mia, in January', 'add tracing', 'Mia', '2027-01-31'],
  ['add tracing, Mia, before January', 'add tracing', 'Mia', '2026-12-31'],
  ['add tracing, Mia, by H1 next year', 'add tracing', 'Mia', '2027-06-30'],
  ['add tracing, Mia, next quarter', 'add tracing', 'Mia', '2027-03-31'],
  ['add tracing, Mia, by the end of next year', 'add tracing', 'Mia', '2027-12-31'],
  ['add tracing, Mia, by week 2', 'add tracing', 'Mia', '2027-01-15'],
  ['add tracing, Mia, by Friday 5pm', 'add tracing', 'Mia', '2027-01-01'],
  ['add tracing, Mia, by 2027-01-08 17:00 UTC', 'add tracing', 'Mia', '2027-01-08'],
  ['add tracing, Mia, by 2027-01-08T12:00:00Z', 'add tracing', 'Mia', '2027-01-08'],
  ['add tracing, Mia, by 2027-01-08T23:30:00Z', 'add tracing', 'Mia', '2027-01-09'],
  ['add tracing, Jan, Friday', 'add tracing', 'Jan', '2027-01-01'],
  [`add tracing ${mention('U2')} by Jan 8`, 'add tracing', mention('U2'), '2027-01-08'],
  ['add tracing by Jan 8 @Mia', 'add tracing', '@Mia', '2027-01-08'],
  ['go through it with @Mia by Jan 8', 'go through it with @Mia', null, '2027-01-08'],
  ['ask legal and loop in @Mia by Jan 8', 'ask legal and loop in @Mia', null, '2027-01-08'],
  ['add tracing, Mia, by the next release', 'add tracing, Mia, by the next release', 'Mia', null],
])('on 30 December in Berlin, the action "%s" is "%s"', (said, text, owner, due) =>
  expect(actionsIn(said, 'U1', clockOn('2026-12-30', 'Europe/Berlin'))).toEqual([{ text, owner, due }]),
)

test.each([
  'get the design approved by Jan',
  'look at the spike in December',
  'review the spike we saw in March',
  'find out why the queue was slow in February',
  'plan capacity for Q1',
  'replace H2',
  'add tracing, May',
  'move the backup to Friday 14:00',
])('the action "%s" has no due day', (text) =>
  expect(actionsIn(text, 'U1', clockOn('2026-12-30'))).toEqual([{ text, owner: null, due: null }]),
)

/** From 20 December to 10 January, in years with and without a week 53. */
const aroundNewYear = fc
  .tuple(fc.integer({ min: 2024, max: 2032 }), fc.nat(21))
  .map(([year, days]) => new Temporal.PlainDate(year, 12, 20).add({ days }))
const daysAway = fc.oneof(fc.integer({ min: -25, max: 25 }), fc.integer({ min: -800, max: 400 }))
const zones = fc.constantFrom('UTC', 'Pacific/Auckland', 'America/Los_Angeles')

test('around New Year, every due day that is printed reads back as the same one', async () => {
  await fc.assert(
    fc.property(aroundNewYear, daysAway, zones, (today, days, zone) => {
      const [clock, due] = [clockOn(`${today}`, zone), `${today.add({ days })}`]
      const printed = dueText(due, clock)
      expect(dueDayIn(printed, clock)).toBe(due)
      expect(actionsIn(`add tracing, Mia, due ${printed}`, 'U1', clock)).toEqual([
        { text: 'add tracing', owner: 'Mia', due },
      ])
    }),
    { numRuns: 400 },
  )
})

test('around New Year, every period that is printed reads back as the same one', async () => {
  const units = fc.constantFrom('day', 'week', 'month', 'quarter', 'half', 'year')
  const shapes = fc.constantFrom('one', 'range', 'pair', 'since')
  await fc.assert(
    fc.property(
      aroundNewYear,
      daysAway,
      units,
      shapes,
      fc.nat(20),
      zones,
      async (today, days, unit, shape, more, zone) => {
        const day = today.add({ days })
        const nth = (later: number): string =>
          unit === 'day' ? `${day.add({ days: later })}` : calendarName(unit, day, -later)
        const said = {
          one: nth(0),
          range: `${nth(0)} to ${nth(more)}`,
          pair: `${nth(0)} and ${nth(1)}`,
          since: `since ${nth(0)}`,
        }[shape]
        const { from, to, text } = await periodOn(`${today}`, said, zone)
        const onButton = shape === 'one' ? (periodName(said) ?? []) : []

        for (const printed of [text.replace(/^(?:in|on) /, ''), onButton].flat())
          expect(await periodOn(`${today}`, printed, zone), `${said} as ${printed}`).toMatchObject({ from, to })
      },
    ),
    { numRuns: 400 },
  )
})
