// Measures how many of its words a text shares with another.

import { keywords } from '../../lib/search/keywords.ts'

const SEGMENTER = new Intl.Segmenter(undefined, { granularity: 'word' })

/** The words of a text that carry its meaning, also in a script without spaces. */
export function meaningfulWords(text: string): string[] {
  const spaced = text.replace(/\p{Lo}+/gu, (run) => [...SEGMENTER.segment(run)].map(({ segment }) => segment).join(' '))
  return keywords(spaced)
}

const realWords = (text: string): string[] => meaningfulWords(text).filter((word) => /\p{L}{2}/u.test(word))

/** The share of a text's real words that the other text has too, from 0 to 1. */
export function overlap(text: string, other: string): number {
  const words = realWords(text)
  const known = new Set(realWords(other))
  return words.filter((word) => known.has(word)).length / Math.max(1, words.length)
}
