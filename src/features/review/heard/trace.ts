// Lets the channel know that a thread tells of an outage which nobody has kept, so that its verdicts can say so.
//
// It only stores the thread's link, day and SLO. A time, a share or anybody's words wait for a press.

import type { Context } from '../../../declarations/context.ts'
import { DAY_MS } from '../../../values/time.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import type { Listing } from '../../slo/unlogged-reviews.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { dateOf, placeSpells } from '../record/facts.ts'
import { loadUnplannedIncidents } from '../record/load.ts'
import type { Copy } from './copy.ts'

export async function leaveTrace({ record, review, items }: Copy, context: Context): Promise<void> {
  const { asker } = context
  const [{ from }] = placeSpells(toldOutageOf(review).facts)
  if (!asker.conversation || asker.direct || asker.isPrivateThread || record.incidents[0] || from === undefined) return
  const hasMember = items.some(({ isApp, isOutsider }) => !isApp && !isOutsider)
  if (!hasMember || asker.readOnly || asker.isOutsider || (await asker.isRestricted())) return
  const key = { ...placeKey(asker), review: record.key.review }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  // Undo leaves the row of a kept review behind, with nothing in it.
  if (listed && listed.toldBy !== 'overheard' && record.lines[0]) return
  const { zone, now } = review.clock
  const at = now.epochMilliseconds
  const noon = dateOf(from, zone).toZonedDateTime({ timeZone: zone, plainTime: '12:00' }).epochMilliseconds
  const { link = await asker.link?.().catch(() => undefined) }: Partial<Listing> = JSON.parse(listed?.subject ?? '{}')
  const logged = await loadUnplannedIncidents(await loadSlos(context), noon - DAY_MS, noon + DAY_MS, context)
  const listing: Listing = {
    subject: { incidents: [], told: [], slo: review.slo?.name },
    zone,
    about: Math.min(noon, at),
    link,
    besides: logged.map(({ incident }) => incident.startsAt),
  }
  const row = { ...key, thread: asker.conversation.id, subject: JSON.stringify(listing), listedAt: at, changedAt: at }
  await withStore(context, ({ channelReviews }) => channelReviews.put({ ...row, toldBy: 'overheard', isCounted: 1 }))
}
