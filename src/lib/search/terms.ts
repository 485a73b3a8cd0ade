// Turns a team's document or incident, in any script, into the terms that it's indexed and searched by.

import { wordsIn } from '../format/phrases.ts'
import { keywords, withPhrasesJoined } from './keywords.ts'
import { isStop } from './words.ts'

/** Keys and hashes are longer, and nobody searches for those. */
const LONGEST_WORD = 64
const MOST_CACHED = 50_000

/** Scripts that put no space around a word, or join particles to it. They're indexed by pairs of characters. */
const UNSPACED = /([\p{sc=Hani}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}ー]+)/u

/** Written as code points. MiniSearch tries the branches of a node one by one, which is slow with thousands of characters. */
function characterPairs(run: string): string[] {
  const characters = Array.from(run, (character) => `u${character.codePointAt(0)?.toString(16)}`)
  return characters.length === 1 ? characters : characters.slice(1).map((second, at) => characters[at] + second)
}

export const isAcronym = (word: string): boolean => /^[A-Z]{2,4}$/.test(word) && word !== 'OK'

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
  const terms = copy.split(UNSPACED).flatMap((run, at) => (at % 2 === 1 ? characterPairs(run) : spacedTerms(run)))
  if (cache.size >= MOST_CACHED) cache.clear()
  if (copy.length <= LONGEST_WORD) cache.set(copy, terms)
  return terms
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
  const terms: string[] = []
  for (const word of wordsToSearch(text)) for (const term of termsOfWord(word)) terms.push(term)
  return terms
}
