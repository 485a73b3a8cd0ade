// A migration that is killed halfway leaves the store as it was, and the next start converts all of it.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import type { StoreConfig } from '../../src/store/config.ts'
import { tied } from '../support/children.ts'
import { hasPostgres, type PostgresServer, startPostgres } from '../support/postgres.ts'
import { allRows, copyOf, migrated, restoreDump } from '../support/stored.ts'

async function killAfter(words: string, store: StoreConfig): Promise<void> {
  const args = [join(import.meta.dirname, 'killed-migration.ts'), JSON.stringify(store), words]
  const child = tied(spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] }))
  child.stdout.once('data', () => child.kill('SIGKILL'))

  expect(await once(child, 'exit')).toEqual([null, 'SIGKILL'])
}

let server: PostgresServer | undefined
afterAll(() => server?.stop())

describe.each(hasPostgres ? ['sqlite', 'postgres'] : ['sqlite'])('in %s', { timeout: 120_000 }, (engine) => {
  async function restore(): Promise<StoreConfig> {
    if (engine === 'sqlite') return copyOf('every-kind.db')
    server ??= await startPostgres()
    return restoreDump('schema-29.sql', server)
  }

  test('it loses nothing, even once the old tables are dropped', async () => {
    const store = await restore()
    const before = await allRows(store)
    for (const words of ['insert into "lines"', 'drop table "decisions"', 'insert into "nines_schema"']) {
      await killAfter(words, store)
      expect(await allRows(store), words).toEqual(before)
    }

    expect(await allRows(await migrated(store))).toEqual(await allRows(await migrated(await restore())))
  })
})
