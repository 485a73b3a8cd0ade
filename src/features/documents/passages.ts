// Cuts a document into passages of about 1,500 characters, at its headings and between its paragraphs.

import { LRUCache } from 'lru-cache'
import type { Paragraph, Passage } from '../../core/services/documents.ts'
import { cut } from '../../lib/format/text.ts'
import { termsOf } from '../../lib/search/terms.ts'
import { headingText, parseParagraphs, printParagraphs } from './paragraphs.ts'
import { identifierTerms } from './query.ts'

/** In characters. Code is never cut, so that nobody copies half of a command. */
const LENGTH = { passage: 1500, section: 500, prose: 700 }

/** Where prose is best cut: after a sentence or before an item of a list, else after a line, a word, or before inline code. */
const BREAKS = [/(?<=\D[.!?])\s|\n(?= *(?:[-*+|]|\d+\.) )/g, /\n/g, / /g, / (?=`)/g]

/** The start of a text, up to the best break within `most` characters. */
function openingOf(text: string, most: number): string {
  if (text.length <= most) return text
  const start = text.slice(0, most)
  const isOutsideCode = (end: number): boolean => start.slice(0, end).split('`').length % 2 === 1
  const ends = BREAKS.map((pattern) => [...start.matchAll(pattern)].at(-1)?.index ?? -1)
  const end = ends.find((each) => each > 0 && isOutsideCode(each))
  return end === undefined ? cut(text.slice(0, 2 * most), most) || start : start.slice(0, end + 1)
}

/** Splits long prose, such as a timeline or a page of a PDF. */
export function splitProse(paragraph: Paragraph, most: number): Paragraph[] {
  if (paragraph.kind === 'code') return [paragraph]
  const pieces: Paragraph[] = []
  for (let rest = paragraph.text; rest !== '';) {
    const opening = openingOf(rest, most)
    pieces.push({ kind: paragraph.kind, text: opening.trimEnd().replace(/^ (?! )/, '') })
    rest = rest.slice(opening.length)
  }
  return pieces.filter(({ text }) => text !== '')
}

function startsPassage(next: Paragraph, previous: Paragraph | undefined, length: number): boolean {
  if (!previous || length > 2 * LENGTH.passage) return true
  if (previous.kind === 'heading') return false
  if (next.kind === 'heading') return length >= LENGTH.section
  // Code stays with the sentence that introduces it.
  const isIntroduced = next.kind === 'code' && previous.kind === 'prose'
  return !isIntroduced && length + next.text.length > LENGTH.passage
}

/** The length of a text without its spaces, which is the same however it's cut. */
export const weightOf = (text: string): number => text.replace(/\s+/g, '').length

/** A text's terms with a space on both sides of each, as in " disk full ", so that `includes` finds a whole one. */
export const termLine = (text: string): string => ` ${[...termsOf(text), ...identifierTerms(text)].join(' ')} `

/** Many postmortems have a label in place of a heading, as in "**Root cause**: …". */
const LABEL = /^[-* ]{0,6}(\p{L}+(?: \p{L}+)?)\*{0,2}:(?![* ]*\d)/u

export function headingsIn(paragraphs: readonly Paragraph[]): string[] {
  return paragraphs.flatMap((paragraph) => {
    if (paragraph.kind === 'code') return []
    return paragraph.kind === 'heading' ? headingText(paragraph) : (LABEL.exec(paragraph.text)?.[1] ?? [])
  })
}

function splitPassages(markdown: string): Passage[] {
  const groups: { heading: string; offset: number; paragraphs: Paragraph[] }[] = []
  let heading = ''
  let length = 0
  let offset = 0
  for (const paragraph of parseParagraphs(markdown).flatMap((each) => splitProse(each, LENGTH.prose))) {
    if (paragraph.kind === 'heading') heading = headingText(paragraph)
    if (startsPassage(paragraph, groups.at(-1)?.paragraphs.at(-1), length)) {
      groups.push({ heading, offset, paragraphs: [] })
      length = 0
    }
    groups.at(-1)?.paragraphs.push(paragraph)
    length += paragraph.text.length + 2
    offset += weightOf(paragraph.text)
  }
  return groups.map((group, at) => {
    const text = printParagraphs(group.paragraphs)
    const headings = [group.heading, ...headingsIn(group.paragraphs)]
    const end = groups[at + 1]?.offset ?? offset
    return { ...group, end, number: at + 1, text, terms: termLine(text), headingTerms: termLine(headings.join('\n')) }
  })
}

const cache = new LRUCache<string, readonly Passage[]>({
  maxSize: 3_000_000,
  sizeCalculation: (_, markdown) => markdown.length + 200,
  memoMethod: splitPassages,
})

export const passagesOf = (markdown: string): readonly Passage[] => cache.memo(markdown)
