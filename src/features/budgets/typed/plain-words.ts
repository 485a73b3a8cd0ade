// Tells a sentence from a calculation, although both begin with the name of a command.

import type { Call } from '../../../core/call.ts'
import type { Thread } from '../../../core/thread.ts'
import { spanIn } from '../../../values/span-in-sentence.ts'
import { findMentions } from '../../../values/stated-values.ts'

export const LEAVES_OUT = /\b(?:exclud\w+|except|ignor\w+|leav\w+ out|without|apart from|(?:\w+n['’]t|not) count\w*)\b/i

const EVERYDAY_NAME = /^(?:budget|availability)\b/i
/** Anything longer is a pasted list. */
const LONGEST = 600

/** "Budget for Q3 and Q4" and "availability without 14 Oct" only start like a command, whose options have no place for these days. */
function isAboutDays(line: string): boolean {
  if (!EVERYDAY_NAME.test(line) || line.length > LONGEST) return false
  const kinds = findMentions(line).map(({ kind }) => kind)
  const hasOutage = kinds.includes('time') || kinds.includes('length') || line.includes('=')
  return !hasOutage && (kinds.includes('date') || spanIn(line) !== undefined || LEAVES_OUT.test(line))
}

/** "Availability of checkout this month?" asks about the record, and "budget left" in a thread follows up on its numbers. */
function isSentence(line: string, { form, raw }: Call, { question }: Thread): boolean {
  if (!EVERYDAY_NAME.test(line)) return false
  const namesSubject = /^\w+ (?:left )?(?:of|for|on) \D+$/i.test(line)
  const followsUp = question !== undefined && Object.keys(raw).length < 2 && form !== 'compose'
  return namesSubject || followsUp
}

export const isPlainWords = (line: string, call: Call | undefined, thread: Thread): boolean =>
  isAboutDays(line) || (call !== undefined && isSentence(line, call, thread))

/** "Availability was 99.95% last month": the name does something, or is asked about. */
export const IS_SENTENCE =
  /^\s*(?:budget|availability)\s(?=.*\b(?:was|is|were|are|did|do|does|has|have|had|how|what|would|will|can|could|should|if|we|our|my|it)\b)/iu
