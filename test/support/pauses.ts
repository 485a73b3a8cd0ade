// Records the pauses that the bot asks for, so that no test has to time them.

import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'

/** The function that it returns gives their lengths so far, in milliseconds. */
export function watchPauses(): () => number[] {
  const pause = vi.spyOn(timers, 'setTimeout')
  syncBuiltinESMExports()
  onTestFinished(() => {
    pause.mockRestore()
    syncBuiltinESMExports()
  })
  return () => pause.mock.calls.map(([ms = 0]) => ms)
}
