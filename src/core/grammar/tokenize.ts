// Cuts a typed line at its named options: `api 20m share=30% note="db upgrade"`. Every command's line goes through here.
//
// An option is written `name=value`, or `name:value` as menus show it. A value in quotes ends with them, and any other runs to the next
// option. Nothing inside quotes, backticks or the braces of a PromQL selector is an option.

import { cacheRecent } from '../../lib/runtime/recent.ts'

/** A word that is written like the name of an option. */
export interface Label {
  /** In lower case. */
  readonly name: string
  readonly sign: string
  /** The offsets of the name with its sign. */
  readonly from: number
  readonly to: number
  /** A space follows its colon, as it may after any word of a sentence. */
  readonly isSpaced: boolean
}

export interface NamedValue {
  readonly label: Label
  /** Without its quotes. */
  readonly text: string
  readonly isQuoted: boolean
  /** What stands between its closing quote and the next option. */
  readonly after: string
}

/** Phones write "Share=30%", but "Note:" begins a sentence more often than an option. */
const LABEL = /(?<!\S)(?:([A-Za-z][A-Za-z0-9-]*)=|([a-z][a-z0-9-]*):(?!:|\/\/))/g
const CODE = /`[^`]+`|\{(?:"(?:\\.|[^"\\])*"|[^"{}])*\}/g
/** It may hold quotes of its own, in pairs. */
const QUOTED = /(?<=^|[\s=:])"[^"]*(?:"[^"]*"[^"]*){0,9}?"(?=[,;]?(?:\s|$))/g

const mask = (text: string, pattern: RegExp): string => text.replace(pattern, (found) => '_'.repeat(found.length))

/** All labels outside of quotes and code, whether or not they name an option. */
export function labelsIn(line: string): Label[] {
  if (!/[=:]/.test(line)) return []
  return [...mask(mask(line, CODE), QUOTED).matchAll(LABEL)].map(({ 0: whole, index: from }) => {
    const to = from + whole.length
    const sign = whole.slice(-1)
    const isSpaced = sign === ':' && (line[to] ?? ' ').trim() === ''
    return { name: whole.slice(0, -1).toLowerCase(), sign, from, to, isSpaced }
  })
}

/** Cuts a line at these labels. `lead` is what stands before the first. */
export function tokenize(line: string, labels: readonly Label[]): { lead: string; values: readonly NamedValue[] } {
  const values = labels.map((label, at): NamedValue => {
    const text = line.slice(label.to, labels[at + 1]?.from).trim()
    const [inQuotes] = mask(text, CODE).matchAll(QUOTED)
    if (inQuotes?.index !== 0) return { label, text, isQuoted: false, after: '' }
    const { length } = inQuotes[0]
    const after = text.slice(length).replace(/^[,;]?\s*/, '')
    return { label, text: text.slice(1, length - 1).trim(), isQuoted: true, after }
  })
  return { lead: line.slice(0, labels[0]?.from).trim(), values }
}

/** The first word in lower case, and what follows it. Each alias asks this of the same line. */
export const firstWord = cacheRecent((text): readonly [word: string, rest: string] => {
  const end = text.search(/\s/)
  const word = end < 0 ? text : text.slice(0, end)
  return [word.toLowerCase(), text.slice(word.length).trimStart()]
})

/** A saved name has at most so many words, and so has any slot of an alias but its last. So a paste is matched in linear time. */
const MOST_WORDS = 6

/** The offsets at which a text's first few words end: [3, 11] for "api gateway". */
export const wordEnds = (text: string): number[] =>
  [...text.matchAll(/\S+/g).take(MOST_WORDS)].map(({ index, 0: word }) => index + word.length)
