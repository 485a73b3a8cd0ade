// Loads the outages of a channel's reviews that nobody has logged, and decides who sees them.

import type { Raw } from '../../declarations/call.ts'
import type { Asker, Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import { compact } from '../../declarations/reply.ts'
import type { Subject } from '../../declarations/thread.ts'
import type { Clock } from '../../declarations/values.ts'
import type { ListedOutage } from '../../store/channel-reviews.ts'
import type { InPlace, Ms, SloRow } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import type { Store } from '../../store/store.ts'
import { dateText } from '../../values/day.ts'
import type { Period } from '../../values/period.ts'
import { isOfSubject } from '../../values/review/unlogged.ts'
import { findName, placeOf, readable } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { OPEN, placeKey, usualSlos, withStore } from './command-context.ts'
import { incidentText } from './incident.ts'
import { dayText, incidentsOfOutages } from './incident-time.ts'
import { exclusiveEnd } from './ledger.ts'
import { isAlike } from './log-incident.ts'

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
  /** Roughly when the overheard outage was, by which it's recognized once somebody keeps it. */
  readonly during?: { readonly from: Ms; readonly to: Ms } | undefined
  /** It stands for what people have written since their review was kept. */
  readonly isLater?: true | undefined
  /** It stands for a report to Nines that nobody has confirmed. */
  readonly reported?: readonly Outage[] | undefined
  /** It stands for something that a known outage leaves open. */
  readonly open?: 'correction' | 'part' | undefined
  /** A trace of several things, which may be on several SLOs, has what differs between them here. */
  readonly parts?: readonly Partial<Listing>[] | undefined
  /** The other channel whose budgets count it. */
  readonly countsIn?: string | undefined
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
  /** People have told of more than its outage has, such as a relapse, but not the times. */
  readonly isPartial?: true | undefined
  /** Its outage was removed, and only its lines are left. */
  readonly isWithdrawn?: boolean | undefined
}

/** The trace of what a review leaves open has the review's key behind this. */
export const OPEN_IN = 'open/'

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
  readonly changedAt: Ms
  /** Somebody has pressed "Don't count it", or has removed its outage. */
  readonly isDismissed: boolean
  readonly toldBy: ListedOutage['toldBy']
  readonly isJoined?: boolean
  readonly isPartial?: true | undefined
  /** Why a budget can only name it. */
  readonly doubt: string | undefined
  /** It's only a trace: nobody has kept or confirmed it, so it has no review. */
  readonly overheard?:
    | Pick<Listing, 'link' | 'zone' | 'besides' | 'during' | 'isLater' | 'reported' | 'open'>
    | undefined
  /** It's of another channel, so nothing here leads to it. */
  readonly isElsewhere?: true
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
  if (row.toldBy === 'overheard') return `nobody has ${incident ? 'confirmed' : 'kept'} it`
  if (!incident) return "I don't know its length"
  if (!slo) return "I don't know its SLO"
  if (incident.endsAt === null && now - row.changedAt >= DAY_MS) return 'nobody has said when it ended'
  if (row.toldBy === 'unknown') return "I don't know who reported it"
  return row.toldBy === 'both' ? 'a guest has changed it' : undefined
}

/** A row has one outage, unless it's the trace of several reports. */
function toOutages(
  row: ListedOutage,
  slos: readonly SloRow[],
  place: string,
  now: Ms,
  given?: Listing,
): UnloggedOutage[] {
  const { review, thread, service, outages, listedAt } = row
  const { parts, ...listing }: Listing = given ?? JSON.parse(row.subject)
  if (parts) return parts.flatMap((part) => toOutages(row, slos, place, now, { ...listing, ...part }))
  const { subject, zone, about = listedAt, isWithdrawn = false, joined, reported } = listing
  const isFirst = isOfSubject(row, subject)
  const stranger = isFirst ? listing.stranger : undefined
  const slo = isFirst && !stranger ? findSubjectSlo(subject, slos, place) : findName(stranger ?? service ?? '', slos)
  // An outage without a day happened when it was told.
  const then = { now: Temporal.Instant.fromEpochMilliseconds(listedAt), zone }
  const [first, ...others] = incidentsOfOutages(joined?.replaced ?? reported ?? JSON.parse(outages ?? '[]'), then)
  return [first, ...(reported ? others : [])].map((incident) => ({
    review,
    thread,
    subject,
    name: slo?.name ?? stranger ?? service ?? subject.slo ?? subject.service ?? '',
    slo,
    incident,
    startsAt: incident?.startsAt ?? about,
    changedAt: row.changedAt,
    isDismissed: !row.isCounted || isWithdrawn,
    toldBy: row.toldBy,
    isJoined: joined !== undefined,
    isPartial: listing.isPartial,
    doubt: doubtAbout(row, incident, slo, now),
    overheard: row.toldBy === 'overheard' ? listing : undefined,
  }))
}

/** A trace ends when any thread keeps its outage, or its review no longer counts. */
const withoutEndedTraces = (all: readonly UnloggedOutage[]): UnloggedOutage[] =>
  all.filter((outage) => {
    const kept = (each: UnloggedOutage) => !each.overheard && each.name === outage.name && each.incident
    const { overheard, incident } = outage
    if (!overheard) return true
    if (all.some(({ review, isDismissed }) => isDismissed && OPEN_IN + review === outage.review)) return false
    const others = compact(all.map(kept))
    return incident
      ? !others.some((each) => isAlike(each, incident, overheard.zone))
      : !isOverheardAgain(outage, others)
  })

/**
 * All that a channel's members see. The review that changed last comes first.
 * @param earlier in a direct chat, the keys of its own reviews, which are all that it sees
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
  const isShown = ({ review, subject }: ListedOutage): boolean =>
    earlier ? earlier.includes(review.replace(OPEN_IN, '')) : !(JSON.parse(subject) as Listing).isDirect
  return withoutEndedTraces(rows.filter(isShown).flatMap((row) => toOutages(row, slos, place, now)))
}

/** The channel whose budgets count a review too: that of its SLO, if the review is in an incident's public channel. */
export function countingPlace({ subject, slo }: { subject: Subject; slo: SloRow | undefined }, asker: Asker) {
  const isOpen = slo?.shared === OPEN && slo.place !== placeOf(asker) && subject.slo !== undefined
  return isOpen && asker.incidentChannel?.isPrivate === false ? slo.place : undefined
}

/** Nothing but an outage's times and shares leaves its channel. */
function withoutWords({ incident, overheard, ...outage }: UnloggedOutage): UnloggedOutage {
  const { startsAt = 0, endsAt = null, clocked = 0, share = '', phases, planned = 0, failed } = incident ?? {}
  const figures = { startsAt, endsAt, clocked, share, phases, planned, failed, openShare: incident?.openShare }
  const { zone = 'UTC', during, isLater, reported, open } = overheard ?? {}
  return {
    ...outage,
    thread: '',
    subject: { incidents: [], told: [], isApart: outage.subject.isApart },
    incident: incident && { ...figures, number: 0, slo: incident.slo, note: '' },
    overheard: overheard && { zone, during, isLater, reported, open },
    isElsewhere: true,
  }
}

/** What the channels of these SLOs have on them. */
async function readOwnersOutages(store: Store, slos: readonly SloRow[], now: Ms): Promise<UnloggedOutage[]> {
  const found = await Promise.all(
    [...Map.groupBy(slos, ({ place }) => place)].map(async ([place, owned]) => {
      const all = await readUnloggedOutages(store, { workspace: (owned[0] as SloRow).workspace, place }, now)
      return all.filter((outage) => owned.some((slo) => isOnSlo(outage, slo)))
    }),
  )
  return found.flat()
}

/**
 * The same as `readUnloggedOutages`, with what the channels of incidents have on the SLOs that are open to them.
 * @param isOfIncident it's an incident's channel, which also gets what those SLOs' own channels have
 */
export async function readBudgetOutages(
  store: Store,
  channel: InPlace,
  now: Ms,
  isOfIncident = false,
): Promise<UnloggedOutage[]> {
  const { workspace, place } = channel
  const own = await readUnloggedOutages(store, channel, now)
  const open = readable(await store.slos.list(workspace, place), place).filter(({ shared }) => shared === OPEN)
  const rows = open[0] ? await store.channelReviews.outagesElsewhere(channel, now) : []
  const ofIncidents = rows.flatMap((row) => {
    const { countsIn = '' }: Listing = JSON.parse(row.subject)
    return toOutages(
      row,
      open.filter((slo) => slo.place === countsIn),
      countsIn,
      now,
    )
  })
  const borrowed = isOfIncident ? open.filter((slo) => slo.place !== place) : []
  const others = [...ofIncidents, ...(await readOwnersOutages(store, borrowed, now))]
    .filter(({ slo, isJoined }) => slo && !isJoined)
    .map(withoutWords)
  return others[0] ? withoutEndedTraces([...own, ...others].sort((a, b) => b.changedAt - a.changedAt)) : own
}

const isOnlyForBudget = ({ isJoined, overheard }: UnloggedOutage): boolean =>
  Boolean(isJoined || overheard?.isLater || overheard?.reported || overheard?.open)

/**
 * Those that may be shown where the asker is. A private thread may have members who can't read its channel, so it gets none. Another
 * company gets no review that touches another channel's SLO, since it couldn't see that logged.
 * @param isForBudget adds what only a budget has to know of: reports that were taken for another incident or that nobody has confirmed,
 * the talk after a Keep, and the outages of incidents' channels
 */
export async function loadUnloggedOutages(context: Context, isForBudget = false): Promise<UnloggedOutage[]> {
  const { asker, thread } = context
  const own = isForBudget && thread.subject?.review
  const earlier = asker.direct
    ? compact([own, ...(thread.earlier ?? []).map(({ call }) => call.raw.review)])
    : undefined
  if (earlier?.length === 0 || asker.isPrivateThread || context.hidesOtherReviews || context.store.isEmpty?.())
    return []
  const channel = placeKey(asker)
  const now = asker.now.epochMilliseconds
  const listed = await withStore(context, (store) =>
    isForBudget && !earlier
      ? readBudgetOutages(store, channel, now, asker.incidentChannel !== undefined)
      : readUnloggedOutages(store, channel, now, earlier),
  )
  // An overheard thread's own answers come from reading it, or say that they couldn't.
  const all = listed.filter(
    (each) =>
      (isForBudget || !isOnlyForBudget(each)) &&
      (!each.overheard || each.thread !== asker.conversation?.id || !context.isInWords),
  )
  if (!asker.isOutsider) return all
  const barred = all.filter(({ slo, subject }) => (slo ? slo.place !== channel.place : subject.slo !== undefined))
  return all.filter(({ review }) => !barred.some((each) => each.review === review))
}

/** The channel's own, and the times and shares of those that other channels have on an open SLO. */
export const loadWithOtherChannels = async (context: Context): Promise<UnloggedOutage[]> =>
  (await loadUnloggedOutages(context, true)).filter((each) => !isOnlyForBudget(each))

export const isOnSlo = ({ slo }: UnloggedOutage, { place, key }: SloRow): boolean =>
  slo?.place === place && slo.key === key

/** Whether one of these incidents is the overheard outage. Where only a day is known, one that was logged for it afterwards is. */
export function isOverheardAgain({ overheard, startsAt }: UnloggedOutage, others: readonly Incident[]): boolean {
  if (!overheard || overheard.isLater || overheard.reported) return false
  const { zone, besides = [], during } = overheard
  return others.some((each) =>
    during && each.clocked
      ? each.startsAt < during.to && during.from < (each.endsAt ?? Infinity)
      : each.number > 0 &&
        !besides.includes(each.startsAt) &&
        dateText(each.startsAt, zone) === dateText(startsAt, zone),
  )
}

export const isInPeriod = ({ startsAt, incident }: UnloggedOutage, period: Period): boolean =>
  startsAt < exclusiveEnd(period) &&
  (startsAt >= period.from || (incident?.clocked === 1 && (incident.endsAt ?? Infinity) > period.from))

/** Such as "shop, 50 minutes, 10 Dec 09:02". */
export const outageText = ({ name, incident, startsAt }: UnloggedOutage, clock: Clock): string =>
  `${name && `${name}, `}${incident ? incidentText(incident, clock) : dayText(startsAt, clock)}`
