// What is SQLite's own: the file, others that use it, copies of it.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { setTimeout as wait } from 'node:timers/promises'
import { Kysely, sql } from 'kysely'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { storedAnswers } from '../../src/features/quiz/queries/answers.ts'
import { storedPosts } from '../../src/features/quiz/queries/posts.ts'
import { backupStore } from '../../src/store/engines/backup.ts'
import { openSqlite, sqliteDialect } from '../../src/store/engines/sqlite.ts'
import { StoreError } from '../../src/store/errors.ts'
import { cardQueue } from '../../src/store/queries/card-queue.ts'
import { storedZones } from '../../src/store/queries/people.ts'
import { storedClaims } from '../../src/store/queries/short-lived.ts'
import { storedThreads } from '../../src/store/queries/threads.ts'
import { openStore, type Store } from '../../src/store/store.ts'
import { ColumnNames, type Tables } from '../../src/store/table.ts'
import { tied } from '../support/children.ts'
import { effort } from '../support/effort.ts'
import { direct, newPost } from '../support/stores.ts'

let folder: string
let file: string
let store: Store

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'nines-sqlite-'))
  file = join(folder, 'not', 'yet', 'there', 'nines.db')
  store = await openStore({ engine: 'sqlite', file })
})
afterEach(async () => {
  await store.close()
  rmSync(folder, { recursive: true, force: true })
})

describe('the file', () => {
  test('is made on the first start, with its folders, for its owner alone', () => {
    expect(statSync(file).mode & 0o777).toBe(0o600)
    expect(statSync(join(folder, 'not')).mode & 0o777).toBe(0o700)
  })

  test('is one file again when the store is closed', async () => {
    await store.zones.set('W', 'U', 'UTC')
    await store.close()

    expect(readdirSync(join(file, '..'))).toEqual(['nines.db'])
    store = await openStore({ engine: 'sqlite', file })
  })

  test('waits for the disk at every commit, except for a claim, a thread or a card outside a transaction', async () => {
    const database = openSqlite(file)
    const db = new Kysely<Tables>({ dialect: sqliteDialect(database), plugins: [new ColumnNames()] })
    const flushed: unknown[] = []
    database.function('note', (level) => flushed.push(level === 2))
    for (const table of ['claims', 'threads', 'people', 'review_cards'])
      database.exec(`create temp trigger on_${table} after insert on ${table}
        begin select note(synchronous) from pragma_synchronous; end`)

    await storedClaims(db).claim('W', 'first', 1)
    await storedZones(db).set('W', 'U', 'UTC')
    await storedThreads(db).keep({ workspace: 'W', place: 'C', thread: '1' }, '{}', 1)
    await db.transaction().execute((inside) => storedClaims(inside).claim('W', 'second', 1))
    await cardQueue(db).want({ workspace: 'W', place: 'C', id: 'card', room: '', thread: null }, 1)
    await storedZones(db).set('W', 'V', 'UTC')
    await db.destroy()

    expect(flushed).toEqual([false, true, false, true, false, true])
  })

  test('gives a statement the columns of today, after another process has changed its table', async () => {
    await using db = new Kysely<Tables>({ dialect: sqliteDialect(openSqlite(file)) })
    const read = async () => (await sql`select * from trial`.execute(db)).rows
    await direct({ engine: 'sqlite', file }, 'create table trial as select 1 as gone, 2 as kept')
    expect(await read()).toEqual([{ gone: 1, kept: 2 }])
    await direct({ engine: 'sqlite', file }, 'alter table trial drop column gone')

    expect(await read()).toEqual([{ kept: 2 }])
  })

  test('has a write-ahead log, and holds references', async () => {
    const columns = await direct({ engine: 'sqlite', file }, 'select * from pragma_journal_mode')
    const orphan = direct({ engine: 'sqlite', file }, "insert into answers values ('W', 'none', 'U', 'C', 0, 1, 1)")

    expect(columns).toEqual([{ journal_mode: 'wal' }])
    await expect(orphan).rejects.toThrow('FOREIGN KEY')
    await expect(direct({ engine: 'sqlite', file }, "insert into claims values ('W', 'k', 'soon')")).rejects.toThrow(
      'cannot store TEXT value in INTEGER column',
    )
  })

  test('that is no database, or can not be made, is named', async () => {
    const text = join(folder, 'text.db')
    writeFileSync(text, 'This is no database at all, '.repeat(100))

    for (const bad of [text, join(text, 'below', 'nines.db'), folder]) {
      const opened = openStore({ engine: 'sqlite', file: bad })
      await expect(opened).rejects.toThrow(StoreError)
      await expect(opened).rejects.toThrow(bad)
    }
  })

  test('may be the memory, which starts empty every time', async () => {
    const memory = await openStore({ engine: 'sqlite', file: ':memory:' })
    await memory.zones.set('W', 'U', 'UTC')
    const other = await openStore({ engine: 'sqlite', file: ':memory:' })

    expect([await memory.zones.get('W', 'U'), await other.zones.get('W', 'U')]).toEqual(['UTC', undefined])
    await expect(backupStore({ engine: 'sqlite', file: ':memory:' }, join(folder, 'copy.db'))).rejects.toThrow(
      'is in memory',
    )
    await Promise.all([memory.close(), other.close()])
  })
})

describe('another process', () => {
  const program = (body: string): string[] => [
    '--input-type=module',
    '--eval',
    `import { openStore } from ${JSON.stringify(join(import.meta.dirname, '../../src/store/store.ts'))}
     const store = await openStore({ engine: 'sqlite', file: ${JSON.stringify(file)} })
     ${body}
     await store.close()`,
  ]

  test('writes to the same file at the same time, and no key is won twice', async () => {
    const child = tied(
      spawn(
        process.execPath,
        program(
          'let won = 0; for (let n = 0; n < 400; n++) if (await store.claims.claim("W", String(n), 2)) won++; console.log(won)',
        ),
        { stdio: ['ignore', 'pipe', 'inherit'] },
      ),
    )
    const said = once(child.stdout, 'data')
    let own = 0
    for (let n = 399; n >= 0; n--) {
      if (await store.claims.claim('W', `${n}`, 1)) own++
      if (n % 20 === 0) await wait(5)
    }
    const theirs = Number(String((await said)[0]))

    expect(own + theirs).toBe(400)
    expect((await direct({ engine: 'sqlite', file }, 'select count(*) as n from claims'))[0]).toEqual({ n: 400 })
  })

  test('finds everything after we are gone, and leaves the file as it was', async () => {
    await store.zones.set('W', 'U', 'Asia/Tokyo')
    await store.close()
    const { stdout } = spawnSync(process.execPath, program('console.log(await store.zones.get("W", "U"))'), {
      encoding: 'utf8',
    })

    expect(stdout.trim()).toBe('Asia/Tokyo')
    store = await openStore({ engine: 'sqlite', file })
  })

  test('that holds the file for a while makes us wait, with the event loop free', async () => {
    const other = new DatabaseSync(file)
    other.exec('begin immediate')
    let turns = 0
    const ticking = setInterval(() => turns++, 10)
    const claimed = store.claims.claim('W', 'k', 1)
    await wait(400)
    const meanwhile = turns
    other.exec('commit')

    expect(await claimed).toBe(true)
    expect(meanwhile).toBeGreaterThan(5)
    clearInterval(ticking)
    other.close()
  })

  test('that holds the file for good does not keep us from reading, and is told of when we write', async () => {
    expect(await store.ready()).toEqual({ ready: true })
    const other = new DatabaseSync(file)
    other.exec('begin immediate')

    expect(await store.zones.get('W', 'U')).toBeUndefined()
    const writing = store.claims.claim('W', 'k', 1)
    expect(await store.ready(200)).toEqual({ ready: false, reason: 'no answer within 200 ms' })
    await expect(writing).rejects.toThrow('database is locked')
    other.exec('rollback')
    expect(await store.claims.claim('W', 'k', 1)).toBe(true)
    other.close()
  })
})

describe('a press', () => {
  test('takes as much work among 200,000 answers as among few', { tags: 'timed' }, async () => {
    const post = (await store.use(storedPosts).claim(newPost({ workspace: 'W' })))?.id ?? ''
    let person = 0
    const presses = () =>
      effort(async () => {
        for (let n = 0; n < 100; n++) {
          const one = { person: `N${++person}`, option: 1, correct: true, at: n, editAt: n }
          await store.use(storedPosts).find('W', post)
          await store.use(storedAnswers).add({ workspace: 'W', post, ...one })
        }
      })
    const few = await presses()
    await direct(
      { engine: 'sqlite', file },
      `with recursive n(n) as (select 1 union all select n + 1 from n where n < 200000)
       insert into answers select 'W', '${post}', 'U' || n, 'C1', n % 4, n % 2, n from n`,
    )

    // Reading them all would take a hundred times as long.
    expect(await presses()).toBeLessThan(few * 8)
  })
})

describe('a queue of queries', () => {
  test('is worked off in a few turns of the event loop, however long the work between them takes', async () => {
    let turns = 0
    let next = setImmediate(function count() {
      turns++
      next = setImmediate(count)
    })
    const blocked = new Int32Array(new SharedArrayBuffer(4))
    const answers = Array.from({ length: 100 }, () =>
      store.zones.get('W', 'U').then(() => Atomics.wait(blocked, 0, 0, 4)),
    )
    await Promise.all(answers)
    clearImmediate(next)

    expect(turns).toBeGreaterThan(1)
    expect(turns).toBeLessThan(10)
  })
})

test('a long transaction gives the event loop turns, but nobody sees its rows unless it commits', async () => {
  const db = new Kysely<{ rows: { id: number } }>({ dialect: sqliteDialect(openSqlite(':memory:')) })
  await sql`create table rows (id integer)`.execute(db)
  const batch = Array.from({ length: 1000 }, (_, id) => ({ id }))
  let batches = 0
  let meanwhile: Promise<unknown> | undefined
  const importing = db.transaction().execute(async (step) => {
    setImmediate(() => {
      meanwhile = Promise.all([batches, db.selectFrom('rows').selectAll().execute()])
    })
    for (; batches < 20; batches++) await step.insertInto('rows').values(batch).execute()
    throw new Error('the last row is faulty')
  })

  await expect(importing).rejects.toThrow('faulty')
  expect(await meanwhile).toEqual([expect.toSatisfy((done) => done < 10), []])
  await db.destroy()
})
