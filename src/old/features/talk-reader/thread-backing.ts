// Checks of a model's values that only the old record needs.

import { isTyped, MINUTE_MS, valuesOf } from '../../../assistant/talk/reading/backing.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { Ms } from '../../../store/schema.ts'
import { DAY_MS, dateOf } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'

/**
 * The days on which the thread may mean a time without one: for each message that has it, the last such time before that message.
 * A message that names a day may mean any, and gives undefined.
 * @param zones the first is that of the days
 */
export function daysInThread(at: Ms, talk: readonly ThreadMessage[], zones: readonly [string, string]) {
  const [zone] = zones
  const days = talk.flatMap((message) => {
    const values = valuesOf(message)
    const isWritten = isTyped(at, { message, values }, zones)
    if (isWritten && values.some(({ kind }) => kind === 'day')) return [undefined]
    if (!isWritten && clockText(message.at, zone) !== clockText(at, zone)) return []
    return [`${dateOf(at - DAY_MS * Math.ceil((at - message.at - 5 * MINUTE_MS) / DAY_MS), zone)}`]
  })
  return [...new Set(days)]
}
