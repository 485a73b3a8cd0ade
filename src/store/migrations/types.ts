// What differs between the engines when a step creates a table.

import { type CreateTableBuilder, type RawBuilder, sql } from 'kysely'
import type { Engine, Ms } from '../schema.ts'
import { CLOCK } from '../table.ts'

/** What a step of the migrations needs to know of its engine. */
export interface Types {
  /** Eight bytes: SQLite's strict tables know them as integer. */
  readonly ms: RawBuilder<unknown>
  /** Now, by the clock of the database. */
  readonly now: RawBuilder<Ms>
  /** Ends a table. SQLite holds columns to their type, and the row inside the primary key where that is asked for. */
  end<T extends string, C extends string>(table: CreateTableBuilder<T, C>, inKey?: 'in-key'): Promise<void>
}

export function typesOf(engine: Engine): Types {
  return {
    ms: engine === 'sqlite' ? sql`integer` : sql`bigint`,
    now: CLOCK[engine],
    async end(table, inKey) {
      const ended = engine === 'postgres' ? table : table.modifyEnd(inKey ? sql`strict, without rowid` : sql`strict`)
      await ended.execute()
    },
  }
}
