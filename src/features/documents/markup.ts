// Takes the markup that no reader sees out of Markdown's prose: HTML tags, template tags, images and the definitions of links.

import type { Paragraph } from '../../core/services/documents.ts'
import { struckText } from '../../lib/format/text.ts'
import { isTableRule, splitAtCode } from './paragraphs.ts'

/** Google Docs puts whole images into the text. */
export const IMAGE_DATA = /;base64,[\w+/=]+/g

const DEFINITION = /^ {0,3}\[([^[\]^][^[\]]{0,200})\]:[ \t]+<?([^\s>]+)>?(?:[ \t]+["'(].*)?[ \t]*$/gm

const LONGEST_ADDRESS = 2000

const UNSEEN = Object.values({
  templateTag: /<%[^<]{0,500}?%>|\{%[^{]{0,500}?%\}|\{\{[<%][^{]{0,500}?[>%]\}\}/g,
  comment: /<!--[^<]{0,2000}?-->/g,
  imageData: IMAGE_DATA,
  image: /!\[[^[\]]{0,300}\][([][^()[\]]{0,500}[)\]](?:\{[^{}]{0,200}\})?/g,
  anchor: /^\([\w/-]+\)=$| \{#[^{}]{1,200}\}$|\{: [^{}]{1,200}\}/gm,
  role: /\{\w{1,20}\}$/g,
})

/** An escape stays if the sign would be markup without it. */
const NEEDLESS_ESCAPE = /(\\\\)|\\([-.!+=<>()~]|(?<=[^\n]\\)#|(?<=[a-z\d]\\)_(?=[a-z\d]))/gi

const TAG = /(?<!\\)<(\/?)([a-z][a-z\d]{0,20})((?:\s[^<>]{0,1000})?\/?)>/gi
const HTML_TAGS = new Set(
  `a abbr aside b blockquote center code dd del details div dl dt em figcaption figure font h1 h2 h3 h4 h5 h6 i iframe ins kbd li mark ol p
  s samp section small span strike strong sub summary sup table tbody td th thead tr tt u ul video`.split(/\s+/),
)
const VOID_TAGS = ['br', 'hr', 'img', 'wbr']
const LINE_TAGS = ['br', 'p', 'li', 'div', 'tr', 'summary', 'dt', 'dd']
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', nbsp: ' ' }

const decodeEntities = (html: string): string =>
  html.replace(/&(#?)(\w{1,6});/g, (whole, sign, name) =>
    sign && Number(name) > 31 ? String.fromCharCode(Number(name)) : (ENTITIES[name] ?? whole),
  )

/** It may hold line breaks. A link may hold code, so it takes two passes. */
const INNERMOST_ELEMENT = /<([a-z]{1,6})((?: [^<>]{0,1000})?)>((?:[^<]|<br ?\/?>){0,1000})<\/\1>/g

/** Rewrites a link, a superscript or code, so that <code>ls</code> becomes `ls`. Any other element stays. */
function elementToMarkdown(whole: string, name: string, attributes: string, inner: string): string {
  const url = attributes.split(' href=')[1]?.split(/["'\s]/)[1]
  if (name === 'a' && url) return `[${inner}](${decodeEntities(url)})`
  if (name === 'sup') return raisedText(inner)
  if (!['code', 'tt', 'samp'].includes(name)) return whole
  return inner
    .split(/<br ?\/?>/)
    .map((line) => inlineCode(decodeEntities(line)))
    .join('<br>')
}

/** Whether an element is struck out, by its tag or by its `marks`, which are its style and classes. */
export const isStruck = (tag: string, marks: string): boolean =>
  ['del', 's', 'strike'].includes(tag) || marks.toLowerCase().includes('line-through')

/** Marks what is struck out, which may hold code and other elements. Code outside it is skipped by the same pattern. */
const withStruckMarked = (prose: string): string =>
  prose.replace(
    /``[^\n]{1,1000}?``|`[^`]{1,1000}`|~~(?=\S)((?:`[^`]{1,1000}`|[^~`]){1,1000})~~|<(\w{1,6})((?: [^<>]{0,1000})?)>(.{1,1000}?)<\/\2>/gs,
    (whole, words?: string, tag?: string, attributes = '', inner = '') => {
      if (!tag) return words ? struckText(words) : whole
      return isStruck(tag, attributes)
        ? struckText(inner)
        : `<${tag}${attributes}>${withStruckMarked(inner)}</${tag}>`
    },
  )

/** A superscript, so that 10⁶ doesn't become 106. An ordinal's ending, a sign and a footnote's "[1]" need no mark. */
export function raisedText(words: string): string {
  if (/^(?:st|nd|rd|th|\W*|\[.*)$/.test(words)) return words
  return /^[-−]?[\w.]+$/.test(words) ? `^${words}` : `^(${words})`
}

export const includedText = (file: string): string =>
  `(A part of this page is in another file${file && `: ${file.split(' ')[0]}`}.)`

export const inlineCode = (words: string): string => (words.includes('`') ? `\`\` ${words} \`\`` : `\`${words}\``)

/** What the prose of one page needs to know of the rest. */
interface Page {
  readonly links: ReadonlyMap<string, string>
  /** A tag that is never closed is a placeholder, as in "DROP TABLE <table>". */
  readonly closedTags: ReadonlySet<string>
}

const labelKey = (label: string): string => label.toLowerCase().replace(/\s+/g, ' ')

function withoutTags(prose: string, isTable: boolean, { closedTags }: Page): string {
  return prose.replace(TAG, (whole, slash: string, name: string, attributes: string) => {
    const isComponent = /^[A-Z][a-z]/.test(name)
    const tag = name.toLowerCase()
    const isClosed = closedTags.has(name) || attributes.endsWith('/')
    // A tag that's never closed, such as <host>, is a placeholder and stays in the text.
    const isMarkup = VOID_TAGS.includes(tag) || (isClosed && (isComponent || HTML_TAGS.has(tag)))
    if (!isMarkup) return whole
    if (LINE_TAGS.includes(tag) && (tag === 'br' || slash)) return isTable ? '<br>' : '  \n'
    return isComponent && !slash && BOXES.includes(tag) ? `**${name}:** ` : ''
  })
}

const BOXES = ['warning', 'danger', 'caution', 'note', 'tip']

function cleanProse(source: string, page: Page): string {
  const isTable = source.split('\n').some(isTableRule)
  const outsideCode = (prose: string, change: (part: string) => string): string =>
    splitAtCode(prose)
      .map((part, at) => (at % 2 === 1 ? part : change(part)))
      .join('')
  const converted = outsideCode(withStruckMarked(source.replace(DEFINITION, '')), (part) =>
    UNSEEN.reduce((rest, markup) => rest.replace(markup, ''), part)
      .replace(INNERMOST_ELEMENT, elementToMarkdown)
      .replace(INNERMOST_ELEMENT, elementToMarkdown),
  )
  const cleaned = outsideCode(converted, (part) =>
    withoutTags(part, isTable, page)
      .replace(/ {2}\n\n/g, '  \n')
      .replace(NEEDLESS_ESCAPE, '$1$2'),
  )
  return page.links.size === 0 ? cleaned : withLinksInline(cleaned, page)
}

/** Turns "[label][key]" into "[label](address)". A label may hold code, so code is skipped by the same pattern. */
function withLinksInline(prose: string, page: Page): string {
  return prose.replace(
    /`[^`]{1,1000}`|\[([^[\]]{1,300})\](?:\[([^[\]]{0,200})\])?(?!\()/g,
    (whole, label?: string, key?: string) => {
      const url = label && page.links.get(labelKey(key || label))
      return url && url.length < LONGEST_ADDRESS ? `[${label}](${url})` : whole
    },
  )
}

const isMdxImport = (prose: string): boolean =>
  prose.startsWith('import ') && / (["'])[\w@./-]{1,200}\1;?$/.test(prose)

const MAY_HAVE_MARKUP = /[<{[\\~]|\)=/

export function withoutMarkup(paragraphs: readonly Paragraph[]): Paragraph[] {
  const marked = new Set(paragraphs.filter(({ kind, text }) => kind !== 'code' && MAY_HAVE_MARKUP.test(text)))
  const prose = [...marked].map(({ text }) => text).join('\n')
  const page: Page = {
    links: new Map([...prose.matchAll(DEFINITION)].map(([, label = '', url = '']) => [labelKey(label), url])),
    closedTags: new Set([...prose.matchAll(/<\/(\w+)>/g)].map(([, name = '']) => name)),
  }
  return paragraphs.flatMap((paragraph) => {
    if (paragraph.kind === 'code') return paragraph
    if (isMdxImport(paragraph.text)) return []
    const text = marked.has(paragraph) ? cleanProse(paragraph.text, page).replace(/^\s*\n/, '') : paragraph.text
    return /^[#>\s]*(?:\{\{[^{}]*\}\})?$/.test(text) ? [] : { kind: paragraph.kind, text: text.trimEnd() }
  })
}
