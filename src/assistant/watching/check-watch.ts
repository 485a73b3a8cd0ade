// Checks whether a channel may be watched as it is right now, and ends the watches that may not go on.

import { MOST_ASKED_ALONE, type WatchedChannel } from '../../core/platform/watching.ts'
import { isIncidentChannel } from '../../store/incident-channel.ts'
import type { EndReason, WatchRow } from '../../store/schema.ts'
import { endWatch } from './end-watch.ts'
import { readerIn, type Scope, watchedSlos } from './scope.ts'
import { fitsPattern, mayBePrivate } from './watch.ts'

/** A request for each of many channels would overrun a rate limit, so all but the first few come from the platform's list, if it has them. */
function createDescribe({ workspace, channels }: Scope): (place: string) => Promise<WatchedChannel | undefined> {
  const described = new Map<string, Promise<WatchedChannel | undefined>>()
  let listed: Promise<ReadonlyMap<string, WatchedChannel> | undefined> | undefined
  async function load(place: string): Promise<WatchedChannel | undefined> {
    if (described.size >= MOST_ASKED_ALONE) listed ??= channels.describeAll?.(workspace).catch(() => undefined)
    return (await listed)?.get(place) ?? channels.describe(workspace, place)
  }
  return (place) => {
    if (!described.has(place)) described.set(place, load(place))
    return described.get(place) as Promise<WatchedChannel | undefined>
  }
}

/** Each method takes the watch of a channel, and rejects if the platform doesn't answer. So a passing failure ends no watch. */
export interface WatchCheck {
  obstacleTo(watch: WatchRow): Promise<EndReason | undefined>
  /** Ends the watch if there's an obstacle. */
  goesOn(watch: WatchRow): Promise<boolean>
  /** An archived channel stays watched until its last messages are read. */
  isArchived(watch: WatchRow): Promise<boolean>
}

/** One check of any number of watches. It asks the platform once about each channel, so don't keep it. */
export function startCheck(scope: Scope): WatchCheck {
  const { workspace, watches } = scope
  const describe = createDescribe(scope)

  /** Stores a channel's new name, and the pattern that fits it. False if it needs one and none does. */
  async function followRename(watch: WatchRow, { name }: WatchedChannel): Promise<boolean> {
    // The console gives a channel's id until it has seen the name.
    if (name === watch.name || name === watch.place) return true
    const fitting = watch.pattern && (await watches.patterns(workspace)).find((each) => fitsPattern(name, each))
    if (fitting === undefined) return false
    await watches.change(watch, { name, pattern: fitting ? fitting.place : null })
    return true
  }

  async function obstacleTo(watch: WatchRow): Promise<EndReason | undefined> {
    const channel = await describe(watch.place)
    if (!channel) return 'gone'
    if (channel.isShared) return 'shared'
    if (channel.isPrivate && !mayBePrivate(watch)) return 'private'
    if (!(await followRename(watch, channel))) return 'renamed'
    const reader = await readerIn(watch, scope)
    const isForIncidents = reader.viewer.here?.isForIncidents ?? 0
    const hasBecomeForAll = !watch.isForAll && !channel.isPrivate && isIncidentChannel({ ...channel, isForIncidents })
    if (hasBecomeForAll) await watches.change(watch, { isForAll: 1 })
    return watchedSlos(reader).length > 0 ? undefined : 'no-slo'
  }

  return {
    obstacleTo,
    isArchived: async ({ place }) => (await describe(place))?.isArchived === true,
    async goesOn(watch) {
      const reason = await obstacleTo(watch)
      if (reason) await endWatch(watch, reason, scope)
      return reason === undefined
    },
  }
}
