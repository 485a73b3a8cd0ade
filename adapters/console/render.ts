// Renders a reply for a terminal, with colours, tables, charts made of characters, and numbered buttons. Saves what a terminal can't show.

import { mkdir, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { styleText } from 'node:util'
import { chartPng } from '../../src/core/pictures/chart-png.ts'
import { rowsOf, type ShownRow } from '../../src/core/replies/layout.ts'
import { plainTime } from '../../src/core/replies/plain-text.ts'
import {
  type Block,
  type Button,
  type ChartData,
  type Renderer,
  type Reply,
  renderBlock,
  renderSpan,
  type SpanRenderer,
  type Text,
  text,
} from '../../src/core/reply.ts'
import { columns, padded } from '../../src/lib/format/text.ts'
import { addUp } from '../../src/lib/lists.ts'
import { ConfigError } from '../../src/lib/runtime/config.ts'

interface Terminal {
  readonly colour: boolean
  /** In columns. */
  readonly width: number
  /** Somebody is reading along. Otherwise a file may be on its way to a disk, and keeps its lines. */
  readonly isScreen?: boolean
}

export const terminalOf = (out: NodeJS.WriteStream): Terminal => ({
  colour: out.isTTY === true && out.hasColors(),
  width: Math.min(100, out.isTTY === true ? out.columns || 100 : 100),
  isScreen: out.isTTY === true,
})

type Style = Parameters<typeof styleText>[0]

/** The reply as text, and its buttons in the order of their numbers. */
export function render(
  reply: Reply,
  terminal: Terminal,
): { readonly text: string; readonly buttons: readonly Button[] } {
  const { width } = terminal
  const buttons: Button[] = []
  const style = (format: Style, text: string): string =>
    terminal.colour ? styleText(format, text, { validateStream: false }) : text
  const span: SpanRenderer<string> = {
    plain: ({ text }) => text,
    bold: ({ text }) => style('bold', text),
    code: ({ text }) => style('cyan', text),
    link: ({ text, url }) => (text === url ? style('underline', url) : `${text} ${style('dim', `<${url}>`)}`),
    time: ({ at }) => plainTime(at),
    person: ({ name }) => style('bold', name),
  }
  const inline = (text: Text): string => text.map((each) => renderSpan(span, each)).join('')
  const boxed = (text: string): string => mapLines(text, (line) => `  ${style('cyan', line)}`)
  // Code, CSV and YAML aren't wrapped, because they're there to be copied.
  const fitted = (text: string): string => (terminal.isScreen ? wrap(text, width - 2) : text)
  /** Gives a button the next number, and returns its label, as in "[2] Undo". */
  function numbered(button: Button): string {
    buttons.push(button)
    return `${style('dim', `[${buttons.length}]`)} ${button.isMain ? style('bold', button.label) : button.label}`
  }
  /** Wraps the texts and the buttons behind them. A line never breaks inside a button. */
  function wrapWithButtons(texts: readonly string[], row: readonly Button[], room: number): string {
    const unbroken = row.map((button) => numbered(button).replaceAll(' ', '\u00a0'))
    return wrap([...texts, ...unbroken].join('   '), room).replaceAll('\u00a0', ' ')
  }
  function listItem({ text, note, buttons }: ShownRow, mark: string): string {
    const room = width - mark.length
    const line = wrapWithButtons([inline(text)], buttons, room)
    return indent(note.length > 0 ? `${line}\n${style('dim', wrap(inline(note), room))}` : line, mark)
  }
  const menuItem = (button: Button): string => wrapHanging(`${numbered(button)}  ${button.about ?? ''}`, 5, width)

  const renderer: Renderer<string> = {
    heading: ({ text }) => style(['bold', 'underline'], wrap(text, width)),
    text: ({ text, small }) => (small ? style('dim', wrap(inline(text), width)) : wrap(inline(text), width)),
    divider: () => style('dim', '─'.repeat(Math.min(40, width))),
    list: (list) =>
      rowsOf(list)
        .map((row, at) => listItem(row, list.ordered ? `${at + 1}. ` : '• '))
        .join('\n'),
    facts: ({ facts }) =>
      facts.map(({ label, value }) => wrapHanging(`${style('bold', label)}  ${inline(value)}`, 2, width)).join('\n'),
    table({ head, rows }) {
      const cells = rows.map((row) => row.map(inline))
      return drawTable(head, cells, width, (text) => style('bold', text))
    },
    formula: ({ text }) => boxed(fitted(text)),
    figure: ({ text, alt }) => `${boxed(text)}\n\n${wrap(alt, width)}`,
    code: ({ text }) => boxed(text),
    file: ({ name, text }) => `${style('bold', name)}\n${boxed(name.endsWith('.md') ? fitted(text) : text)}`,
    picture: ({ alt }) => wrap(alt, width),
    chart: ({ chart, alt }) => `${wrap(alt, width)}\n${drawChart(chart, width)}`,
    buttons: ({ buttons, menu }) =>
      menu === undefined ? wrapWithButtons([], buttons, width) : buttons.map(menuItem).join('\n'),
    form: ({ title, about, open }) => `${wrap(about, width)}\n${numbered({ label: title, token: open })}`,
  }
  const blocks = reply.blocks.map((block) => renderBlock(renderer, block))
  return { text: blocks.filter(Boolean).join('\n\n'), buttons }
}

const mapLines = (text: string, change: (line: string, at: number) => string): string =>
  text.split('\n').map(change).join('\n')

const wrap = (text: string, width: number): string => mapLines(text, (line) => wrapLine(line, width))

/** Breaks one line between words, so that each part fits the width. */
function wrapLine(text: string, width: number): string {
  if (columns(text) <= width) return text
  const lines: string[] = []
  let line = ''
  let used = 0
  for (const word of text.split(' ')) {
    const size = columns(word)
    if (used > 0 && used + 1 + size > width) {
      lines.push(line)
      used = 0
    }
    line = used > 0 ? `${line} ${word}` : word
    used += (used > 0 ? 1 : 0) + size
  }
  return [...lines, line].join('\n')
}

/** Puts a mark such as "• " before the first line, and lines the others up behind it. */
const indent = (text: string, mark: string, padding = ' '.repeat(mark.length)): string =>
  mapLines(text, (line, at) => (at === 0 ? mark : padding) + line)

/** Wraps a text, and indents all lines but its first. */
const wrapHanging = (text: string, depth: number, width: number): string =>
  indent(wrap(text, width - depth), '', ' '.repeat(depth))

/** Wraps the cells of a table, so that it stays within the width. */
function drawTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  width: number,
  strong: (text: string) => string,
): string {
  const all = [head, ...rows]
  const natural = head.map((_, at) => Math.max(...all.map((row) => columns(row[at] ?? ''))))
  const room = width - 3 * (head.length - 1)
  const sizes = fitColumns(natural, room)
  function drawRow(cells: readonly string[], style = (text: string) => text): string {
    const wrapped = cells.map((cell, at) => wrap(cell || '–', sizes[at] ?? 10).split('\n'))
    const height = Math.max(...wrapped.map((lines) => lines.length))
    const cellsOnLine = (line: number) => wrapped.map((lines, at) => padded(style(lines[line] ?? ''), sizes[at] ?? 0))
    return Array.from({ length: height }, (_, line) => cellsOnLine(line).join(' │ ').trimEnd()).join('\n')
  }
  const rule = sizes.map((size) => '─'.repeat(size)).join('─┼─')
  return [drawRow(head, strong), rule, ...rows.map((row) => drawRow(row))].join('\n')
}

/** Column widths that fit into the room: narrow columns keep theirs, wide ones share the rest. */
function fitColumns(natural: readonly number[], room: number): number[] {
  if (addUp(natural) <= room) return [...natural]
  const fair = Math.floor(room / natural.length)
  const narrow = natural.filter((size) => size <= fair)
  const wideCount = Math.max(1, natural.length - narrow.length)
  const wideSize = Math.max(8, Math.floor((room - addUp(narrow)) / wideCount))
  return natural.map((size) => (size <= fair ? size : wideSize))
}

const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉']

/** Draws a chart as a bar for each label and series, as in "May ███▌ 12 min". Line charts become bars too: characters can't show a line. */
function drawChart({ labels, series, unit }: ChartData, width: number): string {
  const labelWidth = Math.min(20, Math.max(...labels.map(columns), 1))
  const highest = Math.max(...series.flatMap(({ values }) => values), 0)
  const room = Math.max(10, width - labelWidth - 24)
  const lines = labels.flatMap((label, at) =>
    series.map(({ name, values }, index) => {
      const value = values[at] ?? 0
      const eighths = highest > 0 ? Math.round((Math.max(0, value) / highest) * room * 8) : 0
      const bar = '█'.repeat(Math.floor(eighths / 8)) + (EIGHTHS[eighths % 8] ?? '')
      return `${padded(index === 0 ? label : '', labelWidth)} ${bar} ${value} ${unit}${series.length > 1 ? ` ${name}` : ''}`
    }),
  )
  return lines.join('\n')
}

/** Saves a file or a picture, and resolves to the blocks that stand in its place. A picture keeps its words. */
async function save(block: Block, folder: string): Promise<Block[]> {
  if (block.kind !== 'file' && block.kind !== 'picture') return [block]
  const path = join(folder, basename(block.name))
  await mkdir(folder, { recursive: true })
  const content = block.kind === 'file' ? block.text : await chartPng(block.overview)
  // Somebody may have worked on the postmortem that is already there.
  await writeFile(path, content, { flag: 'wx' }).catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'EEXIST'
      ? new ConfigError([`${path} is already there. Move it, or pick another folder`])
      : error
  })
  return [...(block.kind === 'picture' ? [block] : []), text(`Saved as ${path}`)]
}

/** Throws a ConfigError if a file is already there. */
export async function saveFiles(reply: Reply, folder: string): Promise<Reply> {
  return { ...reply, blocks: (await Promise.all(reply.blocks.map((block) => save(block, folder)))).flat() }
}

/** Saves each graph in a new temporary folder. One that can't be saved still has its words. */
export async function saveGraphs(reply: Reply): Promise<Reply> {
  const blocks = reply.blocks.map(async (block) => {
    if (block.kind !== 'picture' || !('spells' in block.overview)) return [block]
    return mkdtemp(join(tmpdir(), 'nines-graph-'))
      .then((folder) => save(block, folder))
      .catch(() => [block])
  })
  return { ...reply, blocks: (await Promise.all(blocks)).flat() }
}
