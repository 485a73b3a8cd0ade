// Converts HTML to Markdown whose commands are as a reader would copy them. Only the converter's process loads it.

import { fromHtml } from 'hast-util-from-html'
import { toMdast } from 'hast-util-to-mdast'
import { gfmTableToMarkdown } from 'mdast-util-gfm-table'
import { toMarkdown } from 'mdast-util-to-markdown'
import { capitalized, oneLine, struckText } from '../../lib/format/text.ts'
import { withFrontMatter } from './front-matter.ts'
import { inlineCode, isStruck, raisedText } from './markup.ts'
import { BOX_KINDS } from './paragraphs.ts'

type Root = ReturnType<typeof fromHtml>
type Element = Extract<Root['children'][number], { type: 'element' }>
type Node = Element['children'][number]

const textNode = (value: string): Node => ({ type: 'text', value })
const element = (tagName: string, ...children: Node[]): Element => ({
  type: 'element',
  tagName,
  properties: {},
  children,
})
const labelLine = (label: string): Element => element('p', textNode(label))

/** The outermost elements that pass the test. */
function findAll(parent: Root | Element, test: (element: Element) => boolean): Element[] {
  return parent.children.flatMap((child) => {
    if (child.type !== 'element') return []
    return test(child) ? child : findAll(child, test)
  })
}

const byTag = (parent: Root | Element, ...names: string[]): Element[] =>
  findAll(parent, ({ tagName }) => names.includes(tagName))

const classesOf = ({ properties }: Element): string[] => (properties.className as string[] | undefined) ?? []
const hasClass = (node: Element, ...names: string[]): boolean => classesOf(node).some((name) => names.includes(name))

const LINE_TAGS = ['div', 'p', 'tr', 'li', 'pre']

/** The text of a node, appended to `before`. Highlighters give each line an element, with or without a line break. */
function textOf(node: Node, before = ''): string {
  if (node.type !== 'element') return node.type === 'text' ? before + node.value : before
  if (node.tagName === 'br') return `${before}\n`
  const text = node.children.reduce((sum, child) => textOf(child, sum), '')
  if (!LINE_TAGS.includes(node.tagName)) return before + text
  const endingLine = (line: string): string => (line.at(-1) === '\n' ? line : `${line}\n`)
  return (before && endingLine(before)) + endingLine(text)
}

const GUTTERS = ['lineno', 'line-num', 'linenum', 'line-no', 'gutter', 'blob-num', 'ln-num']

/** Whether an element is a code block's line numbers. The same classes mark a whole block, so it must hold only digits. */
function isLineNumbers(node: Element): boolean {
  const marks = `${classesOf(node).join(' ')} ${node.properties.style ?? ''}`.toLowerCase().replace(': ', ':')
  const isMarked =
    hasClass(node, 'ln', 'lnt', 'gl') || [...GUTTERS, 'user-select:none'].some((name) => marks.includes(name))
  return isMarked && /^[\d\s]*$/.test(textOf(node))
}

const UNSEEN = ['img', 'nav', 'footer', 'ac:parameter', 'ac:task-id', 'ac:task-uuid', 'ac:placeholder']

function isUnseen(node: Element, isInCode: boolean): boolean {
  const isCopyButton =
    node.tagName === 'button' && (isInCode || classesOf(node).join().toLowerCase().includes('copy'))
  // Links can't be resolved against a relative base.
  if (node.tagName === 'base') return !URL.canParse(String(node.properties.href))
  return UNSEEN.includes(node.tagName) || isCopyButton || isLineNumbers(node)
}

const BOX_TAGS = ['div', 'aside', 'ac:structured-macro']

function boxKind(node: Element): string | undefined {
  if (!BOX_TAGS.includes(node.tagName)) return undefined
  const names = [...classesOf(node), String(node.properties['ac:name'] ?? '')]
  return names
    .map((name) => name.split('-').at(-1)?.replace('information', 'info') ?? '')
    .find((kind) => BOX_KINDS.has(kind))
}

const macroTitle = (node: Element): string =>
  node.children
    .flatMap((child) => (child.type === 'element' && child.properties['ac:name'] === 'title' ? textOf(child) : []))
    .join('')

/** Markdown's cells only hold a line. So a table with blocks in it becomes paragraphs, each cell under the name of its column. */
function tableAsBlocks(table: Element): Node[] {
  const rows = byTag(table, 'tr').map((row) => byTag(row, 'td', 'th'))
  const head = rows.length > 1 && rows[0]?.every(({ tagName }) => tagName === 'th') ? rows.shift() : []
  return rows.flatMap((cells) =>
    cells.flatMap((cell, at) => {
      if (cell.children.length === 0) return []
      const name = head?.[at] && oneLine(textOf(head[at]))
      const isLine = byTag(cell, 'pre', 'table', 'ul', 'ol').length === 0 && byTag(cell, 'p').length <= 1
      const words = isLine ? (byTag(cell, 'p')[0] ?? cell).children : []
      if (name && isLine) return element('p', textNode(`${name}: `), ...words)
      return element('div', ...(name ? [labelLine(`${name}:`)] : []), ...cell.children)
    }),
  )
}

/** Inline code can't hold a line break, so each of its lines becomes code of its own. */
function codeLines(node: Element): Node[] {
  const unwrapped = node.children.map((child) =>
    child.type === 'text' ? textNode(child.value.replace(/\n/g, ' ')) : child,
  )
  const lines = textOf(element('code', ...unwrapped)).split('\n')
  return lines.flatMap((line, at) => [
    ...(at > 0 ? [element('br')] : []),
    ...(line.trim() ? [element('code', textNode(line))] : []),
  ])
}

const MOST_COLUMNS = 100

/** Gives each row its own copy of a cell that spans several, since a row may be shown alone. */
function repeatSpannedCells(table: Element): void {
  let above: Element[] = []
  for (const row of byTag(table, 'tr')) {
    const cells = byTag(row, 'td', 'th').flatMap((cell) => {
      const { colSpan, ...properties } = cell.properties
      const length = Math.min(Number(colSpan) || 1, MOST_COLUMNS)
      return Array.from({ length }, (_, at) => ({ ...cell, properties, children: at === 0 ? cell.children : [] }))
    })
    for (const [column, cell] of above.entries()) {
      const rowSpan = Number(cell.properties.rowSpan) - 1
      if (rowSpan > 0) cells.splice(column, 0, { ...structuredClone(cell), properties: { rowSpan } })
    }
    above = cells
    row.children = cells.map((cell) => ({ ...cell, properties: { ...cell.properties, rowSpan: undefined } }))
  }
}

const checkbox = (isChecked: boolean): string => (isChecked ? '[x] ' : '[ ] ')

/** The text of a Confluence link, as "label (page)". The page or the attachment is named in an attribute. */
function pageLinkText(link: Element): string {
  const [{ properties } = link] = byTag(link, 'ri:page', 'ri:blog-post', 'ri:attachment')
  const target = String(properties['ri:content-title'] ?? properties['ri:filename'] ?? properties['ac:anchor'] ?? '')
  const label = oneLine(textOf(link))
  return label && target && label !== target ? `${label} (${target})` : label || target
}

/** The words for an element whose meaning isn't in its text alone. */
function wordsInPlaceOf(node: Element): string | undefined {
  const { tagName, properties } = node
  if (tagName === 'sup') return raisedText(oneLine(textOf(node)))
  if (tagName === 'time') return textOf(node).trim() ? undefined : String(properties.dateTime ?? '')
  if (tagName === 'ac:link') return pageLinkText(node)
  if (tagName === 'ac:task-status') return checkbox(textOf(node).trim() === 'complete')
  if (tagName === 'input' && properties.type === 'checkbox') return checkbox(properties.checked === true)
  return undefined
}

/** Google Docs strikes text out by a class in the page's style sheet. */
const struckClasses = (page: Root): string[] =>
  byTag(page, 'style')
    .flatMap((sheet) => textOf(sheet).split('}'))
    .filter((rule) => isStruck('', rule))
    .flatMap((rule) => rule.split('{', 1).join('').split(','))
    .flatMap((selector) => /^\w*\.([\w-]+)$/.exec(selector.trim())?.[1] ?? [])

/** Marks a node's text as struck out. Each block gets a mark of its own, since it may be shown alone. */
function strikeOut(node: Node): Node {
  if (textOf(node).trim() === '') return node
  if (node.type !== 'element') return textNode(struckText(textOf(node)))
  const [open = '', close = ''] = struckText('\0').split('\0')
  const hasBlocks = byTag(node, ...LINE_TAGS, 'td', 'th').length > 0
  node.children = hasBlocks ? node.children.map(strikeOut) : [textNode(open), ...node.children, textNode(close)]
  if (isStruck(node.tagName, '')) node.tagName = hasBlocks ? 'div' : 'span'
  return node
}

function markStruck(page: Root): void {
  const classes = struckClasses(page)
  const isMarked = (node: Element): boolean =>
    isStruck(node.tagName, `${node.properties.style} ${classesOf(node)}`) || hasClass(node, ...classes)
  for (const node of findAll(page, isMarked)) strikeOut(node)
}

/** A highlighter's table becomes a block of code, and one that only lays a page out becomes paragraphs. */
function tableReplacement(table: Element): Node[] {
  repeatSpannedCells(table)
  const lines = findAll(table, (cell) => cell.tagName === 'td' && hasClass(cell, 'code', 'blob-code', 'hljs-ln-code'))
  if (lines.length > 0 && byTag(table, 'pre').length === 0)
    return [element('pre', textNode(lines.map((cell) => textOf(cell).trimEnd()).join('\n')))]
  const caption = byTag(table, 'caption').map(({ children }) => element('p', ...children))
  const hasBlocks = byTag(table, 'pre', 'table', 'ol', 'ul', 'blockquote').length > 0
  const isLayout = hasBlocks || findAll(table, (cell) => hasClass(cell, 'icon')).length > 0
  return [...caption, ...(isLayout ? tableAsBlocks(table) : [table])]
}

/** What takes an element's place, once its children are tidy. */
function replacementOf(node: Element, isInCell: boolean): Node[] {
  const { tagName, children } = node
  // The nulls are AsciiDoc's numbered marks, which `simplify` left. They're dropped here with their comment sign.
  if (tagName === 'pre')
    return [element('pre', textNode(textOf(node).replace(/[ \t]*(?:#|\/\/|;;)? ?(?:\0 ?)+$/gm, '')))]
  if (tagName === 'code' && byTag(node, 'br').length > 0) return codeLines(node)
  // Tags that start with "ac:" are Confluence's.
  if (tagName === 'ac:task-list') return [element('ul', ...children)]
  if (tagName === 'ac:task') return [element('li', ...children)]
  if (tagName === 'ac:task-body') return children
  if (hasClass(node, 'inline-task-list'))
    for (const item of byTag(node, 'li')) item.children.unshift(textNode(checkbox(hasClass(item, 'checked'))))
  if (tagName === 'table') return tableReplacement(node)
  // Paragraphs of one cell would run into each other.
  if (isInCell && /^(?:div|p|h\d)$/.test(tagName)) return [element('br'), node, element('br')]
  return [tagName.startsWith('ac:') && tagName.includes('body') ? element('div', ...children) : node]
}

/** Drops what no reader sees, and rewrites the rest as elements that Markdown has. A warning's box becomes a quote with its label. */
function simplify(parent: Root | Element, place = { isInCode: false, isInCell: false }): void {
  parent.children = parent.children.flatMap((node): Node[] => {
    if (node.type !== 'element') return node.type === 'text' ? [node] : []
    const { tagName } = node
    // AsciiDoc's numbered marks are left as a null, so that the comment sign before them goes too.
    if (place.isInCode && hasClass(node, 'conum')) return [textNode('\0')]
    if (isUnseen(node, place.isInCode)) return []
    const words = wordsInPlaceOf(node)
    if (words !== undefined) return [textNode(words)]
    const title = macroTitle(node)
    const kind = boxKind(node)
    const isInCode = place.isInCode || tagName === 'pre'
    simplify(node, { isInCode, isInCell: !isInCode && (place.isInCell || ['td', 'th'].includes(tagName)) })
    if (place.isInCode) return [node]
    if (!kind)
      return title ? [labelLine(`${title}:`), element('div', ...node.children)] : replacementOf(node, place.isInCell)
    // A box whose text already starts with its kind, such as "Warning", needs no second label.
    const isLabelled = textOf(node).trimStart().toLowerCase().startsWith(kind)
    const label = isLabelled && !title ? [] : [labelLine(`${capitalized(kind)}: ${title}`)]
    return [element('blockquote', ...label, ...node.children)]
  })
}

/** A page lists the labels of its tabs first, and then their panels. Each label becomes its panel's heading. */
function labelTabs(page: Root | Element): void {
  const labelLists = findAll(page, (node) => hasClass(node, 'tabbed-labels', 'sd-tab-set'))
  const inLists = labelLists.flatMap((list) => byTag(list, 'label'))
  const hasRole = (role: string) => (node: Element) => String(node.properties.role) === role
  const sets = [
    [findAll(page, hasRole('tab')), findAll(page, hasRole('tabpanel'))],
    [inLists, findAll(page, (node) => hasClass(node, 'tabbed-block', 'sd-tab-content'))],
  ]
  for (const [labels = [], panels = []] of sets) {
    for (const [at, panel] of panels.entries()) {
      const { id, ariaLabelledBy } = panel.properties
      const isItsLabel = ({ properties }: Element): boolean =>
        (id !== undefined && String(properties.ariaControls) === id) || properties.id === String(ariaLabelledBy)
      const label = labels.find(isItsLabel) ?? (labels.length === panels.length ? labels[at] : undefined)
      if (!label) continue
      panel.children.unshift(element('h6', textNode(oneLine(textOf(label)))))
      label.tagName = 'nav'
    }
  }
}

/** Confluence stores pages as XML. An HTML parser ends its CDATA at the first ">", and doesn't close its empty tags. */
function withoutXml(html: string): string {
  const [start = '', ...sections] = html.split('<![CDATA[')
  const escaped = sections.map((section) => {
    const [text = '', ...rest] = section.split(']]>')
    return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;') + rest.join(']]>')
  })
  return [start, ...escaped]
    .join('')
    .replaceAll('ac:plain-text-body>', 'pre>')
    .replace(/<([\w:-]+)(\s[^<>]*)?\/>/g, (tag, name, attributes = '') =>
      name.includes(':') || name === 'time' ? `<${name}${attributes}></${name}>` : tag,
    )
}

/** A link in Markdown. Empty for Word's bookmarks, and for the ¶ or # that links to a heading. */
function linkText(label: string, url: string): string {
  if (/^[\s¶#`]*$/.test(label)) return ''
  return url.includes('://') && url !== label ? `[${label}](${url.replaceAll(' ', '%20')})` : label
}

/** Nothing is escaped, since an escape would become a part of a command. So what Markdown would misread becomes inline code. */
const codeIfMisread = (words: string, before: string): string =>
  words.includes('`') || (/^#+ /.test(words) && before.endsWith('\n')) ? inlineCode(words) : words

/** A cell's paragraphs have a break on both sides. Only those between two lines stay. */
const withoutSpareBreaks = (markdown: string): string =>
  markdown.replace(/^\|.*\|$/gm, (row) =>
    row.replace(/(?:<br> ?)+/g, '<br>').replace(/(?<=\| )<br>|<br>(?= ?\|)/g, ''),
  )

export function htmlToMarkdown(html: string): string {
  const page = fromHtml(withoutXml(html))
  const [title] = byTag(page, 'title')
  markStruck(page)
  // Confluence has the page's own text in #main-content. Elsewhere, that's only where a skip link leads.
  const mains = [...findAll(page, ({ properties }) => properties.id === 'main-content'), ...byTag(page, 'main')]
  const body = mains.find((main) => !/^(?:a|h\d)$/.test(main.tagName) && textOf(main).trim() !== '') ?? page
  labelTabs(body)
  simplify(body)
  const markdown = toMarkdown(toMdast(body), {
    bullet: '-',
    extensions: [gfmTableToMarkdown({ tablePipeAlign: false })],
    handlers: {
      text({ value }, _parent, state, { before }) {
        const words = codeIfMisread(value, before)
        return state.stack.includes('tableCell') ? words.replaceAll('|', '\\|') : words
      },
      link: (node, _parent, state, info) => linkText(state.containerPhrasing(node, info), node.url),
      break: (_node, _parent, state) => (state.stack.includes('tableCell') ? '<br>' : '\n'),
      emphasis: (node, _parent, state, info) => state.containerPhrasing(node, info),
      strong: (node, _parent, state, info) => state.containerPhrasing(node, info),
      delete: (node, _parent, state, info) => struckText(state.containerPhrasing(node, info)),
    },
  })
  return withFrontMatter(title ? { title: oneLine(textOf(title)) } : {}, withoutSpareBreaks(markdown))
}
