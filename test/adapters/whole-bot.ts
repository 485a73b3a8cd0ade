// The bot as the service opens it, on an empty store. A test adds its adapter to `routes`, and the bot then posts through that.

import { onTestFinished } from 'vitest'
import { readEnvironment } from '../../src/cli/config.ts'
import { type OpenOptions, open } from '../../src/cli/open.ts'
import { createPoster, type Route } from '../../src/core/platform/adapter.ts'
import { watchFaults } from '../support/faults.ts'
import { serveModel } from '../support/model-server.ts'
import { emptyStore } from '../support/world.ts'
import { GUILD } from './discord/world.ts'

export async function openWholeBot(env: NodeJS.ProcessEnv = {}, options: OpenOptions = {}) {
  const routes: Record<string, Route> = {}
  const poster = createPoster(routes, options.log)
  const config = { ...readEnvironment(env), store: emptyStore() }
  const { bot, parts } = await open(config, { ...options, poster, ...watchFaults(options) })
  onTestFinished(() => parts.close())
  await parts.store()
  return { routes, poster, bot, parts }
}

/** A scripted model that every workspace may use. */
export async function startModel() {
  const model = await serveModel()
  onTestFinished(model.close)
  return { ...model, env: { ...model.env, NINES_MODEL_WORKSPACES: `T0001,${GUILD}` } }
}

/** The reply of a model that answers with these words, or writes them as a draft. */
export const answering = (text: string): string => JSON.stringify({ text })

/** The replies of a model that runs these commands, and then has nothing to add. */
export const commanding = (...commands: string[]): string[] => [JSON.stringify({ commands }), '{}']
