// Splits a message into what it states and what it asks, since only a statement may leave anything on the record.

import type { Context } from '../../core/context.ts'
import { REHEARSAL } from '../../features/incidents/phrases.ts'
import { distance } from '../../lib/format/distance.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { PLANNED } from '../../values/outage/planned.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { sentencesOf, withoutRecordingOffsets } from '../../values/timeline/lines.ts'
import { blankOut, hasTime, hasValueOfKind, namesDay, valuesIn } from '../../values/values.ts'
import { commonWords, isLearnedWord } from '../meanings/review.ts'
import { ASKS, AWAY, BEFORE_QUESTION, FUTURE, MEANWHILE, ORDERS, PAST, PRESENT, WHAT_IF } from './cues.ts'

/** A word with a capital, a digit or a sign in it may be a name. */
const WORD = /(?<![^\s(])[a-z]{3,14}(?=[.,:;!?)]*(?:\s|$))/g
/** A shorter word is one letter from too many others. */
const SHORTEST_WITH_GAP = 5

const sorted = (word: string): string => [...word].sort().join('')

/** Whether `typed` is a typo for the word: two swapped letters, or one too few or too many. A wrong letter mostly makes a real word. */
function isSlipFor(typed: string, word: string): boolean {
  if (typed[0] !== word[0] || distance(typed, word, 1) !== 1) return false
  if (typed.length === word.length) return sorted(typed) === sorted(word)
  return word.length >= SHORTEST_WITH_GAP && !typed.startsWith(word)
}

/** Mends typos in the words that people use most in a review, so that "went dwon" is read. Kept entries stay as typed. */
export function respelled(text: string, { library }: Pick<Context, 'library'>): string {
  return text.replace(WORD, (typed) => {
    if (isStop(typed) || commonWords().includes(typed)) return typed
    const word = commonWords().find((each) => isSlipFor(typed, each))
    // The lines that were learned from have a few typos too, and swapped letters hardly ever make a word.
    const isReal = word?.length !== typed.length && isLearnedWord(typed)
    return !word || isReal || library.search.knows(typed) ? typed : word
  })
}

const POLITE = wordSet(
  "and but so ok okay oh hey hi also now then please pls kindly right anyway btw just can could would will you u i i'd id we we'd let let's lets s d need want like have forgot to",
)
/** These need no word for an outage, as in "log 20 minutes". */
const LOGS = wordSet('log record')
const ADDS = wordSet('add enter file register create')
const OUTAGES = wordSet('outage outages incident incidents')
/** After one of these, the outage is only where something else goes, as in "add an action to the incident". */
const OF_OTHER_THINGS = wordSet('to into about on for from in under as')

/** Turns "could you add an outage at 9?" into "log an outage at 9". Undefined if the clause asks for something else. */
function requestToLog(clause: string): string | undefined {
  const values = valuesIn(clause)
  const tokens = words(blankOut(clause, values))
  const verbAt = tokens.findIndex((word) => !POLITE.has(word))
  const verb = tokens[verbAt] ?? ''
  if (!LOGS.has(verb) && !ADDS.has(verb)) return undefined
  const afterVerb = tokens.slice(verbAt + 1)
  const nounAt = afterVerb.findIndex((word) => OUTAGES.has(word) || (word === 'downtime' && values.some(namesDay)))
  const isOfOutage = nounAt >= 0 && afterVerb.slice(0, nounAt).every((word) => !OF_OTHER_THINGS.has(word))
  // An incident report is no incident.
  const endsThere = hasTime(clause) || isStop(afterVerb[nounAt + 1] ?? 'on')
  const isOfTimes =
    LOGS.has(verb) &&
    hasTime(clause) &&
    !['it', 'this', 'that'].includes(afterVerb[0] ?? '') &&
    afterVerb[1] !== 'same'
  const from = clause.toLowerCase().indexOf(verb) + verb.length
  return (isOfOutage && endsThere) || isOfTimes ? `log${clause.slice(from).replaceAll('?', '')}` : undefined
}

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
  !requestToLog(clause) &&
  ((ASKS.test(clause) && !lacksSubject(clause)) || WHAT_IF.test(clause) || ORDERS.test(clause))

/** Whether a clause is about what's still to come, as the second one is in "it's down now, maintenance on Sunday". */
function liesAhead(clause: string, all: readonly string[]): boolean {
  const isDatedWork = PLANNED.test(clause) && hasValueOfKind(clause, 'day')
  const isNow = (other: string): boolean => other !== clause && PRESENT.test(other) && !PAST.test(other)
  return FUTURE.test(clause) || (isDatedWork && !PAST.test(clause) && all.some(isNow))
}

const SUBJECTS = wordSet('it that this there we they you i the our anyone anybody anything')

/**
 * Whether a clause only looks like a question. The second one does in "we failed over, which didn't help", and in
 * "it fell over, was dead for an hour".
 */
function goesOnTelling(clause: string): boolean {
  const [first, second = ''] = words(clause)
  return first === 'which' || (first === 'was' && !SUBJECTS.has(second) && hasTime(clause))
}

/** Sorts a sentence's clauses into stated and asked ones. What follows a question belongs to it as far as its question mark. */
function splitSentence(sentence: string): { stated: string[]; asked: string[] } {
  const typed = clausesIn(sentence).flatMap(({ from, to }) => sentence.slice(from, to).trim().split(BEFORE_QUESTION))
  // "Could you log 20 minutes?" reports an outage, although it's worded as a question.
  const clauses = typed.map((clause) => requestToLog(clause) ?? clause)
  const isQuestion = /\?\W*$/.test(sentence) && (!clauses.some(requestToLog) || clauses.some(asks))
  const firstAsking = clauses.findIndex(
    (clause, at) => asks(clause) && (isQuestion || at === 0 || !goesOnTelling(clause)),
  )
  if (firstAsking < 0 && !isQuestion) return { stated: clauses, asked: [] }
  // In "we're down another hour, would we breach?", the first clause is imagined too.
  if (WHAT_IF.test(sentence) && hasTime(sentence)) return { stated: [], asked: clauses }
  const first = firstAsking < 0 ? clauses.length - 1 : firstAsking
  const isAsked = (clause: string, at: number): boolean =>
    at === first || (at > first && (isQuestion || asks(clause)))
  const [asked = '', ...meanwhile] = clauses.filter(isAsked).join(' ').split(MEANWHILE)
  return { stated: [...clauses.filter((clause, at) => !isAsked(clause, at)), ...meanwhile], asked: [asked] }
}

/** "Checkout is down, can we ship?" states its first clause and asks its second. What is imagined, rehearsed or still to come isn't stated. */
export function splitMessage(text: string): Split {
  const sentences = withoutRecordingOffsets(text)
    .replace(QUOTED, '')
    .replace(HEADING, '')
    .replaceAll('’', "'")
    .split('\n')
    .flatMap(sentencesOf)
  const firstImagined = sentences.findIndex((sentence) => WHAT_IF.test(sentence) && hasTime(sentence))
  const parts = sentences.map((sentence, at) =>
    firstImagined >= 0 && at >= firstImagined ? { stated: [], asked: [sentence] } : splitSentence(sentence),
  )
  const realClauses = parts.map(({ stated }, at) =>
    REHEARSAL.test(sentences[at] ?? '')
      ? []
      : stated.filter((clause) => !liesAhead(clause, stated) && !AWAY.test(clause)),
  )
  const lines = realClauses.map((clauses) => clauses.join(' ').trim()).filter(Boolean)
  return {
    stated: lines.map((line, at) => (at < lines.length - 1 && !/[.!:,]$/.test(line) ? `${line}.` : line)).join(' '),
    asked: parts
      .flatMap(({ asked }) => asked)
      .join(' ')
      .trim(),
    asksToLog: realClauses.flat().some(requestToLog),
  }
}
