// Gives many rows their own new values in a few statements. One for each row takes half a minute for 30,000 rows on PostgreSQL.

import { type RawBuilder, sql } from 'kysely'
import type { Db } from './schema.ts'

const ROWS_AT_ONCE = 500

/** A statement can only have so many values. */
export function* inBatches<T>(all: readonly T[]): Generator<T[]> {
  for (let from = 0; from < all.length; from += ROWS_AT_ONCE) yield all.slice(from, from + ROWS_AT_ONCE)
}

interface Update {
  readonly table: string
  /** The columns that tell the rows apart. */
  readonly key: readonly string[]
  /** The columns to set. */
  readonly columns: readonly string[]
}

/** PostgreSQL takes a parameter in `values` for text, so a number has to be a literal. */
const typed = (value: unknown): RawBuilder<unknown> => (typeof value === 'number' ? sql.lit(value) : sql.val(value))

export async function updateRows(
  db: Db,
  { table, key, columns }: Update,
  rows: readonly Readonly<Record<string, unknown>>[],
): Promise<void> {
  const names = [...key, ...columns]
  const given = (name: string): RawBuilder<unknown> => sql.raw(`given.column${names.indexOf(name) + 1}`)
  const assignments = columns.map((name) => sql`${sql.ref(name)} = ${given(name)}`)
  const conditions = key.map((name) => sql`${sql.ref(name)} = ${given(name)}`)
  for (const batch of inBatches(rows)) {
    const values = batch.map((row) => sql`(${sql.join(names.map((name) => typed(row[name])))})`)
    await sql`update ${sql.table(table)} set ${sql.join(assignments)}
      from (values ${sql.join(values)}) as given where ${sql.join(conditions, sql` and `)}`.execute(db)
  }
}
