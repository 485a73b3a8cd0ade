// Saves what a reading may change of a team's record, in one transaction.

import { type Findings, lastSourceAt } from '../../../assistant/talk/reading/items.ts'
import { WITHOUT_END_MS } from '../../../assistant/talk/reading/told-phase.ts'
import { compact } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { personOf } from '../../../format/mentions.ts'
import { placeKey } from '../../../slos/choose.ts'
import type { Ms, OutageRow } from '../../../store/schema.ts'
import type { Context } from '../../declarations/context.ts'
import { actingAs, currentActor } from '../../store/decisions.ts'
import type { Writes } from '../../store/reviews.ts'
import { tellOtherThreads } from '../review/channel/other-threads.ts'
import { listingOf } from '../review/outages/review-rows.ts'
import { findOwner, findOwnersOfReview, nextWeekdayMorning, originOf } from '../review/outages/rows.ts'
import { type Author, withCopiesInStep } from '../review/record/follow-copies.ts'
import { inTurn, planSave, type SavePlan, sharesLinesWith } from '../review/record/save.ts'
import { FROM_CHAT } from '../slo/decisions/entry-text.ts'
import { onlyIfGivenBack } from '../slo/decisions/given-back.ts'
import { untilWritten } from '../slo/history.ts'
import { findRow } from '../slo/pending/channel-list.ts'
import {
  gatheredIn,
  type Listing,
  listingColumns,
  parseReviewListing,
  type ReviewListing,
} from '../slo/pending/listing.ts'
import { loadRecord } from './load-record.ts'
import { matchBurns } from './match-burns.ts'
import { type Correction, type Draft, listingOfCorrection, type Plan } from './plan.ts'
import type { TalkRecord } from './record.ts'
import { reviveExcluded } from './still-failing.ts'

/** The starts of these outages, for `loadRecord`. */
export const startsOf = ({ outages }: Findings): Ms[] =>
  outages.flatMap(({ phases: [first] }) => (first ? (first.from ?? Date.parse(first.day)) : []))

function newRow(review: string, { asker }: Context) {
  const now = asker.now.epochMilliseconds
  const thread = asker.conversation?.id ?? ''
  return {
    ...placeKey(asker),
    review,
    thread,
    audience: 'channel',
    isCounted: 1,
    isLasting: 1,
    listedAt: now,
    changedAt: now,
  } as const
}

/** The review's row on the channel's list, which is all that lets other threads count it. */
async function reviewRow(
  { review, finding }: Draft,
  { clock }: TalkRecord,
  context: Context,
): Promise<OutageRow | undefined> {
  if (!finding) return undefined
  const found = await findRow(review.key.review, context)
  const listed = found?.kind === 'guess' ? undefined : found
  const old: Partial<ReviewListing> = parseReviewListing(listed) ?? {}
  const { countsIn, namesake } = await findOwnersOfReview(review, context)
  const isWithdrawn = (finding.isWithdrawn && !review.incidents[0]) || undefined
  const from = !review.incidents[0] && finding.phases[0]?.from
  const listing: Listing = {
    ...listingOf(review),
    ...gatheredIn(old),
    ...(isWithdrawn && { isWithdrawn, about: startsOf({ outages: [finding], lines: [] })[0] }),
    // Without this, any other outage of that day would pass for one that has no end.
    ...(from && { during: { from, to: Math.max(from + WITHOUT_END_MS, lastSourceAt(finding)) } }),
    origin: old.origin ?? originOf(context.asker),
    link: old.link ?? finding.sources.find(({ link, isContext }) => link && !isContext)?.link,
    seenAt: Math.max(lastSourceAt(finding), old.seenAt ?? 0),
    namesake,
    hasLostSlo: finding.hasLostSlo ?? old.hasLostSlo,
  }
  return {
    ...newRow(review.key.review, context),
    toldBy: listed?.toldBy ?? 'members',
    ...(listed?.toldBy === 'guests' && { audience: 'thread' }),
    countsIn,
    remindAt: nextWeekdayMorning(clock),
    ...(listed && { thread: listed.thread }),
    ...listingColumns(listing),
  }
}

async function correctionRow(correction: Correction, record: TalkRecord, context: Context): Promise<OutageRow> {
  const { countsIn } = await findOwner(correction.slo, context)
  return {
    ...newRow(correction.key, context),
    toldBy: 'members',
    ofReview: correction.review,
    countsIn,
    ...listingColumns({ ...listingOfCorrection(correction, record), origin: originOf(context.asker) }),
  }
}

/** A withdrawn outage keeps its row, whose mark tells it from one that a person has removed. */
const withMarks = (rows: SavePlan['written']['unlogged'], { withdrawn }: Draft): SavePlan['written']['unlogged'] =>
  rows.map((row) => {
    const read = withdrawn.get(row.number)
    const [first, ...rest] = JSON.parse(row.outages)
    return read ? { ...row, outages: JSON.stringify([{ ...first, read }, ...rest]) } : row
  })

/** A reading's change is that of whoever wrote the last message that it rests on. */
function authorOf({ changedBy }: Plan, line: number): Author {
  const last = changedBy.get(line)?.toSorted((a, b) => b.at - a.at)[0]
  return { person: personOf(last?.author ?? ''), at: last?.at ?? 0 }
}

export interface Saved<T> {
  readonly plan: Plan
  /** What was written of each review, by its key. */
  readonly reviews: ReadonlyMap<string, SavePlan>
  readonly result: T
}

/**
 * Plans the findings against the record as it is now, and saves that. If somebody else writes first, it plans again.
 * @param makePlan also returns what else the transaction has to write, a last change to all its writes, and anything that the caller needs of that plan
 * @param near times of older outages that its lines may be about
 */
export async function saveFindings<T>(
  findings: Findings,
  context: Context,
  makePlan: (record: TalkRecord) => {
    readonly plan: Plan
    readonly writes?: Writes
    readonly amend?: (all: Writes) => Promise<Writes>
    readonly result: T
  },
  near: readonly Ms[] = [],
): Promise<Saved<T>> {
  const { asker } = context
  async function attempt(): Promise<Saved<T> | undefined> {
    let lastId = await withStore(context, ({ reviews }) => reviews.lastId(asker.workspace))
    const record = await loadRecord(context, [...near, ...startsOf(findings)])
    const { plan, writes, amend, result } = makePlan(record)
    const drafts = [...plan.drafts.values()].filter(({ edits }) => edits[0])
    const reviews = new Map<string, SavePlan>()
    for (const draft of drafts) {
      const { rows, review } = draft.entry
      const sharedWith = (await sharesLinesWith(review, asker)) && review.slo?.place
      const saved = planSave(rows, review, draft.edits, { asker, lastId, sharedWith })
      lastId += saved.written.added.length
      reviews.set(review.key.review, {
        ...saved,
        written: { ...saved.written, unlogged: withMarks(saved.written.unlogged, draft) },
      })
    }
    const written = [...reviews.values()].map((each) => each.written)
    const rows = [
      ...drafts.map((draft) => reviewRow(draft, record, context)),
      ...plan.corrections.map((each) => correctionRow(each, record, context)),
    ]
    const planned: Writes = {
      ...writes,
      unlogged: written.flatMap(({ unlogged }) => unlogged),
      lines: written.flatMap(({ lines }) => lines),
      added: written.flatMap(({ added }) => added),
      unlisted: plan.unlisted.map((review) => ({ ...placeKey(asker), review })),
      listed: compact(await Promise.all(rows)),
    }
    const all = await withCopiesInStep((await amend?.(planned)) ?? planned, context, ({ id }) => authorOf(plan, id))
    const hasWrites = Object.values(all).some((each) => (Array.isArray(each) ? each[0] : each))
    if (hasWrites && !(await withStore(context, (store) => store.reviews.commit(all)))) return undefined
    for (const { review } of drafts) {
      const { subject } = record.entries.find((each) => each.review.key.review === review.key.review)?.review ?? review
      if (subject.slo !== review.subject.slo) await tellOtherThreads(review.subject, context)
    }
    return { plan, reviews, result }
  }
  await reviveExcluded(findings, context)
  // What a model has read is no act of whoever asked. Without findings, the plan is that of their press.
  const reading = {
    ...placeKey(asker),
    person: '',
    at: asker.now.epochMilliseconds,
    reason: FROM_CHAT,
    judge: onlyIfGivenBack,
  }
  const actor = findings.outages.length > 0 ? reading : currentActor()
  const saved = await inTurn(asker.workspace, () => actingAs(actor, () => untilWritten(attempt)))
  if (saved.reviews.size > 0) await matchBurns(context)
  return saved
}
