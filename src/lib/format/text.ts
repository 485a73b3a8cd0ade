// Cleans, cuts and measures text, and writes it as CSV. Nothing here escapes for a platform: the renderers do that.

import { stripVTControlCharacters } from 'node:util'

/** The longest input, in UTF-16 units. */
export const LONGEST_TEXT = 4000
/** The same for a paste of several lines, so that a timeline of 100 lines fits. */
export const LONGEST_PASTE = 12_000

/** What a terminal's output has. Node's own pattern for these takes minutes on a file full of escapes. */
export const COLOUR_CODE = /\u001b\[[\d;?]{0,40}[A-Za-z]/g
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/g
/** Marks of direction, joiners of nothing, fillers, blanks that are letters to Unicode, and tags: they hide words or part them. */
const INVISIBLE =
  /[\u00ad\u061c\u115f\u1160\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\u2800\u3164\ufeff\uffa0\ufff9-\ufffb\u{e0000}-\u{e007f}]|\u034f|\p{Cs}/gu

/** Normalises to NFC, straightens quotes, turns every space into a plain one, and drops what can't be seen. */
export function clean(text: string): string {
  if (!/[^ -~]/.test(text)) return text
  return (
    text
      .replace(COLOUR_CODE, '')
      // First: what can't be seen also keeps letters from being put together.
      .replace(INVISIBLE, '')
      .normalize('NFC')
      .replace(/\r\n?/g, '\n')
      .replace(CONTROL, ' ')
      .replace(/[\u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/g, ' ')
      .replace(/[\u2018\u2019\u201a\u02bc]/g, "'")
      .replace(/[\u201c\u201d\u201e\u00ab\u00bb]/g, '"')
  )
}

/** Like `clean`, for a text that is quoted letter for letter. It keeps the quotes as they are, and drops what could pass for a mention. */
export const withoutInvisible = (text: string): string =>
  text
    .replace(INVISIBLE, '')
    .replace(/\p{Co}/gu, '')
    // Normalising sorts a letter's marks in quadratic time, and no script has this many.
    .replace(/\p{M}{30,}/gu, '')
    .normalize('NFC')
    .replace(/\r\n?/g, '\n')
    .replace(CONTROL, ' ')
    .replaceAll('\u00a0', ' ')

/** Somebody else's words may be in it: a quote, code, or a paste of several lines. */
export const hasForeignText = (message: string): boolean =>
  /^\s*>|```|\n.*\n|"[^"\s]+(?: [^"\s]+){3,}"/m.test(message)

/** Tests a pattern in which `\W` stands for punctuation. To JavaScript, a letter of any other script is `\W` too. */
export const matchesInAnyScript = (pattern: RegExp, text: string): boolean =>
  pattern.test(text.replace(/[[\p{L}\p{Nd}]--\w]/gv, 'q'))

/** An address, or the query of one that was written without its "https://". A mark behind it belongs to the sentence. */
const ADDRESS = /(?::\/\/|\?(?=[\w-]{1,40}=))\S*[^\s,.;:!?)]/g

/** Where a text has links. Their "?" asks nothing, and their numbers are no values. */
export const addressesIn = (text: string): { from: number; to: number }[] =>
  [...text.matchAll(ADDRESS)].map(({ 0: link, index }) => ({ from: index, to: index + link.length }))

export const withoutAddresses = (text: string): string => text.replace(ADDRESS, '')

export const hasQuestionMark = (text: string): boolean => text.includes('?') && withoutAddresses(text).includes('?')

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** For a sentence that goes on from another. "I" and "SLO" keep their capitals. */
export function uncapitalized(text: string): string {
  const [first = '', second = ''] = text
  const isName =
    second !== second.toLowerCase() || /^U\d/.test(text) || (first === 'I' && second === second.toUpperCase())
  return isName ? text : first.toLowerCase() + text.slice(first.length)
}

/** "a, b and c" */
export const listText = (items: readonly string[], last = 'and'): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${last} ${items.at(-1)}`

/** Created on first use, because that takes milliseconds. */
let graphemes: Intl.Segmenter | undefined

/** As many whole characters from the beginning of a text as fit into `most` UTF-16 units; none if the first is longer. */
export function cut(text: string, most: number): string {
  if (text.length <= most) return text
  graphemes ??= new Intl.Segmenter('en', { granularity: 'grapheme' })
  return text.slice(0, graphemes.segment(text).containing(most)?.index ?? 0)
}

const WIDE =
  /\p{Extended_Pictographic}|[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6]/u

/** Columns that a text takes in a terminal or a code block: wide characters take two, marks that stand on another take none. */
export function columns(text: string): number {
  if (/^[ -~\xa0]*$/.test(text)) return text.length
  let sum = 0
  graphemes ??= new Intl.Segmenter('en', { granularity: 'grapheme' })
  for (const { segment } of graphemes.segment(stripVTControlCharacters(text))) sum += WIDE.test(segment) ? 2 : 1
  return sum
}

/** Fills up with spaces to so many columns. */
export const padded = (text: string, width: number): string => text + ' '.repeat(Math.max(0, width - columns(text)))

export const withStop = (sentence: string): string => (/[.!?…]$/.test(sentence) ? sentence : `${sentence}.`)

export const shortened = (line: string, most: number): string =>
  line.length > most ? `${cut(line, most).replace(/\s+\S*$/, '')}…` : line

/** Collapses all whitespace to single spaces. That also keeps patterns from backtracking over long runs. */
export const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** Such as "checkout's" or "payments'". */
export const possessive = (name: string): string => (name.endsWith('s') ? `${name}'` : `${name}'s`)

/** How a document shows words that its author has struck out. */
export const struckText = (words: string): string => `(struck out: ${words})`

/** "a lead", "an owner". It goes by the first letter. */
export const withArticle = (noun: string): string => `${/^[aeiou]/i.test(noun) ? 'an' : 'a'} ${noun}`

/** What people wrote stays text in a CSV file: a cell that a spreadsheet would take for a formula gets an apostrophe first. */
export const FORMULA = /^['=+\-@\t\r]/

const csvCell = (text: string): string => {
  const safe = FORMULA.test(text) ? `'${text}` : text
  return /[",;\n\r]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe
}

export const rowsToCsv = (rows: readonly (readonly string[])[]): string =>
  rows.map((row) => row.map(csvCell).join(',')).join('\n')
