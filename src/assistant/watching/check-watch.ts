// Checks whether a team may watch a channel, as its audience is right now, and ends the watches that may not go on.

import { OPEN } from '../../core/access/rules.ts'
import type { WatchedChannel } from '../../core/platform/watching.ts'
import { MOST_ASKED_ALONE } from '../../core/platform/watching.ts'
import type { EndReason, WatchRow } from '../../store/schema.ts'
import { endWatch } from './end-watch.ts'
import { fitsPattern, isPattern, ownSlos, type Team } from './team.ts'

function memoize<T>(load: (key: string) => T): (key: string) => T {
  const loaded = new Map<string, T>()
  return (key) => {
    if (!loaded.has(key)) loaded.set(key, load(key))
    return loaded.get(key) as T
  }
}

/** A request for each of many channels would overrun a rate limit, so all but the first few come from the platform's list, if it has them. */
function createDescribe({ workspace, channels }: Team): (place: string) => Promise<WatchedChannel | undefined> {
  let count = 0
  let listed: Promise<ReadonlyMap<string, WatchedChannel> | undefined> | undefined
  return memoize(async (place) => {
    count += 1
    if (count > MOST_ASKED_ALONE) listed ??= channels.describeAll?.(workspace).catch(() => undefined)
    return (await listed)?.get(place) ?? channels.describe(workspace, place)
  })
}

/** Each method rejects if the platform doesn't answer, so a passing failure ends no watch. */
export interface WatchCheck {
  /** @param orderedBy whoever has ordered this reading, if it's one of the past. They have to be a member too. */
  obstacleTo(watch: WatchRow, orderedBy?: string): Promise<EndReason | undefined>
  /** Ends the watch if there's an obstacle. */
  goesOn(watch: WatchRow): Promise<boolean>
  /** An archived channel stays watched until its last talk is read. */
  isArchived(watch: WatchRow): Promise<boolean>
  isPublic(watch: WatchRow): Promise<boolean>
}

/** One check of any number of a team's watches. It asks the platform once about each channel and each person, so don't keep it. */
export function startCheck(team: Team): WatchCheck {
  const { workspace, place, channels, watcher, store } = team
  const describe = createDescribe(team)
  const hasLeft = memoize(async (person) => {
    if (!person || (await watcher.poster.isIn?.(workspace, place, person)) === false) return true
    return channels.isGuest(workspace, person)
  })

  /** Stores a channel's new name, and the team's pattern that fits it. False if it needs one and none does. */
  async function followRename(watch: WatchRow, { name }: WatchedChannel): Promise<boolean> {
    // The console gives a channel's id until it has seen the name.
    if (name === watch.name || name === watch.source) return true
    if (!watch.pattern || fitsPattern(name, watch.pattern)) {
      await store.watches.change(watch, { name })
      return true
    }
    const other = (await store.watches.ofTeam(team)).find((each) => isPattern(each) && fitsPattern(name, each.source))
    if (other) await store.watches.change(watch, { name, pattern: other.source })
    return other !== undefined
  }

  async function obstacleAtHome(): Promise<EndReason | undefined> {
    const home = await describe(place)
    if (!home || home.isArchived) return 'gone'
    return home.isShared ? 'shared' : undefined
  }

  async function obstacleInSource(watch: WatchRow): Promise<EndReason | undefined> {
    if (isPattern(watch)) return undefined
    const channel = await describe(watch.source)
    if (!channel) return 'gone'
    if (channel.isShared) return 'shared'
    if (channel.isPrivate && watch.source !== place) return 'private'
    return (await followRename(watch, channel)) ? undefined : 'renamed'
  }

  async function obstacleInSlos({ source }: WatchRow): Promise<EndReason | undefined> {
    const slos = await ownSlos(team)
    if (source === place) return slos.length === 0 ? 'no-slo' : undefined
    return slos.some(({ shared }) => shared === OPEN) ? undefined : 'closed'
  }

  async function obstacleTo(watch: WatchRow, orderedBy = watch.setBy): Promise<EndReason | undefined> {
    const obstacle = (await obstacleAtHome()) ?? (await obstacleInSource(watch)) ?? (await obstacleInSlos(watch))
    if (obstacle) return obstacle
    return (await hasLeft(watch.setBy)) || (await hasLeft(orderedBy)) ? 'left' : undefined
  }

  return {
    obstacleTo,
    isArchived: async ({ source }) => (await describe(source))?.isArchived === true,
    isPublic: async ({ source }) => (await describe(source))?.isPrivate === false,
    async goesOn(watch) {
      const reason = await obstacleTo(watch)
      if (reason) await endWatch(watch, reason, team, (await describe(place))?.isShared)
      return reason === undefined
    },
  }
}

/** Ends those of these watches that may not go on, and resolves to the others. */
export async function checkWatches(
  watches: Iterable<WatchRow>,
  team: Team,
  check = startCheck(team),
): Promise<WatchRow[]> {
  const kept: WatchRow[] = []
  for (const watch of watches) if (await check.goesOn(watch)) kept.push(watch)
  return kept
}
