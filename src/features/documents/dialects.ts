// Rewrites the dialects of Markdown, and reStructuredText's directives, as plain Markdown. A box keeps its label, and a tab becomes a heading.

import { capitalized } from '../../lib/format/text.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { convert } from './convert.ts'
import { includedText } from './markup.ts'
import { BOX_KINDS, closesFence, FENCE, indentOf, LIST_ITEM, outdent, TAB_HEADING } from './paragraphs.ts'

const KINDS = {
  /** Their argument says which kind they are. */
  generic: wordSet('admonition alert callout hint aside notice banner panel box todo seealso'),
  tab: wordSet('tab tabitem tab-item group-tab code-tab'),
  titled: wordSet('details dropdown accordion expand step card collapse'),
  code: wordSet('code-block code-cell sourcecode highlight codeblock'),
  hidden: wordSet('comment toctree image mermaid raw contents index meta'),
  included: wordSet('include include_relative literalinclude partial readfile'),
}

/** Each finds a box's name and the rest of its line. A box of the first three ends with its indentation. */
const OPENINGS = {
  mkdocs: /^(?:!!!|\?\?\?)\+? *(?<name>[\w-]+)(?<rest>.*)/,
  mkdocsTab: /^===[+!]? (?<rest>".*")$/,
  rst: /^\.\. (?:(?<name>[\w-]+)::)?(?<rest>.*)/,
  colons: /^:{3,} *\{?\.?(?<name>[\w-]+)\}?(?<rest>.*)/,
  myst: /^(?<fence>`{3,})\{(?<name>[\w-]+)\}(?<rest>.*)/,
  liquid: /^\{%-? *(?<name>\w+)(?<rest>[^{}]*?)-?%\}$/,
  hugo: /^\{\{[<%] *(?<name>[\w-]+)(?<rest>[^{}]*)[>%]\}\}$/,
  erb: /^<%= *(?<name>\w+)(?<rest>.*)%>$/,
  component: /^<(?<name>[A-Z][a-z]\w*)(?<rest>[^<>]*)>$/,
  github: /^> ?\[!(?<name>\w+)\][+-]?(?<rest>.*)/,
}
type Syntax = keyof typeof OPENINGS
const INDENTED: readonly Syntax[] = ['mkdocs', 'mkdocsTab', 'rst']
const ONE_LINE: readonly Syntax[] = ['erb', 'github']
const CLOSING = /^(?::{3,}|\{%-? *(\w+) *-?%\}|\{\{[<%] *\/([\w-]+) *[>%]\}\}|<\/([A-Z]\w+)>)$/
const MAY_BE_MARKUP = /^[\s>]*(?:[:!?=<{[]|\.\. |-{2}8)|```|~~~/
const MOST_DEPTH = 20

interface Box {
  readonly name: string
  readonly syntax: Syntax
  readonly shows: 'label' | 'text' | 'code' | 'nothing'
  /** The indentation of its opening, and how much further its body is indented. */
  readonly indent: number
  extra?: number
  readonly fence: string | undefined
  /** No line of its body has come yet, so options may. */
  awaitsBody: boolean
}

const TITLE_ATTRIBUTES = ['title', 'label', 'name', 'header', 'tabname', 'summary', 'value']

/** Reads what follows a box's name, such as `type="warning" title="Data loss"`. */
function parseArguments(rest: string): { title: string; kind: string | undefined } {
  const pairs = [...rest.matchAll(/([\w-]{1,30})=\{?(?:"([^"]*)"|'([^']*)')/g)]
  const attributes = new Map(
    pairs.map(([, name = '', double, single]) => [name.toLowerCase(), double ?? single ?? '']),
  )
  const bare = /^[\s(]*(["'])(.*)\1/.exec(rest)?.[2] ?? rest.replace(/\{[^{}]*\}|^[^{]*\}$|^\[|\]$/g, '').trim()
  const title = pairs.length > 0 ? TITLE_ATTRIBUTES.map((name) => attributes.get(name)).find(Boolean) : bare
  const named = [...attributes.values(), bare]
    .map((value) => value.toLowerCase())
    .find((value) => BOX_KINDS.has(value))
  return { title: title?.toLowerCase() === named ? '' : (title ?? ''), kind: named }
}

/** What a box shows, and the lines that take the place of its opening. Undefined if it's no box at all. */
function openBox(syntax: Syntax, name: string, rest: string): (Pick<Box, 'shows'> & { lines: string[] }) | undefined {
  const { title, kind } = parseArguments(rest)
  const ownKind = name.split(/[-_]/).find((part) => BOX_KINDS.has(part))
  if (KINDS.tab.has(name)) return { shows: 'text', lines: ['', `${TAB_HEADING} ${title || 'Tab'}`, ''] }
  if (KINDS.included.has(name)) return { shows: 'nothing', lines: ['', includedText(title), ''] }
  if (ownKind || KINDS.generic.has(name) || syntax === 'mkdocs' || syntax === 'github') {
    const label = capitalized((KINDS.generic.has(name) ? kind : ownKind) ?? 'note')
    return { shows: 'label', lines: ['', `**${label}:** ${title}`.trimEnd()] }
  }
  if (KINDS.titled.has(name)) return { shows: 'text', lines: title ? ['', `**${title}**`, ''] : [] }
  // Sphinx's "highlight" only sets a language, and has no body.
  if (KINDS.code.has(name) || (name === 'code' && ['rst', 'myst'].includes(syntax)))
    return { shows: 'code', lines: [CODE_FENCE] }
  const isHidden = syntax === 'liquid' ? name === 'comment' : KINDS.hidden.has(name) || name === ''
  if (isHidden && syntax !== 'component' && syntax !== 'hugo') return { shows: 'nothing', lines: [] }
  // Quarto runs a block such as ```{python}, and other tags are only markup.
  return syntax === 'rst' || syntax === 'colons' ? { shows: 'text', lines: [''] } : undefined
}

/** Longer than any fence inside it. */
const CODE_FENCE = '`'.repeat(8)

/** An include only stands for a file, and some boxes take one line, so nothing closes those. */
const hasBody = ({ syntax, name }: Box): boolean =>
  !ONE_LINE.includes(syntax) && !(KINDS.included.has(name) && ['liquid', 'hugo', 'component'].includes(syntax))

function closesBox(box: Box, line: string): boolean {
  if (box.fence) return closesFence(line, box.fence)
  const closing = CLOSING.exec(line)
  const name = closing?.slice(1).find(Boolean)?.toLowerCase()
  if (!name) return closing !== null && box.syntax === 'colons'
  return name === (box.syntax === 'liquid' ? `end${box.name}` : box.name)
}

/** Blocks of HTML by how they start and end. A comment may hide steps that nobody should take any more. */
const HTML_BLOCKS = [
  { start: '<!--', end: '-->', isShown: false },
  { start: '{/*', end: '*/}', isShown: false },
  { start: '<style', end: '</style>', isShown: false },
  { start: '<script', end: '</script>', isShown: false },
  { start: '<table', end: '</table>', isShown: true },
  { start: '<pre', end: '</pre>', isShown: true },
]
const MOST_CONVERTED = 200

/** The block of HTML that starts at this line, and what follows it on its last line. */
function htmlBlockAt(lines: readonly string[], at: number, missingEnds: Set<string>) {
  const line = lines[at]?.trimStart() ?? ''
  const block = HTML_BLOCKS.find(({ start }) => line.startsWith(start) && !/^<\w+-/.test(line))
  if (!block || missingEnds.has(block.end)) return undefined
  let last = at
  while (last < lines.length && !lines[last]?.includes(block.end)) last++
  const lastLine = lines[last]
  if (lastLine === undefined) return void missingEnds.add(block.end)
  const after = lastLine.slice(lastLine.indexOf(block.end) + block.end.length)
  return { html: block.isShown ? lines.slice(at, last + 1).join('\n') : undefined, last, after }
}

/** Rewrites a page line by line. For example, "!!! warning" over an indented text becomes "**Warning:**" over that text. */
export async function withoutDialects(source: string, isRst = false): Promise<string> {
  const lines = source.split('\n')
  const out: string[] = []
  const boxes: Box[] = []
  const missingEnds = new Set<string>()
  let fence: { marks: string; indent: number } | undefined
  let converted = 0
  let codeColumn = 4

  function closeBox(): void {
    const box = boxes.pop()
    if (box?.shows === 'code') out.push(' '.repeat(box.indent) + CODE_FENCE)
    out.push('')
  }

  /** Takes off the indentation of the boxes that a line is in, and closes those that it has left. */
  function withinBoxes(indented: string): string {
    if (indented.trim() === '') return indented
    let line = indented
    for (const [depth, box] of boxes.entries()) {
      const isIndented = INDENTED.includes(box.syntax)
      if (isIndented && !fence && indentOf(line) <= box.indent) {
        while (boxes.length > depth) closeBox()
        break
      }
      // The first line of a box's body sets how much indentation comes off all of its lines.
      if (box.shows !== 'code' || isIndented) box.extra ??= Math.max(0, indentOf(line) - box.indent)
      line = outdent(line, box.extra ?? 0)
    }
    return line
  }

  function tryOpeningBox(line: string): boolean {
    for (const [syntax, pattern] of Object.entries(OPENINGS) as [Syntax, RegExp][]) {
      const groups = (syntax === 'rst') === isRst && line.length < 1000 && pattern.exec(line.trim())?.groups
      if (!groups) continue
      const name = syntax === 'mkdocsTab' ? 'tab' : (groups.name?.toLowerCase() ?? '')
      const opened = openBox(syntax, name, groups.rest ?? '')
      if (!opened) return false
      const box = { name, syntax, shows: opened.shows, indent: indentOf(line), fence: groups.fence, awaitsBody: true }
      out.push(...opened.lines.map((each) => (/^#|^$/.test(each) ? each : ' '.repeat(box.indent) + each)))
      if (hasBody(box) && !line.endsWith('/>') && boxes.length < MOST_DEPTH) boxes.push(box)
      return true
    }
    return false
  }

  /** Handles a line as an option, the end or the body of the open box. Returns false if it's to be read like any other. */
  function consumeInBox(box: Box, line: string, next = ''): boolean {
    const trimmed = line.trim()
    const isFirstLine = box.awaitsBody
    // Options such as ":class: tip" and blank lines before the body are dropped.
    if (isFirstLine && (/^:[\w-]+:/.test(trimmed) || trimmed === '')) return true
    box.awaitsBody = false
    const isLabelled = box.shows === 'label'
    if (closesBox(box, trimmed)) closeBox()
    else if (box.shows === 'code') out.push(line)
    // Quarto gives a box its title by a heading.
    else if (isLabelled && isFirstLine && trimmed.startsWith('#')) out.push(line.replace(/#+ */, ''))
    // A box's prose stays one paragraph, so that all of a warning is shown with its label.
    else if (isLabelled && trimmed === '' && indentOf(next) <= box.indent + (box.extra ?? 0)) out.push('>')
    else return box.shows === 'nothing'
    return true
  }

  function rewriteMarkup(line: string): void {
    if (/^\s*--8<--/.test(line)) out.push(includedText(line.split('"')[1] ?? ''))
    else if (!tryOpeningBox(line) && !/^\s*:{3,}/.test(line)) {
      const [, prefix = '', marks] = FENCE.exec(line) ?? []
      if (marks && !isRst) fence = { marks, indent: prefix.length }
      out.push(line)
    }
  }

  /** Under a list's item or a tag, a line may be indented without being code. */
  function isIndentedCode(line: string): boolean {
    if (line === '' || isRst || boxes.length > 0) return false
    if (indentOf(line) >= codeColumn) return true
    const item = LIST_ITEM.exec(line)?.[0]
    if (/^[<{]/.test(line)) codeColumn = Infinity
    else if (item || /^\S/.test(line)) codeColumn = 4 + (item?.length ?? 0)
    return false
  }

  /** Writes out or drops a line that can't be markup. Returns true, and does nothing, for one that may be. */
  function consumeUnlessMarkup(line: string, next: string | undefined): boolean {
    const box = boxes.at(-1)
    if (!fence && box && consumeInBox(box, line, next)) return false
    if (!fence && !isIndentedCode(line) && MAY_BE_MARKUP.test(line)) return true
    if (fence && closesFence(line, fence.marks, fence.indent)) fence = undefined
    out.push(line)
    return false
  }

  for (let at = 0; at < lines.length; at++) {
    const line = boxes.length > 0 ? withinBoxes(lines[at] as string) : (lines[at] as string)
    if (!consumeUnlessMarkup(line, lines[at + 1])) continue
    const block = isRst ? undefined : htmlBlockAt(lines, at, missingEnds)
    // Once `MOST_CONVERTED` blocks of HTML have been converted, further ones are read line by line.
    if (!block || (block.html && ++converted > MOST_CONVERTED)) {
      rewriteMarkup(line)
      continue
    }
    if (block.html) out.push('', await convert({ format: 'html', source: block.html }))
    else if (block.after.trim() !== '') out.push(block.after.trim())
    at = block.last
  }
  while (boxes.length > 0) closeBox()
  return out.join('\n')
}
