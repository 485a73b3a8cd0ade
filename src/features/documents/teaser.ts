// Picks one sentence of a document for a list of hits. It's never a command, because that hit may be about something else.

import type { Document } from '../../core/services/documents.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { byScore } from '../../lib/search/scores.ts'
import { outlineOf, type Piece } from './outline.ts'
import { termLine } from './passages.ts'
import type { Query } from './query.ts'
import { proseSpans } from './quote.ts'
import { coverageOf } from './rank.ts'
import type { DocumentHit } from './search.ts'

const LONGEST = 160
const MOST_PIECES = 6
/** Stands for inline code. */
const CODE = '$'

/** It starts like a sentence, and has none of a shell's signs, such as a flag, a pipe or a path. */
const PROSE = /^[\p{Lu}\p{Lo}\d](?:(?! [-./~]+\w|\w\/\w+\/)[^|$<>=\\{}`*;]){15,}[^:]$/u
const tellsToRun = hasAnyOf('run, ran, running, execute, type, sudo')

function sentencesOf({ kind, text }: Piece, item: Document): string[] {
  if (kind !== 'prose') return []
  const words = proseSpans(text, item).map((span) => {
    if (span.kind === 'code') return CODE
    return span.kind !== 'link' && 'text' in span ? span.text : ''
  })
  const prose = words.join('').replaceAll(' ()', '')
  const sentences = prose
    .split(/(?<=\D[.!?])\s|\n/)
    .map((sentence) => oneLine(sentence).replace(/^(?:•|\d+[.)]) /, ''))
  return sentences.filter(isProseSentence)
}

function isProseSentence(sentence: string): boolean {
  const firstWords = sentence.split(' ', 2).join(' ')
  return PROSE.test(sentence) && /\p{Ll}{2}|\p{Lo}/u.test(sentence) && !tellsToRun(firstWords)
}

/** Parsing a piece takes longer than the search that found it. */
const termedSentencesOf = cachePerObject((item: Document) =>
  cachePerObject((piece: Piece) =>
    sentencesOf(piece, item).map((sentence) => ({ sentence, terms: termLine(sentence) })),
  ),
)

/** The sentence near the match that has most of the query, or else the document's first. Empty if it has no prose there. */
export function teaserOf(hit: DocumentHit, query: Query): string {
  const outline = outlineOf(hit.item)
  const pieces = new Set([...outline.slice(hit.at, hit.at + MOST_PIECES), ...outline.slice(0, MOST_PIECES)])
  const sentences = [...pieces].flatMap(termedSentencesOf(hit.item))
  const scored = sentences.map(({ sentence, terms }) => ({ sentence, score: coverageOf(terms, query) }))
  return shortened(scored.sort(byScore)[0]?.sentence ?? '', LONGEST)
}
