// Puts a thread's review on its channel's list, which is all that lets another thread see it.

import { isDeepStrictEqual } from 'node:util'
import type { SavedTurn } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { compact } from '../../../declarations/reply.ts'
import { isOutsideChannels } from '../../../declarations/team-thread.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { ChannelReviewRow, Ms, Phase } from '../../../store/schema.ts'
import { toldIn } from '../../../values/outage/known.ts'
import { outagesFingerprint } from '../../../values/review/unlogged.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { hasReview, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { listingColumns, parseListing, parseReviewListing, type ReviewListing } from '../../slo/pending/listing.ts'
import { barePhase, sortedPhases } from '../../slo/phases.ts'
import { FULLY_COVERED, overlap, uncoveredPart } from '../../slo/same-outage.ts'
import { hasUncountedPart } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { loadListed, withoutLogged } from '../record/channel.ts'
import type { Edit } from '../record/edits.ts'
import { type Facts, placeMoment, placeSpells } from '../record/facts.ts'
import { loadReview } from '../record/load.ts'
import { byService, type Review, unloggedIncidents } from '../record/review.ts'
import { saveEdits } from '../record/save.ts'
import { dropCounted, figuresOf, loadCounted, putCounted } from './counted.ts'
import { tellOtherThreads, writeInOwnThread } from './other-threads.ts'
import {
  findOwner,
  findRow,
  isMember,
  keepEarlierGuess,
  linkOf,
  nextWeekdayMorning,
  originOf,
  removeRow,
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
    stranger: service,
    isPartial: hasUncountedPart(outage) || undefined,
  }
}

/** A review whose outage was removed keeps its day. An Undo only takes back the times, which are then unknown. */
function withdrawalOf(
  { incidents, facts = [], clock }: Review,
  listed: ChannelReviewRow | undefined,
  form: string | undefined,
  { thread }: Context,
): Partial<ReviewListing> {
  // A reading may take the thread on to another outage, which has no end yet.
  if (!listed || incidents[0] || facts.some(({ read }) => read) || form === 'undo-lines') return {}
  const { isWithdrawn, about } = parseReviewListing(listed) ?? {}
  const [removed] = incidentsOfOutages(toldIn(thread).slice(0, 1), clock)
  return removed || isWithdrawn ? { isWithdrawn: true, about: removed?.startsAt ?? about } : {}
}

/** "Starting the retro" begins a review, but tells of no outage. */
const tellsOfOutage = ({ start, end, seconds, share, detected, failed, day }: Facts): boolean =>
  (start ?? end ?? seconds ?? share ?? detected ?? failed ?? day) !== undefined

/** Keep is followed by the offer of the thread's lines, which is then the turn's last call. */
const TELLING = ['tell', 'recorded', 'would', 'separate', 'keep-outage', 'offer-lines', 'undo-lines', 'undo-all']

/** A sum has an outage too, but no facts, no lines and no form behind it. */
const isMoreThanSum = ({ facts = [], lines, incidents }: Review, form: string | undefined): boolean =>
  facts.some((each) => incidents[0] || tellsOfOutage(each)) ||
  lines.some(({ kind }) => kind !== 'unsorted') ||
  (TELLING.includes(form ?? '') && incidents.some(({ clocked }) => clocked))

/** The figures of a guest or of an earlier release stay so, whatever a member adds to them. Only logging makes them count. */
async function tellersAfter(listed: ChannelReviewRow | undefined, review: Review, { asker, thread }: Context) {
  const figuresOf = (subject: Subject | undefined): string =>
    `${subject?.slo ?? subject?.service ?? review.slo?.name} ${outagesFingerprint(toldIn({ subject }))}`
  if (listed && figuresOf(thread.subject) === figuresOf(review.subject)) return listed.toldBy
  const teller = asker.isOutsider || (await asker.isRestricted()) ? 'guests' : 'members'
  // Nobody notes who gave the figures of a calculation, or those that a review had before it was listed.
  const sum = toldIn(thread)
  const isInherited =
    sum[0] &&
    (thread.subject?.review === undefined
      ? outagesFingerprint(sum) === outagesFingerprint(toldIn({ subject: review.subject }))
      : thread.subject.review === review.key.review)
  if (!listed && isInherited && teller === 'members') return 'unknown'
  if (!listed || listed.toldBy === teller || toldIn(thread).length === 0) return teller
  return listed.toldBy === 'unknown' ? listed.toldBy : 'both'
}

/** Keep puts the times that were heard in the place of a sum's length. */
const withoutReplacedSum = (form: string | undefined, context: Context): Context =>
  form === 'keep-heard' && toldIn(context.thread).every(({ from }) => from === undefined)
    ? { ...context, thread: {} }
    : context

/** Call it once the thread is saved. The context has the thread as it was before the turn. */
export async function rememberReview(turn: SavedTurn, context: Context): Promise<void> {
  const { form, raw, isPublic } = turn
  const { subject } = turn.thread
  const { asker, thread } = context
  // The same message may go on with a question, whose call is then the turn's last.
  const telling = turn.forms?.findLast((each) => TELLING.includes(each)) ?? form
  // "Checkout was down 14:00 to 14:30" gets its budget without a write, but the thread keeps that outage as a fact.
  const writes = turn.writes || (telling === 'would' && toldIn({ subject }).length > toldIn(thread).length)
  if (!asker.conversation || asker.isPrivateThread || subject?.review === undefined) return
  if (!writes && isDeepStrictEqual(subject, thread.subject)) return
  const isSame = subject.review === thread.subject?.review
  if (isSame && String(subject.incidents) !== String(thread.subject?.incidents))
    await tellOtherThreads(subject, context)
  if (subject.incidents.length > 0 && toldIn({ subject }).length === 0) return
  const key = { ...placeKey(asker), review: subject.review }
  const found = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  // The row of a thread that was only overheard says nothing about who told what.
  const listed = found?.toldBy === 'overheard' ? undefined : found
  if (!listed && (!writes || !isPublic)) return
  const review = await loadReview({ ...subject, told: [] }, { ...context, thread: { subject } })
  const isLogged = review.incidents.length > 0 && unloggedIncidents(review).length === 0
  if (!listed && isLogged) return
  const toldBy = await tellersAfter(listed, review, withoutReplacedSum(form, context))
  const isDismissed = raw?.counts === 'no' && raw.review === subject.review
  // A sum's row says who gave it, and stays hidden until it has a line. With times of day, a member's would count at once.
  const isLengthOnly = review.incidents[0] && review.incidents.every(({ clocked }) => !clocked)
  if (!listed && toldBy === 'members' && !isDismissed && !isLengthOnly && !isMoreThanSum(review, telling)) return
  const withdrawal = withdrawalOf(review, listed, form, context)
  const columns = {
    toldBy,
    isCounted: isDismissed ? 0 : 1,
    ...(listed && !writes && { changedAt: listed.changedAt }),
  } as const
  await listReview(review, context, columns, withdrawal)
}

/** Whether a review tells of an outage with a day or a time, which then stays until somebody logs or dismisses it. */
function isChannelsOutage(review: Review, { about, isDirect, isWithdrawn }: ReviewListing): boolean {
  const isDated = (review.incidents[0] ?? about) !== undefined && isMoreThanSum(review, undefined)
  return !isDirect && !isWithdrawn && (isDated || review.incidents.some(({ clocked }) => clocked))
}

/** What a reading has noted in a row only holds until people set the figures. */
const whileRead = (
  { seenAt, during, lastSigns }: Partial<ReviewListing>,
  { incidents, facts = [] }: Review,
): Partial<ReviewListing> =>
  (incidents[0] ? incidents : facts).some(({ read }) => read) ? { seenAt, during, lastSigns } : {}

/** Puts a review on the list as it is now. It takes over whatever was counted of its time. */
export async function listReview(
  review: Review,
  context: Context,
  columns: Partial<ChannelReviewRow> = {},
  more: Partial<ReviewListing> = {},
): Promise<void> {
  const { asker } = context
  const { key, subject, incidents, slo, clock } = review
  const now = asker.now.epochMilliseconds
  const found = await findRow(key.review, context)
  const listed = found && hasReview(found) ? found : undefined
  const old: Partial<ReviewListing> = parseReviewListing(listed) ?? {}
  const isDismissed = (listed ?? columns).isCounted === 0
  const { countsIn, namesake } = await findOwner(subject.slo === undefined ? undefined : slo, context, subject.service)
  const listing: ReviewListing = {
    ...listingOf(review),
    origin: old.origin ?? originOf(asker),
    link: asker.direct ? undefined : await linkOf(old, asker),
    ...whileRead(old, review),
    watched: old.watched,
    hasLostSlo: old.hasLostSlo,
    isAsked: old.isAsked,
    askedIn: old.askedIn,
    namesake,
    isDirect: isOutsideChannels(asker),
    dismissed: isDismissed ? old.dismissed : undefined,
    ...more,
  }
  const { toldBy = 'members' } = columns
  const isTimed = incidents.some(({ clocked }) => clocked)
  const lasts = toldBy !== 'guests' && listed?.isLasting !== null && isChannelsOutage(review, listing)
  // Telling only the end or the share of a guessed outage mustn't lose its day, or make it expire.
  const stays = found?.isLasting === 1 && toldBy !== 'guests' && !listing.isWithdrawn
  const { about } = stays && !incidents[0] && !listing.about ? parseListing(found) : listing
  const kind = isTimed || subject.isApart || listed?.kind === 'review' ? 'review' : 'sum'
  const row: ChannelReviewRow = {
    ...key,
    ...listingColumns({ ...listing, kind, about }),
    thread: asker.conversation?.id ?? '',
    countsIn,
    toldBy,
    isCounted: 1,
    listedAt: now,
    changedAt: now,
    isLasting: lasts || stays ? 1 : listed?.isLasting === null ? null : 0,
    ...columns,
  }
  await keepEarlierGuess(found, review, context)
  await withStore(context, async ({ channelReviews }) => {
    await channelReviews.put(row)
    // "Don't count it" was said of a guess, and now somebody has told of that outage.
    if (found && !listed) await channelReviews.count(key, !isDismissed)
  })
  if (toldBy === 'guests' || listing.isDirect) return
  if (isDismissed) return countRest(listing, review, context)
  const taken = await dropCounted({ ...review, incidents: unloggedIncidents(review) }, context)
  const remindAt = Math.min(nextWeekdayMorning(clock), ...taken.map((each) => each.remindAt ?? 0))
  if (lasts && (listed?.remindAt ?? null) === null)
    await withStore(context, ({ channelReviews }) => channelReviews.put({ ...row, remindAt }))
}

/** Lists the time of a dismissed review that "Don't count it" wasn't pressed for, such as a later relapse. */
async function countRest({ dismissed }: ReviewListing, review: Review, context: Context): Promise<void> {
  for (const service of dismissed?.[0] && (await isMember(context.asker)) ? byService(review) : []) {
    const incidents = unloggedIncidents(service).filter(({ clocked }) => clocked)
    const [first] = incidents
    if (!first || !dismissed) continue
    // A phase that was still running is dismissed up to its end.
    const endOf = (phase: Phase) =>
      phase.endsAt ?? sortedPhases(incidents).find((each) => overlap(each, phase))?.endsAt ?? null
    const known = dismissed.map((phase) => ({ ...first, ...phase, endsAt: endOf(phase), phases: null }))
    const counted = (await loadCounted(context)).filter(
      ({ thread, name }) => thread === context.asker.conversation?.id && name === service.name,
    )
    const settled = [...known, ...compact(counted.map(({ isDismissed, incident }) => isDismissed && incident))]
    const keys: string[] = []
    for (const rest of compact(
      incidents.map((each) => !each.planned && uncoveredPart(each, settled, review.clock, FULLY_COVERED)),
    ))
      keys.push(await putCounted(rest, service.slo, {}, review.clock, context))
    for (const { key, isDismissed, incident } of counted)
      if (!isDismissed && !keys.includes(key) && incident && incidents.some((each) => overlap(each, incident)))
        await removeRow(key, context)
  }
}

/** @param until the button knew of nothing after this time */
export async function noteDismissed(row: ChannelReviewRow, until: Ms, context: Context): Promise<void> {
  const old = parseReviewListing(row)
  if (!old || old.joined || old.isDirect) return
  const review = await loadListed({ subject: old.subject, review: row.review }, context)
  const dismissed = sortedPhases(review.incidents)
    .filter(({ clocked, startsAt }) => clocked && startsAt < until)
    .map(barePhase)
  const listing = { ...old, dismissed }
  await withStore(context, ({ channelReviews }) => channelReviews.put({ ...row, ...listingColumns(listing) }))
  await countRest(listing, review, context)
}

/** The subject of a listed outage, for a change to it. One that has only been counted first becomes a review like any other. */
export async function openListed(outage: UnloggedOutage, context: Context): Promise<Subject> {
  const subject = { ...outage.subject, review: outage.review, told: [] }
  const there = { ...context, thread: { subject }, mayReport: false }
  const stored = await loadReview(subject, there)
  if (outage.kind !== 'counted' || !outage.incident) return stored.subject
  const isOfReview = (each: UnloggedOutage): boolean =>
    each.key === outage.key || (each.review === outage.review && each.name === outage.name && !each.isDismissed)
  const rows = await withoutLogged((await loadCounted(context)).filter(isOfReview), stored.clock, context)
  const added = incidentsOfOutages(
    rows.flatMap(({ incident }) => (incident ? figuresOf(incident, stored.clock) : [])),
    stored.clock,
  )
  const edits = added.map((incident): Edit => ({ op: 'add-incident', incident, hasShare: true }))
  const { review } = await saveEdits(stored, edits, there)
  await listReview(review, context, { thread: outage.thread, kind: 'review', isLasting: 1 }, { origin: outage.origin })
  await withStore(context, ({ reviews }) =>
    reviews.commit({ thread: writeInOwnThread(outage, review.subject, context) }),
  )
  return review.subject
}
