// Which table holds each kind of row, and how a row is encoded there.

import type { Kysely } from 'kysely'
import type { AuditEntry, RowKind, Rows } from '../../store/record.ts'
import type { Db } from '../../store/schema.ts'

export type Stored = Record<string, unknown>

interface Table {
  readonly name: string
  /** The columns of its primary key, behind the workspace. */
  readonly key: readonly string[]
  readonly json?: readonly string[]
  /** Booleans, which are stored as 1 and 0. */
  readonly flags?: readonly string[]
}

export const TABLES: Readonly<Record<RowKind | 'entry', Table>> = {
  review: { name: 'reviews', key: ['id'], flags: ['isPrivate'] },
  incident: {
    name: 'reviewIncidents',
    key: ['id'],
    json: ['phases', 'objective', 'counted'],
    flags: ['isLogged', 'isRemoved'],
  },
  news: { name: 'badNews', key: ['id'], json: ['phases', 'counted'] },
  line: { name: 'lines', key: ['id'], flags: ['isDone', 'isWorded', 'isRemoved'] },
  postmortem: { name: 'postmortems', key: ['id'], json: ['sources', 'basis', 'quotes'], flags: ['isWorded'] },
  hold: { name: 'holds', key: ['id'] },
  override: { name: 'overrides', key: ['id'], json: ['known', 'passes'] },
  freeze: { name: 'freezes', key: ['id'], flags: ['isAnnounced'] },
  slo: { name: 'slos', key: ['id'] },
  policy: { name: 'policies', key: ['place'] },
  tracker: { name: 'trackers', key: ['place'] },
  sharing: { name: 'sharing', key: ['place'] },
  muted: { name: 'muted', key: ['place'] },
  entry: { name: 'changes', key: ['change', 'nth'], json: ['before', 'after'], flags: ['isWaiting', 'isDecision'] },
}

type AllRows = Rows & { readonly entry: AuditEntry }
export type TableKind = keyof AllRows
export type RowOf<K extends TableKind> = AllRows[K]

/** The record's tables hold JSON and flags, so `encode` and `decode` give their rows a type. */
export const untyped = (db: Db): Kysely<Record<string, Stored>> => db as never

export function encode(kind: TableKind, row: object): Stored {
  const { json = [], flags = [] } = TABLES[kind]
  const stored: Stored = { ...row }
  for (const name of json) stored[name] = (stored[name] ?? null) === null ? null : JSON.stringify(stored[name])
  for (const name of flags) stored[name] = stored[name] ? 1 : 0
  return stored
}

/** Converts the rows in place, since there may be thousands. */
export function decode<K extends TableKind>(kind: K, rows: readonly Stored[]): RowOf<K>[] {
  const { json = [], flags = [] } = TABLES[kind]
  for (const row of rows) {
    for (const name of json) row[name] &&= JSON.parse(row[name] as string)
    for (const name of flags) row[name] = row[name] === 1
  }
  return rows as never
}

/** The values of a row's primary key. */
export const keyOf = (kind: TableKind, row: object): Stored =>
  Object.fromEntries(['workspace', ...TABLES[kind].key].map((name) => [name, (row as Stored)[name]]))
