// results/ reads what goes on from a thread's last result. After "api 99.95 and db 99.9 in series", that may be "give the db a standby"
// or "how much downtime is that?". This file finds the result that "that" stands for, and the numbers of such a message.

import type { Context } from '../../../core/context.ts'
import type { AnswerType } from '../../../core/known-names.ts'
import type { Message } from '../../../core/message.ts'
import type { LastResult, Thread } from '../../../core/thread.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { words } from '../../../lib/search/words.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { scan } from '../../../values/scan/scan.ts'
import { isLetter } from '../../../values/scan/words-beside.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { isReview } from '../../thread.ts'

/** A longer message tells a story of its own. */
export const LONGEST_FOLLOW_UP = 200

const WITH_RESULT: readonly AnswerType[] = [
  'composition',
  'conversion',
  'redundancy',
  'repair',
  'downtime',
  'success',
  'availability',
]
/** These have no figure of their own, so "that" is still the one before them. */
const DETOURS: readonly AnswerType[] = ['concept', 'comparison', 'topic', 'unknown', 'refusal', 'cannot', 'help']

/** Whether the thread's last answer was of these types, or a detour such as a term's card. In a review, detours don't count. */
export const isAfter = (types: readonly AnswerType[], thread: Thread): boolean =>
  [...types, ...(isReview(thread) ? [] : DETOURS)].some((type) => type === thread.answered)

/** The availability that "that" stands for in this thread, if its last answer gave one. */
export const lastResult = ({ thread }: Context): LastResult | undefined =>
  isAfter(WITH_RESULT, thread) ? thread.result : undefined

const EXPLANATIONS = words('why purpose example simpler downside trap source fix prevent check')

/** Whether a message wants something explained, and not worked out. */
export function asksToExplain({ unquotedText, mood }: Message): boolean {
  const { aspect = '' } = parseQuestion(unquotedText)
  return EXPLANATIONS.includes(aspect) || (aspect === 'how' && mood !== 'hypothetical' && !/\d/.test(unquotedText))
}

const ORDINALS = ['first 1st', 'second 2nd', 'third 3rd', 'fourth 4th', 'fifth 5th', 'sixth 6th'].map(words)

/** The number of an ordinal: 3 for "third" or "3rd", and 0 for any other word. */
export const ordinalOf = (word = ''): number => ORDINALS.findIndex((each) => each.includes(word)) + 1

/** The values of a text, without those that only name something: "the 2nd", "a third region", "s3". */
export const numbersIn = (text: string): ScannedValue[] =>
  scan(text).filter(
    (value) => !words(value.text).some(ordinalOf) && !(value.kind !== 'times' && isLetter(text[value.from - 1])),
  )

/** A value as an availability in percent: 99.9 for "99.9%", "0.999" and "three nines". Undefined unless it's above 50 and at most 100. */
export function percentIn({ kind, value }: ScannedValue): number | undefined {
  if (!['percent', 'nines', 'number'].includes(kind)) return undefined
  const percent = kind === 'number' && value >= 1 ? value : exact(100 * value)
  return percent > 50 && percent <= 100 ? percent : undefined
}
