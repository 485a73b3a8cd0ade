// Deletes what is stored about one person. What they set up or wrote for the team stays, without their id.

import { sql } from 'kysely'
import { mention, SOMEBODY } from '../../lib/format/mentions.ts'
import { ownerField, ownersOf } from '../../lib/format/owners.ts'
import { readingOf, sourcesLeft } from '../entries.ts'
import { FIELD_NAMES, PERSON_FIELDS } from '../incident-fields.ts'
import { markCardsOf, NEXT_REVISION } from '../queries/card-queue.ts'
import { documentDigest } from '../queries/documents.ts'
import { personHash } from '../queries/people.ts'
import {
  auditEntryContains,
  contains,
  ERASED_ENTRY,
  eraseLoggedEntries,
  type Fields,
  hasIncident,
  recordOf,
  rewriteAuditEntries,
} from '../record-rows.ts'
import type { Ms } from '../schema.ts'
import { type Db, table, updateRows } from '../table.ts'
import { PLACE_TABLES, removeRecordOfDirectChat } from './channel.ts'
import { deleteDocumentCopies } from './copies.ts'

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

/** The places where this person has stored something, and nobody else has. `current` counts too, unless somebody else has. */
export async function placesOnlyOf(db: Db, workspace: string, person: string, current: string): Promise<string[]> {
  const personsPlaces = new Set([current])
  const othersPlaces = new Set<string>()
  for (const [name, authorColumn, placeColumn = 'place'] of [...Object.entries(AUTHORS), ...RECORD_AUTHORS]) {
    const query = sql<{ place: string; author: string }>`
      select distinct ${sql.ref(placeColumn)} as place, ${sql.ref(authorColumn)} as author from ${sql.table(name)} where workspace = ${workspace}`
    const rows = (await query.execute(db)).rows.filter(({ author }) => author !== '')
    for (const { place, author } of rows) {
      if (author === person) personsPlaces.add(place)
      else othersPlaces.add(place)
    }
  }
  return [...personsPlaces.difference(othersPlaces)]
}

/** Deletes a person's data and all that their `direct` chats hold, and counts what went. Call it in a transaction. */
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
  await markCardsNaming(db, workspace, mention(person))
  await removeFromDocuments(db, workspace, person)
  // No watch reads their earlier messages again. It's also kept without a watch, since a team may have its past read later.
  await table(db, 'forgottenPeople', 'hash').put({ workspace, hash: personHash(workspace, person), at: now })
  await removeId(db, workspace, person)
  await removeMentions(db, workspace, mention(person))
  await deleteDocumentCopies(db, workspace)
  return { ...forgotten, actions, messages }
}

/** Deletes all that a direct chat holds. An SLO that was shared from there is the team's, so it stays with its incidents and reviews. */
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

/** Unlinks documents from a place's deleted incidents, because those numbers are given out again. */
async function unlinkDocuments(db: Db, workspace: string, place: string): Promise<void> {
  await table(db, 'documents')
    .updating({ workspace, incidentPlace: place })
    .set({ incidentPlace: null, incident: null })
    .where(
      sql<boolean>`incident not in (select number from review_incidents where workspace = ${workspace} and place = ${place})`,
    )
    .execute()
}

/** Queues the posted cards that mention a person for an edit. A card from 1.14 names who changed it last. */
async function markCardsNaming(db: Db, workspace: string, personMention: string): Promise<void> {
  await table(db, 'reviewCards')
    .updating({ workspace })
    .set({ dueAt: 0, revision: NEXT_REVISION })
    .where('ref', 'is not', null)
    .where(contains('lastChange', personMention))
    .execute()
}

/** Takes a person's mentions and links out of documents. The new digest makes every replica drop the text that it has indexed. */
async function removeFromDocuments(db: Db, workspace: string, person: string): Promise<void> {
  const documents = table(db, 'documents')
  const personMention = mention(person)
  await documents.update({ workspace, setBy: person }, { link: null })
  for (const row of await documents.select({ workspace }).where(contains('text', personMention)).execute()) {
    const without = {
      title: row.title.replaceAll(personMention, SOMEBODY),
      text: row.text.replaceAll(personMention, SOMEBODY),
    }
    await documents.update(
      { workspace, id: row.id },
      { ...without, digest: documentDigest(without), revision: row.revision + 1 },
    )
  }
}

/** Deletes the rows that are only theirs, and takes their id out of those that are the team's. */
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

/** Makes threads stop waiting for a person. A waiting reply goes, as it has values of their message. A practice question only loses their id. */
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
  await replaceText(db, workspace, 'threads', 'question', field, '"waitsFor":""')
}

async function removeMentions(db: Db, workspace: string, personMention: string): Promise<void> {
  // These wait for a press. They may quote the person or link to their message, so their buttons expire.
  for (const name of ['calls', 'uploads'] as const)
    await db.deleteFrom(name).where('workspace', '=', workspace).where(contains('text', personMention)).execute()
  for (const [name, columns] of Object.entries(WITH_MENTIONS))
    for (const column of columns) await replaceText(db, workspace, name, column, personMention, SOMEBODY)
}

async function replaceText(db: Db, workspace: string, name: string, column: string, text: string, by: string) {
  await sql`update ${sql.table(name)} set ${sql.ref(column)} = replace(${sql.ref(column)}, ${text}, ${by})
    where workspace = ${workspace} and ${contains(column, text)}`.execute(db)
}

/** Each table with a column that says who stored a row, and one that says where. */
const RECORD_AUTHORS = [
  ['reviewIncidents', 'author', 'place'],
  ['reviewIncidents', 'author', 'toldIn'],
  ['badNews', 'author', 'toldIn'],
  ['lines', 'setBy', 'place'],
  ['postmortems', 'setBy', 'place'],
] as const

/** The columns that may have a person's id. */
const NAMING = {
  reviewIncidents: ['author', 'note', 'service', ...FIELD_NAMES],
  badNews: ['author'],
  lines: ['setBy', 'author', 'owner', 'text', 'reading'],
  postmortems: ['setBy', 'text'],
  overrides: ['person', 'reason'],
  freezes: ['person', 'reason'],
} as const

/** A row of the record without this person's id, their reasons and the links to their messages. A mention becomes SOMEBODY. */
function withoutPerson(row: Fields, person: string): Fields {
  const personMention = mention(person)
  const without: Record<string, unknown> = { ...row }
  // A link leads to the message, and so to who wrote it.
  if (row.author === personMention || String(row.reading).includes(personMention)) without.link = null
  if (row.person === person) without.reason = ''
  for (const name of ['author', 'setBy', 'person']) if (row[name] === person) without[name] = ''
  for (const name of ['author', ...PERSON_FIELDS]) if (row[name] === personMention) without[name] = null
  if (typeof row.owner === 'string')
    without.owner = ownerField(ownersOf({ owner: row.owner }).filter((owner) => owner !== personMention))
  for (const [name, value] of Object.entries(without))
    if (typeof value === 'string') without[name] = value.replaceAll(personMention, SOMEBODY)
  return without
}

/** Erases their unsorted notes, and the unlogged entries whose words a reading has only from them. */
async function eraseOwnEntries(db: Db, workspace: string, person: string): Promise<void> {
  const record = recordOf(db)
  const personMention = mention(person)
  const lines = record.selectFrom('lines').selectAll().where('workspace', '=', workspace)
  const notes = await lines.where((eb) => eb.and({ kind: 'unsorted', setBy: person })).execute()
  const fromReadings = await lines
    .where('setBy', 'in', ['', person])
    .where(contains('reading', personMention))
    .where(sql<boolean>`not ${hasIncident(sql`i.is_logged = 1`)}`)
    .execute()
  const onlyTheirs = fromReadings.filter((line) => {
    const { digest, from = [] } = readingOf(line)
    const othersMessages = from.filter(({ by }) => by !== personMention)
    return digest !== undefined && !sourcesLeft(line, othersMessages)
  })
  const erased = [...notes, ...onlyTheirs]
  for (const { id } of erased)
    await record
      .updateTable('lines')
      .set({ ...ERASED_ENTRY, isRemoved: 1 })
      .where((eb) => eb.and({ workspace, id }))
      .execute()
  await eraseLoggedEntries(db, workspace, erased)
  await markCardsOf(db, workspace, erased)
}

/** Takes a person out of the audit log, so that Undo can't bring them back. Waiting changes that name them are deleted. */
async function removeFromLog(db: Db, workspace: string, person: string): Promise<void> {
  const record = recordOf(db)
  const personMention = mention(person)
  const entries = record.selectFrom('changes').where('workspace', '=', workspace)
  const waiting = entries
    .select('change')
    .where('isWaiting', '=', 1)
    .where((eb) =>
      eb.or([
        eb('person', '=', person),
        auditEntryContains(personMention),
        auditEntryContains(JSON.stringify(person)),
      ]),
    )
  await record.deleteFrom('changes').where('workspace', '=', workspace).where('change', 'in', waiting).execute()
  const naming = await entries
    .selectAll()
    .where((eb) => eb.or([auditEntryContains(person), auditEntryContains(personMention)]))
    .execute()
  await rewriteAuditEntries(db, naming, (row) => withoutPerson(row, person))
  const log = record.updateTable('changes').where('workspace', '=', workspace)
  await log.set({ person: '', reason: '' }).where('person', '=', person).execute()
  await log.set({ approver: '' }).where('approver', '=', person).execute()
  await log
    .set({ reason: sql`replace(reason, ${personMention}, ${SOMEBODY})` })
    .where(contains('reason', personMention))
    .execute()
}

/** Takes a person out of the record and its audit log. Resolves to how many open actions were theirs alone. Needs a transaction. */
async function removeFromRecord(db: Db, workspace: string, person: string): Promise<number> {
  const record = recordOf(db)
  const actions = await record
    .selectFrom('lines')
    .select('id')
    .where((eb) => eb.and({ workspace, owner: mention(person), isDone: 0, isRemoved: 0 }))
    .execute()
  await eraseOwnEntries(db, workspace, person)
  for (const name of Object.keys(NAMING) as (keyof typeof NAMING)[]) {
    const naming = NAMING[name].flatMap((column) => [contains(column, person), contains(column, mention(person))])
    const { rows } = await sql<Fields & { id: string; review?: string }>`
      select * from ${sql.table(name)} where workspace = ${workspace} and (${sql.join(naming, sql` or `)})`.execute(
      db,
    )
    const without = rows.map((row) => withoutPerson(row, person))
    const columns = Object.keys(rows[0] ?? {}).filter((column) =>
      rows.some((row, at) => row[column] !== without[at]?.[column]),
    )
    if (columns.length > 0) await updateRows(db, { table: name, key: ['workspace', 'id'], columns }, without)
    await markCardsOf(db, workspace, rows)
  }
  await removeFromLog(db, workspace, person)
  return actions.length
}
