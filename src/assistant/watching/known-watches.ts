// Keeps all workspaces' watches in memory, so that an event from a channel that nobody watches costs no query.

import type { InPlace, WatchRow } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { isReading, keyOf, type WatchStore } from './team.ts'

export type KnownWatches = ReturnType<typeof createKnownWatches>

const sourceKey = ({ workspace, source }: Pick<WatchRow, 'workspace' | 'source'>): string =>
  keyOf({ workspace, place: source })

/** @param isOn without it, no channel counts as watched, but the teams are still known */
export function createKnownWatches(store: OpenStore<Pick<WatchStore, 'watches'>>, isOn: boolean) {
  let bySource = new Map<string, WatchRow[]>()
  let byTeam = new Map<string, WatchRow[]>()
  let everBySource = new Map<string, InPlace[]>()
  return {
    async refresh(): Promise<void> {
      if (store.isEmpty?.()) return
      const { watches } = await store()
      const active = await watches.active()
      byTeam = Map.groupBy(active, keyOf)
      if (!isOn) return
      bySource = Map.groupBy(active.filter(isReading), sourceKey)
      everBySource = Map.groupBy(await watches.ever(), sourceKey)
    },
    isEmpty: (): boolean => byTeam.size === 0,
    teams: (): InPlace[] => [...byTeam.values()].flatMap((rows) => rows.slice(0, 1)),
    /** A team's watches that are on, or about to be. */
    ofTeam: (team: InPlace): readonly WatchRow[] => byTeam.get(keyOf(team)) ?? [],
    /** The teams that watch this channel or once did, and so may have lines from it. */
    everOfSource: (channel: InPlace): readonly InPlace[] => everBySource.get(keyOf(channel)) ?? [],
    /** The watches that read this channel. */
    ofSource: (channel: InPlace): readonly WatchRow[] => bySource.get(keyOf(channel)) ?? [],
  }
}
