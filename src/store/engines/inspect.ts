// Checks a store for `doctor` without changing it: can it be reached, is its schema known, and which encryption keys does it need?

import { accessSync, constants, existsSync, statfsSync } from 'node:fs'
import { dirname } from 'node:path'
import { describeStore, type StoreConfig } from '../config.ts'
import { damageAdvice, messageOf } from '../errors.ts'
import { HALF_RESTORED } from '../migrate.ts'
import { SCHEMA_VERSION } from '../migrations/migrations.ts'

type StoreCheck =
  { readonly ok: true; readonly says: string } | { readonly ok: false; readonly says: string; readonly fix: string }

const TABLE = 'nines_schema'

/** Never throws, and makes neither a file nor a table. */
export async function checkStore(config: StoreConfig): Promise<StoreCheck> {
  const place = describeStore(config)
  try {
    if (config.engine === 'sqlite') checkAccess(config.file)
    const rows = await rowsOf(config, TABLE, `select version from ${TABLE}`)
    if (!rows) return { ok: true, says: `${place} will be set up on the first start` }
    const version = Number(rows[0]?.version ?? 0)
    if (version > SCHEMA_VERSION)
      return {
        ok: false,
        says: `${place} was written by a newer Nines (schema ${version}, this program knows ${SCHEMA_VERSION})`,
        fix: 'Start that version, or restore a backup from before it',
      }
    if (config.engine === 'postgres' && (await inPostgres(config.url, TABLE, await HALF_RESTORED.query()))?.length)
      return { ok: false, says: `${place} ${HALF_RESTORED.says}`, fix: HALF_RESTORED.fix }
    const older = version < SCHEMA_VERSION ? ` (the next start upgrades it to ${SCHEMA_VERSION})` : ''
    return { ok: true, says: `${place}, schema ${version}${older}` }
  } catch (error) {
    const fix =
      config.engine === 'postgres'
        ? 'Check DATABASE_URL (host, port, user, password, name) and that the server accepts connections from here'
        : (damageAdvice(error) ?? 'Check DATA_DIR. This user needs write access to the folder and the file')
    return { ok: false, says: `${place} can't be used: ${messageOf(error)}`, fix }
  }
}

/** How many installations each encryption key has encrypted, by key id. Empty if there is no table yet. Throws what the database throws. */
export async function countByKey(config: StoreConfig): Promise<ReadonlyMap<string, number>> {
  const statement =
    'select key_id as id, count(*) as many from installations where key_id is not null group by key_id'
  const rows = await rowsOf(config, 'installations', statement)
  return new Map((rows ?? []).map(({ id, many }) => [String(id), Number(many)]))
}

/** The first start creates whatever is missing below this. */
const nearestExisting = (path: string): string =>
  existsSync(path) || dirname(path) === path ? path : nearestExisting(dirname(path))

/** Free space on the disk that a file is or will be on. */
export function freeBytes(file: string): number {
  const { bavail, bsize } = statfsSync(nearestExisting(file))
  return bavail * bsize
}

type Rows = readonly Readonly<Record<string, unknown>>[]

function checkAccess(file: string): void {
  if (existsSync(file)) accessSync(file, constants.R_OK | constants.W_OK)
  // The trailing slash fails if that is a file.
  else accessSync(`${nearestExisting(file)}/`, constants.W_OK | constants.X_OK)
}

/** The rows of a statement; undefined if its table doesn't exist. */
const rowsOf = (config: StoreConfig, table: string, statement: string): Promise<Rows | undefined> =>
  config.engine === 'postgres' ? inPostgres(config.url, table, statement) : inSqlite(config.file, table, statement)

async function inSqlite(file: string, table: string, statement: string): Promise<Rows | undefined> {
  if (!existsSync(file)) return undefined
  const { DatabaseSync } = await import('node:sqlite')
  const database = new DatabaseSync(file, { readOnly: true, timeout: 2000 })
  try {
    const found = database.prepare('select name from sqlite_master where name = ?').get(table)
    return found && database.prepare(statement).all()
  } finally {
    database.close()
  }
}

async function inPostgres(url: string, table: string, statement: string): Promise<Rows | undefined> {
  const { default: pg } = await import('pg')
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: 3000, query_timeout: 3000 })
  // If the server goes away in between, the query fails and reports it.
  client.on('error', () => {})
  try {
    await client.connect()
    const { rows } = await client.query('select to_regclass($1) as found', [table])
    return rows[0]?.found == null ? undefined : (await client.query(statement)).rows
  } finally {
    await client.end().catch(() => {})
  }
}
