// Finds the sentences of a postmortem that have an entry's or a document's words, so that they can go once those are deleted. It's all pure.

import { wordsIn } from '../../../store/entry-sources.ts'
import { sentenceKey, sentencesOf } from '../../../store/postmortem-quotes.ts'
import type { Entry, Postmortem } from '../../../store/record.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'

/** A draft rewords its entries, so this many of an entry's own words count as a quote, in any order. */
const ENOUGH_WORDS = 3
/** A document has so many words that only this many in a row do. */
const RUN = 6
/** A single word is only telling if it's this long. */
const LONG_WORD = 6
/** Such as a password or a host's name. */
const CODE = /(?=\S*\d)(?=\S*\p{L})[\p{L}\d_-]{6,}/gu

const termsIn = (text: string): Set<string> =>
  new Set([...wordsIn(text).filter((word) => word.length > 3 && !isCommonWord(word)), ...codesIn(text)])

/** Markdown has escaped any underscore. */
const codesIn = (text: string): string[] => text.toLowerCase().replaceAll('\\', '').match(CODE) ?? []

function runsIn(text: string): string[] {
  const words = wordsIn(text)
  return words.slice(RUN - 1).map((_, at) => words.slice(at, at + RUN).join(' '))
}

function quotesEntry(sentence: ReadonlySet<string>, line: ReadonlySet<string>, codes: readonly string[]): boolean {
  if (codes.some((code) => sentence.has(code))) return true
  const shared = [...line.intersection(sentence)]
  if (line.size === 1) return shared.some((word) => word.length >= LONG_WORD)
  return shared.length >= Math.min(ENOUGH_WORDS, Math.max(2, line.size / 2))
}

export interface Quoted {
  readonly entries: readonly Pick<Entry, 'id' | 'text'>[]
  /** Their texts, by their versions. */
  readonly documents: ReadonlyMap<string, string>
}

export function quotesIn(text: string, { entries, documents }: Quoted): Postmortem['quotes'] {
  const sentences = sentencesOf(text).map((each) => ({
    key: sentenceKey(each),
    terms: termsIn(each),
    runs: runsIn(each),
  }))
  const keysOf = (quotes: (sentence: (typeof sentences)[number]) => boolean): string[] =>
    sentences.filter(quotes).map(({ key }) => key)
  const ofLines = entries.map(({ id, text: words }) => {
    const terms = termsIn(words)
    const codes = codesIn(words)
    return [id, keysOf((sentence) => quotesEntry(sentence.terms, terms, codes))] as const
  })
  const ofDocuments = [...documents].map(([version, words]) => {
    const runs = new Set(runsIn(words))
    return [version, keysOf((sentence) => sentence.runs.some((run) => runs.has(run)))] as const
  })
  return Object.fromEntries([...ofLines, ...ofDocuments].filter(([, keys]) => keys.length > 0))
}
