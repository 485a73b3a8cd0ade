// The library's content as a whole, and helpers for its entries' names and texts.

import { bold, plain, type Span, spans, type Text } from '../../../core/reply.ts'
import type {
  Comparison,
  Concept,
  Fault,
  LibraryEntry,
  SearchText,
  System,
  Topic,
  WrittenAnswer,
} from '../../../core/services/library.ts'

/** Two entries to compare. */
export type Pair = readonly [LibraryEntry, LibraryEntry]

/** More terms than this don't fit into a few lines. */
export const MOST_COMPARED = 4

/** A field that the library does not explain, so that a question from it is told from one of ours. Shown to nobody. */
export interface Elsewhere extends SearchText {
  readonly type: 'elsewhere'
  readonly id: string
  readonly title: string
}

export interface Content extends Entries {
  /** What was left out of a team's folders, and where. */
  readonly faults: readonly Fault[]
  /** A line for each name of ours that a team's entry has taken. */
  readonly taken: readonly string[]
}

export interface Entries {
  readonly concepts: readonly Concept[]
  readonly topics: readonly Topic[]
  readonly comparisons: readonly Comparison[]
  readonly elsewhere: readonly Elsewhere[]
  readonly systems: readonly System[]
}

/** A text of an entry without its marks. */
export const unmarkedText = (text: Text): string => text.map(spanText).join('')

function spanText(span: Span): string {
  if ('text' in span) return span.text
  return span.kind === 'person' ? span.name : new Date(span.at).toISOString()
}

export const wordCount = (text: Text): number => unmarkedText(text).split(/\s+/).filter(Boolean).length

/** Splits "**Question?** Answer". Undefined if the item has another form. */
export function splitQuestion([first, next, ...rest]: Text): WrittenAnswer | undefined {
  if (first?.kind !== 'bold' || !next) return undefined
  const answer = [next.kind === 'plain' ? plain(next.text.trimStart()) : next, ...rest]
  return { question: first.text, answer: answer.filter((span) => unmarkedText([span]) !== '') }
}

/** An entry's title and its aliases. */
export const titleAndAliases = (entry: LibraryEntry): string[] => [entry.title, ...entry.aliases]

/** An entry's id, and those of the entries that it stands for. */
export const allIdsOf = ({ id, standsFor = [] }: LibraryEntry): string[] => [id, ...standsFor]

export const isShort = (entry: LibraryEntry): boolean => entry.type === 'concept' && entry.isShort === true

export const isSystem = (entry: LibraryEntry): entry is System =>
  entry.type === 'concept' && entry.behaviour !== undefined

/** The form in which names are compared: lower case, spaces and hyphens alike. */
export const nameKey = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[\s_/-]+/g, ' ')
    .trim()

/** An entry in one line. */
export const entryLine = (entry: LibraryEntry) =>
  spans(bold(entry.title), ': ', ...(entry.type === 'concept' ? entry.definition : [plain(entry.line)]))
