// Turns a row of a channel's list into what it may have cost, on which SLO.

import { lacksEnd, type ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { OPEN } from '../../../../core/access/rules.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { usualSlos } from '../../../../slos/choose.ts'
import { type Ms, SEVERAL, type SloRow } from '../../../../store/schema.ts'
import { findName } from '../../../../values/slo-names.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Doubt } from '../../../declarations/domain/pending.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { ListedOutage } from '../../../store/outages.ts'
import { isOfSubject } from '../../../values/review/unlogged.ts'
import { incidentsOfOutages } from '../incident-time.ts'
import { rangesOf, withRanges } from '../size.ts'
import { hasReview, type UnloggedOutage } from './impact.ts'
import type { Listing, ListingPart, ReviewListing } from './listing.ts'

/** The channel whose list is read, with the SLOs that it can see. */
export interface ListReader {
  readonly place: string
  readonly slos: readonly SloRow[]
  readonly now: Ms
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

/** Another channel's row only counts on an SLO of this one that is open, or that its channel is named after. */
function findSlo(row: ListedOutage, listing: Listing, stranger: string | undefined, { place, slos }: ListReader) {
  const { subject, namesake } = listing
  const isHere = row.place === place
  const isOpenToIt = (slo: SloRow): boolean => slo.place === place && (slo.shared === OPEN || slo.id === namesake)
  const candidates = isHere ? slos : slos.filter(isOpenToIt)
  if (!isOfSubject(row, subject)) return findName(row.service ?? '', candidates)
  if (stranger !== undefined) return findName(stranger, candidates)
  if (!isHere && namesake !== undefined) return candidates.find(({ id }) => id === namesake)
  if (!isHere && row.countsIn === SEVERAL && !(subject.slo ?? subject.service)) return undefined
  return findSubjectSlo(subject, candidates, place)
}

/** What all kinds of rows have. It has no figures yet. */
function bareImpact(row: ListedOutage, listing: Listing, reader: ListReader, stranger?: string): UnloggedOutage {
  const { kind, subject, zone, about, seenAt, link, origin, watched } = listing
  const slo = findSlo(row, listing, stranger, reader)
  const name = slo?.name ?? stranger ?? row.service ?? subject.slo ?? subject.service ?? ''
  const maySeeNumber = row.numberedIn === reader.place || row.numberedIn === slo?.place
  return {
    kind,
    key: row.review,
    part: row.part,
    numberedIn: row.numberedIn,
    label: maySeeNumber ? `U${row.number}` : undefined,
    review: row.ofReview ?? row.review,
    thread: row.thread,
    toldIn: row.place,
    changedAt: row.changedAt,
    toldBy: row.toldBy,
    subject,
    zone,
    link,
    origin,
    watched,
    isPast: listing.isPast,
    gainedBy: listing.kind === 'counted' ? listing.gainedBy : undefined,
    name,
    slo,
    startsAt: about ?? row.listedAt,
    seenAt,
    isDismissed: !row.isCounted,
    isUnrelated: !slo && !stranger && (name !== '' || subject.target !== undefined),
    isApart: subject.isApart,
  }
}

/** One impact for each incident of these outages. Without any, the impact stays as it is. */
function withFigures(impact: UnloggedOutage, row: ListedOutage, outages: readonly Outage[] = []): UnloggedOutage[] {
  // An outage without a day happened when it was told.
  const then = { now: Temporal.Instant.fromEpochMilliseconds(row.listedAt), zone: impact.zone }
  const incidents = incidentsOfOutages(outages, then)
  if (incidents.length === 0) return [impact]
  const seenAt = impact.seenAt ?? row.changedAt
  return incidents.map((incident) => ({ ...impact, incident, startsAt: incident.startsAt, seenAt }))
}

/** 1.10 let a watch's finding without an end or a size lapse after a day. It now has a range, and still holds nothing after that day. */
function upgradedFinding(
  impact: UnloggedOutage,
  { lastSigns, seenAt = 0 }: ReviewListing,
  isQuiet: boolean,
): UnloggedOutage {
  const ranges = lastSigns?.[impact.name]?.map(({ from = 0, seconds, percent }, at, all): ToldPhase => {
    const end = from + 1000 * seconds
    if (at < all.length - 1) return { from, to: end, percent }
    if (impact.incident?.endsAt === null) return { from, to: null, lastSign: Math.max(end, seenAt), percent }
    return { from, lastSign: end, percent }
  })
  if (!ranges && impact.incident) return impact
  const incident = impact.incident && ranges && withRanges(impact.incident, ranges)
  return { ...impact, incident, ranges, isPartial: undefined, isWaived: isQuiet && impact.watched !== undefined }
}

function reviewImpact(row: ListedOutage, listing: ReviewListing, reader: ListReader): UnloggedOutage {
  const { subject, stranger, joined, during, percent, isPartial, isWithdrawn, seenAt, ranges } = listing
  const bare = bareImpact(row, listing, reader, isOfSubject(row, subject) ? stranger : undefined)
  const [told = bare] = withFigures(bare, row, joined?.replaced ?? JSON.parse(row.outages ?? '[]'))
  // Only a reading stores when it last saw a sign.
  const isQuiet = seenAt !== undefined && reader.now - seenAt >= DAY_MS
  const impact = {
    ...told,
    askedIn: listing.askedIn,
    answered: listing.answered,
    toExclude: listing.toExclude,
    retoldAt: listing.retoldAt,
    match: listing.match,
    title: row.title ?? undefined,
    during,
    percent,
    ranges,
    isOnlyMentioned: isQuiet && !told.slo && !listing.hasLostSlo,
    isPartial: rangesOf(told.incident)?.some(lacksEnd) ? undefined : isPartial,
    isJoined: joined !== undefined,
    isUnrelated: told.isUnrelated || (listing.hasOnlyFollowUps === true && !told.incident),
    isDismissed: bare.isDismissed || (isWithdrawn === true && !told.incident),
  }
  return seenAt === undefined || ranges ? impact : upgradedFinding(impact, listing, isQuiet)
}

/** Without a line, a length that nobody has confirmed is only a report, and a calculation's is nothing. */
function reviewImpacts(row: ListedOutage, listing: ReviewListing, reader: ListReader): UnloggedOutage[] {
  if (!row.hasLines && row.outages === null && (row.isCounted || !listing.ranges)) return []
  const impact = reviewImpact(row, listing, reader)
  if (row.hasLines || row.kind === 'review' || row.audience === 'thread') return [impact]
  const isReport = listing.isReported && !impact.isUnrelated && !impact.incident?.planned
  return isReport || row.audience === 'direct' ? [{ ...impact, kind: 'report' }] : []
}

function impactsByKind(row: ListedOutage, listing: Listing, reader: ListReader): UnloggedOutage[] {
  /** The row's impacts with the fields of its kind, for each of its parts. */
  function impacts(fields: Partial<UnloggedOutage>, parts: readonly ListingPart[] = [{}]): UnloggedOutage[] {
    return parts.flatMap(({ subject = listing.subject, about = listing.about, reported, ...own }) => {
      const bare = bareImpact(row, { ...listing, subject, about }, reader)
      return withFigures({ ...bare, ...fields, ...omitUndefined(own) }, row, reported)
    })
  }
  const isOld = reader.now - row.changedAt > DAY_MS
  switch (listing.kind) {
    case 'review':
    case 'sum':
      return reviewImpacts(row, listing, reader)
    case 'counted': {
      const { subject, reported = [], during, percent } = listing
      return impacts({ subject: { ...subject, told: reported }, during, percent }, [{ reported }])
    }
    case 'update': {
      const { of, number, holdsOld, posted, reported } = listing
      return impacts({ open: 'correction', of, number, holdsOld, posted }, [{ reported }])
    }
    case 'held-cost':
    case 'larger-share':
      return impacts({ open: 'correction', of: listing.of }, [{ reported: listing.reported }])
    case 'guess':
      return impacts({ during: listing.during, besides: listing.besides }, listing.parts)
    case 'talk':
      return impacts({ corrects: listing.corrects }, listing.parts)
    case 'correction':
    case 'doubt':
      return impacts({}, listing.parts)
    // A report without a length, or unread talk without a sign of trouble, only holds things up for a day.
    case 'report':
      return isOld && !listing.reported
        ? []
        : impacts({ besides: listing.besides, subject: { ...listing.subject, told: listing.reported ?? [] } }, [
            { reported: listing.reported },
          ])
    case 'unread':
      // A check that has waited for a reading isn't held by what people wrote meanwhile.
      if (listing.unread && (listing.about ?? 0) > reader.now) return []
      return isOld && !listing.seenAt ? [] : impacts({ besides: listing.besides, unread: listing.unread })
  }
}

/** Another channel has told of a service whose name this one's SLO has, and so has a third channel's. */
const mayBeRivals = (row: ListedOutage, { subject }: Listing, { place }: ListReader): boolean =>
  row.countsIn === SEVERAL && row.place !== place && (row.service ? row.sloId === null : subject.slo === undefined)

function doubtAbout(impact: UnloggedOutage): Doubt | undefined {
  const { kind, incident, slo, ranges, toldBy } = impact
  if (!hasReview(impact) && kind !== 'update') return 'unconfirmed'
  if (!incident && !ranges) return 'no-length'
  if (!slo) return 'no-slo'
  if (toldBy === 'unknown') return 'unknown-teller'
  return toldBy === 'both' ? 'guest' : undefined
}

/** A row has one impact, unless it stands for several reports or doubts. */
export const impactsOfRow = (row: ListedOutage, listing: Listing, reader: ListReader): UnloggedOutage[] =>
  impactsByKind(row, listing, reader).map((impact) => ({
    ...impact,
    doubt: doubtAbout(impact) ?? (mayBeRivals(row, listing, reader) ? 'no-slo' : undefined),
  }))
