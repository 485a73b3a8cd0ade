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
import type { Thread } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import { incidentsOfOutages } from '../../slo/incident-time.ts'
import { haveSamePhases } from '../../slo/phases.ts'
import { countingPlace, type Listing, loadUnloggedOutages } from '../../slo/unlogged-reviews.ts'
import { hasUncountedPart, incidentAtWorst } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { proposals } from '../offers/proposals.ts'
import { placeSpells } from '../record/facts.ts'
import { loadUnplannedIncidents, threadReview } from '../record/load.ts'
import type { Review } from '../record/review.ts'
import type { Copy } from './copy.ts'

const ROUGHLY_MS = 10 * 60_000

/** The traces that a thread has besides that of its outage. */
const keyOf = (kind: 'later' | 'reported' | 'corrected', { asker }: Context) => ({
  ...placeKey(asker),
  review: `${kind}/${asker.conversation?.id}`,
})

async function mayLeaveTrace({ asker }: Context): Promise<boolean> {
  const isPublic = asker.conversation && !asker.direct && !asker.isPrivateThread
  return Boolean(isPublic) && !asker.readOnly && !asker.isOutsider && !(await asker.isRestricted())
}

type Trace = Omit<Listing, 'subject' | 'link' | 'countsIn'>

async function putTrace(review: string, trace: Trace, slo: SloRow | undefined, context: Context): Promise<void> {
  const { asker } = context
  const key = { ...placeKey(asker), review }
  const listed = await withStore(context, ({ channelReviews }) => channelReviews.find(key))
  const { link = await asker.link?.().catch(() => undefined) }: Partial<Listing> = JSON.parse(listed?.subject ?? '{}')
  const subject = { incidents: [], told: [], slo: slo?.name }
  const listing: Listing = { ...trace, subject, link, countsIn: countingPlace({ subject, slo }, asker) }
  const at = asker.now.epochMilliseconds
  const row = {
    ...key,
    thread: asker.conversation?.id ?? '',
    subject: JSON.stringify(listing),
    listedAt: at,
    changedAt: at,
  }
  await withStore(context, ({ channelReviews }) => channelReviews.put({ ...row, toldBy: 'overheard', isCounted: 1 }))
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
function correctionTrace(corrected: readonly Incident[], zone: string): Trace {
  const isPlain = corrected
    .flatMap((each) => [each, ...(each.proposed?.instead ?? [])])
    .every((each) => each.clocked && !each.planned && !each.phases && each.share === '1/1')
  const reported = corrected.flatMap(({ startsAt, endsAt }) =>
    endsAt ? { from: startsAt, seconds: (endsAt - startsAt) / 1000 } : [],
  )
  return isPlain && reported.length === corrected.length
    ? { zone, reported }
    : { zone, about: corrected[0]?.startsAt, isLater: true }
}

/** An incident has a trace while a correction or a question about it waits. A logged one also has it while a part of it has no times. */
async function updateCorrection({ thread, isPublic, writes }: SavedTurn, context: Context): Promise<void> {
  const isSame = isDeepStrictEqual(waitingCorrections(thread), waitingCorrections(context.thread))
  if (isSame && !(writes && (thread.subject?.review ?? context.thread.subject?.review))) return
  const key = keyOf('corrected', context)
  const after = { ...context, thread }
  const review = await threadReview(after)
  const { zone } = review.clock
  const { subject } = (await proposals.withProposals(after)).thread
  const unlogged = incidentsOfOutages(subject?.told ?? [], review.clock).filter(({ proposed }) => proposed?.instead[0])
  const corrected = compact([...(subject?.corrected ?? []), ...unlogged, incidentAtWorst(review)])
  const trace: Trace | undefined =
    subject?.incidents[0] && hasUncountedPart(review)
      ? { zone, about: review.incidents.at(-1)?.startsAt, isLater: true }
      : corrected[0] && correctionTrace(corrected, zone)
  if (!trace) await withStore(context, ({ channelReviews }) => channelReviews.remove(key))
  else if (isPublic && (await mayLeaveTrace(context))) await putTrace(key.review, trace, review.slo, context)
}

/** Call it once the thread is saved. The context has the thread as it was before the turn. */
export async function updateTraces(turn: SavedTurn, context: Context): Promise<void> {
  const { thread, isPublic, raw, writes } = turn
  const before = context.thread
  const remove = (kind: 'later' | 'reported') =>
    withStore(context, ({ channelReviews }) => channelReviews.remove(keyOf(kind, context)))
  const hasLeft = before.wasHeard && thread.subject?.review !== before.subject?.review
  if (thread.settledAt !== before.settledAt || hasLeft) await remove('later')
  await updateCorrection(turn, context)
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
