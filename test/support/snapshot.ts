// Copies all rows of a store and puts them back, so that a test can try many things from one state.

import { isDeepStrictEqual } from 'node:util'
import { sql } from 'kysely'
import { type Stored, untyped } from '../../src/features/record/queries.ts'
import type { Store } from '../../src/store/store.ts'
import type { Db } from '../../src/store/table.ts'

type Snapshot = ReadonlyMap<string, readonly Stored[]>

const TABLES_IN = {
  sqlite: sql<{ name: string }>`select name from sqlite_master where type = 'table' and name not like 'sqlite%'`,
  postgres: sql<{ name: string }>`select tablename as name from pg_tables where schemaname = current_schema`,
}

function snapshotQueries(typed: Db, engine: keyof typeof TABLES_IN) {
  const db = untyped(typed)

  async function take(): Promise<Snapshot> {
    const snapshot = new Map<string, Stored[]>()
    for (const { name } of (await TABLES_IN[engine].execute(db)).rows)
      snapshot.set(name, await db.selectFrom(name).selectAll().execute())
    return snapshot
  }

  async function restore(snapshot: Snapshot): Promise<void> {
    for (const [name, current] of await take()) {
      const rows = snapshot.get(name) ?? []
      if (isDeepStrictEqual(rows, current)) continue
      await db.deleteFrom(name).execute()
      if (rows.length > 0) await db.insertInto(name).values(rows).execute()
    }
  }
  return { take, restore }
}

export const snapshotsOf = (store: Store): ReturnType<typeof snapshotQueries> => store.use(snapshotQueries)
