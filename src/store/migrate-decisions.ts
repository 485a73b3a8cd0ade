// The migration for freezes and approvers.

import { withColumns } from './migrate-record.ts'
import type { Db, Types } from './schema.ts'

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
