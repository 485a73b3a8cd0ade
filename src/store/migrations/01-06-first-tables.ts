// Steps 1 to 6: the first tables, for the quiz, installations, threads, SLOs and reviews.

import { sql } from 'kysely'
import type { Db } from '../table.ts'
import type { Types } from './types.ts'

export async function begin(db: Db, { ms, end }: Types): Promise<void> {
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

export async function installations(db: Db, { ms, end }: Types): Promise<void> {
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

export async function agesOfCalls(db: Db, { ms, now }: Types): Promise<void> {
  await db.schema
    .alterTable('calls')
    .addColumn('at', ms, (column) => column.notNull().defaultTo(0))
    .execute()
  // What was kept before is of this moment, so that no button ends sooner than it would have been said to.
  await db.updateTable('calls').set({ at: now }).execute()
  await db.schema.createIndex('callsByAge').on('calls').column('at').execute()
}

export async function threads(db: Db, { ms, end }: Types): Promise<void> {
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

export async function slos(db: Db, { ms, end }: Types): Promise<void> {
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

export async function reviews(db: Db, { ms, end }: Types): Promise<void> {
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
