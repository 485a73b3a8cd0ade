// The plain queries on one table. Each takes a row or a filter with a workspace, so none of them can reach another workspace.

import type { Kysely, RawBuilder, SelectQueryBuilder, UpdateQueryBuilder, UpdateResult } from 'kysely'
import { expressionBuilder, sql } from 'kysely'
import type { Db, Tables } from './schema.ts'

type TableName = Exclude<keyof Tables, 'ninesSchema'>

/** The values that columns must have. Null means that it isn't set. */
type Filter<T extends TableName> = Partial<Tables[T]> & { readonly workspace: string }

type Values<T extends TableName> = { readonly [C in keyof Tables[T]]: Tables[T][C] | RawBuilder<Tables[T][C]> }

/** Kysely can't check columns while the table is a type parameter, so the signatures below do that. */
type AnyTables = Record<string, Record<string, unknown>>

/** Kysely would make a new one, with all of its methods, for each callback that asks for it. */
const eb = expressionBuilder<AnyTables, string>()

// Not `eb.and(filter)`, which drops a condition whose value is undefined.
const filterCondition = (filter: object) =>
  eb.and(Object.entries(filter).map(([column, value]) => eb(column, value === null ? 'is' : '=', value)))

/** @param rest the columns of its primary key behind the workspace. Only `put` and `revise` need them. */
export function table<T extends TableName>(typed: Db, name: T, ...rest: readonly (keyof Tables[T] & string)[]) {
  const db = typed as unknown as Kysely<AnyTables>
  const key = ['workspace', ...rest]
  const select = (filter: Filter<T>): SelectQueryBuilder<Tables, T, Tables[T]> =>
    db.selectFrom<string>(name).selectAll().where(filterCondition(filter)) as never
  const updating = (filter: Filter<T>): UpdateQueryBuilder<Tables, T, T, UpdateResult> =>
    db.updateTable<string>(name).where(filterCondition(filter)) as never
  /** Resolves to how many rows it changed. */
  const update = async (filter: Filter<T>, to: Partial<Tables[T]>): Promise<number> =>
    Number(
      (await db.updateTable<string>(name).set(to).where(filterCondition(filter)).executeTakeFirst()).numUpdatedRows,
    )
  const putting = (row: Values<T>, changed: Partial<Values<T>> = row, condition = sql<boolean>`true`) =>
    db
      .insertInto<string>(name)
      .values(row as never)
      .onConflict((conflict) => conflict.columns(key).doUpdateSet(changed).where(condition))
  return {
    select,
    putting,
    updating,
    update,
    find: (filter: Filter<T>): Promise<Tables[T] | undefined> => select(filter).executeTakeFirst() as never,
    /** True if there was a row. */
    remove: async (filter: Filter<T>): Promise<boolean> =>
      (await db.deleteFrom<string>(name).where(filterCondition(filter)).executeTakeFirst()).numDeletedRows > 0n,
    /** Inserts those whose key is free. Resolves to how many that were, so of two who try the same row, one gets 0. */
    async add(...rows: readonly Tables[T][]): Promise<number> {
      const insert = db.insertInto<string>(name).values(rows as never)
      return Number((await insert.onConflict((it) => it.doNothing()).executeTakeFirst()).numInsertedOrUpdatedRows)
    },
    /** Inserts the row. If its key is taken, sets `changed` there, unless that row fails the `condition`. True if it wrote either. */
    put: async (...given: Parameters<typeof putting>): Promise<boolean> =>
      (await putting(...given).executeTakeFirst()).numInsertedOrUpdatedRows === 1n,
    /** Replaces the revision before. False if somebody else was faster. */
    async revise(row: Tables[T] & { readonly revision: number }, changed: Partial<Tables[T]> = row): Promise<boolean> {
      const keyValues = Object.fromEntries(Object.entries(row).filter(([column]) => key.includes(column)))
      return (
        (await update({ ...keyValues, workspace: row.workspace, revision: row.revision - 1 } as never, changed)) > 0
      )
    },
  }
}

/** Rolls a transaction back, because somebody else was faster. */
export class Conflict extends Error {}

/** Runs a transaction. False, and nothing is written, if it throws a Conflict. */
export const allOrNothing = (db: Db, write: (step: Db) => Promise<void>): Promise<boolean> =>
  db
    .transaction()
    .execute(write)
    .then(
      () => true,
      (error: unknown) => (error instanceof Conflict ? false : Promise.reject(error)),
    )
