// Splits a message into what it states and what it asks, since only a statement may leave anything on the record.

import { REHEARSAL } from '../../features/incidents/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { sentencesOf, withoutRecordingOffsets } from '../../values/timeline/lines.ts'
import { hasTime, valuesIn } from '../../values/values.ts'
import { ASKS, AWAY, BEFORE_QUESTION, FUTURE, MEANWHILE, ORDERS, PAST, PRESENT, WHAT_IF } from './cues.ts'
import { requestToLog } from './log-request.ts'

export interface Split {
  /** What it says has happened in production. */
  readonly stated: string
  /** Its questions, requests and what-ifs. */
  readonly asked: string
  /** It asks to log what it states. */
  readonly asksToLog: boolean
}

/** Quotes and code are somebody else's words. */
const QUOTED = /```[\s\S]*?```|^>.*$/gm
/** In "update: it's still down", the first word is no order. */
const HEADING = /^\W*update: /i

/** "Had a short outage" only leaves out its "we". */
const lacksSubject = (clause: string): boolean => ['had a', 'had an'].includes(words(clause).slice(0, 2).join(' '))
const asks = (clause: string): boolean =>
  !requestToLog(clause) && ((ASKS.test(clause) && !lacksSubject(clause)) || WHAT_IF.test(clause) || ORDERS.test(clause))

/** In "it's down now, maintenance on Sunday", the work is still to come. */
function liesAhead(clause: string, all: readonly string[]): boolean {
  const isDatedWork = PLANNED.test(clause) && valuesIn(clause).some(({ kind }) => kind === 'day')
  const isNow = (other: string): boolean => other !== clause && PRESENT.test(other) && !PAST.test(other)
  return FUTURE.test(clause) || (isDatedWork && !PAST.test(clause) && all.some(isNow))
}

const SUBJECTS = wordSet('it that this there we they you i the our anyone anybody anything')

/** In "we failed over, which didn't help" and "it fell over, was dead for an hour", no question begins. */
function goesOnTelling(clause: string): boolean {
  const [first, second = ''] = words(clause)
  return first === 'which' || (first === 'was' && !SUBJECTS.has(second) && hasTime(clause))
}

/** What follows a question belongs to it as far as its question mark. */
function splitSentence(sentence: string): { stated: string[]; asked: string[] } {
  const typed = clausesIn(sentence).flatMap(({ from, to }) => sentence.slice(from, to).trim().split(BEFORE_QUESTION))
  // "Could you log 20 minutes?" reports an outage, although it's worded as a question.
  const clauses = typed.map((clause) => requestToLog(clause) ?? clause)
  const isQuestion = /\?\W*$/.test(sentence) && (!clauses.some(requestToLog) || clauses.some(asks))
  const found = clauses.findIndex((clause, at) => asks(clause) && (isQuestion || at === 0 || !goesOnTelling(clause)))
  if (found < 0 && !isQuestion) return { stated: clauses, asked: [] }
  // In "we're down another hour, would we breach?", the first clause is imagined too.
  if (WHAT_IF.test(sentence) && hasTime(sentence)) return { stated: [], asked: clauses }
  const first = found < 0 ? clauses.length - 1 : found
  const isAsked = (clause: string, at: number): boolean => at === first || (at > first && (isQuestion || asks(clause)))
  const [asked = '', ...meanwhile] = clauses.filter(isAsked).join(' ').split(MEANWHILE)
  return { stated: [...clauses.filter((clause, at) => !isAsked(clause, at)), ...meanwhile], asked: [asked] }
}

export function splitMessage(text: string): Split {
  const sentences = withoutRecordingOffsets(text)
    .replace(QUOTED, '')
    .replace(HEADING, '')
    .replaceAll('’', "'")
    .split('\n')
    .flatMap(sentencesOf)
  const imagined = sentences.findIndex((sentence) => WHAT_IF.test(sentence) && hasTime(sentence))
  const parts = sentences.map((sentence, at) =>
    imagined >= 0 && at >= imagined ? { stated: [], asked: [sentence] } : splitSentence(sentence),
  )
  const real = parts.map(({ stated }, at) =>
    REHEARSAL.test(sentences[at] ?? '')
      ? []
      : stated.filter((clause) => !liesAhead(clause, stated) && !AWAY.test(clause)),
  )
  const lines = real.map((clauses) => clauses.join(' ').trim()).filter(Boolean)
  return {
    stated: lines.map((line, at) => (at < lines.length - 1 && !/[.!:,]$/.test(line) ? `${line}.` : line)).join(' '),
    asked: parts
      .flatMap(({ asked }) => asked)
      .join(' ')
      .trim(),
    asksToLog: real.flat().some(requestToLog),
  }
}
