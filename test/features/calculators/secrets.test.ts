import { expect, test } from 'vitest'
import { entropy } from '../../../src/features/calculators/secrets.ts'
import { answerOf } from './answer-of.ts'

test.each([
  [8, 62, 47.63],
  [32, 16, 128],
  [6, 7776, 77.55],
])('%i picks from %i are %d bits', async (length, size, bits) => {
  expect(await answerOf(entropy, { length, size })).toMatchObject({ bits: expect.closeTo(bits, 2) })
})

test('a PIN of four digits takes 5,000 guesses, which is 50 hours at 100 an hour', async () => {
  const { log2Seconds } = await answerOf(entropy, { length: 4, size: 10, rate: '100/h' })
  expect(2 ** Number(log2Seconds) / 3600).toBeCloseTo(50, 6)
})

test('powers of two stay finite where the numbers do not', async () => {
  expect(await answerOf(entropy, { bits: 4096, rate: '1e10/s' })).toMatchObject({
    log2Seconds: expect.closeTo(4095 - 33.22, 2),
  })
})
