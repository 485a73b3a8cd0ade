// Which messages the watches of schema 29 took a line from.

import { type LineSource, lineDigest, readingOf, sourcesOf } from '../line-sources.ts'
import type { ReviewLine } from './old-tables.ts'

/** Whether a line is as a reading has left it. */
export const isReadLine = (line: ReviewLine): boolean => readingOf(line).digest === lineDigest(line)

/** Each team's watch has the same key for a message. */
export const messageKey = ({ place, at }: LineSource): string => `${place} ${at}`

export const messagesOf = (line: ReviewLine): string[] =>
  sourcesOf(line).flatMap((source) => (source.place ? messageKey(source) : []))
