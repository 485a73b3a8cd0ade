// The queries of watching on the record. Talk that will never be read leaves a Hold.

import { holdForDay } from '../../record/day-hold.ts'
import { newId } from '../../record/rows.ts'
import { recordWrites } from '../../record/writes.ts'
import { storedPastReadings } from '../../store/past-readings.ts'
import type { Db, InPlace, Ms, ReviewCard, WatchRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { allOrNothing, table } from '../../store/table.ts'
import {
  addWatchGap,
  type CursorMove,
  endWatchRow,
  gapQueries,
  moveCursor,
  type WatchGap,
  watchQueries,
} from '../../store/watches.ts'
import type { WatchStore } from './team.ts'

export function watchWrites(db: Db) {
  return {
    put: (row: WatchRow): Promise<unknown> => table(db, 'watches', 'place', 'source').put(row),
    end: ((watch, next, gapOf) =>
      db.transaction().execute(async (step) => {
        const unread = await endWatchRow(step, watch, next)
        if (unread && gapOf) await addWatchGap(step, gapOf(unread))
        return unread
      })) as WatchStore['watches']['end'],
    addGap: (gap: WatchGap): Promise<void> => addWatchGap(db, gap),
    /** False if another replica has read the thread meanwhile, or its watch has ended. */
    moveCursor: (move: CursorMove): Promise<boolean> => allOrNothing(db, (step) => moveCursor(step, move)),
    cardsAtTopLevel: ({ workspace, place }: InPlace): Promise<ReviewCard[]> =>
      table(db, 'reviewCards').select({ workspace, place, room: '' }).execute(),
  }
}

/** @param actor the member who gives an order, and their channel. Another channel's log doesn't name them. */
export function openWatchStore(store: Store, now: Ms, actor?: { person: string; place: string }): WatchStore {
  const writes = store.use(watchWrites)
  const watches = store.use(watchQueries)
  const holdMissed = (watch: InPlace): Promise<void> => holdForDay(watch, 'unread', async () => store, now)
  /** Only a team's own people learn which channels it watches, so the entry doesn't say. */
  function audit({ workspace, place, source }: WatchRow, act: 'watch' | 'unwatch'): Promise<void> {
    const person = actor?.place === place ? actor.person : ''
    const purpose = source === place ? 'own-channel' : 'other-channel'
    return store.use(recordWrites).logWatch({ workspace, place, change: newId(), at: now, person, act, purpose })
  }
  return {
    leases: store.leases,
    claims: store.claims,
    pastReadings: store.use(storedPastReadings),
    watches: {
      ...watches,
      async put(watch) {
        await writes.put(watch)
        await audit(watch, watch.state === 'barred' ? 'unwatch' : 'watch')
      },
      // The Hold comes first, so that a crash in between leaves no talk unread without one.
      async end(watch, next, gapOf) {
        const unread = (await watches.unread(watch)).filter(({ source }) => source === watch.source)
        if (gapOf?.(unread).missed) await holdMissed(watch)
        const dropped = await writes.end(watch, next, gapOf)
        if (dropped && (watch.state === 'on' || watch.state === 'new')) await audit(watch, 'unwatch')
        return dropped
      },
    },
    watchGaps: {
      ...store.use(gapQueries),
      async add(gap, watch) {
        if (gap.missed) await holdMissed(watch)
        await writes.addGap(gap)
      },
    },
  }
}
