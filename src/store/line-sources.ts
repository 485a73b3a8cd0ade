// Which messages a reading took a line from, and what becomes of the line once they're edited or deleted.

import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Ms, ReviewLine } from './schema.ts'
import { erased } from './watches.ts'

export interface LineSource {
  /** When the message was written, by whom, and the last edit that the line knows of. */
  readonly at: Ms
  readonly by: string
  readonly edited?: Ms | undefined
  /** Only a watch notes the rest, and 1.10 didn't. */
  readonly place?: string | undefined
  readonly thread?: string | undefined
  /** The line's words that the message has, each as its `wordKey`. */
  readonly words?: readonly string[] | undefined
}

/** A person may reword the line, and its sources mustn't keep the old words readable. */
export const wordKey = (word: string): string => hash('sha256', word, 'base64url').slice(0, 4)

export const sourcesOf = ({ reading }: Pick<ReviewLine, 'reading'>): readonly LineSource[] =>
  JSON.parse(reading ?? '{}').from ?? []

/** Whether a line has sources that say where they were written. */
export const isFromWatch = sql<boolean>`reading like '%"place":%'`

/** The messages that a watch took a line from. Each team's watch has the same key for a message. */
export const messagesOf = (line: ReviewLine): string[] =>
  sourcesOf(line).flatMap(({ place, at }) => (place ? `${place} ${at}` : []))

export const withSources = (line: ReviewLine, from: readonly LineSource[]): ReviewLine => ({
  ...line,
  reading: JSON.stringify({ ...JSON.parse(line.reading ?? '{}'), from }),
})

/** The next revision of a line that has only these sources left. It's erased if there are none, or if it has a word that they've lost. */
export function restingOn(line: ReviewLine, left: readonly LineSource[]): ReviewLine {
  const kept = new Set(left.flatMap(({ words = [] }) => words))
  const hasLostWord = sourcesOf(line).some(({ words = [] }) => words.some((word) => !kept.has(word)))
  if (left.length === 0 || hasLostWord) return erased(line)
  return { ...withSources(line, left), revision: line.revision + 1 }
}

/** A title that a watch of 1.10 wrote has no sources, so it's erased along with any line of its review. */
export const isUnsourcedTitle = ({ kind, setBy, reading, removed }: ReviewLine): boolean =>
  kind === 'title' && !setBy && !reading && !removed
