// Tells whether people have said what a language model has put into a review.
//
// An honest rewording keeps most of their words, and an invention brings its own. One wrong word among right ones gets through.

import { distance } from '../../lib/format/distance.ts'
import { words } from '../../lib/search/words.ts'
import type { Entry } from '../../store/record.ts'
import { scan } from '../../values/scan/scan.ts'
import { meaningfulWords } from './overlap.ts'

/** Reports take these for facts. The other kinds often sum up several messages, in words that nobody has used. */
const CLAIMS: readonly Entry['kind'][] = ['cause', 'trigger', 'fix']

/** A model may change a word's ending, and people make typos. */
export function isSameWord(one: string, other: string): boolean {
  if (Math.min(one.length, other.length) < 4 || /\d/.test(one)) return one === other
  return one.startsWith(other) || other.startsWith(one) || distance(one, other, 1) <= 1
}

const distinctWords = (text: string): string[] => [...new Set(meaningfulWords(text))].filter(({ length }) => length > 1)

/** Many a verb only changes its vowels, as in "ran" and "run", or "broke" and "break". */
const consonantsOf = (word: string): string => word.replace(/e$/, '').replace(/(?<=.)[aeiou]+/g, '_')

export type SaidTest = (entry: Pick<Entry, 'kind' | 'text'>) => boolean

/**
 * Returns what tells whether people have used more than half of a claim's words, or a third of another line's.
 * @param slos their names only count in a title, since a made-up line has one too
 */
export function saidIn(said: string, slos: readonly string[]): SaidTest {
  const names = distinctWords(slos.join(' ').toLowerCase())
  // One spelling has "ElastiCache" as a word, and the other as two.
  const known = [...names, ...distinctWords(`${said}\n${said.toLowerCase()}`)]
  const shapes = new Set(known.map(consonantsOf))
  const isKnown = (word: string): boolean =>
    shapes.has(consonantsOf(word)) || known.some((each) => isSameWord(word, each))
  return ({ kind, text }) => {
    const used = distinctWords(text.toLowerCase()).filter((word) => kind === 'title' || !names.includes(word))
    const found = used.filter(isKnown).length
    if (found === used.length) return true
    return CLAIMS.includes(kind) ? 2 * found > used.length : 3 * found >= used.length
  }
}

export const namesDay = (text: string): boolean =>
  scan(text).some(({ kind }) => ['day', 'period', 'length'].includes(kind))

const LIKENING = ['same', 'again', 'repeat', 'repeats']

/** Whether a message can say that an outage repeats the one with this number. A model may see a likeness that nobody has spoken of. */
export const pointsBack = (message: string, number: number): boolean =>
  words(message).some((word) => word === `${number}` || LIKENING.includes(word)) ||
  scan(message).some(({ kind }) => kind === 'day' || kind === 'period')
