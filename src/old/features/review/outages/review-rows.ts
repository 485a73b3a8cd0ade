// Plans the rows of a review's outages: who has told them, who may see them, and how long they stay.

import { randomUUID } from 'node:crypto'
import { isMember, isOfCompany } from '../../../../core/access/checks.ts'
import { viewerOf } from '../../../../core/access/viewer.ts'
import { compact } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { incidentLength } from '../../../../imports/flat-incident.ts'
import { checkMember } from '../../../../slos/choose.ts'
import { LINE_GROUPS } from '../../../../store/line-groups.ts'
import type { OutageRow, StoredOutage } from '../../../../store/schema.ts'
import { DAY_MS, dateOf } from '../../../../values/time.ts'
import type { Asker } from '../../../declarations/asker.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Facts, Review, ReviewedIncident, Snapshot } from '../../../declarations/domain/review.ts'
import type { Outage } from '../../../declarations/outage.ts'
import type { OutageWrite } from '../../../store/outage-writes.ts'
import { toldIn } from '../../../values/outage/known.ts'
import { outagesFingerprint } from '../../../values/review/unlogged.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { findRow } from '../../slo/pending/channel-list.ts'
import { hasReview } from '../../slo/pending/impact.ts'
import {
  gatheredIn,
  listingColumns,
  parseListing,
  parseReviewListing,
  type ReviewListing,
} from '../../slo/pending/listing.ts'
import { hasUncountedPart, weightedMs } from '../facts/doubts.ts'
import { isStated } from '../facts/slots.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { findWaitingReport } from '../record/channel.ts'
import { placeMoment, placeSpells } from '../record/facts.ts'
import { affectedService, unloggedIncidents } from '../record/review.ts'
import { figuresOf, planGainedTime, planTakeOver } from './counted.ts'
import { planDoubts } from './doubt-rows.ts'
import {
  audienceHere,
  buildRow,
  findOwnersOfReview,
  joinWrites,
  linkOf,
  movedGuess,
  nextWeekdayMorning,
  type OutageWrites,
  originOf,
} from './rows.ts'

const NOON = { minutes: 12 * 60 }

export function listingOf(review: Review): ReviewListing {
  const { toldOfOthers, corrected, round, isContinued, review: _, ...subject } = review.subject
  const outage = toldOutageOf(review)
  const { facts, incident } = outage
  const { now, zone } = review.clock
  const start = incident ? undefined : (placeSpells(facts)[0].from ?? (facts.day && placeMoment(NOON, facts)))
  // Its own thread counts "GitHub was down" on the only SLO until somebody objects, but other threads don't.
  const service = facts.doubts?.find((doubt) => doubt.service)?.service
  const about = start ? Math.min(start, now.epochMilliseconds) : undefined
  return {
    kind: 'review',
    subject: { ...subject, told: [] },
    zone,
    about,
    percent: incident ? undefined : facts.share?.percent,
    ranges: incident ? undefined : facts.read?.ranges,
    match: incident ? undefined : facts.read?.match,
    stranger: service,
    isPartial: hasUncountedPart(outage) || undefined,
  }
}

/** "Starting the retro" begins a review, but tells of no outage. A value that Nines is still asking about does. */
function tellsOfOutage(facts: Facts): boolean {
  const { start, end, seconds, share, detected, failed, day, part, relapses, shifts, doubts } = facts
  const asked = doubts?.find(({ service }) => !service)
  const values = [start, end, seconds, share, detected, failed, day, part, relapses?.[0], shifts?.[0], asked]
  return values.some((each) => each !== undefined)
}

/** What a reading has noted in a row only holds until people set the figures. */
const whileRead = (
  { seenAt, during, lastSigns }: Partial<ReviewListing>,
  { incidents, facts = [] }: Review,
): Partial<ReviewListing> =>
  (incidents[0] ? incidents : facts).some(({ read }) => read) ? { seenAt, during, lastSigns } : {}

/** A change to a review. `before` and `after` are the same if only its rows are brought up to date. */
export interface Revision {
  readonly before: Review
  readonly after: Review
  /**
   * What the call does with the outage.
   * - `tells`: it says that these figures happened
   * - `edits`: it changes something else of the review
   * - `calculates`: it only uses the figures in a sum
   */
  readonly act: 'tells' | 'edits' | 'calculates'
  /** Values that take the place of those that would be worked out. */
  readonly columns?: Partial<OutageWrite>
  readonly listing?: Partial<ReviewListing>
}

/** A sum has an outage too, but no facts and no lines. */
const isMoreThanSum = ({ facts = [], lines, incidents }: Review): boolean =>
  facts.some((each) => incidents[0] || tellsOfOutage(each)) || lines.some(({ kind }) => kind !== 'unsorted')

const FOLLOW_UPS: readonly string[] = ['action', 'unsorted', ...LINE_GROUPS.lessons]

/** An action or a lesson doesn't say that anything failed. Once more has been told, taking that back lifts no hold. */
const hasOnlyFollowUps = ({ facts = [], incidents, lines }: Review, found: OutageRow | undefined): boolean =>
  (!found || parseReviewListing(found)?.hasOnlyFollowUps === true) &&
  facts.length + incidents.length === 0 &&
  lines.every(({ kind }) => FOLLOW_UPS.includes(kind))

const isTimed = ({ incidents }: Review): boolean => incidents.some(({ clocked }) => clocked)

const figuresText = (review: Review): string =>
  unloggedIncidents(review)
    .map((each) => `${affectedService(review, each).name} ${outagesFingerprint(each.reported ?? [])}`)
    .join()

/** The outages that the review had before this call. One without rows has those of its thread's last sum. */
const earlierOutages = ({ before }: Revision, { thread }: Context): Outage[] =>
  toldIn(before.isUnsaved ? thread : { subject: before.subject })

const isOnlyCalculated = (row: OutageRow | undefined): boolean =>
  !row || (row.toldBy === 'unknown' && row.audience === 'thread')

/** Whether a review's first row has the figures of its thread's sum. Nothing says whose sum that was. */
function beginsFromSum(revision: Revision, context: Context): boolean {
  const { before, after } = revision
  const earlier = earlierOutages(revision, context)
  if (earlier.length === 0) return false
  return !before.isUnsaved || outagesFingerprint(earlier) === outagesFingerprint(toldIn({ subject: after.subject }))
}

/** A sum that a guest was the first to review is only theirs until a member makes more of it. */
async function asTakenUp(row: OutageRow | undefined, { act }: Revision, asker: Asker): Promise<OutageRow | undefined> {
  const mayBeMembers = row?.toldBy === 'guests' && parseReviewListing(row)?.isFromSum
  return mayBeMembers && act !== 'calculates' && (await isMember(asker)) ? { ...row, toldBy: 'unknown' } : row
}

/** The figures of a guest or of a calculation stay so, whatever a member adds to them. Only logging makes them count. */
async function findTeller(
  row: OutageRow | undefined,
  revision: Revision,
  context: Context,
): Promise<OutageRow['toldBy']> {
  const { before, after } = revision
  const known = await asTakenUp(row, revision, context.asker)
  if (known && figuresText(before) === figuresText(after)) return known.toldBy
  const teller = (await isOfCompany(context.asker)) ? 'members' : 'guests'
  const earlier = earlierOutages(revision, context)
  if (earlier.length === 0 || known?.toldBy === teller) return teller
  // Times of day take the place of a calculation's bare length.
  const replacesSum =
    earlier.every(({ from }) => from === undefined) && isTimed(after) && after.incidents.every(({ clocked }) => clocked)
  if (replacesSum && isOnlyCalculated(known)) return teller
  if (known) return known.toldBy === 'unknown' ? 'unknown' : 'both'
  return beginsFromSum(revision, context) && teller === 'members' ? 'unknown' : teller
}

/** Whether somebody has said that a bare length happened, where it could touch a saved SLO. */
function isReported({ after, act }: Revision, old: Partial<ReviewListing>, hasSlos: boolean): boolean {
  if (old.isReported) return true
  return act === 'tells' && hasSlos && after.incidents.length > 0 && !isTimed(after)
}

/** A calculation stays in its thread until somebody makes more of it. */
function chooseAudience(
  known: OutageRow | undefined,
  revision: Revision,
  listing: ReviewListing,
  asker: Asker,
): OutageRow['audience'] {
  const { after, act } = revision
  if (known && known.audience !== 'thread') return known.audience
  if (act === 'calculates') return 'thread'
  const isOutage =
    listing.isReported || listing.subject.isApart || isMoreThanSum(after) || (act === 'tells' && isTimed(after))
  return isOutage ? audienceHere(asker) : 'thread'
}

/** A review whose outage was removed keeps its day. */
function withdrawalOf({ before, after }: Revision, old: Partial<ReviewListing>): Partial<ReviewListing> {
  // A reading may take the thread on to another outage, which has no end yet.
  if (after.incidents[0] || after.facts?.some(({ read }) => read)) return {}
  const [removed] = unloggedIncidents(before)
  const timesIn = (review: Review): string => {
    const { start, relapses } = toldOutageOf(review).facts
    return JSON.stringify([start, relapses])
  }
  // New times in its thread are new trouble, even before they make an incident.
  if (!removed && timesIn(before) !== timesIn(after)) return {}
  return removed || old.isWithdrawn ? { isWithdrawn: true, about: removed?.startsAt ?? old.about } : {}
}

/** The review's JSON as it is now, with what its row has gathered. */
async function buildListing(
  found: OutageRow | undefined,
  revision: Revision,
  context: Context,
): Promise<ReviewListing> {
  const { asker } = context
  const { after } = revision
  const old: Partial<ReviewListing> = parseReviewListing(found) ?? {}
  const fresh = listingOf(after)
  // Telling only the end or the share of a guessed outage mustn't lose its day.
  const earlierDay = found?.isLasting === 1 && !after.incidents[0] ? parseListing(found).about : undefined
  return {
    ...fresh,
    kind: isTimed(after) || after.subject.isApart || old.kind === 'review' ? 'review' : 'sum',
    about: fresh.about ?? earlierDay,
    origin: old.origin ?? originOf(asker),
    link: asker.direct || viewerOf(asker).isPrivate ? undefined : await linkOf(old, asker),
    ...whileRead(old, after),
    ...gatheredIn(old),
    ...(mayBeOtherOutage(revision.before, after) && { retoldAt: asker.now.epochMilliseconds }),
    isReported: isReported(revision, old, (await loadSlos(context)).length > 0) || undefined,
    hasOnlyFollowUps: hasOnlyFollowUps(after, found) || undefined,
    ...withdrawalOf(revision, old),
    ...revision.listing,
  }
}

/** An outage with a day or a time stays until somebody logs it, and its thread gets one reminder. */
function retentionOf(
  found: OutageRow | undefined,
  review: Review,
  listing: ReviewListing,
): Pick<OutageRow, 'isLasting' | 'remindAt'> {
  if (found?.isLasting === null && hasReview(found)) return { isLasting: null }
  if (listing.isWithdrawn) return { isLasting: 0 }
  const isDated = (review.incidents[0] ?? listing.about) !== undefined && isMoreThanSum(review)
  if (isDated || isTimed(review)) return { isLasting: 1, remindAt: nextWeekdayMorning(review.clock) }
  return { isLasting: found?.isLasting ?? 0 }
}

/** An exclusion doesn't follow its outage to another SLO, or to a greater length. With times of day, what it gains has its own row. */
function hasOutgrownExclusion(before: Snapshot, after: Snapshot): boolean {
  const now = after.clock.now.epochMilliseconds
  return unloggedIncidents(before).some((old) => {
    const next = after.incidents.find(({ id }) => id === old.id)
    if (!next) return false
    const { slo } = affectedService(before, old)
    const isMoved = slo !== undefined && slo.key !== affectedService(after, next).slo?.key
    return isMoved || (!old.clocked && incidentLength(next, now) > incidentLength(old, now))
  })
}

/** An outage without a size takes any figures that its thread gives. If those are of another day, an exclusion or override may not be for them. */
function mayBeOtherOutage(before: Snapshot, after: Snapshot): boolean {
  const [old] = before.facts ?? []
  if (before.incidents.length > 0 || !old?.day || !isStated('day', old)) return false
  const hasOtherDay = ({ facts }: Snapshot): boolean => facts?.[0]?.doubts?.some(({ day }) => day) === true
  const isMoved = after.incidents.some(({ startsAt }) => `${dateOf(startsAt, old.zone)}` !== old.day)
  return isMoved || (hasOtherDay(after) && !hasOtherDay(before))
}

async function buildReviewRow(
  found: OutageRow | undefined,
  revision: Revision,
  context: Context,
): Promise<OutageWrite> {
  const { asker } = context
  const { after, act } = revision
  const { key, subject } = after
  const known = found && hasReview(found) ? found : undefined
  const listing = await buildListing(found, revision, context)
  const toldBy = revision.columns?.toldBy ?? (await findTeller(known, revision, context))
  const audience = toldBy === 'guests' ? 'thread' : chooseAudience(known, revision, listing, asker)
  const isPublic = audience === 'channel'
  const owner = isPublic ? await findOwnersOfReview(after, context) : undefined
  const isFromSum =
    listing.isFromSum ?? (known ? parseReviewListing(known)?.isFromSum : beginsFromSum(revision, context))
  const now = asker.now.epochMilliseconds
  return {
    ...key,
    ...listingColumns({
      ...listing,
      namesake: owner?.namesake,
      isFromSum: (toldBy === 'guests' && isFromSum) || undefined,
    }),
    ...(isPublic ? retentionOf(found, after, listing) : { isLasting: 0 }),
    thread: context.subjectWrite(subject)?.key.thread ?? found?.thread ?? '',
    audience,
    countsIn: owner?.countsIn ?? null,
    toldBy,
    isCounted: 1,
    // "Don't count it" was said of a guess, and now somebody has told of that outage.
    setsCounted: !known || hasOutgrownExclusion(revision.before, after) || mayBeOtherOutage(revision.before, after),
    listedAt: now,
    changedAt: known && act === 'calculates' ? known.changedAt : now,
    ...revision.columns,
  }
}

/** The review with only its unconfirmed outages that count, or only the excluded ones. */
function onlyOutages(review: Review, rows: readonly StoredOutage[], isCounted: 0 | 1): Review {
  const ofReview = rows.filter(hasReview)
  const flagOf = (id: number) =>
    (ofReview.find(({ part }) => part === id) ?? ofReview.find(({ part }) => part === 0))?.isCounted ?? 1
  return { ...review, incidents: unloggedIncidents(review).filter(({ id }) => flagOf(id) === isCounted) }
}

/** A review that takes over counted time also takes its reminder, which may have gone out already. */
async function withEarlierReminder(
  row: OutageWrite,
  { listed = [], unlisted = [] }: OutageWrites,
  context: Context,
): Promise<OutageWrite> {
  if (!row.remindAt) return row
  const taken = [...listed, ...(await Promise.all(unlisted.map(({ review }) => findRow(review, context))))]
  return { ...row, remindAt: Math.min(row.remindAt, ...taken.map((each) => each?.remindAt ?? 0)) }
}

/** The thread's report, if one waits for a yes and this change records it. */
async function findRecordedReport({ before, after }: Revision, context: Context): Promise<string | undefined> {
  const added = unloggedIncidents(after).find(
    ({ id }) => before.isUnsaved || before.incidents.every((each) => each.id !== id),
  )
  return added && findWaitingReport(added, affectedService(after, added).slo, after.clock, context)
}

/** A guest's figures never lower an outage that the channel counts, so the worst case keeps the old ones until a member agrees. */
async function planGuestsHold(
  found: OutageRow | undefined,
  { before, after }: Revision,
  context: Context,
): Promise<OutageWrites> {
  if (found?.audience !== 'channel' || !found.isCounted || (await isMember(context.asker))) return {}
  const { clock, key } = before
  const isLowered = (old: ReviewedIncident): boolean => {
    const next = after.incidents.find(({ id }) => id === old.id)
    const isMoved =
      !next ||
      old.startsAt - next.startsAt >= DAY_MS ||
      affectedService(before, old).name !== affectedService(after, next).name
    return isMoved || next.planned > 0 || weightedMs(next, clock) < weightedMs(old, clock)
  }
  const rows = unloggedIncidents(before)
    .filter((old) => !old.planned && isLowered(old))
    .map(async (old) => {
      const columns = { review: `lowered/${key.review}/${old.id}`, ofReview: key.review, isLasting: 1 } as const
      const reported = figuresOf({ ...old, endsAt: old.endsAt ?? clock.now.epochMilliseconds }, clock)
      const isHeld = (await findRow(columns.review, context))?.isCounted === 1
      return (
        !isHeld &&
        buildRow(columns, { kind: 'held-cost', zone: clock.zone, reported }, affectedService(before, old).slo, context)
      )
    })
  return { listed: compact(await Promise.all(rows)) }
}

/** Throws a Refusal if a guest would remove or take back figures that the channel counts. */
export async function checkMayTakeBack(review: string, context: Context): Promise<void> {
  const row = await findRow(review, context)
  if (row?.audience === 'channel' && row.state === 'open' && row.isCounted) await checkMember(context)
}

async function planOwnRows(revision: Revision, context: Context): Promise<OutageWrites> {
  const { after } = revision
  const rows = await withStore(context, ({ outages }) => outages.rowsOf(after.key))
  const [found] = rows
  const row = await buildReviewRow(found, revision, context)
  if (row.audience === 'thread') {
    // A guest or a calculation mustn't take a guess out of the channel's sight.
    const guess = found?.kind === 'guess' && { ...found, review: randomUUID(), succeeds: found.review }
    return after.incidents.length > 0 || isMoreThanSum(after) || (found && !guess)
      ? { listed: compact([guess, row]) }
      : {}
  }
  const takeOver = await planTakeOver(onlyOutages(after, rows, 1), context)
  const gained = await planGainedTime(onlyOutages(after, rows, 0), parseReviewListing(row)?.dismissed ?? [], context)
  const own = {
    succeeds: await findRecordedReport(revision, context),
    ...(await withEarlierReminder(row, takeOver, context)),
  }
  // A counted row under the review's own key becomes the review's.
  const unlisted = (takeOver.unlisted ?? []).filter(({ review }) => review !== row.review && review !== own.succeeds)
  return joinWrites(
    { listed: compact([movedGuess(found, after), own]) },
    { ...takeOver, unlisted },
    gained,
    await planGuestsHold(found, revision, context),
  )
}

/** The rows to write in the transaction that makes this change. */
export async function planOutageRows(revision: Revision, context: Context): Promise<OutageWrites> {
  const { after, act } = revision
  const isAllLogged = after.subject.incidents.length > 0 && unloggedIncidents(after).length === 0
  const own = isAllLogged ? {} : await planOwnRows(revision, context)
  return act === 'calculates' ? own : joinWrites(own, await planDoubts(after, context))
}

/** Writes these rows, if there are any. */
export async function commitRows(writes: OutageWrites, context: Context): Promise<void> {
  if (writes.listed?.length || writes.unlisted?.length)
    await withStore(context, ({ reviews }) => reviews.commit(writes))
}

/** Brings a review's rows up to date without changing the review. */
export async function refreshRows(
  review: Review,
  how: Omit<Revision, 'before' | 'after'>,
  context: Context,
): Promise<void> {
  await commitRows(await planOutageRows({ before: review, after: review, ...how }, context), context)
}

/** Drops the counted time that a review's incidents have. */
export const dropCounted = async (review: Snapshot, context: Context): Promise<void> =>
  commitRows(await planTakeOver(review, context), context)
