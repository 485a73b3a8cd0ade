// Checks the words that a model quotes for a value which the scanner can't find, as in "nothing goes through" for 100%.

import { clockTimesOf, typedSecondsOf, valuesInMessage } from '../../../values/messages.ts'
import { isShare } from '../../../values/values.ts'
import { findExactly } from '../../check/said.ts'
import { sharesIn } from '../../check/shares.ts'
import type { Said, Value } from './items.ts'
import type { WrittenPhase } from './phases.ts'

/** In the order of their quotes. */
export const FIELDS = ['start', 'end', 'share'] as const
export type Field = (typeof FIELDS)[number]

/** A value's words are short, and a long quote could hide anything. */
const LONGEST_QUOTE = 120
/** "Just under half" may be this far from a half, relative to it. */
const HEDGE = 0.2

/** A single quote is the impact's. */
function quoteOf({ said = '' }: WrittenPhase, field: Field): string {
  const parts = said.split('|').map((each) => each.trim())
  return (parts.length === 1 ? ['', '', ...parts] : parts)[FIELDS.indexOf(field)] ?? ''
}

/** Whether the scanner reads something else in a quote. It would have backed the value if it had read that. */
function hasOtherValue(quote: string, { kind, amount }: Value): boolean {
  const values = valuesInMessage(quote)
  if (values.some((each) => clockTimesOf(each)[0] ?? typedSecondsOf(each))) return true
  if (!values.some(isShare)) return false
  const [impact = 0] = sharesIn(quote)
  return kind !== 'share' || Math.abs(amount / 100 - impact) > HEDGE * impact
}

/** Whether a member has written the quote. One for a field with two figures backs neither, since the model has made those up. */
export function isQuoted(phase: WrittenPhase, field: Field, value: Value, sources: readonly Said[]): boolean {
  const quote = quoteOf(phase, field)
  const hasTwoFigures = /\d.*\.\.\d/.test(phase[field])
  if (quote === '' || quote.length > LONGEST_QUOTE || hasTwoFigures || hasOtherValue(quote, value)) return false
  return sources.some(({ ownWords }) => ownWords && findExactly(quote, ownWords))
}
