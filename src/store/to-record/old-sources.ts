// Which messages the watches of schema 29 took a line from.

import { type EntrySource, entryDigest, readingOf, sourcesOf } from '../entry-sources.ts'
import type { ReviewLine } from './old-tables.ts'

/** Whether a line is as a reading has left it. */
export const isReadLine = (line: ReviewLine): boolean => readingOf(line).digest === entryDigest(line)

/** Each team's watch has the same key for a message. */
export const messageKey = ({ place, at }: EntrySource): string => `${place} ${at}`

export const messagesOf = (line: ReviewLine): string[] =>
  sourcesOf(line).flatMap((source) => (source.place ? messageKey(source) : []))
