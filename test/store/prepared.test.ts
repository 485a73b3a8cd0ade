// A prepared query is built once, and never runs with the values of another call.

import { Kysely, sql } from 'kysely'
import { expect, test, vi } from 'vitest'
import { prepared } from '../../src/store/prepared.ts'
import type { Tables } from '../../src/store/schema.ts'
import { openSqlite, sqliteDialect } from '../../src/store/sqlite.ts'

test('it is built once for each number of values, and each call gets its own', async () => {
  await using db = new Kysely<Tables>({ dialect: sqliteDialect(openSqlite(':memory:')) })
  const build = vi.fn(
    (name: string, ...parts: string[]) =>
      sql`select ${name} || ${'-'} || ${sql.join(parts, sql` || `)} || ${name} as text`,
  )
  const run = prepared(db, build)

  const found = await Promise.all([run('a', 'b'), run("'", '?'), run('c', 'd', 'e')])

  expect(found.flat()).toEqual([{ text: 'a-ba' }, { text: "'-?'" }, { text: 'c-dec' }])
  expect(build).toHaveBeenCalledTimes(2)
})
