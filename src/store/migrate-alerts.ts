// The migration for alerts: their table, and the tokens that send them.

import { sql } from 'kysely'
import { withColumns } from './migrate-record.ts'
import type { Db, Types } from './schema.ts'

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
