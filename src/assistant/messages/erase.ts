// Erases the entries whose words somebody has deleted or edited out of a message, along with their copies in the log.

import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import type { MessageActivity } from '../../core/platform/watching.ts'
import { decode, untyped } from '../../features/record/queries.ts'
import { changed } from '../../features/record/rows.ts'
import { markCards } from '../../features/record/saving/writes.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { eraseQuotes } from '../../store/deletion/copies.ts'
import { type EntrySource, isAsRead, readingOf, sourcesLeft, sourcesOf } from '../../store/entries.ts'
import type { Entry } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import type { Db } from '../../store/table.ts'
import { wordsFrom } from './reading/material.ts'

/** Without a place, it's whichever message of the workspace was written in that millisecond. */
type Message = Pick<MessageActivity, 'workspace' | 'at'> &
  Partial<Pick<MessageActivity, 'place' | 'thread' | 'isWholeThread'>>

interface Scope {
  readonly store: Store
  readonly now: Ms
}

/** The queries that erase entries. They bypass the record's log, which would keep the very words that have to go. */
export function erasing(db: Db) {
  const updating = (step: Db, { workspace, id }: Entry) =>
    untyped(step).updateTable('lines').where('workspace', '=', workspace).where('id', '=', id)
  return {
    /** The entries that a reading took from a message that was written then, or from any. */
    async linesFrom(workspace: string, at: Ms | undefined): Promise<Entry[]> {
      const lines = untyped(db).selectFrom('lines').selectAll().where('workspace', '=', workspace)
      return decode('line', await lines.where('reading', 'like', `%"at":${at ?? '%'},%`).execute())
    },
    async setSources(entry: Entry, from: readonly EntrySource[]): Promise<void> {
      await updating(db, entry)
        .set({ reading: JSON.stringify({ ...readingOf(entry), from }) })
        .execute()
    },
    erase: (entry: Entry, now: Ms): Promise<void> =>
      db.transaction().execute(async (step) => {
        const blank = { text: '', owner: null, ticket: null, author: null, link: null, reading: null }
        await updating(step, entry)
          .set({ ...blank, isRemoved: 1 })
          .execute()
        await untyped(step)
          .updateTable('changes')
          .set({ before: null, after: null })
          .where(
            sql<boolean>`workspace = ${entry.workspace} and kind = 'line' and after like ${`%"id":"${entry.id}"%`}`,
          )
          .execute()
        await eraseQuotes(step, entry.workspace)
        await markCards(step, entry.workspace, [changed('line', entry, {})], now)
      }),
  }
}

/** Whether an entry's source is this message, or lies in its thread if the whole thread was deleted. */
function isSource({ place, thread, at, isWholeThread }: Message, source: EntrySource): boolean {
  if (source.place === undefined || source.place !== (place ?? source.place)) return false
  return source.at === at || (isWholeThread === true && source.thread === thread)
}

/** The entries that rest on a message, unless a person has made them their own. */
async function loadEntriesOf(message: Message, { store }: Scope): Promise<Entry[]> {
  const entries = await store
    .use(erasing)
    .linesFrom(message.workspace, message.isWholeThread ? undefined : message.at)
  return entries.filter(
    (entry) => (entry.isRemoved || isAsRead(entry)) && sourcesOf(entry).some((each) => isSource(message, each)),
  )
}

/** Stores an entry's remaining sources, or erases it if those no longer back its words. */
async function restOn(entry: Entry, remaining: readonly EntrySource[], { store, now }: Scope): Promise<void> {
  const queries = store.use(erasing)
  await (sourcesLeft(entry, remaining) ? queries.setSources(entry, remaining) : queries.erase(entry, now))
}

/** Takes a deleted message off the entries that came from it, and erases those that no other message backs. */
export async function eraseDeleted(message: Message, scope: Scope): Promise<void> {
  for (const entry of await loadEntriesOf(message, scope)) {
    const remaining = sourcesOf(entry).filter((source) => !isSource(message, source))
    await restOn(entry, remaining, scope)
  }
}

/**
 * Erases the entries whose words somebody has edited out of their message.
 * @param loadText resolves to the message's new text, or to none if that can't be had
 */
export async function eraseEdited(message: Message, loadText: () => Promise<string>, scope: Scope): Promise<void> {
  // An app's edit only updates an alert's state, and takes nothing back.
  const isEdited = (source: EntrySource): boolean => isSource(message, source) && hasMention(source.by)
  const entries = (await loadEntriesOf(message, scope)).filter((entry) => sourcesOf(entry).some(isEdited))
  const text = entries.length > 0 ? maskSecrets(await loadText()) : ''
  for (const entry of entries) {
    const remaining = sourcesOf(entry).map((source) =>
      isEdited(source) ? { ...source, words: wordsFrom(text, entry) } : source,
    )
    if (!isDeepStrictEqual(remaining, sourcesOf(entry))) await restOn(entry, remaining, scope)
  }
}

const DELETED = 'deleted-talk/'

/** Erases the entries of a message that was deleted in any channel, and notes the deletion so that a running reading doesn't save them. */
export async function eraseOverheard(message: Message, scope: Scope): Promise<void> {
  await scope.store.claims.claim(message.workspace, `${DELETED}${message.at}`, scope.now)
  await eraseDeleted(message, scope)
}

/** When the messages were written that have been deleted lately. */
export async function loadDeleted({
  store,
  workspace,
}: Pick<Scope, 'store'> & Pick<Message, 'workspace'>): Promise<Set<Ms>> {
  return new Set((await store.claims.keys(workspace, DELETED)).map((key) => Number(key.slice(DELETED.length))))
}
