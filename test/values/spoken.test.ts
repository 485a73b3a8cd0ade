// A value in words means the same in people's talk, a review, a sum and a command.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { minutesOf } from '../../src/values/clock-time.ts'
import { valuesInMessage } from '../../src/values/messages.ts'
import type { ScannedValue } from '../../src/values/types.ts'
import { isShare, valuesIn } from '../../src/values/values.ts'
import { played } from '../support/channel.ts'
import '../support/seed.ts'

type Reading = readonly [kind: string, value: number]

const rounded = (kind: string, value: number): Reading => [kind, Number(value.toFixed(9))]

const readingsOf = (values: readonly ScannedValue[]): Reading[] =>
  values.map((each) =>
    each.kind === 'time'
      ? rounded('time', minutesOf(each.text))
      : rounded(isShare(each) ? 'share' : each.kind, each.value),
  )

const HOURS = 'one two three four five six seven eight nine ten eleven'.split(' ')
const hour = fc
  .integer({ min: 2, max: 11 })
  .chain((n) => fc.constantFrom([n, `${n}`] as const, [n, `${HOURS[n - 1]}`] as const))

/** Each spelling, and its minutes from the hour that it names. */
const TIMES = Object.entries({
  'half H': 30,
  'half past H': 30,
  'quarter past H': 15,
  'a quarter past H': 15,
  'quarter to H': -15,
  'ten past H': 10,
  'twenty to H': -20,
  "H o'clock": 0,
  'H in the morning': 0,
  'H in the evening': 720,
  'half past H in the evening': 750,
})

function expectBoth(text: string, reading: Reading): void {
  expect(readingsOf(valuesIn(text)), text).toEqual([reading])
  expect(readingsOf(valuesInMessage(text)), text).toEqual([reading])
}

describe('talk and a message to Nines are read alike', () => {
  test('time in words', async () => {
    const frame = fc.constantFrom('it broke at T', 'failing since T, sorry', 'it lasted until T')
    await fc.assert(
      fc.property(hour, fc.constantFrom(...TIMES), frame, ([n, written], [spelling, shift], text) =>
        expectBoth(text.replace('T', spelling.replace('H', written)), ['time', 60 * n + shift]),
      ),
    )
  })

  test('time in figures', async () => {
    const spelling = fc.constantFrom('H:M', 'H.M', 'HhM', 'H:M hrs')
    await fc.assert(
      fc.property(fc.integer({ min: 13, max: 23 }), fc.integer({ min: 10, max: 59 }), spelling, (h, m, text) =>
        expectBoth(`it broke at ${text.replace('H', `${h}`).replace('M', `${m}`)}`, ['time', 60 * h + m]),
      ),
    )
  })

  test.each([
    ['47 minutes', 47],
    ['1h30m', 90],
    ['half an hour', 30],
    ['a quarter of an hour', 15],
    ['3 quarters of an hour', 45],
    ['an hour and a half', 90],
    ['an hour twenty', 80],
    ['an hour and 50', 110],
    ['2 hours and 20', 140],
    ['1 hr and 25', 85],
    ['2 hours and quarter', 135],
  ])('length: %s', (length, minutes) => expectBoth(`it was down for ${length}`, ['length', 60 * minutes]))

  test.each([
    ['30%', 0.3],
    ['half', 0.5],
    ['two thirds', 2 / 3],
    ['1 in 4', 0.25],
    ['8 out of 10', 0.8],
  ])('share: %s', (share, value) => expectBoth(`it hit ${share} of the users`, rounded('share', value)))
})

test.each(['we went from ten to five replicas', 'half the users', 'it takes five to ten minutes'])(
  'there is no time of day in: %s',
  (text) => expect(valuesIn(text).filter(({ kind }) => kind === 'time' || kind === 'range')).toEqual([]),
)

test('the day of a date is no minutes', () => {
  expect(valuesIn('down 2 hours 3 Nov')).toMatchObject([{ value: 7200 }, { kind: 'day', text: '3 Nov' }])
})

test.each([
  'down from half ten to 11:15, slo 99.9',
  '/budget 99.9 half ten to 11:15',
  'down 45 minutes at half ten, slo 99.9',
  '/slo set api 99.9 || log 45 minutes on api at half ten || /slo api',
  '/slo set api 99.9 || /slo log api half ten to 11:15 || /slo api',
  '/slo set api 99.9 || /slo log api from half past 11 to 12:15 || /slo api',
  '/slo set api 99.9 || /slo log api 45m at five past 3pm || /slo api',
])('a time in words is no share and no length: %s', { tags: 'guessing' }, async (messages) => {
  expect((await played(messages)).reply.answer).toMatchObject({ spentSeconds: 45 * 60 })
})
