// Searches the documents that may be read here, and says how sure each hit is.

import { setImmediate } from 'node:timers/promises'
import { compact } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore } from '../../lib/search/scores.ts'
import { termsOf } from '../../lib/search/terms.ts'
import type { Document } from './document.ts'
import { isPostmortem } from './genre.ts'
import { hasIdentifier, identifierTerms } from './identifiers.ts'
import { hasPhrase, literalMatch, quotedPhrases } from './literal.ts'
import { linkedPiece, locate } from './locate.ts'
import { termLine } from './passages.ts'
import { isAskedSection, type Query } from './query.ts'
import { coverageOf, type Hit, isPrefix, LONG_TEXT, MOST_HITS, rank, rankPassages } from './rank.ts'
import { type Corpus, documentsIn, isEmpty } from './readable.ts'
import { retirementOf } from './retired.ts'
import { namesOf } from './search-index.ts'
import { type Candidate, type Proof, proofOf } from './sure.ts'

export interface DocumentHit extends Candidate {
  /** What makes it the answer. Only the best hit can have one, and without it a reply lists the hits. */
  readonly proof: Proof | undefined
}

/**
 * Shares of a query's weight. A close hit has them in one passage, and needs more if no document has one of the words, since that word
 * may be the subject. Below `offered` in the whole document, a hit isn't worth a button.
 */
export const COVERAGE = { close: 0.49, closeDespiteUnknown: 0.65, offered: 0.25 }
const BOOST = { link: 100, literal: 1.5, identifier: 2, namedIdentifier: 2, genre: 1.3, retired: 0.5 }
/** A phrase is only looked for in so many documents that have all of its words. */
const MOST_READ = 30
/** The share of a retired page's coverage that a current one needs. */
const AS_WELL = 0.7
const MOST_UNMATCHED = 3

/** A postmortem is found by its symptom, and tells of the fix elsewhere. A file with several such sections has several incidents. */
function withAskedSectionFirst({ item, passages }: Hit<Document>, query: Query): Hit<Document>['passages'] {
  const [section, ...others] = passages.filter(({ headingTerms }) => isAskedSection(headingTerms, query))
  if (!item.date || !section || others.length > 1) return passages
  return [section, ...passages.filter((passage) => passage !== section)]
}

type Ranked = Omit<Candidate, 'at'>

const isLinkedIn = ({ text }: Query, { link }: Document): boolean =>
  link !== undefined &&
  text
    .split(link)
    .slice(1)
    .some((after) => !/^[\w%-]|^[./]\w/.test(after))

function toRanked(hit: Hit<Document>, query: Query): Ranked {
  const { item } = hit
  const [best] = hit.passages
  const literal = literalMatch(best.text, query)
  const identifies = (text: string): boolean =>
    query.identifiers.length > 0 && query.identifiers.every((name) => hasIdentifier(text, name))
  const [isLinked, isIdentified] = [isLinkedIn(query, item), identifies(`${namesOf(item)}\n${item.text}`)]
  const retirement = retirementOf(item)
  const boosts = [
    isLinked && BOOST.link,
    literal && BOOST.literal,
    isIdentified && BOOST.identifier,
    identifies(namesOf(item)) && BOOST.namedIdentifier,
    query.wants === (isPostmortem(item) ? 'story' : 'steps') && BOOST.genre,
    retirement && BOOST.retired,
  ]
  const least = query.terms.some(({ frequency }) => frequency === 0) ? COVERAGE.closeDespiteUnknown : COVERAGE.close
  const passageCoverage = coverageOf(termLine(namesOf(item)) + best.terms, query)
  // A long query has lost the words that no document has, so its coverage says too much.
  const isCovered = !query.isLong && passageCoverage >= least
  const score = compact(boosts).reduce((product, boost) => product * boost, hit.score)
  return {
    ...hit,
    score,
    literal,
    passageCoverage,
    isLinked,
    isIdentified,
    retirement,
    isClose: isLinked || literal !== undefined || isCovered,
  }
}

/** A retired page comes after each current one that covers the query as well, however often it has the words. */
function withRetiredLater(hits: readonly Ranked[]): Ranked[] {
  return hits.map((hit) => {
    if (!hit.retirement || hit.isLinked) return hit
    const current = hits.filter(
      (other) => !other.retirement && other.isClose && other.coverage >= AS_WELL * hit.coverage,
    )
    return { ...hit, score: Math.min(hit.score, ...current.map(({ score }) => score * 0.99)) }
  })
}

/** An address shares no words with its page, so the ranking wouldn't find it. */
function linkedHits(corpus: Corpus, query: Query, ranked: readonly Hit<Document>[]): Hit<Document>[] {
  const linked = query.text.includes('://') ? documentsIn(corpus).filter((item) => isLinkedIn(query, item)) : []
  const score = Math.max(1, ...ranked.map((hit) => hit.score))
  return linked.slice(0, MOST_HITS).flatMap((item) => searchWithin(item, query).map((hit) => ({ ...hit, score })))
}

/** The best first. A text that is both in the folder and uploaded is one hit. */
export async function searchDocuments(
  corpus: Corpus,
  query: Query,
  isWanted?: (document: Document) => boolean,
): Promise<DocumentHit[]> {
  const ranked = (await Promise.all(corpus.indexes.map((index) => rank(index, query, { isWanted })))).flat()
  const linked = linkedHits(corpus, query, ranked).filter(({ item }) => isWanted?.(item) ?? true)
  const hits = withRetiredLater([...linked, ...ranked].map((hit) => toRanked(hit, query))).sort(byScore)
  const isFirst = ({ item }: Ranked, at: number): boolean => hits.findIndex((hit) => hit.item.text === item.text) === at
  const best = hits.filter(isFirst).slice(0, MOST_HITS)
  // Most hits are never shown, so their pieces are only found on demand. A long text can't wait, since several would block the process.
  const pieceOf = cachePerObject(({ item, passages, literal, isLinked }: Ranked) =>
    isLinked ? linkedPiece(item, query) : locate(item, passages, query, literal),
  )
  for (const hit of best.filter(({ item }) => item.text.length > LONG_TEXT)) {
    pieceOf(hit)
    await setImmediate()
  }
  const located = (hit: Ranked, passages = hit.passages, proof?: Proof): DocumentHit => ({
    ...hit,
    passages,
    proof,
    get at() {
      return pieceOf(hit)
    },
  })
  const [first, ...others] = best.map((hit) => located(hit))
  const proof = first && proofOf(first, others, query)
  return best.map((hit, place) => located(hit, withAskedSectionFirst(hit, query), place === 0 ? proof : undefined))
}

/** One document as a hit, for a follow-up about it. */
export function searchWithin(item: Document, query: Query): DocumentHit[] {
  const [best, ...others] = rankPassages(item.text, query)
  if (!best) return []
  const hit = toRanked({ item, passages: [best, ...others], score: 1, coverage: 1 }, query)
  return [{ ...hit, isClose: true, at: locate(item, hit.passages, query), proof: 'title' }]
}

/** The query's words that no document has. Empty if some documents weren't searched. */
export function unmatchedWords({ indexes, gap }: Corpus, { terms }: Query): string[] {
  const isUnmatched = (term: string): boolean =>
    indexes.every((index) => index.search(term, { prefix: isPrefix }).length === 0)
  const unmatched = terms.filter(({ term, frequency }) => !gap && frequency === 0 && isUnmatched(term))
  return [...new Set(unmatched.map(({ word }) => word))]
}

function isInNoDocument({ indexes }: Corpus, words: string, has: (text: string, words: string) => boolean): boolean {
  const terms = [...termsOf(words), ...identifierTerms(words)].join(' ')
  const candidates = indexes.flatMap((index) =>
    index.search(terms, { combineWith: 'AND' }).flatMap(({ id }) => index.items.get(id) ?? []),
  )
  return (
    terms !== '' &&
    candidates.length <= MOST_READ &&
    !candidates.some((item) => has(`${namesOf(item)}\n${item.text}`, words))
  )
}

/**
 * "No document has “pg-2”. ", or an empty text. It only names an identifier, a phrase in quotes, or one of a word or two. In a sentence,
 * the missing word is mostly one such as "laptop".
 */
export function unmatchedText(corpus: Corpus, query: Query): string {
  if (corpus.gap || isEmpty(corpus)) return ''
  const exact = [
    ...query.identifiers.filter((name) => isInNoDocument(corpus, name, hasIdentifier)),
    ...quotedPhrases(query).filter((phrase) => isInNoDocument(corpus, phrase, hasPhrase)),
  ]
  const missing = exact.length === 0 && query.text.split(/\s+/).length <= 2 ? unmatchedWords(corpus, query) : exact
  const named = missing.slice(0, MOST_UNMATCHED).map((words) => quoted(words))
  return named.length > 0 ? `No document has ${listText(named, 'or')}. ` : ''
}
