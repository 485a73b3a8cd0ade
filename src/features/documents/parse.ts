// Turns a file into a document's title, date, front matter and text. The text is kept whole, but for its secrets and markup that no reader would see.

import { basename } from 'node:path'
import type { Document, FrontMatter, Paragraph } from '../../core/services/documents.ts'
import { decodeText } from '../../lib/format/decode.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { cut, withoutInvisible } from '../../lib/format/text.ts'
import { calendarDay, MONTHS } from '../../values/day.ts'
import { convert } from './convert.ts'
import { withoutDialects } from './dialects.ts'
import { barePath, EMPTY, type Format, formatOf, UnreadableDocument } from './document.ts'
import { fieldNames, maskedFields, splitFrontMatter } from './front-matter.ts'
import { IMAGE_DATA, withoutMarkup } from './markup.ts'
import { headingText, levelOf, parseParagraphs, printParagraphs } from './paragraphs.ts'

/** In bytes and characters. A document is indexed in one go, so its length decides how long that blocks the event loop. */
const LONGEST = { text: 2_000_000, title: 120 }

/** A line that starts with a shell's prompt, and those that continue it. A heading starts with a capital, and stands alone. */
const PROMPTS = /(?:^(?:\$ |# (?!\p{Lu}.*(?:\n\n|$(?![\s\S]))))(?:.*\\\n)*.*(?:\n|$))+/gmu

/** Fences a plain text's lines that start with $ or # as code, unless the text is Markdown under another name. */
const withPromptsFenced = (text: string): string =>
  /^(?:```|#{2,3} )/m.test(text) ? text : text.replace(PROMPTS, (lines) => `\`\`\`\n${lines.trimEnd()}\n\`\`\`\n`)

async function readPage(format: Format, source: string | Uint8Array): Promise<string> {
  if (format === 'pdf' || format === 'docx') return convert({ format, source })
  const text = typeof source === 'string' ? source : decodeText(source)
  if (text === undefined) throw new UnreadableDocument("it isn't text in UTF-8")
  return format === 'html' || format === 'asciidoc' ? convert({ format, source: text }) : text
}

async function paragraphsOf(format: Format, body: string): Promise<Paragraph[]> {
  if (format === 'markdown') return withoutMarkup(parseParagraphs(await withoutDialects(body), 'markdown'))
  if (format === 'rst') return parseParagraphs(await withoutDialects(body, true))
  if (format === 'text') return parseParagraphs(withPromptsFenced(body))
  // A PDF has no headings at all.
  if (format === 'pdf') return parseParagraphs(withPromptsFenced(body).replace(/^(?=#{2,6} |# \p{Lu})/gmu, '    '))
  return parseParagraphs(body, 'converted')
}

/** Some teams keep an incident's summary and cause in the front matter. Settings of the page are shorter than a sentence. */
function longFieldLines(frontMatter: FrontMatter): string[] {
  const others = ['title', 'unread', ...fieldNames('aliases')]
  const fields = Object.entries(frontMatter).filter(
    ([name, value]) => !others.includes(name) && value.split(' ').length > 3,
  )
  return fields.map(([name, value]) => `${name}: ${value}`)
}

/** What follows the label of a line such as "**Date:** 3 March 2022". */
function labelledDate(text: string): string | undefined {
  const labelled = text.matchAll(/^[-*|: ]{0,6}(\w+)[* ]{0,20}[:=|](.*)/gm)
  return labelled.find(([, label]) => label?.toLowerCase() === 'date')?.[2]
}

const DAY_FORMATS = [
  /(?<!\d)(?<y>20\d\d)([-_./]?)(?<m>\d\d)\2(?<d>\d\d)(?!\d)/,
  /\b(?<d>\d\d?)\p{L}{0,2}[ -](?<m>\p{L}{3})\p{L}{0,6},?[ -](?<y>20\d\d)\b/u,
  /\b(?<m>\p{L}{3})\p{L}{0,6}\.?[ -](?<d>\d\d?)\p{L}{0,2},?[ -](?<y>20\d\d)\b/u,
]

/** The ISO day that a text gives with its year. 03/04/2025 isn't read, because it could be in March or in April. */
function dayIn(text: string): string | undefined {
  for (const format of DAY_FORMATS) {
    const { y, m = '', d } = format.exec(text)?.groups ?? {}
    const month = Number(m) || MONTHS.findIndex((name) => name.toLowerCase() === m.toLowerCase()) + 1
    const day = month > 0 && calendarDay(Number(y), month, Number(d))
    if (day) return day.toString()
  }
  return undefined
}

/** The first heading is the title unless it's one of several sections, such as "Summary" before "Timeline". */
function titleIn(paragraphs: readonly Paragraph[]): string | undefined {
  const [first, ...others] = paragraphs.filter(({ kind }) => kind === 'heading')
  if (!first || paragraphs.indexOf(first) > 2) return undefined
  const title = headingText(first)
  const isAboveAll = others.every((other) => levelOf(other) > levelOf(first))
  return isAboveAll || (levelOf(first) === 1 && title.includes(' ')) ? title : undefined
}

function checkLength(text: string): void {
  if (Buffer.byteLength(text) > LONGEST.text) throw new UnreadableDocument('it has over 2 MB of text')
}

/** A file of an unknown format is read as plain text. Throws an UnreadableDocument. */
export async function parseDocument(
  path: string,
  source: string | Uint8Array,
): Promise<Pick<Document, 'title' | 'date' | 'text' | 'frontMatter'>> {
  const format = formatOf(path) ?? 'text'
  const page = await readPage(format, source)
  checkLength(page.replace(IMAGE_DATA, ''))
  const { frontMatter: fields, body } = splitFrontMatter(withoutInvisible(page))
  const frontMatter = maskedFields(fields)
  const paragraphs = await paragraphsOf(format, body)
  const text = maskSecrets([...longFieldLines(frontMatter), printParagraphs(paragraphs)].join('\n\n').trim())
  checkLength(text)
  const whyEmpty = format === 'pdf' ? (frontMatter.unread ?? 'it has no text, so it may be a scan') : EMPTY
  if (text === '') throw new UnreadableDocument(whyEmpty)
  const name = withoutInvisible(basename(barePath(path))).replace(/_|(?<!\d)-|-(?!\d)|\s/g, ' ')
  const title = cut(maskSecrets(frontMatter.title || titleIn(paragraphs) || name), LONGEST.title)
  // The date in front matter is often that of writing, so the title and the name come first.
  const dated = [title, basename(barePath(path)), labelledDate(text.slice(0, 1000)), frontMatter.date, path]
  return { title, date: dated.map((each = '') => dayIn(each)).find(Boolean), text, frontMatter }
}
