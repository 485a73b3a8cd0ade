// The sections of one content file, checked against their rules and turned into spans.

import type { Code, Paragraph, RootContent, Table as TableNode } from 'mdast'
import type { Text } from '../../../core/reply.ts'
import type { Table } from '../../../core/services/library.ts'
import { columns } from '../../../lib/format/text.ts'
import { splitQuestion, unmarkedText, wordCount } from './entry.ts'
import type { ReportFault } from './faults.ts'
import {
  ANSWER_WORDS,
  BANNED,
  type FigureSize,
  LONGEST_PHRASE,
  LONGEST_QUESTION,
  type SectionRule,
  type Shape,
} from './front-matter.ts'
import { lineOf, type Section, shownLength, textOf, toSpans } from './parse-markdown.ts'

/** A link to an entry. `lead` marks one that begins its item. */
export interface Link {
  readonly id: string
  readonly line: number
  readonly lead: boolean
}

export interface SectionContent {
  readonly line: number
  readonly items: readonly Text[]
  readonly table?: Table
  readonly figure?: string
  readonly links: readonly Link[]
}

const NOTHING: SectionContent = { line: 1, items: [], links: [] }

export interface Sections {
  section(name: string): SectionContent
  /** Every link to an entry, in all sections. */
  readonly links: readonly Link[]
}

export const sectionsOf = (read: ReadonlyMap<string, SectionContent>): Sections => ({
  section: (name) => read.get(name) ?? NOTHING,
  links: [...read.values()].flatMap(({ links }) => links),
})

/** All sections by name. What is missing or wrong is reported and read as far as it goes. */
export function readSections(
  sections: readonly Section[],
  rules: readonly SectionRule[],
  report: ReportFault,
): Sections {
  const read = new Map<string, SectionContent>()
  let last = -1
  for (const section of sections) {
    const index = rules.findIndex(({ name }) => name === section.name)
    const rule = rules[index]
    if (!rule) {
      const known = rules.map(({ name }) => name).join(', ')
      report(section.line, `unknown section "${section.name}": there are ${known}`)
      continue
    }
    if (read.has(section.name)) report(section.line, `section "${section.name}" stands twice`)
    if (index < last) report(section.line, `section "${section.name}" belongs before "${rules[last]?.name}"`)
    last = Math.max(last, index)
    if (section.nodes.length === 0) report(section.line, `section "${section.name}" is empty`)
    const links: Link[] = []
    const parts = SHAPES[rule.rule.shape](rule.rule as never, { ...section, links, report })
    for (const text of parts.items ?? []) reportBannedPhrases(text, section.name, section.line, report)
    read.set(section.name, { line: section.line, items: [], links, ...parts })
  }
  const missing = rules.filter(({ name, optional }) => !optional && !read.has(name))
  for (const { name } of missing) report(1, `section "${name}" is missing`)
  return sectionsOf(read)
}

/** Turns a paragraph into spans, and adds its links to entries to `links`. A link that opens the paragraph is marked as `lead`. */
export function readText({ children }: Paragraph, links: Link[], report: ReportFault, reportStyle = report): Text {
  const before = links.length
  const isLead = (): boolean => links.length === before && children[0]?.type === 'link'
  return toSpans(children, report, (id, line) => links.push({ id, line, lead: isLead() }), reportStyle)
}

/** A section that is being read. */
interface OpenSection extends Section {
  readonly links: Link[]
  readonly report: ReportFault
}

const reportUnexpected = ({ name, report }: OpenSection, node: RootContent, expected: string): void =>
  report(lineOf(node), `section "${name}" holds ${expected}`)

/**
 * Returns a section's node of this type, such as its list. Anything else in the section is reported: 'section "Why" holds one
 * paragraph'.
 */
function onlyNode<T extends RootContent['type']>(section: OpenSection, type: T, what: string, detail = '') {
  const [node, extra] = section.nodes
  if (node?.type === type && !(node.type === 'list' && node.ordered)) {
    if (extra) reportUnexpected(section, extra, `one ${what}, and nothing after it`)
    return node as Extract<RootContent, { type: T }>
  }
  if (node) reportUnexpected(section, node, `one ${what}${detail}`)
  return undefined
}

/** Reads a paragraph as a section's only item, and reports it if it has more than `most` characters. */
function paragraph(node: Paragraph | undefined, most: number, { name, links, report }: OpenSection): Text[] {
  if (!node) return []
  const text = readText(node, links, report)
  checkLength(text, most, lineOf(node), name, report)
  return [text]
}

/** Reads the items of a section's list with their lines, and reports any that isn't a single paragraph. */
function listItems(section: OpenSection): { readonly text: Text; readonly line: number }[] {
  const { name, links, report } = section
  const list = onlyNode(section, 'list', 'list', ' of items that begin with a hyphen')
  return (list?.children ?? []).flatMap((item) => {
    const [content, more] = item.children
    if (content?.type === 'paragraph' && !more) return { text: readText(content, links, report), line: lineOf(item) }
    report(lineOf(item), `an item of "${name}" is one line of text`)
    return []
  })
}

const SHAPES: {
  readonly [S in Shape['shape']]: (
    shape: Extract<Shape, { shape: S }>,
    section: OpenSection,
  ) => Partial<SectionContent>
} = {
  paragraph({ most }, section) {
    const node = onlyNode(section, 'paragraph', 'paragraph')
    return { items: paragraph(node, most, section) }
  },

  list(shape, section) {
    const { name, links, report } = section
    const items = listItems(section)
    if (items.length > 0 && (items.length < shape.least || items.length > shape.items))
      report(section.line, `"${name}" has ${shape.least} to ${shape.items} items, here ${items.length}`)
    for (const { text, line } of items) {
      if (shape.form === 'question') checkQuestion(text, shape.most, line, report)
      else checkLength(text, shape.most, line, name, report)
      if (shape.form === 'pair' && unmarkedText(text).split(' / ').length !== 2)
        report(line, `an item of "${name}" is "gain / what it costs", with one " / "`)
    }
    if (shape.form === 'linked' && links.filter(({ lead }) => lead).length !== items.length)
      report(section.line, `each item of "${name}" begins with a link to the other entry and a colon`)
    return { items: items.map(({ text }) => text) }
  },

  how({ words }, section) {
    const { name, line, nodes, report } = section
    const items =
      nodes[0]?.type === 'list'
        ? listItems(section).map(({ text }) => text)
        : paragraph(onlyNode(section, 'paragraph', 'paragraph'), Number.POSITIVE_INFINITY, section)
    if (items.length === 2 || items.length > 5) report(line, `a list under "${name}" has 3 to 5 items`)
    const count = items.reduce((sum, text) => sum + wordCount(text), 0)
    if (count > words) report(line, `"${name}" has at most ${words} words, here ${count}`)
    return { items }
  },

  table(shape, section) {
    const { name, report } = section
    const node = onlyNode(section, 'table', 'table')
    if (!node) return {}
    const table = readTable(node, report)
    if (table.head.length !== shape.columns)
      report(lineOf(node), `the table has ${shape.columns} columns, here ${table.head.length}`)
    if (table.rows.length < shape.least || table.rows.length > shape.items)
      report(lineOf(node), `the table has ${shape.least} to ${shape.items} rows, here ${table.rows.length}`)
    table.rows.forEach((row, index) => {
      for (const cell of row) checkLength(cell, shape.most, lineOf(node) + 2 + index, 'a cell', report)
      for (const cell of row) reportBannedPhrases(cell, name, lineOf(node) + 2 + index, report)
    })
    return { table }
  },

  figure(size, section) {
    const read = readFigure(section.nodes, size, section.report)
    return read ? { figure: read.drawing, items: paragraph(read.sentence, size.most, section) } : {}
  },

  overview(size, section) {
    const { nodes, report } = section
    const [node, after, extra] = nodes
    if (node?.type !== 'table' && node?.type !== 'code') {
      if (node) reportUnexpected(section, node, 'a table or a fenced figure')
      return {}
    }
    if (after && after.type !== 'paragraph')
      reportUnexpected(section, after, 'at most one paragraph after the figure')
    if (extra) reportUnexpected(section, extra, 'a table or figure and at most one paragraph')
    const items = after?.type === 'paragraph' ? paragraph(after, size.most, section) : []
    if (node.type === 'table') return { items, table: readTable(node, report) }
    for (const problem of drawingProblems(node, size)) report(...problem)
    return { items, figure: node.value }
  },

  phrases(_, section) {
    onlyNode(section, 'code', 'fence', ' with a phrase on each line')
    return {}
  },
}

/** The phrases in a fence, one a line; none if it is something else. */
export const readFence = (node: RootContent, report: ReportFault): string[] =>
  node.type === 'code' ? readPhrases(node.value, (line, problem) => report(lineOf(node) + line, problem)) : []

/** Reads a phrase from each line that isn't empty. It reports any that is too long, stands twice, or is among those from `before`. */
export function readPhrases(text: string, report: ReportFault, before: readonly string[] = []): string[] {
  const known = new Set(before.map((phrase) => phrase.toLowerCase()))
  return text.split('\n').flatMap((line, index) => {
    const phrase = line.trim()
    if (phrase === '') return []
    if (phrase.length > LONGEST_PHRASE)
      report(index + 1, `a phrase has at most ${LONGEST_PHRASE} characters, here ${phrase.length}`)
    if (known.has(phrase.toLowerCase())) report(index + 1, `"${phrase}" stands twice`)
    known.add(phrase.toLowerCase())
    return [phrase]
  })
}

export function readTable(node: TableNode, report: ReportFault): Table {
  const [head, ...rows] = node.children
  const cells = rows.map((row) =>
    row.children.map((cell) =>
      toSpans(cell.children, report, () => report(lineOf(cell), 'a cell holds no link to an entry')),
    ),
  )
  const width = head?.children.length ?? 0
  rows.forEach((row, index) => {
    if (cells[index]?.length !== width) report(lineOf(row), `a row has as many cells as the head: ${width}`)
  })
  return { head: (head?.children ?? []).map((cell) => cell.children.map(textOf).join('')), rows: cells }
}

export const QUESTION_LAYOUT = 'an item of "Questions" is a question in bold, then its answer'

function checkQuestion(item: Text, most: number, line: number, report: ReportFault): void {
  const written = splitQuestion(item)
  if (!written?.question.endsWith('?')) {
    report(line, QUESTION_LAYOUT)
    return
  }
  checkLength(item.slice(0, 1), LONGEST_QUESTION, line, 'a question', report)
  checkLength(written.answer, most, line, 'an answer', report)
  const count = wordCount(written.answer)
  if (count > ANSWER_WORDS) report(line, `an answer has at most ${ANSWER_WORDS} words, here ${count}`)
}

function checkLength(text: Text, most: number, line: number, what: string, report: ReportFault): void {
  const length = shownLength(text)
  if (length > most) report(line, `"${what}" has at most ${most} characters, here ${length}`)
  if (length === 0) report(line, `"${what}" is empty`)
}

/** Whole words only: "replica system" is none of "ca system". */
const BANNED_WORDS = BANNED.map((phrase) => ({
  phrase,
  pattern: new RegExp(`(?<![\\p{L}\\p{N}])${RegExp.escape(phrase)}(?![\\p{L}\\p{N}])`, 'iu'),
}))

/** Reports misconceptions such as "pick two", which only a trap may name. */
function reportBannedPhrases(text: Text, section: string, line: number, report: ReportFault): void {
  if (section === 'Trap') return
  // A question may quote the misconception that its answer corrects.
  const prose = unmarkedText(section === 'Questions' ? text.slice(1) : text)
  for (const { phrase, pattern } of BANNED_WORDS) {
    if (pattern.test(prose)) report(line, `"${phrase}" may stand only in a trap, which denies it`)
  }
}

type Problem = readonly [line: number, problem: string]

function* drawingProblems(node: Code, size: FigureSize): Generator<Problem> {
  const lines = node.value.split('\n')
  if (node.value.trim() === '') yield [lineOf(node), 'the figure is empty']
  if (lines.length > size.lines)
    yield [lineOf(node), `a figure has at most ${size.lines} lines, here ${lines.length}`]
  for (const [at, text] of lines.entries()) {
    const line = lineOf(node) + 1 + at
    if (/\p{Cc}/u.test(text)) yield [line, 'a figure needs spaces instead of tabs or control characters']
    else if (columns(text) > size.columns)
      yield [line, `a line of a figure has at most ${size.columns} columns, here ${columns(text)}`]
  }
}

/** Returns the drawing and its sentence, or reports the first problem. A drawing that wraps says something else, so a team's has to fit too. */
export function readFigure(
  [drawing, sentence, extra]: readonly RootContent[],
  size: FigureSize,
  report: ReportFault,
) {
  if (drawing?.type !== 'code' || sentence?.type !== 'paragraph' || extra) {
    if (drawing) report(lineOf(drawing), '"Figure" needs a fenced drawing, then one paragraph that says the same')
    return undefined
  }
  const [problem] = drawingProblems(drawing, size)
  if (problem) report(...problem)
  return problem ? undefined : { drawing: drawing.value, sentence }
}
