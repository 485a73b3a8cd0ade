// Deletes what is stored about one person. What they set up or wrote for the team stays, without their id.

import { sql } from 'kysely'
import { mention, SOMEBODY } from '../lib/format/mentions.ts'
import { deleteDocumentCopies } from './document-copies.ts'
import { documentDigest } from './document-rows.ts'
import { personHash } from './people.ts'
import { PLACE_TABLES } from './places.ts'
import { RECORD_AUTHORS, removeFromRecord } from './record-person.ts'
import { removeRecordOfDirectChat } from './record-places.ts'
import { contains } from './record-rows.ts'
import type { Db, Ms } from './schema.ts'
import { table } from './table.ts'

/** What went, for the reply. */
export interface Forgotten {
  /** Of their direct messages. */
  readonly slos: number
  readonly incidents: number
  readonly reviewLines: number
  readonly documents: number
  /** The team's open actions that were theirs. */
  readonly actions: number
  /** Theirs that were kept for a language model. */
  readonly messages: number
}

/** The column that says who stored a row of a channel. */
const AUTHORS = {
  schedules: 'setBy',
  slos: 'setBy',
  weeklyPosts: 'setBy',
  policies: 'setBy',
  trackers: 'setBy',
  watches: 'setBy',
  pastReadings: 'setBy',
  documents: 'setBy',
  reports: 'person',
  answers: 'person',
} as const

/** Where people's own words are kept. */
const WITH_MENTIONS = {
  policies: ['text', 'approvers'],
  threads: ['question'],
  messages: ['text', 'reply'],
  reviewCards: ['lastChange'],
  documents: ['replaced'],
}

export async function placesOnlyOf(db: Db, workspace: string, person: string, current: string): Promise<string[]> {
  const [personsPlaces, others] = [new Set([current]), new Set<string>()]
  for (const [name, column, where = 'place'] of [...Object.entries(AUTHORS), ...RECORD_AUTHORS]) {
    const { rows } = await sql<{ place: string; author: string }>`
      select distinct ${sql.ref(where)} as place, ${sql.ref(column)} as author from ${sql.table(name)} where workspace = ${workspace}`.execute(
      db,
    )
    for (const { place, author } of rows) if (author !== '') (author === person ? personsPlaces : others).add(place)
  }
  return [...personsPlaces.difference(others)]
}

/** Call it in a transaction. */
export async function forgetPerson(
  db: Db,
  workspace: string,
  person: string,
  direct: readonly string[],
  now: Ms,
): Promise<Forgotten> {
  const forgotten = { slos: 0, incidents: 0, reviewLines: 0, documents: 0 }
  const kept = table(db, 'messages').select({ workspace, person }).where('text', '<>', '')
  const messages = (await kept.clearSelect().select('id').execute()).length
  for (const place of direct) {
    const removed = await removeDirectMessages(db, workspace, place)
    for (const name of ['slos', 'incidents', 'reviewLines', 'documents'] as const) forgotten[name] += removed[name]
  }
  const actions = await removeFromRecord(db, workspace, person)
  await markCards(db, workspace, mention(person))
  await removeFromDocuments(db, workspace, person)
  // No watch reads their earlier messages again. It's also kept without a watch, since a team may have its past read later.
  await table(db, 'forgottenPeople', 'hash').put({ workspace, hash: personHash(workspace, person), at: now })
  await removeId(db, workspace, person)
  await removeMentions(db, workspace, mention(person))
  await deleteDocumentCopies(db, workspace)
  return { ...forgotten, actions, messages }
}

/** An SLO that was shared from there is the team's, so it stays with its incidents and their reviews. */
async function removeDirectMessages(db: Db, workspace: string, place: string) {
  const here = { workspace, place }
  const slos = await db
    .deleteFrom('slos')
    .where((eb) => eb.and(here))
    .where((eb) => eb.or([eb('shared', '<=', 0), eb('removed', '=', 1)]))
    .returning('removed')
    .execute()
  const documents = await db
    .deleteFrom('documents')
    .where((eb) => eb.and({ ...here, isPublished: 0 }))
    .executeTakeFirst()
  // Reports are for the operator, and only lose their sender.
  const handled = ['slos', 'documents', 'reports']
  for (const name of [...PLACE_TABLES, 'posts'] as const)
    if (!handled.includes(name)) await table(db, name).remove(here)
  await table(db, 'cards').remove({ workspace, kind: 'place', owner: place })
  const ofRecord = await removeRecordOfDirectChat(db, workspace, place)
  await unlinkDocuments(db, workspace, place)
  return {
    ...ofRecord,
    slos: slos.filter(({ removed }) => !removed).length,
    documents: Number(documents.numDeletedRows),
  }
}

/** The numbers of deleted incidents are given out again, so no document may keep one. */
async function unlinkDocuments(db: Db, workspace: string, place: string): Promise<void> {
  await table(db, 'documents')
    .updating({ workspace, incidentPlace: place })
    .set({ incidentPlace: null, incident: null })
    .where(
      sql<boolean>`incident not in (select number from review_incidents where workspace = ${workspace} and place = ${place})`,
    )
    .execute()
}

/** A card that 1.14 posted names who changed it last. The next tick edits those. */
async function markCards(db: Db, workspace: string, them: string): Promise<void> {
  await table(db, 'reviewCards')
    .updating({ workspace })
    .set({ dueAt: 0, revision: sql<number>`revision + 1` })
    .where('ref', 'is not', null)
    .where(contains('lastChange', them))
    .execute()
}

/** A published review may mention them. Its new digest makes every replica drop the text that it has indexed. */
async function removeFromDocuments(db: Db, workspace: string, person: string): Promise<void> {
  const documents = table(db, 'documents')
  const them = mention(person)
  await documents.update({ workspace, setBy: person }, { link: null })
  for (const row of await documents.select({ workspace }).where(contains('text', them)).execute()) {
    const without = { title: row.title.replaceAll(them, SOMEBODY), text: row.text.replaceAll(them, SOMEBODY) }
    await documents.update(
      { workspace, id: row.id },
      { ...without, digest: documentDigest(without), revision: row.revision + 1 },
    )
  }
}

async function removeId(db: Db, workspace: string, person: string): Promise<void> {
  await table(db, 'tokens').update({ workspace, person, scope: 'alerts' }, { person: '' })
  for (const name of ['answers', 'people', 'messages', 'tokens'] as const)
    await table(db, name).remove({ workspace, person })
  await table(db, 'cards').remove({ workspace, kind: 'person', owner: person })
  for (const [name, column] of Object.entries({ ...AUTHORS, terms: 'setBy' }))
    await sql`update ${sql.table(name)} set ${sql.ref(column)} = ''
      where workspace = ${workspace} and ${sql.ref(column)} = ${person}`.execute(db)
  for (const pattern of [`practice/${person}/%`, `asking/%/${person}/%`])
    await sql`delete from claims where workspace = ${workspace} and key like ${pattern}`.execute(db)
  // The key of a question that somebody asked for ends in their id, and the console's reference repeats the key.
  await table(db, 'posts')
    .updating({ workspace })
    .set({ key: sql<string>`'now-' || id`, ref: sql<string>`replace(ref, key, id)` })
    .where('key', 'like', `now-%-${person}`)
    .execute()
  await removeFromThreads(db, workspace, person)
}

/** The reply that waits for their answer has values of their message. A practice question only loses their id. */
async function removeFromThreads(db: Db, workspace: string, person: string): Promise<void> {
  const field = `"waitsFor":${JSON.stringify(person)}`
  const threads = table(db, 'threads')
  const waiting = await threads.select({ workspace }).where(contains('question', field)).execute()
  for (const { place, thread, question } of waiting) {
    const without = JSON.parse(question, (name, part) =>
      name === 'lastReply' && part.waitsFor === person ? undefined : part,
    )
    await threads.update({ workspace, place, thread }, { question: JSON.stringify(without) })
  }
  await replace(db, workspace, ['threads', 'question'], field, '"waitsFor":""')
}

async function removeMentions(db: Db, workspace: string, them: string): Promise<void> {
  // These wait for a press. They may quote the person or link to their message, so their buttons expire.
  for (const name of ['calls', 'uploads'] as const)
    await db.deleteFrom(name).where('workspace', '=', workspace).where(contains('text', them)).execute()
  for (const [name, columns] of Object.entries(WITH_MENTIONS))
    for (const column of columns) await replace(db, workspace, [name, column], them, SOMEBODY)
}

async function replace(
  db: Db,
  workspace: string,
  [name, column]: readonly [table: string, column: string],
  found: string,
  by: string,
): Promise<void> {
  await sql`update ${sql.table(name)} set ${sql.ref(column)} = replace(${sql.ref(column)}, ${found}, ${by})
    where workspace = ${workspace} and ${contains(column, found)}`.execute(db)
}
