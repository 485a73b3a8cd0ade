// Names the watched talk of a period that hasn't been read, for reports and for a watch's status.

import { BECAUSE } from '../../../assistant/watching/reasons.ts'
import { seesWatches } from '../../../core/access/checks.ts'
import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { listText } from '../../../format/text.ts'
import { pastRecordText } from '../../../record/past-text.ts'
import { placeKey } from '../../../slos/choose.ts'
import type { InPlace, MissedTalkRow, Ms } from '../../../store/schema.ts'
import { timeText } from '../../../values/time-text.ts'
import type { Context } from '../../declarations/context.ts'
import type { Store } from '../../store/store.ts'
import { holdKey } from '../../store/watches.ts'
import { channelsText } from './unread-text.ts'

/** Until then, unread talk is only waiting for its turn. */
const OVERDUE_MS = 20 * 60_000
const MOST_LISTED = 5

interface Span {
  readonly from: Ms
  readonly to: Ms
}

/** Without a reason, it may still be read. */
type Unread = Pick<MissedTalkRow, 'place' | 'source' | 'startsAt'> & Partial<Pick<MissedTalkRow, 'reason'>>

async function loadOverdue(team: InPlace, { from, to }: Span, store: Store, now: Ms): Promise<Unread[]> {
  const isHeld = (await store.outages.find(holdKey(team))) !== undefined
  const threads = (await store.watches.unread(team))
    .map((cursor) => ({ ...cursor, startsAt: cursor.unreadSince ?? now }))
    .filter(({ startsAt }) => isHeld || now - startsAt >= OVERDUE_MS)
    .filter(({ startsAt, notedAt, lastAt }) => startsAt < to && (notedAt ?? lastAt) >= from)
  return [...Map.groupBy(threads, ({ source }) => source).values()].flatMap((ofChannel) => ofChannel.slice(0, 1))
}

/** Only a team's own people learn which channels it watches, and why a watch has ended. */
export async function unreadText(all: readonly Unread[], clock: Clock, context: Context): Promise<string | undefined> {
  if (all.length === 0) return undefined
  const { asker } = context
  const here = placeKey(asker)
  const isAmongMembers = await seesWatches(asker)
  const watches = isAmongMembers ? await withStore(context, (store) => store.watches.ofTeam(here)) : []
  const listed = all.slice(0, MOST_LISTED).map(({ place, source, startsAt, reason }) => {
    const watch = watches.find((each) => each.place === place && each.source === source)
    const why = watch && reason ? `, because ${BECAUSE[reason]}` : ''
    return `${channelsText([watch ?? { name: '' }])} (from ${timeText(startsAt, clock)}${why})`
  })
  if (all.length > MOST_LISTED) listed.push(`${all.length - MOST_LISTED} more`)
  return `I couldn't read some talk in ${listText(listed)}, so I may have missed an outage.`
}

/** A period's sentences on where these SLOs' record begins, and on watched talk that wasn't read. Undefined if there's none. */
export async function missedTalkText(
  slos: readonly Pick<InPlace, 'place'>[],
  period: Span,
  clock: Clock,
  context: Context,
): Promise<string | undefined> {
  if (!context.watcher) return undefined
  const { workspace, now } = context.asker
  const all: Unread[] = []
  const ofPast = new Set<string | undefined>()
  await withStore(context, async (store) => {
    for (const place of new Set(slos.map((slo) => slo.place))) {
      all.push(...(await store.watchGaps.missed({ workspace, place }, period.from, period.to)))
      all.push(...(await loadOverdue({ workspace, place }, period, store, now.epochMilliseconds)))
      const past = await store.pastReadings.find({ workspace, place })
      if (past && period.from < past.orderedAt) ofPast.add(pastRecordText(past, clock.zone))
    }
  })
  return compact([...ofPast, await unreadText(all, clock, context)]).join(' ') || undefined
}
