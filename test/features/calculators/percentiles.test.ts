import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { percentileOf, percentiles } from '../../../src/features/calculators/latency.ts'
import { compare, decimal, ratio } from '../../../src/lib/math/rational.ts'
import { answerOf } from './answer-of.ts'

const sorted = (list: number[]) => list.map((one) => ratio(one)).sort(compare)

test('nearest rank on the textbook list 15, 20, 35, 40, 50', () => {
  const list = sorted([35, 20, 15, 50, 40])
  const found = ['0.05', '0.3', '0.4', '0.5', '0.999'].map((share) => percentileOf(list, decimal(share)).value)
  expect(found).toEqual(sorted([15, 20, 20, 35, 50]))
})

test('the usual five on 1 to 200, and the samples that each needs', async () => {
  const samples = Array.from({ length: 200 }, (_, i) => 200 - i).join(', ')
  expect(await answerOf(percentiles, { samples })).toMatchObject({
    n: 200,
    min: 1,
    max: 200,
    mean: 100.5,
    percentiles: [100, 180, 190, 198, 200].map((value, at) => ({ value, needs: [2, 10, 20, 100, 1000][at] })),
  })
})

test('at least the share of samples is at or below a percentile, and it is the maximum only with too few', async () => {
  const samples = fc.array(fc.integer({ min: -50, max: 50 }), { minLength: 1, maxLength: 60 })
  await fc.assert(
    fc.property(samples, fc.integer({ min: 1, max: 99 }), (list, hundredths) => {
      const { value, isMaximum, needs } = percentileOf(sorted(list), ratio(hundredths, 100))
      expect(list.filter((one) => one <= value.n).length * 100).toBeGreaterThanOrEqual(hundredths * list.length)
      expect(list.filter((one) => one < value.n).length * 100).toBeLessThan(hundredths * list.length)
      expect(isMaximum).toBe(list.length < needs)
    }),
  )
})
