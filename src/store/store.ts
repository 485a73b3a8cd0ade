// The store: everything that outlives a restart, in SQLite or PostgreSQL. If the database fails, callers see a StoreUnavailable.
//
//   const store = await openStore({ engine: 'sqlite', file: 'data/nines.db' })
//   await store.zones.set('W1', 'U1', 'Europe/Berlin')
//   await store.use(watchQueries).all('W1')
//
// queries/ has what several features share, and a feature runs its own through `use` too. engines/ connects to the databases,
// deletion/ deletes and expires data, and migrations/ has the frozen steps that have led to today's schema.

import { randomBytes, randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { type Dialect, Kysely } from 'kysely'
import { within } from '../lib/runtime/timeout.ts'
import { describeStore, KEEP_REMOVED_DAYS, type StoreConfig } from './config.ts'
import { storedPlaces } from './deletion/channel.ts'
import { storedDeletion } from './deletion/deletion.ts'
import { storedExpiry } from './deletion/expiry.ts'
import { countStoreFailures, messageOf, openingError, StoreError, withStoreErrors } from './errors.ts'
import { migrate } from './migrate.ts'
import { storedInstallations, storedTokens } from './queries/credentials.ts'
import { storedPeople, storedZones } from './queries/people.ts'
import { storedCalls, storedClaims, storedLeases } from './queries/short-lived.ts'
import { storedThreads, storedUncheckedThreads } from './queries/threads.ts'
import { storedWeeklyPosts } from './queries/weekly-posts.ts'
import { DAY_MS, type Engine } from './schema.ts'
import { ColumnNames, type Db, type Tables, table } from './table.ts'

export type Ready = { readonly ready: true } | { readonly ready: false; readonly reason: string }

type Queries<Q> = (db: Db, engine: Engine) => Q

export type Store = Readonly<Awaited<ReturnType<typeof openStore>>>

/**
 * Opens the store; creates and migrates it as needed. Throws a StoreError that says what to do if it can't be reached or opened, or
 * if a newer program has written it. `onConnectionLost` is called for each connection that broke.
 */
export async function openStore(config: StoreConfig, onConnectionLost: (error: Error) => void = () => {}) {
  const { engine } = config
  const db = kyselyOver(await dialectOf(config, onConnectionLost))
  const place = describeStore(config)
  try {
    if (!waitsForAChange(config)) await migrate(db, engine, place)
  } catch (error) {
    await db.destroy()
    if (error instanceof StoreError) throw error
    throw openingError(place, error)
  }
  const opened = new Map<Queries<object>, object>()
  const use = <Q extends object>(queries: Queries<Q>): Q =>
    opened.getOrInsertComputed(queries, () => withStoreErrors(queries(db, engine))) as Q
  const keepRemovedMs = (config.keepRemovedDays ?? KEEP_REMOVED_DAYS) * DAY_MS
  const { checkWrites } = use(createWriteCheck)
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
    ...withStoreErrors(storedDeletion(db, engine, keepRemovedMs)),
    ...withStoreErrors(storedExpiry(db, engine, keepRemovedMs)),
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
  if (config.engine === 'postgres')
    return (await import('./engines/postgres.ts')).postgresDialect(config.url, onConnectionLost)
  const { openSqlite, sqliteDialect } = await import('./engines/sqlite.ts')
  if (!waitsForAChange(config)) return sqliteDialect(openSqlite(config.file))
  const openMigrated = async (file: string) => {
    const database = openSqlite(file)
    await migrate(kyselyOver(sqliteDialect(database)), 'sqlite', file)
    return database
  }
  return sqliteDialect(await openMigrated(':memory:'), () => openMigrated(config.file))
}

const kyselyOver = (dialect: Dialect): Db => new Kysely<Tables>({ dialect, plugins: [new ColumnNames()] })

/** Whether the file is only created by the first change. Until then, an empty database in memory answers. */
const waitsForAChange = (config: StoreConfig): boolean =>
  config.engine === 'sqlite' && config.whenWritten === true && !existsSync(config.file)

/** Opens the store when it's first needed. If it `isEmpty`, opening it just to read isn't worth the time. */
export type OpenStore<S = Store> = { (): Promise<S>; isEmpty?(): boolean }

/** A small row may still fit into a page of a full database. This is more than saving an outage takes. */
const ROOM_BYTES = 128 * 1024

/** Tries a write that leaves nothing behind, because a database that is full or read-only still answers every read. */
function createWriteCheck(db: Db) {
  /** How many failures there had been when a write last worked. */
  let failuresBefore: number | undefined
  const failuresAtStart = countStoreFailures()
  return {
    /**
     * Rejects if the database can't save. Health checks come often, so they only ask for room at the start and after a failure.
     * `isThorough` always does, since the failure may have been another replica's. With `isOnlyAfterFailure`, it mostly writes nothing.
     */
    async checkWrites({ isThorough = false, isOnlyAfterFailure = false } = {}): Promise<void> {
      const failures = countStoreFailures()
      if (isOnlyAfterFailure && failures === (failuresBefore ?? failuresAtStart)) return
      const needsRoom = isThorough || failures !== failuresBefore
      // Random, because PostgreSQL compresses long texts.
      const text = needsRoom ? randomBytes(ROOM_BYTES / 2).toString('hex') : ''
      const key = { workspace: 'write-check', hash: randomUUID() }
      await db.transaction().execute(async (step) => {
        await table(step, 'calls').add({ ...key, text, at: 0 })
        await table(step, 'calls').remove(key)
      })
      failuresBefore = failures
    },
  }
}
