// Lists what waits in a thread for the rest of its channel: a report or a correction without a yes, and a review's doubts.

import { isDeepStrictEqual } from 'node:util'
import type { SavedTurn } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { omitUndefined } from '../../../declarations/question.ts'
import type { PendingChange, UnclearReport as Report } from '../../../declarations/question-back.ts'
import { answersTo, type WaitingEntry } from '../../../declarations/question-back.ts'
import { unlessRefused } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import { isOutsideChannels } from '../../../declarations/team-thread.ts'
import type { Subject, Thread } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import type { PendingImpact } from '../../slo/pending/impact.ts'
import { type ListingPart, parseListing } from '../../slo/pending/listing.ts'
import { hasUncountedPart } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { loadReview } from '../record/load.ts'
import { figuresOf } from './counted.ts'
import { findRow, mayList, putRow, removeRow, threadRow } from './rows.ts'
import { findDoubts, findUnconfirmed } from './thread-pending.ts'

/** The new outage that a question back offers to count. */
function offeredIn({ proposal, unclear, question }: WaitingEntry, clock: Clock): Report | undefined {
  if (unclear) return unclear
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

const bareOutages = (outages: readonly Outage[] | undefined): Outage[] | undefined =>
  outages?.map(
    ({ from, day, seconds, percent, running, continues, planned }) =>
      omitUndefined({ from, day, seconds, percent, running, continues, planned }) as Outage,
  )

const waitingCorrections = ({ waiting = [] }: Thread): PendingChange[] =>
  waiting.flatMap(({ proposal }) => (proposal && !proposal.outages ? proposal : []))

function toPart(impact: PendingImpact, clock: Clock): ListingPart {
  const { slo, incident, open, startsAt: about, during, replaces } = impact
  const subject = { incidents: [], told: [], slo: slo?.name }
  return { subject, open, about, during, replaces, reported: incident && figuresOf(incident, clock) }
}

/** A thread has a row while a correction waits in it. */
async function updateCorrections({ thread, isPublic, writes }: SavedTurn, context: Context): Promise<void> {
  const waiting = waitingCorrections(thread)
  if (isDeepStrictEqual(waiting, waitingCorrections(context.thread)) && !(writes && waiting[0])) return
  const review = threadRow('corrected', context)
  const found = (await findUnconfirmed({ ...context, thread })).filter(({ kind }) => kind === 'correction')
  if (!found[0]) return removeRow(review, context)
  if (!isPublic || !(await mayList(context))) return
  const clock = await clockOf(context)
  const parts = found.map((each) => toPart(each, clock))
  await putRow({ review }, { kind: 'correction', zone: clock.zone, parts }, found[0].slo, context)
}

/** A review's unresolved questions are stored under `open/<reviewKey>`, even once its thread has moved on. Only starting over drops them. */
async function updateDoubts(
  subject: Subject,
  turn: Pick<SavedTurn, 'thread' | 'isPublic' | 'form'>,
  context: Context,
): Promise<void> {
  const { thread, isPublic, form } = turn
  const isLeft = subject.review !== thread.subject?.review
  const columns = {
    review: `open/${subject.review}`,
    ofReview: subject.review,
    ...(isLeft && { thread: '' }),
  } as const
  const review = await loadReview(isLeft ? { ...subject, told: [] } : subject, { ...context, thread })
  // The review's own row says if an unconfirmed outage lacks a part's times.
  const isOnList = ({ slo, incident, during }: PendingImpact): boolean =>
    !subject.incidents[0] && slo === review.slo && !incident && !during && hasUncountedPart(toldOutageOf(review))
  const isDirect = context.asker.direct && isLeft
  const isDropped = isLeft ? form === 'start-over' : isOutsideChannels(context.asker)
  const found = isDropped ? [] : (await findDoubts(review, context)).filter((each) => !isOnList(each))
  if (!found[0]) return removeRow(columns.review, context)
  const parts = found.map((each) => toPart(each, review.clock))
  if ((isPublic || isDirect) && (await mayList(context, isDirect)))
    await putRow(columns, { kind: 'doubt', zone: review.clock.zone, isDirect, parts }, found[0].slo, context)
}

/** The same after a change to the review of another thread. */
export const updateDoubtsOf = (subject: Subject, context: Context): Promise<void> =>
  updateDoubts(subject, { thread: {}, isPublic: true, form: undefined }, context)

/** Ends the doubt from later talk, unless that rests on a message which is newer than the button that was pressed. */
async function removeSettledTalk(settledAt: Ms | undefined, context: Context): Promise<void> {
  const key = threadRow('later', context)
  const row = await findRow(key, context)
  const seenAt = (row && parseListing(row).seenAt) ?? 0
  if (!settledAt || seenAt <= settledAt) await removeRow(key, context)
}

/** A thread has a row while it has an outage that no other thread counts. */
async function updateReport(turn: SavedTurn, context: Context): Promise<void> {
  const { thread, isPublic, raw, writes } = turn
  const before = context.thread
  const mayReport = ({ waiting, subject }: Thread) => waiting?.[0] ?? subject?.told[0]
  if (!mayReport(before) && !mayReport(thread)) return
  const clock = await clockOf(context)
  const [was, report] = [unconfirmedReport(before, clock), unconfirmedReport(thread, clock)]
  const [old, reported] = [bareOutages(was?.outages), bareOutages(report?.outages)]
  // A question that has only timed out stays on the thread's list, and its report is as unconfirmed as before.
  const isAnswered = (thread.waiting?.length ?? 0) < (before.waiting?.length ?? 0)
  const isUnclear = thread.waiting?.some(({ unclear }) => unclear === report && unclear)
  if (!reported && !isUnclear && (isAnswered || (was && (writes || !thread.waiting?.[0]))))
    await removeRow(threadRow('reported', context), context)
  const isSame = isDeepStrictEqual([was?.slo, old, !was], [report?.slo, reported, !report])
  const { service, target } = thread.subject ?? {}
  const isToldWithoutSlo = reported && !report?.slo && !isUnclear && turn.forms?.includes('tell')
  if (isToldWithoutSlo && (service ?? target)) return removeRow(threadRow('reported', context), context)
  const mayBeOnAny = isUnclear || isToldWithoutSlo
  // With a target of its own, it's a sum.
  if (!(report?.slo || mayBeOnAny) || isSame || !isPublic || raw?.target || !(await mayList(context))) return
  const slos = await loadSlos(context)
  const slo = findName(report?.slo ?? '', slos)
  if (slos.length === 0 || (!slo && !mayBeOnAny)) return
  const values = reported ? { reported } : { about: clock.now.epochMilliseconds, besides: report?.besides }
  await putRow(
    { review: threadRow('reported', context) },
    { kind: 'report', zone: clock.zone, ...values },
    slo,
    context,
  )
}

/** Call it once the thread is saved. The context has the thread as it was before the turn. */
export async function listWaiting(turn: SavedTurn, context: Context): Promise<void> {
  const { thread, writes } = turn
  const before = context.thread
  const hasLeft = before.wasHeard && before.subject?.review && thread.subject?.review !== before.subject?.review
  if (thread.settledAt !== before.settledAt || hasLeft)
    await removeSettledTalk(hasLeft ? undefined : thread.settledAt, context)
  await updateCorrections(turn, context)
  if (writes && thread.subject?.review) await updateDoubts(thread.subject, turn, context)
  if (before.subject?.review && before.subject.review !== thread.subject?.review)
    await updateDoubts(before.subject, turn, context)
  await updateReport(turn, context)
}
