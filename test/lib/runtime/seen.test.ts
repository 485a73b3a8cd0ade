// What comes twice is handled once, for as long and for as many keys as were asked for.

import { afterEach, expect, test, vi } from 'vitest'
import { createFirstSeen } from '../../../src/lib/runtime/throttles.ts'

afterEach(() => vi.useRealTimers())

test('a key is known for its whole time, however often a map is dropped, and no longer', () => {
  vi.useFakeTimers()
  const isFirst = createFirstSeen(1000, 100)
  for (let key = 0; key < 500; key++) {
    vi.advanceTimersByTime(1)
    expect([isFirst(key), isFirst(key)]).toEqual([true, false])
    if (key >= 100) expect(isFirst(key - 100)).toBe(false)
  }
  vi.advanceTimersByTime(101)
  expect(isFirst(499)).toBe(true)
})

test('the latest keys are known up to the limit, and old ones go', () => {
  const isFirst = createFirstSeen(10, 3_600_000)
  for (let key = 0; key < 100; key++) {
    isFirst(key)
    if (key >= 10) expect(isFirst(key - 9)).toBe(false)
  }
  expect(isFirst(70)).toBe(true)
})
