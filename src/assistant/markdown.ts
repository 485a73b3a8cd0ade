// Parses a language model's Markdown into blocks and spans. Images go, and so do links and mentions that its material doesn't have.
//
// Models write Markdown whatever they're told. A link is always shown as its address, so no label can disguise one.
// Code is shown whole or not at all.

import type { List, ListItem, Nodes, PhrasingContent, RootContent } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table'
import { gfmTable } from 'micromark-extension-gfm-table'
import { LINKABLE, withLinks } from '../core/replies/links.ts'
import { type Block, bold, code, heading, list, plain, type Span, type Text, text } from '../core/reply.ts'
import { MENTION } from '../lib/format/mentions.ts'
import { clean } from '../lib/format/text.ts'

type Words = Extract<Span, { kind: 'plain' | 'bold' | 'code' }>

/** A bare host, or a name such as max_connections. As code it's linked nowhere, and needs no backslashes in a file. */
const AS_CODE =
  /((?<![\w./:@=&?#%-])(?:[a-z\d-]+(?:\.[a-z\d-]+)*\.(?:com|net|org|io|dev|app|ai|co)|[a-zA-Z\d]+(?:_[a-zA-Z\d]+)+)(?![\w/@-]|\.\w))/
const REMOVED = '(link removed)'
export const LEFT_OUT = '(command left out)'
/** Deeper quotes and lists than anybody writes could overflow the stack. */
const DEEP_NESTING = /^(?:[ \t]*(?:>|[-+*] |\d+[.)] )){8,}/gm
/** The parser's time grows with the square of these signs. No real document has as many, or a table with more columns. */
const MOST = { signs: 1000, columns: 20 }

/** Disarms each * and _ of a text that has so many of them that the parser would take too long. */
const withoutEndlessEmphasis = (markdown: string): string =>
  (markdown.match(/[*_]/g)?.length ?? 0) > MOST.signs ? markdown.replaceAll('*', '').replaceAll('_', '\\_') : markdown

function charactersOf(node: Nodes): string {
  if ('value' in node) return node.value
  return 'children' in node ? (node.children as Nodes[]).map(charactersOf).join('') : ''
}

const hasCodeBlock = (node: Nodes): boolean =>
  node.type === 'code' || ('children' in node && node.children.some(hasCodeBlock))

/** Decodes the brackets that Markdown needs encoded in a link's address. */
const decodeBrackets = (address: string): string => address.replaceAll('%28', '(').replaceAll('%29', ')')

/** Flattens inline Markdown into plain, bold and code spans. "[docs](URL)" becomes "docs (URL)". */
function flattenInline(node: PhrasingContent, isBold: boolean): Words[] {
  const words = isBold ? bold : plain
  if (node.type === 'inlineCode') return [code(node.value)]
  if (node.type === 'break') return [plain('\n')]
  if (node.type === 'html' && /^<br\b/i.test(node.value)) return [plain(' ')]
  if (node.type === 'link' && decodeBrackets(node.url) !== decodeBrackets(charactersOf(node)))
    return [...node.children.flatMap((child) => flattenInline(child, isBold)), words(` (${node.url})`)]
  if ('children' in node)
    return node.children.flatMap((child) => flattenInline(child, isBold || node.type === 'strong'))
  return 'value' in node ? [words(node.value)] : []
}

/** Moves the spaces at the ends of a bold span out of it, since "**The **" isn't bold in Markdown. */
function withSpacesOutside(span: Words): Words[] {
  const words = span.text.trim()
  if (span.kind !== 'bold' || words === span.text) return [span]
  const from = span.text.indexOf(words)
  return [plain(span.text.slice(0, from)), bold(words), plain(span.text.slice(from + words.length))]
}

/** Neighbours of one kind become one span, so that an address that was split by emphasis is seen whole. */
function mergeSpans(spans: readonly Words[]): Words[] {
  const merged: Words[] = []
  for (const span of spans) {
    const last = merged.at(-1)
    if (last?.kind === span.kind) merged[merged.length - 1] = { ...last, text: last.text + span.text }
    else merged.push(span)
  }
  return merged
}

/** `given` stands in the model's material, `adapted` is a document's with its blanks filled in, and `new` is the model's own. */
export type Origin = 'given' | 'adapted' | 'new'

export interface Pointers {
  /** A given address is a link, an adapted one stands as code, and a new one goes. */
  originOf(address: string): Origin
  mayMention(mention: string): boolean
}

/** For a text that has passed the checks, and is only shown again. */
export const CHECKED: Pointers = { originOf: () => 'given', mayMention: () => true }

const addressesIn = (words: string): string[] => words.match(LINKABLE) ?? []

export function blocksOfModel(markdown: string, { originOf, mayMention }: Pointers): Block[] {
  const withoutNewMentions = (words: string): string =>
    clean(words).replace(new RegExp(`${MENTION.source}|\\p{Co}`, 'gu'), (found) => (mayMention(found) ? found : ''))
  const withoutNewAddresses = (words: string): string =>
    words.replace(LINKABLE, (address) => (originOf(address) === 'given' ? address : REMOVED))

  /** Undefined if the code has a new address. */
  function safeCode(source: string): string | undefined {
    const whole = withoutNewMentions(source)
    return addressesIn(whole).some((address) => originOf(address) === 'new') ? undefined : whole
  }

  /** Makes a span safe to show: it loses any made-up address or mention, and a bare host or a name with "_" becomes code. */
  function sanitizeSpan(span: Words): Words[] {
    if (span.kind === 'code') {
      const whole = safeCode(span.text)
      if (whole !== undefined) return [code(whole)]
      return [plain(span.text.includes(' ') ? LEFT_OUT : REMOVED)]
    }
    // No platform pings for text, but somebody may paste a draft into one that does.
    const words = withoutNewMentions(span.text).replace(/(?<![\w/])@+(?=\w)/g, '')
    return words.split(new RegExp(`(${LINKABLE.source})`, 'i')).flatMap((part, at): Words[] => {
      // Splitting by a pattern with one group puts its matches at the odd indexes.
      const isAddress = at % 2 === 1
      if (!isAddress)
        return part.split(AS_CODE).map((piece, nth) => (nth % 2 ? code(piece) : { ...span, text: piece }))
      const origin = originOf(part)
      if (origin === 'adapted') return [code(part)]
      return [{ ...span, text: origin === 'given' ? part : REMOVED }]
    })
  }

  function spansOf(nodes: readonly PhrasingContent[], isBold = false): Text {
    const spans = mergeSpans(nodes.flatMap((node) => flattenInline(node, isBold))).flatMap(sanitizeSpan)
    // An address may begin in one span and go on in the next, and a notification joins them.
    const isChecked = (span: Words): boolean => span.kind === 'code' && addressesIn(span.text).length > 0
    const joined = spans.map((span) => (isChecked(span) ? ' ' : span.text)).join('')
    const safe =
      withoutNewAddresses(joined) === joined ? spans : sanitizeSpan(plain(spans.map((span) => span.text).join('')))
    return withLinks(mergeSpans(safe.flatMap(withSpacesOutside).filter((span) => span.text !== '')))
  }
  /** The bare text of a heading. That can't hold code, so an adapted address goes too. */
  function headingText(nodes: readonly PhrasingContent[]): string {
    const pieces = spansOf(nodes).map((span) => ('text' in span ? span.text : ''))
    return withoutNewAddresses(pieces.join(''))
  }

  /** Our lists have one level, so the items of an inner list follow the line that they belong to. */
  function flattenItem({ children }: ListItem): Text {
    const lines = children.flatMap(blocksOf).flatMap(linesOf)
    return lines.flatMap((line, at) => (at === 0 ? line : [plain(at === 1 ? ' ' : '; '), ...line]))
  }

  /** Our lists start at 1, and can't hold a block of code with its line breaks. Any other list becomes paragraphs. */
  function listAsParagraphs({ children, ordered, start }: List): Block[] {
    return children.flatMap((item, at) => {
      const blocks = item.children.flatMap(blocksOf)
      const sign = ordered ? `${(start ?? 1) + at}. ` : '• '
      return blocks[0]?.kind === 'text' ? blocks.with(0, text(sign, ...blocks[0].text)) : blocks
    })
  }

  function blocksOf(node: RootContent): Block[] {
    switch (node.type) {
      case 'paragraph':
        return [text(...spansOf(node.children))]
      case 'heading': {
        const needsCode = addressesIn(charactersOf(node)).some((address) => originOf(address) === 'adapted')
        if (node.depth > 2 || needsCode) return [text(...spansOf(node.children, true))]
        return [heading(headingText(node.children))]
      }
      case 'list':
        if (hasCodeBlock(node) || (node.start ?? 1) !== 1) return listAsParagraphs(node)
        return [list(node.children.map(flattenItem).filter(hasWords), node.ordered || undefined)]
      case 'blockquote':
        return node.children.flatMap(blocksOf)
      case 'code': {
        const whole = safeCode(node.value)
        return [whole === undefined ? text(LEFT_OUT) : { kind: 'code', text: whole }]
      }
      case 'html':
        return [text(...spansOf([{ type: 'text', value: node.value }]))]
      case 'table': {
        const [first, ...rest] = node.children
        const head = first?.children.slice(0, MOST.columns).map((cell) => headingText(cell.children)) ?? []
        const rows = rest.map(({ children }) => head.map((_, at) => spansOf(children[at]?.children ?? [])))
        return [{ kind: 'table', caption: 'Table', head, rows }]
      }
      default:
        return []
    }
  }

  // The whole answer to "how many?" may be "9.", which is an empty list in Markdown.
  const escaped = markdown.replace(/^(\s*\d+)\.(?=\s*$)/, '$1\\.')
  const tree = fromMarkdown(withoutEndlessEmphasis(escaped).replace(DEEP_NESTING, ''), {
    extensions: [gfmTable()],
    mdastExtensions: [gfmTableFromMarkdown()],
  })
  return tree.children.flatMap(blocksOf).filter((block) => linesOf(block).some(hasWords))
}

const hasWords = (line: Text): boolean => line.some((span) => 'text' in span && span.text.trim() !== '')

/** The running texts of a block. */
export function linesOf(block: Block): readonly Text[] {
  if (block.kind === 'text') return [block.text]
  if (block.kind === 'list') return block.items
  if (block.kind === 'code') return [[code(block.text)]]
  if (block.kind === 'heading') return [[plain(block.text)]]
  if (block.kind !== 'table' || block.rows.length === 0) return []
  return [...block.head.map((name) => [plain(name)]), ...block.rows.flat()]
}
