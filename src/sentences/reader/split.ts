// Splits a message into what it states and what it asks, since only a statement may leave anything on the record.

import { clausesIn } from '../../values/outage/clauses.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { ASKS, MEANWHILE, ORDERS } from './cues.ts'

export interface Split {
  readonly stated: string
  /** Its questions and requests. */
  readonly asked: string
}

/** Quotes and code are somebody else's words. */
const QUOTED = /```[\s\S]*?```|^>.*$/gm
const BEFORE_QUESTION = / (?=(?:so|and|but) (?:what|how|can|are we|is that|did we) )/i

function splitSentence(sentence: string): Split {
  const clauses = clausesIn(sentence).flatMap(({ from, to }) => sentence.slice(from, to).trim().split(BEFORE_QUESTION))
  const isQuestion = /\?\W*$/.test(sentence)
  const found = clauses.findIndex((clause) => ASKS.test(clause) || ORDERS.test(clause))
  if (found < 0 && !isQuestion) return { stated: sentence, asked: '' }
  const first = found < 0 ? clauses.length - 1 : found
  const [asked = '', ...meanwhile] = clauses.slice(first).join(' ').split(MEANWHILE)
  return { stated: [...clauses.slice(0, first), ...meanwhile].join(' '), asked }
}

export function splitMessage(text: string): Split {
  const sentences = text.replace(QUOTED, '').replaceAll('’', "'").split('\n').flatMap(sentencesOf).map(splitSentence)
  const joined = (part: keyof Split): string =>
    sentences
      .map((each) => each[part].trim())
      .filter(Boolean)
      .join(' ')
  return { stated: joined('stated'), asked: joined('asked') }
}
