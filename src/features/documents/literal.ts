// Finds words of a query that a passage has just as they were written. Only then does a reply claim a match, since no score tells a right
// hit from a near one.

import { WORD, wordsIn } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { termsOf, termsOfWord } from '../../lib/search/terms.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import { isSubject, type Query } from './query.ts'

/** A shorter run of words is common by chance. */
const LEAST = { words: 4, terms: 3 }
/** A name such as MaxVolumeCount has its own term and one for each part. GitHub has too few. */
const LEAST_NAME_TERMS = 4
/** These bound the work. Only a block of code makes a passage that long. */
const MOST_WORDS = 20
const LONGEST_PASSAGE = 10_000

const lowerWords = (text: string): string[] => wordsIn(text).map((word) => word.toLowerCase())
const wordLine = (text: string): string => ` ${lowerWords(text).join(' ')} `

const wordsOfQuery = cachePerObject(({ text }: Query) => ({ line: wordLine(text), count: wordsIn(text).length }))

/** The longest run of the passage's words that the query has too, as the passage writes it. */
function longestRun(passage: string, query: Query): string {
  const { line, count } = wordsOfQuery(query)
  if (count < LEAST.words) return ''
  const words = matchesOf(passage, WORD)
  const lower = words.map(([word]) => word.toLowerCase())
  let [longest, length] = ['', LEAST.words]
  for (let from = 0; from + length <= words.length && length <= MOST_WORDS;) {
    if (!line.includes(lower[from] as string) || !line.includes(` ${lower.slice(from, from + length).join(' ')} `)) {
      from++
      continue
    }
    const last = words[from + length - 1] as RegExpExecArray
    longest = passage.slice(words[from]?.index, last.index + last[0].length)
    length++
  }
  return longest
}

/** The quotes in a log or in JSON aren't the asker's. */
export const quotedPhrases = ({ text, isLong }: Query): string[] =>
  isLong ? [] : [...text.matchAll(/(?<=^|\s)["`]([^"`]+ [^"`]+)["`]/g)].map(([, words = '']) => words)

export const hasPhrase = (text: string, phrase: string): boolean => wordLine(text).includes(wordLine(phrase))

/** Returns the words in common: a run of them, a phrase in quotes, or a long name in CamelCase. */
export function literalMatch(passage: string, query: Query): string | undefined {
  const isSearched = (term: string): boolean => query.terms.some((each) => each.term === term)
  const run = longestRun(passage.slice(0, LONGEST_PASSAGE), query)
  const runTerms = termsOf(run).filter(isSubject)
  if (runTerms.length >= LEAST.terms && runTerms.some(isSearched)) return run
  const names = query.terms.map(({ word }) => word).filter((word) => termsOfWord(word).length >= LEAST_NAME_TERMS)
  const phrases = [...quotedPhrases(query), ...names]
  const line = phrases.length > 0 ? wordLine(passage) : ''
  return phrases.find((words) => line.includes(wordLine(words)))
}
