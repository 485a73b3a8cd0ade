// Holds up a team's verdicts for a day after talk that couldn't be read, and tells the channel if reading fails for longer.
//
// A hold is a row of the channel's list. Its `changedAt` is the time up to which it covers talk, and the list drops it a day later.

import { BECAUSE, type Delay } from '../../../assistant/watching/reasons.ts'
import { tell } from '../../../assistant/watching/team.ts'
import type { InPlace, Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Store } from '../../store/store.ts'
import { holdKey } from '../../store/watches.ts'
import { channelsText } from '../reports/unread-text.ts'
import { lateText, unreadSince } from '../review/channel/watched-verdict.ts'
import { listingColumns, parseListing } from '../slo/pending/listing.ts'
import type { Team } from './channels.ts'
import { holdRow } from './hold-row.ts'

/** The team's one hold for all the talk that may still be read. */
async function findHold(team: InPlace, store: Store) {
  const row = await store.outages.find(holdKey(team))
  const listing = row && parseListing(row)
  if (!row || listing?.kind !== 'unread') return undefined
  // Version 1.10 stored no reason, and had the first unread message in `changedAt`.
  return { row, listing, coversUntil: listing.unread ? row.changedAt : row.listedAt }
}

/** Holds verdicts for what is unread now. A hold that was waved off or has run out only counts again if there's later talk. */
export async function holdVerdicts(team: InPlace, delay: Delay, store: Store, now: Ms): Promise<void> {
  const hold = await findHold(team, store)
  const cursors = await store.watches.unread(team)
  const watches = await store.watches.ofTeam(team)
  const since = Math.min(now, (await unreadSince(team, store)) ?? now)
  const lastTalkAt = Math.max(since, ...cursors.map(({ notedAt, lastAt }) => notedAt ?? lastAt))
  if (hold && lastTalkAt > hold.coversUntil) await store.outages.count(holdKey(team), true)

  const where = channelsText(watches.filter((watch) => cursors.some(({ source }) => source === watch.source)))
  const fields = {
    zone: watches.find(({ state }) => state === 'on')?.zone ?? 'UTC',
    about: since,
    unread: { where, because: BECAUSE[delay] },
    posted: hold?.listing.posted,
  }
  const changedAt = Math.max(lastTalkAt, hold?.coversUntil ?? 0)
  // As a lasting row, it gets the time of a pressed button as its `changedAt`.
  await store.outages.put({ ...holdRow(holdKey(team), fields, now), isLasting: 1, changedAt })
}

/** Lifts the hold once all its talk is read. If some is left, the hold moves up to that, so an earlier check doesn't wait for it. */
export async function releaseVerdicts(team: InPlace, store: Store): Promise<void> {
  const hold = await findHold(team, store)
  if (!hold) return
  const [oldest] = await store.watches.unread(team)
  const about = oldest?.unreadSince ?? Infinity
  // Another check may just have renewed it.
  const unchanged = { ...holdKey(team), changedAt: hold.row.changedAt }
  if (about > hold.coversUntil) await store.outages.remove(unchanged)
  else await store.outages.amend(hold.row, listingColumns({ ...hold.listing, about }).subject)
}

/** Tells the channel once that its talk has been unread for a day. */
export async function tellIfLate(delay: Delay, team: Team): Promise<void> {
  const { store, context, watcher, now } = team
  const since = (await unreadSince(team, store)) ?? now
  if (now - since < DAY_MS) return
  await holdVerdicts(team, delay, store, now)
  const hold = await findHold(team, store)
  if (!hold || hold.listing.posted) return
  const isFirst = await store.outages.amend(hold.row, listingColumns({ ...hold.listing, posted: 'yes' }).subject)
  if (!isFirst) return
  const words = `${await lateText(since, context)} That's because ${BECAUSE[delay]}. Please tell whoever runs me.`
  const sent = await tell(watcher.poster, team, `watch-late-${since}`, words)
  if (sent.outcome === 'later') await store.outages.put(hold.row)
}
