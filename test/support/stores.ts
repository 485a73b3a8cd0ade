// Empty databases on both engines, sample rows, and raw SQL for tests.

import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { storedAnswers } from '../../src/features/quiz/queries/answers.ts'
import { type NewPost, storedPosts } from '../../src/features/quiz/queries/posts.ts'
import type { SchedulePlan } from '../../src/features/quiz/queries/schedules.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import type { DocumentRow } from '../../src/store/schema.ts'
import type { ScheduleRow } from '../../src/store/schema-quiz.ts'
import type { Store } from '../../src/store/store.ts'
import { direct } from './direct.ts'
import { hasPostgres } from './postgres.ts'

export { direct }

/** An empty database. Its folder is deleted after the run. */
export const freshSqlite = async () =>
  ({ engine: 'sqlite', file: join(mkdtempSync(join(tmpdir(), 'store-')), 'data/nines.db') }) as const

/** An empty schema on the server that all tests share. */
export async function freshPostgres() {
  // Child processes import this file too, and can't load Vitest.
  const { inject } = await import('vitest')
  const answer = await fetch(inject('postgres'))
  const url = await answer.text()
  if (!answer.ok) throw new Error(url)
  return { engine: 'postgres', url } as const
}

/** Not for the quick tests, because each test has to migrate a new schema on PostgreSQL. */
export const ENGINES: readonly { name: string; fresh(): Promise<StoreConfig> }[] = [
  { name: 'SQLite', fresh: freshSqlite },
  ...(hasPostgres ? [{ name: 'PostgreSQL', fresh: freshPostgres }] : []),
]

export const schedule = (given: Partial<ScheduleRow> = {}): ScheduleRow => ({
  workspace: 'W1',
  place: 'C1',
  setBy: 'U1',
  time: '09:00',
  zone: 'Europe/Berlin',
  days: 'mon,tue',
  topics: '',
  level: 'mixed',
  revealTime: null,
  pausedReason: null,
  pausedFrom: null,
  pausedUntil: null,
  failures: 0,
  nextAt: 1000,
  createdAt: 1,
  updatedAt: 1,
  ...given,
})

export const newPost = (given: Partial<NewPost> = {}): NewPost => ({
  workspace: 'W1',
  place: 'C1',
  key: '2026-11-23',
  dueAt: 1000,
  state: 'claimed',
  claimedBy: 'replica-1',
  claimedAt: 1001,
  ...given,
})

export const documentRow = (given: Partial<DocumentRow> = {}): Omit<DocumentRow, 'digest'> => ({
  workspace: 'W1',
  id: 'restore',
  place: 'C1',
  privateTo: null,
  isPublished: 0,
  path: 'restore.md',
  title: 'Restore a namespace',
  date: '2026-03-12',
  link: null,
  review: null,
  incidentPlace: null,
  incident: null,
  setBy: 'U1',
  revision: 1,
  at: 1,
  text: 'Run `velero restore create`.',
  replaced: null,
  ...given,
})

export const DAY_MS = 86_400_000

/** One post on each day since the epoch, the next a day later. */
export const dayPlan =
  (claimedBy: string, now: number) =>
  ({ nextAt }: ScheduleRow): SchedulePlan => ({
    nextAt: (nextAt ?? 0) + DAY_MS,
    posts: [
      {
        key: `${Math.floor((nextAt ?? 0) / DAY_MS)}`,
        dueAt: nextAt ?? 0,
        state: 'claimed',
        claimedBy,
        claimedAt: now,
      },
    ],
  })

/** A post that stands in a place. Resolves to its id. */
export async function postTo(store: Store, workspace: string, place: string, key: string): Promise<string> {
  const id = (await store.use(storedPosts).claim(newPost({ workspace, place, key })))?.id ?? ''
  await store
    .use(storedPosts)
    .updateIf(workspace, id, { state: 'claimed' }, { state: 'posted', question: 'availability/one' })
  return id
}

export const answerTo = (
  store: Store,
  workspace: string,
  post: string,
  person: string,
  correct: boolean,
  at: number,
) => store.use(storedAnswers).add({ workspace, post, person, option: correct ? 0 : 3, correct, at, editAt: at + 5 })

/** How many rows each table has of each workspace: of all tables that the database knows, the version apart. */
export async function rowsIn(config: StoreConfig): Promise<Record<string, Record<string, number>>> {
  const named =
    config.engine === 'sqlite'
      ? "select name from sqlite_schema where type = 'table' and name not like 'sqlite_%'"
      : 'select table_name as name from information_schema.tables where table_schema = current_schema()'
  const tables = (await direct(config, named))
    .map(({ name }) => String(name))
    .filter((name) => name !== 'nines_schema')
  // One statement, because each costs a new connection.
  const counts = tables.map(
    (table) => `select '${table}' as name, workspace, count(*) as rows from ${table} group by workspace`,
  )
  const found = tables.length > 0 ? await direct(config, counts.join(' union all ')) : []
  const byWorkspace = (table: string) =>
    Object.fromEntries(
      found.filter(({ name }) => name === table).map(({ workspace, rows }) => [workspace, Number(rows)]),
    )
  return Object.fromEntries(tables.map((table) => [table, byWorkspace(table)]))
}
