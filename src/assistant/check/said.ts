// Compares a language model's words with people's: whether they have said them, where, and what they only named to deny it.
//
// An honest rewording keeps most of their words, and an invention brings its own. One wrong word among right ones gets through.

import { distance } from '../../lib/format/distance.ts'
import { keywords } from '../../lib/search/terms.ts'
import { words } from '../../lib/search/words.ts'
import type { Entry } from '../../store/record.ts'
import { clausesIn, phrasesIn } from '../../values/outage/clauses.ts'
import { scan } from '../../values/scan/scan.ts'
import type { TextRange } from '../../values/types.ts'

const SEGMENTER = new Intl.Segmenter(undefined, { granularity: 'word' })

/** The words of a text that carry its meaning, also in a script without spaces. */
export function meaningfulWords(text: string): string[] {
  const spaced = text.replace(/\p{Lo}+/gu, (run) =>
    [...SEGMENTER.segment(run)].map(({ segment }) => segment).join(' '),
  )
  return keywords(spaced)
}

const realWords = (text: string): string[] => meaningfulWords(text).filter((word) => /\p{L}{2}/u.test(word))

/** The share of a text's real words that the other text has too, from 0 to 1. */
export function overlap(text: string, other: string): number {
  const words = realWords(text)
  const known = new Set(realWords(other))
  return words.filter((word) => known.has(word)).length / Math.max(1, words.length)
}

/** Reports take these for facts. The other kinds often sum up several messages, in words that nobody has used. */
const CLAIMS: readonly Entry['kind'][] = ['cause', 'trigger', 'fix']

/** Whether two words only differ in their ending or by one typo. Short words and numbers have to be equal. */
export function isSameWord(one: string, other: string): boolean {
  if (Math.min(one.length, other.length) < 4 || /\d/.test(one)) return one === other
  return one.startsWith(other) || other.startsWith(one) || distance(one, other, 1) <= 1
}

const distinctWords = (text: string): string[] =>
  [...new Set(meaningfulWords(text))].filter(({ length }) => length > 1)

/** Gives "r_n" for both "ran" and "run", since many a verb only changes its vowels. */
const consonantsOf = (word: string): string => word.replace(/e$/, '').replace(/(?<=.)[aeiou]+/g, '_')

export type SaidTest = (entry: Pick<Entry, 'kind' | 'text'>) => boolean

/**
 * Returns a test of whether people have used an entry's words: over half of them for a cause, trigger or fix, and otherwise a third.
 * @param slos their names only count in a title, since a made-up entry has one too
 */
export function saidIn(said: string, slos: readonly string[]): SaidTest {
  const names = distinctWords(slos.join(' ').toLowerCase())
  // One spelling has "ElastiCache" as a word, and the other as two.
  const known = [...names, ...distinctWords(`${said}\n${said.toLowerCase()}`)]
  const shapes = new Set(known.map(consonantsOf))
  const isKnown = (word: string): boolean =>
    shapes.has(consonantsOf(word)) || known.some((each) => isSameWord(word, each))
  return ({ kind, text }) => {
    const entryWords = distinctWords(text.toLowerCase()).filter((word) => kind === 'title' || !names.includes(word))
    const knownCount = entryWords.filter(isKnown).length
    if (knownCount === entryWords.length) return true
    return CLAIMS.includes(kind) ? 2 * knownCount > entryWords.length : 3 * knownCount >= entryWords.length
  }
}

export const namesDay = (text: string): boolean =>
  scan(text).some(({ kind }) => ['day', 'period', 'length'].includes(kind))

const LIKENING = ['same', 'again', 'repeat', 'repeats']

/** Whether a message can say that an outage repeats the one with this number. A model may see a likeness that nobody has spoken of. */
export const pointsBack = (message: string, number: number): boolean =>
  words(message).some((word) => word === `${number}` || LIKENING.includes(word)) ||
  scan(message).some(({ kind }) => kind === 'day' || kind === 'period')

/** The words and numbers of a text in lower case. A mention is a word of private-use characters. */
const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\p{N}+|\p{Co}+/gu) ?? []

/** Only letters with a case count, because Japanese and Chinese put no space between words. */
const IN_WORD = String.raw`[\p{LC}\p{N}'’]`

/** Finds where the message has a text letter for letter, ignoring case and spacing. A match inside a word doesn't count. */
export function findExactly(text: string, message: string): TextRange | undefined {
  const pattern = text.split(/\s+/).map(RegExp.escape).join('\\s+')
  const found = new RegExp(`(?<!${IN_WORD})${pattern}(?!${IN_WORD})`, 'iu').exec(message)
  return found?.[0] ? { from: found.index, to: found.index + found[0].length } : undefined
}

const NEGATIONS = new Set(wordsIn('not never neither nor nothing isnt wasnt werent didnt dont ruled unrelated'))
/** With these, a text says the same as with a negation. */
const ABSENCES = new Set(wordsIn('no nobody without missing lacked unable'))
/** A denial may have these besides the thing that it denies. */
const OF_ANY_DENIAL = new Set(keywords('turns out after all root cause problem issue fault actually definitely'))

/** Reads "wasn't" as "was not". */
const wordsWithNotExpanded = (text: string): string[] => wordsIn(text.replace(/n['’]t/gi, ' not'))
const hasAny = (words: ReadonlySet<string>, text: string): boolean =>
  wordsWithNotExpanded(text).some((word) => words.has(word))

/** Whether a text states something that the message only names to deny it, as "DNS failed" does after "it wasn't DNS". */
function statesDenied(text: string, message: string): boolean {
  if (hasAny(NEGATIONS, text) || hasAny(ABSENCES, text)) return false
  const clauses = clausesIn(message).flatMap(({ from, to }) => message.slice(from, to).split(/: | but /))
  const { denials = [], others = [] } = Object.groupBy(clauses, (each) =>
    hasAny(NEGATIONS, each) ? 'denials' : 'others',
  )
  const stated = keywords(text)
  const affirmed = keywords(others.join(' '))
  const hasSupport = stated.some((word) => affirmed.includes(word))
  return denials.some((denial) => {
    const subject = wordsWithNotExpanded(denial).filter((word) => !NEGATIONS.has(word))
    const denied = keywords(subject.join(' ')).filter((word) => !OF_ANY_DENIAL.has(word) && !affirmed.includes(word))
    const repeated = denied.filter((word) => stated.includes(word))
    return repeated.length > 0 && (!hasSupport || repeated.length === denied.length)
  })
}

/**
 * The whole clauses around a place in a message, without a label such as "cause:". A negation may reach past an "and".
 * "DNS" in "cause: maybe DNS" gives "maybe DNS".
 */
export function clausesAt(message: string, range: TextRange): string {
  function around(pieces: readonly TextRange[]): string {
    const from = pieces.findLast((piece) => piece.from <= range.from)?.from ?? 0
    const lead = message.slice(from, range.from)
    const start = hasAny(NEGATIONS, lead) ? from : from + lead.lastIndexOf(': ') + 1
    const whole = message.slice(start, pieces.find(({ to }) => to >= range.to)?.to)
    return whole.replace(/^[\s,;•*–—-]*\s(?:and |but )?|[\s,;:]+$/g, '')
  }
  const clauses = around(clausesIn(message))
  return hasAny(NEGATIONS, clauses) ? clauses : around(phrasesIn(message))
}

/** Whether a part of some clauses may say more than they did, as the cause "DNS" does after "maybe DNS". */
export function mayMislead(part: string, clauses: string, kind: string): boolean {
  // The time that a pasted line begins with is no loss.
  const losesWords = /\p{L}/u.test(clauses.replace(part, '').replace(/^\S*\d\S*/, ''))
  return losesWords && (kind === 'cause' || kind === 'trigger' || statesDenied(part, clauses))
}
