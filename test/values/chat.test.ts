// Values as people type them in incident chat.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { timeOfDayText } from '../../src/values/clock-time.ts'
import { type ChatValue, chatValuesIn, pastDayOf } from '../../src/values/scan/chat.ts'

/** A question mark says that a time may be pm. */
function fieldsOf(value: ChatValue): (string | undefined)[] {
  switch (value.kind) {
    case 'time':
      return [value.edge, timeOfDayText(value.minutes) + (value.mayBePm ? '?' : ''), value.zone]
    case 'minute':
      return [`:${value.minute}`]
    case 'day':
      return [value.day, value.part]
    case 'part':
      return [value.part]
    case 'length':
      return [`${value.seconds / 60}m`, value.relation]
    case 'share':
      return [`${value.share.n}/${value.share.d}`]
    case 'number':
      return [`#${value.value}`]
  }
}

const CASES = [
  ['4:10', '04:10?'],
  ['04:10, 4pm or 16:10', '04:10, 16:00, 16:10'],
  ['9 in the evening', '21:00'],
  ['2 at night', '02:00'],
  ['9.15', '09:15?'],
  ['20h35', '20:35'],
  ['1405', '14:05'],
  ['at 9', '09:00?'],
  ['9ish', '09:00?'],
  ['noon', '12:00'],
  ['half past 2', '02:30?'],
  ['ten to five', '04:50?'],
  ['ten to one', '12:50?'],
  ['quarter to midnight', '23:45'],
  ['at nine thirty', '09:30?'],
  ['from 9 to half ten', 'from 09:00?, to 10:30?'],
  ['from ten to five', 'from 10:00?, to 05:00?'],
  ['between 9 and half 9', 'from 09:00?, to 09:30?'],
  ['11-1pm PT', 'from 11:00 America/Los_Angeles, to 13:00 America/Los_Angeles'],
  ['14:02-14:49 UTC+2', 'from 14:02 +02:00, to 14:49 +02:00'],
  ['2pm-3pm', 'from 14:00, to 15:00'],
  ['14:02Z-14:49Z', 'from 14:02 UTC, to 14:49 UTC'],
  ['0915 to 1040', 'from 09:15, to 10:40'],
  ['fri 23:00 til sat 14:30', 'fri, from 23:00, sat, to 14:30'],
  ['14:05 Berlin time', '14:05 Europe/Berlin'],
  ['14:05 yesterday UTC', '14:05 UTC, yesterday'],
  ['2026-11-20T14:02:30Z', '2026-11-20, 14:02:30 UTC'],
  ['change 14:05 to 14:10', '14:05, 14:10'],
  ['14:05 - 3 pods died', '14:05, #3'],
  [':45', ':45'],
  ['quarter past', ':15'],
  ['at ten past', ':10'],
  ['at ten to', ':50'],
  ["yesterday's outage", 'yesterday'],
  ['yday', 'yday'],
  ['last thurs', 'last thurs'],
  ['the 17th', 'the 17th'],
  ['two days ago', 'two days ago'],
  ['last night', 'yesterday night'],
  ['9:30 this morning', '09:30?, today morning'],
  ['in the afternoon', 'afternoon'],
  ['over lunch', 'midday'],
  ['overnight', 'night'],
  ['25m', '25m'],
  ['1h47', '107m'],
  ['down for 3:30 minutes', '3.5m'],
  ['an hour and a half', '90m'],
  ['a quarter of an hour', '15m'],
  ['an hour and forty-six', '106m'],
  ['five to ten minutes', '10m'],
  ['for the last 10 min', '10m ago'],
  ['for the past hour', '60m ago'],
  ['5 minutes in', '5m in'],
  ['5 minutes in total', '5m'],
  ['ten mins later', '10m later'],
  ['down for 20 min after the deploy', '20m'],
  ['10 min sooner', '10m earlier'],
  ['5 more minutes', '5m longer'],
  ['5 min less', '5m shorter'],
  ['more like 1h10', '70m'],
  ['30%', '3/10'],
  ['30-40%', '2/5'],
  ['from 30% to 40%', '3/10, 2/5'],
  ['28 procent', '7/25'],
  ['a third', '1/3'],
  ['a quarter', '1/4'],
  ['half', '1/2'],
  ['1 in 4', '1/4'],
  ['one call in five', '1/5'],
  ['90 of our 360 stores', '1/4'],
  ['every second request', '1/2'],
  ['out of 2,400 attempts, 1,920 failed', '4/5'],
  ['make that 40', '#40'],
  ['at 9 stores', '#9'],
  ['load peaked at 12', '#12'],
  ['version 2.14', '#2.14'],
  ['scaled from 3 to 6', '#3, #6'],
  ['99.95', '#99.95'],
  ['5 of 0', '#5, #0'],
  ['shard 7 of 10', '#7, #10'],
  ['it sat idle on the 2nd attempt', ''],
  ['a third party', ''],
  ['good morning', ''],
  ['p99, INC-1405, us-east-1, 503s, v1.20, 25:61', ''],
  ['https://example.com/at/14:05 :100:', ''],
] as const

test.each(CASES)('%s', (text, expected) => {
  const found = chatValuesIn(text).map((value) => fieldsOf(value).filter(Boolean).join(' '))
  expect(found.join(', ')).toBe(expected)
})

test('values are in order, never overlap, and have the text that was typed', () => {
  const word = fc.oneof(fc.constantFrom(...CASES.flatMap(([text]) => [text, ...text.split(' ')])), fc.string())
  fc.assert(
    fc.property(fc.array(word), fc.constantFrom(' ', '', '-'), (words, gap) => {
      const text = words.join(gap)
      let end = 0
      for (const value of chatValuesIn(text)) {
        expect(value.from).toBeGreaterThanOrEqual(end)
        expect(value.to).toBeGreaterThan(value.from)
        expect(value.text).toBe(text.slice(value.from, value.to))
        expect(Object.values(value)).not.toContain(Number.NaN)
        end = value.to
      }
    }),
    { numRuns: 1000 },
  )
})

test.each([
  ['yday', '2026-11-19'],
  ['friday', '2026-11-20'],
  ['last fri', '2026-11-13'],
  ['the 27th', '2026-10-27'],
  ['tomorrow', undefined],
  ['3/11', undefined],
])('on Friday 20 November, "%s" was %s', (day, date) => {
  const clock = { now: Temporal.Instant.from('2026-11-20T12:00Z'), zone: 'UTC' }
  expect(pastDayOf(day, clock)?.toString()).toBe(date)
})
