// Recognizes phrases with a fixed meaning in a report, such as "still down", "no impact" and "at least 20 minutes".

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import type { ScannedValue } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'

/** Whether a value for an incident's end says that it has none yet. */
export const meansRunning = (text: string): boolean =>
  /^(?:running|ongoing|so far|(?:and )?counting|still (?:down|failing|running|going))$/i.test(text)

/** Whether a value for an entry's time means that of its message. */
export const meansNow = (text: string): boolean => /^(?:just |right )?now\W*$/i.test(text)

export const ASKS_DEPLOY = /\b(?:can|should|ok to|safe to) (?:we |i )?(?:still )?(?:deploy|ship|release)\b/i

/** Whether the option `phase` names one that there is, and doesn't give the times of a new one. */
export const namesPhase = (text: string): boolean => /^(?:\d+|last|all)$/i.test(text)

/** The values by which a table's row or a postmortem's field says that no user was hit. */
export const IMPACT_COLUMNS = ['impact', 'customer impact', 'user impact']
export const NO_IMPACT = ['none', 'no impact']
export const NOT_PRODUCTION = /^(?:stag(?:e|ing)|stg|dev(?:elopment)?|qa|uat|sandbox|pre-?prod\w*)$/i

/** In people's own words, these mark trouble that no user has felt. */
export const REHEARSAL = /\b(?:staging|sandbox|drill|game ?day|test env\w*)\b/i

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

/** Whether a length or an impact is only the least that it was, as in "over 20 minutes". Taken as exact, that could open the gate. */
export function isLowerBound({ from, to, kind }: ScannedValue, text: string): boolean {
  // With "each", a report has an outage for each time.
  if (kind === 'length' && mayBeOfEach(text) && !words(text).includes('each')) return true
  const before = ` ${words(text.slice(0, from)).join(' ')}`
  const after = `${words(text.slice(to)).join(' ')} `
  // In "just over 20 minutes" and "it was over 20 minutes later", the figure is as good as exact.
  if (before.endsWith(' just over') || before.endsWith(' no more than') || after.startsWith('later ')) return false
  return BEFORE.some((each) => before.endsWith(each)) || AFTER.some((each) => after.startsWith(each))
}
