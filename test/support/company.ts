// A company of several teams, described as data. A channel's id is its name.

import type { ChannelSource, PlaceFacts } from '../../src/core/platform/watching.ts'
import { openTeam, type Readers, type Who } from './team.ts'

type Visibility = PlaceFacts['visibility']
/** The platform gives no answer about a `silent` channel. */
type ChannelState = Visibility | 'silent'

interface ChannelsPlan {
  /** Any other channel is public, or private if its name begins with "x-". */
  readonly visibility?: Readonly<Record<string, ChannelState>>
  /** Channels that guests read. This counts for posts, and a message says it with `Who.hasGuests`. */
  readonly withGuests?: readonly string[]
  /** Channels that another company reads. A message says it with `Who.hasOutsiders`. */
  readonly shared?: readonly string[]
  /** Further or other answers of the platform. */
  readonly source?: Partial<ChannelSource>
  readonly readers?: Readers
}

export interface CompanyPlan extends ChannelsPlan {
  readonly env?: NodeJS.ProcessEnv
  /** Each team's channel with its SLOs, such as `{ pay: ['checkout 99.9 30d'] }`. */
  readonly teams?: Readonly<Record<string, readonly string[]>>
  /** What the admin types next, such as a policy, its approvers or a freeze. */
  readonly policy?: readonly string[]
  /** What people type after that. */
  readonly history?: readonly (readonly [line: string, who?: Who])[]
}

export const ADMIN: Who = { place: 'leads', person: 'ada', name: 'Ada', manager: true }

/** #team has checkout, with a budget of 43.2 minutes. */
export const CHECKOUT_TEAM = { teams: { team: ['checkout 99.9 30d'] } } satisfies CompanyPlan

/** The platform's answers, as options for `openTeam`. A test changes them through `states`, `withGuests` and `shared`. */
export function createChannels(plan: ChannelsPlan = {}) {
  const states = new Map(Object.entries(plan.visibility ?? {}))
  const withGuests = new Set(plan.withGuests)
  const shared = new Set(plan.shared)
  const stateOf = (name: string): ChannelState => states.get(name) ?? (name.startsWith('x-') ? 'private' : 'public')

  const describe: ChannelSource['describe'] = async (_, name) => {
    if (stateOf(name) === 'missing') return undefined
    return { name, isPrivate: stateOf(name) !== 'public', isShared: shared.has(name) }
  }
  async function locate(_: string, places: readonly string[]): Promise<ReadonlyMap<string, PlaceFacts>> {
    const answers = new Map<string, PlaceFacts>()
    for (const name of places) {
      const visibility = stateOf(name)
      if (visibility !== 'silent') answers.set(name, { name, visibility })
    }
    return answers
  }
  const readers: Readers = {
    hasGuests: async (_, place) => withGuests.has(place),
    hasOutsiders: async (_, place) => shared.has(place),
    ...plan.readers,
  }
  return { channels: { describe, locate, ...plan.source }, readers, states, withGuests, shared }
}

/** Opens a team's bot with its clock, and types the plan's SLOs, policy and history in that order. */
export async function openCompany({ env, teams = {}, policy = [], history = [], ...plan }: CompanyPlan = {}) {
  const platform = createChannels(plan)
  const team = await openTeam(env, platform)
  for (const [place, slos] of Object.entries(teams)) {
    for (const slo of slos) await team.say(`/slo set ${slo}`, { place })
  }
  for (const line of policy) await team.say(line, ADMIN)
  for (const [line, who] of history) await team.say(line, who)

  /** Changes a channel, and sends the platform's event. */
  async function turn(place: string, visibility: Visibility): Promise<void> {
    platform.states.set(place, visibility)
    await team.bot.notePlace?.({ workspace: 'acme', place }, { name: place, visibility }, team.askerOf({}).now)
  }
  return { ...team, ...platform, turn }
}
