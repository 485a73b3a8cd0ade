// Makes a thread continue an incident that the channel already has, and parts the two again if that was wrong.

import { type Call, callSchema, defined, parseJsonAs, printJson, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { needed, optional } from '../../../declarations/option.ts'
import { caveat, question, ranked, withParts } from '../../../declarations/parts.ts'
import { Refusal, unlessRefused } from '../../../declarations/refusal.ts'
import { compact, type Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Subject } from '../../../declarations/thread.ts'
import { delegateTo } from '../../../replies/delegate.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import { incidentText } from '../../slo/incident.ts'
import { sloName } from '../../slo/options.ts'
import { haveSameClockTimes } from '../../slo/same-outage.ts'
import type { Listing } from '../../slo/unlogged-reviews.ts'
import { bringBack, copiedLines, subjectSchema } from '../editing/bring-back.ts'
import { loggedCorrection } from '../editing/logged-facts.ts'
import { editReply, linesReply } from '../editing/save-and-reply.ts'
import { planRemoval } from '../editing/start-over.ts'
import { editsForFacts, type ToldOutage, toldOutageOf } from '../facts/plan.ts'
import { findListed } from '../record/channel.ts'
import { changedSince, type Edit } from '../record/edits.ts'
import { type Facts, factsOfIncident, placeMoment, placeSpells } from '../record/facts.ts'
import { findReview } from '../record/find.ts'
import { loadReview, threadReview } from '../record/load.ts'
import { freeText } from '../record/options.ts'
import { loggedIncidents, type Review } from '../record/review.ts'
import { threadAboutReview } from '../record/thread.ts'
import { writeInOwnThread } from './other-threads.ts'
import { listingOf } from './remember.ts'

const OPTIONS = {
  name: needed(sloName, 'Its SLO'),
  number: optional(freeText, 'Its number, if it is logged'),
  review: optional(freeText, "Its review, if it isn't logged"),
  start: optional(freeText, "Which of that review's outages, by its start in epoch milliseconds"),
  match: optional(freeText, 'How sure that is: same, assumed or offered'),
}

/** The incident to continue, in its own review. */
async function loadKnown({ name, number, review: key, start }: Record<string, string>, context: Context) {
  const listed = key === undefined ? undefined : await findListed(key, context)
  const subject: Subject | undefined = listed && { ...listed.subject, review: listed.review }
  const review = await (subject
    ? loadReview(subject, { ...context, thread: { subject } })
    : findReview({ name, incident: number }, { ...context, thread: {} }, sloCall('continue')))
  const incident = review.incidents.find((each) =>
    listed ? `${each.startsAt}` === start : `${each.number}` === number,
  )
  if (!incident) throw changedSince()
  return toldOutageOf(review, incident.service, incident)
}

/** The times of a report that correct the known ones. A length never replaces times of day, nor one range several phases. */
function correctedTimes({ facts, incident, review }: ToldOutage, known: ToldOutage): Partial<Facts> {
  const old = known.incident
  if (!old || (old.phases && !incident?.phases)) return {}
  if (incident?.clocked) {
    if (haveSameClockTimes(incident, old, review.clock) && !incident.phases) return {}
    // A live report has only the time of its message, which says nothing against a known start.
    if (incident.endsAt === null && facts.origins?.start) return {}
    const { start, end, relapses, shifts, isRunning } = factsOfIncident(incident, review.clock)
    return { start, end, relapses, shifts, isRunning, seconds: undefined }
  }
  const { seconds } = facts
  if (incident) return old.clocked && old.endsAt !== null ? {} : { seconds, end: undefined, isRunning: false }
  const [{ from, to }] = placeSpells(facts)
  return { ...(from && { start: { at: from } }), ...(to && { end: { at: to }, seconds: undefined, isRunning: false }) }
}

/** The edits for whatever a report says differently, or says first. */
function corrections(report: ToldOutage, known: ToldOutage): Edit[] {
  const { share, origins, detected, failed, severity } = report.facts
  const old = known.facts.share
  const detectedAt = detected && placeMoment(detected, report.facts)
  const isSameDay = detectedAt && Math.abs(detectedAt - (known.incident?.startsAt ?? 0)) < 12 * 3_600_000
  const facts: Facts = {
    ...known.facts,
    ...correctedTimes(report, known),
    // "It was down" doesn't outweigh a share that somebody has stated.
    ...(share && (!old || (!origins?.share && share.percent !== old.percent)) && { share }),
    ...(isSameDay && { detected: { at: detectedAt } }),
    ...(failed && { failed }),
    ...(severity && { severity }),
  }
  const edits = unlessRefused(() => editsForFacts(known, facts)) ?? []
  return edits.some(({ op }) => op !== 'set-facts') ? edits : []
}

const knownText = ({ incident, review }: ToldOutage, name: string): string =>
  `${incident?.number ? `#${incident.number}` : 'the outage from another thread'} (${name}, ${incident && incidentText(incident, review.clock)})`

/**
 * Removes the thread's own review, whose lines have been copied. If the match is only assumed, its outage stays on the channel's list, so
 * that a verdict can say what a second outage would make. Returns the options that bring it back.
 */
async function putAside(own: Review, isAssumed: boolean, context: Context): Promise<Record<string, string>> {
  const { asker } = context
  const { lines, unlogged, undo } = await planRemoval(context, isAssumed)
  const now = asker.now.epochMilliseconds
  await withStore(context, async ({ reviews, channelReviews }) => {
    await reviews.commit({ lines, unlogged })
    if (!isAssumed) return
    const subject = JSON.stringify({ ...listingOf(own), isJoined: true } satisfies Listing)
    const thread = asker.conversation?.id ?? ''
    await channelReviews.put({
      ...own.key,
      thread,
      subject,
      toldBy: 'members',
      isCounted: 1,
      listedAt: now,
      changedAt: now,
    })
  })
  return undo?.raw ?? {}
}

export const continueIncident = subcommand({
  about: "Make this thread continue one of the channel's incidents",
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async run({ name, match }, context, raw): Promise<Reply> {
    const [own, known] = await Promise.all([threadReview(context), loadKnown(raw, context)])
    if (loggedIncidents(own)[0] || own.incidents[1] || own.key.review === known.review.key.review) throw changedSince()
    const what = knownText(known, name)
    if (match === 'offered') {
      const call = sloCall('continue', { ...raw, match: 'same' })
      const asked = linesReply(`Is that about ${what}? If not, tell me when it was down.`, 'none', [], {}, context)
      return withParts(
        { ...asked, awaits: { kind: 'confirm' as const, call } },
        ranked('answer', context.answerButton('Yes', call)),
      )
    }

    const report = toldOutageOf(own)
    const edits = corrections(report, known)
    const asked = loggedCorrection(known, edits)
    const there = { ...context, thread: { subject: known.review.subject } }
    const isAssumed = match === 'assumed'
    const isCorrected = !asked && edits[0]
    const reply = await editReply(known.review, [...(asked ? [] : edits), ...copiedLines(own)], there, {
      lead: isCorrected
        ? undefined
        : isAssumed
          ? "I take that for the channel's outage"
          : "That's the channel's outage",
      remark: isCorrected
        ? `${isAssumed ? 'I take that for' : "That's"} ${what}, so it counts once.`
        : 'It counts once, and this thread goes on with its review.',
      hasBalance: true,
    })
    const { undo } = reply.thread ?? {}
    const apart = sloCall('separate', { ...(await putAside(own, isAssumed, context)), undo: undo && printJson(undo) })
    const { after } = reply.receipts?.[0] ?? {}
    const review = { ...known.review, ...after }
    const subject = { ...review.subject, isContinued: true } as const
    const thread = { ...threadAboutReview({ ...review, subject }), undo: apart, waiting: undefined }
    return withParts(
      {
        ...reply,
        blocks: [],
        thread,
        ...(asked && { awaits: { kind: 'confirm' as const, call: asked.call, proposal: { call: asked.call } } }),
      },
      question(asked?.question),
      ranked(
        'answer',
        asked && context.answerButton('Yes', asked.call),
        context.answerButton('Different incident', apart),
      ),
    )
  },
})

/** Whether the changes to the other incident could be taken back. Somebody may have built on them by now. */
async function takeBack(undo: Call | undefined, context: Context): Promise<boolean> {
  if (undo?.command !== 'slo' || !['undo', 'undo-lines'].includes(undo.form)) return true
  return delegateTo({ ...undo, raw: { ...undo.raw, sure: 'yes' } }, context).then(
    () => true,
    (error: unknown) => {
      if (!(error instanceof Refusal)) throw error
      return false
    },
  )
}

/** Marks the review of another thread as an incident of its own. */
async function separateListed(review: string, context: Context): Promise<void> {
  const key = { ...placeKey(context.asker), review }
  const outage = await findListed(review, context, true)
  await withStore(context, async ({ channelReviews, reviews }) => {
    const row = await channelReviews.find(key)
    if (!row) throw changedSince()
    const { isJoined, ...listing }: Listing = JSON.parse(row.subject)
    const subject = { ...listing.subject, isApart: true }
    await channelReviews.put({ ...row, subject: JSON.stringify({ ...listing, subject } satisfies Listing) })
    await reviews.commit({ thread: writeInOwnThread(outage, subject, context) })
  })
}

export const separate = subcommand({
  about: "Count a review as an incident of its own, although it looks like one of the channel's",
  hidden: 'plumbing',
  changes: true,
  options: {
    ...bringBack.options,
    undo: optional(freeText, 'The call that takes back what it changed in the other one'),
  },
  async run({ review, lines, unlogged, subject: scope, undo }, context): Promise<Reply> {
    const message = "That's an incident of its own, so I count it besides the other one."
    const current = context.thread.subject
    const given = current?.review === review ? current : parseJsonAs(subjectSchema, scope ?? '')
    if (!given) {
      await separateListed(review, context)
      return { ...linesReply(message, 'none', [], {}, context), hasOtherReviews: true }
    }
    const subject = { told: [], ...given, review, round: current?.round, isApart: true }
    const isTakenBack = await takeBack(parseJsonAs(callSchema, undo ?? ''), context)
    if (lines || unlogged)
      await bringBack.call(defined({ review, lines, unlogged }), { ...context, thread: { subject } })
    const thread = { ...threadAboutReview(await loadReview(subject, context)), waiting: undefined }
    const left = !isTakenBack && 'The other review has changed since, so it still has what this thread added.'
    return withParts(linesReply(message, 'none', [], thread, context), caveat(...compact([left])))
  },
})
