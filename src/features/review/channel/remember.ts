// Puts a thread's review on its channel's list, which is all that lets another thread see it.

import { isDeepStrictEqual } from 'node:util'
import type { SavedTurn } from '../../../declarations/command.ts'
import type { Asker, Context } from '../../../declarations/context.ts'
import type { Subject } from '../../../declarations/thread.ts'
import type { ChannelReviewRow } from '../../../store/schema.ts'
import { toldIn } from '../../../values/outage/known.ts'
import { outagesFingerprint } from '../../../values/review/unlogged.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { countingPlace, type Listing } from '../../slo/unlogged-reviews.ts'
import { hasUncountedPart } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { type Facts, placeMoment, placeSpells } from '../record/facts.ts'
import { loadReview } from '../record/load.ts'
import { type Review, unloggedIncidents } from '../record/review.ts'
import { tellOtherThreads } from './other-threads.ts'

const NOON = { minutes: 12 * 60 }

export function listingOf(review: Review): Listing {
  const { toldOfOthers, corrected, round, isContinued, review: _, ...subject } = review.subject
  const outage = toldOutageOf(review)
  const { facts, incident } = outage
  const { now, zone } = review.clock
  const start = incident ? undefined : (placeSpells(facts)[0].from ?? (facts.day && placeMoment(NOON, facts)))
  // Its own thread counts "GitHub was down" on the only SLO until somebody objects, but other threads don't.
  const service = facts.doubts?.find((doubt) => doubt.service)?.service
  const about = start ? Math.min(start, now.epochMilliseconds) : undefined
  return {
    subject: { ...subject, told: [] },
    zone,
    about,
    stranger: service,
    isPartial: hasUncountedPart(outage) || undefined,
  }
}

/** A review whose outage was removed keeps its day. An Undo only takes back the times, which are then unknown. */
function withdrawalOf(
  { incidents, clock }: Review,
  listed: ChannelReviewRow | undefined,
  form: string | undefined,
  { thread }: Context,
): Partial<Listing> {
  if (!listed || incidents[0] || form === 'undo-lines') return {}
  const { isWithdrawn, about }: Listing = JSON.parse(listed.subject)
  const [removed] = incidentsOfOutages(toldIn(thread).slice(0, 1), clock)
  return removed || isWithdrawn ? { isWithdrawn: true, about: removed?.startsAt ?? about } : {}
}

/** "Starting the retro" begins a review, but tells of no outage. */
const tellsOfOutage = ({ start, end, seconds, share, detected, failed, day }: Facts): boolean =>
  (start ?? end ?? seconds ?? share ?? detected ?? failed ?? day) !== undefined

/** Keep is followed by the offer of the thread's lines, which is then the turn's last call. */
const TELLING = ['tell', 'recorded', 'would', 'separate', 'keep-outage', 'offer-lines']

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

/** A form may count as direct though it was opened in a channel. */
const isOutsideChannels = ({ direct, channelReader }: Asker): boolean => direct && !channelReader

/** Call it once the thread is saved. The context has the thread as it was before the turn. */
export async function rememberReview(turn: SavedTurn, context: Context): Promise<void> {
  const { form, raw, isPublic } = turn
  const { subject } = turn.thread
  const { asker, thread } = context
  // "Checkout was down 14:00 to 14:30" gets its budget without a write, but the thread keeps that outage as a fact.
  const writes = turn.writes || (form === 'would' && toldIn({ subject }).length > toldIn(thread).length)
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
  if (!listed && toldBy === 'members' && !isDismissed && !isLengthOnly && !isMoreThanSum(review, form)) return
  const now = asker.now.epochMilliseconds
  const row: ChannelReviewRow = {
    ...key,
    thread: asker.conversation.id,
    subject: JSON.stringify({
      ...listingOf(review),
      ...withdrawalOf(review, listed, form, context),
      isDirect: isOutsideChannels(asker),
      countsIn: countingPlace(review, asker),
    } satisfies Listing),
    toldBy,
    isCounted: isDismissed ? 0 : 1,
    listedAt: now,
    changedAt: writes || !listed ? now : listed.changedAt,
  }
  await withStore(context, async ({ channelReviews }) => {
    await channelReviews.put(row)
    // "Don't count it" was said of an outage that nobody had kept, and now somebody has.
    if (found && !listed) await channelReviews.count(key, !isDismissed)
  })
}
