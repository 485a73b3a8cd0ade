// Renders a reply as Markdown, for the **Copy** button.

import { type Renderer, type Reply, renderBlock, renderSpan, type SpanRenderer, type Text } from '../reply.ts'
import { linesOf } from './layout.ts'
import { plainTime } from './plain-text.ts'

/** What begins a heading, an item, a rule or an underline at the start of a line. */
const OPENING = /^([ \t]*)(?=#{1,6}(?:\s|$)|[-+](?:\s|$)|-[- \t]*$|=+[ \t]*$)/gm

/** "~40%" can't end a strikethrough, and ">" only quotes at the start of a line, so a file doesn't need their backslashes. */
const SIGNS = /[\\`*_[\]<|]|(?<=[^ (\n])~|~(?!\d)|>(?<=^[ \t]*>)|&(?=#?\w+;)/gm

/** Escapes a text so that Markdown shows it as it is: "*a*" gives "\*a\*". */
export const literal = (text: string): string =>
  text
    .replace(SIGNS, '\\$&')
    .replace(OPENING, '$1\\')
    .replace(/^(\s*\d+)(?=[.)](?:\s|$))/gm, '$1\\')

/** More backticks than stand together anywhere in the text, so that it can't end its own code. */
const fenceFor = (text: string, least: number): string =>
  '`'.repeat(Math.max(least, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length + 1)))

function fencedCode(text: string): string {
  const fence = fenceFor(text, 3)
  return `${fence}\n${text}\n${fence}`
}

function inCode(text: string): string {
  const fence = fenceFor(text, 1)
  return text.includes('`') ? `${fence} ${text} ${fence}` : `${fence}${text}${fence}`
}

const span: SpanRenderer<string> = {
  plain: ({ text }) => literal(text),
  bold: ({ text }) => `**${literal(text)}**`,
  code: ({ text }) => inCode(text),
  link({ text, url }) {
    if (text === url && !/[\s<>|]/.test(url)) return `<${url}>`
    const escaped = url.replace(/[()\s]/g, (sign) => `%${sign.charCodeAt(0).toString(16).padStart(2, '0')}`)
    return `[${literal(text)}](${escaped})`
  },
  time: ({ at }) => plainTime(at),
  person: ({ name }) => literal(name),
}

/** Renders running text. It drops the blanks before a line, since four of them would make code of it. */
const inline = (text: Text): string =>
  text
    // An exclamation mark before a link would make an image of it, which is fetched by whoever opens the document.
    .map((each, at) => renderSpan(span, each).replace(/!$/, text[at + 1]?.kind === 'link' ? '\\!' : '!'))
    .join('')
    .replace(/^[ \t]+/gm, '')
const row = (cells: readonly string[]): string => `| ${cells.map((cell) => cell.replaceAll('\n', ' ')).join(' | ')} |`

const block: Renderer<string> = {
  heading: ({ text }) => `## ${literal(text)}`,
  text: ({ text }) => inline(text),
  divider: () => '---',
  list: (list) =>
    linesOf(list)
      .map((item, index) => `${list.ordered ? `${index + 1}.` : '-'} ${inline(item)}`)
      .join('\n'),
  facts: ({ facts }) => facts.map(({ label, value }) => `- **${literal(label)}:** ${inline(value)}`).join('\n'),
  table: ({ head, rows }) =>
    [row(head.map(literal)), row(head.map(() => '---')), ...rows.map((cells) => row(cells.map(inline)))].join('\n'),
  formula: ({ text }) => fencedCode(text),
  figure: ({ text, alt }) => `${fencedCode(text)}\n\n${literal(alt)}`,
  code: ({ text }) => fencedCode(text),
  file: ({ text }) => fencedCode(text),
  picture: ({ alt }) => literal(alt),
  chart: ({ alt }) => literal(alt),
  buttons: () => '',
  form: ({ about }) => literal(about),
}

export function markdownReply(reply: Pick<Reply, 'blocks'>): string {
  return reply.blocks
    .map((each) => renderBlock(block, each))
    .filter(Boolean)
    .join('\n\n')
}
