// Runs the migrations in one transaction under a lock, so that replicas that start together never see half a schema.

import {
  CamelCasePlugin,
  DummyDriver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
  sql,
} from 'kysely'
import { asUpkeep } from './attempt.ts'
import { StoreError } from './errors.ts'
import { STEPS } from './migrations/migrations.ts'
import { typesOf } from './migrations/types.ts'
import type { Engine } from './schema.ts'
import type { Db, Tables } from './table.ts'

/** Any number that nobody else in the database locks. */
const LOCK = 999_999_001

/** The schema version that gave each table its name. The steps are run without a database, to see what they create. */
async function tableVersions(): Promise<Map<string, number>> {
  const versions = new Map<string, number>()
  let version = 0
  const db = new Kysely<Tables>({
    dialect: {
      createDriver: () => new DummyDriver(),
      createQueryCompiler: () => new PostgresQueryCompiler(),
      createAdapter: () => new PostgresAdapter(),
      createIntrospector: (kysely) => new PostgresIntrospector(kysely),
    },
    plugins: [new CamelCasePlugin()],
    log({ query }) {
      const [, name] = /(?:^create table|rename to) "(\w+)"/.exec(query.sql) ?? []
      if (name && !versions.has(name)) versions.set(name, version)
    },
  })
  for (const up of STEPS) {
    version++
    await up(db, typesOf('postgres'))
  }
  return versions
}

/** `pg_restore --clean` drops only the tables of its dump, so an older dump leaves newer tables behind. */
export const HALF_RESTORED = {
  /** The query has a row for each table that is newer than the schema. */
  async query(): Promise<string> {
    const tables = [...(await tableVersions())].map(([name, since]) => `('${name}', ${since})`)
    return `select name from (values ${tables}) as newer (name, since)
      where to_regclass(name) is not null and since > (select version from nines_schema)`
  },
  says: 'has tables that are newer than its schema, probably from before a backup was restored over it',
  fix: 'Stop the bot and restore the backup into an empty database, as in docs/operating.md',
}

/**
 * Brings the schema up to this program's version; does nothing where it is there already.
 * Throws a StoreError, with nothing changed, where a newer program has written it or it's half restored.
 */
export const migrate = (db: Db, engine: Engine, place: string, steps = STEPS): Promise<void> =>
  asUpkeep(() => runSteps(db, engine, place, steps))

async function runSteps(db: Db, engine: Engine, place: string, steps: typeof STEPS): Promise<void> {
  await db.transaction().execute(async (step) => {
    // SQLite's transactions hold the file from their beginning, so no other lock is needed there.
    if (engine === 'postgres') await sql`select pg_advisory_xact_lock(${LOCK})`.execute(step)
    await step.schema
      .createTable('ninesSchema')
      .ifNotExists()
      .addColumn('version', 'integer', (column) => column.notNull())
      .execute()
    const version = (await step.selectFrom('ninesSchema').select('version').executeTakeFirst())?.version ?? 0
    if (version > steps.length) {
      throw new StoreError(
        `${place} was written by a newer Nines (its schema is version ${version}, this program knows ${steps.length}). ` +
          'Start that version again, or restore a backup from before it',
      )
    }
    if (version === steps.length) return
    if (engine === 'postgres' && (await sql.raw(await HALF_RESTORED.query()).execute(step)).rows.length > 0)
      throw new StoreError(`${place} ${HALF_RESTORED.says}. ${HALF_RESTORED.fix}`)
    for (const up of steps.slice(version)) await up(step, typesOf(engine))
    await step.deleteFrom('ninesSchema').execute()
    await step.insertInto('ninesSchema').values({ version: steps.length }).execute()
  })
}
