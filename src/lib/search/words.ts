// Tokenizes, stems and spell-checks words. Indexes and queries share this code, so that their terms match.
//
// This folder has what the searches of the library, of help and of documents share. A text becomes terms here, an index finds the texts
// that have them, and scores.ts weighs them. For example, `terms('Why are the retries failing?')` is ['retri', 'fail'].

import { stemmer } from 'stemmer'
import { distance } from '../format/distance.ts'
import { cacheRecent } from '../runtime/recent.ts'

/** Left out of the index: words that nearly every question holds. What a sentence is compared by (subcommand-names.ts) keeps most of them. */
const STOP = new Set(
  `a about an and any are as at be because been being but by can can't could did do does doesn't doing don't down for from get gets getting give gives go goes
  got had has have having he her here his how i i'd i'll i'm i've if in into is isn't it it's its just let's like may me might mean means meaning more most my no
  not of off ok on once one only or other our out over own please same she should so some such than that that's the their them then there these they
  this those to too under until up us very want wants was we were what what's when where which while who why will with would you your yours vs versus
  explain describe define definition tell show say said called call word term terms thing things exactly really actually basically quite rather much many
  use used uses using make makes made need needs know think mean work works way kind sort lot also am all each every between both after before again
  now still yet ever never well good bad new old first last next even though although since per via eg ie etc hi hello hey thanks thank yes`.split(
    /\s+/,
  ),
)

const stems = new Map<string, string>()

/** The stem of one lower-case word. Short words and words with digits stay as they are. */
export function stem(word: string): string {
  if (word.length < 4) return word
  const known = stems.get(word)
  if (known !== undefined) return known
  if (/\d/.test(word))
    return word.length === 4 && word.endsWith('s') && !word.endsWith('ss') ? word.slice(0, -1) : word
  const found = stemmer(word)
  if (stems.size < 50_000) stems.set(word, found)
  return found
}

const NEEDS_CARE = /[^ -&(-~]|[a-z][A-Z]/

const wordsOfAnyScript = cacheRecent(
  (text): readonly string[] =>
    text
      .replace(/(\p{Ll})(\p{Lu}\p{Ll})/gu, '$1 $2')
      .toLowerCase()
      .replace(/(\p{L})'(?:s|t|re|ve|ll|d|m)?(?!\p{L})/gu, '$1')
      .match(/[\p{L}\p{N}]+/gu) ?? [],
)

/** Lower-case words: letters and digits of any script, with inner apostrophes dropped and CamelCase taken apart. */
export function words(text: string): string[] {
  // The patterns for all scripts are several times slower, and most texts don't need them.
  if (!NEEDS_CARE.test(text)) return text.toLowerCase().match(/[a-z0-9]+/g) ?? []
  return [...wordsOfAnyScript(text)]
}

/** A word as it is judged: its stem, or the word itself where it is one that nearly every question holds. */
export interface Token {
  readonly stem: string
  readonly stop: boolean
}

/** All words of a text in order: each stop word as it is and marked, and any other as its stem. */
export const tokens = (text: string): readonly Token[] =>
  words(text).map((word) => (STOP.has(word) ? { stem: word, stop: true } : { stem: stem(word), stop: false }))

/** The stems of the words that carry meaning, in order. */
export function terms(text: string): string[] {
  return words(text)
    .filter((word) => !STOP.has(word))
    .map(stem)
}

export const isStop = (word: string): boolean => STOP.has(word)

// Which known word a mistyped one stands for. A length bucket and a bit mask of the letters keep it to microseconds a word.

/** How many slips are forgiven in a word of this length. */
export function slips(length: number): number {
  if (length < 3) return 0
  if (length < 6) return 1
  return length < 12 ? 2 : 3
}

interface Near {
  readonly word: string
  readonly distance: number
}

export interface Speller {
  /** The closest known words, best first, at most `count`; the word itself where it is known. */
  near(word: string, count: number): readonly Near[]
}

/** Makes a spell checker for these words. It only compares a word with those of about the same length and letters. */
export function createSpeller(known: Iterable<string>): Speller {
  const buckets = new Map<number, { word: string; mask: number }[]>()
  const all = new Set(known)
  for (const word of all) buckets.getOrInsertComputed(word.length, () => []).push({ word, mask: letterMask(word) })
  return {
    near(word, count) {
      if (all.has(word)) return [{ word, distance: 0 }]
      const most = slips(word.length)
      const mask = letterMask(word)
      const corrections: Near[] = []
      for (let length = word.length - most; length <= word.length + most; length++) {
        for (const entry of buckets.get(length) ?? []) {
          // Each slip changes at most two letters of the set.
          if (countBits(entry.mask ^ mask) > 2 * most) continue
          const away = distance(word, entry.word, most)
          if (away <= most) corrections.push({ word: entry.word, distance: away })
        }
      }
      return corrections.sort(closestTo(word)).slice(0, count)
    },
  }
}

/** Orders corrections of a word: the fewest slips first, then those with its first letter, then the shortest, and last by the alphabet. */
function closestTo(typed: string): (a: Near, b: Near) => number {
  const startsOtherwise = ({ word }: Near): number => Number(word[0] !== typed[0])
  return (a, b) =>
    a.distance - b.distance ||
    startsOtherwise(a) - startsOtherwise(b) ||
    a.word.length - b.word.length ||
    (a.word < b.word ? -1 : 1)
}

/** A bit mask of the letters in a word. Words whose masks differ much can't be typos of each other. */
const letterMask = (word: string): number => {
  let mask = 0
  for (let i = 0; i < word.length; i++) mask |= 1 << (word.charCodeAt(i) % 31)
  return mask
}

/** How many bits of a number are set. */
function countBits(bits: number): number {
  let left = bits
  let count = 0
  while (left !== 0) {
    left &= left - 1
    count++
  }
  return count
}

export const hasAnyOf = (said: readonly string[], list: readonly string[]): boolean =>
  said.some((word) => list.includes(word))
