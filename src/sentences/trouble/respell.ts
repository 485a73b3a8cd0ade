// Mends typos in the words that people use most in a review, so that "waht if" and "went dwon" are read. Kept entries stay as typed.

import type { Context } from '../../core/context.ts'
import { distance } from '../../lib/format/distance.ts'
import { isStop } from '../../lib/search/words.ts'
import { commonWords, isLearnedWord } from '../meanings/review.ts'

/** A word with a capital, a digit or a sign in it may be a name. */
const WORD = /(?<![^\s(])[a-z]{3,14}(?=[.,:;!?)]*(?:\s|$))/g
/** A shorter word is one letter from too many others. */
const SHORTEST_WITH_GAP = 5

const sorted = (word: string): string => [...word].sort().join('')

/** Two swapped letters, or one too few or too many. A wrong letter mostly makes another real word. */
function isSlipFor(typed: string, word: string): boolean {
  if (typed[0] !== word[0] || distance(typed, word, 1) !== 1) return false
  if (typed.length === word.length) return sorted(typed) === sorted(word)
  return word.length >= SHORTEST_WITH_GAP && !typed.startsWith(word)
}

export function respelled(text: string, { library }: Pick<Context, 'library'>): string {
  return text.replace(WORD, (typed) => {
    if (isStop(typed) || commonWords().includes(typed)) return typed
    const word = commonWords().find((each) => isSlipFor(typed, each))
    // The lines that were learned from have a few typos too, and swapped letters hardly ever make a word.
    const isReal = word?.length !== typed.length && isLearnedWord(typed)
    return !word || isReal || library.search.knows(typed) ? typed : word
  })
}
