import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { speedUp } from '../../../src/features/calculators/amdahl.ts'
import { peakLoad, throughput, usl } from '../../../src/features/calculators/usl.ts'
import { ratio, toNumber } from '../../../src/lib/math/rational.ts'
import { answerOf, replyOf } from './answer-of.ts'

const law = fc.record({
  alpha: fc.double({ min: 0, max: 1, noNaN: true }),
  beta: fc.double({ min: 1e-5, max: 0.5, noNaN: true }),
  gamma: fc.double({ min: 0.1, max: 1000, noNaN: true }),
})

test('alpha 0.02 and beta 0.0005 peak at 44 nodes, 15.4 times one', () => {
  const found = peakLoad({ alpha: 0.02, beta: 0.0005, gamma: 1 })
  expect(found?.at).toBeCloseTo(44.27, 2)
  expect(found?.nodes).toBe(44)
  // 44 / (1 + 0.02 * 43 + 0.0005 * 44 * 43) = 44 / 2.806
  expect(found?.throughput).toBeCloseTo(44 / 2.806, 10)
})

test('one node gives gamma', () => {
  expect(throughput({ alpha: 0.3, beta: 0.1, gamma: 250 }, 1)).toBe(250)
})

test('no whole number of nodes does better than the peak', async () => {
  await fc.assert(
    fc.property(law, (one) => {
      const found = peakLoad(one)
      const most = Math.max(...Array.from({ length: 400 }, (_, i) => throughput(one, i + 1)))
      expect(most).toBeLessThanOrEqual((found?.throughput ?? 0) * (1 + 1e-12))
      expect(found && throughput(one, found.nodes)).toBe(found?.throughput)
    }),
  )
})

test('without the cost of agreement it is Amdahl with a serial share of alpha', async () => {
  for (const n of [1, 2, 8, 64, 1000]) {
    expect(throughput({ alpha: 0.05, beta: 0, gamma: 1 }, n)).toBeCloseTo(toNumber(speedUp(ratio(95, 100), n)), 10)
  }
  expect(peakLoad({ alpha: 0.05, beta: 0, gamma: 1 })).toBeNull()
  expect((await answerOf(usl, { alpha: 0.05, beta: 0 })).ceiling).toBeCloseTo(20, 10)
  expect((await answerOf(usl, { alpha: 0, beta: 0 })).ceiling).toBeNull()
  expect((await answerOf(usl, { alpha: 0.05, beta: 0.1 })).ceiling).toBeNull()
})

test('everything serial peaks at one node', () => {
  expect(peakLoad({ alpha: 1, beta: 0.01, gamma: 1 })).toMatchObject({ at: 1, nodes: 1 })
})

test('the chart runs from one node to twice the peak', async () => {
  const { blocks } = await replyOf(usl, { alpha: 0.02, beta: 0.0005 })
  const labels = blocks.find((block) => block.kind === 'chart')?.chart.labels ?? []
  expect([labels[0], labels.at(-1), new Set(labels).size]).toEqual(['1', '88', 16])
})
