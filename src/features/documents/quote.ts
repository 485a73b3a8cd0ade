// Turns pieces of a document into a reply's blocks. Its markup never reaches a platform, and its code arrives letter for letter.

import type { PhrasingContent } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table'
import { gfmTable } from 'micromark-extension-gfm-table'
import { withLinks } from '../../core/replies/links.ts'
import { type Block, bold, code, link, plain, type Span, spans, type Text, text } from '../../core/reply.ts'
import type { Document } from '../../core/services/documents.ts'
import { plural } from '../../lib/format/numbers.ts'
import { formatOf } from './document.ts'
import { LONGEST_PIECE, type Piece, type Section, trailOf } from './outline.ts'
import { LIST_ITEM } from './paragraphs.ts'

/** In characters. Longer code is only linked. */
const LONGEST_FILE = 16_000
const MOST_COLUMNS = 8

/** Shows code in the message, as a file if it's long or has two backticks in a row, or only as a link if it's huge. */
function codeBlocks({ text: lines, index }: Piece, { link: url }: Document): Block[] {
  const isLong = lines.length > LONGEST_PIECE.code
  // Two backticks in a row may end a block of code in a chat, so a renderer would have to part them.
  if (!isLong && !lines.includes('``')) return [{ kind: 'code', text: lines }]
  const what = `A block of code with ${plural(lines.split('\n').length, 'line')}`
  const elsewhere = text(
    `(${what} is too long for a message. Get it from `,
    url ? link('the original', url) : 'the original',
    '.)',
  )
  if (lines.length > LONGEST_FILE) return [elsewhere]
  const name = `code-${index + 1}.txt`
  return [
    text(`(${what} is in ${name}.)`),
    { kind: 'file', name, text: lines, ...(isLong && { instead: [elsewhere] }) },
  ]
}

const bareText = (cell: Text): string => cell.map((span) => ('text' in span ? span.text : '')).join('')

/** A platform's table may put a cell on one line and drop its links. So a table with commands or links gets a paragraph for each row. */
function tableBlocks(rows: readonly (readonly Text[])[]): Block[] {
  const [first = [], ...body] = rows
  const head = first.map(bareText)
  const isPlain = rows
    .flat(2)
    .every((span) => (span.kind === 'plain' || span.kind === 'bold') && !/[\n|]/.test(span.text))
  if (isPlain && head.length <= MOST_COLUMNS && head.some(Boolean) && body.length > 0)
    return [{ kind: 'table', caption: 'Table', head, rows: body.map((row) => head.map((_, at) => row[at] ?? [])) }]
  // Each cell is labelled with its column's name. A table of only a head is shown as one row without labels.
  return (body.length > 0 ? body : [first]).map((row) => {
    const cells = row.flatMap((cell, at) => {
      const name = body.length > 0 && head[at]
      const gap = bareText(cell).includes('\n') ? '\n' : ' '
      return cell.length > 0 ? [spans(name && bold(`${name}:`), name && gap, ...cell)] : []
    })
    return text(...cells.flatMap((cell, at) => spans(at > 0 && '\n', ...cell)))
  })
}

const headingBlock = (sections: readonly Section[], document: Document): Block =>
  text(bold(sections.map(({ heading }) => bareText(proseSpans(heading, document))).join(' › ')))

function pieceBlocks(piece: Piece, document: Document): Block[] {
  if (piece.kind === 'code') return codeBlocks(piece, document)
  if (piece.kind === 'heading') return []
  const rows = piece.kind === 'table' ? tableCells(piece.text, document) : undefined
  if (rows) return tableBlocks(rows)
  const words = proseSpans(piece.text, document)
  return words.length > 0 ? [text(...words)] : []
}

/** Consecutive rows of a table are one piece again. */
function withRowsJoined(pieces: readonly Piece[]): Piece[] {
  const joined: Piece[] = []
  for (const piece of pieces) {
    const last = joined.at(-1)
    const head = piece.text.split('\n', 2).join('\n')
    if (piece.kind === 'table' && last?.kind === 'table' && last.text.startsWith(head))
      joined[joined.length - 1] = { ...last, text: last.text + piece.text.slice(head.length) }
    else joined.push(piece)
  }
  return joined
}

/** Each piece stands under its headings. Neighbouring prose shares a block, because a message can only have a few dozen. */
export function excerptBlocks(pieces: readonly Piece[], document: Document): Block[] {
  const blocks: Block[] = []
  function add(block: Block, gap: string): void {
    const last = blocks.at(-1)
    if (last?.kind === 'text' && block.kind === 'text')
      blocks[blocks.length - 1] = text(...last.text, plain(gap), ...block.text)
    else blocks.push(block)
  }
  let previous: Piece | undefined
  // A heading right above another is a part of that one's line.
  const isAboveSubheading = ({ kind, section }: Piece, next?: Piece): boolean =>
    kind === 'heading' && next?.section.parent === section
  for (const piece of withRowsJoined(pieces.filter((each, at) => !isAboveSubheading(each, pieces[at + 1])))) {
    const shown = trailOf(previous?.section)
    const headings = trailOf(piece.section).filter((section) => section.level > 0 && !shown.includes(section))
    if (headings.length > 0) add(headingBlock(headings, document), '\n\n')
    const isItem = LIST_ITEM.test(piece.text) && previous?.index === piece.index - 1
    const followsClosely = headings.length > 0 || previous?.kind === 'heading' || isItem
    for (const [at, block] of pieceBlocks(piece, document).entries())
      add(block, followsClosely && at === 0 ? '\n' : '\n\n')
    previous = piece
  }
  return blocks
}

type Source = Pick<Document, 'path' | 'link'>
type Words = Extract<Span, { kind: 'plain' | 'bold' | 'code' }>

/** The blocks are known by now, and a tag that is left is a placeholder, such as <pod-name>. */
const NEVER_PARSED =
  `list blockQuote codeIndented codeFenced headingAtx setextUnderline thematicBreak definition htmlFlow
  htmlText`.split(/\s+/)
/** A converter escapes nothing, so its stars and backslashes are text. */
const ONLY_IN_MARKDOWN = ['attention', 'characterEscape', 'characterReference', 'hardBreakEscape']

/** reStructuredText has the same emphasis, and a published review has no extension. */
const isMarkdown = ({ path }: Source): boolean => ['markdown', 'rst'].includes(formatOf(path) ?? 'markdown')
const isPlainText = ({ path }: Source): boolean => ['text', 'pdf'].includes(formatOf(path) ?? '')

function parse(markdown: string, source: Source, isTable: boolean) {
  const disable = { null: isMarkdown(source) ? NEVER_PARSED : [...NEVER_PARSED, ...ONLY_IN_MARKDOWN] }
  const extensions = isTable ? [{ disable }, gfmTable()] : [{ disable }]
  return fromMarkdown(markdown, { extensions, mdastExtensions: [gfmTableFromMarkdown()] }).children
}

/** A relative link only leads somewhere if the document's own link ends with its path. */
function addressOf(url: string, { path, link }: Source): string | undefined {
  if (url.includes('://')) return url
  const isBesideFile = link?.endsWith(encodeURIComponent(path.split('/').at(-1) ?? '')) && !/^\/|:/.test(url)
  return isBesideFile ? URL.parse(url, link)?.href : undefined
}

function wordsOf(
  nodes: readonly PhrasingContent[],
  markdown: string,
  source: Source,
  style: typeof plain | typeof bold = plain,
): Words[] {
  return nodes.flatMap((node): Words[] => {
    if (node.type === 'inlineCode') return [code(node.value.replace(/\n[ \t]*/g, ' '))]
    if (node.type === 'break') return [plain('\n')]
    if (!('children' in node)) return 'value' in node ? [style(node.value)] : []
    const inner = wordsOf(node.children, markdown, source, node.type === 'strong' ? bold : style)
    if (node.type === 'link') {
      // A label could disguise an address, so a link shows both.
      const url = addressOf(node.url, source)
      return url && url !== inner[0]?.text ? [...inner, plain(` (${url})`)] : inner
    }
    // Markdown also finds emphasis in logs/*/old/* and in __init__, where its author meant none.
    const from = node.position?.start.offset ?? 0
    const whole = markdown.slice(from, node.position?.end.offset ?? 0)
    const isEmphasis = /^$|[\s("'“[*_|>]/.test(markdown[from - 1] ?? '') && !/^\*[./]|^__[a-z]+__$|\/\*$/.test(whole)
    return isEmphasis ? inner : [style(whole)]
  })
}

/** Neighbours of one kind become one span, so that an address is seen whole. Bold text mustn't start or end with a space. */
function mergeSpans(words: readonly Words[]): Text {
  const merged: Words[] = []
  const parted = words.flatMap((span): Words[] =>
    span.kind === 'bold'
      ? span.text.split(/(^\s+|\s+$|\n)/).map((part, at) => (at % 2 === 1 ? plain(part) : bold(part)))
      : [span],
  )
  for (const span of parted.filter(({ text }) => text !== '')) {
    const last = merged.at(-1)
    if (last?.kind === span.kind && span.kind !== 'code')
      merged[merged.length - 1] = { ...last, text: last.text + span.text }
    else merged.push(span)
  }
  return withLinks(merged)
}

/**
 * A line break inside a sentence, where an editor has wrapped it. Any other stays, since it may part two commands. The first lookahead
 * saves the slow lookbehind wherever there's no line break.
 */
const WRAPPED = /(?= ?\n)(?<=^.{50,}[ ]\p{L}+,? \p{L}+[,.]?) ?\n[ \t]*(?=\p{L}+[,.]?(?: \p{L}+[,.]?(?: |$)|$))/gmu

/** One line that starts with a letter and has no sign of markup. Most prose is like that, and the parser is slow to start. */
const UNMARKED = /^\p{L}[^\p{Cc}*_`[<&\\]*(?<!\s)$/u

/** Parses prose as far as its format has markup at all. "- Run `ls`" becomes the plain "• Run " and the code "ls". */
export function proseSpans(prose: string, source: Source): Text {
  if (isPlainText(source)) return withLinks([plain(prose)])
  const [item = '', indent = '', marker = ''] = LIST_ITEM.exec(prose) ?? []
  // reStructuredText announces code by two colons.
  const unquoted = prose
    .slice(item.length)
    .replace(/^(?:[ \t]*> ?)+/gm, '')
    .replace(/(?<=:):$/, '')
  const markdown = isMarkdown(source) ? unquoted.replace(WRAPPED, ' ') : unquoted
  const words = UNMARKED.test(markdown)
    ? [plain(markdown)]
    : parse(markdown, source, false).flatMap((node, at) =>
        node.type === 'paragraph' ? [plain(at > 0 ? '\n' : ''), ...wordsOf(node.children, markdown, source)] : [],
      )
  const bullet = item && `${indent.slice(0, 8)}${marker.length > 1 ? marker : '•'} `
  return mergeSpans([plain(bullet), ...words])
}

/** The rows of a table, its head first. Undefined if the parser finds none. */
function tableCells(rows: string, source: Source): Text[][] | undefined {
  const markdown = rows.replace(/^[ \t>]+/gm, '')
  const [table, ...others] = isPlainText(source) ? [] : parse(markdown, source, true)
  if (table?.type !== 'table' || others.length > 0) return undefined
  const withBreaks = (span: Words): Words =>
    span.kind === 'code' ? span : { ...span, text: span.text.replace(/ *<br ?\/?> */g, '\n').replaceAll('\\|', '|') }
  return table.children.map((row) =>
    row.children.map(({ children }) => mergeSpans(wordsOf(children, markdown, source).map(withBreaks))),
  )
}
