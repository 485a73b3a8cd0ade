// The ticker: again and again, never twice at once, until it is stopped.

import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createTicker, type Ticker } from '../../../src/lib/runtime/jobs.ts'

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))
let ticker: Ticker
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  const stopped = ticker.stop()
  await vi.advanceTimersByTimeAsync(1000)
  await stopped
  vi.useRealTimers()
})

const ticking = (tick: () => Promise<unknown>, onError: (error: unknown) => void = () => {}): Ticker => {
  ticker = createTicker({ tick, onError, every: 4 })
  ticker.start()
  return ticker
}

test('ticks again and again, one at a time, though each takes longer than the wait', async () => {
  let running = 0
  let most = 0
  let ticks = 0
  ticking(async () => {
    most = Math.max(most, ++running)
    await pause(15)
    running--
    ticks++
  })
  ticker.start()
  await vi.advanceTimersByTimeAsync(205)

  expect(most).toBe(1)
  expect(ticks).toBeGreaterThanOrEqual(10)
})

test('goes on after a tick that failed, and tells of it', async () => {
  const said: unknown[] = []
  let ticks = 0
  ticking(
    async () => {
      if (++ticks < 3) throw new Error(`tick ${ticks}`)
    },
    (error) => said.push(error),
  )
  await vi.advanceTimersByTimeAsync(100)

  expect(ticks).toBeGreaterThan(4)
  expect(said).toEqual([new Error('tick 1'), new Error('tick 2')])
})

test('that is stopped waits for the tick that runs, and begins no other', async () => {
  const order: string[] = []
  ticking(async () => {
    order.push('begun')
    await pause(20)
    order.push('ended')
  })
  await vi.advanceTimersByTimeAsync(10)
  const stopped = ticker.stop().then(() => order.push('stopped'))
  await vi.advanceTimersByTimeAsync(1000)
  await stopped

  expect(order).toEqual(['begun', 'ended', 'stopped'])
})

test('waits a different time each time, near what is asked for', async () => {
  const draws = [0.1, 0, 1, 0.5]
  const at: number[] = []
  const begun = Date.now()
  const tick = async () => at.push(Date.now() - begun)
  ticker = createTicker({ tick, onError: () => {}, every: 80, random: () => draws.shift() ?? 0.5 })
  ticker.start()
  await vi.advanceTimersByTimeAsync(250)

  expect(at).toEqual([8, 8 + 60, 8 + 60 + 100, 8 + 60 + 100 + 80])
})
