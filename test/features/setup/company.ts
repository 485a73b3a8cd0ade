// A company whose channels a test describes, with a bot that may watch.

import { onTestFinished } from 'vitest'
import type { ChannelSource } from '../../../src/core/platform/watching.ts'
import { openCompany } from '../../support/company.ts'
import { serveModel } from '../../support/model-server.ts'
import type { Who } from '../../support/team.ts'

export const TEAMS = {
  pay: 'checkout 99.9, refunds 99.5',
  find: 'search 99.9',
  auth: 'login 99.95',
  infra: 'dns 99.99, k8s 99.9',
}
export const ADMIN: Who = { place: 'leads', manager: true }

interface Options {
  readonly hasModel?: boolean
  /** Besides the teams' channels, #leads, #incidents and #reviews. */
  readonly names?: readonly string[]
  readonly teams?: Readonly<Record<string, string>>
  readonly source?: Partial<ChannelSource>
  readonly env?: NodeJS.ProcessEnv
}

export async function openForSetup({ hasModel = true, names = [], teams = TEAMS, source, env }: Options = {}) {
  const model = await serveModel()
  onTestFinished(model.close)
  const outside = new Set<string>()
  const all = [...new Set(['leads', 'incidents', 'reviews', ...Object.keys(teams), ...names])]
  const channels: Partial<ChannelSource> = {
    find: async (_, prefix) =>
      all
        .filter((name) => name.startsWith(prefix) && !name.startsWith('x-'))
        .map((name) => ({ place: name, name, isIn: !outside.has(name) })),
    lookUp: async (_, given) => ({ place: given.slice(1), name: given.slice(1), isIn: true }),
    activity: async () => [],
    ...source,
  }
  const withModel = hasModel && { ...model.env, NINES_MODEL_WORKSPACES: 'acme', NINES_READ_THREADS: 'watch' }
  const team = await openCompany({ env: { ...withModel, ...env }, source: channels })
  for (const [place, slos] of Object.entries(teams)) await team.say(`/nines track ${slos}`, { place })
  return {
    ...team,
    outside,
    model,
    setup: (who: Who = ADMIN) => team.say('/nines setup', who),
    /** The channels that have got a post of this type, once for each. */
    told: (type: string) => team.posts.flatMap(({ answer, place }) => (answer.type === type ? place : [])).sort(),
  }
}

export const labelsOf = ({ buttons }: { buttons: readonly { label: string }[] }): string[] =>
  buttons.map(({ label }) => label)
