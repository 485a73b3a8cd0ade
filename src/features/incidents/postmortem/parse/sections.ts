// Takes a Markdown document apart: its front matter, its sections, and the paragraphs, lists and tables of each.
//
// It's looser than CommonMark on purpose, because postmortems use bold lines as headings and indent their lists by eye.

export interface Section {
  /** Empty for the text above the first heading. */
  readonly heading: string
  readonly level: number
  readonly rows: string[]
}

export interface Item {
  text: string
  readonly children: Item[]
}

export type SectionPart =
  | { readonly kind: 'paragraph'; text: string }
  | { readonly kind: 'list'; readonly items: Item[] }
  | { readonly kind: 'table'; readonly rows: string[][] }
  | { readonly kind: 'code' | 'picture' }

/** The level of a line in bold, which many use as a heading. */
export const BOLD = 7

const HEADING = /^ {0,3}(?:(?<marks>#{1,6})[ \t]+(?<text>.{1,200}?)[ #]*|\*\*(?<text>[^*]{2,60})\*\*:?)\s*$/
const UNDERLINE = /^(?:={3,}|-{3,})\s*$/
const FRONT_MATTER = /^\s*(---|\+\+\+)\n(\w[\w -]* ?[:=][\s\S]{0,4000}?)\n\1 *(?:\n|$)/
const ITEM = /^(\s*)(?:[-*•◦+]|\d{1,2}[.)]) +(.*)$/
const FENCE = /^\s*(?:```|~~~)/

/** The keys at the top of a page for Jekyll, Hugo and the like, in lower case, and the text after them. */
export function splitFrontMatter(text: string): {
  readonly fields: ReadonlyMap<string, string>
  readonly body: string
} {
  const [whole = '', , inside = ''] = FRONT_MATTER.exec(text) ?? []
  const unfolded = inside.replace(/[>|]-?\n +|\n +/g, ' ')
  const pairs = [...unfolded.matchAll(/^(\w[\w -]*?) ?[:=] *(.*)$/gm)]
  const unquoted = (value: string): string => value.trim().replace(/^(["'])(.*)\1$/, '$2')
  const fields = new Map(pairs.map(([, key = '', value = '']) => [key.toLowerCase(), unquoted(value)]))
  return { fields, body: text.slice(whole.length) }
}

/** Whether the last row is short and stands below an empty one, so that a line under it makes it a heading. */
const endsInLoneTitle = (rows: readonly string[]): boolean =>
  /^\p{L}[^:|]{1,80}$/u.test(rows.at(-1) ?? '') && !rows.at(-2)

/** Splits a text at its headings: "## Cause", a line in bold, or an underlined one. Comments are dropped, and code has no headings. */
export function splitSections(body: string): readonly Section[] {
  const sections: Section[] = [{ heading: '', level: 0, rows: [] }]
  let isCode = false
  for (const row of body.replace(/<!--[\s\S]{0,2000}?-->/g, '').split('\n')) {
    if (FENCE.test(row)) isCode = !isCode
    const { rows } = sections.at(-1) as Section
    const { marks, text } = (!isCode && HEADING.exec(row)?.groups) || {}
    const isUnderlined = !isCode && UNDERLINE.test(row) && endsInLoneTitle(rows)
    if (text !== undefined)
      sections.push({ heading: text.replaceAll('*', ''), level: marks?.length ?? BOLD, rows: [] })
    else if (isUnderlined) sections.push({ heading: rows.pop() ?? '', level: row.startsWith('=') ? 1 : 2, rows: [] })
    else rows.push(row)
  }
  return sections
}

const cellsOf = (row: string): string[] =>
  row
    .trim()
    .replace(/^\||(?<!\\)\|$/g, '')
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim())

/** "**Impact:** …" begins a paragraph of its own, even without an empty line above it. */
const FIELD = /^(?:\*\*[^*]{2,40}(?::\*\*|\*\*:)|\p{Lu}[\p{L} /]{1,24}: )/u

/** A row in italics or in brackets may be a template's, and then the row below it is the answer. */
const SET_APART = /^(?:([*_])[^*_].*\1|\[[^\]]*\]|<[^>]*>|\{.*\})$/

/** The parts that have been read so far. */
interface ParsedSections {
  readonly parts: SectionPart[]
  /** The items of the last list that a deeper one may belong to, outermost first. */
  open: { readonly indent: number; readonly item: Item }[]
}

/** Groups a section's rows into paragraphs, lists, tables, pictures and blocks of code. */
export function splitParts(rows: readonly string[]): readonly SectionPart[] {
  const parsed: ParsedSections = { parts: [], open: [] }
  let isCode = false
  for (const [at, row] of rows.entries()) {
    if (FENCE.test(row)) {
      isCode = !isCode
      if (isCode) parsed.parts.push({ kind: 'code' })
    } else if (!isCode && /[\p{L}\d]/u.test(row)) addRow(parsed, row, rows[at - 1], rows[at + 1])
  }
  return parsed.parts
}

/** The paragraphs and the outermost items of these parts. */
export const itemsOf = (parts: readonly SectionPart[]): Item[] =>
  parts.flatMap((part) => {
    if (part.kind === 'list') return part.items
    return part.kind === 'paragraph' ? { text: part.text, children: [] } : []
  })

/** The row of dashes under a table's head. */
const TABLE_RULE = /^[\s:|-]+\|[\s:|-]+$/

/** Adds a row as a picture, a table's row, a list's item or plain text. It needs the rows around it to recognize a table. */
function addRow(parsed: ParsedSections, row: string, above = '', below = ''): void {
  const { parts } = parsed
  const text = row.trim()
  const last = parts.at(-1)
  const followsText = /[^\s*_=-]/.test(above)
  const [, spaces, itemText = ''] = ITEM.exec(row) ?? []
  if (/^(?:!\[|<img )/.test(text)) parts.push({ kind: 'picture' })
  else if (last?.kind === 'table' && followsText && text.includes('|')) last.rows.push(cellsOf(row))
  else if (text.startsWith('|') || (text.includes('|') && TABLE_RULE.test(below)))
    parts.push({ kind: 'table', rows: [cellsOf(row)] })
  else if (spaces !== undefined) addItem(parsed, itemText.trim(), spaces.replaceAll('\t', '    ').length)
  else addText(parsed, row, followsText)
}

/** Adds an item under the nearest one that is indented at least two spaces less, or starts a list with it. */
function addItem(parsed: ParsedSections, text: string, indent: number): void {
  const item = { text, children: [] }
  const last = parsed.parts.at(-1)
  const parents = last?.kind === 'list' ? parsed.open.filter((each) => each.indent + 1 < indent) : []
  if (last?.kind === 'list') (parents.at(-1)?.item.children ?? last.items).push(item)
  else parsed.parts.push({ kind: 'list', items: [item] })
  parsed.open = [...parents, { indent, item }]
}

/** Adds plain text to the item or the paragraph that it continues, or starts a paragraph with it. */
function addText({ parts, open }: ParsedSections, row: string, followsText: boolean): void {
  const text = row.trim()
  const last = parts.at(-1)
  const isField = FIELD.test(text)
  const runsOn = followsText && !isField
  const item = last?.kind === 'list' ? open.at(-1)?.item : undefined
  if (item && (/^\s\s/.test(row) || (runsOn && !text.endsWith(':')))) {
    if (isField) item.children.push({ text, children: [] })
    else item.text += ` ${text}`
  } else if (last?.kind === 'paragraph' && runsOn && !SET_APART.test(last.text))
    last.text += ` ${text.replace(/^> ?/, '')}`
  else parts.push({ kind: 'paragraph', text })
}

export const unescapeMarkdown = (text: string): string => text.replace(/\\([\\`*_[\]<>|~#&.+-])/g, '$1').trim()

/** Splits "**Impact:** nobody could log in" into "Impact" and the words after it. Undefined without a label. */
export function splitLabel(text: string): readonly [label: string, rest: string] | undefined {
  const [, label, rest = ''] =
    /^[*_]{0,2}(\p{L}[\p{L} /()'-]{1,39}?)[*_]{0,2}:[*_]{0,2}(?: +(.*))?$/su.exec(text) ?? []
  return label === undefined ? undefined : [label, rest]
}
