// Ranks documents. MiniSearch finds the best texts, their best passages settle the order, and `locate` picks a piece.

import { setImmediate } from 'node:timers/promises'
import type { Document, Passage } from '../../core/services/documents.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore, rarity } from '../../lib/search/scores.ts'
import type { SearchIndex } from '../../lib/search/search-index.ts'
import { headingsOver, type Outline, outlineOf, type Piece, pieceAt, squeezed } from './outline.ts'
import { headingsIn, passagesOf, termLine } from './passages.ts'
import { hasIdentifier, isAskedSection, isSubject, type Query, type QueryTerm } from './query.ts'

export interface Hit {
  readonly item: Document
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

function weightedShare({ terms }: Query, isMatched: (term: QueryTerm) => boolean): number {
  let matched = 0
  let total = 0
  for (const term of terms) {
    total += term.weight
    if (isMatched(term)) matched += term.weight
  }
  return matched / (total || 1)
}

/** How a term stands in a line of terms, as the search matches it. */
const needleOf = (term: string): string => (isPrefix(term) ? ` ${term}` : ` ${term} `)
const needleOfTerm = cachePerObject(({ term }: QueryTerm) => needleOf(term))

/** The share of the query's terms that a line of terms has, weighted by their rarity. */
export const coverageOf = (line: string, query: Query): number =>
  weightedShare(query, (each) => line.includes(needleOfTerm(each)))

/** How well a piece of text fits, from 0 to about 2. */
function passageScore({ terms, headingTerms }: Pick<Passage, 'terms' | 'headingTerms'>, query: Query): number {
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
export async function rank(
  index: SearchIndex<Document>,
  query: Query,
  isWanted: (document: Document) => boolean,
): Promise<Hit[]> {
  const weights = new Map(query.terms.map(({ term, weight }) => [term, weight]))
  const results = index.search([...weights.keys()].join(' '), {
    prefix: isPrefix,
    filter: ({ id }) => isWanted(index.items.get(id) as Document),
    // Swaps the term's rarity in this index for its rarity in all of them.
    boostTerm: (term) => (weights.get(term) ?? 0) / rarity(Math.max(index.frequency(term), 1), index.documentCount),
  })
  const hits: Hit[] = []
  // MiniSearch multiplies a score by the number of matched terms, which favours long texts that have all the common ones.
  for (const result of results) result.score /= result.queryTerms.length
  for (const { id, score, queryTerms } of results.sort(byScore).slice(0, MOST_HITS)) {
    const item = index.items.get(id)
    const [best, ...others] = rankPassages(item?.text ?? '', query)
    if (!item || !best) continue
    const coverage = weightedShare(query, ({ term }) => queryTerms.includes(term))
    hits.push({ item, coverage, score: score * (1 + passageScore(best, query)), passages: [best, ...others] })
    if (item.text.length > LONG_TEXT) await setImmediate()
  }
  return hits.sort(byScore)
}

const MOST = { passages: 4, pieces: 300 }
/** Every section of a page is about its title, so those words say little on which one is meant. */
const TITLE_WEIGHT = 0.3
const PIECE_BONUS = { section: 0.7, literal: 1, identifier: 1 }

const termsOfPiece = cachePerObject(({ text }: Piece) => termLine(text))
const termsOfHeadings = cachePerObject((piece: Piece) => termLine(headingsOver(piece).join('\n')))

const piecesIn = (outline: Outline, { offset, end }: Passage): Piece[] =>
  outline.slice(pieceAt(outline, offset), pieceAt(outline, end - 1) + 1)

/** The first section that has the fix or the cause, if the query asks for one. */
const askedSection = (outline: Outline, query: Query): Piece | undefined =>
  outline.find(
    ({ kind, text }) =>
      kind !== 'code' && kind !== 'table' && isAskedSection(termLine(headingsIn([{ kind, text }]).join(' ')), query),
  )

/** What a piece gains by having the query's very words, or one of its identifiers that the title doesn't have. */
function exactBonus({ text }: Piece, { title }: Document, { identifiers }: Query, literal?: string): number {
  const hasLiteral = literal !== undefined && text.includes(literal)
  const hasName = identifiers.some((name) => hasIdentifier(text, name) && !hasIdentifier(title, name))
  return (hasLiteral ? PIECE_BONUS.literal : 0) + (hasName ? PIECE_BONUS.identifier : 0)
}

/** Scores the pieces of one section by how much of the query they cover together, and by their own words. */
function scoreSection(pieces: readonly Piece[], query: Query, bonusOf: (piece: Piece) => number) {
  const headingTerms = termsOfHeadings(pieces[0] as Piece)
  const together = PIECE_BONUS.section * coverageOf(headingTerms + pieces.map(termsOfPiece).join(''), query)
  return pieces.map((piece) => ({
    index: piece.index,
    score: together + bonusOf(piece) + passageScore({ terms: termsOfPiece(piece), headingTerms }, query),
  }))
}

/** The index of the piece that the query is about. `passages` are the best first, and `literal` is words that both have. */
export function locate(document: Document, passages: readonly Passage[], query: Query, literal?: string): number {
  const outline = outlineOf(document)
  const title = termLine(document.title)
  const isInTitle = (term: string): boolean => title.includes(` ${term} `)
  if (query.terms.every(({ term }) => isInTitle(term) || !isSubject(term)))
    return askedSection(outline, query)?.index ?? 0
  const terms = query.terms.map((each) =>
    isInTitle(each.term) ? { ...each, weight: TITLE_WEIGHT * each.weight } : each,
  )
  const reweighted = { ...query, terms }
  const candidates = new Set(
    passages.slice(0, MOST.passages).flatMap((passage) => piecesIn(outline, passage).slice(0, MOST.pieces)),
  )
  const sections = Map.groupBy(candidates, ({ section }) => section)
  const bonusOf = (piece: Piece): number => exactBonus(piece, document, query, literal)
  const scored = [...sections.values()].flatMap((pieces) => scoreSection(pieces, reweighted, bonusOf))
  const [best] = scored.sort((a, b) => byScore(a, b) || a.index - b.index)
  return best && best.score > 0 ? best.index : 0
}

/** The section that the anchor after a document's address names, or else its start. */
export function linkedPiece(document: Document, { text }: Query): number {
  const [, afterLink = ''] = text.split(document.link ?? '')
  const anchor = squeezed(/^[^\s#]*#(\S+)/.exec(afterLink)?.[1] ?? '')
  const isAnchored = ({ kind, section }: Piece): boolean => kind === 'heading' && squeezed(section.heading) === anchor
  return outlineOf(document).find(isAnchored)?.index ?? 0
}
