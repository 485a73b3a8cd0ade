import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { backoff, backoffWaits } from '../../../src/features/calculators/backoff.ts'
import { decimal, least, mul, pow, ratio } from '../../../src/lib/math/rational.ts'
import { answerOf } from './answer-of.ts'

test('100 ms doubled five times under a cap of 1 s', async () => {
  expect(await answerOf(backoff, { base: '100ms', cap: '1s', retries: 5 })).toMatchObject({
    waits: [0.1, 0.2, 0.4, 0.8, 1].map((wait, at) => ({
      retry: at + 1,
      longestSeconds: wait,
      expectedSeconds: wait / 2,
    })),
    longestSeconds: 2.5,
    expectedSeconds: 1.25,
  })
})

test('each wait is min(cap, base * factor^i)', async () => {
  const some = fc.integer({ min: 1, max: 5000 })
  await fc.assert(
    fc.property(some, some, fc.integer({ min: 10, max: 40 }), fc.integer({ min: 0, max: 20 }), (b, c, f, retries) => {
      const [base, cap, factor] = [ratio(b, 1000), ratio(c, 10), ratio(f, 10)]
      expect(backoffWaits(base, factor, cap, retries)).toEqual(
        Array.from({ length: retries }, (_, i) => least(cap, mul(base, pow(factor, i)))),
      )
    }),
  )
})

test('a base above the cap is cut', () => {
  expect(backoffWaits(ratio(5), decimal('1.0001'), ratio(2), 1000)).toEqual(Array(1000).fill(ratio(2)))
})

test('waits that outgrow a hundred years ask for a cap, and are never capped in silence', async () => {
  expect(await answerOf(backoff, { base: '1s', retries: 30 })).toMatchObject({ longestSeconds: 2 ** 30 - 1 })
  await expect(answerOf(backoff, { base: '1s', retries: 40 })).rejects.toMatchObject({
    code: 'missing',
    option: 'cap',
  })
})
