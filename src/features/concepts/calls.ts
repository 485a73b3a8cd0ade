// Builds the calls that several commands put on buttons: show an entry, compare two, list the topics, report a mistake.

import { type Call, conceptCall, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Button } from '../../core/reply.ts'
import type { LibraryEntry } from '../../core/services/library.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'

export type EntryPart = 'card' | 'more' | 'sources' | 'copy'

export const showCall = (entry: Pick<LibraryEntry, 'id' | 'type'>, part: EntryPart): Call =>
  showEntryCall(termOf(entry), part)

const showEntryCall = (term: string, part: EntryPart): Call =>
  conceptCall('show', part === 'card' ? { term } : { term, part })

export const pairCall = (a: LibraryEntry, b: LibraryEntry, part: EntryPart = 'card'): Call =>
  showEntryCall(`${termOf(a)} vs ${termOf(b)}`, part)

/** Asks the library. What is left out comes from the query's words, or else from the thread. */
export const answerCall = (raw: { term?: string; aspect?: string; query?: string }): Call =>
  conceptCall('answer', raw)

/** Shows passages by the keys that `shortlist` gave. With none, it says that the library has no answer to the question. */
export const passagesCall = ([first, second]: readonly string[], question?: string): Call =>
  conceptCall('passages', { first, second, question })

export const topicsCall = (page = 1): Call => conceptCall('show', page === 1 ? {} : { page: String(page) })

/** The call that reports a mistake in an entry or a quiz question. `about` is its name. */
export const reportCall = (about: string): Call => homeCall('report', { about })

/** Asks what a team's own term means. */
export const defineCall = (name: string): Call => conceptCall('term-edit', { name })

/** A button for each entry, labelled with its title. */
export function openButtons(entries: readonly LibraryEntry[], context: Context): (Button | undefined)[] {
  return entries.map((entry) => context.button(entry.title, showCall(entry, 'card')))
}

/** What is typed for an entry: a topic is named as one, since a concept of the same name would answer instead. */
export const termOf = (entry: Pick<LibraryEntry, 'id' | 'type'>): string =>
  entry.type === 'topic' ? `topic ${entry.id}` : entry.id

export const LONGEST_QUESTION = 500

/** Offers to pass on a question that the library can't answer. Undefined if no model may write here. */
export const askModelButton = (question: string, context: Context): Button | undefined =>
  context.model?.mayWrite && question.trim() !== '' && question.length <= LONGEST_QUESTION
    ? context.button('Ask the model', conceptCall('ask-model', { question: maskSecrets(question) }))
    : undefined
