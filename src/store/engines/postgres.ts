// Connects Kysely to PostgreSQL: a small connection pool with a timeout on every wait, which finds out how a lost commit ended.

import {
  CompiledQuery,
  type Dialect,
  PostgresAdapter,
  PostgresDriver,
  PostgresIntrospector,
  PostgresQueryCompiler,
} from 'kysely'
import pg from 'pg'
import { beforeRetry, currentAttempt, UnknownCommit, withAttempts } from '../attempt.ts'

const INT8 = 20

/** In milliseconds. Our queries take a few, so one that takes this long won't answer at all. */
const CONNECT_MS = 3000
const STATEMENT_MS = 10_000
const MAX_CONNECTIONS = 10

/** Sums and counts are eight bytes wide in PostgreSQL; ours fit a number. */
const types: pg.CustomTypesConfig = {
  getTypeParser: (id: number, format?: 'text' | 'binary') =>
    id === INT8 && format !== 'binary' ? Number : pg.types.getTypeParser(id, format),
}

/** `onConnectionLost` is called for each connection that broke; the next query opens another. */
export function postgresDialect(url: string, onConnectionLost: (error: Error) => void): Dialect {
  const pool = new pg.Pool({
    connectionString: url,
    application_name: 'nines',
    max: MAX_CONNECTIONS,
    connectionTimeoutMillis: CONNECT_MS,
    statement_timeout: STATEMENT_MS,
    idle_in_transaction_session_timeout: STATEMENT_MS,
    // `statement_timeout` is enforced by the server; this one is for a server that has gone silent.
    query_timeout: STATEMENT_MS + 2000,
    keepAlive: true,
    types,
  })
  // The pool listens only while a connection is idle; one that breaks inside a transaction would end the process.
  pool.on('error', () => {})
  pool.on('connect', (client) => client.on('error', onConnectionLost))
  return {
    createDriver: () => withAttempts(new SettlingDriver(pool)),
    createQueryCompiler: () => new PostgresQueryCompiler(),
    createAdapter: () => new PostgresAdapter(),
    createIntrospector: (db) => new PostgresIntrospector(db),
  }
}

/** A commit whose answer is lost may be stored or not. The server knows which, by the id of its transaction. */
class SettlingDriver extends PostgresDriver {
  readonly #pool: pg.Pool

  constructor(pool: pg.Pool) {
    super({ pool })
    this.#pool = pool
  }

  override async commitTransaction(connection: Parameters<PostgresDriver['rollbackTransaction']>[0]): Promise<void> {
    const attempt = currentAttempt()
    if (!attempt) return super.commitTransaction(connection)
    const query = CompiledQuery.raw('select txid_current_if_assigned()::text as id')
    const id = (await connection.executeQuery<{ id: string | null }>(query)).rows[0]?.id
    try {
      await super.commitTransaction(connection)
    } catch (cause) {
      if (!id) throw cause
      // If the connection is broken, this makes Kysely discard it.
      await this.rollbackTransaction(connection).catch(() => {})
      while (attempt.mustFinish && !this.#pool.ending) {
        const status = await this.#statusOf(id).catch(() => undefined)
        if (status === 'committed') return
        if (status === 'aborted') throw cause
        await beforeRetry()
      }
      throw new UnknownCommit('the database never said how a commit ended', { cause })
    }
  }

  /** Over a connection of its own, since those of the pool may all be waiting for the same. */
  async #statusOf(id: string): Promise<string | undefined> {
    const client = new pg.Client(this.#pool.options)
    client.on('error', () => {})
    try {
      await client.connect()
      return (await client.query('select txid_status($1) as status', [id])).rows[0]?.status
    } finally {
      client.end().catch(() => {})
    }
  }
}
