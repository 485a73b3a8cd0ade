// Keeps all workspaces' watches in memory, so that an event from a channel that nobody watches costs no query.

import type { InPlace, WatchRow } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { watchQueries } from '../../store/watches.ts'
import { isReading, keyOf } from './watch.ts'

export type KnownWatches = ReturnType<typeof createKnownWatches>

/** @param isOn without it, no channel counts as watched */
export function createKnownWatches(store: OpenStore, isOn: boolean) {
  let byWorkspace = new Map<string, WatchRow[]>()
  let reading = new Map<string, WatchRow>()
  let ever = new Set<string>()
  return {
    async refresh(): Promise<void> {
      if (!isOn || store.isEmpty?.()) return
      const watches = (await store()).use(watchQueries)
      const active = await watches.active()
      byWorkspace = Map.groupBy(active, ({ workspace }) => workspace)
      reading = new Map(active.filter(isReading).map((watch) => [keyOf(watch), watch]))
      ever = new Set((await watches.ever()).map(keyOf))
    },
    workspaces: (): string[] => [...byWorkspace.keys()],
    /** The watches that are on, or about to be. */
    ofWorkspace: (workspace: string): readonly WatchRow[] => byWorkspace.get(workspace) ?? [],
    /** The watch that reads this channel. */
    find: (channel: InPlace): WatchRow | undefined => reading.get(keyOf(channel)),
    /** Whether a channel is watched or once was, and so may have entries from its messages. */
    wasWatched: (channel: InPlace): boolean => ever.has(keyOf(channel)),
  }
}
