// Backs up the SQLite file while the bot runs.

import { closeSync, existsSync, lstatSync, openSync, renameSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { backup, DatabaseSync } from 'node:sqlite'
import { pathToFileURL } from 'node:url'
import { describeStore, type StoreConfig } from '../config.ts'
import { StoreError } from '../errors.ts'

/** More than a SQLite file can have. */
const ALL_PAGES = 2 ** 31 - 1

/** Whether writing over this path loses nothing but an earlier backup. */
function isReplaceable(target: string): boolean {
  const stats = lstatSync(target)
  if (!stats.isFile()) return false
  if (stats.size === 0) return true
  let earlier: DatabaseSync | undefined
  try {
    // Unless it's opened as immutable, SQLite leaves a -wal file beside it.
    earlier = new DatabaseSync(new URL('?immutable=1', pathToFileURL(target)), { readOnly: true })
    return earlier.prepare('select version from nines_schema').get() !== undefined
  } catch {
    return false
  } finally {
    earlier?.close()
  }
}

/**
 * Copies the SQLite file to `target`: a consistent snapshot between two transactions, or nothing at all. An earlier backup is replaced;
 * only this user can read the copy. Throws a StoreError for PostgreSQL, which has its own tool, if `target` is any other file, and if the
 * file can't be copied.
 */
export async function backupStore(config: StoreConfig, target: string): Promise<void> {
  if (config.engine === 'postgres') {
    throw new StoreError(
      `To back up ${describeStore(config)}, run: pg_dump --format=custom --file="${target}" "$DATABASE_URL"`,
    )
  }
  const { file } = config
  if (file === ':memory:') throw new StoreError("There's nothing to back up, because this store is in memory")
  if (!existsSync(file)) throw new StoreError(`There's nothing to back up, because ${file} doesn't exist`)
  if (resolve(file) === resolve(target)) throw new StoreError(`${target} is the database itself`)
  if (existsSync(`${target}-wal`))
    throw new StoreError(`${target} is a database in use (${target}-wal exists). Choose another name`)
  if (existsSync(target) && !isReplaceable(target))
    throw new StoreError(`${target} exists and isn't a backup of Nines, so I've left it alone. Choose another name`)
  const draft = `${target}.part`
  rmSync(draft, { force: true })
  try {
    closeSync(openSync(draft, 'wx', 0o600))
    // A connection of its own never sees what another has begun; all pages in one step, since writers would start it over.
    const source = new DatabaseSync(file, { readOnly: true, timeout: 5000 })
    try {
      await backup(source, draft, { rate: ALL_PAGES })
    } finally {
      source.close()
    }
    renameSync(draft, target)
  } catch (error) {
    rmSync(draft, { force: true })
    throw new StoreError(`${file} can't be copied to ${target}: ${(error as Error).message}`, { cause: error })
  }
}
