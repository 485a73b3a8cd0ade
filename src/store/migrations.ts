// The migrations, for both engines. Never change a released step. Add a new one instead.

import { type CreateTableBuilder, type RawBuilder, sql } from 'kysely'
import { alerts } from './migrate-alerts.ts'
import { company } from './migrate-company.ts'
import { decisions } from './migrate-decisions.ts'
import { oneKindOfDoubt } from './migrate-doubts.ts'
import { oneRowForEachOutage } from './migrate-outages.ts'
import { owedWork } from './migrate-owed-work.ts'
import { record } from './migrate-record.ts'
import { formerSharers } from './migrate-sharers.ts'
import { sloIds } from './migrate-slo-ids.ts'
import { oneWatchForEachChannel } from './migrate-watches.ts'
import type { Db, Types } from './schema.ts'

type Step = (db: Db, types: Types) => Promise<void>

export const STEPS: readonly Step[] = [
  begin,
  installations,
  agesOfCalls,
  threads,
  slos,
  reviews,
  removalsAndUploads,
  cardsAndActions,
  quizChoices,
  privateThreads,
  phasesAndDetails,
  sharedLines,
  messages,
  unloggedIncidents,
  trafficAndFailed,
  documents,
  wordedLines,
  channelReviews,
  tokensAndTrackers,
  pendingKinds,
  readings,
  policyMinimum,
  watchGaps,
  oneRowForEachOutage,
  sloSchedule,
  sloIds,
  sharing,
  quizRevealTime,
  breakdowns,
  record,
  basesAndCountedTimes,
  company,
  oneWatchForEachChannel,
  owedWork,
  sloService,
  formerSharers,
  oneKindOfDoubt,
  decisions,
  alerts,
]

/** The version of the schema that this program reads and writes. */
export const SCHEMA_VERSION = STEPS.length

async function begin(db: Db, { ms, end }: Types): Promise<void> {
  const table = <T extends string>(name: T) =>
    db.schema.createTable(name).addColumn('workspace', 'text', (column) => column.notNull())

  await end(
    table('people')
      .addColumn('person', 'text', (column) => column.notNull())
      .addColumn('zone', 'text')
      .addColumn('hidden', 'integer', (column) => column.notNull().defaultTo(0))
      .addPrimaryKeyConstraint('peopleKey', ['workspace', 'person']),
    'in-key',
  )

  await end(
    table('claims')
      .addColumn('key', 'text', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('claimsKey', ['workspace', 'key']),
    'in-key',
  )
  await db.schema.createIndex('claimsByAge').on('claims').column('at').execute()

  await end(
    table('calls')
      .addColumn('hash', 'text', (column) => column.notNull())
      .addColumn('text', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('callsKey', ['workspace', 'hash']),
  )

  await end(
    table('schedules')
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addColumn('time', 'text', (column) => column.notNull())
      .addColumn('zone', 'text', (column) => column.notNull())
      .addColumn('days', 'text', (column) => column.notNull())
      .addColumn('topics', 'text', (column) => column.notNull())
      .addColumn('pausedReason', 'text')
      .addColumn('pausedUntil', ms)
      .addColumn('failures', 'integer', (column) => column.notNull())
      .addColumn('nextAt', ms)
      .addColumn('createdAt', ms, (column) => column.notNull())
      .addColumn('updatedAt', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('schedulesKey', ['workspace', 'place']),
  )
  await db.schema.createIndex('schedulesDue').on('schedules').column('nextAt').execute()

  await end(
    table('posts')
      .addColumn('id', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('key', 'text', (column) => column.notNull())
      .addColumn('state', 'text', (column) => column.notNull())
      .addColumn('reason', 'text')
      .addColumn('question', 'text')
      .addColumn('seed', 'text')
      .addColumn('dueAt', ms, (column) => column.notNull())
      .addColumn('claimedBy', 'text')
      .addColumn('claimedAt', ms)
      .addColumn('sendingAt', ms)
      .addColumn('retryAt', ms)
      .addColumn('postedAt', ms)
      .addColumn('ref', 'text')
      .addColumn('revealAt', ms)
      .addColumn('revealedAt', ms)
      .addColumn('shown', 'integer', (column) => column.notNull())
      .addColumn('editAt', ms)
      .addPrimaryKeyConstraint('postsKey', ['workspace', 'id'])
      .addUniqueConstraint('postsOnce', ['workspace', 'place', 'key']),
  )
  await db.schema.createIndex('postsOfPlace').on('posts').columns(['workspace', 'place', 'dueAt']).execute()
  // What the ticker looks for. Nearly all posts are over, and stand in none of these.
  for (const [name, column, state] of [
    ['postsClaimed', 'claimedAt', 'claimed'],
    ['postsDue', 'retryAt', 'due'],
    ['postsToReveal', 'revealAt', 'posted'],
    ['postsToEdit', 'editAt', 'posted'],
  ] as const) {
    await db.schema
      .createIndex(name)
      .on('posts')
      .column(column)
      .where(sql<boolean>`state = ${sql.lit(state)}`)
      .execute()
  }

  await end(
    table('answers')
      .addColumn('post', 'text', (column) => column.notNull())
      .addColumn('person', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('option', 'integer', (column) => column.notNull())
      .addColumn('correct', 'integer', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('answersKey', ['workspace', 'post', 'person'])
      .addForeignKeyConstraint('answersPost', ['workspace', 'post'], 'posts', ['workspace', 'id'], (key) =>
        key.onDelete('cascade'),
      ),
    'in-key',
  )
  // A board is read from this index alone.
  await db.schema
    .createIndex('answersBoard')
    .on('answers')
    .columns(['workspace', 'place', 'at', 'person', 'correct'])
    .execute()
  await db.schema.createIndex('answersOfPerson').on('answers').columns(['workspace', 'person', 'at']).execute()

  await end(
    table('cards')
      .addColumn('kind', 'text', (column) => column.notNull())
      .addColumn('owner', 'text', (column) => column.notNull())
      .addColumn('key', 'text', (column) => column.notNull())
      .addColumn('due', ms, (column) => column.notNull())
      .addColumn('state', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('cardsKey', ['workspace', 'kind', 'owner', 'key']),
    'in-key',
  )
  await db.schema.createIndex('cardsDue').on('cards').columns(['workspace', 'kind', 'owner', 'due']).execute()

  await end(
    table('reports')
      .addColumn('id', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('person', 'text', (column) => column.notNull())
      .addColumn('about', 'text', (column) => column.notNull())
      .addColumn('text', 'text', (column) => column.notNull())
      .addColumn('suggestion', 'text', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('reportsKey', ['workspace', 'id']),
  )
}

async function installations(db: Db, { ms, end }: Types): Promise<void> {
  await end(
    db.schema
      .createTable('installations')
      .addColumn('workspace', 'text', (column) => column.notNull().primaryKey())
      .addColumn('owner', 'text')
      .addColumn('keyId', 'text')
      .addColumn('sealed', 'text')
      .addColumn('updatedAt', ms, (column) => column.notNull()),
  )
  await db.schema.createIndex('installationsOfOwner').on('installations').column('owner').execute()

  await end(
    db.schema
      .createTable('leases')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('name', 'text', (column) => column.notNull())
      .addColumn('holder', 'text', (column) => column.notNull())
      .addColumn('deadline', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('leasesKey', ['workspace', 'name']),
    'in-key',
  )
}

async function agesOfCalls(db: Db, { ms, now }: Types): Promise<void> {
  await db.schema
    .alterTable('calls')
    .addColumn('at', ms, (column) => column.notNull().defaultTo(0))
    .execute()
  // What was kept before is of this moment, so that no button ends sooner than it would have been said to.
  await db.updateTable('calls').set({ at: now }).execute()
  await db.schema.createIndex('callsByAge').on('calls').column('at').execute()
}

async function threads(db: Db, { ms, end }: Types): Promise<void> {
  await end(
    db.schema
      .createTable('threads')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('thread', 'text', (column) => column.notNull())
      .addColumn('question', 'text', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('threadsKey', ['workspace', 'place', 'thread']),
    'in-key',
  )
  await db.schema.createIndex('threadsByAge').on('threads').column('at').execute()
}

async function slos(db: Db, { ms, end }: Types): Promise<void> {
  const table = <T extends string>(name: T) =>
    db.schema
      .createTable(name)
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())

  await end(
    table('slos')
      .addColumn('key', 'text', (column) => column.notNull())
      .addColumn('name', 'text', (column) => column.notNull())
      .addColumn('target', 'text', (column) => column.notNull())
      .addColumn('window', 'text', (column) => column.notNull())
      .addColumn('zone', 'text', (column) => column.notNull())
      .addColumn('shared', 'integer', (column) => column.notNull())
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addColumn('since', ms, (column) => column.notNull())
      .addColumn('removed', 'integer', (column) => column.notNull())
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addColumn('history', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('slosKey', ['workspace', 'place', 'key']),
  )
  await db.schema.createIndex('slosShared').on('slos').column('workspace').where(sql<boolean>`shared = 1`).execute()

  await end(
    table('incidents')
      .addColumn('number', 'integer', (column) => column.notNull())
      .addColumn('slo', 'text', (column) => column.notNull())
      .addColumn('startsAt', ms, (column) => column.notNull())
      .addColumn('endsAt', ms)
      .addColumn('clocked', 'integer', (column) => column.notNull())
      .addColumn('share', 'text', (column) => column.notNull())
      .addColumn('planned', 'integer', (column) => column.notNull())
      .addColumn('note', 'text', (column) => column.notNull())
      .addColumn('loggedBy', 'text', (column) => column.notNull())
      .addColumn('changedAt', ms, (column) => column.notNull())
      .addColumn('removed', 'integer', (column) => column.notNull())
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addColumn('history', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('incidentsKey', ['workspace', 'place', 'number']),
  )
  await db.schema
    .createIndex('incidentsOfSlo')
    .on('incidents')
    .columns(['workspace', 'place', 'slo', 'startsAt'])
    .execute()

  await end(
    table('policies')
      .addColumn('text', 'text')
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('policiesKey', ['workspace', 'place']),
  )

  await end(
    table('weeklyPosts')
      .addColumn('kind', 'text', (column) => column.notNull())
      .addColumn('day', 'text', (column) => column.notNull())
      .addColumn('time', 'text', (column) => column.notNull())
      .addColumn('zone', 'text', (column) => column.notNull())
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addColumn('nextAt', ms)
      .addColumn('sentAt', ms, (column) => column.notNull())
      .addColumn('coveredUntil', ms, (column) => column.notNull())
      .addColumn('reason', 'text')
      .addColumn('failures', 'integer', (column) => column.notNull())
      .addPrimaryKeyConstraint('weeklyPostsKey', ['workspace', 'place', 'kind']),
  )
  await db.schema.createIndex('weeklyPostsDue').on('weeklyPosts').column('nextAt').execute()

  await end(
    db.schema
      .createTable('terms')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('key', 'text', (column) => column.notNull())
      .addColumn('title', 'text', (column) => column.notNull())
      .addColumn('text', 'text', (column) => column.notNull())
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('termsKey', ['workspace', 'key']),
  )
}

async function reviews(db: Db, { ms, end }: Types): Promise<void> {
  await end(
    db.schema
      .createTable('reviewLines')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('id', 'integer', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('review', 'text', (column) => column.notNull())
      .addColumn('incidentPlace', 'text')
      .addColumn('incident', 'integer')
      .addColumn('kind', 'text', (column) => column.notNull())
      .addColumn('number', 'integer', (column) => column.notNull())
      .addColumn('text', 'text', (column) => column.notNull())
      .addColumn('happenedAt', ms)
      .addColumn('zone', 'text')
      .addColumn('role', 'text')
      .addColumn('done', 'integer', (column) => column.notNull())
      .addColumn('removed', 'integer', (column) => column.notNull())
      .addColumn('setBy', 'text', (column) => column.notNull())
      .addColumn('at', ms)
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addColumn('history', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('reviewLinesKey', ['workspace', 'id']),
  )
  const index = (name: string) => db.schema.createIndex(name).on('reviewLines')
  await index('linesOfReview').columns(['workspace', 'place', 'review']).execute()
  await index('linesOfIncident').columns(['workspace', 'incidentPlace', 'incident']).execute()
  await index('linesByAge').column('at').execute()

  await db.schema
    .alterTable('incidents')
    .addColumn('shareOf', 'text', (column) => column.notNull().defaultTo(''))
    .execute()
  await db.schema.alterTable('slos').addColumn('indicator', 'text').execute()
  await db.schema.alterTable('incidents').addColumn('askedAt', ms).execute()
  await db.schema
    .createIndex('incidentsToAskAbout')
    .on('incidents')
    .column('changedAt')
    .where(sql<boolean>`ends_at is null and asked_at is null and removed = 0`)
    .execute()
}

async function removalsAndUploads(db: Db, { ms, end }: Types): Promise<void> {
  const table = <T extends string>(name: T) =>
    db.schema.createTable(name).addColumn('workspace', 'text', (column) => column.notNull())

  await end(
    table('removals')
      .addColumn('owner', 'text')
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('removalsKey', ['workspace']),
  )
  await end(
    table('homes')
      .addColumn('place', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('homesKey', ['workspace', 'place']),
  )
  await end(
    table('uploads')
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('id', 'text', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addColumn('text', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('uploadsKey', ['workspace', 'place', 'id']),
  )
  await db.schema.alterTable('reviewLines').addColumn('tidyAt', ms).execute()
}

async function cardsAndActions(db: Db, { ms, end }: Types): Promise<void> {
  for (const column of ['owner', 'due', 'remindedOf', 'author', 'link'])
    await db.schema.alterTable('reviewLines').addColumn(column, 'text').execute()
  await db.schema.alterTable('reviewLines').addColumn('keptSince', ms).execute()
  await db.schema
    .createIndex('actionsDue')
    .on('reviewLines')
    .column('due')
    .where(sql<boolean>`due is not null and done = 0 and removed = 0`)
    .execute()

  const table = <T extends string>(name: T) =>
    db.schema
      .createTable(name)
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
  await end(table('muted').addPrimaryKeyConstraint('mutedKey', ['workspace', 'place']))
  await end(
    table('reviewCards')
      .addColumn('id', 'text', (column) => column.notNull())
      .addColumn('names', 'text', (column) => column.notNull())
      .addColumn('room', 'text', (column) => column.notNull())
      .addColumn('thread', 'text')
      .addColumn('zone', 'text', (column) => column.notNull())
      .addColumn('call', 'text', (column) => column.notNull())
      .addColumn('ref', 'text')
      .addColumn('shown', 'text')
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addColumn('dueAt', ms)
      .addColumn('claimedAt', ms)
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('reviewCardsKey', ['workspace', 'place', 'id']),
  )
  await db.schema.createIndex('reviewCardsDue').on('reviewCards').column('dueAt').execute()
}

async function quizChoices(db: Db, { ms }: Types): Promise<void> {
  await db.schema.alterTable('schedules').addColumn('pausedFrom', ms).execute()
  await db.schema
    .alterTable('schedules')
    .addColumn('level', 'text', (column) => column.notNull().defaultTo('mixed'))
    .execute()
}

/** Earlier versions didn't note which threads are private, so each thread's lines stay in it until the platform has been asked. */
async function privateThreads(db: Db, { end }: Types): Promise<void> {
  for (const name of ['reviewLines', 'reviewCards'])
    await db.schema.alterTable(name).addColumn('privateTo', 'text').execute()
  await end(
    db.schema
      .createTable('uncheckedThreads')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('thread', 'text', (column) => column.notNull())
      .addPrimaryKeyConstraint('uncheckedThreadsKey', ['workspace', 'place', 'thread']),
  )

  const inServer = sql`workspace like 'discord:%' and workspace not like '%:user:%'`
  type Row<Column extends string> = Record<'workspace' | 'place' | Column, string>
  const select = async <T>(query: RawBuilder<T>): Promise<T[]> => (await query.execute(db)).rows
  // A line doesn't name its thread. Three things may: its review's card, the link to its message, and the thread's own row. Each
  // overrules the one before. Undefined stands for a conversation that can't be a private thread.
  const threads = new Map<string, string | undefined>()
  const keyOf = ({ workspace, place }: Row<never>, review: string): string => `${workspace} ${place} ${review}`
  const knownPublic = new Set<string>()
  for (const card of await select(
    sql<Row<'names' | 'room' | 'thread'>>`select * from review_cards where ${inServer} and thread is not null`,
  )) {
    if (card.room !== card.thread) knownPublic.add(card.thread)
    else for (const name of card.names.split('\n')) threads.set(keyOf(card, name), card.room)
  }
  for (const line of await select(
    sql<
      Row<'review' | 'link'>
    >`select workspace, place, review, link from review_lines where ${inServer} and link is not null`,
  )) {
    const room = /\/channels\/\d+\/(\d+)\/\d+$/.exec(line.link)?.[1]
    if (room) threads.set(keyOf(line, line.review), room === line.place ? undefined : room)
  }
  for (const row of await select(
    sql<Row<'thread' | 'question'>>`select * from threads where ${inServer} and question like '%"review":%'`,
  ))
    for (const [, review = ''] of row.question.matchAll(/"review":"([^"]+)"/g))
      threads.set(keyOf(row, review), knownPublic.has(row.thread) ? undefined : row.thread)

  for (const line of await select(
    sql<Row<'review'>>`select distinct workspace, place, review from review_lines where ${inServer}`,
  )) {
    const thread = threads.get(keyOf(line, line.review))
    if (thread === undefined) continue
    await sql`update review_lines set private_to = ${thread}
      where workspace = ${line.workspace} and place = ${line.place} and review = ${line.review}`.execute(db)
  }
  // The new id leaves room for a card of the same incident in the channel.
  await sql`update review_cards set private_to = room, id = room || '/' || id where ${inServer} and room = thread`.execute(
    db,
  )
  await sql`insert into unchecked_threads (workspace, place, thread)
    select workspace, place, private_to from review_lines where private_to is not null
    union select workspace, place, private_to from review_cards where private_to is not null`.execute(db)
}

async function phasesAndDetails(db: Db): Promise<void> {
  for (const column of ['phases', 'severity', 'lead'])
    await db.schema.alterTable('incidents').addColumn(column, 'text').execute()
  await db.schema.alterTable('reviewLines').addColumn('ticket', 'text').execute()
  await db.schema.alterTable('reviewCards').addColumn('lastChange', 'text').execute()
  await db.schema.alterTable('reviewCards').addColumn('isWanted', 'integer').execute()
}

/** Until now an SLO's channel could read the lines that other channels wrote, so its cards are rendered again without them. */
async function sharedLines(db: Db): Promise<void> {
  await db.schema.alterTable('reviewLines').addColumn('sharedWith', 'text').execute()
  await sql`update review_cards set due_at = 0 where ref is not null and (workspace, place) in (
    select workspace, incident_place from review_lines where incident_place <> place)`.execute(db)
}

async function messages(db: Db, { ms, end }: Types): Promise<void> {
  const texts = ['workspace', 'place', 'room', 'thread', 'id', 'person', 'text', 'reply']
  const created = texts.reduce<CreateTableBuilder<string, string>>(
    (table, name) => table.addColumn(name, 'text', (column) => column.notNull()),
    db.schema.createTable('messages'),
  )
  await end(
    created
      .addColumn('nth', 'integer', (column) => column.notNull())
      .addColumn('isTrusted', 'integer', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('messagesKey', ['workspace', 'room', 'id']),
  )
  await db.schema
    .createIndex('messagesByThread')
    .on('messages')
    .columns(['workspace', 'room', 'thread', 'nth'])
    .execute()
  await db.schema.createIndex('messagesByAge').on('messages').column('at').execute()
}

/** Threads still hold the outages that they were told. Each moves its own when it's next used, because that takes a clock. */
async function unloggedIncidents(db: Db, { ms, end }: Types): Promise<void> {
  let table = db.schema.createTable('unloggedIncidents') as CreateTableBuilder<'unloggedIncidents', string>
  for (const name of ['workspace', 'place', 'review', 'outages', 'history'])
    table = table.addColumn(name, 'text', (column) => column.notNull())
  for (const name of ['number', 'removed', 'revision'])
    table = table.addColumn(name, 'integer', (column) => column.notNull())
  await end(
    table
      .addColumn('service', 'text')
      .addColumn('target', 'text')
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('unloggedIncidentsKey', ['workspace', 'place', 'review', 'number']),
  )
  await db.schema.alterTable('incidents').addColumn('outage', 'text').execute()
  await db.schema
    .createIndex('incidentsOfOutage')
    .on('incidents')
    .columns(['workspace', 'outage'])
    .where(sql<boolean>`outage is not null`)
    .execute()
}

async function trafficAndFailed(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('traffic', 'text').execute()
  await db.schema.alterTable('incidents').addColumn('failed', 'text').execute()
}

async function documents(db: Db, { ms, end }: Types): Promise<void> {
  let table = db.schema.createTable('documents') as CreateTableBuilder<'documents', string>
  for (const name of ['workspace', 'id', 'place', 'path', 'title', 'digest', 'setBy'])
    table = table.addColumn(name, 'text', (column) => column.notNull())
  for (const name of ['privateTo', 'date', 'link', 'review', 'incidentPlace']) table = table.addColumn(name, 'text')
  await end(
    table
      .addColumn('incident', 'integer')
      .addColumn('isPublished', 'integer', (column) => column.notNull())
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addColumn('at', ms, (column) => column.notNull())
      // These come last, because SQLite reads through a long value to reach the columns behind it.
      .addColumn('text', 'text', (column) => column.notNull())
      .addColumn('replaced', 'text')
      .addPrimaryKeyConstraint('documentsKey', ['workspace', 'id']),
  )
}

async function wordedLines(db: Db): Promise<void> {
  await db.schema.alterTable('reviewLines').addColumn('isWorded', 'integer').execute()
}

/** Review lines also have two new kinds from here on, and the version keeps out a release that can't read them. */
async function channelReviews(db: Db, { ms, end }: Types): Promise<void> {
  let table = db.schema.createTable('channelReviews') as CreateTableBuilder<'channelReviews', string>
  for (const name of ['workspace', 'place', 'review', 'thread', 'subject', 'toldBy'])
    table = table.addColumn(name, 'text', (column) => column.notNull())
  for (const name of ['listedAt', 'changedAt']) table = table.addColumn(name, ms, (column) => column.notNull())
  await end(
    table
      .addColumn('isCounted', 'integer', (column) => column.notNull())
      .addPrimaryKeyConstraint('channelReviewsKey', ['workspace', 'place', 'review']),
  )
  await listEarlierReviews(db)
}

/** Lists the unlogged reviews that have a thread and public lines. Nobody noted whether a guest or a sum gave their figures. */
async function listEarlierReviews(db: Db): Promise<void> {
  const { rows } = await sql<{ workspace: string; place: string; review: string; zone: string | null; at: number }>`
    select workspace, place, review, max(zone) as zone, max(at) as at from review_lines
    where incident is null and at is not null and removed = 0 and kind not in ('title', 'zone', 'detected')
    group by workspace, place, review having count(private_to) = 0`.execute(db)
  for (const { workspace, place, review, zone, at } of rows) {
    const found = await sql<{ thread: string; question: string }>`
      select thread, question from threads where workspace = ${workspace} and place = ${place}
        and question like ${`{%"review":"${review}"%}`} order by at desc`.execute(db)
    const own = found.rows.find(({ question }) => subjectIn(question)?.review === review)
    if (!own) continue
    const listing = JSON.stringify({ subject: { ...subjectIn(own.question), told: [] }, zone: zone ?? 'UTC' })
    await sql`insert into channel_reviews (workspace, place, review, thread, subject, told_by, is_counted, listed_at, changed_at)
      values (${workspace}, ${place}, ${review}, ${own.thread}, ${listing}, 'unknown', 1, ${at}, ${at})`.execute(db)
  }
}

/** A damaged thread mustn't stop an upgrade. */
function subjectIn(thread: string): { review?: string } | undefined {
  try {
    return JSON.parse(thread).subject
  } catch {
    return undefined
  }
}

async function tokensAndTrackers(db: Db, { ms, end }: Types): Promise<void> {
  const withTexts = (name: string, columns: readonly string[]) =>
    columns.reduce(
      (table, each) => table.addColumn(each, 'text', (column) => column.notNull()),
      db.schema.createTable(name) as CreateTableBuilder<string, string>,
    )
  await end(
    withTexts('tokens', ['workspace', 'hash', 'place', 'person'])
      .addColumn('at', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint('tokensKey', ['workspace', 'hash']),
  )
  await db.schema.createIndex('tokensByHash').unique().on('tokens').column('hash').execute()
  const trackers = withTexts('trackers', ['workspace', 'place', 'address', 'setBy'])
  await end(trackers.addPrimaryKeyConstraint('trackersKey', ['workspace', 'place']))
}

/** Until here, a row's kind only showed in its key's prefix and its JSON. The keys stay, because old buttons hold them. */
async function pendingKinds(db: Db, { ms }: Types): Promise<void> {
  const table = db.schema.alterTable('channelReviews')
  await table.addColumn('kind', 'text', (column) => column.notNull().defaultTo('review')).execute()
  for (const name of ['ofReview', 'countsIn']) await table.addColumn(name, 'text').execute()
  await table.addColumn('isLasting', 'integer').execute()
  await table.addColumn('remindAt', ms).execute()
  await db.schema.alterTable('incidents').addColumn('linesFrom', 'text').execute()
  const index = (name: string) => db.schema.createIndex(name).on('channelReviews')
  await index('channelReviewsByOwner').columns(['workspace', 'countsIn']).execute()
  await index('channelReviewsByReminder').column('remindAt').execute()
  await sql`update channel_reviews as r set of_review = case when review like 'open/%' then substr(review, 6) end, kind = case
    when review like 'later/%' then 'talk' when review like 'reported/%' then 'report'
    when review like 'corrected/%' then 'correction' when review like 'open/%' then 'doubt' when told_by = 'overheard' then 'guess'
    when subject like '%"joined":%' or subject like '%"isApart":true%' or exists (select 1 from unlogged_incidents
      where workspace = r.workspace and place = r.place and review = r.review and outages like '%"from"%') then 'review'
    else 'sum' end`.execute(db)
  const { rows } = await sql<{ subject: string }>`
    select subject from channel_reviews where subject like '%"countsIn"%'`.execute(db)
  for (const { subject } of rows)
    await sql`update channel_reviews set counts_in = ${JSON.parse(subject).countsIn ?? null} where subject = ${subject}`.execute(
      db,
    )
}

async function readings(db: Db, { ms, end }: Types): Promise<void> {
  await db.schema.alterTable('reviewLines').addColumn('reading', 'text').execute()
  await db.schema.alterTable('unloggedIncidents').addColumn('changedAt', ms).execute()
  const required = (name: string, texts: readonly string[], times: readonly string[]) =>
    [...texts, ...times].reduce(
      (table, each) => table.addColumn(each, texts.includes(each) ? 'text' : ms, (column) => column.notNull()),
      db.schema.createTable(name) as CreateTableBuilder<string, string>,
    )
  const watch = ['workspace', 'place', 'source']
  await end(
    required('watches', [...watch, 'name', 'state', 'setBy', 'zone'], ['since', 'sweptAt'])
      .addColumn('pattern', 'text')
      .addPrimaryKeyConstraint('watchesKey', watch),
  )
  await end(
    required('watchCursors', [...watch, 'thread'], ['readUntil', 'lastAt'])
      .addColumn('unreadSince', ms)
      .addColumn('unreadFrom', ms)
      .addColumn('editedFrom', ms)
      .addColumn('about', 'text')
      .addColumn('revision', 'integer', (column) => column.notNull())
      .addPrimaryKeyConstraint('watchCursorsKey', [...watch, 'thread']),
  )
  await db.schema.createIndex('watchCursorsByUnread').on('watchCursors').column('unreadSince').execute()
  const forgotten = required('forgottenPeople', ['workspace', 'hash'], ['at'])
  await end(forgotten.addPrimaryKeyConstraint('forgottenPeopleKey', ['workspace', 'hash']))
}

async function sharing(db: Db, { end }: Types): Promise<void> {
  await end(
    db.schema
      .createTable('sharing')
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('source', 'text', (column) => column.notNull())
      .addColumn('isTold', 'integer', (column) => column.notNull())
      .addPrimaryKeyConstraint('sharingKey', ['workspace', 'place', 'source']),
  )
}

async function breakdowns(db: Db, { ms, end }: Types): Promise<void> {
  let table: CreateTableBuilder<string, string> = db.schema.createTable('breakdowns')
  for (const name of ['workspace', 'place', 'slo', 'indicator', 'result'])
    table = table.addColumn(name, 'text', (column) => column.notNull())
  for (const name of ['startsAt', 'endsAt', 'at']) table = table.addColumn(name, ms, (column) => column.notNull())
  await end(table.addPrimaryKeyConstraint('breakdownsKey', ['workspace', 'slo', 'startsAt']))
}

async function policyMinimum(db: Db): Promise<void> {
  await db.schema.alterTable('policies').addColumn('minimum', 'integer').execute()
}

function pastReadingsTable(db: Db, ms: Types['ms']): CreateTableBuilder<string, string> {
  const required = [
    ['text', ['workspace', 'place', 'state', 'setBy', 'zone', 'channels']],
    [ms, ['orderedAt', 'askedFrom', 'startsAt', 'readUntil']],
    ['integer', ['messages', 'skipped', 'hasStops', 'isDue']],
  ] as const
  let table: CreateTableBuilder<string, string> = db.schema.createTable('pastReadings')
  for (const [type, names] of required)
    for (const name of names) table = table.addColumn(name, type, (column) => column.notNull())
  return table
    .addColumn('recordFrom', ms)
    .addColumn('ref', 'text')
    .addPrimaryKeyConstraint('pastReadingsKey', ['workspace', 'place'])
}

async function watchGaps(db: Db, { ms, end }: Types): Promise<void> {
  await db.schema.alterTable('watches').addColumn('orderedAt', ms).execute()
  for (const name of ['notedAt', 'unfetchedSince'])
    await db.schema.alterTable('watchCursors').addColumn(name, ms).execute()
  const gaps = (name: string) =>
    db.schema
      .createTable(name)
      .addColumn('workspace', 'text', (column) => column.notNull())
      .addColumn('place', 'text', (column) => column.notNull())
      .addColumn('source', 'text', (column) => column.notNull())
      .addColumn('startsAt', ms, (column) => column.notNull())
      .addPrimaryKeyConstraint(`${name}Key`, ['workspace', 'place', 'source', 'startsAt'])
  await end(pastReadingsTable(db, ms))
  await end(gaps('watchStops').addColumn('endsAt', ms))
  await end(
    gaps('missedTalk')
      .addColumn('endsAt', ms, (column) => column.notNull())
      .addColumn('reason', 'text', (column) => column.notNull()),
  )
}

async function sloSchedule(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('schedule', 'text').execute()
}

async function quizRevealTime(db: Db): Promise<void> {
  await db.schema.alterTable('schedules').addColumn('revealTime', 'text').execute()
}

async function basesAndCountedTimes(db: Db): Promise<void> {
  await db.schema.alterTable('reviewIncidents').addColumn('counted', 'text').execute()
  await db.schema.alterTable('suggestions').addColumn('counted', 'text').execute()
  await db.schema.alterTable('suggestions').addColumn('basis', 'text').execute()
}

async function sloService(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('service', 'text').execute()
}
