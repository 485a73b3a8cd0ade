// Connects Kysely to SQLite through node:sqlite: one connection, on which Kysely runs one query or transaction at a time.
//
// Another process may use the file too (a report, a backup, the next start beside a dying one): transactions take the write
// lock when they begin, so they never fail half-way, and a query that finds the file locked waits without blocking the event loop.
// This folder has all that differs between the two databases. For example, `{ engine: 'sqlite', file: 'data/nines.db' }` opens here.

import { closeSync, mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'
import { DatabaseSync, type SQLInputValue, type StatementSync } from 'node:sqlite'
import { setImmediate as turn, setTimeout as wait } from 'node:timers/promises'
import {
  CompiledQuery,
  type DatabaseConnection,
  type Dialect,
  type Driver,
  type QueryResult,
  SqliteAdapter,
  SqliteIntrospector,
  SqliteQueryCompiler,
} from 'kysely'
import { LRUCache } from 'lru-cache'
import { withAttempts } from '../attempt.ts'
import { openingError, SQLITE, sqliteCode } from '../errors.ts'
import { type RowMaker, rowMaker } from '../table.ts'

/** How long a statement waits inside SQLite, in milliseconds: short, since the event loop waits with it. */
const BUSY_MS = 20
const RETRY_MS = 30
/** About two and a half seconds in all: a platform waits three seconds for an answer. */
const MAX_TRIES = 50
const MAX_STATEMENTS = 200
/** So many queries or transactions may run before the event loop gets a turn. */
const QUERIES_PER_TURN = 32
/** Inside a transaction, the event loop gets a turn after statements with so many values. Only an import or the like has that many. */
const VALUES_PER_TURN = 4000
const QUERY = /^select\b/i
/**
 * What nearly every message writes: its claim, its thread and the state of a card. Those survive a crash of the
 * process without waiting for the disk, and the next other write takes them along. So a slow disk doesn't hold up every answer.
 */
const UNFLUSHED = [
  ...['claims', 'threads', 'review_cards'].map((name) => `insert into "${name}"`),
  'update "review_cards"',
  'insert into watch_cursors',
  'delete from "review_cards"',
]

/** Opens the file; creates it and its folder if needed, readable by this user only. Throws a StoreError if that fails. */
export function openSqlite(file: string): DatabaseSync {
  try {
    if (file !== ':memory:') {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
      closeSync(openSync(file, 'a', 0o600))
    }
    // Two processes that start together both turn the log on; this early nothing else waits for the event loop.
    const database = new DatabaseSync(file, { timeout: 5000, enableForeignKeyConstraints: true })
    database.exec(`
      pragma journal_mode = wal;
      pragma synchronous = full;
      pragma secure_delete = on;
      pragma journal_size_limit = ${64 * 1024 * 1024};
      pragma cache_size = -${16 * 1024};
      pragma busy_timeout = ${BUSY_MS};
    `)
    return database
  } catch (error) {
    throw openingError(file, error)
  }
}

/** `openFile` opens the database that replaces this one before the first statement that may change something. */
export function sqliteDialect(database: DatabaseSync, openFile?: () => Promise<DatabaseSync>): Dialect {
  return {
    createDriver: () => withAttempts(driverOf(new SqliteConnection(database, openFile))),
    createQueryCompiler: () => new SqliteQueryCompiler(),
    createAdapter: () => new SqliteAdapter(),
    createIntrospector: (db) => new SqliteIntrospector(db),
  }
}

function driverOf(connection: SqliteConnection): Driver {
  let queries = 0
  async function run(statement: string): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw(statement))
  }
  return {
    async init() {},
    async acquireConnection() {
      // SQLite answers synchronously, so a loop over queries would block the event loop. They're counted, not timed: a busy process has
      // always used up its time, so each query would wait for a whole turn, and the queue would only grow.
      if (++queries % QUERIES_PER_TURN === 0) await turn()
      return connection
    },
    beginTransaction: () => run('begin immediate'),
    commitTransaction: () => run('commit'),
    async rollbackTransaction() {
      // After some errors, such as a full disk, SQLite has rolled it back already.
      if (connection.database.isTransaction) await run('rollback')
    },
    async releaseConnection() {},
    async destroy() {
      if (connection.database.isOpen) connection.database.close()
    },
  }
}

interface Prepared {
  readonly statement: StatementSync
  /** How many columns it returns. */
  readonly width: number
  readonly toRow: RowMaker
  /** Undefined for a query, which writes nothing. */
  readonly flushes: boolean | undefined
}

class SqliteConnection implements DatabaseConnection {
  database: DatabaseSync
  #openFile: (() => Promise<DatabaseSync>) | undefined
  #flushes = true
  #valuesSinceTurn = 0
  readonly #prepared = new LRUCache<string, Prepared>({ max: MAX_STATEMENTS })

  constructor(database: DatabaseSync, openFile?: () => Promise<DatabaseSync>) {
    this.database = database
    this.#openFile = openFile
  }

  async executeQuery<R>({ sql, parameters }: CompiledQuery): Promise<QueryResult<R>> {
    if (this.#openFile && !QUERY.test(sql)) await this.#switchToFile(this.#openFile)
    const values = parameters as SQLInputValue[]
    if (this.#isTurnDue(values.length)) await turn()
    for (let tries = 1; ; tries++) {
      try {
        const { statement, width, toRow, flushes = this.#flushes } = this.#prepare(sql)
        // SQLite refuses the change inside a transaction. Its `begin` has switched flushing on.
        if (flushes !== this.#flushes && !this.database.isTransaction) this.#setFlushing(flushes)
        if (width === 0) return { rows: [], numAffectedRows: BigInt(statement.run(...values).changes) }
        const rows = statement.all(...values) as unknown as unknown[][]
        // A migration has changed the columns behind a `*`.
        const isStale = rows[0] && rows[0].length !== width && this.#prepared.delete(sql)
        return { rows: rows.map(isStale ? this.#prepare(sql).toRow : toRow) as R[] }
      } catch (error) {
        // A statement that found the file locked has done nothing, so it can be repeated as it is.
        if (sqliteCode(error) !== SQLITE.busy || tries === MAX_TRIES) throw error
        await wait(RETRY_MS)
      }
    }
  }

  // biome-ignore lint/correctness/useYield: the interface asks for it, and nothing here needs it
  async *streamQuery<R>(): AsyncIterableIterator<QueryResult<R>> {
    throw new Error('Queries are not streamed')
  }

  /** The transaction keeps the connection meanwhile, so other queries still wait for its end. */
  #isTurnDue(values: number): boolean {
    const isDue = this.#valuesSinceTurn >= VALUES_PER_TURN
    this.#valuesSinceTurn = this.database.isTransaction && !isDue ? this.#valuesSinceTurn + values : 0
    return isDue
  }

  async #switchToFile(openFile: () => Promise<DatabaseSync>): Promise<void> {
    const file = await openFile()
    this.database.close()
    this.database = file
    this.#prepared.clear()
    this.#flushes = true
    this.#openFile = undefined
  }

  #setFlushing(flushes: boolean): void {
    this.database.exec(`pragma synchronous = ${flushes ? 'full' : 'normal'}`)
    this.#flushes = flushes
  }

  #prepare(sql: string): Prepared {
    const known = this.#prepared.get(sql)
    if (known) return known
    const statement = this.database.prepare(sql)
    const flushes = QUERY.test(sql) ? undefined : !UNFLUSHED.some((start) => sql.startsWith(start))
    const columns = statement.columns().map(({ name }) => name)
    statement.setReturnArrays(true)
    const compiled = { statement, width: columns.length, toRow: rowMaker(columns), flushes }
    this.#prepared.set(sql, compiled)
    return compiled
  }
}
