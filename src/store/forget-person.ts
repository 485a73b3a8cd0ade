// Deletes what is stored about one person. What they set up or wrote for the team stays, without their id.

import { sql } from 'kysely'
import { hasMention, mention, SOMEBODY } from '../format/mentions.ts'
import { cardNames } from './card-names.ts'
import { deleteDocumentCopies } from './document-copies.ts'
import { digestOf } from './document-rows.ts'
import { erased, isUnsourcedTitle, restingOn, sourcesOf } from './line-sources.ts'
import { personHash } from './people.ts'
import { PLACE_TABLES } from './places.ts'
import { RECORD_AUTHORS, removeFromRecord } from './record-person.ts'
import { removeRecordOfDirectChat } from './record-places.ts'
import { contains } from './record-rows.ts'
import { type Db, DETAILS, type Ms } from './schema.ts'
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
  reviewLines: 'setBy',
  documents: 'setBy',
  incidents: 'loggedBy',
  reports: 'person',
  answers: 'person',
} as const

/** Where people's own words are kept. */
const WITH_MENTIONS = {
  reviewLines: ['text', 'owner', 'history', 'reading'],
  incidents: ['note', 'history', ...DETAILS],
  unloggedIncidents: ['outages', 'history'],
  outages: ['subject'],
  policies: ['text'],
  decisions: ['reason'],
  threads: ['question'],
  messages: ['text', 'reply'],
  reviewCards: ['lastChange'],
  documents: ['replaced'],
}

/** Where JSON has an incident's details. */
const WITH_DETAILS = [
  ['incidents', 'history'],
  ['unloggedIncidents', 'outages'],
  ['unloggedIncidents', 'history'],
  ['outages', 'subject'],
  ['threads', 'question'],
] as const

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
    const removed = {
      ...(await removeDirectMessages(db, workspace, place)),
      ...(await removeRecordOfDirectChat(db, workspace, place)),
    }
    for (const name of ['slos', 'incidents', 'reviewLines', 'documents'] as const) forgotten[name] += removed[name]
  }
  const actions = await removeFromRecord(db, workspace, person)
  await markCards(db, workspace, mention(person))
  await removeFromDocuments(db, workspace, person)
  await eraseUnsortedNotes(db, workspace, person)
  await forgetWatched(db, workspace, person, now)
  await removeId(db, workspace, person)
  await removeWishes(db, workspace, mention(person))
  await removeMentions(db, workspace, mention(person))
  await deleteDocumentCopies(db, workspace)
  return { ...forgotten, actions, messages }
}

/** An SLO that was shared from there is the team's, so it stays with its incidents and their reviews. */
async function removeDirectMessages(db: Db, workspace: string, place: string) {
  const here = { workspace, place }
  const slos = await db
    .deleteFrom('slos')
    .where((eb) => eb.or([eb.and({ ...here, shared: 0 }), eb.and({ ...here, removed: 1 })]))
    .returning('removed')
    .execute()
  const incidents = await db
    .deleteFrom('incidents')
    .where((eb) => eb.and(here))
    .where('slo', 'not in', table(db, 'slos').select(here).clearSelect().select('id'))
    .returning('removed')
    .execute()
  const keptIncidents = table(db, 'incidents').select(here).clearSelect().select('number')
  const lines = await db
    .deleteFrom('reviewLines')
    .where('workspace', '=', workspace)
    .where((eb) =>
      eb.or([
        eb('place', '=', place).and('incidentPlace', 'is', null),
        eb('place', '=', place).and('incidentPlace', '<>', place).and('sharedWith', 'is', null),
        eb('incidentPlace', '=', place).and('incident', 'not in', keptIncidents),
      ]),
    )
    .returning(['removed', 'kind'])
    .execute()
  const documents = await db
    .deleteFrom('documents')
    .where((eb) => eb.and({ ...here, isPublished: 0 }))
    .executeTakeFirst()
  // The numbers of deleted incidents are given out again.
  await table(db, 'documents')
    .updating({ workspace, incidentPlace: place })
    .set({ incidentPlace: null, incident: null })
    .where('incident', 'not in', keptIncidents)
    .execute()
  // Reports are for the operator, and only lose their sender.
  const handled = ['slos', 'incidents', 'reviewLines', 'documents', 'reports']
  for (const name of [...PLACE_TABLES, 'posts'] as const)
    if (!handled.includes(name)) await table(db, name).remove(here)
  await table(db, 'cards').remove({ workspace, kind: 'place', owner: place })
  const count = (rows: readonly { readonly removed: number }[]): number => rows.filter(({ removed }) => !removed).length
  return {
    slos: count(slos),
    incidents: count(incidents),
    reviewLines: count(lines.filter(({ kind }) => kind !== 'zone' && kind !== 'facts')),
    documents: Number(documents.numDeletedRows),
  }
}

/** The empty rows stay, or a later line would get the id that an old Undo points at. */
async function eraseUnsortedNotes(db: Db, workspace: string, person: string): Promise<void> {
  await table(db, 'reviewLines')
    .updating({ workspace, kind: 'unsorted', setBy: person })
    .set({ text: '', history: '[]', removed: 1, revision: sql<number>`revision + 1` })
    .execute()
}

/** Erases the unlogged lines whose words a reading has only from them, and keeps a watch from reading their earlier messages again. */
async function forgetWatched(db: Db, workspace: string, person: string, at: Ms): Promise<void> {
  const [lines, them] = [table(db, 'reviewLines', 'id'), mention(person)]
  const unasked = lines
    .select({ workspace, incident: null })
    .where('setBy', 'in', ['', person])
    .where(contains('reading', them))
  for (const line of await unasked.execute()) {
    const isOfReading = 'digest' in JSON.parse(line.reading ?? '{}')
    const next = restingOn(
      line,
      sourcesOf(line).filter(({ by }) => by !== them),
    )
    if (!isOfReading || next.text !== '') continue
    await lines.revise(next)
    const others = await lines.select({ workspace, place: line.place, review: line.review }).execute()
    for (const title of others.filter(isUnsourcedTitle)) await lines.revise(erased(title))
  }
  // Even without a watch, since a team may have its past read later.
  await table(db, 'forgottenPeople', 'hash').put({ workspace, hash: personHash(workspace, person), at })
}

/** The next tick edits the cards that may show their name. */
async function markCards(db: Db, workspace: string, them: string): Promise<void> {
  const lines = await table(db, 'reviewLines')
    .select({ workspace })
    .where((eb) => eb.or(['text', 'owner', 'author', 'reading'].map((column) => contains(column, them))))
    .execute()
  const noted = await table(db, 'incidents')
    .select({ workspace })
    .where((eb) => eb.or(['note', ...DETAILS].map((column) => contains(column, them))))
    .execute()
  const led = await table(db, 'unloggedIncidents').select({ workspace }).where(contains('outages', them)).execute()
  const logged = lines.flatMap(({ incidentPlace: place, incident: number }) =>
    place === null || number === null ? [] : { workspace, place, number },
  )
  const names = new Set([
    ...[...lines, ...led].map(({ review }) => review),
    ...cardNames({ review: '', incidents: [...logged, ...noted] }),
  ])
  for (const card of await table(db, 'reviewCards').select({ workspace }).where('ref', 'is not', null).execute())
    if (card.lastChange?.includes(them) || card.names.split('\n').some((name) => name !== '' && names.has(name)))
      await table(db, 'reviewCards')
        .updating({ workspace, place: card.place, id: card.id })
        .set({ dueAt: 0, revision: sql<number>`revision + 1` })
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
      { ...without, digest: digestOf(without), revision: row.revision + 1 },
    )
  }
}

async function removeId(db: Db, workspace: string, person: string): Promise<void> {
  for (const name of ['answers', 'people', 'messages', 'tokens'] as const)
    await table(db, name).remove({ workspace, person })
  await table(db, 'decisions').update({ workspace, person }, { person: '', reason: '' })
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

/** A question that they were asked loses their id, and the rest of their message that it holds up. */
async function removeFromThreads(db: Db, workspace: string, person: string): Promise<void> {
  const field = `"waitsFor":${JSON.stringify(person)}`
  const threads = table(db, 'threads')
  const holding = threads
    .select({ workspace })
    .where(contains('question', field))
    .where(contains('question', '"heldUp":'))
  for (const { place, thread, question } of await holding.execute()) {
    const without = JSON.parse(question, (_, part) =>
      part?.waitsFor === person ? { ...part, heldUp: undefined } : part,
    )
    await threads.update({ workspace, place, thread }, { question: JSON.stringify(without) })
  }
  await replace(db, workspace, ['threads', 'question'], field, '"waitsFor":""')
}

/** A wish for a draft mentions its author. One of an earlier release doesn't, so it may be theirs and goes too. */
async function removeWishes(db: Db, workspace: string, them: string): Promise<void> {
  const threads = table(db, 'threads')
  const isOfOther = (wish: string): boolean => hasMention(wish) && !wish.includes(them)
  const wishing = await threads.select({ workspace }).where(contains('question', '"wishes":["')).execute()
  for (const { place, thread, question } of wishing) {
    const without = JSON.parse(question, (name, part) => (name === 'wishes' ? part.filter(isOfOther) : part))
    const isStored = await threads.update({ workspace, place, thread, question }, { question: JSON.stringify(without) })
    if (!isStored) return removeWishes(db, workspace, them)
  }
}

async function removeMentions(db: Db, workspace: string, them: string): Promise<void> {
  // These wait for a press. They may quote the person or link to their message, so their buttons expire.
  for (const name of ['calls', 'uploads'] as const)
    await db.deleteFrom(name).where('workspace', '=', workspace).where(contains('text', them)).execute()
  await replace(db, workspace, ['reviewLines', 'history'], `"owner":"${them}"`, '"owner":null')
  await table(db, 'reviewLines').update({ workspace, owner: them }, { owner: null })
  for (const detail of DETAILS) {
    for (const column of WITH_DETAILS) await replace(db, workspace, column, `"${detail}":"${them}"`, `"${detail}":null`)
    await table(db, 'incidents').update({ workspace, [detail]: them }, { [detail]: null })
  }
  // A link leads to the message, and so to who wrote it.
  await table(db, 'reviewLines').update({ workspace, author: them }, { author: null, link: null })
  await table(db, 'reviewLines').updating({ workspace }).set({ link: null }).where(contains('reading', them)).execute()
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
