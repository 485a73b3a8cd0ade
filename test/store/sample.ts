// Fills a store for a test: with a few rows through its queries, or with every table as a release wrote it.

import { copyFileSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { storedReports } from '../../src/features/help/report.ts'
import { storedCards } from '../../src/features/quiz/queries/answers.ts'
import { storedSchedules } from '../../src/features/quiz/queries/schedules.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import type { Store } from '../../src/store/store.ts'
import { STORED } from '../support/stored.ts'
import { answerTo, direct, postTo, rowsIn, schedule } from '../support/stores.ts'

/** Settings, a quiz and a report of the person U1. Resolves to the id of the quiz's post. */
export async function furnishIn(store: Store, workspace: string, place = 'C1'): Promise<string> {
  await store.zones.set(workspace, 'U1', 'Europe/Berlin')
  await store.people.hide(workspace, 'U9', true)
  await store.claims.claim(workspace, 'event', 1)
  await store.calls.keep(workspace, 'hash', `call of ${workspace}`, 1)
  await store.use(storedSchedules).put(schedule({ workspace, place }))
  const post = await postTo(store, workspace, place, '2026-11-23')
  await answerTo(store, workspace, post, 'U1', true, 2000)
  await answerTo(store, workspace, post, 'U2', false, 2000)
  await store.use(storedCards).put({ workspace, person: 'U1' }, { key: 'q', due: 5, state: '{}' })
  await store.use(storedCards).put({ workspace, place }, { key: 'q', due: 5, state: '{}' })
  await store
    .use(storedReports)
    .add({ workspace, place, person: 'U1', about: 'nines', text: 'wrong', suggestion: 'right', at: 1 })
  return post
}

/** Puts a store of test/stored, such as `schema-3`, into an empty database. */
export async function restore(name: string, config: StoreConfig): Promise<StoreConfig> {
  if (config.engine === 'sqlite') {
    mkdirSync(dirname(config.file), { recursive: true })
    copyFileSync(join(STORED, `${name}.db`), config.file)
    return config
  }
  const [{ own } = {}] = await direct(config, 'select current_schema() as own')
  await direct(config, readFileSync(join(STORED, `${name}.sql`), 'utf8'))
  // A dump goes into the schema "public", and here every store has a schema of its own.
  await direct(config, `drop schema ${own}; alter schema public rename to ${own}; create schema public`)
  return config
}

/** The rows of each table as JSON. The database lists the tables, so a new one is covered too. */
export async function tablesAsText(config: StoreConfig, condition = 'true'): Promise<Record<string, string>> {
  const texts: Record<string, string> = {}
  for (const name of Object.keys(await rowsIn(config)))
    texts[name] = JSON.stringify(await direct(config, `select * from ${name} where ${condition}`))
  return texts
}

export const tablesWith = async (config: StoreConfig, word: string): Promise<string[]> =>
  Object.entries(await tablesAsText(config))
    .flatMap(([name, text]) => (text.includes(word) ? name : []))
    .sort()
