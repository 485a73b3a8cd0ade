// A Kysely driver around that of an engine, which lets the running attempt decide about each commit that changes something.

import type { CompiledQuery, DatabaseConnection, Driver, QueryResult, TransactionSettings } from 'kysely'
import { currentAttempt } from './attempt.ts'

const WRITE = /^\s*(?:insert|update|delete)\b/i

class AttemptConnection implements DatabaseConnection {
  readonly inner: DatabaseConnection
  readonly #driver: Driver
  #isInTransaction = false
  #hasChanges = false

  constructor(inner: DatabaseConnection, driver: Driver) {
    this.inner = inner
    this.#driver = driver
  }

  async executeQuery<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    if (!WRITE.test(query.sql)) return this.inner.executeQuery(query)
    if (this.#isInTransaction) return this.#write(query)
    if (!currentAttempt()) return this.inner.executeQuery(query)
    // By itself, a statement that waits for a lock would be stored whenever it gets that.
    await this.begin({})
    try {
      const result = await this.#write<R>(query)
      await this.commit()
      return result
    } catch (error) {
      await this.rollback().catch(() => {})
      throw error
    }
  }

  streamQuery<R>(query: CompiledQuery, chunkSize: number): AsyncIterableIterator<QueryResult<R>> {
    return this.inner.streamQuery(query, chunkSize)
  }

  async begin(settings: TransactionSettings): Promise<void> {
    await this.#driver.beginTransaction(this.inner, settings)
    this.#isInTransaction = true
    this.#hasChanges = false
  }

  commit(): Promise<void> {
    this.#isInTransaction = false
    const send = (): Promise<void> => this.#driver.commitTransaction(this.inner)
    return (this.#hasChanges && currentAttempt()?.commit(send)) || send()
  }

  rollback(): Promise<void> {
    this.#isInTransaction = false
    return this.#driver.rollbackTransaction(this.inner)
  }

  async #write<R>(query: CompiledQuery): Promise<QueryResult<R>> {
    const result = await this.inner.executeQuery<R>(query)
    this.#hasChanges ||= result.rows.length > 0 || Boolean(result.numAffectedRows)
    return result
  }
}

export const withAttempts = (driver: Driver): Driver => ({
  init: () => driver.init(),
  acquireConnection: async () => new AttemptConnection(await driver.acquireConnection(), driver),
  beginTransaction: (connection: AttemptConnection, settings) => connection.begin(settings),
  commitTransaction: (connection: AttemptConnection) => connection.commit(),
  rollbackTransaction: (connection: AttemptConnection) => connection.rollback(),
  releaseConnection: ({ inner }: AttemptConnection) => driver.releaseConnection(inner),
  destroy: () => driver.destroy(),
})
