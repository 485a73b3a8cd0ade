// The store: everything that outlives a restart, in SQLite or PostgreSQL.
//
// It has the schema and what all features share. A feature keeps its own queries, and runs them through `use`. If the database fails,
// callers see a StoreUnavailable.

import { existsSync } from 'node:fs'
import { type Dialect, Kysely, sql } from 'kysely'
import { within } from '../lib/runtime/timeout.ts'
import { ColumnNames } from './column-names.ts'
import { describeStore, KEEP_REMOVED_DAYS, type StoreConfig } from './config.ts'
import { storedDeletion } from './deletion.ts'
import { deleteDocumentCopies } from './document-copies.ts'
import { messageOf, openingError, StoreError, withStoreErrors } from './errors.ts'
import {
  ALERT_RETENTION_MS,
  CALL_RETENTION_MS,
  CLAIM_RETENTION_MS,
  createExpiry,
  DAY_MS,
  deleteOldest,
  type ExpiringTable,
  type ExpiryStep,
  onceADay,
  storedCalls,
  storedClaims,
  UPLOAD_RETENTION_MS,
} from './expiring.ts'
import { storedInstallations } from './installations.ts'
import { storedLeases } from './leases.ts'
import { migrate } from './migrate.ts'
import { storedPeople, storedZones } from './people.ts'
import { storedPlaces } from './places.ts'
import { eraseOldWords, expireRecord } from './record-expiry.ts'
import { eraseReplacedDocuments, REMOVED_TEXT_RETENTION_MS } from './removed-text.ts'
import type { Db, Engine, Ms, Tables } from './schema.ts'
import { storedThreads, THREAD_RETENTION_MS } from './threads.ts'
import { storedTokens, TOKEN_LIFETIME_MS } from './tokens.ts'
import { storedUncheckedThreads } from './unchecked-threads.ts'
import { storedWeeklyPosts } from './weekly-posts.ts'
import { createWriteCheck } from './write-check.ts'

export type Ready = { readonly ready: true } | { readonly ready: false; readonly reason: string }

export type Queries<Q> = (db: Db, engine: Engine) => Q

export type Store = Readonly<Awaited<ReturnType<typeof openStore>>>

/**
 * Opens the store; creates and migrates it as needed. Throws a StoreError that says what to do if it can't be reached or opened, or
 * if a newer program has written it. `onConnectionLost` is called for each connection that broke.
 */
export async function openStore(config: StoreConfig, onConnectionLost: (error: Error) => void = () => {}) {
  const { engine } = config
  const dialect = await dialectOf(config, onConnectionLost)
  const db = kyselyOver(dialect)
  const place = describeStore(config)
  try {
    if (!waitsForAChange(config)) await migrate(db, engine, place)
  } catch (error) {
    await db.destroy()
    if (error instanceof StoreError) throw error
    throw openingError(place, error)
  }
  const opened = new Map<Queries<object>, object>()
  function use<Q extends object>(queries: Queries<Q>): Q {
    if (!opened.has(queries)) opened.set(queries, withStoreErrors(queries(db, engine)))
    return opened.get(queries) as Q
  }
  const keepRemovedMs = (config.keepRemovedDays ?? KEEP_REMOVED_DAYS) * DAY_MS
  const deletion = withStoreErrors({
    ...storedDeletion(db, engine, keepRemovedMs),
    deleteOldest: (name: ExpiringTable, before: Ms, limit: number) => deleteOldest(db, name, before, limit),
    deleteCopies: () => deleteDocumentCopies(db),
    // PostgreSQL keeps its statistics by itself. Without any, SQLite reads all of a workspace's rows for one team's.
    async analyse(): Promise<void> {
      if (engine === 'sqlite') await sql`pragma optimize = 0x10012`.execute(db)
    },
    eraseReplaced: (before: Ms) => eraseReplacedDocuments(db, before),
  })
  const { checkWrites } = withStoreErrors(createWriteCheck(db))
  const ofRecord = withStoreErrors({
    expire: (now: Ms, limit: number) => expireRecord(db, now, limit),
    eraseWords: (before: Ms, limit: number) => eraseOldWords(db, engine, before, limit),
  })
  const oldest = (name: ExpiringTable) => (before: Ms, limit: number) => deletion.deleteOldest(name, before, limit)
  const expirySteps: readonly ExpiryStep[] = [
    [CALL_RETENTION_MS, oldest('calls')],
    [CLAIM_RETENTION_MS, oldest('claims')],
    [THREAD_RETENTION_MS, oldest('threads')],
    [THREAD_RETENTION_MS, oldest('messages')],
    [UPLOAD_RETENTION_MS, oldest('uploads')],
    [TOKEN_LIFETIME_MS, oldest('tokens')],
    [ALERT_RETENTION_MS, oldest('alerts')],
    [keepRemovedMs, deletion.deleteRemovedBefore],
    [0, onceADay(deletion.deleteCopies)],
    [0, onceADay(deletion.analyse)],
    [REMOVED_TEXT_RETENTION_MS, deletion.eraseReplaced],
    [0, ofRecord.expire],
    [REMOVED_TEXT_RETENTION_MS, ofRecord.eraseWords],
  ]
  return {
    /** A feature's own queries, on this database. Their failures become those of the store. */
    use,
    zones: use(storedZones),
    claims: use(storedClaims),
    calls: use(storedCalls),
    threads: use(storedThreads),
    people: use(storedPeople),
    uncheckedThreads: use(storedUncheckedThreads),
    weeklyPosts: use(storedWeeklyPosts),
    tokens: use(storedTokens),
    installations: use(storedInstallations),
    leases: use(storedLeases),
    places: use(storedPlaces),
    ...deletion,
    /** Deletes what has expired, a batch at a time. Call it often: it only looks every ten minutes. */
    deleteExpired: createExpiry(expirySteps),
    checkWrites,
    /** Whether the database can save something within `deadlineMs`. Never throws. */
    async ready(deadlineMs = 1000): Promise<Ready> {
      try {
        await within(deadlineMs, checkWrites())
        return { ready: true }
      } catch (error) {
        return { ready: false, reason: messageOf(error) }
      }
    },

    /** Waits for running queries, then disconnects. The store can't be used afterwards. */
    async close(): Promise<void> {
      // SQLite has one connection: once it is ours, nobody is in the middle of anything.
      if (engine === 'sqlite') await db.connection().execute(async () => {})
      await db.destroy()
    },
  }
}

/** Each engine's library is loaded only where it is used. */
async function dialectOf(config: StoreConfig, onConnectionLost: (error: Error) => void): Promise<Dialect> {
  if (config.engine === 'postgres') return (await import('./postgres.ts')).postgresDialect(config.url, onConnectionLost)
  const { openSqlite, sqliteDialect } = await import('./sqlite.ts')
  if (!waitsForAChange(config)) return sqliteDialect(openSqlite(config.file))
  const openMigrated = async (file: string) => {
    const database = openSqlite(file)
    await migrate(kyselyOver(sqliteDialect(database)), 'sqlite', file)
    return database
  }
  return sqliteDialect(await openMigrated(':memory:'), () => openMigrated(config.file))
}

const kyselyOver = (dialect: Dialect): Db => new Kysely<Tables>({ dialect, plugins: [new ColumnNames()] })

const waitsForAChange = (config: StoreConfig): boolean =>
  config.engine === 'sqlite' && config.whenWritten === true && !existsSync(config.file)

/** Opens the store when it's first needed. If it `isEmpty`, opening it just to read isn't worth the time. */
export type OpenStore<S = Store> = { (): Promise<S>; isEmpty?(): boolean }
