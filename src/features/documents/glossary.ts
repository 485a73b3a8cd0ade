// Looks a term up in the team's glossaries: a table's row, an item such as "**TLR**: …", or the text under a heading of that name.

import type { Context } from '../../core/context.ts'
import { type Reply, text } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { hasAnyOf, wordsIn } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { documentToJson, sourceText } from './document.ts'
import { headingsOver, type Outline, outlineOf, type Piece } from './outline.ts'
import { headingText, LIST_ITEM } from './paragraphs.ts'
import { parseQuery } from './query.ts'
import { loadCorpus } from './readable.ts'
import { searchDocuments } from './search.ts'
import { showExcerpt } from './show.ts'

/** Only a title, a heading or a table's first column with such a word makes a glossary, since "Owner: Ana" defines nothing. */
const namesGlossary = hasAnyOf(
  'glossary, terms, terminology, acronyms, abbreviations, definitions, jargon, vocabulary',
)
const namesTermColumn = hasAnyOf('term, acronym, abbreviation')
const AFTER_TERM = /:[*_]* | [-–—=] /

const cellsOf = (row: string): string[] =>
  row
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim())
    .filter(Boolean)

function isInGlossary(piece: Piece, { title, path }: Document): boolean {
  if (piece.kind === 'table' && namesTermColumn(cellsOf(piece.text)[0] ?? '')) return true
  return [title, path, ...headingsOver(piece)].some(namesGlossary)
}

interface Definition {
  readonly term: string
  /** Markdown. */
  readonly meaning: string
  readonly piece: Piece
}

function definitionsIn(piece: Piece, outline: Outline): Definition[] {
  if (piece.kind === 'code') return []
  if (piece.kind === 'table') {
    const rows = piece.text.split('\n').slice(1).map(cellsOf)
    return rows.map(([term = '', ...others]) => ({ term, meaning: others.join(' – '), piece }))
  }
  const next = outline[piece.index + 1]
  const below = next?.kind === 'prose' ? next.text : ''
  if (piece.kind === 'heading') return [{ term: headingText(piece), meaning: below, piece }]
  // A list without bullets is one paragraph, with a term at the start of each line.
  return piece.text.split(/\n(?=[^\n]{1,60}?(?::[*_]* | [-–—=] ))/).map((item) => {
    const line = item.replace(LIST_ITEM, '')
    const joint = AFTER_TERM.exec(line)
    if (joint) return { term: line.slice(0, joint.index), meaning: line.slice(joint.index + joint[0].length), piece }
    return { term: line, meaning: line.startsWith('**') ? below : '', piece }
  })
}

/** Taking a document apart is slow, so that's only done if it has such a word at all. */
const glossaryOf = cachePerObject((document: Document): Definition[] => {
  const all = [document.title, document.path, document.text].join('\n')
  if (!namesGlossary(all) && !namesTermColumn(all)) return []
  const outline = outlineOf(document)
  return outline
    .filter((piece) => isInGlossary(piece, document))
    .flatMap((piece) => definitionsIn(piece, outline))
    .filter(({ meaning }) => meaning !== '')
})

const keyOf = (name: string): string => wordsIn(name).join(' ').toLowerCase()

/** "Tariff ledger reconciler (TLR)" has two names. */
const isCalled = ({ term }: Definition, name: string): boolean =>
  [term, ...term.split(/[(),/]/)].some((each) => keyOf(each) === keyOf(name))

/** Undefined if no glossary that may be read here has the term. Throws if the store fails. */
export async function glossaryReply(name: string, context: Context) {
  const corpus = await loadCorpus(context)
  const definitionIn = (document: Document) => glossaryOf(document).find((each) => isCalled(each, name))
  const [hit] = await searchDocuments(corpus, parseQuery(name, corpus.indexes), (each) => Boolean(definitionIn(each)))
  const definition = hit && definitionIn(hit.item)
  if (!definition) return undefined
  const line = `**${definition.term.replace(/[*_`]/g, '')}**: ${definition.meaning}`
  // The line names its term, so it needs no headings above it.
  const section = { ...definition.piece.section, level: 0, parent: undefined }
  const pieces = [{ ...definition.piece, kind: 'prose' as const, text: line, section }]
  const shown = await showExcerpt(hit.item, { pieces }, context)
  return {
    blocks: [text('From ', ...sourceText(hit.item), ':'), ...shown.blocks],
    parts: shown.parts,
    answer: { type: 'documents' as const, documents: [documentToJson(hit.item, line)] },
  } satisfies Reply
}
