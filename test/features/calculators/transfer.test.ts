import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { transfer } from '../../../src/features/calculators/network.ts'
import { answerOf, replyOf } from './answer-of.ts'

const far = { bandwidth: '1 Gbit/s', rtt: '100ms' }

test('1 Gbit/s at 100 ms holds 12.5 MB in flight, and a scaled window fills that', async () => {
  expect(await answerOf(transfer, { ...far, size: '125 MB' })).toMatchObject({
    productBytes: 12_500_000,
    limit: 'bandwidth',
    seconds: 1,
  })
})

test('without scaling one connection gets 65,535 bytes a round trip: 5.24 Mbit/s at 100 ms', async () => {
  const found = await answerOf(transfer, { ...far, size: '65535000 bytes', window: '65535 bytes' })
  expect(found).toMatchObject({ limit: 'window', throughput: 5_242_800, seconds: 100 })
})

test('a window of exactly the product is not a limit', async () => {
  expect(await answerOf(transfer, { ...far, window: '12500000 bytes' })).toMatchObject({ limit: 'bandwidth' })
  expect(await answerOf(transfer, { ...far, window: '12499999 bytes' })).toMatchObject({ limit: 'window' })
})

test('without a round trip, a window is never said to be harmless', async () => {
  const reply = await replyOf(transfer, { bandwidth: '1 Gbit/s', size: '1 GB', window: '64 KB' })
  expect(reply.answer).toMatchObject({ seconds: 8 })
  expect(plainReply(reply)).toContain('may slow it down')
})

test('the lower of the two limits is the throughput', async () => {
  const some = fc.integer({ min: 1, max: 1e6 })
  await fc.assert(
    fc.property(some, fc.integer({ min: 1, max: 5000 }), some, async (line, ms, bytes) => {
      const { throughput } = await answerOf(transfer, {
        bandwidth: `${line} kbit/s`,
        rtt: `${ms}ms`,
        window: `${bytes} bytes`,
      })
      expect(throughput).toBeCloseTo(Math.min(1000 * line, (8000 * bytes) / ms), 3)
    }),
  )
})
