// Converts a channel's list: outages become incidents, amendments suggestions, and unread talk Holds.

import type { Origin } from '../../record.ts'
import type { Ms } from '../../schema.ts'
import type { Figures, Hold, Suggestion } from '../ranges.ts'
import { type Affected, affectedBy, holdFor, holdsForOthers, originOf } from './affected.ts'
import { blankIncident, type Converted, type Incident, idFor } from './logged.ts'
import {
  DAY_MS,
  KEPT_MS,
  type Old,
  type OldListing,
  type OldOutage,
  type OldTold,
  OPEN,
  type ReviewLine,
  reviewName,
  type UnloggedRow,
} from './old.ts'
import { toldByFacts } from './open-facts.ts'
import { mostMsOf, rangedPhase, unboundedPhase } from './phases.ts'
import {
  hasLostOutage,
  isAccountedFor,
  isExcludedByTeam,
  isRepeat,
  isWaived,
  type Known,
  knownOn,
} from './settled.ts'
import { figuresKey, type Told, toldOutages } from './told.ts'

export interface Found {
  readonly incidents: Converted[]
  readonly suggestions: Suggestion[]
  readonly holds: Hold[]
  /** The ids of incidents, by what an override called a row that had no number. */
  readonly aliases: Map<string, string>
}

/** A row, or one of its parts, with what it was on. */
interface Item {
  readonly row: OldOutage
  readonly affected: Affected
  readonly expiresAt: Ms | null
}

const HOUR_MS = 3_600_000

/** An open action kept its review for up to a year. */
export function expiryOf(at: Ms, lines: readonly ReviewLine[]): Ms {
  const hasOpenAction = lines.some(({ kind, done, removed }) => kind === 'action' && !done && !removed)
  return Math.max(at, ...lines.map((line) => line.at ?? 0)) + (hasOpenAction ? 365 * DAY_MS : KEPT_MS)
}

function figuresOf({ listing, listedAt, changedAt, facts }: OldOutage, told: readonly OldTold[] = []): Told[] {
  const { zone, seenAt = changedAt, about = listedAt, ranges, percent } = listing
  if (told.length > 0) return toldOutages(told, { at: listedAt, zone }, seenAt)
  if (facts) return [toldByFacts(facts)]
  const phases = ranges?.map((range) => rangedPhase(range, { at: seenAt, zone })) ?? [
    unboundedPhase({ at: about, zone }, percent),
  ]
  const isRead = listing.seenAt !== undefined && ranges !== undefined
  return [{ phases, failed: null, counts: 'yes', account: undefined, severity: null, lead: null, isRead }]
}

/** The least was nothing unless members had given the figures in a review. */
function withDoubt({ row: { kind, toldBy, listing }, affected }: Item, { phases }: Figures): Figures['phases'] {
  const hasKnownTeller = toldBy !== 'both' && toldBy !== 'unknown'
  const isDoubted = listing.stranger !== undefined || listing.joined !== undefined || affected.isGuess
  if ((kind === 'review' || kind === 'counted') && hasKnownTeller && !isDoubted) return phases
  return phases.map((phase) => ({ ...phase, share: { ...phase.share, isStated: false } }))
}

/** The channel or the private thread that numbers it. */
function placeFor({ row, affected: { slo } }: Item, { audience, toldBy }: Origin): string {
  if (audience === 'public' && slo) return slo.place
  return audience === 'thread' && toldBy !== 'guest' && row.thread !== '' ? row.thread : row.place
}

function noteAliases({ row, affected }: Item, { id }: Incident, { aliases }: Found): void {
  const { about = row.listedAt, seenAt = about } = row.listing
  for (const alias of [row.review, `${row.kind} ${seenAt}`]) aliases.set(`${affected.slo?.id ?? ''} ${alias}`, id)
}

function suggest(item: Item, figures: Figures, incident: Incident, found: Found, origin: Partial<Origin> = {}): void {
  const { row, affected, expiresAt } = item
  const { phases, failed, counts } = figures
  noteAliases(item, incident, found)
  found.suggestions.push({
    ...{ workspace: incident.workspace, place: incident.place, incident: incident.id },
    id: idFor(row.place, row.review, found.suggestions.length),
    ...{ phases, failed, counts, expiresAt },
    ...originOf(row, affected.slo),
    ...origin,
  })
}

function addIncident(item: Item, told: Told, old: Old, found: Found): Incident {
  const { row, affected, expiresAt } = item
  const { slo, service, objective } = affected
  const origin = originOf(row, slo, told.isRead)
  const place = placeFor(item, origin)
  const isTeamsExclusion = row.isCounted === 1 && isExcludedByTeam(row, slo, told.account, old)
  const counts = row.isCounted && !isTeamsExclusion ? told.counts : 'excluded'
  const figures = { ...told, phases: withDoubt(item, told), counts } as const
  const incident = {
    ...blankIncident({ workspace: row.workspace, place }, figures, row.listedAt),
    ...origin,
    id: idFor(row.place, row.review, found.incidents.length),
    review: reviewName(row.place, row.listing.gainedBy ?? row.ofReview ?? row.review),
    ...{ slo: slo?.id ?? null, service, objective, severity: told.severity, lead: told.lead },
    ...{ isWaived: isWaived(row, affected, told, old), expiresAt, remindAt: row.remindAt || null },
  }
  noteAliases(item, incident, found)
  const isNumberedHere = row.number !== null && row.numberedIn === place
  const name = isNumberedHere ? `${place} U${row.number}` : ''
  const { account } = told
  found.incidents.push({ incident, account, key: account && figuresKey(account), name, isTeamsExclusion })
  // The team's decision didn't reach the channel that told it, so that one's worst case still has it.
  if (isTeamsExclusion && slo?.shared) suggest(item, told, incident, found, { audience: 'place' })
  return incident
}

const knownFor = ({ row, affected }: Item, { incidents }: Found): Known[] => knownOn(affected.slo?.id, row, incidents)

/** Whether a known incident stands for these figures, so that they spent nothing. */
function isSettled(item: Item, { account }: Told, found: Found): boolean {
  const { row } = item
  if (!row.isCounted) return false
  if (!account) return isAccountedFor(row, knownFor(item, found))
  return row.kind !== 'review' && row.kind !== 'sum' && isRepeat(row, account, knownFor(item, found))
}

function subjectOf({ listing }: OldOutage, part: UnloggedRow | undefined): OldListing['subject'] {
  if (!part?.service) return listing.subject
  const { window } = listing.subject
  const target = part.target === null ? {} : { target: Number(part.target) }
  return { service: part.service, ...target, ...(window && { window }), ...(part.sloId && { sloId: part.sloId }) }
}

/** If people have told of more than it has, such as a relapse without times, that's a suggestion without a bound. */
function addOutage(item: Item, told: Told, old: Old, found: Found): void {
  if (isSettled(item, told, found)) return
  const { isPartial, zone } = item.row.listing
  const incident = addIncident(item, told, old, found)
  if (incident.counts !== 'yes' || incident.isWaived) return
  found.holds.push(...holdsForOthers(item.row, incident, old))
  // What people had told with only a start or an end never got a bound, but its phase would after a day.
  const lacksEdge = item.row.facts !== undefined && told.phases.some(({ kind }) => kind === 'timed')
  if (!lacksEdge && (!isPartial || mostMsOf(told.phases) === Infinity)) return
  const phases = [unboundedPhase({ at: incident.startsAt, zone })]
  suggest(item, { phases, failed: null, counts: 'yes' }, incident, found)
}

function convertReview(
  row: OldOutage,
  part: UnloggedRow | undefined,
  lines: readonly ReviewLine[],
  old: Old,
  found: Found,
): void {
  const { listing } = row
  const told: readonly OldTold[] = listing.joined?.replaced ?? JSON.parse(part?.outages ?? '[]')
  const hasLines = row.facts !== undefined || lines.some(({ removed, kind }) => !removed && kind !== 'unsorted')
  if (!hasLines && !part && (row.isCounted || !listing.ranges)) return
  if (told.length === 0 && (listing.hasOnlyFollowUps || listing.isWithdrawn)) return
  if (row.kind === 'sum' && !hasLines && !listing.isReported && row.audience === 'channel') return
  const expiresAt = row.isLasting === 1 ? null : expiryOf(part?.at ?? row.changedAt, lines)
  const items = affectedBy(row, subjectOf(row, part), old).map((affected) => ({ row, affected, expiresAt }))
  for (const item of items) for (const figures of figuresOf(row, told)) addOutage(item, figures, old, found)
}

/** The incidents that a suggestion from this row could be seen with, for as long as the row was kept. */
const candidatesFor = ({ row, affected, expiresAt }: Item, { incidents }: Found): Converted[] =>
  incidents.filter(({ incident }) => {
    if (incident.isRemoved || incident.slo !== (affected.slo?.id ?? null)) return false
    const isSeenAlike = incident.toldIn === row.place && incident.audience === originOf(row, affected.slo).audience
    const isOpenToAll = incident.audience === 'public' && affected.slo?.shared === OPEN && row.audience !== 'thread'
    return (
      incident.isLogged ||
      ((isSeenAlike || isOpenToAll) && (incident.expiresAt ?? Infinity) >= (expiresAt ?? Infinity))
    )
  })

function amendedBy(item: Item, found: Found): Converted | undefined {
  const { row } = item
  const { of, replaces = [], about } = row.listing
  const review = reviewName(row.place, row.ofReview ?? row.review)
  const candidates = candidatesFor(item, found)
  return (
    candidates.find(({ key }) => of !== undefined && key === of) ??
    candidates.find(({ account }) => [...replaces, about ?? 0].includes(account?.phases[0].startsAt ?? -1)) ??
    candidates.find(({ incident }) => incident.review === review)
  )
}

/** Whether the outage that it was about has changed, has gone or was decided on, so that it no longer counted. */
function isMoot(item: Item, told: Told, amended: Converted | undefined, found: Found): boolean {
  const { row, affected } = item
  const { of, replaces } = row.listing
  const standing = found.incidents.filter(({ incident }) => !incident.isRemoved)
  const { counts, isLogged } = amended?.incident ?? {}
  const isExcluded = counts === 'excluded' && !amended?.isTeamsExclusion
  if (isExcluded && (row.kind === 'held-cost' || (row.kind === 'doubt' && !isLogged))) return true
  // Logging an outage was the press that a held cost waited for.
  if (of !== undefined)
    return !standing.some((each) => each.key === of && !(row.kind === 'held-cost' && each.incident.isLogged))
  const isTimedCorrection = row.kind === 'correction' && replaces && told.account?.phases[0].clocked
  if (isTimedCorrection && told.account && amended?.key === figuresKey(told.account)) return true
  const onSlo = standing.filter(({ incident }) => !affected.slo || [null, affected.slo.id].includes(incident.slo))
  const outages = onSlo.flatMap(({ account }) => account ?? [])
  return hasLostOutage(row, told.account, outages) || (!told.account && isAccountedFor(row, knownFor(item, found)))
}

function convertAmendment(item: Item, old: Old, found: Found): void {
  const { row, affected } = item
  const { reported, open } = row.listing
  const amended = amendedBy(item, found)
  const all = figuresOf(row, reported)
  // A suggestion can neither add to its incident nor have a go-ahead.
  const addsUp = all.length > 1 || (open === 'part' && reported !== undefined)
  for (const told of all.filter((each) => !isMoot(item, each, amended, found))) {
    const origin = isExcludedByTeam(row, affected.slo, told.account, old) ? ({ audience: 'place' } as const) : {}
    if (amended && !addsUp && !isWaived(row, affected, told, old))
      suggest(item, told, amended.incident, found, origin)
    else addIncident(item, told, old, found)
  }
}

/** Why it held deploys without being an outage, and for how long. Unread talk with a sign of trouble never lapsed. */
function holdTerms({ kind, review, listing }: OldOutage): readonly [Hold['reason'], Ms?] | undefined {
  if (kind === 'unread') return listing.seenAt ? ['unread'] : ['unread', DAY_MS]
  if (kind === 'doubt' && review.startsWith('failing/')) return ['trouble', HOUR_MS]
  return kind === 'report' && !listing.reported ? ['trouble', DAY_MS] : undefined
}

function addHold(item: Item, [reason, lastsMs]: readonly [Hold['reason'], Ms?], old: Old, found: Found): void {
  const { row, affected } = item
  if (!row.isCounted || affected.service !== null || isWaived(row, affected, undefined, old)) return
  if (row.kind !== 'doubt' && isAccountedFor(row, knownFor(item, found))) return
  const hold = holdFor(row, affected.slo, { reason, lastsMs }, old)
  found.holds.push(isExcludedByTeam(row, affected.slo, undefined, old) ? { ...hold, place: row.place } : hold)
}

function convertOther(row: OldOutage, affected: Affected, old: Old, found: Found): void {
  const item = { row, affected, expiresAt: row.isLasting === 1 ? null : row.listedAt + KEPT_MS }
  const terms = holdTerms(row)
  if (terms) addHold(item, terms, old, found)
  else if (row.kind === 'report' || row.kind === 'guess' || row.kind === 'counted')
    for (const told of figuresOf(row, row.listing.reported)) addOutage(item, told, old, found)
  else if (row.isCounted) convertAmendment(item, old, found)
}

export function convertUnconfirmed(old: Old, logged: readonly Converted[]): Found {
  const found: Found = { incidents: [...logged], suggestions: [], holds: [], aliases: new Map() }
  const nameOf = ({ place, review }: { place: string; review: string }): string => reviewName(place, review)
  const lines = Map.groupBy(
    old.lines.filter(({ incident }) => incident === null),
    nameOf,
  )
  const parts = Map.groupBy(old.unlogged, nameOf)
  const open = old.outages.filter(({ state }) => state === 'open')
  const { reviews = [], others = [] } = Object.groupBy(open, ({ kind }) =>
    kind === 'review' || kind === 'sum' ? 'reviews' : 'others',
  )
  const partOf = (row: OldOutage): UnloggedRow | undefined =>
    parts.get(nameOf(row))?.find(({ number }) => number === row.part)
  // One without figures may turn out to be any of the others.
  for (const row of reviews.toSorted((a, b) => Number(!partOf(a)) - Number(!partOf(b))))
    convertReview(row, partOf(row), lines.get(nameOf(row)) ?? [], old, found)
  for (const row of others)
    for (const part of row.listing.parts ?? [{}]) {
      const ofPart = { ...row, listing: { ...row.listing, ...part } }
      for (const affected of affectedBy(ofPart, ofPart.listing.subject, old))
        convertOther(ofPart, affected, old, found)
    }
  return found
}
