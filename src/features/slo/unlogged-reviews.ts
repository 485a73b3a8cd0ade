// Loads the outages of a channel's reviews that nobody has logged, and decides who sees them.

import type { Raw } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import type { Subject } from '../../declarations/thread.ts'
import type { Clock } from '../../declarations/values.ts'
import type { ListedOutage } from '../../store/channel-reviews.ts'
import type { InPlace, Ms, SloRow } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import type { Store } from '../../store/store.ts'
import { dateText } from '../../values/day.ts'
import type { Period } from '../../values/period.ts'
import { isOfSubject } from '../../values/review/unlogged.ts'
import { findName, readable } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { placeKey, usualSlos, withStore } from './command-context.ts'
import { incidentText } from './incident.ts'
import { dayText, incidentsOfOutages } from './incident-time.ts'
import { exclusiveEnd } from './ledger.ts'

declare module '../../declarations/context.ts' {
  interface Context {
    /** A draft for outsiders only gets the review that it's about. */
    readonly hidesOtherReviews?: boolean | undefined
  }
}

/** What the channel's list keeps of a review's subject, with the zone that it's shown in and the time that it's about. */
export interface Listing {
  readonly subject: Subject
  readonly zone: string
  readonly about?: Ms | undefined
  readonly isDirect?: boolean
  /** The address of a message in a thread that was only overheard. */
  readonly link?: string | undefined
  /** The starts of the incidents that were logged around its day when it was overheard. It's none of those. */
  readonly besides?: readonly Ms[]
  /** What its report names in place of an SLO, such as "GitHub", until somebody says whether that counts. */
  readonly stranger?: string | undefined
  /** Its thread has gone on with another incident, which was only assumed to be the same. */
  readonly joined?: {
    /** The review of that incident. */
    readonly review: string
    /** The options of the call that parts the two. */
    readonly apart: Raw
    /** What that incident was before this report corrected it. It's the one that a budget would miss. */
    readonly replaced?: readonly Outage[] | undefined
  }
  /** Its outage was removed, and only its lines are left. */
  readonly isWithdrawn?: boolean | undefined
}

export interface UnloggedOutage {
  /** The key of its review, and the conversation that works on that. */
  readonly review: string
  readonly thread: string
  readonly subject: Subject
  /** Empty if nobody has named the service. */
  readonly name: string
  readonly slo: SloRow | undefined
  /** Undefined while its length is unknown. */
  readonly incident: Incident | undefined
  readonly startsAt: Ms
  /** Somebody has pressed "Don't count it", or has removed its outage. */
  readonly isDismissed: boolean
  readonly toldBy: ListedOutage['toldBy']
  readonly isJoined?: boolean
  /** Why a budget can only name it. */
  readonly doubt: string | undefined
  /** Its people have only talked to each other, and nobody has kept its review. */
  readonly overheard?: Pick<Listing, 'link' | 'zone' | 'besides'> | undefined
}

/** The SLO that the subject names, or else the channel's only one, unless the subject has another target. */
export function findSubjectSlo(subject: Subject, slos: readonly SloRow[], place: string): SloRow | undefined {
  const { slo, service, target } = subject
  const name = slo ?? service
  if (name !== undefined) return findName(name, slos)
  const usual = usualSlos(slos, place)
  const isOtherTarget = target !== undefined && target !== Number(usual[0]?.target)
  return usual.length > 1 || isOtherTarget ? undefined : usual[0]
}

function doubtAbout(row: ListedOutage, incident: Incident | undefined, slo: SloRow | undefined, now: Ms) {
  if (row.toldBy === 'overheard') return 'nobody has kept it'
  if (!incident) return "I don't know its length"
  if (!slo) return "I don't know its SLO"
  if (incident.endsAt === null && now - row.changedAt >= DAY_MS) return 'nobody has said when it ended'
  if (row.toldBy === 'unknown') return "I don't know who reported it"
  return row.toldBy === 'both' ? 'a guest has changed it' : undefined
}

/**
 * All that a channel's members see. The review that changed last comes first.
 * @param earlier in a direct chat, the keys of the reviews that it has moved on from, which are all that it sees
 */
export async function readUnloggedOutages(
  store: Store,
  channel: InPlace,
  now: Ms,
  earlier?: readonly string[],
): Promise<UnloggedOutage[]> {
  const { workspace, place } = channel
  const rows = await store.channelReviews.outages(channel, now)
  if (rows.length === 0) return []
  const slos = readable(await store.slos.list(workspace, place), place)
  return rows.flatMap((row) => {
    const { review, thread, service, outages, listedAt } = row
    const listing: Listing = JSON.parse(row.subject)
    const { subject, zone, about = listedAt, isDirect, isWithdrawn = false, joined } = listing
    if (earlier ? !earlier.includes(review) : isDirect) return []
    const isFirst = isOfSubject(row, subject)
    const stranger = isFirst ? listing.stranger : undefined
    const slo = isFirst && !stranger ? findSubjectSlo(subject, slos, place) : findName(stranger ?? service ?? '', slos)
    // An outage without a day happened when it was told.
    const then = { now: Temporal.Instant.fromEpochMilliseconds(listedAt), zone }
    const [incident] = incidentsOfOutages(joined?.replaced ?? JSON.parse(outages ?? '[]'), then)
    return {
      review,
      thread,
      subject,
      name: slo?.name ?? stranger ?? service ?? subject.slo ?? subject.service ?? '',
      slo,
      incident,
      startsAt: incident?.startsAt ?? about,
      isDismissed: !row.isCounted || isWithdrawn,
      toldBy: row.toldBy,
      isJoined: joined !== undefined,
      doubt: doubtAbout(row, incident, slo, now),
      overheard: row.toldBy === 'overheard' ? listing : undefined,
    }
  })
}

/**
 * Those that may be shown where the asker is. A private thread may have members who can't read its channel, so it gets none. Another
 * company gets no review that touches another channel's SLO, since it couldn't see that logged.
 * @param withJoined adds the reports that were taken for another incident, which only a budget has to know of
 */
export async function loadUnloggedOutages(context: Context, withJoined = false): Promise<UnloggedOutage[]> {
  const { asker, thread } = context
  const earlier = asker.direct ? (thread.earlier ?? []).flatMap(({ call }) => call.raw.review ?? []) : undefined
  if (earlier?.length === 0 || asker.isPrivateThread || context.hidesOtherReviews || context.store.isEmpty?.())
    return []
  const channel = placeKey(asker)
  const listed = await withStore(context, (store) =>
    readUnloggedOutages(store, channel, asker.now.epochMilliseconds, earlier),
  )
  // An overheard thread's own answers come from reading it, or say that they couldn't.
  const all = listed.filter(
    ({ overheard, thread, isJoined }) =>
      (withJoined || !isJoined) && (!overheard || thread !== asker.conversation?.id || !context.isInWords),
  )
  if (!asker.isOutsider) return all
  const barred = all.filter(({ slo, subject }) => (slo ? slo.place !== channel.place : subject.slo !== undefined))
  return all.filter(({ review }) => !barred.some((each) => each.review === review))
}

export const isOnSlo = ({ slo }: UnloggedOutage, { place, key }: SloRow): boolean =>
  slo?.place === place && slo.key === key

/** All that's known of an overheard outage is its day, so an incident that was logged for that day afterwards is taken to be it. */
export function isOverheardAgain({ overheard, startsAt }: UnloggedOutage, others: readonly Incident[]): boolean {
  if (!overheard) return false
  const { zone, besides = [] } = overheard
  const since = others.filter((each) => each.number > 0 && !besides.includes(each.startsAt))
  return since.some((each) => dateText(each.startsAt, zone) === dateText(startsAt, zone))
}

export const isInPeriod = ({ startsAt, incident }: UnloggedOutage, period: Period): boolean =>
  startsAt < exclusiveEnd(period) &&
  (startsAt >= period.from || (incident?.clocked === 1 && (incident.endsAt ?? Infinity) > period.from))

/** Such as "shop, 50 minutes, 10 Dec 09:02". */
export const outageText = ({ name, incident, startsAt }: UnloggedOutage, clock: Clock): string =>
  `${name && `${name}, `}${incident ? incidentText(incident, clock) : dayText(startsAt, clock)}`
