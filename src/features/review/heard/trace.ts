// Lets the channel know of an outage that nobody has kept or confirmed, so that its verdicts can say so.
//
// A trace has the thread's link, the SLO and roughly when it was. An overheard share or anybody's words wait for a press.

import { isDeepStrictEqual } from 'node:util'
import type { SavedTurn } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { note, type Part } from '../../../declarations/parts.ts'
import { omitUndefined } from '../../../declarations/question.ts'
import { answersTo, type Proposal, type WaitingEntry } from '../../../declarations/question-back.ts'
import { unlessRefused } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Subject, Thread } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import type { OpenPart } from '../../slo/open-parts.ts'
import { haveSamePhases } from '../../slo/phases.ts'
import { countingPlace, type Listing, loadUnloggedOutages, OPEN_IN } from '../../slo/unlogged-reviews.ts'
import { hasUncountedPart } from '../facts/doubts.ts'
import { partsOfReview } from '../facts/open-parts.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { partsOfCorrections } from '../offers/open-corrections.ts'
import { placeSpells } from '../record/facts.ts'
import { loadReview, loadUnplannedIncidents } from '../record/load.ts'
import type { Review } from '../record/review.ts'
import type { Copy } from './copy.ts'

const ROUGHLY_MS = 10 * 60_000

/** The traces that a thread has besides that of its outage. */
const keyOf = (kind: 'later' | 'reported' | 'corrected', { asker }: Context) => ({
  ...placeKey(asker),
  review: `${kind}/${asker.conversation?.id}`,
})

/** @param isDirect it's marked so that only its own direct chat sees it */
async function mayLeaveTrace({ asker }: Context, isDirect = false): Promise<boolean> {
  const isPublic = asker.conversation && (isDirect || !asker.direct) && !asker.isPrivateThread
  return Boolean(isPublic) && !asker.readOnly && !asker.isOutsider && !(await asker.isRestricted())
}

type Trace = Omit<Listing, 'subject' | 'link' | 'countsIn'>

async function putTrace(
  review: string,
  trace: Trace,
  slo: SloRow | undefined,
  context: Context,
  thread = context.asker.conversation?.id ?? '',
): Promise<void> {
  const { asker } = context
  const key = { ...placeKey(asker), review }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  const { link = await asker.link?.().catch(() => undefined) }: Partial<Listing> = JSON.parse(listed?.subject ?? '{}')
  const subject = { incidents: [], told: [], slo: slo?.name }
  const listing: Listing = { ...trace, subject, link, countsIn: countingPlace({ subject, slo }, asker) }
  const at = asker.now.epochMilliseconds
  const row = {
    ...key,
    thread,
    subject: JSON.stringify(listing),
    listedAt: at,
    changedAt: at,
  }
  await withStore(context, async ({ channelReviews }) => {
    await channelReviews.put({ ...row, toldBy: 'overheard', isCounted: 1 })
    // "Don't count it" was said of other parts.
    const isNew = (old: Listing): boolean => JSON.stringify(old.parts) !== JSON.stringify(trace.parts)
    if (listed?.isCounted === 0 && isNew(JSON.parse(listed.subject))) await channelReviews.count(key, true)
  })
}

/** For a review that is stored, but whose figures people have put in doubt since. It ends when somebody settles that. */
export async function leaveLaterTrace({ slo, incidents, clock }: Review, context: Context): Promise<void> {
  const trace: Trace = { zone: clock.zone, about: incidents.at(-1)?.startsAt, isLater: true }
  if (await mayLeaveTrace(context)) await putTrace(keyOf('later', context).review, trace, slo, context)
}

export async function endLaterTrace(context: Context): Promise<void> {
  const key = keyOf('later', context)
  // Most questions find none, and then write nothing.
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  if (listed && (await mayLeaveTrace(context)))
    await withStore(context, ({ channelReviews }) => channelReviews.remove(key))
}

const roundedDown = (at: Ms): Ms => at - (at % ROUGHLY_MS)

export async function leaveTrace({ record, review, items }: Copy, context: Context): Promise<void> {
  const spells = placeSpells(toldOutageOf(review).facts)
  const [{ from }] = spells
  const hasMember = items.some(({ isApp, isOutsider }) => !isApp && !isOutsider)
  if (from === undefined || !hasMember || !(await mayLeaveTrace(context))) return
  if (record.incidents.some(({ number, clocked }) => number > 0 || clocked)) {
    const isStored = review.incidents.every((each) => record.incidents.some((old) => haveSamePhases(old, each)))
    return isStored ? undefined : leaveLaterTrace(record, context)
  }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(record.key))
  // Undo leaves the row of a kept review behind, with nothing in it.
  if (listed && listed.toldBy !== 'overheard' && record.lines[0]) return
  const during = { from: roundedDown(from), to: roundedDown(spells.at(-1)?.to ?? from) + ROUGHLY_MS }
  // Every question at the top level begins a conversation, and they all read the same talk.
  const isTraced = (await loadUnloggedOutages(context)).some(
    ({ overheard, slo, review: key }) =>
      key !== record.key.review && slo?.key === review.slo?.key && isDeepStrictEqual(overheard?.during, during),
  )
  if (isTraced) return
  const logged = await loadUnplannedIncidents(await loadSlos(context), from - DAY_MS, from + DAY_MS, context)
  const besides = logged.map(({ incident }) => incident.startsAt)
  await putTrace(
    record.key.review,
    { zone: review.clock.zone, about: during.from, during, besides },
    review.slo,
    context,
  )
}

/** Says so if Keep lets another channel see something of the review. */
export const countingNote = (review: Review, { asker }: Context): Part | undefined =>
  note(
    countingPlace(review, asker) &&
      `Once it's kept, the channel that has ${review.slo?.name} counts it too, by its times and share alone.`,
  )

type Report = Pick<Proposal, 'outages' | 'slo'>

/** The new outage that a question back offers to count. */
function offeredIn({ proposal, question }: WaitingEntry, clock: Clock): Report | undefined {
  if (proposal) return proposal.outages?.[0] && !proposal.instead?.[0] ? proposal : undefined
  const { raw } = (question ? answersTo(question) : []).find((each) => each.form === 'would' && each.raw.count) ?? {}
  return raw && { slo: raw.name, outages: unlessRefused(() => readOutages(raw.outages ?? '', clock)) }
}

/** A thread's last new outage that waits for a yes, or else one that only has a length, which no other thread counts. */
function unconfirmedReport({ waiting = [], subject }: Thread, clock: Clock): Report | undefined {
  const { told = [], slo, isContinued } = subject ?? {}
  const isLengthOnly = told[0] && !isContinued && told.every(({ from, planned }) => from === undefined && !planned)
  return (
    compact(waiting.map((each) => offeredIn(each, clock))).at(-1) ?? (isLengthOnly ? { outages: told, slo } : undefined)
  )
}

const figuresOf = (outages: readonly Outage[] | undefined): Outage[] | undefined =>
  outages?.map(
    ({ from, day, seconds, percent, running, continues }) =>
      omitUndefined({ from, day, seconds, percent, running, continues }) as Outage,
  )

const waitingCorrections = ({ waiting = [] }: Thread): Proposal[] =>
  waiting.flatMap(({ proposal }) => (proposal && !proposal.outages ? proposal : []))

/** Other threads weigh a correction by the minutes that it adds. Where those don't tell its cost, it's only a doubt. */
function traceOf({ slo, incident, during }: OpenPart, about?: Ms): Partial<Listing> {
  const subject = { incidents: [], told: [], slo: slo?.name }
  if (during) return { subject, open: 'part', about: during.from, during }
  if (!incident) return { subject, open: 'part', about, isLater: true }
  const { startsAt, endsAt, proposed } = incident
  const isPlain = [incident, ...(proposed?.instead ?? [])].every(
    (each) => each.clocked && !each.planned && !each.phases && each.share === '1/1',
  )
  return isPlain && endsAt
    ? { subject, open: 'correction', reported: [{ from: startsAt, seconds: (endsAt - startsAt) / 1000 }] }
    : { subject, open: 'correction', about: startsAt, isLater: true }
}

/** A thread has a trace while a correction waits in it. */
async function updateCorrections({ thread, isPublic, writes }: SavedTurn, context: Context): Promise<void> {
  const waiting = waitingCorrections(thread)
  if (isDeepStrictEqual(waiting, waitingCorrections(context.thread)) && !(writes && waiting[0])) return
  const key = keyOf('corrected', context)
  const found = await partsOfCorrections({ ...context, thread })
  if (!found[0]) await withStore(context, ({ channelReviews }) => channelReviews.remove(key))
  else if (isPublic && (await mayLeaveTrace(context))) {
    const trace = { zone: (await clockOf(context)).zone, parts: found.map((part) => traceOf(part)) }
    await putTrace(key.review, trace, found[0].slo, context)
  }
}

/** A review has a trace while its facts leave something open, even once its thread has moved on. Only starting over drops that. */
async function updateOpenParts(subject: Subject, turn: SavedTurn, context: Context): Promise<void> {
  const { thread, isPublic, form } = turn
  const isLeft = subject.review !== thread.subject?.review
  const key = { ...placeKey(context.asker), review: OPEN_IN + subject.review }
  const review = await loadReview(isLeft ? { ...subject, told: [] } : subject, { ...context, thread })
  // The channel's list has it if an unlogged outage lacks a part's times.
  const isListed = ({ slo, incident, during }: OpenPart): boolean =>
    !subject.incidents[0] && slo === review.slo && !incident && !during && hasUncountedPart(toldOutageOf(review))
  const isDirect = context.asker.direct && isLeft
  const isDropped = isLeft ? form === 'start-over' : context.asker.direct && !context.asker.channelReader
  const found = isDropped ? [] : (await partsOfReview(review, context)).filter((part) => !isListed(part))
  if (!found[0]) await withStore(context, ({ channelReviews }) => channelReviews.remove(key))
  else if ((isPublic || isDirect) && (await mayLeaveTrace(context, isDirect))) {
    const parts = found.map((part) => traceOf(part, review.incidents.at(-1)?.startsAt))
    // A thread's answers in words pass over its own traces, and this one is no longer its own.
    await putTrace(
      key.review,
      { zone: review.clock.zone, isDirect, parts },
      found[0].slo,
      context,
      isLeft ? '' : undefined,
    )
  }
}

/** Call it once the thread is saved. The context has the thread as it was before the turn. */
export async function updateTraces(turn: SavedTurn, context: Context): Promise<void> {
  const { thread, isPublic, raw, writes } = turn
  const before = context.thread
  const remove = (kind: 'later' | 'reported') =>
    withStore(context, ({ channelReviews }) => channelReviews.remove(keyOf(kind, context)))
  const hasLeft = before.wasHeard && thread.subject?.review !== before.subject?.review
  if (thread.settledAt !== before.settledAt || hasLeft) await remove('later')
  await updateCorrections(turn, context)
  if (writes && thread.subject?.review) await updateOpenParts(thread.subject, turn, context)
  if (before.subject?.review && before.subject.review !== thread.subject?.review)
    await updateOpenParts(before.subject, turn, context)
  const mayReport = ({ waiting, subject }: Thread) => waiting?.[0] ?? subject?.told[0]
  if (!mayReport(before) && !mayReport(thread)) return
  const clock = await clockOf(context)
  const report = unconfirmedReport(thread, clock)
  const [old, reported] = [figuresOf(unconfirmedReport(before, clock)?.outages), figuresOf(report?.outages)]
  // A question that has only timed out stays on the thread's list, and its report is as unconfirmed as before.
  const isAnswered = (thread.waiting?.length ?? 0) < (before.waiting?.length ?? 0)
  if (!reported && (isAnswered || (old && (writes || !thread.waiting?.[0])))) await remove('reported')
  // With a target of its own, it's a sum.
  if (!report?.slo || isDeepStrictEqual(old, reported) || !isPublic || raw?.target || !(await mayLeaveTrace(context)))
    return
  const slo = findName(report.slo, await loadSlos(context))
  if (slo) await putTrace(keyOf('reported', context).review, { zone: clock.zone, reported }, slo, context)
}
