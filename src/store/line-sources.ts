// Which messages a reading took a line from, and whether the line is still as the reading left it.

import { hash } from 'node:crypto'
import type { Flag, Ms } from './schema.ts'

export interface LineSource {
  /** When the message was written, by whom, and the last edit that the line knows of. */
  readonly at: Ms
  readonly by: string
  readonly edited?: Ms | undefined
  /** A message to Nines has none of the rest, and nor has a transcript's or one that 1.10 has read. */
  readonly place?: string | undefined
  readonly thread?: string | undefined
  /** The line's words that the message has, each as its `wordKey`. */
  readonly words?: readonly string[] | undefined
}

/** A person may reword the line, and its sources mustn't keep the old words readable. */
export const wordKey = (word: string): string => hash('sha256', word, 'base64url').slice(0, 4)

export const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\d+/gu) ?? []

/** What `reading` holds of a line. */
export interface LineReading {
  /** Of the line as the reading left it. A person's line has none. */
  readonly digest?: string | undefined
  readonly from?: readonly LineSource[] | undefined
  /** It has been closed, so if it's open again, somebody has reopened it. False if a reading has reopened it. */
  readonly hasClosed?: boolean | undefined
  /** It's from past talk, and was found with its outage or added to a known one. */
  readonly past?: 'found' | 'added' | undefined
}

type WithReading = { readonly reading?: string | null | undefined }

export const readingOf = ({ reading }: WithReading): LineReading => JSON.parse(reading ?? '{}')

interface LineValues {
  readonly text: string
  readonly happenedAt?: Ms | null | undefined
  readonly owner?: string | null | undefined
  readonly due?: string | null | undefined
  readonly ticket?: string | null | undefined
  readonly done: Flag
  readonly removed: Flag
}

export function lineDigest({ text, happenedAt, done, owner, due, ticket, removed }: LineValues): string {
  const values = [text, happenedAt, done, owner, due, ticket, removed].map((each) => each || '')
  return hash('sha256', JSON.stringify(values), 'base64url').slice(0, 10)
}

type Worded = Omit<LineValues, 'done' | 'removed'> & { readonly isDone?: boolean; readonly isRemoved?: boolean }

export const digestOf = (line: Worded): string =>
  lineDigest({ ...line, done: line.isDone ? 1 : 0, removed: line.isRemoved ? 1 : 0 })

/** Whether a line is as a reading has left it. */
export const isAsRead = (line: Worded & WithReading): boolean => readingOf(line).digest === digestOf(line)

export const sourcesOf = (line: WithReading): readonly LineSource[] => readingOf(line).from ?? []

/** Whether these of a line's sources still have all its words. */
export function sourcesLeft(line: WithReading, left: readonly LineSource[]): boolean {
  const kept = new Set(left.flatMap(({ words = [] }) => words))
  return left.length > 0 && sourcesOf(line).every(({ words = [] }) => words.every((word) => kept.has(word)))
}
