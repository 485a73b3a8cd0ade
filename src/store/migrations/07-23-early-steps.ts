// Steps 7 to 23, which add cards, messages, documents, tokens and watches.

import { type CreateTableBuilder, type RawBuilder, sql } from 'kysely'
import type { Db } from '../table.ts'
import type { Types } from './types.ts'

export async function removalsAndUploads(db: Db, { ms, end }: Types): Promise<void> {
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

export async function cardsAndActions(db: Db, { ms, end }: Types): Promise<void> {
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

export async function quizChoices(db: Db, { ms }: Types): Promise<void> {
  await db.schema.alterTable('schedules').addColumn('pausedFrom', ms).execute()
  await db.schema
    .alterTable('schedules')
    .addColumn('level', 'text', (column) => column.notNull().defaultTo('mixed'))
    .execute()
}

/** Earlier versions didn't note which threads are private, so each thread's lines stay in it until the platform has been asked. */
export async function privateThreads(db: Db, { end }: Types): Promise<void> {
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

export async function phasesAndDetails(db: Db): Promise<void> {
  for (const column of ['phases', 'severity', 'lead'])
    await db.schema.alterTable('incidents').addColumn(column, 'text').execute()
  await db.schema.alterTable('reviewLines').addColumn('ticket', 'text').execute()
  await db.schema.alterTable('reviewCards').addColumn('lastChange', 'text').execute()
  await db.schema.alterTable('reviewCards').addColumn('isWanted', 'integer').execute()
}

/** Until now an SLO's channel could read the lines that other channels wrote, so its cards are rendered again without them. */
export async function sharedLines(db: Db): Promise<void> {
  await db.schema.alterTable('reviewLines').addColumn('sharedWith', 'text').execute()
  await sql`update review_cards set due_at = 0 where ref is not null and (workspace, place) in (
    select workspace, incident_place from review_lines where incident_place <> place)`.execute(db)
}

export async function messages(db: Db, { ms, end }: Types): Promise<void> {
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
export async function unloggedIncidents(db: Db, { ms, end }: Types): Promise<void> {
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

export async function trafficAndFailed(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('traffic', 'text').execute()
  await db.schema.alterTable('incidents').addColumn('failed', 'text').execute()
}

export async function documents(db: Db, { ms, end }: Types): Promise<void> {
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

export async function wordedLines(db: Db): Promise<void> {
  await db.schema.alterTable('reviewLines').addColumn('isWorded', 'integer').execute()
}

/** Review lines also have two new kinds from here on, and the version keeps out a release that can't read them. */
export async function channelReviews(db: Db, { ms, end }: Types): Promise<void> {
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

export async function tokensAndTrackers(db: Db, { ms, end }: Types): Promise<void> {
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
export async function pendingKinds(db: Db, { ms }: Types): Promise<void> {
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

export async function readings(db: Db, { ms, end }: Types): Promise<void> {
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

export async function policyMinimum(db: Db): Promise<void> {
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

export async function watchGaps(db: Db, { ms, end }: Types): Promise<void> {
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
