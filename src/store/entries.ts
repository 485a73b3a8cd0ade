// What is stored about an entry besides its words: the messages that a reading took it from, and an action's progress.

import { hash } from 'node:crypto'
import type { Edit, Entry } from './record.ts'
import type { Flag, Ms } from './schema.ts'

export interface EntrySource {
  /** When the message was written, by whom, and the last edit that the entry knows of. */
  readonly at: Ms
  readonly by: string
  readonly edited?: Ms | undefined
  /** A message to Nines has none of the rest, and nor has a transcript's or one that 1.10 has read. */
  readonly place?: string | undefined
  readonly thread?: string | undefined
  /** The entry's words that the message has, each as its `wordKey`. */
  readonly words?: readonly string[] | undefined
}

/** A short hash of a word. An entry's sources only store these, so that they don't keep its old words readable once it's reworded. */
export const wordKey = (word: string): string => hash('sha256', word, 'base64url').slice(0, 4)

export const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\d+/gu) ?? []

/** What `reading` holds of an entry. */
export interface EntryReading {
  /** Of the entry as the reading left it. A person's entry has none. */
  readonly digest?: string | undefined
  readonly from?: readonly EntrySource[] | undefined
  /** It has been closed, so if it's open again, somebody has reopened it. False if a reading has reopened it. */
  readonly hasClosed?: boolean | undefined
  /** It's from past messages, and was found with its outage or added to a known one. */
  readonly past?: 'found' | 'added' | undefined
}

type WithReading = { readonly reading?: string | null | undefined }

export const readingOf = ({ reading }: WithReading): EntryReading => JSON.parse(reading ?? '{}')

interface EntryValues {
  readonly text: string
  readonly happenedAt?: Ms | null | undefined
  readonly owner?: string | null | undefined
  readonly due?: string | null | undefined
  readonly ticket?: string | null | undefined
  readonly done: Flag
  readonly removed: Flag
}

export function entryDigest({ text, happenedAt, done, owner, due, ticket, removed }: EntryValues): string {
  const values = [text, happenedAt, done, owner, due, ticket, removed].map((value) => value || '')
  return hash('sha256', JSON.stringify(values), 'base64url').slice(0, 10)
}

type Worded = Omit<EntryValues, 'done' | 'removed'> & { readonly isDone?: boolean; readonly isRemoved?: boolean }

export const wordedDigest = (entry: Worded): string =>
  entryDigest({ ...entry, done: entry.isDone ? 1 : 0, removed: entry.isRemoved ? 1 : 0 })

/** Whether nobody has changed an entry since a language model's reading wrote it. */
export const isAsRead = (entry: Worded & WithReading): boolean => readingOf(entry).digest === wordedDigest(entry)

export const sourcesOf = (entry: WithReading): readonly EntrySource[] => readingOf(entry).from ?? []

/** Whether the remaining messages still have every word that an entry took from its messages. */
export function sourcesLeft(entry: WithReading, remaining: readonly EntrySource[]): boolean {
  const kept = new Set(remaining.flatMap(({ words = [] }) => words))
  return remaining.length > 0 && sourcesOf(entry).every(({ words = [] }) => words.every((word) => kept.has(word)))
}

/** The `act` of an audit entry that the log keeps for good, without any words: an action's new due day, state or owner. */
export const PROGRESS = 'progress'

export type Progress = Pick<Entry, 'id' | 'due' | 'isDone'>

export function isProgress({ before, after }: Edit<'line'>): boolean {
  if (!before || !after) return false
  const hasOtherOwner = before.owner !== null && before.owner !== after.owner
  return before.due !== after.due || before.isDone !== after.isDone || hasOtherOwner
}

/** An entry that moves to another review gets a new id, which begins with its first one. */
export const firstIdOf = ({ id }: Pick<Entry, 'id'>): string => id.split('~')[0] ?? id

export const nextIdOf = (entry: Entry, suffix: string): string => `${firstIdOf(entry)}~${suffix}`
