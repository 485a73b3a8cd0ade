// Searches the library and ranks the entries that match a text: "two nodes both think they are the primary" finds Split brain.
//
// MiniSearch finds them, by BM25 over weighted fields, and forgives slips. Weights learned from the library's own lines rank its hits anew,
// since they know which words tell one entry from another. So do the names that a text holds, and how often an entry is asked about.
// The folder's other index, answer-index.ts, has the written questions.

import { deflateSync, inflateSync } from 'node:zlib'
import MiniSearch, { type AsPlainObject, type Options } from 'minisearch'
import type { Comparison, Hits, LibraryEntry, Search } from '../../../core/services/library.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { totalWeight } from '../../../lib/search/scores.ts'
import { createTermSearch, type Found } from '../../../lib/search/term-search.ts'
import { isStop, slips, stem, type Token, terms, tokens, words } from '../../../lib/search/words.ts'
import { type Elsewhere, unmarkedText } from '../content/entry.ts'
import type { Names } from '../lookup/names.ts'
import { type Lesson, learn, openLearned, type SearchWeights } from './learned-weights.ts'

/** The index and what was learned, as plain data. */
export interface SavedSearch {
  /** By number: what each document is. */
  readonly keys: readonly string[]
  /** Deflated JSON lines: a `SavedIndex`, then its terms. The first search reads them, so a lookup by name never waits. */
  readonly index: Uint8Array
  readonly learned: SearchWeights
}

interface SavedIndex {
  readonly miniSearch: Omit<AsPlainObject, 'index'>
  /** How many documents hold each term. */
  readonly frequency: Readonly<Record<string, number>>
}

type Document = Fields & { readonly id: number }

const BOOST: Readonly<Record<keyof Fields, number>> = { name: 2, asked: 2.2, words: 2, looks: 2, core: 2, body: 1 }

const OPTIONS: Options<Document> = {
  fields: Object.keys(BOOST),
  stringifyField: (lines: readonly string[]) => lines.join('\n'),
  tokenize: terms,
  // `k`: saturation of repeated words; `b`: the penalty for long fields. (Robertson and Zaragoza 2009, section 3.4)
  searchOptions: { boost: BOOST, bm25: { k: 2, b: 0.3, d: 0 } },
}

class IndexWriter extends MiniSearch<Document> {
  /** The terms as JSON lines, which empties the index. `toJSON` holds them all as objects at once, and that takes hundreds of megabytes. */
  takeTerms(): string[] {
    const lines = Array.from(this._index, ([term, fields]) =>
      JSON.stringify([
        term,
        Object.fromEntries(Array.from(fields, ([field, counts]) => [field, Object.fromEntries(counts)])),
      ]),
    )
    this._index.clear()
    return lines
  }
}

/** Indexes the entries and learns from them: seconds, so it is kept between starts. */
export function buildSearch(entries: readonly SearchItem[]): SavedSearch {
  const described = entries.map(describeEntry)
  // The index and the weights read the same lines, and splitting them into words is much of the work.
  const split = new Map<string, readonly Token[]>()
  const held = new Set<string>()
  function tokenize(text: string): string[] {
    const stems: string[] = []
    for (const line of text.split('\n')) {
      const found = tokens(line)
      split.set(line, found)
      for (const token of found) if (!token.stop) stems.push(token.stem)
    }
    for (const term of stems) held.add(term)
    return stems
  }
  const miniSearch = new IndexWriter({ ...OPTIONS, tokenize })
  const frequency: Record<string, number> = Object.create(null)
  described.forEach(({ fields }, id) => {
    held.clear()
    miniSearch.add({ id, ...fields })
    for (const term of held) frequency[term] = (frequency[term] ?? 0) + 1
  })
  const termLines = miniSearch.takeTerms()
  const { index: _, ...rest } = miniSearch.toJSON()
  const lines = [JSON.stringify({ miniSearch: rest, frequency } satisfies SavedIndex), ...termLines]
  return {
    keys: entries.map(entryKey),
    index: new Uint8Array(deflateSync(lines.join('\n'), { level: 1 })),
    learned: learn(
      described.flatMap(({ lessons }, key) => lessons.map(({ line, weight }): Lesson => ({ line, weight, key }))),
      entries.length,
      (line) => split.get(line) ?? tokens(line),
    ),
  }
}

/** How much the index counts beside what was learned, and the share of the best score below which it says no more. */
const BALANCE = 1.5
const FLOOR = 0.05
/**
 * What is asked about before a word is said, as logarithms: the headline terms of a topic far more often than its other concepts,
 * these somewhat more often than a topic as a whole, and what compares two no less than a headline term. Elsewhere is large: one
 * field of it stands for much that nobody wrote down.
 */
const PRIOR = { headline: 1.2, concept: 0.5, topic: 0, comparison: 1.5, elsewhere: 1.8 }
/** What it adds that one of its names is said. */
const NAMED = 1.4

/** So many are looked at closely; what comes after them is nobody's answer. */
const MOST_HITS = 16
/** So many different words are looked up. */
const MOST_WORDS = 80
/** Looking for a word with slips costs as much as fifty without, so only the first few unknown ones are, and no long ones. */
const MOST_MISTYPED = 8
const LONGEST_MISTYPED = 24

/** Loads a saved search. `entries` and `names` are those that it was built from. */
export function openSearch(
  saved: SavedSearch,
  entries: readonly LibraryEntry[],
  names: Names,
): Omit<Search, 'isOrdinary'> {
  const { keys } = saved
  const numbers = new Map(keys.map((key, number) => [key, number]))
  const concepts = new Set(entries.filter(({ type }) => type === 'concept').map(({ id }) => id))
  /** Entries and comparisons come first, then the fields elsewhere. */
  const explained = keys.findLastIndex((key) => !key.startsWith('elsewhere:')) + 1
  const headlines = new Set(
    entries.flatMap((entry) => (entry.type === 'topic' ? entry.terms.slice(0, entry.headline) : [])),
  )
  const priors = keys.map((key) => {
    const [type = '', id = ''] = key.split(':')
    return PRIOR[headlines.has(id) && type === 'concept' ? 'headline' : (type as SearchItem['type'])]
  })

  const { index, knows, weigh, evidence } = openSaved(saved)
  const search = createTermSearch(index)
  /** By document: its score, and which of the stems it holds. */
  const find = (stems: readonly string[], mistyped: readonly string[] = []): ReadonlyMap<number, Found> => {
    const fuzzy = (term: string): number => (mistyped.includes(term) ? slips(term.length) : 0)
    return new Map(search(stems, fuzzy).map((result) => [result.id, result]))
  }
  const weightOf = (stems: readonly string[] = []): number => totalWeight(stems, weigh)

  /** The share of what a text says that is the name of an entry, by the entry's number. */
  const namedIn = (text: string, whole: number): ReadonlyMap<number, number> => {
    const list = words(text)
    const shares = new Map<number, number>()
    for (const { id, from, to } of names.mentions(list)) {
      const number = numbers.get(concepts.has(id) ? `concept:${id}` : `topic:${id}`)
      if (number === undefined) continue
      const nameWords = list.slice(from, to).filter((word) => !isStop(word))
      const weight = weightOf(nameWords.map(stem))
      shares.set(number, Math.max(shares.get(number) ?? 0, weight / Math.max(whole, weight)))
    }
    return shares
  }

  function hits(text: string): Hits {
    const query = [...new Set(terms(text))].slice(0, MOST_WORDS)
    const unknown = query.filter((term) => !knows(term) && term.length <= LONGEST_MISTYPED)
    const found = find(query, unknown.slice(0, MOST_MISTYPED))
    const whole = weightOf(query) || 1
    const named = namedIn(text, whole)
    const shares = likelihoods(
      keys.map((_, number) => found.get(number)?.score ?? 0),
      evidence.of(tokens(text)),
      priors.map((prior, number) => prior + (named.has(number) ? NAMED : 0)),
    )
    const ours = [...new Set([...found.keys(), ...named.keys()])].filter((number) => number < explained)
    const isHeld = (term: string): boolean => ours.some((number) => found.get(number)?.queryTerms.includes(term))
    return {
      entries: ours
        .sort((a, b) => (shares[b] ?? 0) - (shares[a] ?? 0))
        .slice(0, MOST_HITS)
        .map((number) => ({
          key: keys[number] ?? '',
          coverage: Math.max(named.get(number) ?? 0, weightOf(found.get(number)?.queryTerms) / whole),
          share: shares[number] ?? 0,
          named: named.has(number),
        })),
      strange: weightOf(query.filter((term) => !isHeld(term))) / whole,
      elsewhere: shares.slice(explained).reduce((sum, share) => sum + share, 0),
    }
  }

  return {
    hits: cacheRecent(hits),

    knows: (word) => tokens(word).every(({ stem, stop }) => !stop && knows(stem)),

    company(text, entry, name) {
      const nameStems = new Set(name.map(stem))
      const others = [...new Set(terms(text))].filter((term) => !nameStems.has(term))
      return weightOf(find(others).get(numbers.get(entryKey(entry)) ?? -1)?.queryTerms)
    },
  }
}

/** Unpacks a saved search into its MiniSearch index, its learned weights, and what it knows of each term. */
function openSaved({ keys, index, learned }: SavedSearch) {
  // MiniSearch only iterates over the terms. Parsing them one at a time saves tens of megabytes.
  const lines = inflateSync(index)
    .toString()
    .split('\n')
    .values()
    .map((line) => JSON.parse(line))
  const { miniSearch, frequency } = lines.next().value as SavedIndex
  const known = new Map(Object.entries(frequency))
  return {
    index: MiniSearch.loadJS<Document>({ ...miniSearch, index: lines as unknown as AsPlainObject['index'] }, OPTIONS),
    evidence: openLearned(learned, keys.length),
    knows: (term: string): boolean => known.has(term),
    /** How much a term says: the rarer, the more. */
    weigh: (term: string): number => Math.log(1 + keys.length / (known.get(term) ?? 0.5)),
  }
}

/**
 * How likely each entry is the one that was meant: the product of what the index gives, what the words are evidence for, and how
 * often it is asked about at all, so that none of them alone decides.
 */
function likelihoods(
  scores: readonly number[],
  evidence: Float64Array,
  priors: readonly number[],
): readonly number[] {
  const bestScore = scores.reduce((best, score) => Math.max(best, score), 0) || 1
  const logOdds = priors.map(
    (prior, number) =>
      prior + (evidence[number] ?? 0) + BALANCE * Math.log(FLOOR + (scores[number] ?? 0) / bestScore),
  )
  const highest = logOdds.reduce((best, value) => Math.max(best, value), -Infinity)
  const odds = logOdds.map((value) => Math.exp(value - highest))
  const total = odds.reduce((sum, value) => sum + value, 0)
  return odds.map((value) => value / total)
}

type SearchItem = LibraryEntry | Comparison | Elsewhere

const entryKey = (entry: SearchItem): string =>
  `${entry.type}:${entry.type === 'comparison' ? entry.pair.join(' ') : entry.id}`

/** The lines of each field of the index. */
type Fields = Readonly<Record<'name' | 'asked' | 'words' | 'looks' | 'core' | 'body', readonly string[]>>

interface Described {
  readonly fields: Fields
  readonly lessons: readonly Omit<Lesson, 'key'>[]
}

/** A word or phrase says less than a sentence. */
const PHRASE = 0.5

/** The fields of an entry for the index, and its lines to learn from. */
function describeEntry(entry: SearchItem): Described {
  // The names of a comparison are those of the two that it compares.
  const names = entry.type === 'comparison' ? [] : [entry.title, entry.id, ...entry.aliases]
  const phrases = entry.type === 'comparison' ? [] : entry.words
  if (entry.type === 'concept') names.push(...entry.neighbours)
  const { looks = [], core = [], body = [], lessons = body } = libraryEntryFields(entry)
  return {
    fields: { name: names, asked: entry.asked, words: phrases, looks, core, body },
    lessons: [
      ...[...names, ...entry.asked, ...looks, ...core, ...lessons].map((line) => ({ line, weight: 1 })),
      ...[...phrases, ...fragmentsOf(entry.asked)].map((line) => ({ line, weight: PHRASE })),
    ],
  }
}

/**
 * Sorts an entry's text into the index's fields: `looks` has its symptoms, `core` its definition, and `body` the rest. `lessons` are
 * the sentences that the weights are learned from in place of the body.
 */
function libraryEntryFields(
  entry: SearchItem,
): Partial<Record<'looks' | 'core' | 'body' | 'lessons', readonly string[]>> {
  if (entry.type === 'elsewhere') return {}
  if (entry.type === 'comparison')
    return { core: [unmarkedText(entry.difference)], body: entry.choose.map(unmarkedText) }
  if (entry.type === 'topic')
    return {
      core: [entry.line, unmarkedText(entry.covers)],
      body: [entry.start, ...entry.mistakes].map(unmarkedText),
    }
  const { number, trap, how, tradeoffs, useWhen, examples, questions } = entry
  return {
    looks: entry.looksLike.map(unmarkedText),
    core: [entry.definition, entry.why].map(unmarkedText),
    body: [number, trap, ...how, ...tradeoffs, ...useWhen, ...entry.avoidWhen, ...examples].map(unmarkedText),
    lessons: [
      ...[number, trap, entry.plainWords, ...how, ...tradeoffs, ...useWhen, ...examples].map(unmarkedText),
      ...questions.map(({ question }) => question),
      ...questions.map(({ answer }) => unmarkedText(answer)),
    ],
  }
}

/**
 * Cuts an entry's phrases into pairs of words, if it has under ten: "slow cart page" gives "slow cart" and "cart page". So few whole
 * phrases would be learned by heart, and their pieces teach other wordings too.
 */
function fragmentsOf(asked: readonly string[]): string[] {
  if (asked.length >= 10) return []
  return asked.flatMap((line) => {
    const lineWords = words(line).filter((word) => !isStop(word))
    return lineWords.slice(1).map((word, at) => `${lineWords[at]} ${word}`)
  })
}
