// The wordings that ask for an import, or for something else to be done with a table.

import { hasAnyOf, words } from '../../../lib/search/words.ts'
import { windowIn } from '../../slos/definition.ts'

export const ASKS_TO_IMPORT = /^(?:\/\S*slo |(?:please|(?:can|could) you|how (?:do|can) (?:i|we)) )*import\b/i
export const ONLY_ASKS =
  /^[a-z ]*import(?: (?:this|these|it|our|my|the|an?|old|incidents|outages|slos|history|csv|file|from \w+))*\W*$/i
/** The calculator for these reads a table's columns by itself. */
export const ASKS_RECOVERY = /\bmt(?:t[rdam]|bf)\b|\b(?:mean|median|average) time\b/i

/** The window in the words beside a file of SLOs. A length in other talk, as in "I'll check them in 3 days", is none. */
export function askedWindow(text: string): string | undefined {
  const window = windowIn(text)
  const others = words(text).filter((word) => !['import', 'this', 'these', ...words(window ?? '')].includes(word))
  return others.length === 0 || hasAnyOf(words(text), ['window', 'windows', 'rolling', 'calendar', 'over'])
    ? window
    : undefined
}
