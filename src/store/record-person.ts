// Takes a person out of the record. The rows in its log lose the same as those in its tables, so Undo can't bring them back.

import { sql } from 'kysely'
import { mention, SOMEBODY } from '../lib/format/mentions.ts'
import { ownerField, ownersOf } from '../lib/format/owners.ts'
import { readingOf, sourcesLeft } from './entry-sources.ts'
import { FIELD_NAMES, PERSON_FIELDS } from './incident-fields.ts'
import {
  auditEntryContains,
  contains,
  eraseLoggedEntries,
  type Fields,
  hasIncident,
  markReviewCards,
  recordOf,
  rewriteAuditEntries,
} from './record-rows.ts'
import type { Db } from './schema.ts'
import { updateRows } from './update-rows.ts'

/** Each table with a column that says who stored a row, and one that says where. */
export const RECORD_AUTHORS = [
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

export const ERASED_ENTRY = { text: '', owner: null, ticket: null, author: null, link: null, reading: null } as const

function withoutPerson(row: Fields, person: string): Fields {
  const them = mention(person)
  const without: Record<string, unknown> = { ...row }
  // A link leads to the message, and so to who wrote it.
  if (row.author === them || String(row.reading).includes(them)) without.link = null
  if (row.person === person) without.reason = ''
  for (const name of ['author', 'setBy', 'person']) if (row[name] === person) without[name] = ''
  for (const name of ['author', ...PERSON_FIELDS]) if (row[name] === them) without[name] = null
  if (typeof row.owner === 'string')
    without.owner = ownerField(ownersOf({ owner: row.owner }).filter((owner) => owner !== them))
  for (const [name, value] of Object.entries(without))
    if (typeof value === 'string') without[name] = value.replaceAll(them, SOMEBODY)
  return without
}

/** Erases their unsorted notes, and the unlogged entries whose words a reading has only from them. */
async function eraseOwnEntries(db: Db, workspace: string, person: string): Promise<void> {
  const record = recordOf(db)
  const them = mention(person)
  const lines = record.selectFrom('lines').selectAll().where('workspace', '=', workspace)
  const notes = await lines.where((eb) => eb.and({ kind: 'unsorted', setBy: person })).execute()
  const read = await lines
    .where('setBy', 'in', ['', person])
    .where(contains('reading', them))
    .where(sql<boolean>`not ${hasIncident(sql`i.is_logged = 1`)}`)
    .execute()
  const onlyTheirs = read.filter((line) => {
    const { digest, from = [] } = readingOf(line)
    return (
      digest !== undefined &&
      !sourcesLeft(
        line,
        from.filter(({ by }) => by !== them),
      )
    )
  })
  const erased = [...notes, ...onlyTheirs]
  for (const { id } of erased)
    await record
      .updateTable('lines')
      .set({ ...ERASED_ENTRY, isRemoved: 1 })
      .where((eb) => eb.and({ workspace, id }))
      .execute()
  await eraseLoggedEntries(
    db,
    workspace,
    erased.map(({ id }) => id),
  )
  await markReviewCards(
    db,
    workspace,
    erased.map(({ review }) => review),
  )
}

async function removeFromLog(db: Db, workspace: string, person: string): Promise<void> {
  const record = recordOf(db)
  const them = mention(person)
  const entries = record.selectFrom('changes').where('workspace', '=', workspace)
  const waiting = entries
    .select('change')
    .where('isWaiting', '=', 1)
    .where((eb) =>
      eb.or([eb('person', '=', person), auditEntryContains(them), auditEntryContains(JSON.stringify(person))]),
    )
  await record.deleteFrom('changes').where('workspace', '=', workspace).where('change', 'in', waiting).execute()
  const naming = await entries
    .selectAll()
    .where((eb) => eb.or([auditEntryContains(person), auditEntryContains(them)]))
    .execute()
  await rewriteAuditEntries(db, naming, (row) => withoutPerson(row, person))
  const log = record.updateTable('changes').where('workspace', '=', workspace)
  await log.set({ person: '', reason: '' }).where('person', '=', person).execute()
  await log.set({ approver: '' }).where('approver', '=', person).execute()
  await log
    .set({ reason: sql`replace(reason, ${them}, ${SOMEBODY})` })
    .where(contains('reason', them))
    .execute()
}

/** Resolves to how many open actions were theirs alone. Call it in a transaction. */
export async function removeFromRecord(db: Db, workspace: string, person: string): Promise<number> {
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
      select * from ${sql.table(name)} where workspace = ${workspace} and (${sql.join(naming, sql` or `)})`.execute(db)
    const without = rows.map((row) => withoutPerson(row, person))
    const columns = Object.keys(rows[0] ?? {}).filter((column) =>
      rows.some((row, at) => row[column] !== without[at]?.[column]),
    )
    if (columns.length > 0) await updateRows(db, { table: name, key: ['workspace', 'id'], columns }, without)
    await markReviewCards(
      db,
      workspace,
      rows.flatMap(({ review }) => review ?? []),
    )
  }
  await removeFromLog(db, workspace, person)
  return actions.length
}
