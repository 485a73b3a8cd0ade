// The migration that makes the record's tables, and fills them.

import type { CreateTableBuilder } from 'kysely'
import type { Db, Types } from './schema.ts'
import { convertRecord } from './to-record/convert.ts'
import { maskStoredSecrets } from './to-record/secrets.ts'

/** Names by their type, with "?" after those that may be null. Times are `ms`, and flags `integer`. */
type Columns = Partial<Record<'text' | 'ms' | 'integer', string>>

const ORIGIN = 'toldIn thread? audience toldBy author'

const TABLES: Readonly<Record<string, Columns>> = {
  reviews: { text: 'id thread? zone link? sharedWith?', integer: 'isPrivate' },
  reviewIncidents: {
    text: `id review slo? service? objective? phases counts severity? lead? note ${ORIGIN}`,
    ms: 'failed? toldAt startsAt endsAt? expiresAt? remindAt?',
    integer: 'number isLogged isRemoved isWaived',
  },
  suggestions: { text: `id incident phases counts ${ORIGIN}`, ms: 'failed? toldAt expiresAt?' },
  lines: {
    text: 'id review privateTo? sharedWith? teams? kind text role? owner? due? ticket? author? link? reading? setBy remindedOf?',
    ms: 'happenedAt? addedAt expiresAt?',
    integer: 'number isDone isWorded isRemoved',
  },
  postmortems: { text: 'id review privateTo? text sources basis quotes setBy', ms: 'writtenAt', integer: 'isWorded' },
  holds: { text: 'id slo? reason onlyIn? link?', ms: 'since until' },
  overrides: { text: 'id known person reason', ms: 'since until' },
  changes: {
    text: 'change person madeIn act purpose? reason undoes? slo? incident? kind before? after?',
    ms: 'at',
    integer: 'nth sequence isWaiting number?',
  },
}

/** Each begins with the workspace. */
const INDEXES = [
  ['reviews', 'place thread'],
  ['reviewIncidents', 'slo endsAt'],
  ['reviewIncidents', 'place number'],
  ['reviewIncidents', 'review'],
  ['reviewIncidents', 'toldIn isLogged'],
  ['suggestions', 'incident'],
  ['lines', 'review'],
  ['lines', 'place kind'],
  ['lines', 'sharedWith'],
  ['changes', 'sequence'],
  ['changes', 'place sequence'],
  ['changes', 'place number'],
  ['changes', 'incident'],
  ['reviewCards', 'id'],
  ['postmortems', 'review'],
] as const

export function withColumns(
  empty: CreateTableBuilder<string, string>,
  columns: Columns,
  { ms }: Types,
): CreateTableBuilder<string, string> {
  let table = empty
  for (const [type, names] of Object.entries(columns) as [keyof Columns, string][])
    for (const name of names.split(' '))
      table = table.addColumn(name.replace('?', ''), type === 'ms' ? ms : type, (column) =>
        name.endsWith('?') ? column : column.notNull(),
      )
  return table
}

export async function record(db: Db, types: Types): Promise<void> {
  for (const [name, columns] of Object.entries(TABLES)) {
    const table = withColumns(
      db.schema.createTable(name),
      { ...columns, text: `workspace place ${columns.text}` },
      types,
    )
    const key = name === 'changes' ? ['change', 'nth'] : ['id']
    await types.end(table.addPrimaryKeyConstraint(`${name}Key`, ['workspace', ...key]))
  }
  for (const [at, [table, columns]] of INDEXES.entries())
    await db.schema
      .createIndex(`${table}Index${at}`)
      .on(table)
      .columns(['workspace', ...columns.split(' ')])
      .execute()
  await convertRecord(db)
  await maskStoredSecrets(db)
}
