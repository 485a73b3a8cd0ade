// Divides a document into sections and pieces, and knows which pieces mustn't be parted, such as a command and its warning.

import { LRUCache } from 'lru-cache'
import type { Document, Paragraph } from '../../core/services/documents.ts'
import { hasAnyOf, wordsIn } from '../../lib/format/phrases.ts'
import { headingText, indentOf, isTableRule, LIST_ITEM, levelOf, parseParagraphs } from './paragraphs.ts'
import { splitProse, weightOf } from './passages.ts'

export interface Section {
  /** Empty for the top of the page. */
  readonly heading: string
  readonly level: number
  readonly parent: Section | undefined
  /** The indexes of its first piece, of the one after its own text, and of the one after its subsections. */
  readonly start: number
  textEnd: number
  end: number
}

/** How firmly a piece belongs to the one before it. A page ends at the loosest tie that it can reach. */
export const TIE = { section: 0, paragraph: 1, step: 2, warning: 3, introduction: 4 }

/** A heading, a paragraph, an item of a list, some rows of a table, or a block of code. */
export interface Piece {
  readonly kind: Paragraph['kind'] | 'table'
  /** Markdown. A table's rows have its head above them. */
  readonly text: string
  readonly index: number
  readonly section: Section
  /** About how many characters it takes in a reply. */
  readonly size: number
  /** The weight of the text before it, as a passage has it too. */
  readonly offset: number
  readonly isWarning: boolean
  tie: number
}

export type Outline = readonly Piece[]

/** In characters. A platform would split longer code than `code`, so that goes into a file. */
export const LONGEST_PIECE = { prose: 1200, rows: 600, code: 2800, heading: 200 }
const SIZE = { gap: 10, file: 200 }
/** A warning this many pieces after a command is still about it. One that starts with a label such as "N.B." reaches further. */
const WARNING_REACH = 3
const LABELLED_REACH = 8

const warns =
  hasAnyOf(`warning, warn, caution, danger, dangerous, important, attention, careful, carefully, beware, never, do not, don t,
  must, irreversible, irreversibly, destructive, permanently, undone, data loss, for good, make sure, be sure, ensure, only do, only run,
  only use, only if, only when, before you, before running, before starting, prerequisite, prerequisites, deprecated, outdated, note,
  n b, nb`)
const isLabel = hasAnyOf('n b, nb, note, warning, caution, danger, important')

/** Whether a piece starts a numbered step, and isn't part of another. */
export const isStep = ({ kind, text }: Piece): boolean => kind === 'prose' && /^\d{1,3}[.)](?:\s|$)/.test(text)

export const hasCommand = ({ kind, text }: Piece): boolean => kind === 'code' || /`[^`\s]+ [^`]+`/.test(text)

type Part = Pick<Piece, 'kind' | 'text'> & { readonly weight: number }

const toPart = ({ kind, text }: Paragraph): Part => ({ kind, text, weight: weightOf(text) })

/** Splits a table into groups of rows, each with the head above it. */
function tableParts(lines: readonly string[]): Part[] {
  const head = lines.slice(0, 2).join('\n')
  // A table that no reply could hold is paged as text.
  if (lines.some((line) => line.length > LONGEST_PIECE.code)) return proseParts(lines)
  const groups = ['']
  for (const row of lines.slice(2)) {
    if (groups.at(-1) && `${groups.at(-1)}${row}`.length > LONGEST_PIECE.rows) groups.push('')
    groups[groups.length - 1] += `\n${row}`
  }
  return groups.map((rows, at) => ({
    kind: 'table',
    text: head + rows,
    weight: weightOf(at === 0 ? head + rows : rows),
  }))
}

/** Each item of a list is a piece, but a box or a quote stays whole. */
function proseParts(lines: readonly string[]): Part[] {
  const items: string[] = []
  for (const line of lines) {
    if (items.length === 0 || LIST_ITEM.test(line)) items.push(line)
    else items[items.length - 1] += `\n${line}`
  }
  return items.flatMap((text) => splitProse({ kind: 'prose', text }, LONGEST_PIECE.prose)).map(toPart)
}

/** Splits a paragraph into its items and groups of table rows. Code and a heading stay whole. */
function partsOf(paragraph: Paragraph): Part[] {
  const { kind, text } = paragraph
  if (kind === 'code' || (kind === 'heading' && text.length <= LONGEST_PIECE.heading)) return [toPart(paragraph)]
  const lines = text.split('\n')
  const rule = lines.findIndex((line, at) => at > 0 && isTableRule(line))
  if (rule < 0) return proseParts(lines)
  const after = lines.findIndex((line, at) => at > rule && !line.includes('|'))
  const end = after < 0 ? lines.length : after
  return [
    ...proseParts(lines.slice(0, rule - 1)),
    ...tableParts(lines.slice(rule - 1, end)),
    ...proseParts(lines.slice(end)),
  ]
}

function sizeOf({ kind, text }: Part): number {
  if (kind === 'code') return text.length > LONGEST_PIECE.code ? SIZE.file : text.length + SIZE.gap
  // Nobody reads an address, so it only counts a little.
  const addresses = (text.match(/\]\([^\s)]+/g) ?? []).join('').length
  return text.length - (3 * addresses) / 4 + SIZE.gap
}

/** How firmly a piece belongs to the one before it. Code, for example, belongs to the sentence that introduces it. */
function tieOf(piece: Piece, previous: Piece | undefined, isInStep: boolean): number {
  if (!previous) return TIE.section
  if (piece.kind === 'heading') return previous.kind === 'heading' ? TIE.introduction : TIE.section
  if (previous.kind === 'heading' || (piece.kind === 'code' && previous.kind === 'prose')) return TIE.introduction
  // What follows a colon is tied to it as firmly as to a warning.
  if (previous.kind === 'prose' && /:\**$/.test(previous.text)) return TIE.warning
  if (piece.kind === 'code' || (isInStep && !isStep(piece))) return TIE.step
  const isBullet = piece.kind === 'prose' && LIST_ITEM.test(piece.text) && !isStep(piece)
  const followsTiedItem = previous.tie >= TIE.step && LIST_ITEM.test(previous.text)
  // A bullet stays with the piece above if it's indented, or if the item before it is tied in too.
  return isBullet && (indentOf(piece.text) > 0 || followsTiedItem) ? TIE.step : TIE.paragraph
}

/** The first step of the list that a note stands under, since it may be about any. Its own index if no list ends there. */
function firstStepAbove(pieces: Outline, index: number, { start, textEnd }: Section): number {
  const listGoesOn = pieces.slice(index, Math.min(textEnd, index + LABELLED_REACH)).some(isStep)
  const first = pieces.slice(Math.max(start, index - LABELLED_REACH), index).find(isStep)
  return first && !listGoesOn ? first.index : index
}

/** Ties each warning to the commands right before and after it. */
function tieWarnings(pieces: Outline): void {
  const tie = (from: number, to: number): void => {
    for (const piece of pieces.slice(from + 1, to + 1)) piece.tie = Math.max(piece.tie, TIE.warning)
  }
  for (const { index, isWarning, kind, section, text } of pieces) {
    if (!isWarning) continue
    const isLabelled = isLabel(wordsIn(text).slice(0, 2).join(' '))
    if (isLabelled) tie(firstStepAbove(pieces, index, section), index)
    const reach = isLabelled ? LABELLED_REACH : WARNING_REACH
    const before = pieces.slice(Math.max(0, index - reach), index).findLast(hasCommand)
    const after = pieces.slice(index + 1, index + 1 + WARNING_REACH).find(hasCommand)
    const isSameStep = before && !pieces.slice(before.index + 1, index + 1).some(isStep)
    if (isSameStep && (before.section === section || kind === 'heading')) tie(before.index, index)
    if (after?.section === section && !hasCommand(pieces[index] as Piece)) tie(index, after.index)
  }
}

/** Only a text's letters and digits, in lower case. */
export const squeezed = (text: string): string => wordsIn(text.toLowerCase()).join('')

function buildOutline(text: string, title: string): Outline {
  const pieces: Piece[] = []
  let section: Section = { heading: '', level: 0, parent: undefined, start: 0, textEnd: 0, end: 0 }
  let offset = 0
  let isInStep = false
  for (const part of parseParagraphs(text).flatMap(partsOf)) {
    const index = pieces.length
    offset += part.weight
    if (part.kind === 'heading') {
      const heading = headingText(part)
      const level = levelOf(part)
      // A reply names the title anyway.
      if (section.level === 0 && squeezed(heading) === squeezed(title)) continue
      while (section.parent && section.level >= level) section = section.parent
      section = { heading, level, parent: section, start: index, textEnd: index, end: index }
      isInStep = false
    }
    const isWarning = part.kind !== 'code' && (part.text.includes('⚠') || warns(part.text))
    const piece = { ...part, index, section, size: sizeOf(part), offset: offset - part.weight, isWarning, tie: 0 }
    piece.tie = tieOf(piece, pieces.at(-1), isInStep)
    isInStep ||= isStep(piece)
    pieces.push(piece)
    section.textEnd = index + 1
    for (const each of trailOf(section)) each.end = index + 1
  }
  tieWarnings(pieces)
  return pieces
}

/** A section and those that it's in, from the top of the page down. */
export const trailOf = (section: Section | undefined): Section[] =>
  section ? [...trailOf(section.parent), section] : []

/** The headings that a piece stands under. */
export const headingsOver = (piece: Piece | undefined): string[] =>
  trailOf(piece?.section).map(({ heading }) => heading)

export const totalSize = (pieces: readonly Piece[]): number => pieces.reduce((sum, { size }) => sum + size, 0)

const cache = new LRUCache<string, { readonly title: string; readonly outline: Outline }>({
  maxSize: 3_000_000,
  sizeCalculation: ({ outline }, text) => text.length + 100 * outline.length + 200,
})

/** Empty if the document is only a title. */
export function outlineOf({ text, title }: Pick<Document, 'text' | 'title'>): Outline {
  const cached = cache.get(text)
  const outline = cached?.title === title ? cached.outline : buildOutline(text, title)
  cache.set(text, { title, outline })
  return outline
}

/** The index of the piece that has the text at this offset. */
export function pieceAt(outline: Outline, offset: number): number {
  const index = outline.findLastIndex((piece) => piece.offset <= offset)
  return Math.max(0, index)
}
