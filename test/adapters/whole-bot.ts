// The bot as the service opens it, on an empty store. A test adds its adapter to `routes`, and the bot then posts through that.

import { sql } from 'kysely'
import { onTestFinished } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { type OpenOptions, open } from '../../src/cli/open.ts'
import { createPoster, type Route } from '../../src/core/platform/adapter.ts'
import type { Store } from '../../src/store/store.ts'
import { emptyStore } from '../support/empty-store.ts'
import { watchFaults } from '../support/faults.ts'
import { serveModel } from '../support/model-server.ts'
import { GUILD } from './discord/world.ts'

export async function openWholeBot(env: NodeJS.ProcessEnv = {}, options: OpenOptions = {}) {
  const routes: Record<string, Route> = {}
  const poster = createPoster(routes, options.log)
  const given = readEnvironment(env)
  const config = { ...given, store: env.DATABASE_URL ? given.store : emptyStore() }
  /** Each call is a new process on the same store. */
  async function start() {
    const { bot, parts } = await open(config, { ...options, poster, ...watchFaults(options) })
    onTestFinished(() => parts.close())
    await parts.store()
    return { bot, parts }
  }
  return { routes, poster, start, ...(await start()) }
}

/** A scripted model that every workspace may use. */
export async function startModel() {
  const model = await serveModel()
  onTestFinished(model.close)
  return { ...model, env: { ...model.env, NINES_MODEL_WORKSPACES: `T0001,${GUILD}` } }
}

export type Model = Awaited<ReturnType<typeof startModel>>

/** Every row of every table, as JSON. */
export async function allStored(store: Store): Promise<string> {
  const { rows } = store.use((db) => ({
    async rows() {
      const tables = await db.introspection.getTables()
      return Promise.all(
        tables.map(async ({ name }) => (await sql`select * from ${sql.table(name)}`.execute(db)).rows),
      )
    },
  }))
  return JSON.stringify(await rows())
}
