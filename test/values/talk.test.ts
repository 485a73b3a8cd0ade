// Values as people type them in incident chat.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sharesIn, statedShares } from '../../src/assistant/check/common-figures.ts'
import { timeOfDayText } from '../../src/values/clock-time.ts'
import {
  clockTimesOf,
  dateIn,
  daysInMessage,
  lowerEndsIn,
  typedSecondsOf,
  valuesInMessage,
} from '../../src/values/messages.ts'
import type { ScannedValue } from '../../src/values/types.ts'
import { isShare } from '../../src/values/values.ts'

/** A question mark says that a time may be pm. */
function readingsOf(value: ScannedValue, text: string): string[] {
  const days = daysInMessage(text).flatMap(({ from, day }) => (from === value.from ? day : []))
  const times = clockTimesOf(value).map(({ minutes, mayBePm, zone = '' }) =>
    `${timeOfDayText(minutes)}${mayBePm ? '?' : ''} ${zone}`.trim(),
  )
  const seconds = typedSecondsOf(value)
  if (seconds) return [`${seconds / 60}m`]
  if (isShare(value)) return [`${value.amount?.n}/${value.amount?.d}`]
  return value.kind === 'number' ? [`#${value.value}`] : [...days, ...times]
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
  ['from 9 to half ten', '09:00?, 10:30?'],
  ['from ten to five', '10:00?, 05:00?'],
  ['between 9 and half 9', '09:00?, 09:30?'],
  ['11-1pm PT', '11:00 America/Los_Angeles, 13:00 America/Los_Angeles'],
  ['14:02-14:49 UTC+2', '14:02 +02:00, 14:49 +02:00'],
  ['2pm-3pm', '14:00, 15:00'],
  ['14:02Z-14:49Z', '14:02 UTC, 14:49 UTC'],
  ['0915 to 1040', '09:15, 10:40'],
  ['fri 23:00 til sat 14:30', 'fri, sat, 23:00, 14:30'],
  ['14:05 Berlin time', '14:05 Europe/Berlin'],
  ['14:05 yesterday UTC', '14:05 UTC, yesterday'],
  ['2026-11-20T14:02:30Z', '2026-11-20, 14:02:30 UTC'],
  ['change 14:05 to 14:10', '14:05, 14:10'],
  ['14:05 - 3 pods died', '14:05, #3'],
  ["yesterday's outage", "yesterday's"],
  ['yday', 'yday'],
  ['last thurs', 'last thurs'],
  ['the 17th', 'the 17th'],
  ['two days ago', '2 days ago'],
  ['last night', 'yesterday'],
  ['9:30 this morning', '09:30?, today'],
  ['25m', '25m'],
  ['1h47', '107m'],
  ['down for 3:30 minutes', '3.5m'],
  ['an hour and a half', '90m'],
  ['a quarter of an hour', '15m'],
  ['an hour and forty-six', '106m'],
  ['five to ten minutes', '#5, 10m'],
  ['for the last 10 min', '10m'],
  ['for the past hour', '60m'],
  ['5 minutes in', '5m'],
  ['5 minutes in total', '5m'],
  ['ten mins later', '10m'],
  ['down for 20 min after the deploy', '20m'],
  ['10 min sooner', '10m'],
  ['5 more minutes', '5m'],
  ['5 min less', '5m'],
  ['more like 1h10', '70m'],
  ['30%', '3/10'],
  ['30-40%', '#30, 2/5'],
  ['from 30% to 40%', '3/10, 2/5'],
  ['28 procent', '7/25'],
  ['a third', '1/3'],
  ['a quarter', '1/4'],
  ['half', '1/2'],
  ['1 in 4', '1/4'],
  ['one call in five', '1/5'],
  ['90 of our 360 stores', '1/4'],
  ['every second request', '1/2'],
  ['make that 40', '#40'],
  ['at 9 stores', '#9'],
  ['load peaked at 12', '#12'],
  ['version 2.14', '#2.14'],
  ['scaled from 3 to 6', '#3, #6'],
  ['99.95', '#99.95'],
  ['5 of 0', ''],
  ['shard 7 of 10', ''],
  ['it sat idle on the 2nd attempt', ''],
  ['a third party', ''],
  ['good morning', ''],
  ['p99, INC-1405, us-east-1, 503s, v1.20, 25:61', ''],
  ['https://example.com/at/14:05 :100:', ''],
] as const

test.each(CASES)('%s', (text, expected) => {
  const found = valuesInMessage(text).flatMap((value) => readingsOf(value, text))
  expect(found.join(', ')).toBe(expected)
})

test('values are in order, and never overlap', async () => {
  const word = fc.oneof(fc.constantFrom(...CASES.flatMap(([text]) => [text, ...text.split(' ')])), fc.string())
  await fc.assert(
    fc.property(fc.array(word), fc.constantFrom(' ', '', '-'), (words, gap) => {
      const text = words.join(gap)
      let end = 0
      for (const value of valuesInMessage(text)) {
        expect(value.from).toBeGreaterThanOrEqual(end)
        expect(value.to).toBeGreaterThan(value.from)
        end = value.to
      }
    }),
    { numRuns: 1000 },
  )
})

test.each([
  ['90 of our 360 stores', '1/4'],
  ['2,700 builds out of 9,000 failed', '3/10'],
  ['one time in three', '1/3'],
])('%s states a share', (text, share) => {
  expect(statedShares(text).map(({ n, d }) => `${n}/${d}`)).toContain(share)
})

test('the total may come first', () => expect(sharesIn('out of 2,400 attempts, 1,920 failed')).toContain(0.8))

test.each([
  ['30-40%', [0.3]],
  ['five to ten minutes', [300]],
  ['from 30 to 40%', []],
])('the lower end of %s', (text, ends) => expect(lowerEndsIn(text).map(({ value }) => value)).toEqual(ends))

test.each([
  ['Christmas Eve', '24 dec'],
  ['next Friday', 'next friday'],
  ['the 3rd of March', 'the 3rd of march'],
  ['31 Feb', undefined],
  ['Friday or so', undefined],
])('%s as a date', (text, day) => expect(dateIn(text)).toBe(day))
