import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { coordination, roundTrip, waitFor } from '../../../src/features/calculators/network.ts'
import { decimal, ratio } from '../../../src/lib/math/rational.ts'
import { answerOf } from './answer-of.ts'

const ms = (n: number) => ratio(n, 1000)

test('100 km are 1 ms there and back, New York to London at least 55.7 ms', () => {
  expect(roundTrip(ratio(100))).toEqual(ms(1))
  expect(roundTrip(ratio(5570))).toEqual(decimal('0.0557'))
})

test('a leader with copies at 1, 70, 80 and 140 ms waits 70 for a majority and 140 for all', async () => {
  expect(await answerOf(coordination, { trips: '140ms 1ms 80ms 70ms' })).toMatchObject({
    copies: 5,
    majority: 3,
    byMajoritySeconds: 0.07,
    byAllSeconds: 0.14,
    writesPerKey: 100 / 7,
  })
})

test('two copies wait for each other, and without a wait a key has no limit', async () => {
  expect(await answerOf(coordination, { trips: '60ms' })).toMatchObject({ majority: 2, byMajoritySeconds: 0.06 })
  expect(await answerOf(coordination, { trips: '0ms' })).toMatchObject({ writesPerKey: null })
})

test('answers that arrive one by one reach the number at the time found', async () => {
  const trips = fc.array(fc.integer({ min: 0, max: 300 }), { minLength: 1, maxLength: 9 })
  await fc.assert(
    fc.property(trips, fc.nat(), (list, pick) => {
      const acks = 1 + (pick % (list.length + 1))
      let at = 0
      while (1 + list.filter((one) => one <= at).length < acks) at++
      if (acks === 1) at = 0
      expect(waitFor(acks, list.map(ms))).toEqual(ms(at))
    }),
  )
})
