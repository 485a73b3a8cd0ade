// Follows the writes of one call, so that its reply can say whether they were stored.
//
// A promise can't be cancelled, so a call that we've given up on would go on and write. Each write of an attempt therefore runs in a
// transaction, which only commits while the attempt is still wanted. It's found by AsyncLocalStorage, so no feature has to pass it on.

import { AsyncLocalStorage } from 'node:async_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import type { CompiledQuery, DatabaseConnection, Driver, QueryResult, TransactionSettings } from 'kysely'
import { TimeoutError, within } from '../lib/runtime/timeout.ts'

/** A call that has begun to write is finished if the database comes back within this time. */
export const SETTLE_MS = 10 * 60_000
const RETRY_MS = 1000

const running = new AsyncLocalStorage<Attempt>()

export const currentAttempt = (): Attempt | undefined => running.getStore()

/** For writes that nobody asked for, such as a migration or a new retention time. They neither count nor can be cancelled. */
export const asUpkeep = <T>(work: () => T): T => running.exit(work)

/** It doesn't keep a stopping process alive. */
export const beforeRetry = (): Promise<void> => sleep(RETRY_MS, undefined, { ref: false })

export class Attempt {
  /** The transactions that are stored, or may be. */
  commits = 0
  /** It's a change that somebody asked for, which is worth waiting for a slow database. */
  readonly isChange: boolean
  #isCancelled = false
  readonly #began = performance.now()

  constructor(isChange: boolean) {
    this.isChange = isChange
  }

  run<T>(work: () => Promise<T>): Promise<T> {
    return running.run(this, work)
  }

  /** True if it has stored nothing, and now never will. */
  cancel(): boolean {
    this.#isCancelled = this.commits === 0
    return this.#isCancelled
  }

  /** Whether it has stored a part, so that the rest is worth another try. */
  get mustFinish(): boolean {
    return this.commits > 0 && performance.now() - this.#began < SETTLE_MS
  }

  /** Throws if it's cancelled. A commit that fails is taken not to be stored, unless it throws an UnknownCommit. */
  async commit(send: () => Promise<void>): Promise<void> {
    if (this.#isCancelled) throw new TimeoutError('the call was given up')
    this.commits++
    try {
      await send()
    } catch (error) {
      if (!(error instanceof UnknownCommit)) this.commits--
      throw error
    }
  }
}

/** The connection broke during a commit, and the database never said how that ended. */
export class UnknownCommit extends Error {
  override readonly name = 'UnknownCommit'
}

/** Rejects with a TimeoutError if a read takes longer than `ms`. A change is waited for, and so is a call that has begun to write. */
export async function unlessSlow<T>(ms: number, work: Promise<T>): Promise<T> {
  const attempt = currentAttempt()
  if (attempt?.isChange) return work
  try {
    return await within(ms, work)
  } catch (error) {
    if (error instanceof TimeoutError && attempt && attempt.commits > 0) return work
    throw error
  }
}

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

/** Wraps an engine's driver, so that the running attempt decides about each commit that changes something. */
export const withAttempts = (driver: Driver): Driver => ({
  init: () => driver.init(),
  acquireConnection: async () => new AttemptConnection(await driver.acquireConnection(), driver),
  beginTransaction: (connection: AttemptConnection, settings) => connection.begin(settings),
  commitTransaction: (connection: AttemptConnection) => connection.commit(),
  rollbackTransaction: (connection: AttemptConnection) => connection.rollback(),
  releaseConnection: ({ inner }: AttemptConnection) => driver.releaseConnection(inner),
  destroy: () => driver.destroy(),
})
