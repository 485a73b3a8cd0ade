// Splits a message into its questions and the clauses of its statements, and tells an answer from a remark such as "refund them 10%".

import { BULLET } from '../../../features/incidents/entries/parse/labels.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { hasOtherTopic, withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { sentencesOf } from '../../../values/timeline/lines.ts'
import { hasTime, isShare, valuesIn } from '../../../values/values.ts'
import { isHedged } from '../../interview/hedges.ts'
import { asksOfReview, chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { ASKS, WHAT_IF } from '../../trouble/cues.ts'
import { splitMessage } from '../../trouble/split.ts'

export interface Clause {
  /** With the comma or the word that joins it to the one before, so that clauses add up to what was typed. */
  readonly typed: string
  readonly text: string
  /** Counts the message's sentences. */
  readonly sentence: number
}

export const saysUnknown = hasAnyOf(
  `don t know, dont know, do not know, dunno, idk, no idea, no clue, not sure, unsure, nobody knows, who knows, don t remember, dont remember,
  can t remember, cant remember, don t recall, skip, tbd, n a, not yet, can t say, cant say, hard to say, still investigating`,
)

export const takesBack = hasAnyOf(
  'actually, sorry, wait, oops, meant, correction, make that, make it, my bad, scratch that',
)

export const isDenial = hasAnyOf('not, t, wasnt, didnt, isnt')

const addressesSomebody = hasAnyOf('you, your, hi, hello, hey, bye, please, help, this, nines, meaning')

const NODS = wordSet('ok okay cool nice great good perfect sorry about that')

/** Whether the text is small talk, such as "ok cool" or "can you help?". A few other words, such as "human error", may still be an answer. */
export function isChat(text: string): boolean {
  const tellsStory = chanceOfMeaning(text, ['cause', 'fix', 'action', 'event', 'note']) >= 0.25
  const isTalk =
    words(text).every((word) => NODS.has(word)) ||
    addressesSomebody(text) ||
    chanceOfMeaning(text, ['talk']) >= 0.3 ||
    chanceOfMeaning(text, ['term']) >= 0.95
  return !tellsStory && isTalk
}

const JOINTS = wordSet('and but then so because')
const DASHES = ['-', '–', '—']

/** The positions at which a sentence's clauses begin: after a comma or a dash, and at words such as "and" and "because". */
function clauseStarts(sentence: string): number[] {
  const tokens = [...sentence.matchAll(/\S+/g)]
  const lengths = valuesIn(sentence).filter(({ kind }) => kind === 'length')
  const isNumber = (at: number): boolean => /^\d/.test(tokens[at]?.[0] ?? '')
  function beginsClause({ 0: word, index }: RegExpExecArray, at: number): boolean {
    const before = tokens[at - 1]?.[0] ?? ''
    // Nothing parts "an hour and a half", "14:00 - 14:30" or "2 and 3".
    const isWithinLength = lengths.some(({ from, to }) => from < index && index < to)
    if (isWithinLength || JOINTS.has(before.toLowerCase())) return false
    if (DASHES.includes(before)) return !(isNumber(at) && isNumber(at - 2))
    if (/[,;]$/.test(before)) return true
    const joinsNumbers = word === 'and' && isNumber(at + 1) && isNumber(at - 1)
    return JOINTS.has(word.toLowerCase()) && !joinsNumbers
  }
  return tokens.filter((token, at) => at === 0 || beginsClause(token, at)).map(({ index }) => index)
}

/** Strips the punctuation that `marks` matches from a text's end, but keeps the last dot of "p.m.". */
function withoutMarks(text: string, marks: RegExp): string {
  const bare = text.replace(marks, '')
  return bare.toLowerCase().endsWith('.m') ? `${bare}.` : bare
}

/** Splits one sentence into clauses. Each is kept as typed ("and Tom fixed it.") and as bare text ("Tom fixed it"). */
function clausesIn(stated: string, sentence: number): Clause[] {
  return clauseStarts(stated).map((from, at, starts) => {
    const typed = stated.slice(from, starts[at + 1]).trim()
    const tokens = typed.split(' ')
    const first = tokens.findIndex((word) => !JOINTS.has(word.toLowerCase()))
    const text = withoutMarks(tokens.slice(Math.max(first, 0)).join(' '), /[\s,;.!?–—-]+$/)
    return { typed, text, sentence }
  })
}

export const typedText = (clauses: readonly Clause[]): string => clauses.map(({ typed }) => typed).join(' ')

export const hasTimeOrImpact = (text: string): boolean => hasTime(text) || valuesIn(text).some(isShare)

export const hasTimeOfDay = (text: string): boolean =>
  valuesIn(text).some(({ kind }) => kind === 'time' || kind === 'range')

/** The words of neighbouring clauses, without what joined them to others. */
export function textOf(clauses: readonly Clause[]): string {
  const [first, ...rest] = clauses
  const opening = first ? first.typed.slice(first.typed.indexOf(first.text)) : ''
  return withoutMarks([opening, ...rest.map(({ typed }) => typed)].join(' '), /[\s,;.–—-]+$/)
}

/** Whether a sentence is only a value with a question mark, such as "Tuesday?" or "maybe 30%?". That's an answer, and no question. */
function isUnsureAnswer(sentence: string): boolean {
  const isBrief =
    !hasOtherTopic(sentence) || keywords(withoutValues(sentence)).length <= 1 || keywords(sentence).length <= 3
  const isBare = valuesIn(sentence).length > 0 && isBrief
  const isOfReview = asksOfReview(sentence) && !isHedged(sentence) && words(sentence).length > 2
  return isBare && !ASKS.test(sentence) && !WHAT_IF.test(sentence) && !isOfReview
}

/** Whether the text asks for something that Nines answers: the review, a term, a calculation or the record. */
const isForNines = (text: string): boolean =>
  asksOfReview(text) || surelyMeans(text, 'term', 'sum', 'ledger', 'elsewhere', 'postmortem', 'summary')

const onlyWonders = hasAnyOf('you, would, knew')

/** "Right?" and "who would have thought?" expect no answer. */
export const mayBeRhetorical = (asked: string): boolean =>
  !ASKS.test(asked) || onlyWonders(asked) || surelyMeans(asked, 'talk')

const QUESTION_WORDS = wordSet('what whats how hows why who whos when where which')

const LINKING = wordSet('is was were did')
const POINTING = wordSet('it that this we there')

/** "Was that planned" needs no question mark, whereas "was a bad deploy" only leaves out its subject. */
function opensQuestion(asked: string): boolean {
  const [first = '', second = ''] = words(asked)
  return QUESTION_WORDS.has(first) || (LINKING.has(first) && POINTING.has(second))
}

/**
 * Whether a sentence asks Nines something. `asked` is its part that is worded as a question, or ''. "Kim, can you add an alert?" is an
 * action, and "should be done by Friday" only leaves out its subject.
 */
function asksNines(sentence: string, asked: string): boolean {
  if (asked === '') return asksOfReview(sentence) && !isUnsureAnswer(sentence)
  if (chanceOfMeaning(asked, ['action']) > 0.6) return false
  if (sentence.includes('?')) return !isUnsureAnswer(sentence) && !(isHedged(asked) && isUnsureAnswer(asked))
  return !saysUnknown(asked) && (isForNines(asked) || opensQuestion(asked))
}

/** Where a sentence begins to ask Nines something, or else its length. */
function questionStart(sentence: string): number {
  const { asked } = splitMessage(sentence)
  return asksNines(sentence, asked) ? Math.max(0, sentence.indexOf(asked.split(' ', 2).join(' '))) : sentence.length
}

/** "It was DNS, and Tom fixed it. What did it cost?" gives two clauses and one question. */
export function splitAnswer(text: string): { readonly clauses: Clause[]; readonly questions: string[] } {
  const sentences = text
    .replaceAll('’', "'")
    .split('\n')
    .flatMap((line) => sentencesOf(line.replace(BULLET, '').trim()))
  const parts = sentences.map((sentence) => {
    const at = questionStart(sentence)
    return { stated: sentence.slice(0, at).trim(), asked: sentence.slice(at) }
  })
  return {
    clauses: parts.flatMap(({ stated }, at) => clausesIn(stated, at)).filter((clause) => clause.text !== ''),
    questions: parts.flatMap(({ asked }) => asked || []),
  }
}

const BESIDE_A_VALUE = wordSet(
  // Hedges.
  'about around roughly approx approximately maybe probably perhaps like ish say i d think guess believe or so nearly almost up just only some',
  'sorry actually oh ah um hm hmm well ok okay yes yeah yep no nope',
  'at on in out of from to till til until by for since between and a an the our it that this they them was were s is',
  // The questions' own words.
  'outage down failed hit affected request requests user users customers traffic people percent service',
  'all every everything everybody everyone nobody one full fully total totally complete completely whole hard',
  'day last morning afternoon evening night am pm start started began end ended over lasted later after past',
)

/** "+1" agrees with somebody, and measures nothing. */
export const isSigned = (text: string): boolean => /^[+-]\d/.test(text)

/** Whether a text says nothing but its value, such as "30%", "about a third of them" or "it was Tuesday, I think". */
export const isOnlyValue = (text: string): boolean =>
  !isSigned(text) && words(withoutValues(text)).every((word) => BESIDE_A_VALUE.has(word) || /^\d/.test(word))

/** A remark such as "5% of revenue is gone" comes close to this. */
const SURE = 0.85

/** Whether a clause is nothing but its value, or says itself that it's about the outage. */
export const isSureAnswer = (text: string): boolean =>
  isOnlyValue(text) || (!isSigned(text) && chanceOfMeaning(text, ['outage', 'start', 'end', 'share']) >= SURE)

const LONGEST_PAUSE_MS = 5 * 60_000
const saysHowLong = hasAnyOf('for, lasted, down, outage, about, around')

/** "1 sec" and "just a minute" may only ask for time to look it up. */
export const mayBePause = (text: string, length: number | undefined): boolean =>
  length !== undefined && length <= LONGEST_PAUSE_MS && !saysHowLong(text)
