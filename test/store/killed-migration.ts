// A process that tests kill: it migrates a store, says so once it has run a statement that starts with given words, and then hangs.

import { writeSync } from 'node:fs'
import { Kysely } from 'kysely'
import type { StoreConfig } from '../../src/store/config.ts'
import { postgresDialect } from '../../src/store/engines/postgres.ts'
import { openSqlite, sqliteDialect } from '../../src/store/engines/sqlite.ts'
import { migrate } from '../../src/store/migrate.ts'
import { ColumnNames, type Tables } from '../../src/store/table.ts'

const [json = '', words = ''] = process.argv.slice(2)
const config: StoreConfig = JSON.parse(json)

/** With so small a cache, SQLite has to write pages before the commit, as it does for a large store. */
function openSpilling(file: string) {
  const database = openSqlite(file)
  database.exec('pragma cache_size = 2')
  return database
}

const db = new Kysely<Tables>({
  dialect:
    config.engine === 'sqlite' ? sqliteDialect(openSpilling(config.file)) : postgresDialect(config.url, () => {}),
  plugins: [new ColumnNames()],
  log({ query }) {
    if (!query.sql.startsWith(words)) return
    writeSync(1, 'halfway\n')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  },
})
await migrate(db, config.engine, 'the store')
await db.destroy()
