import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { rto } from '../../../src/features/calculators/recovery.ts'
import { answerOf, replyOf } from './answer-of.ts'

test('5 min to detect, 20 to decide and 2 to switch miss an RTO of 15 min by 12, and deciding is the part to cut', async () => {
  const reply = await replyOf(rto, { detect: '5m', decide: '20m', switch: '2m', rto: '15m' })
  expect(reply.answer).toMatchObject({ totalSeconds: 1620, met: false, spareSeconds: -720, largest: 'decide' })
  expect(plainReply(reply)).toContain('deciding | 20m | 74.1%')
})

test('restoring and verifying count, and equal is met', async () => {
  const quick = { detect: '1m', decide: '1m', switch: '1m', rto: '3m' }
  expect(await answerOf(rto, quick)).toMatchObject({ met: true, spareSeconds: 0, missing: ['restore', 'verify'] })
  expect(await answerOf(rto, { ...quick, restore: '90m', verify: '10m' })).toMatchObject({
    totalSeconds: 6180,
    met: false,
    largest: 'restore',
  })
})

test('no time at all has no largest part', async () => {
  expect(await answerOf(rto, { detect: '0s', rto: '0s' })).toMatchObject({ met: true, largest: null })
})
