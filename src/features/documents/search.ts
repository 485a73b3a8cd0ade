// Searches the documents that may be read here, and decides whether the best hit is the answer or only the first of a list.

import { setImmediate } from 'node:timers/promises'
import { compact } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore } from '../../lib/search/scores.ts'
import { termsOf } from '../../lib/search/terms.ts'
import { isPostmortem, type Retirement, retirementOf } from './document.ts'
import { frontMatterText } from './front-matter.ts'
import { headingsOver, outlineOf } from './outline.ts'
import { termLine } from './passages.ts'
import {
  hasIdentifier,
  hasOnlySibling,
  hasPhrase,
  identifierTerms,
  isAskedSection,
  isSubject,
  literalMatch,
  type Query,
  quotedPhrases,
} from './query.ts'
import {
  coverageOf,
  type Hit,
  isPrefix,
  LONG_TEXT,
  linkedPiece,
  locate,
  MOST_HITS,
  rank,
  rankPassages,
} from './rank.ts'
import { type Corpus, documentsIn, isEmpty } from './readable.ts'
import { namesOf, withAllTerms } from './search-index.ts'

/** What makes a hit the answer. */
type Proof = 'link' | 'identifier' | 'literal' | 'title' | 'heading'

interface Ranked extends Hit {
  /** Words of the query that its best passage has just as they were written. */
  readonly literal: string | undefined
  /** It covers the query well enough to be quoted without being asked for. */
  readonly isClose: boolean
  /** The share of the query that its names and its best passage have. A long text covers much of any query, but not in one place. */
  readonly passageCoverage: number
  /** The query has its address. */
  readonly isLinked: boolean
  /** The query has identifiers, and it has them all. */
  readonly isIdentified: boolean
  readonly retirement: Retirement | undefined
}

export interface DocumentHit extends Ranked {
  /** The index of the piece that has matched, in its outline. */
  readonly at: number
  /** Only the best hit can have one, and without it a reply lists the hits. */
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
const LEAST_OF_RETIRED = 0.7
const MOST_UNMATCHED = 3

/** Puts a postmortem's fix or cause first if that's asked for, since it was found by its symptom. Not so with several incidents. */
function withAskedSectionFirst({ item, passages }: Hit, query: Query): Hit['passages'] {
  const [section, ...others] = passages.filter(({ headingTerms }) => isAskedSection(headingTerms, query))
  if (!item.date || !section || others.length > 1) return passages
  return [section, ...passages.filter((passage) => passage !== section)]
}

/** Whether the query has the document's address, and not just a longer one that starts like it. */
function isLinkedIn({ text }: Query, { link }: Document): boolean {
  const [, ...afterLink] = link === undefined ? [] : text.split(link)
  return afterLink.some((after) => !/^[\w%-]|^[./]\w/.test(after))
}

/** Notes what has matched besides the terms, such as a link or an identifier, and boosts the hit's score for it. */
function toRanked(hit: Hit, query: Query): Ranked {
  const { item } = hit
  const [best] = hit.passages
  const literal = literalMatch(best.text, query)
  const identifies = (text: string): boolean =>
    query.identifiers.length > 0 && query.identifiers.every((name) => hasIdentifier(text, name))
  const isLinked = isLinkedIn(query, item)
  const isIdentified = identifies(`${namesOf(item)}\n${item.text}`)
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
      (other) => !other.retirement && other.isClose && other.coverage >= LEAST_OF_RETIRED * hit.coverage,
    )
    return { ...hit, score: Math.min(hit.score, ...current.map(({ score }) => score * 0.99)) }
  })
}

/** The documents whose address is in the query. An address shares no words with its page, so the ranking wouldn't find them. */
function linkedHits(corpus: Corpus, query: Query, ranked: readonly Hit[]): Hit[] {
  const linked = query.text.includes('://') ? documentsIn(corpus).filter((item) => isLinkedIn(query, item)) : []
  const score = Math.max(1, ...ranked.map((hit) => hit.score))
  return linked.slice(0, MOST_HITS).flatMap((item) => searchWithin(item, query).map((hit) => ({ ...hit, score })))
}

/** Ranks the documents for a query, the best first. A text that is both in the folder and uploaded is one hit. */
export async function searchDocuments(
  corpus: Corpus,
  query: Query,
  isWanted: (document: Document) => boolean = () => true,
): Promise<DocumentHit[]> {
  const ranked = (await Promise.all(corpus.indexes.map((index) => rank(index, query, isWanted)))).flat()
  const linked = linkedHits(corpus, query, ranked).filter(({ item }) => isWanted(item))
  const hits = withRetiredLater([...linked, ...ranked].map((hit) => toRanked(hit, query))).sort(byScore)
  const isFirstWithText = ({ item }: Ranked, at: number): boolean =>
    hits.findIndex((hit) => hit.item.text === item.text) === at
  const best = hits.filter(isFirstWithText).slice(0, MOST_HITS)
  // Most hits are never shown, so their pieces are only found on demand. A long text can't wait, since several would block the process.
  const pieceOf = cachePerObject(({ item, passages, literal, isLinked }: Ranked) =>
    isLinked ? linkedPiece(item, query) : locate(item, passages, query, literal),
  )
  for (const hit of best.filter(({ item }) => item.text.length > LONG_TEXT)) {
    pieceOf(hit)
    await setImmediate()
  }
  const withPiece = (hit: Ranked, passages = hit.passages, proof?: Proof): DocumentHit => ({
    ...hit,
    passages,
    proof,
    get at() {
      return pieceOf(hit)
    },
  })
  const [first, ...others] = best.map((hit) => withPiece(hit))
  const proof = first && proofOf(first, others, query)
  return best.map((hit, place) => withPiece(hit, withAskedSectionFirst(hit, query), place === 0 ? proof : undefined))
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
  const candidates = indexes.flatMap((index) => withAllTerms(index, terms))
  if (terms === '' || candidates.length > MOST_READ) return false
  return !candidates.some((item) => has(`${namesOf(item)}\n${item.text}`, words))
}

/** "No document has “pg-2”. ", for an identifier, a quoted phrase or a query of two words. In a sentence it's mostly noise. */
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

/** Shares of a query's weight. `titled` is enough if the query has all of the title, as in "the label printer is busted". */
const SHARE = { covered: 0.8, titled: 0.6 }
/** A second hit with this much of the first one's score is its rival. */
const RIVAL_SHARE = 0.8
/** So few terms in a row may be an everyday phrase, such as "free disk space". */
const EVERYDAY_TERMS = 3

/** Whether the words in common prove a match, and are no everyday phrase. */
function isProvenByLiteral({ literal, item, passages }: DocumentHit, query: Query): boolean {
  if (!literal) return false
  const isPasted = query.isLong || /[:=[]|\d/.test(query.text) || quotedPhrases(query).length > 0
  const isTelling = !literal.includes(' ') || termsOf(literal).filter(isSubject).length > EVERYDAY_TERMS
  if (isPasted || isTelling) return true
  return passages.some(({ terms }) => coverageOf(termLine(namesOf(item)) + terms, query) >= SHARE.covered)
}

/** A few words are a literal match too, if they stand together in just one document. */
function isOnlyOneWithWords(hit: DocumentHit, others: readonly DocumentHit[], query: Query): boolean {
  const phrase = ` ${query.terms.map(({ term }) => term).join(' ')} `
  const has = ({ passages }: DocumentHit): boolean => passages.some(({ terms }) => terms.includes(phrase))
  const isSearch = query.terms.length > 1 || !query.text.includes(' ')
  return isSearch && !query.isLong && has(hit) && !others.some(has)
}

/** Whether the document's names cover the query, by themselves or with the headings over the piece that matched. */
function namedBy(hit: DocumentHit, query: Query): 'title' | 'heading' | undefined {
  if (query.isLong) return undefined
  const { item } = hit
  const names = termLine(`${namesOf(item)}\n${frontMatterText(item.frontMatter)}`)
  const title = termsOf(item.title).filter(isSubject)
  const hasWholeTitle = title.length > 1 && title.every((term) => query.terms.some((each) => each.term === term))
  const least = hasWholeTitle ? SHARE.titled : SHARE.covered
  if (coverageOf(names, query) >= least) return 'title'
  const headings = termLine(headingsOver(outlineOf(item)[hit.at]).join('\n'))
  return coverageOf(names + headings, query) >= least ? 'heading' : undefined
}

/** "Roll back a release" answers "how do I roll back checkout?" if its steps name checkout. */
function isRunbookFor({ item, passages }: DocumentHit, query: Query): boolean {
  const [task] = termsOf(item.title)
  const isCovered = coverageOf(termLine(item.title) + passages[0].terms, query) === 1
  return query.wants === 'steps' && query.terms.length > 1 && query.terms[0]?.term === task && isCovered
}

/** Whether the hit's `names` have the query's identifiers, or it's the only hit with them and covers the rest. */
function isProvenByIdentifier(
  hit: DocumentHit,
  rivals: readonly DocumentHit[],
  names: string,
  query: Query,
): boolean {
  if (!hit.isIdentified) return false
  if (query.identifiers.every((name) => hasIdentifier(names, name))) return true
  const isCovered = coverageOf(termLine(names) + hit.passages[0].terms, query) >= SHARE.covered
  return isCovered && !rivals.some((other) => other.isIdentified)
}

/** Says what makes the best hit the answer, if anything. A score can't tell, so it goes by what has matched. `others` come after it. */
function proofOf(hit: DocumentHit, others: readonly DocumentHit[], query: Query): Proof | undefined {
  const { item, at } = hit
  if (hit.isLinked) return 'link'
  const names = [namesOf(item), ...headingsOver(outlineOf(item)[at])].join('\n')
  // A page that's named after pg-3 doesn't answer a question about pg-4.
  if (query.identifiers.some((name) => hasOnlySibling(names, name))) return undefined
  // A retired document is only a rival to another retired one.
  const rivals = others.filter((other) => !other.retirement || hit.retirement)
  if (isProvenByIdentifier(hit, rivals, names, query)) return 'identifier'
  // ORA-01001 has the same words around it as ORA-01000, and a host's name in a pasted error doesn't matter.
  const lacksIdentifier = query.identifiers.length > 0 && !hit.isIdentified
  const isAboutSibling = (name: string): boolean => hasOnlySibling(hit.passages[0].text, name)
  if (lacksIdentifier && (!hit.literal || query.identifiers.some(isAboutSibling))) return undefined
  if (isProvenByLiteral(hit, query)) return 'literal'
  // A postmortem's command may be the one that did the damage.
  if (query.wants === 'steps' && isPostmortem(item)) return undefined
  const named = namedBy(hit, query)
  const isRival = (other: DocumentHit): boolean =>
    other.score >= RIVAL_SHARE * hit.score && [named, 'title'].includes(namedBy(other, query))
  if (named) return rivals.some(isRival) ? undefined : named
  if (isRunbookFor(hit, query) && !rivals.some((other) => isRunbookFor(other, query))) return 'heading'
  return isOnlyOneWithWords(hit, rivals, query) ? 'literal' : undefined
}

/** Whether an unsure hit is about what was asked all the same: another page is as good, or it's about the next host. */
export const isNear = (hit: DocumentHit, query: Query): boolean =>
  (query.terms.length > 1 && namedBy(hit, query) === 'title') ||
  query.identifiers.some((name) => hasOnlySibling(namesOf(hit.item), name))
