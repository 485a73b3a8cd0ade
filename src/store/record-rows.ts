// The record's rows as its tables hold them, for deletion and expiry, which work on all of them and log nothing.

import { type Kysely, type RawBuilder, sql } from 'kysely'
import type { AuditEntry, BadNews, Entry, Freeze, Hold, Incident, Override, Postmortem, Review } from './record.ts'
import { type Db, updateRows } from './table.ts'

/** Flags are 1 and 0, and lists and objects are JSON. */
type Encoded<Row> = {
  readonly [C in keyof Row]: Row[C] extends boolean
    ? 0 | 1
    : Row[C] extends string | number | null
      ? Row[C]
      : string | null
}

export interface RecordTables {
  readonly reviews: Encoded<Review>
  readonly reviewIncidents: Encoded<Required<Incident>>
  readonly badNews: Encoded<Required<BadNews>>
  readonly lines: Encoded<Required<Entry>>
  readonly postmortems: Encoded<Postmortem>
  readonly holds: Encoded<Hold>
  readonly overrides: Encoded<Override>
  readonly freezes: Encoded<Freeze>
  readonly changes: Encoded<AuditEntry>
}

export const RECORD_TABLES = [
  'reviews',
  'reviewIncidents',
  'badNews',
  'lines',
  'postmortems',
  'holds',
  'overrides',
  'freezes',
  'changes',
] as const

export const recordOf = (db: Db): Kysely<RecordTables> => db as never

/** Any row of the record, as a table or an entry of the log has it. */
export type Fields = Readonly<Record<string, unknown>>

/** SQL for whether a column contains a text. Unlike `like`, it has no wildcards and minds the case in both engines. */
export const contains = (column: string, text: string): RawBuilder<boolean> =>
  sql`replace(${sql.ref(column)}, ${text}, '') <> ${sql.ref(column)}`

export const auditEntryContains = (text: string): RawBuilder<boolean> =>
  sql`(${contains('before', text)} or ${contains('after', text)})`

/** Rewrites the rows that these audit entries hold as `before` and `after`. If `rewrite` returns null, that row is erased. */
export async function rewriteAuditEntries(
  db: Db,
  entries: readonly RecordTables['changes'][],
  rewrite: (row: Fields, kind: AuditEntry['kind']) => Fields | null,
): Promise<void> {
  const rewritten = (json: string | null, kind: AuditEntry['kind']): string | null => {
    const row = json === null ? null : rewrite(JSON.parse(json), kind)
    return row && JSON.stringify(row)
  }
  const rows = entries.map((entry) => ({
    ...entry,
    before: rewritten(entry.before, entry.kind),
    after: rewritten(entry.after, entry.kind),
  }))
  await updateRows(db, { table: 'changes', key: ['workspace', 'change', 'nth'], columns: ['before', 'after'] }, rows)
}

/** What is left of an entry whose words are erased. */
export const ERASED_ENTRY = { text: '', owner: null, ticket: null, author: null, link: null, reading: null } as const

/** The log keeps no words of these entries, and so their changes can't be undone. */
export async function eraseLoggedEntries(db: Db, workspace: string, lines: readonly { id: string }[]): Promise<void> {
  if (lines.length === 0) return
  const record = recordOf(db)
  const erased = new Set(lines.map(({ id }) => id))
  const entries = await record
    .selectFrom('changes')
    .selectAll()
    .where((eb) => eb.and({ workspace, kind: 'line' }))
    .where(auditEntryContains('"id":'))
    .execute()
  const ofLines = entries.filter(({ before, after }) => erased.has(JSON.parse(after ?? before ?? '{}').id))
  await rewriteAuditEntries(db, ofLines, () => null)
}

/** Deletes the entries that fit, with their words in the log. */
export async function deleteEntries(
  db: Db,
  workspace: string,
  condition: RawBuilder<boolean>,
): Promise<Pick<RecordTables['lines'], 'id' | 'review' | 'isRemoved'>[]> {
  const deletion = recordOf(db).deleteFrom('lines').where('workspace', '=', workspace).where(condition)
  const lines = await deletion.returning(['id', 'review', 'isRemoved']).execute()
  await eraseLoggedEntries(db, workspace, lines)
  return lines
}

/** Deletes the incidents that fit, with their bad news. The log keeps their numbers and figures, but no note. */
export async function deleteIncidents(
  db: Db,
  workspace: string,
  condition: RawBuilder<boolean>,
): Promise<RecordTables['reviewIncidents'][]> {
  const record = recordOf(db)
  const ids = sql<string>`(select id from review_incidents where workspace = ${workspace} and ${condition})`
  const entries = record.selectFrom('changes').selectAll().where('workspace', '=', workspace)
  const noted = await entries.where('kind', '=', 'incident').where('incident', 'in', ids).execute()
  await rewriteAuditEntries(db, noted, (row) => ({ ...row, note: '' }))
  await record.deleteFrom('badNews').where('workspace', '=', workspace).where('incident', 'in', ids).execute()
  return record
    .deleteFrom('reviewIncidents')
    .where('workspace', '=', workspace)
    .where(condition)
    .returningAll()
    .execute()
}

/** Deletes the postmortems whose reviews have lost all their incidents for good, with their texts in the log. */
export async function deleteOrphanedPostmortems(db: Db, workspace: string): Promise<void> {
  const record = recordOf(db)
  const deleted = await record
    .deleteFrom('postmortems')
    .where('workspace', '=', workspace)
    .where(sql<boolean>`not exists (select 1 from review_incidents i
      where i.workspace = postmortems.workspace and i.review = postmortems.review)`)
    .where(sql<boolean>`not ${contains('sources', '"hasNoIncident"')}`)
    .returning(['workspace', 'id'])
    .execute()
  for (const row of deleted)
    await record
      .updateTable('changes')
      .set({ before: null, after: null })
      .where((eb) => eb.and({ workspace: row.workspace, kind: 'postmortem' }))
      .where(auditEntryContains(`"id":"${row.id}"`))
      .execute()
}

/** Whether the review of a row in `lines` has an incident that fits. */
export const hasIncident = (condition: RawBuilder<boolean> = sql`true`): RawBuilder<boolean> =>
  sql`exists (select 1 from review_incidents i
    where i.workspace = lines.workspace and i.review = lines.review and ${condition})`

/** Whether a row in `lines` belongs to no incident, not even a removed one. */
export const IS_APART = sql<boolean>`not ${hasIncident()}`

/** Whether a row in `reviews` has neither an incident nor an entry. */
export const IS_EMPTY_REVIEW = sql<boolean>`(
  not exists (select 1 from review_incidents i where i.workspace = reviews.workspace and i.review = reviews.id)
  and not exists (select 1 from lines l where l.workspace = reviews.workspace and l.review = reviews.id))`
