// Opens the team that watching works for: for a member's command in its channel, or for work that nobody has asked for.

import { type Asker, nobodyIn, placeOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { openReader, type ReadContext } from '../../record/reader.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import type { Team } from './team.ts'
import { openWatchStore } from './watch-store.ts'

export type WatchContext = ReadContext & Pick<Context, 'typed' | 'model' | 'button'>

export interface RecordTeam extends Team {
  readonly context: WatchContext
}

/** Undefined unless this process can read the workspace's channels. */
export async function openTeam<C extends WatchContext>(
  context: C,
  watcher: Team['watcher'],
): Promise<(Team & { readonly context: C }) | undefined> {
  const { asker } = context
  const { workspace } = asker
  const channels = watcher.poster.channels?.(workspace)
  if (!channels) return undefined
  const now = asker.now.epochMilliseconds
  const store = openWatchStore(await context.store(), now, { person: asker.person, place: placeOf(asker) })
  const slos = async () => (await openReader(context)).slos
  return { workspace, place: placeOf(asker), context, watcher, channels, store, now, slos }
}

/** Nobody in particular, in that channel. */
export function watchAsker(channel: InPlace, poster: Poster, now: Ms): Asker {
  const { workspace } = channel
  return {
    ...nobodyIn(channel, Temporal.Instant.fromEpochMilliseconds(now)),
    isUnasked: true,
    names: async (people) => (await poster.names?.(workspace, people)) ?? new Map(),
    isRestricted: async (person) =>
      person !== undefined && ((await poster.channels?.(workspace)?.isGuest(workspace, person)) ?? true),
  }
}
