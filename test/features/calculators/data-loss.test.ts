import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { dataLoss } from '../../../src/features/calculators/recovery.ts'
import { answerOf, replyOf } from './answer-of.ts'

const loss = (interval: number, taking: number, lag: number, rpo: number) =>
  answerOf(dataLoss, { interval: `${interval}s`, taking: `${taking}s`, lag: `${lag}s`, rpo: `${rpo}s` })

test('hourly backups that take 10 min and travel for 5 lose 75 min at worst, over an RPO of 1 h', async () => {
  expect(await loss(3600, 600, 300, 3600)).toMatchObject({
    worstSeconds: 4500,
    met: false,
    spareSeconds: -900,
    longestIntervalSeconds: 2700,
  })
})

test('the longest interval meets the objective with nothing to spare', async () => {
  const some = fc.integer({ min: 0, max: 1000 })
  await fc.assert(
    fc.property(some, some, some, some, async (interval, taking, lag, rpo) => {
      const { met, longestIntervalSeconds: longest } = await loss(interval, taking, lag, rpo)
      expect(met).toBe(interval + taking + lag <= rpo)
      if (longest === null) expect(taking + lag).toBeGreaterThan(rpo)
      else expect(await loss(Number(longest), taking, lag, rpo)).toMatchObject({ spareSeconds: 0 })
    }),
  )
})

test('over every moment of a crash the worst loss is the one found', async () => {
  const [interval, taking, lag] = [60, 10, 5]
  let worst = 0
  for (let crash = 200; crash < 400; crash += 0.25) {
    const started = Math.floor((crash - taking - lag) / interval) * interval
    worst = Math.max(worst, crash - started)
  }
  expect(await loss(interval, taking, lag, 0)).toMatchObject({ worstSeconds: worst + 0.25 })
})

test('copying without a break meets an RPO of zero, and a lag beyond the RPO leaves no interval', async () => {
  expect(await loss(0, 0, 0, 0)).toMatchObject({ met: true, longestIntervalSeconds: 0 })
  expect(await loss(0, 0, 2, 1)).toMatchObject({ met: false, longestIntervalSeconds: null })
  expect(plainReply(await replyOf(dataLoss, { interval: '1m', lag: '2m' }))).toContain('largest part is copying it')
})
