// Parses a Markdown file into front matter and sections, with line numbers.
//
// The subset of Markdown is strict on purpose: what a renderer can't show the same way everywhere is an error here, not a
// surprise in a chat.

import type { Nodes, PhrasingContent, RootContent } from 'mdast'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { frontmatterFromMarkdown } from 'mdast-util-frontmatter'
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table'
import { frontmatter } from 'micromark-extension-frontmatter'
import { gfmTable } from 'micromark-extension-gfm-table'
import { bold, code, link, plain, type Span, type Text } from '../../../core/reply.ts'
import { unmarkedText } from './entry.ts'
import type { ReportFault } from './faults.ts'
import { parseYaml, type Yaml } from './yaml.ts'

export interface Section {
  readonly name: string
  /** How many number signs it is headed with. */
  readonly depth: number
  readonly line: number
  readonly nodes: readonly RootContent[]
}

export interface MarkdownFile {
  readonly hasFront: boolean
  readonly front: Yaml
  /** What stands before the first section. */
  readonly lead: readonly RootContent[]
  readonly sections: readonly Section[]
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1

/** Empty lines above the front matter, which some editors leave, are moved behind it, so that all others keep their numbers. */
const EMPTY_ABOVE = /^((?:[^\S\n]*\n)+)(---[^\S\n]*\n[\s\S]*?\n---[^\S\n]*\n)/

/** Splits a file into front matter and `## ` sections. Slips that leave it readable go to `reportStyle`, which a team's reader ignores. */
export function parsePage(source: string, report: ReportFault, reportStyle = report): MarkdownFile {
  const above = (EMPTY_ABOVE.exec(source)?.[1] ?? '').split('\n').length - 1
  const tree = fromMarkdown(source.replace(EMPTY_ABOVE, '$2$1'), {
    // Looking for tables reads every line twice, and most files have none.
    extensions: [frontmatter(['yaml']), ...(source.includes('|') ? [gfmTable()] : [])],
    mdastExtensions: [frontmatterFromMarkdown(['yaml']), gfmTableFromMarkdown()],
  })
  const [first, ...rest] = tree.children
  const hasFront = first?.type === 'yaml'
  if (!hasFront) reportStyle(1, 'no front matter: a file begins with ---, its keys, and ---')
  // It begins on the line after the dashes.
  const reportInFront: ReportFault = (line, problem) => report(line, `front matter: ${problem}`)
  const front = parseYaml(hasFront ? first.value : '', reportInFront, 1 + above)
  const lead: RootContent[] = []
  const sections: { name: string; depth: number; line: number; nodes: RootContent[] }[] = []
  for (const node of hasFront ? rest : tree.children) {
    if (node.type === 'heading') {
      if (node.depth !== 2) reportStyle(lineOf(node), 'a section is headed with two number signs: ## Name')
      const name = node.children.map(textOf).join('')
      sections.push({ name, depth: node.depth, line: lineOf(node), nodes: [] })
      continue
    }
    const current = sections.at(-1)
    if (current) current.nodes.push(node)
    else {
      lead.push(node)
      reportStyle(lineOf(node), 'text before the first section: begin with ## and its name')
    }
  }
  return { hasFront, front, lead, sections }
}

/** The characters a node shows. */
export function textOf(node: Nodes): string {
  if ('value' in node) return node.value
  if ('children' in node) return (node.children as Nodes[]).map(textOf).join('')
  return ''
}

/** Turns Markdown text into spans. A link to an entry becomes bold text and is passed to `onEntry`. Harmless slips go to `reportStyle`. */
export function toSpans(
  nodes: readonly PhrasingContent[],
  report: ReportFault,
  onEntry: (id: string, line: number) => void,
  reportStyle = report,
): Text {
  const parts: Span[] = []
  for (const node of nodes) {
    const line = lineOf(node)
    switch (node.type) {
      case 'text':
        parts.push(plain(node.value.replace(/\s*\n\s*/g, ' ')))
        break
      case 'strong':
        if (node.children.some((child) => child.type !== 'text')) reportStyle(line, 'bold text holds plain text only')
        parts.push(bold(node.children.map(textOf).join('')))
        break
      case 'inlineCode':
        parts.push(code(node.value))
        break
      case 'link': {
        const shown = node.children.map(textOf).join('')
        if (/^https?:\/\//.test(node.url)) parts.push(link(shown, node.url))
        else {
          if (!/^[a-z0-9-]+$/.test(node.url))
            report(line, `a link goes to an entry by its id, or to the web: not to "${node.url}"`)
          else onEntry(node.url, line)
          parts.push(bold(shown))
        }
        break
      }
      default:
        parts.push(...unsupportedText(node, report, reportStyle))
    }
  }
  return mergePlain(parts)
}

/** Reports what a chat can't show, such as an image or emphasis, and returns whatever text it has. */
function unsupportedText(node: PhrasingContent, report: ReportFault, reportStyle: ReportFault): Text {
  const words = readableText(node)
  // Dropping a formatting tag loses nothing, because the text between the tags stays.
  const isLost = words === '' && node.type !== 'html'
  const problem = `${NAMES[node.type] ?? node.type} isn't supported. Use plain text, **bold**, \`code\` or links`
  if (isLost) report(lineOf(node), problem)
  else reportStyle(lineOf(node), problem)
  return words === '' ? [] : [plain(words)]
}

/**
 * The text to keep of a node that a chat can't show: a space for a line break, the words inside emphasis, and nothing for a formatting
 * tag.
 */
function readableText(node: PhrasingContent): string {
  if (node.type === 'break' || /^<br\b/i.test(textOf(node))) return ' '
  const isText = 'children' in node || (node.type === 'html' && !FORMATTING.test(node.value))
  return isText ? textOf(node) : ''
}

/** Any other tag is a placeholder that people mean literally: "drain <region>". */
const FORMATTING = /^<(?:!--|\/?(?:[abiups]|em|strong|span|code|kbd|su[bp]|small|mark|font)[\s/>])/i

const NAMES: Record<string, string> = {
  emphasis: 'emphasis with single stars',
  break: 'a hard line break',
  html: 'HTML',
  image: 'an image',
  imageReference: 'an image',
  linkReference: 'a link by reference',
}

/** Joins neighbouring spans of plain text. */
function mergePlain(spans: readonly Span[]): Span[] {
  const parts: Span[] = []
  for (const span of spans) {
    const last = parts.at(-1)
    if (last?.kind === 'plain' && span.kind === 'plain') parts[parts.length - 1] = plain(last.text + span.text)
    else parts.push(span)
  }
  return parts
}

/** Length as shown, without markup. */
export const shownLength = (text: Text): number => [...unmarkedText(text)].length
