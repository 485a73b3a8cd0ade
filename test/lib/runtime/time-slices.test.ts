// A long loop lets other work run, and gives what `map` gives.

import { expect, onTestFinished, test, vi } from 'vitest'
import { mapInSlices } from '../../../src/lib/runtime/jobs.ts'

test('other work runs after each slice, and not after each item', async () => {
  let [now, turns] = [1, 0]
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())

  const mapped = await mapInSlices([...'abcde'], (letter, index) => {
    now += 6
    setImmediate(() => turns++)
    return `${index}${letter} after ${turns}`
  })

  expect(mapped).toEqual(['0a after 0', '1b after 0', '2c after 2', '3d after 2', '4e after 4'])
})
