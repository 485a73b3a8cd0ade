// Searches the documents that may be read here, and says how sure each hit is.

import { quoted } from '../../declarations/refusal.ts'
import { listText } from '../../format/text.ts'
import type { Document } from './document.ts'
import { literalMatch } from './literal.ts'
import { termLine } from './passages.ts'
import { isAskedSection, type Query } from './query.ts'
import { byScore, coverageOf, type Hit, isPrefix, MOST_HITS, rank, rankPassages } from './rank.ts'
import type { Corpus } from './readable.ts'

export interface DocumentHit extends Hit<Document> {
  /** Words of the query that its best passage has just as they were written. */
  readonly literal: string | undefined
  /** It covers the query well enough to be quoted without being asked for. */
  readonly isClose: boolean
}

/**
 * Shares of a query's weight. A close hit has them in one passage, and needs more if no document has one of the words, since that word
 * may be the subject. Below `offered` in the whole document, a hit isn't worth a button.
 */
export const COVERAGE = { close: 0.49, closeDespiteUnknown: 0.65, offered: 0.25 }
const LITERAL_BOOST = 1.5
const MOST_UNMATCHED = 3

/** A postmortem is found by its symptom, and tells of the fix elsewhere. A file with several such sections has several incidents. */
function withAskedSectionFirst({ item, passages }: Hit<Document>, query: Query): Hit<Document>['passages'] {
  const [section, ...others] = passages.filter(({ headingTerms }) => isAskedSection(headingTerms, query))
  if (!item.date || !section || others.length > 1) return passages
  return [section, ...passages.filter((passage) => passage !== section)]
}

function toDocumentHit(hit: Hit<Document>, query: Query): DocumentHit {
  const [best] = hit.passages
  const literal = literalMatch(best.text, query)
  const passages = withAskedSectionFirst(hit, query)
  if (literal) return { ...hit, passages, literal, isClose: true, score: hit.score * LITERAL_BOOST }
  const least = query.terms.some(({ frequency }) => frequency === 0) ? COVERAGE.closeDespiteUnknown : COVERAGE.close
  // A long query has lost the words that no document has, so its coverage says too much.
  const isClose = !query.isLong && coverageOf(termLine(hit.item.title) + best.terms, query) >= least
  return { ...hit, passages, literal, isClose }
}

/** The best first. A text that is both in the folder and uploaded is one hit. */
export async function searchDocuments(
  { indexes }: Corpus,
  query: Query,
  isWanted?: (document: Document) => boolean,
): Promise<DocumentHit[]> {
  const ranked = await Promise.all(indexes.map((index) => rank(index, query, { isWanted })))
  const hits = ranked
    .flat()
    .map((hit) => toDocumentHit(hit, query))
    .sort(byScore)
  const isFirst = ({ item }: DocumentHit, at: number): boolean =>
    hits.findIndex((hit) => hit.item.text === item.text) === at
  return hits.filter(isFirst).slice(0, MOST_HITS)
}

/** One document as a hit, for a follow-up about it. */
export function searchWithin(item: Document, query: Query): DocumentHit[] {
  const [best, ...others] = rankPassages(item.text, query)
  return best ? [{ item, passages: [best, ...others], score: 1, coverage: 1, literal: undefined, isClose: true }] : []
}

/** The query's words that no document has. Empty if some documents weren't searched. */
export function unmatchedWords({ indexes, gap }: Corpus, { terms }: Query): string[] {
  const isUnmatched = (term: string): boolean =>
    indexes.every((index) => index.search(term, { prefix: isPrefix }).length === 0)
  const unmatched = terms.filter(({ term, frequency }) => !gap && frequency === 0 && isUnmatched(term))
  return [...new Set(unmatched.map(({ word }) => word))]
}

/** Opens a sentence that names the best hit, with the reason why that may be about something else. */
export function closestText(corpus: Corpus, query: Query): string {
  const unmatched = unmatchedWords(corpus, query)
    .slice(0, MOST_UNMATCHED)
    .map((word) => quoted(word))
  return unmatched.length > 0 ? `No document has ${listText(unmatched, 'or')}. The closest is ` : 'The closest is '
}
