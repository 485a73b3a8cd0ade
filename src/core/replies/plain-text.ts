// Renders a reply as plain text. Every other renderer must show all of its words. Buttons are left out, because nobody can press
// them in a notification or when a message is read aloud.

import { columns, padded } from '../../lib/format/text.ts'
import { firstThat } from '../../lib/math/search.ts'
import {
  type Block,
  type BlockOf,
  type ChartData,
  plain,
  type Renderer,
  type Reply,
  renderBlock,
  renderSpan,
  type Span,
  type SpanRenderer,
  type Text,
} from '../reply.ts'
import { layOut, linesOf } from './layout.ts'

const span: SpanRenderer<string> = {
  plain: ({ text }) => text,
  bold: ({ text }) => text,
  code: ({ text }) => text,
  link: ({ text, url }) => (text === url ? url : `${text} (${url})`),
  time: ({ at }) => plainTime(at),
  person: ({ name }) => name,
}

/** An instant in words that read the same everywhere: 2026-11-22 09:00 UTC. */
export const plainTime = (at: number): string => `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`

export const plainText = (text: Text): string => text.map((each) => renderSpan(span, each)).join('')

const block: Renderer<string> = {
  heading: ({ text }) => text,
  text: ({ text }) => plainText(text),
  divider: () => '',
  list: (list) =>
    linesOf(list)
      .map((item, index) => `${list.ordered ? `${index + 1}.` : '-'} ${plainText(item)}`)
      .join('\n'),
  facts: ({ facts }) => facts.map(({ label, value }) => `${label}: ${plainText(value)}`).join('\n'),
  table: ({ head, rows }) =>
    [head, ...rows.map((row) => row.map(plainText))]
      .map((row) => row.map((cell) => cell || '–').join(' | '))
      .join('\n'),
  formula: ({ text }) => text,
  figure: ({ alt }) => alt,
  code: ({ text }) => text,
  file: ({ text }) => text,
  chart: ({ alt }) => alt,
  picture: ({ alt }) => alt,
  buttons: () => '',
  form: ({ about }) => about,
}

export const plainBlock = (each: Block): string => renderBlock(block, each)

export function plainReply(reply: Reply): string {
  return layOut(reply).blocks.map(plainBlock).filter(Boolean).join('\n\n')
}

/** Whether a file may have people's names written out, as documents and exports do. A .txt file is only a list that was too long. */
const mayHaveNames = ({ name }: BlockOf<'file'>): boolean => !name.endsWith('.txt')

/** A replacer for `JSON.stringify`, which turns a person into "somebody", and drops a link whose address has names. */
function withoutName(_key: string, value?: { kind?: string; hasNames?: boolean } | null): unknown {
  if (value?.kind === 'person') return plain('somebody')
  return value?.hasNames ? plain('') : value
}

/** A reply as a language model may get it, without the names of people. */
export function unnamedReply(reply: Pick<Reply, 'blocks' | 'parts'>): string {
  const unnamed: Block[] = JSON.parse(JSON.stringify(layOut(reply).blocks, withoutName))
  return unnamed
    .map((each) => (each.kind === 'file' && mayHaveNames(each) ? `(the file ${each.name})` : plainBlock(each)))
    .filter(Boolean)
    .join('\n')
}

type TableBlock = BlockOf<'table'>
/** A cell in one line, its links without their addresses. */
export const cellText = (text: Text): string =>
  text
    .map((each) => ('text' in each ? each.text : renderSpan(span, each)))
    .join('')
    .replace(/\n/g, ' ') || '–'
const widths = ({ head, rows }: TableBlock): number[] =>
  head.map((name, at) => Math.max(columns(name), ...rows.map((row) => columns(cellText(row[at] ?? [])))))

/** A table's width in a monospace font, with three columns between its cells. */
export const tableWidth = (block: TableBlock): number => widths(block).reduce((sum, width) => sum + width + 3, -3)

/** A table as text for a font with one width. */
export function alignedTable(block: TableBlock): string {
  const sizes = widths(block)
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, at) => padded(cell, sizes[at] ?? 0))
      .join(' │ ')
      .trimEnd()
  return [
    line(block.head),
    sizes.map((size) => '─'.repeat(size)).join('─┼─'),
    ...block.rows.map((row) => line(row.map(cellText))),
  ].join('\n')
}

/** A chart's points as a table, for where no chart can be drawn. */
export function chartTable({ title, unit, labels, series }: ChartData) {
  const head = ['', ...series.map(({ name }) => `${name} (${unit})`)]
  const rows = labels.map((label, at) => [label, ...series.map(({ values }) => String(values[at] ?? ''))])
  return { caption: title, head, rows }
}

/** Splits a text into pieces that `measure` at most `most`, at a space if there is one: "ab cd" and 3 give "ab" and "cd". */
export function splitText(
  text: string,
  most: number,
  measure: (piece: string) => number = (piece) => piece.length,
): string[] {
  const pieces: string[] = []
  let remainder = text
  while (measure(remainder) > most) {
    const isTooLong = (length: number): boolean => measure(remainder.slice(0, length)) > most
    const fitting = (firstThat(2, remainder.length, isTooLong) ?? 2) - 1
    const space = Math.max(remainder.lastIndexOf(' ', fitting), remainder.lastIndexOf('\n', fitting))
    let cut = space > 0 ? space : fitting
    const splitsSurrogatePair = /[\ud800-\udbff]/.test(remainder[cut - 1] ?? '')
    if (splitsSurrogatePair && cut > 1) cut--
    pieces.push(remainder.slice(0, cut))
    remainder = remainder.slice(space > 0 ? cut + 1 : cut)
  }
  return [...pieces, remainder]
}

/** Splits running text into pieces whose spans `measure` at most `most` together. A span that's cut keeps its kind. */
export function splitSpans(text: Text, most: number, measure: (span: Span) => number): Text[] {
  const pieces: Span[][] = [[]]
  let used = 0
  function append(next: Span): void {
    const size = measure(next)
    if (used + size > most && used > 0) {
      pieces.push([])
      used = 0
    }
    pieces.at(-1)?.push(next)
    used += size
  }
  for (const whole of text) {
    const fitting = measure(whole) <= most - used ? [whole] : splitSpan(whole, most, measure)
    for (const part of fitting) append(part)
  }
  return pieces.filter((piece) => piece.length > 0)
}

/** Splits one span into spans of its kind that each `measure` at most `most`, with their markup. */
function splitSpan(whole: Span, most: number, measure: (span: Span) => number): Span[] {
  if (!('text' in whole)) return [whole]
  const markup = measure({ ...whole, text: '' })
  const measureText = (text: string): number => measure({ ...whole, text }) - markup
  return splitText(whole.text, Math.max(1, most - markup), measureText).map((text) => ({ ...whole, text }))
}

type Limit<T> = readonly [most: number, measure: (item: T) => number]

/** Splits a list into as few runs of neighbours as stay within every limit. A larger item is a run of its own. */
export function groupedWithin<T>(items: readonly T[], ...limits: readonly Limit<T>[]): T[][] {
  const groups: T[][] = []
  let rooms: number[] = []
  for (const item of items) {
    const sizes = limits.map(([, measure]) => measure(item))
    rooms = sizes.map((size, at) => (rooms[at] ?? 0) - size)
    if (groups.length === 0 || rooms.some((room) => room < 0)) {
      groups.push([])
      rooms = limits.map(([most], at) => most - (sizes[at] ?? 0))
    }
    groups.at(-1)?.push(item)
  }
  return groups
}

/** Splits a list into runs whose items `measure` at most `most` together: [a, b, c] and 2 give [a, b] and [c]. */
export const groupBySize = <T>(items: readonly T[], most: number, measure: (item: T) => number = () => 1): T[][] =>
  groupedWithin(items, [most, measure])
