// A prepared query is built once, and no query gets the values or the columns of another.

import { Kysely, sql } from 'kysely'
import { expect, test, vi } from 'vitest'
import { openSqlite, sqliteDialect } from '../../src/store/engines/sqlite.ts'
import { ColumnNames, prepared, type Tables } from '../../src/store/table.ts'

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

test('two queries from one builder each get their own columns', async () => {
  const dialect = sqliteDialect(openSqlite(':memory:'))
  await using db = new Kysely<Tables>({ dialect, plugins: [new ColumnNames()] })
  const both = db.selectFrom(sql<{ firstOne: 1; other: 2 }>`(select 1 as first_one, 2 as other)`.as('t')).selectAll()

  expect(await both.clearSelect().select('other').execute()).toEqual([{ other: 2 }])
  expect(await both.execute()).toEqual([{ firstOne: 1, other: 2 }])
})
