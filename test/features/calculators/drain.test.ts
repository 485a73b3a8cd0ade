import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { connectionDrain } from '../../../src/features/calculators/connection-drain.ts'
import { drain } from '../../../src/features/calculators/queues.ts'
import { answerOf } from './answer-of.ts'

const drained = (backlog: number, arrival: number, out: number) =>
  answerOf(drain, { backlog, in: `${arrival}/s`, out: `${out}/s` })

test('100,000 messages at 500 in and 700 out a second are gone in 500 s', async () => {
  expect(await drained(100_000, 500, 700)).toMatchObject({ seconds: 500, growthPerSecond: -200 })
})

test('a backlog never goes where no more is taken out than comes in', async () => {
  expect(await drained(10, 700, 500)).toMatchObject({ seconds: null, growthPerSecond: 200 })
  expect(await drained(10, 5, 5)).toMatchObject({ seconds: null, growthPerSecond: 0 })
  expect(await drained(0, 5, 5)).toMatchObject({ seconds: 0 })
  expect(await drained(0, 6, 5)).toMatchObject({ seconds: null })
})

test('stepping through the seconds ends where the formula says', async () => {
  const some = fc.integer({ min: 0, max: 200 })
  await fc.assert(
    fc.property(some, some, fc.integer({ min: 1, max: 100 }), async (backlog, arrival, more) => {
      const { seconds } = await drained(backlog, arrival, arrival + more)
      let [left, steps] = [backlog, 0]
      while (left > 0) [left, steps] = [left + arrival - (arrival + more), steps + 1]
      expect(steps).toBe(Math.ceil(Number(seconds)))
    }),
  )
})

test('a request of 25 s fits a grace of 30 s, and not once the balancer takes 10 s to notice', async () => {
  const stop = (longest: string, delay = '0s') => answerOf(connectionDrain, { longest, grace: '30s', delay })
  expect(await stop('25s')).toMatchObject({ neededSeconds: 25, met: true, spareSeconds: 5 })
  expect(await stop('25s', '10s')).toMatchObject({ neededSeconds: 35, met: false, spareSeconds: -5 })
  expect(await stop('30s')).toMatchObject({ met: true })
})
