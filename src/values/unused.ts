// Says which of a message's values a call didn't use. Whether such a value is asked about or only named is up to its reader.

import type { Raw } from '../core/call.ts'

/** Not as a part of a longer number. */
const contains = (option: string, value: string): boolean =>
  new RegExp(String.raw`(?<![\d.,])${RegExp.escape(value)}(?![\d.,]*\d)`).test(option)

/** The 2 of "2 outages, 5m and 9m" */
const isCountOf = (option: string, value: string): boolean =>
  option.includes(';') && String(option.split(';').length) === value

/**
 * A value that a reader had no place for is still used if the call has it anyway, as in "plus 6 on Wednesday, sorry, 6 minutes".
 * @param unplaced those values, as they were typed
 */
export function unusedValues(unplaced: readonly string[], raw: Raw): string[] {
  const options = Object.values(raw)
  return unplaced.filter((value) => !options.some((option) => contains(option, value) || isCountOf(option, value)))
}
