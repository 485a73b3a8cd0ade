// The database's tables, and the helpers that all queries are written with.

import {
  CamelCasePlugin,
  type CompiledQuery,
  expressionBuilder,
  type Kysely,
  type PluginTransformResultArgs,
  type QueryResult,
  type RawBuilder,
  type SelectQueryBuilder,
  sql,
  type UnknownRow,
  type UpdateQueryBuilder,
  type UpdateResult,
} from 'kysely'
import type {
  AlertRow,
  BreakdownRow,
  CallRow,
  ClaimRow,
  DocumentRow,
  Engine,
  InPlace,
  Installation,
  InWorkspace,
  KeptMessage,
  LeaseRow,
  Ms,
  PersonRow,
  PlaceRow,
  PolicyRow,
  RemovalRow,
  ReportRow,
  ReviewCard,
  SharingRow,
  SloRow,
  TermRow,
  ThreadRow,
  TokenRow,
  TrackerRow,
  UncheckedThread,
  UploadRow,
  WeeklyRow,
} from './schema.ts'
import type { AnswerRow, CardRow, Post, ScheduleRow } from './schema-quiz.ts'
import type { CursorRow, MissedMessagesRow, PastReadingRow, WatchRow, WatchStopRow } from './schema-watches.ts'

export interface Tables {
  readonly ninesSchema: { readonly version: number }
  readonly people: PersonRow
  readonly claims: ClaimRow
  readonly calls: CallRow
  readonly threads: ThreadRow
  readonly messages: KeptMessage
  readonly schedules: ScheduleRow
  readonly posts: Post
  readonly answers: AnswerRow
  readonly cards: CardRow
  readonly reports: ReportRow
  readonly slos: SloRow
  readonly reviewCards: ReviewCard
  readonly uncheckedThreads: UncheckedThread
  /** The channels and private threads that have turned off the reminders of their actions. */
  readonly muted: InPlace
  readonly policies: PolicyRow
  readonly weeklyPosts: WeeklyRow
  readonly terms: TermRow
  readonly installations: Installation
  readonly leases: LeaseRow
  readonly removals: RemovalRow
  /** The workspace that a channel of several workspaces is stored under. */
  readonly homes: InPlace
  readonly uploads: UploadRow
  readonly documents: DocumentRow
  readonly tokens: TokenRow
  readonly alerts: AlertRow
  readonly trackers: TrackerRow
  readonly watches: WatchRow
  readonly places: PlaceRow
  readonly sharing: SharingRow
  readonly watchCursors: CursorRow
  readonly watchStops: WatchStopRow
  readonly missedTalk: MissedMessagesRow
  readonly pastReadings: PastReadingRow
  readonly breakdowns: BreakdownRow
  /** Who has deleted their data in a workspace that watches, so that no reading brings their id back. */
  readonly forgottenPeople: InWorkspace & { readonly hash: string; readonly at: Ms }
}

export type Db = Kysely<Tables>

/** SQL for the clock of the database, in milliseconds since the epoch: one clock for all replicas. */
export const CLOCK: Readonly<Record<Engine, RawBuilder<Ms>>> = {
  sqlite: sql<Ms>`cast(unixepoch('subsec') * 1000 as integer)`,
  postgres: sql<Ms>`cast(extract(epoch from clock_timestamp()) * 1000 as bigint)`,
}

/** Whether a row's workspace still has the app. Nothing is posted to the others. */
export const HAS_THE_APP = sql<boolean>`workspace not in (select workspace from removals)`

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

/**
 * The plain queries on one table, such as `table(db, 'people').find({ workspace, person })`. Each takes a row or a filter with a
 * workspace, so none of them can reach another workspace.
 * @param keyColumns the columns of its primary key behind the workspace. Only `put` and `revise` need them.
 */
export function table<T extends TableName>(typed: Db, name: T, ...keyColumns: readonly (keyof Tables[T] & string)[]) {
  const db = typed as unknown as Kysely<AnyTables>
  const key = ['workspace', ...keyColumns]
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
      return Number(
        (await insert.onConflict((conflict) => conflict.doNothing()).executeTakeFirst()).numInsertedOrUpdatedRows,
      )
    },
    /** Inserts the row. If its key is taken, sets `changed` there, unless that row fails the `condition`. True if it wrote either. */
    put: async (...args: Parameters<typeof putting>): Promise<boolean> =>
      (await putting(...args).executeTakeFirst()).numInsertedOrUpdatedRows === 1n,
    /** Replaces the revision before. False if somebody else was faster. */
    async revise(
      row: Tables[T] & { readonly revision: number },
      changed: Partial<Tables[T]> = row,
    ): Promise<boolean> {
      const keyValues = Object.fromEntries(Object.entries(row).filter(([column]) => key.includes(column)))
      const previous = { ...keyValues, workspace: row.workspace, revision: row.revision - 1 }
      return (await update(previous as never, changed)) > 0
    },
  }
}

/** Rolls a transaction back, because somebody else was faster. */
export class Conflict extends Error {}

/** Runs a transaction. False, and nothing is written, if it throws a Conflict. */
export async function allOrNothing(db: Db, write: (step: Db) => Promise<void>): Promise<boolean> {
  try {
    await db.transaction().execute(write)
    return true
  } catch (error) {
    if (error instanceof Conflict) return false
    throw error
  }
}

/** A query for a longer list is rare, and isn't kept. */
const MOST_VALUES = 20

class Placeholder {
  readonly at: number

  constructor(at: number) {
    this.at = at
  }
}

/**
 * Compiles a frequent query once, and returns a function that runs it with its values. Kysely takes longer to build a small query than
 * the database takes to run it.
 * @param build is called once for each number of values. It gets placeholders, so it may only pass them on.
 */
export function prepared<P extends readonly (string | number)[], Row>(
  db: Db,
  build: (...values: P) => { compile(db: Db): CompiledQuery<Row> },
): (...values: P) => Promise<Row[]> {
  const byCount: CompiledQuery<Row>[] = []
  return async (...values) => {
    const query =
      byCount[values.length] ?? build(...(values.map((_, at) => new Placeholder(at)) as never)).compile(db)
    if (values.length <= MOST_VALUES) byCount[values.length] = query
    const parameters = query.parameters.map((value) => (value instanceof Placeholder ? values[value.at] : value))
    return (await db.executeQuery<Row>({ ...query, parameters })).rows
  }
}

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
const typedValue = (value: unknown): RawBuilder<unknown> =>
  typeof value === 'number' ? sql.lit(value) : sql.val(value)

/** Gives many rows their own new values in a few statements. One for each row takes half a minute for 30,000 rows on PostgreSQL. */
export async function updateRows(
  db: Db,
  { table, key, columns }: Update,
  rows: readonly Readonly<Record<string, unknown>>[],
): Promise<void> {
  const names = [...key, ...columns]
  const newValue = (name: string): RawBuilder<unknown> => sql.raw(`given.column${names.indexOf(name) + 1}`)
  const assignments = columns.map((name) => sql`${sql.ref(name)} = ${newValue(name)}`)
  const conditions = key.map((name) => sql`${sql.ref(name)} = ${newValue(name)}`)
  for (const batch of inBatches(rows)) {
    const values = batch.map((row) => sql`(${sql.join(names.map((name) => typedValue(row[name])))})`)
    await sql`update ${sql.table(table)} set ${sql.join(assignments)}
      from (values ${sql.join(values)}) as given where ${sql.join(conditions, sql` and `)}`.execute(db)
  }
}

/** SQLite overwrites deleted rows in its file, but its write-ahead log has copies of them until it's emptied. */
export async function emptyLog(db: Db, engine: Engine): Promise<void> {
  if (engine === 'sqlite') await sql`pragma wal_checkpoint(truncate)`.execute(db)
}

export type RowMaker = (values: readonly unknown[]) => UnknownRow

const fieldOf = (column: string): string => column.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())

/**
 * Kysely and node:sqlite build each row key by key, and V8 turns a wide one into a hash table, which is slow to read and to copy. Rows
 * that are copied from one blank row keep a fixed layout.
 */
export function rowMaker(columns: readonly string[]): RowMaker {
  const fields = columns.map(fieldOf)
  const blank: UnknownRow = Object.fromEntries(fields.map((field) => [field, null]))
  return (values) => {
    const row = { ...blank }
    for (let at = 0; at < fields.length; at++) row[fields[at] as string] = values[at]
    return row
  }
}

/** Translates the names of columns between SQL's snake case and our camel case. */
export class ColumnNames extends CamelCasePlugin {
  /** By the names of the columns. */
  readonly #makers = new Map<string, RowMaker>()

  override async transformResult({ result }: PluginTransformResultArgs): Promise<QueryResult<UnknownRow>> {
    const [first] = result.rows
    if (!first) return result
    const columns = Object.keys(first)
    const key = columns.join()
    // SQLite's rows come from `rowMaker` already.
    if (!key.includes('_')) return result
    const toRow = this.#makers.getOrInsertComputed(key, () => rowMaker(columns))
    return { ...result, rows: result.rows.map((stored) => toRow(Object.values(stored))) }
  }
}
