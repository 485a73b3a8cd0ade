// Reaches a database past the store, to break it or to see what it holds.

import { DatabaseSync } from 'node:sqlite'
import pg from 'pg'
import type { StoreConfig } from '../../src/store/config.ts'

/** Runs a statement past the store, over a connection of its own. */
export async function direct(config: StoreConfig, sql: string): Promise<readonly Record<string, unknown>[]> {
  if (config.engine === 'sqlite') {
    const database = new DatabaseSync(config.file, { timeout: 5000 })
    try {
      return database.prepare(sql).all()
    } finally {
      database.close()
    }
  }
  const client = new pg.Client({ connectionString: config.url })
  await client.connect()
  try {
    return (await client.query(sql)).rows
  } finally {
    await client.end()
  }
}
