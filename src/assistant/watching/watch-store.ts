// The queries of watching on the record. Talk that will never be read leaves a Hold.

import { sql } from 'kysely'
import { nobodyIn } from '../../core/asker.ts'
import { newId, saveChange } from '../../record/change.ts'
import { openReader } from '../../record/reader.ts'
import { added } from '../../record/rows.ts'
import { untyped } from '../../record/tables.ts'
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
    /** Only a team's own people learn which channels it watches, so the entry doesn't say. */
    async audit(
      { workspace, place, source }: WatchRow,
      act: 'watch' | 'unwatch',
      person: string,
      at: Ms,
    ): Promise<void> {
      const sequence = sql`(select coalesce(max(sequence), 0) + 1 from changes where workspace = ${workspace})`
      const purpose = source === place ? 'own-channel' : 'other-channel'
      // A change without its first entry can't be undone.
      const entry = { workspace, place, change: newId(), nth: 1, sequence, isWaiting: 0, at, person, madeIn: place }
      await untyped(db)
        .insertInto('changes')
        .values({ ...entry, act, purpose, reason: '', kind: 'watch' })
        .execute()
    },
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

/** @param actor the member who gives an order, and their channel. Another channel's log doesn't name them. */
export function openWatchStore(store: Store, now: Ms, actor?: { person: string; place: string }): WatchStore {
  const writes = store.use(watchWrites)
  const watches = store.use(watchQueries)
  const audit = (watch: WatchRow, act: 'watch' | 'unwatch'): Promise<void> =>
    writes.audit(watch, act, actor?.place === watch.place ? actor.person : '', now)
  return {
    leases: store.leases,
    claims: store.claims,
    pastReadings: store.use(storedPastReadings),
    sharing: { ofWorkspace: writes.sharingOf, addSource: writes.addSource },
    watches: {
      ...watches,
      async put(watch) {
        await writes.put(watch)
        await audit(watch, watch.state === 'barred' ? 'unwatch' : 'watch')
      },
      // The Hold comes first, so that a crash in between leaves no talk unread without one.
      async end(watch, next, gapOf) {
        const unread = (await watches.unread(watch)).filter(({ source }) => source === watch.source)
        if (gapOf?.(unread).missed) await holdMissed(watch, store, now)
        const dropped = await writes.end(watch, next, gapOf)
        if (dropped && (watch.state === 'on' || watch.state === 'new')) await audit(watch, 'unwatch')
        return dropped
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
