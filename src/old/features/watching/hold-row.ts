// The row of a channel's list that holds up its verdicts for unread talk.

import { hash } from 'node:crypto'
import { BECAUSE } from '../../../assistant/watching/reasons.ts'
import type { MissedTalkRow, Ms, OutageRow, WatchRow } from '../../../store/schema.ts'
import type { ReviewKey } from '../../store/reviews.ts'
import { channelsText } from '../reports/unread-text.ts'
import { NO_SUBJECT } from '../review/record/review.ts'
import { type ListingOf, listingColumns } from '../slo/pending/listing.ts'

type HoldFields = Pick<ListingOf<'unread'>, 'zone' | 'about' | 'unread' | 'posted'>

export function holdRow(key: ReviewKey, fields: HoldFields, now: Ms): OutageRow {
  return {
    ...key,
    ...listingColumns({ kind: 'unread', subject: NO_SUBJECT, watched: [], ...fields }),
    thread: '',
    audience: 'channel',
    toldBy: 'overheard',
    isLasting: 0,
    isCounted: 1,
    listedAt: now,
    changedAt: now,
  }
}

/** The hold for talk that will never be read. Only a press or the end of its day lifts it. */
export function holdForMissed({ startsAt, reason }: MissedTalkRow, watch: WatchRow, now: Ms): OutageRow {
  const { workspace, place, source, zone } = watch
  const unread = { where: channelsText([watch]), because: BECAUSE[reason] }
  const key = { workspace, place, review: `unread/watch/${startsAt}/${hash('sha256', source).slice(0, 6)}` }
  return holdRow(key, { zone, about: startsAt, unread }, now)
}
