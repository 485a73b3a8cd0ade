// Reads the settings of all parts from the environment.

import { discordConfig } from '../../adapters/discord/config.ts'
import { apiConfig } from '../../adapters/mcp/config.ts'
import { slackConfig } from '../../adapters/slack/config.ts'
import { modelConfig } from '../assistant/config.ts'
import { folderConfig } from '../features/documents/config.ts'
import { prometheusConfig } from '../features/prometheus/config.ts'
import { coreConfig, misspelt, readConfig } from '../lib/runtime/config.ts'
import { storeConfig } from '../store/config.ts'

const PARTS = {
  core: coreConfig,
  store: storeConfig,
  slack: slackConfig,
  discord: discordConfig,
  api: apiConfig,
  prometheus: prometheusConfig,
  model: modelConfig,
  documents: folderConfig,
}
export type Config = ReturnType<typeof readConfig<typeof PARTS>>

/** Throws a ConfigError with every problem. */
export function readEnvironment(env = process.env): Config {
  const config = readConfig(env, PARTS)
  const { prometheus, model, documents, slack } = config
  // Strangers can install an app with OAuth, and write to a Discord bot. So there, an empty list means nobody.
  const workspaces = ['console:*', ...(slack && slack.mode.kind !== 'oauth' ? ['slack:*'] : [])]
  const withDefaultWorkspaces = <T extends { readonly workspaces: readonly string[] }>(
    part: T | undefined,
  ): T | undefined => (part?.workspaces.length === 0 ? { ...part, workspaces } : part)
  return {
    ...config,
    prometheus: withDefaultWorkspaces(prometheus),
    model: withDefaultWorkspaces(model),
    documents: withDefaultWorkspaces(documents),
  }
}

/** A warning for each variable that looks like one of ours but isn't. */
export const misspeltVariables = (): readonly string[] =>
  misspelt(
    Object.keys(process.env),
    ['SLACK_', 'DISCORD_', 'NINES_'],
    Object.values(PARTS).flatMap(({ variables }) => Object.keys(variables)),
  )
