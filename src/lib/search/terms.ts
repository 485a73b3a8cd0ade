// Turns a team's document or incident, in any script, into the terms that it's indexed and searched by.
//
// Notes are compared by keywords: stems, with the usual short forms written out.

import { wordsIn } from '../format/phrases.ts'
import { isStop, stem, terms } from './words.ts'

const SHORT_FORMS: Readonly<Record<string, string>> = {
  db: 'database',
  cert: 'certificate',
  config: 'configuration',
  deploy: 'deployment',
  lb: 'load balancer',
  k8s: 'kubernetes',
  oom: 'memory',
  ssl: 'tls',
  pg: 'postgres',
  postgresql: 'postgres',
  conn: 'connection',
  full: 'filled',
  expiry: 'expired',
  revert: 'rollback',
}
const WRITTEN_OUT = new Map(Object.entries(SHORT_FORMS).map(([short, long]) => [stem(short), terms(long)]))

/** Writes "rolled back", "failed over" and "timed out" as one word each. */
export const withPhrasesJoined = (text: string): string =>
  text
    .replace(/\b(roll|fail)(?:ed|ing|s)?[ -](back|over)\b/gi, '$1$2')
    .replace(/\btim(?:ed|ing|es?)[ -]out\b/gi, 'timeout')

/** The stems of a text's meaningful words, with short forms written out, so that "db" and "database" give the same. */
export const keywords = (text: string): string[] =>
  terms(withPhrasesJoined(text)).flatMap((term) => WRITTEN_OUT.get(term) ?? term)

/** How the other spellings of each keyword begin. */
const SPELLINGS = [
  ...Object.entries(SHORT_FORMS).map(([short, long]) => ({ begins: short.slice(0, 3), words: terms(long) })),
  ...['roll back', 'fail over', 'timed out'].map((phrase) => ({
    begins: phrase.slice(0, 3),
    words: keywords(phrase),
  })),
]

/**
 * Strings of which any lower-case text with this keyword has at least one, as a quick filter: its start, and that of each short form.
 * Stemming only rewrites the last two letters that it keeps, so those are cut off.
 */
export function tracesOf(keyword: string): string[] {
  const others = SPELLINGS.filter(({ words }) => words.some((word) => word.endsWith(keyword)))
  const own = /\d/.test(keyword) ? keyword : keyword.slice(0, Math.max(2, keyword.length - 2))
  return [own, ...others.map(({ begins }) => begins)]
}

/** Keys and hashes are longer, and nobody searches for those. */
const LONGEST_WORD = 64
const MOST_CACHED = 50_000

/** Scripts that put no space around a word, or join particles to it. They're indexed by pairs of characters. */
const UNSPACED = /([\p{sc=Hani}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}ー]+)/u

/**
 * The overlapping pairs of characters in a run, such as "u6771u4eac" for 東京. They're written as code points, because MiniSearch tries
 * the branches of a node one by one, which is slow with thousands of characters.
 */
function characterPairs(run: string): string[] {
  const characters = Array.from(run, (character) => `u${character.codePointAt(0)?.toString(16)}`)
  return characters.length === 1 ? characters : characters.slice(1).map((second, at) => characters[at] + second)
}

export const isAcronym = (word: string): boolean => /^[A-Z]{2,4}$/.test(word) && word !== 'OK'

/** The terms of a word in a script with spaces, without accents. "OrderHub" gives its own term, and those of "Order" and "Hub". */
function spacedTerms(word: string): string[] {
  if (word.length < 2 || word.length > LONGEST_WORD) return []
  // IT, US and WHO are names, though their letters spell a stop word.
  if (isAcronym(word) && isStop(word.toLowerCase())) return [word.toLowerCase()]
  if (/^[A-Z]?[a-z\d]+$/.test(word)) return keywords(word)
  const unaccented = word.normalize('NFKD').replace(/\p{M}/gu, '')
  const parts = unaccented.split(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/u)
  const whole = keywords(unaccented.toLowerCase())
  return parts.length > 1 ? [...new Set([...whole, ...parts.flatMap(spacedTerms)])] : whole
}

const cache = new Map<string, readonly string[]>()

/** A stop word has no terms. A name in CamelCase has its own first, and then those of its parts. */
export function termsOfWord(word: string): readonly string[] {
  const cached = cache.get(word)
  if (cached) return cached
  // V8 keeps a whole text alive for as long as a slice of it, so the cache and the index get a copy.
  const copy = Buffer.from(word).toString()
  const wordTerms = copy.split(UNSPACED).flatMap((run, at) => (at % 2 === 1 ? characterPairs(run) : spacedTerms(run)))
  if (cache.size >= MOST_CACHED) cache.clear()
  if (copy.length <= LONGEST_WORD) cache.set(copy, wordTerms)
  return wordTerms
}

/** A text's words, with each phrase that is one term as one word. Both words of "on call" are stop words. */
export function wordsToSearch(text: string): string[] {
  const words = wordsIn(withPhrasesJoined(text))
  for (const call of ['call', 'Call'])
    for (let at = words.indexOf(call, 1); at > 0; at = words.indexOf(call, at + 1))
      if (words[at - 1]?.toLowerCase() === 'on') words[at] = 'oncall'
  return words
}

export function termsOf(text: string): string[] {
  const all: string[] = []
  for (const word of wordsToSearch(text)) for (const term of termsOfWord(word)) all.push(term)
  return all
}
