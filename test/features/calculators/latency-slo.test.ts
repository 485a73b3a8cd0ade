import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { latencySlo } from '../../../src/features/calculators/latency.ts'
import { answerOf } from './answer-of.ts'

const judged = (fast: number, slow: number, target: string) =>
  answerOf(latencySlo, { samples: '100ms, '.repeat(fast) + '400ms, '.repeat(slow), threshold: '300ms', target })

test('99 % under 300 ms: one slow in 100 is met with nothing left, two are not', async () => {
  expect(await judged(99, 1, '99%')).toMatchObject({
    good: 99,
    slow: 1,
    n: 100,
    share: 0.99,
    met: true,
    allowedSlow: 1,
  })
  expect(await judged(98, 2, '99%')).toMatchObject({ met: false })
})

test('the allowance is rounded down, and a near miss is not rounded into a pass', async () => {
  expect(await judged(199, 0, '99%')).toMatchObject({ allowedSlow: 1 })
  expect(await judged(197, 2, '99%')).toMatchObject({ met: false })
})

test('a sample at the threshold is good', async () => {
  expect(await answerOf(latencySlo, { samples: '300ms 0.3s', threshold: '300ms' })).toMatchObject({ good: 2 })
})

test('the target is met exactly where the allowance is not overspent', async () => {
  const some = fc.integer({ min: 1, max: 20 })
  await fc.assert(
    fc.property(some, some, fc.integer({ min: 50, max: 99 }), async (fast, slow, percent) => {
      const { met, allowedSlow } = await judged(fast, slow, `${percent}%`)
      expect(met).toBe(slow <= Number(allowedSlow))
    }),
  )
})
