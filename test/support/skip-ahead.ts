// Ages what adapters keep in memory, which goes by the process's own clock.

import { onTestFinished, vi } from 'vitest'

const realNow = performance.now.bind(performance)
let skipped = 0

/** It lasts until the test ends, and several add up. */
export function skipAhead(ms: number): void {
  skipped += ms
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + skipped)
  onTestFinished(() => {
    skipped = 0
    clock.mockRestore()
  })
}
