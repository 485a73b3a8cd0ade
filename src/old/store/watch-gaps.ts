// The gaps in what a team has watched: when a watch was stopped, and which talk it never read.

import type { Db, OutageRow } from '../../store/schema.ts'
import { addWatchGap, gapQueries, type WatchGap } from '../../store/watches.ts'
import { putOutage } from './outage-writes.ts'

export interface Gap extends WatchGap {
  /** The row of the channel's list that holds up verdicts for the missed talk. */
  readonly hold?: OutageRow
}

export async function addGap(db: Db, { hold, ...gap }: Gap): Promise<void> {
  await addWatchGap(db, gap)
  if (hold) await putOutage(db, hold)
}

export function storedWatchGaps(db: Db) {
  return {
    add: (gap: Gap): Promise<void> => db.transaction().execute((step) => addGap(step, gap)),
    ...gapQueries(db),
  }
}
