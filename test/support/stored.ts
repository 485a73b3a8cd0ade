// Opens copies of the stores in test/stored, on either engine, and reads their rows.

import { copyFileSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import pg from 'pg'
import { onTestFinished } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { open } from '../../src/cli/open.ts'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import type { Poster } from '../../src/core/platform/adapter.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { openStore } from '../../src/store/store.ts'
import { SHARED_CHANNEL } from './every-kind.ts'
import { watchFaults } from './faults.ts'
import type { PostgresServer } from './postgres.ts'

export const STORED = join(import.meta.dirname, '../stored')

export const RELEASES = globSync('*.db', { cwd: `${STORED}/releases` }).map((name) => name.replace('.db', ''))

/** Whether a release, or a file such as `schema-7.sql`, is older than 2.0, whose schema 30 brought the record. */
export function isBeforeRecord(name: string): boolean {
  const schema = /^schema-(\d+)/.exec(name)?.[1]
  if (schema) return Number(schema) < 30
  const major = /^(?:releases.)?(\d+)\./.exec(name)?.[1]
  return major === undefined || Number(major) < 2
}

export type Row = Readonly<Record<string, unknown>>

export const linesOf = <Line>(name: string): Line[] =>
  readFileSync(join(STORED, name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

/** Counts and times are eight bytes wide in PostgreSQL, and come as text by default. */
const types: pg.CustomTypesConfig = {
  getTypeParser: (id: number) => (id === pg.types.builtins.INT8 ? Number : pg.types.getTypeParser(id)),
}

export async function query(config: StoreConfig, text: string): Promise<Row[]> {
  if (config.engine === 'sqlite') {
    using database = new DatabaseSync(config.file, { enableForeignKeyConstraints: false })
    return database
      .prepare(text)
      .all()
      .map((row) => ({ ...row }))
  }
  const client = new pg.Client({ connectionString: config.url, types })
  await client.connect()
  return client
    .query(text)
    .then(({ rows }) => rows)
    .finally(() => client.end())
}

/** All rows by their tables, in an order that's the same in both engines. */
export async function allRows(config: StoreConfig, only?: readonly string[]): Promise<Record<string, Row[]>> {
  const tables = {
    sqlite: "select name from sqlite_master where type = 'table' and name not like 'sqlite%'",
    postgres: 'select tablename as name from pg_tables where schemaname = current_schema()',
  }
  const names = only ?? (await query(config, tables[config.engine])).map(({ name }) => String(name))
  const printed = (row: Row): string => JSON.stringify(Object.entries(row).sort())
  const all: Record<string, Row[]> = {}
  for (const name of names)
    all[name] = (await query(config, `select * from ${name}`)).sort((a, b) => printed(a).localeCompare(printed(b)))
  return all
}

export function copyOf(name: string): StoreConfig {
  const folder = mkdtempSync(join(tmpdir(), 'nines-stored-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  copyFileSync(join(STORED, name), join(folder, 'nines.db'))
  return { engine: 'sqlite', file: join(folder, 'nines.db') }
}

/** A dump goes into the schema "public", and here every store has a schema of its own. */
export async function restoreDump(name: string, server: PostgresServer): Promise<StoreConfig> {
  const config = { engine: 'postgres', url: await server.fresh() } as const
  const [{ own } = {}] = await query(config, 'select current_schema() as own')
  await query(config, readFileSync(join(STORED, name), 'utf8'))
  await query(config, `drop schema ${own}; alter schema public rename to ${own}; create schema public`)
  return config
}

export async function migrated(config: StoreConfig): Promise<StoreConfig> {
  await (await openStore(config)).close()
  return config
}

export const said = (reply: Reply) => ({ answer: reply.answer, text: plainReply(reply) })

export const memberIn = (workspace: string, place: string, thread: string, now: string): Asker => ({
  ...INSIDER,
  ...{ workspace, place, thread, conversation: { id: thread }, person: 'U1', name: 'Kai' },
  ...{ direct: false, manager: true, zone: async () => 'UTC', now: Temporal.Instant.from(now) },
})

/** The bot on a store, whose channels are all public. */
export async function openBotOn(store: StoreConfig) {
  const sent: { readonly ref: string | undefined; readonly text: string }[] = []
  function note(reply: Reply, ref?: string) {
    sent.push({ ref, text: plainReply(reply) })
    return { outcome: 'posted', reference: ref ?? 'new' }
  }
  const describe = async (_: string, id: string) => ({
    id,
    name: id,
    isPrivate: false,
    isShared: id === SHARED_CHANNEL,
  })
  const visibilityOf = (id: string) => (/^dm|-private/.test(id) ? 'missing' : 'public')
  const locate = async (_: string, ids: readonly string[]) =>
    new Map(ids.map((name) => [name, { name, visibility: visibilityOf(name) }]))
  const poster = {
    post: async (_workspace: string, _place: string, reply: Reply) => note(reply),
    edit: async (_workspace: string, ref: string, reply: Reply) => note(reply, ref),
    channels: () => ({ describe, locate }),
  } as unknown as Poster
  const config = readEnvironment({})
  const { bot, parts } = await open({ ...config, store }, { poster, ...watchFaults() })
  onTestFinished(() => parts.close())
  return { bot, parts, sent }
}
