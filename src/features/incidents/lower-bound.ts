// Tells whether people only give the least that a length or an impact was, or a range. Taken as exact, the least could open the gate.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import type { ScannedValue } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'

const BEFORE = [' at least', ' more than', ' longer than', ' over', ' upwards of']
const AFTER = ['or more ', 'or longer ', 'at least ']

const isRepeated = hasAnyOf('twice, three times, several times, a few times')
const isSummed = hasAnyOf('total, in all, altogether, together, combined')

/** The length in "down twice for 30 minutes" may be that of each time. */
export const mayBeOfEach = (text: string): boolean => isRepeated(text) && !isSummed(text)

const RANGE_JOINTS = ['to', 'or', '-', '–']

/** The "5" of "5 to 30 minutes" or "between 5 and 30%". Undefined unless the value is the upper end of such a range. */
export function rangeStartOf(upper: ScannedValue, text: string): ScannedValue | undefined {
  const lower = valuesIn(text).findLast(({ to }) => to <= upper.from)
  if (!lower || !(lower.kind === 'number' || (lower.kind === 'length' && upper.kind === 'length'))) return undefined
  const joint = text.slice(lower.to, upper.from).trim().toLowerCase()
  const isBetween = joint === 'and' && words(text.slice(0, lower.from)).at(-1) === 'between'
  const isRange = (upper.kind === 'length' || upper.kind === 'percent') && (isBetween || RANGE_JOINTS.includes(joint))
  return isRange ? lower : undefined
}

export function isLowerBound({ from, to, kind }: ScannedValue, text: string): boolean {
  // With "each", a report has an outage for each time.
  if (kind === 'length' && mayBeOfEach(text) && !words(text).includes('each')) return true
  const before = ` ${words(text.slice(0, from)).join(' ')}`
  const after = `${words(text.slice(to)).join(' ')} `
  // In "just over 20 minutes" and "it was over 20 minutes later", the figure is as good as exact.
  if (before.endsWith(' just over') || before.endsWith(' no more than') || after.startsWith('later ')) return false
  return BEFORE.some((each) => before.endsWith(each)) || AFTER.some((each) => after.startsWith(each))
}
