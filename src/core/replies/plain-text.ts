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

/** A text file is only a list that was too long for a message. Documents and exports have people's names written out. */
const mayHaveNames = ({ name }: BlockOf<'file'>): boolean => !name.endsWith('.txt')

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

/** In columns of a font with one width. */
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

/** Splits text into pieces of at most `most` by `measure`, at spaces where there are any; no character is lost but those spaces. */
export function splitText(
  text: string,
  most: number,
  measure: (piece: string) => number = (piece) => piece.length,
): string[] {
  const out: string[] = []
  let left = text
  while (measure(left) > most) {
    const fitting = (firstThat(2, left.length, (length) => measure(left.slice(0, length)) > most) ?? 2) - 1
    const space = Math.max(left.lastIndexOf(' ', fitting), left.lastIndexOf('\n', fitting))
    let cut = space > 0 ? space : fitting
    // Never between the halves of one character.
    if (/[\ud800-\udbff]/.test(left[cut - 1] ?? '') && cut > 1) cut--
    out.push(left.slice(0, cut))
    left = left.slice(space > 0 ? cut + 1 : cut)
  }
  out.push(left)
  return out
}

/** Splits running text into pieces of at most `most` characters by `measure` of each span's text, keeping the spans' kinds. */
export function splitSpans(text: Text, most: number, measure: (span: Text[number]) => number): Text[] {
  const out: Text[number][][] = [[]]
  let used = 0
  const put = (each: Text[number]): void => {
    const size = measure(each)
    if (used + size > most && used > 0) {
      out.push([])
      used = 0
    }
    out.at(-1)?.push(each)
    used += size
  }
  for (const each of text) {
    if (!('text' in each) || measure(each) <= most - used) put(each)
    else {
      const overhead = measure({ ...each, text: '' })
      const room = Math.max(1, most - overhead)
      const fit = (piece: string): number => measure({ ...each, text: piece }) - overhead
      for (const piece of splitText(each.text, room, fit)) put({ ...each, text: piece })
    }
  }
  return out.filter((piece) => piece.length > 0)
}

type Limit<T> = readonly [most: number, measure: (item: T) => number]

/** Splits a list into as few runs of neighbours as stay within every limit. A larger item is a run of its own. */
export function groupedWithin<T>(items: readonly T[], ...limits: readonly Limit<T>[]): T[][] {
  const groups: T[][] = []
  let left: number[] = []
  for (const item of items) {
    left = limits.map(([, measure], at) => (left[at] ?? 0) - measure(item))
    if (groups.length === 0 || left.some((room) => room < 0)) {
      groups.push([])
      left = limits.map(([most, measure]) => most - measure(item))
    }
    groups.at(-1)?.push(item)
  }
  return groups
}

export const groupBySize = <T>(items: readonly T[], most: number, measure: (item: T) => number = () => 1): T[][] =>
  groupedWithin(items, [most, measure])
