// Parses a labelled line of `weights/training/messages`.

import { SPEECH, type Speech } from '../../src/core/message.ts'
import { type QuestionType, WANTED } from '../../src/core/question.ts'
import { type QuantityRole, ROLES } from '../../src/sentences/sum-facts/parts.ts'

export interface Mark {
  readonly role: QuantityRole
  readonly from: number
  readonly to: number
}

/** A message with what is wanted and what each number in it is, as `weights/README.md` describes it. */
export interface Labelled {
  readonly wanted: QuestionType
  /** Undefined for a line that only says it's no question about a budget. */
  readonly speech: Speech | undefined
  readonly text: string
  readonly marks: readonly Mark[]
}

const isWanted = (word: string): word is QuestionType => (WANTED as readonly string[]).includes(word)
const isRole = (word: string): word is QuantityRole => (ROLES as readonly string[]).includes(word)

/** Reads "budget | down [outage:47 min], slo [target:99.9]". Throws an Error that names what is wrong with the line. */
export function readLabelled(line: string): Labelled {
  const bar = line.indexOf('|')
  const word = line.slice(0, bar).trim()
  const speech = SPEECH.find((each) => each === word)
  const wanted = speech ? 'other' : word
  if (bar < 0 || !isWanted(wanted)) throw new Error(`"${wanted}" is nothing that a question can want: ${line}`)
  const marked = line.slice(bar + 1).trim()
  const marks: Mark[] = []
  let text = ''
  let at = 0
  for (const { 0: mark, 1: role = '', 2: valueText = '', index } of marked.matchAll(/\[([a-z]+):([^[\]]*)\]/g)) {
    if (!isRole(role)) throw new Error(`"${role}" is no role: ${line}`)
    if (valueText.trim() === '') throw new Error(`an empty mark: ${line}`)
    text += marked.slice(at, index)
    marks.push({ role, from: text.length, to: text.length + valueText.length })
    text += valueText
    at = index + mark.length
  }
  text += marked.slice(at)
  if (/\[[a-z]+:/.test(text)) throw new Error(`a mark that does not end: ${line}`)
  return { wanted, speech: wanted === 'other' ? speech : 'numbers', text, marks }
}
