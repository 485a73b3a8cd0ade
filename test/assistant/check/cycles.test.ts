// A series backs the length of its cycle, and no other distance of its times.

import { expect, test } from 'vitest'
import { cycleOf } from '../../../src/assistant/metrics/table.ts'

test.each([
  [[1, 2, 9, 1, 2, 9, 1, 2, 9, 1], [3]],
  [[1, 9, 1, 9, 1, 1, 1, 1, 9, 1], []],
  [[1, 9, 1, 1, 9, 1], []],
  [[1, 2, 1, 2, 1, 2, 1, 9, 9], []],
  [[5, 5, 5, 5, 5, 5], []],
])('%j has the cycle %j', (values, cycle) => {
  const points = values.map((value, at): [number, number] => [at, value])

  expect(cycleOf(points, 1)).toEqual(cycle)
})
