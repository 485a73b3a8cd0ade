// Finds the piece of a document that a query is about.

import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore } from '../../lib/search/scores.ts'
import type { Document } from './document.ts'
import { hasIdentifier } from './identifiers.ts'
import { type Outline, outlineOf, type Piece, pieceAt, squeezed, trailOf } from './outline.ts'
import { headingsIn, type Passage, termLine } from './passages.ts'
import { isAskedSection, isSubject, type Query } from './query.ts'
import { coverageOf, passageScore } from './rank.ts'

const MOST = { passages: 4, pieces: 300 }
/** Every section of a page is about its title, so those words say little on which one is meant. */
const TITLE_WEIGHT = 0.3
const BONUS = { section: 0.7, literal: 1, identifier: 1 }

/** The headings that a piece stands under. */
export const headingsOver = (piece: Piece | undefined): string[] =>
  trailOf(piece?.section).map(({ heading }) => heading)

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
  return (hasLiteral ? BONUS.literal : 0) + (hasName ? BONUS.identifier : 0)
}

/** Scores the pieces of one section by how much of the query they cover together, and by their own words. */
function scoreSection(pieces: readonly Piece[], query: Query, bonusOf: (piece: Piece) => number) {
  const headingTerms = termsOfHeadings(pieces[0] as Piece)
  const together = BONUS.section * coverageOf(headingTerms + pieces.map(termsOfPiece).join(''), query)
  return pieces.map((piece) => ({
    index: piece.index,
    score: together + bonusOf(piece) + passageScore({ terms: termsOfPiece(piece), headingTerms }, query),
  }))
}

/**
 * Returns the index of a piece in the document's outline.
 * @param passages the document's, the best first
 * @param literal words that the query and the document have in common
 */
export function locate(document: Document, passages: readonly Passage[], query: Query, literal?: string): number {
  const outline = outlineOf(document)
  const title = termLine(document.title)
  const isInTitle = (term: string): boolean => title.includes(` ${term} `)
  if (query.terms.every(({ term }) => isInTitle(term) || !isSubject(term)))
    return askedSection(outline, query)?.index ?? 0
  const terms = query.terms.map((each) =>
    isInTitle(each.term) ? { ...each, weight: TITLE_WEIGHT * each.weight } : each,
  )
  const within = { ...query, terms }
  const candidates = new Set(
    passages.slice(0, MOST.passages).flatMap((passage) => piecesIn(outline, passage).slice(0, MOST.pieces)),
  )
  const sections = Map.groupBy(candidates, ({ section }) => section)
  const bonusOf = (piece: Piece): number => exactBonus(piece, document, query, literal)
  const scored = [...sections.values()].flatMap((pieces) => scoreSection(pieces, within, bonusOf))
  const [best] = scored.sort((a, b) => byScore(a, b) || a.index - b.index)
  return best && best.score > 0 ? best.index : 0
}

/** The section that the anchor after a document's address names, or else its start. */
export function linkedPiece(document: Document, { text }: Query): number {
  const anchor = squeezed(/^[^\s#]*#(\S+)/.exec(text.split(document.link ?? '')[1] ?? '')?.[1] ?? '')
  return (
    outlineOf(document).find(({ kind, section }) => kind === 'heading' && squeezed(section.heading) === anchor)
      ?.index ?? 0
  )
}
