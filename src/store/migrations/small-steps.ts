// The steps from 25 on that are too small for a file of their own.

import { type CreateTableBuilder, sql } from 'kysely'
import type { Db } from '../table.ts'
import { withColumns } from './30-record/record.ts'
import type { Types } from './types.ts'

export async function sloSchedule(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('schedule', 'text').execute()
}

export async function sharing(db: Db, { end }: Types): Promise<void> {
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

export async function quizRevealTime(db: Db): Promise<void> {
  await db.schema.alterTable('schedules').addColumn('revealTime', 'text').execute()
}

export async function breakdowns(db: Db, { ms, end }: Types): Promise<void> {
  let table: CreateTableBuilder<string, string> = db.schema.createTable('breakdowns')
  for (const name of ['workspace', 'place', 'slo', 'indicator', 'result'])
    table = table.addColumn(name, 'text', (column) => column.notNull())
  for (const name of ['startsAt', 'endsAt', 'at']) table = table.addColumn(name, ms, (column) => column.notNull())
  await end(table.addPrimaryKeyConstraint('breakdownsKey', ['workspace', 'slo', 'startsAt']))
}

export async function basesAndCountedTimes(db: Db): Promise<void> {
  await db.schema.alterTable('reviewIncidents').addColumn('counted', 'text').execute()
  await db.schema.alterTable('suggestions').addColumn('counted', 'text').execute()
  await db.schema.alterTable('suggestions').addColumn('basis', 'text').execute()
}

export async function sloService(db: Db): Promise<void> {
  await db.schema.alterTable('slos').addColumn('service', 'text').execute()
}

// The migration for what a review leaves to do: its postmortem, its actions and its repeats.

const NEW_TEXT_COLUMNS: readonly (readonly [table: string, column: string])[] = [
  ['lines', 'repeats'],
  ['reviewIncidents', 'postmortemWaiver'],
  ['reviewIncidents', 'joinedInto'],
]

export async function owedWork(db: Db): Promise<void> {
  for (const [table, column] of NEW_TEXT_COLUMNS)
    await db.schema.alterTable(table).addColumn(column, 'text').execute()
  await db.schema.createIndex('joinedIncidents').on('reviewIncidents').columns(['workspace', 'joinedInto']).execute()
}

// The migration for the channels that shared their reviews before 3.0.
//
// `company` opens those. But an open channel shows more than they had agreed to: uploads, who decided what, and all SLOs' actions.

/** The schema version that `company` makes. */
const WITH_COMPANY = 32

const HAS_NO_CHOICE = sql`(workspace, place) not in (select workspace, place from sharing)`

/** Nobody has read them yet, and they're the only channels to which `company` has given no state. */
async function keepClosed(db: Db): Promise<void> {
  await sql`update places set owed_notice = 'upgrade' where ${HAS_NO_CHOICE}`.execute(db)
  await sql`insert into sharing (workspace, place, state, answers_guests)
    select workspace, place, 'upgraded', 0 from places where ${HAS_NO_CHOICE}`.execute(db)
}

/**
 * People may rely on them by now, so they stay open. Only the log still tells which they are: `company` has emptied its entries on
 * sharing, and a later choice has values.
 */
async function oweWarning(db: Db): Promise<void> {
  const logged = sql`select workspace, place from changes where kind = 'sharing' and is_waiting = 0`
  await sql`update places set owed_notice = 'widened'
    where visibility in ('public', 'unknown')
      and (workspace, place) in (${logged} and act <> 'guests' group by workspace, place having count(coalesce(before, after)) = 0)
      and (${HAS_NO_CHOICE} or (workspace, place) in (${logged} and act = 'guests'))
      and (workspace, place) not in (select workspace, place from sharing where state is not null)`.execute(db)
}

export async function formerSharers(db: Db): Promise<void> {
  // All steps run in one transaction, which stores the new version last.
  const from = await db.selectFrom('ninesSchema').select('version').executeTakeFirst()
  await ((from?.version ?? 0) < WITH_COMPANY ? keepClosed(db) : oweWarning(db))
}

// The migration for freezes and approvers.

const NEW_COLUMNS = [
  ['policies', 'approvers', 'text'],
  ['overrides', 'passes', 'text'],
  ['changes', 'approver', 'text'],
  ['changes', 'isDecision', 'integer'],
] as const

export async function decisions(db: Db, types: Types): Promise<void> {
  for (const [table, column, type] of NEW_COLUMNS) await db.schema.alterTable(table).addColumn(column, type).execute()
  const columns = { text: 'workspace place id slo? person reason', ms: 'since until?', integer: 'isAnnounced' }
  const freezes = withColumns(db.schema.createTable('freezes'), columns, types)
  await types.end(freezes.addPrimaryKeyConstraint('freezesKey', ['workspace', 'id']))
}

// The migration for alerts: their table, and the tokens that send them.

export async function alerts(db: Db, types: Types): Promise<void> {
  const columns = { text: 'workspace place id slo key outage?', ms: 'startsAt endsAt? at', integer: 'impact?' }
  const table = withColumns(db.schema.createTable('alerts'), columns, types)
  await types.end(table.addPrimaryKeyConstraint('alertsKey', ['workspace', 'id']))
  await db.schema.createIndex('alertsBySlo').on('alerts').columns(['workspace', 'slo', 'id']).execute()
  await db.schema.createIndex('alertsByAge').on('alerts').column('at').execute()
  await sql`create index outages_from_alerts on review_incidents (ends_at) where told_by = 'alert'`.execute(db)
  for (const column of ['scope', 'ignoredFor', 'ignoredName'])
    await db.schema.alterTable('tokens').addColumn(column, 'text').execute()
  await db.schema.alterTable('tokens').addColumn('ignoredAt', types.ms).execute()
}
