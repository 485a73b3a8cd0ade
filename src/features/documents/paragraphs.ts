// Splits Markdown into headings, prose and code.
//
// It goes by lines. A full parser is too slow for a whole folder, and would read the * and _ of a command in a plain text file as markup.

import type { Paragraph } from '../../core/services/documents.ts'

export const FENCE = /^([ \t>]{0,24}(?:(?:[-*+]|\d{1,3}\.) {1,4})?)(`{3,}(?=[^`]*$)|~{3,})/
const HEADING = /^ {0,3}#{1,6}[ \t]/
/** The line under a heading in Markdown and reStructuredText, or a rule between paragraphs. */
const UNDERLINE = /^([-=~^*#_])\1{2,200}\s*$/
const INDENTED = /^(?: {4}|\t)/
/** Its indentation, its bullet or number, and the space after that. */
export const LIST_ITEM = /^([ \t]*)([-*+]|\d{1,3}[.)])([ \t]+)/

/** A tab's label is a heading of the lowest level, so that its commands never show without it. */
export const TAB_HEADING = '######'
/** The labels of the boxes that wikis and site generators draw. */
export const BOX_KINDS: ReadonlySet<string> = new Set(
  'warning warn danger caution important attention error note tip info hint success'.split(' '),
)

/** The line under a table's head. */
export const isTableRule = (line: string): boolean =>
  /^[-\s>|:]+$/.test(line) && line.includes('|') && line.includes('-')

const isBlank = (char: string | undefined): boolean => char === ' ' || char === '\t'
const widthAt = (blank: string | undefined, column: number): number => (blank === ' ' ? 1 : 4 - (column % 4))

/** A line's indentation in columns, with a tab stop at every fourth. */
export function indentOf(line: string): number {
  let columns = 0
  for (let at = 0; isBlank(line[at]); at++) columns += widthAt(line[at], columns)
  return columns
}

/** Takes off up to so many columns of indentation. */
export function outdent(line: string, columns: number): string {
  let at = 0
  let taken = 0
  for (; taken < columns && isBlank(line[at]); at++) taken += widthAt(line[at], taken)
  return ' '.repeat(Math.max(0, taken - columns)) + line.slice(at)
}

/** Takes off the indentation that all lines share, up to `most` columns. */
function dedent(lines: readonly string[], most = Infinity): string {
  const shared = lines.reduce((least, line) => (line.trim() === '' ? least : Math.min(least, indentOf(line))), most)
  const text = lines.map((line) => outdent(line, shared)).join('\n')
  return text.replace(/^\s*\n/, '').trimEnd()
}

/** The index of the first line after `from` that passes the test, or the number of lines. */
function nextLine(lines: readonly string[], from: number, test: (line: string) => boolean): number {
  let at = from + 1
  while (at < lines.length && !test(lines[at] as string)) at++
  return at
}

/** Whether a line closes the fence that `marks` opened at `indent`. One that is indented much further is part of the code. */
export const closesFence = (line: string, marks: string, indent = 0): boolean =>
  line.includes(marks) && /^[\s>]*[`~]+\s*$/.test(line) && indentOf(line) <= indent + 4

/** A paragraph, and the index of the line after it. */
type Parsed = Paragraph & { readonly next: number }

function fencedCode(lines: readonly string[], at: number, [, prefix = '', marks = '']: RegExpExecArray): Parsed {
  const quotes = new RegExp(`^(?:[ \\t]*> ?){0,${prefix.split('>').length - 1}}`)
  const end = nextLine(lines, at, (line) => closesFence(line, marks, indentOf(prefix.replace(/\S/g, ' '))))
  const indent = indentOf(prefix.replace(quotes, '').replace(/\S/g, ' '))
  const code = lines.slice(at + 1, end).map((line) => line.replace(quotes, ''))
  return { kind: 'code', text: dedent(code, indent), next: end + 1 }
}

/** The items that a line is inside of, the outermost first. `content` is the column that an item's text starts in. */
type OpenItems = { readonly content: number; readonly number: number }[]

/** Notes the item that a line starts, if any. Returns the line with the number that a reader sees, since "1." may stand for each. */
function trackItem(line: string, items: OpenItems): string {
  const [start, indent = '', marker = '', space = ''] = LIST_ITEM.exec(line) ?? []
  if (!start) return line
  let sibling: OpenItems[number] | undefined
  while (indentOf(line) < (items.at(-1)?.content ?? 0)) sibling = items.pop()
  const written = Number.parseInt(marker, 10)
  const number = written >= 0 && sibling && sibling.number >= 0 ? sibling.number + 1 : written
  items.push({ content: indentOf(indent) + marker.length + (space.length > 4 ? 1 : space.length), number })
  return number >= 0 ? line.replace(/\d+/, String(number)) : line
}

/**
 * - `markdown`: lists nest, so an indented paragraph may belong to an item, and they're numbered as a reader sees them.
 * - `converted`: the same, but its numbers are right already.
 * - `flat`: whatever is indented is code. So are plain texts, and the Markdown that `printParagraphs` makes.
 */
type Nesting = 'markdown' | 'converted' | 'flat'

/** A block of code whose lines are indented by `least` columns or more. Up to `most` of those are taken off. */
function indentedCode(lines: readonly string[], at: number, least: number, most: number): Parsed {
  const next = nextLine(lines, at, (line) => FENCE.test(line) || (line.trim() !== '' && indentOf(line) < least))
  return { kind: 'code', text: dedent(lines.slice(at, next), most), next }
}

/** Whether the line below makes this one a heading, as "=====" does. */
function isUnderlined(line: string, below: string, nesting: Nesting): boolean {
  if (!UNDERLINE.test(below)) return false
  if (nesting === 'flat') return below[0] !== '~' || below.length >= line.length
  return !LIST_ITEM.test(line) && /^[-=]/.test(below)
}

const endOfProse = (lines: readonly string[], at: number): number =>
  nextLine(lines, at, (line) => line.trim() === '' || FENCE.test(line) || HEADING.test(line))

/** Prose or indented code in a text whose lists don't nest. `previous` is the paragraph before it. */
function flatParagraph(lines: readonly string[], at: number, previous: string): Parsed {
  const line = lines[at] ?? ''
  // reStructuredText announces its code, and indents it by any amount.
  if (previous.endsWith('::') && indentOf(line) > 0) return indentedCode(lines, at, indentOf(line), Infinity)
  if (INDENTED.test(line) && !LIST_ITEM.test(line)) return indentedCode(lines, at, 4, Infinity)
  const next = endOfProse(lines, at)
  return { kind: 'prose', text: lines.slice(at, next).join('\n').trimEnd(), next }
}

/** Prose or indented code in Markdown, where code is indented four columns further than the item that it's in. */
function nestedParagraph(lines: readonly string[], at: number, nesting: Nesting, items: OpenItems): Parsed {
  const line = lines[at] ?? ''
  const codeColumn = (items.at(-1)?.content ?? 0) + 4
  if (indentOf(line) >= codeColumn) return indentedCode(lines, at, codeColumn, codeColumn)
  const next = endOfProse(lines, at)
  const written = lines.slice(at, next)
  const renumbered = written.map((each) => trackItem(each, items))
  const text = (nesting === 'markdown' ? renumbered : written).join('\n')
  return { kind: 'prose', text: LIST_ITEM.test(line) ? text.trimEnd() : text.trim(), next }
}

/** Parses the paragraph that starts at this line. A blank line or a rule gives one without text. */
function paragraphAt(
  lines: readonly string[],
  at: number,
  previous: string,
  nesting: Nesting,
  items: OpenItems,
): Parsed {
  const line = lines[at] ?? ''
  const below = lines[at + 1] ?? ''
  if (line.trim() === '') return { kind: 'prose', text: '', next: at + 1 }
  const isItem = LIST_ITEM.test(line)
  // A line that's indented less than an open item's text has left that item.
  while (!isItem && indentOf(line) < (items.at(-1)?.content ?? 0)) items.pop()
  const fence = FENCE.exec(line)
  if (fence) return fencedCode(lines, at, fence)
  if (UNDERLINE.test(line)) return { kind: 'prose', text: '', next: at + 1 }
  if (HEADING.test(line)) return { kind: 'heading', text: line.trim(), next: at + 1 }
  if (isUnderlined(line, below, nesting))
    return { kind: 'heading', text: `${below[0] === '=' ? '#' : '##'} ${line.trim()}`, next: at + 2 }
  return nesting === 'flat' ? flatParagraph(lines, at, previous) : nestedParagraph(lines, at, nesting, items)
}

export function parseParagraphs(markdown: string, nesting: Nesting = 'flat'): Paragraph[] {
  const lines = markdown.split('\n')
  const paragraphs: Paragraph[] = []
  const items: OpenItems = []
  for (let at = 0; at < lines.length;) {
    // A step that starts with its code keeps its number.
    const [marker] = (FENCE.test(lines[at] as string) && LIST_ITEM.exec(lines[at] as string)) || []
    if (marker) paragraphs.push({ kind: 'prose', text: trackItem(marker, items).trimEnd() })
    const { kind, text, next } = paragraphAt(lines, at, paragraphs.at(-1)?.text ?? '', nesting, items)
    if (text !== '') paragraphs.push({ kind, text })
    at = next
  }
  return paragraphs
}

function printParagraph({ kind, text }: Paragraph): string {
  if (kind !== 'code') return text
  const longestRun = (text.match(/`{3,}/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2)
  const fence = '`'.repeat(longestRun + 1)
  return `${fence}\n${text}\n${fence}`
}

export const printParagraphs = (paragraphs: readonly Paragraph[]): string =>
  paragraphs.map(printParagraph).join('\n\n')

export const levelOf = ({ text }: Pick<Paragraph, 'text'>): number => text.search(/[^#]/)

export const headingText = ({ text }: Pick<Paragraph, 'text'>): string => text.replace(/^#+\s+|\s#+$|\*\*|`/g, '')

/** Splits prose so that the parts at odd positions are inline code, with their backticks. */
export const splitAtCode = (prose: string): string[] => prose.split(/(`{2,3}[^\n]{1,1000}?`{2,3}|`[^`]{1,1000}`)/)
