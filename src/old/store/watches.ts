// What each team watches, and how far it has read in each thread. Neither table has anybody's words.

import type { Act, CursorRow, Db, InPlace, Ms, ReviewLine, WatchRow } from '../../store/schema.ts'
import { inTransaction, table } from '../../store/table.ts'
import { endWatchRow, type WatchKey, watchQueries } from '../../store/watches.ts'
import { audit, currentActor } from './decisions.ts'
import { addGap, type Gap } from './watch-gaps.ts'

/** The row of a team's list that holds up its verdicts while talk is unread. */
export const holdKey = ({ workspace, place }: InPlace) => ({ workspace, place, review: 'unread/watch' })

/** Only a team's own people learn which channels it watches, so the entry doesn't say. */
const auditWatch = (db: Db, { workspace, place, source }: WatchKey, act: Act): Promise<unknown> =>
  audit(db, {
    workspace,
    place,
    act,
    details: { isOwn: source === place },
    isAnonymous: currentActor()?.place !== place,
  })

export function storedWatches(db: Db) {
  return {
    ...watchQueries(db),
    put: (row: WatchRow): Promise<unknown> =>
      inTransaction(db, async (step) => {
        await table(step, 'watches', 'place', 'source').put(row)
        await auditWatch(step, row, row.state === 'barred' ? 'unwatch' : 'watch')
      }),
    /**
     * Ends a watch, and stores the gap that it leaves. Resolves to its unread threads, or to undefined if its state had changed already.
     * @param next without it, its row is removed
     */
    end: (
      watch: WatchRow,
      next: WatchRow['state'] | undefined,
      gapOf: (unread: readonly CursorRow[]) => Gap = () => ({}),
    ): Promise<CursorRow[] | undefined> =>
      db.transaction().execute(async (step) => {
        const unread = await endWatchRow(step, watch, next)
        if (!unread) return undefined
        await auditWatch(step, watch, 'unwatch')
        await addGap(step, gapOf(unread))
        return unread
      }),
    /** A channel's lines that a reading took from the message that was written then, or from any. */
    linesFrom: ({ workspace, place }: InPlace, at?: Ms): Promise<ReviewLine[]> =>
      table(db, 'reviewLines')
        .select({ workspace, place })
        .where('reading', 'like', `%"at":${at ?? '%'},%`)
        .execute(),
  }
}
