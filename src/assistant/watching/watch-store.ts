// The queries of watching on the record. Talk that will never be read leaves a Hold.

import { nobodyIn } from '../../core/asker.ts'
import { newId, saveChange } from '../../record/change.ts'
import { openReader } from '../../record/reader.ts'
import { added } from '../../record/rows.ts'
import { storedPastReadings } from '../../store/past-readings.ts'
import type { Db, InPlace, Ms, ReviewCard, SharingRow, WatchRow } from '../../store/schema.ts'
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
import { DAY_MS } from '../../values/time.ts'
import type { WatchStore } from './team.ts'

export function watchWrites(db: Db) {
  const sharing = table(db, 'sharing', 'place', 'source')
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
    sharingOf: (workspace: string): Promise<SharingRow[]> => sharing.select({ workspace }).execute(),
    addSource: (row: SharingRow): Promise<unknown> => sharing.put(row),
  }
}

async function holdMissed({ workspace, place }: InPlace, store: Store, now: Ms): Promise<void> {
  const asker = nobodyIn({ workspace, place }, Temporal.Instant.fromEpochMilliseconds(now))
  const reader = await openReader({ asker, store: async () => store, thread: {}, zones: { get: async () => 'UTC' } })
  const hold = { workspace, place, id: newId(), slo: null, reason: 'unread', onlyIn: null, link: null } as const
  await saveChange({ edits: [added('hold', { ...hold, since: now, until: now + DAY_MS })], summary: '' }, reader)
}

export function openWatchStore(store: Store, now: Ms): WatchStore {
  const writes = store.use(watchWrites)
  const watches = store.use(watchQueries)
  return {
    leases: store.leases,
    claims: store.claims,
    pastReadings: store.use(storedPastReadings),
    sharing: { ofWorkspace: writes.sharingOf, addSource: writes.addSource },
    watches: {
      ...watches,
      put: writes.put,
      // The Hold comes first, so that a crash in between leaves no talk unread without one.
      async end(watch, next, gapOf) {
        const unread = (await watches.unread(watch)).filter(({ source }) => source === watch.source)
        if (gapOf?.(unread).missed) await holdMissed(watch, store, now)
        return writes.end(watch, next, gapOf)
      },
    },
    watchGaps: {
      ...store.use(gapQueries),
      async add(gap, watch) {
        if (gap.missed) await holdMissed(watch, store, now)
        await writes.addGap(gap)
      },
    },
  }
}
