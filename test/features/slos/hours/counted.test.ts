// Counted time, against a reference that reads the clock for every minute, and the parser of its lists.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readHolidays } from '../../../../src/features/slos/hours/holidays.ts'
import { DAYS } from '../../../../src/values/day.ts'
import { countedBetween, countedSpans, type Schedule, whenCounted } from '../../../../src/values/hours/counted.ts'
import { readSpans, spansText, type WeeklySpan } from '../../../../src/values/hours/spans.ts'

const MINUTE = 60_000
const DAY = 1440 * MINUTE

/** Days on which these zones' clocks change: by an hour, by half an hour, at midnight, and not at all. */
const CHANGES = [
  ['Europe/Berlin', '2027-03-28'],
  ['Europe/Berlin', '2027-10-31'],
  ['America/New_York', '2027-11-07'],
  ['Australia/Lord_Howe', '2027-04-04'],
  ['America/Santiago', '2027-09-05'],
  ['America/Santiago', '2027-04-04'],
  ['Asia/Kathmandu', '2027-07-01'],
] as const

const anySpan: fc.Arbitrary<WeeklySpan> = fc
  .tuple(fc.subarray([...DAYS], { minLength: 1 }), fc.nat(1439), fc.integer({ min: 1, max: 1439 }))
  .map(([days, from, length]) => ({ days, from, to: from + length }))
  // 23:59 is read as the day's end.
  .filter(({ to }) => to % 1440 !== 1439)
const anyList = fc.array(anySpan, { maxLength: 3 })
const anyWeek = fc.record({ hours: anyList, maintenance: anyList })

/** What the clocks show. Their offset only changes on a quarter hour. */
function clocksIn(zone: string) {
  const known = new Map<number, Temporal.ZonedDateTime>()
  return (at: number) => {
    const quarter = at - (at % (15 * MINUTE))
    const local = known.get(quarter) ?? Temporal.Instant.fromEpochMilliseconds(quarter).toZonedDateTimeISO(zone)
    known.set(quarter, local)
    const minute = 60 * local.hour + local.minute + (at - quarter) / MINUTE
    return { date: `${local.toPlainDate()}`, day: local.dayOfWeek - 1, minute }
  }
}

function covers(spans: readonly WeeklySpan[], day: number, minute: number): boolean {
  const isOn = ({ days, from, to }: WeeklySpan, back: number): boolean =>
    days.includes(DAYS[(day + 7 - back) % 7] ?? 'mon') && from <= minute + 1440 * back && minute + 1440 * back < to
  return spans.some((span) => isOn(span, 0) || isOn(span, 1))
}

test.each(CHANGES)(
  'counted time and spending agree with counting each minute in %s around %s',
  async (zone, date) => {
    const clockAt = clocksIn(zone)
    const from = Date.parse(date) - 2 * DAY
    const minutes = Array.from({ length: 4 * 1440 }, (_, nth) => ({
      at: from + nth * MINUTE,
      ...clockAt(from + nth * MINUTE),
    }))
    const anyMinute = fc.nat(minutes.length - 1).map((nth) => from + nth * MINUTE)
    const anyHolidays = fc.subarray([...new Set(minutes.map(({ date }) => date))], { maxLength: 2 })
    const scene = fc.tuple(anyWeek, anyWeek, anyMinute, anyHolidays)
    await fc.assert(
      fc.property(scene, ([first, second, since, holidays]) => {
        const weeks = [first, second].map(({ hours, maintenance }, at) => ({
          since: at * since,
          hours: spansText(hours) || undefined,
          maintenance: spansText(maintenance) || undefined,
        }))
        const schedule: Schedule = { zone, weeks, holidays }
        const counted = minutes.filter(({ at, date, day, minute }) => {
          const { hours, maintenance } = at < since ? first : second
          const isOpen = hours.length === 0 || covers(hours, day, minute)
          return isOpen && !covers(maintenance, day, minute) && !holidays.includes(date)
        })
        const period = { from, to: from + 4 * DAY, kind: 'calendar', text: '', schedule } as const
        const middle = counted[counted.length >> 1]

        expect(countedBetween(period.from, period.to, schedule)).toBe(counted.length * MINUTE)
        expect(countedSpans(period).reduce((sum, span) => sum + span.to - span.from, 0)).toBe(counted.length * MINUTE)
        if (middle) expect(whenCounted(((counted.length >> 1) + 1) * MINUTE, period)).toBe(middle.at + MINUTE)
      }),
      { numRuns: 20 },
    )
  },
)

test('a year adds up from its days', () => {
  const weeks = [{ since: 0, hours: 'Mon-Fri 08:00-18:00' }]
  const schedule = { zone: 'Europe/Berlin', weeks, holidays: ['2027-05-06', '2027-05-08'] }
  // 2027 has 261 weekdays, and the second holiday is a Saturday.
  expect(countedBetween(Date.parse('2027-01-01'), Date.parse('2028-01-01'), schedule)).toBe(260 * 600 * MINUTE)
})

describe('a list of spans', () => {
  test.each([
    ['mon-fri 9-5', 'Mon-Fri 09:00-17:00'],
    ['9am to 5:30pm on weekdays', 'Mon-Fri 09:00-17:30'],
    ['Mon-Fri 08:00-12:00, 13:00-17:00; Sat 9-1', 'Mon-Fri 08:00-12:00, Mon-Fri 13:00-17:00, Sat 09:00-13:00'],
    ['Mon, Wed and Fri 22-6', 'Mon,Wed,Fri 22:00-06:00'],
    ['every Sunday from 2-4am', 'Sun 02:00-04:00'],
    ['every day 23:30–00:30', 'daily 23:30-00:30'],
    ['Fri-Mon 20:00-midnight', 'Mon,Fri,Sat,Sun 20:00-24:00'],
    ['24x5', 'Mon-Fri 00:00-24:00'],
    ['Mon-Fri 8-8, weekends', 'Mon-Fri 08:00-20:00, Sat-Sun 00:00-24:00'],
  ])('%s is %s', (given, read) => expect(spansText(readSpans(given))).toBe(read))

  test('reads back as it is written', async () => {
    const lists = fc.uniqueArray(anySpan, { minLength: 1, selector: (span) => spansText([span]) })
    await fc.assert(fc.property(lists, (spans) => void expect(readSpans(spansText(spans))).toEqual(spans)))
  })

  test.each([
    ['first Sunday 02:00-04:00', '“first Sunday”'],
    ['every other Sunday 2-4', '“every other Sunday”'],
    ['4 hours a month', '“4 hours a month”'],
    ['Sun 02:00-04:00, max 4h', '“max 4h”'],
    ['Mon-Fri 9-17 CET', 'zone='],
    ['Mon 25:00-26:00', 'no clock'],
    ['Mon 08:00-08:00', 'ends when it starts'],
    ['09:00-17:00', 'On which days'],
    ['business hours', 'Which days and times'],
    ['9-12 Mon 13-17', 'which days go with which times'],
    ['Mon 01:00-02:00, '.repeat(21), 'up to 20'],
    ['1-2 '.repeat(1000), 'up to 20'],
  ])('refuses %.40s by name', (given, words) => expect(() => readSpans(given)).toThrow(words))
})

describe('a list of holidays', () => {
  const today = Temporal.PlainDate.from('2027-05-20')
  test.each([
    ['2027-05-17 2027-05-06', ['2027-05-06', '2027-05-17']],
    ['25 Dec and Jan 1, 2028', ['2027-12-25', '2028-01-01']],
    ['30 Dec to 1 Jan', ['2027-12-30', '2027-12-31', '2028-01-01']],
  ])('reads %s', (given, days) => expect(readHolidays(given, today)).toEqual(days))

  test.each([
    ['German public holidays', 'no calendar of holidays'],
    ['Sunday', '“Sunday”'],
    ['2027-02-30', '“2027-02-30”'],
    ['3/11', 'Is “3/11”'],
    ['2027-01-01 to 2027-12-31', 'up to 100'],
    ['2027-01-01, '.repeat(101), 'up to 100'],
  ])('refuses %.40s', (given, words) => expect(() => readHolidays(given, today)).toThrow(words))
})
