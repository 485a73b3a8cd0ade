// Records the pauses that the bot asks for, so that no test has to time them.

import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'

/**
 * The function that it returns gives their lengths so far, in milliseconds.
 * @param file whose pauses count, since all tests of a worker share the timers
 */
export function watchPauses(file: string): () => number[] {
  const lengths: number[] = []
  const { setTimeout } = timers
  const pause = vi.spyOn(timers, 'setTimeout').mockImplementation((ms, value, options) => {
    if (new Error().stack?.includes(file)) lengths.push(ms ?? 0)
    return setTimeout(ms, value, options)
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    pause.mockRestore()
    syncBuiltinESMExports()
  })
  return () => lengths
}
