import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { amdahl, speedLimit, speedUp, workersFor } from '../../../src/features/calculators/amdahl.ts'
import { compare, decimal, ratio, toFixed } from '../../../src/lib/math/rational.ts'
import { replyOf } from './answer-of.ts'

test('5 % serial work caps the speed-up at 20 however many workers there are', () => {
  const p = decimal('0.95')
  expect(speedLimit(p)).toEqual(ratio(20))
  expect(toFixed(speedUp(p, 8), 2)).toBe('5.93')
  expect(compare(speedUp(p, 1_000_000), ratio(20))).toBeLessThan(0)
  expect(workersFor(p, ratio(20))).toBeNull()
  expect(workersFor(p, ratio(10))).toBe(19n)
  expect(speedUp(p, 19)).toEqual(ratio(10))
})

test('all serial never speeds up, all parallel has no limit', () => {
  expect(speedUp(ratio(0), 64)).toEqual(ratio(1))
  expect(workersFor(ratio(0), decimal('1.5'))).toBeNull()
  expect(speedUp(ratio(1), 64)).toEqual(ratio(64))
  expect(speedLimit(ratio(1))).toBeNull()
  expect(workersFor(ratio(1), decimal('6.5'))).toBe(7n)
})

test('the workers found reach the wanted speed-up, and one fewer does not', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 1000 }), fc.integer({ min: 100, max: 3000 }), (thousandths, hundredths) => {
      const [p, wanted] = [ratio(thousandths, 1000), ratio(hundredths, 100)]
      const n = workersFor(p, wanted)
      if (n === null) {
        expect(compare(speedUp(p, 1_000_000_000), wanted)).toBeLessThan(0)
        return
      }
      expect(compare(speedUp(p, Number(n)), wanted)).toBeGreaterThanOrEqual(0)
      if (n > 1n) expect(compare(speedUp(p, Number(n) - 1), wanted)).toBeLessThan(0)
    }),
  )
})

test('a wanted speed-up beyond the limit is answered beside a number of workers too', async () => {
  const reply = await replyOf(amdahl, { parallel: '90%', workers: 8, wanted: '20x' })
  expect(plainReply(reply)).toContain('No number of workers gets you to 20 times.')
})
