// Finds the piece of a document that a query is about.

import { cachePerObject } from '../../runtime/recent.ts'
import type { Document } from './document.ts'
import { hasIdentifier } from './identifiers.ts'
import { type Outline, outlineOf, type Piece, pieceAt, squeezed, trailOf } from './outline.ts'
import { headingsIn, type Passage, termLine } from './passages.ts'
import { isAskedSection, isSubject, type Query } from './query.ts'
import { byScore, coverageOf, passageScore } from './rank.ts'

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
  const scored = [...Map.groupBy(candidates, ({ section }) => section).values()].flatMap((pieces) => {
    const headingTerms = termsOfHeadings(pieces[0] as Piece)
    const lines = pieces.map(termsOfPiece)
    const ofSection = BONUS.section * coverageOf(headingTerms + lines.join(''), within)
    return pieces.map(({ index, text }, at) => {
      const exact = BONUS.literal * Number(literal !== undefined && text.includes(literal))
      const named =
        BONUS.identifier *
        Number(query.identifiers.some((name) => hasIdentifier(text, name) && !hasIdentifier(document.title, name)))
      return {
        index,
        score: ofSection + exact + named + passageScore({ terms: lines[at] ?? '', headingTerms }, within),
      }
    })
  })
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
