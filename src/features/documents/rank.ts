// The one ranking of documents and incidents. MiniSearch finds the best texts, and their best passages then settle the order.

import { setImmediate } from 'node:timers/promises'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore, rarity } from '../../lib/search/scores.ts'
import type { Searchable, SearchIndex } from '../../lib/search/search-index.ts'
import { type Passage, passagesOf } from './passages.ts'
import type { Query, QueryTerm } from './query.ts'

export interface Hit<T> {
  readonly item: T
  readonly score: number
  /** The share of the query's terms that it has, weighted by their rarity. */
  readonly coverage: number
  /** The best first. */
  readonly passages: readonly [Passage, ...Passage[]]
}

export const MOST_HITS = 10
/** Shorter terms start too many other words. */
const SHORTEST_PREFIX = 4
/** Cutting a longer text into passages takes long enough to let other work go first. */
export const LONG_TEXT = 50_000
/** What counts in a passage, beside its share of the query's terms. */
const BONUS = { pairs: 0.7, heading: 0.4, aspect: 0.15 }

export const isPrefix = (term: string): boolean => term.length >= SHORTEST_PREFIX && !/\d/.test(term)

function weightedShare({ terms }: Query, has: (term: QueryTerm) => boolean): number {
  let [found, whole] = [0, 0]
  for (const each of terms) {
    whole += each.weight
    if (has(each)) found += each.weight
  }
  return found / (whole || 1)
}

/** How a term stands in a line of terms, as the search matches it. */
const needleOf = (term: string): string => (isPrefix(term) ? ` ${term}` : ` ${term} `)
const needleOfTerm = cachePerObject(({ term }: QueryTerm) => needleOf(term))

/** The share of the query's terms that a line of terms has, weighted by their rarity. */
export const coverageOf = (line: string, query: Query): number =>
  weightedShare(query, (each) => line.includes(needleOfTerm(each)))

/** How well a piece of text fits, from 0 to about 2. */
export function passageScore({ terms, headingTerms }: Pick<Passage, 'terms' | 'headingTerms'>, query: Query): number {
  const aspectIn = (line: string): number => Number(query.aspects.some((term) => line.includes(needleOf(term))))
  const pairs = query.pairs.filter((pair) => terms.includes(pair)).length / (query.pairs.length || 1)
  const aspect = aspectIn(terms) + 2 * aspectIn(headingTerms)
  return (
    coverageOf(terms, query) +
    BONUS.pairs * pairs +
    BONUS.heading * coverageOf(headingTerms, query) +
    BONUS.aspect * aspect
  )
}

export function rankPassages(text: string, query: Query): Passage[] {
  const scored = passagesOf(text).map((passage) => ({ passage, score: passageScore(passage, query) }))
  return scored.sort((a, b) => b.score - a.score).map(({ passage }) => passage)
}

/** Finds an index's best texts. The scores of all indexes that the query was parsed for can be compared. */
export async function rank<T extends Searchable>(
  index: SearchIndex<T>,
  query: Query,
  {
    most = MOST_HITS,
    isWanted = () => true,
  }: { readonly most?: number; readonly isWanted?: ((item: T) => boolean) | undefined },
): Promise<Hit<T>[]> {
  const weights = new Map(query.terms.map(({ term, weight }) => [term, weight]))
  const results = index.search([...weights.keys()].join(' '), {
    prefix: isPrefix,
    filter: ({ id }) => isWanted(index.items.get(id) as T),
    // Swaps the term's rarity in this index for its rarity in all of them.
    boostTerm: (term) => (weights.get(term) ?? 0) / rarity(Math.max(index.frequency(term), 1), index.documentCount),
  })
  const hits: Hit<T>[] = []
  // MiniSearch multiplies a score by the number of matched terms, which favours long texts that have all the common ones.
  for (const result of results) result.score /= result.queryTerms.length
  for (const { id, score, queryTerms } of results.sort(byScore).slice(0, most)) {
    const item = index.items.get(id)
    const [best, ...others] = rankPassages(item?.text ?? '', query)
    if (!item || !best) continue
    const coverage = weightedShare(query, ({ term }) => queryTerms.includes(term))
    hits.push({ item, coverage, score: score * (1 + passageScore(best, query)), passages: [best, ...others] })
    if (item.text.length > LONG_TEXT) await setImmediate()
  }
  return hits.sort(byScore)
}
