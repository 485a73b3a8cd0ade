// The team that watching works for, on the old record.

import type { Team as AnyTeam } from '../../../assistant/watching/team.ts'
import type { Ms, WatchRow } from '../../../store/schema.ts'
import type { Context } from '../../declarations/context.ts'
import type { Watcher } from '../../declarations/watcher.ts'
import type { Store } from '../../store/store.ts'
import type { Gap } from '../../store/watch-gaps.ts'
import { loadSlos } from '../slo/command-context.ts'
import { holdForMissed } from './hold-row.ts'

/** What watching works with in a team's channel. */
export interface Team extends AnyTeam {
  readonly context: Context
  readonly store: Store
  readonly watcher: Watcher<Context>
}

/** The store, with a hold for each gap that has missed talk. */
function holdingMissed(store: Store, now: Ms): Store {
  const withHold = (gap: Gap, watch?: WatchRow): Gap =>
    gap.missed && watch ? { ...gap, hold: holdForMissed(gap.missed, watch, now) } : gap
  const { watches, watchGaps } = store
  return {
    ...store,
    watches: {
      ...watches,
      end: (watch, next, gapOf) => watches.end(watch, next, (unread) => withHold(gapOf?.(unread) ?? {}, watch)),
    },
    watchGaps: { ...watchGaps, add: (gap: Gap, watch?: WatchRow) => watchGaps.add(withHold(gap, watch)) },
  }
}

/** Undefined unless the platform can be watched. */
export async function teamOf(context: Context, place: string): Promise<Team | undefined> {
  const { watcher, asker } = context
  const { workspace, now } = asker
  const channels = watcher?.poster.channels?.(workspace)
  if (!watcher || !channels) return undefined
  const at = now.epochMilliseconds
  const store = holdingMissed(await context.store(), at)
  return { workspace, place, context, watcher, channels, store, now: at, slos: () => loadSlos(context) }
}
