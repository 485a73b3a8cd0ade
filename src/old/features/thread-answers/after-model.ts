// What Nines adds to an answer from a language model's reading: the Log button, and its own verdict.

import { POSTMORTEM } from '../../../assistant/drafts/readers.ts'
import { placeOf } from '../../../core/asker.ts'
import { sloCall } from '../../../core/call.ts'
import { type Part, withParts } from '../../../core/parts.ts'
import { unlessBug } from '../../../core/refusal.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { type Block, type Button, bold, compact, type Maybe, text } from '../../../core/reply.ts'
import { capitalized } from '../../../format/text.ts'
import { mayLog, usualSlos } from '../../../slos/choose.ts'
import type { Policy } from '../../../slos/policy-words.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import type { Context } from '../../declarations/context.ts'
import type { BudgetStatus } from '../../declarations/domain/budget.ts'
import type { Reply } from '../../declarations/reply.ts'
import { lastChange, loadTalk } from '../../declarations/team-thread.ts'
import { guestCaveat, isVerdict } from '../review/channel/budgets.ts'
import { missingSloParts, teamSloChoice } from '../review/channel/other-channels.ts'
import { verdictButtons } from '../review/channel/verdict-buttons.ts'
import { noteAsked } from '../review/channel/watched-verdict.ts'
import { budgetToday, costsOfReview } from '../review/cost/cost.ts'
import { asMeasured } from '../review/cost/impact.ts'
import { withLedgerFigures } from '../review/cost/ledger-figures.ts'
import { pendingFacts } from '../review/facts/told-outage.ts'
import { isDismissedHere } from '../review/outages/rows.ts'
import { loadReview, threadReview } from '../review/record/load.ts'
import { byService, loggedIncidents, type Review } from '../review/record/review.ts'
import { loadBudgetStatusForPeriod } from '../slo/budget-status.ts'
import { loadSlos } from '../slo/command-context.ts'
import { statusWithIncidents } from '../slo/cost.ts'
import { overridePart } from '../slo/decisions/override.ts'
import { holdLine } from '../slo/hold-text.ts'
import { loadUnloggedOutages } from '../slo/pending/channel-list.ts'
import { isOnSlo } from '../slo/pending/impact.ts'
import { assessed, loadPendingImpacts } from '../slo/pending/load.ts'
import { answerOf, type Verdict as BudgetVerdict } from '../slo/pending/verdict.ts'
import { loadPolicy } from '../slo/policy.ts'
import { leadingVerdict, runningBurnsText, thinMarginText, wordVerdict } from '../slo/verdict-text.ts'
import { contextOf } from './copy.ts'
import { findLoggable, logButtons, withLogButtons } from './log-buttons.ts'
import { ADD_LINES } from './thread-lines.ts'
import type { ThreadReading } from './thread-reading.ts'

const UNLOGGED = "That's from this thread, and isn't logged yet."

/** The buttons that log or update what a review has and the ledger doesn't. `record` is the review as it's stored. */
export async function buttonsUnder(review: Review, record: Review, context: Context): Promise<Maybe<Button>[]> {
  const isDismissed = !loggedIncidents(record)[0] && (await isDismissedHere(record, context))
  if (isDismissed) return []
  const isMeasured = review.slo?.indicator && review.incidents.every(({ read }) => read)
  const shown = isMeasured ? asMeasured(review, await costsOfReview(review, context)) : review
  return logButtons(findLoggable(shown, record), review, context)
}

/** The same for another unconfirmed outage that was read in this thread, such as a relapse without an end. */
async function buttonsOfOther({ key }: Review, context: Context): Promise<Maybe<Button>[]> {
  const row = (await loadUnloggedOutages(context)).find(
    (each) => each.kind === 'review' && each.thread === context.asker.conversation?.id && each.review !== key.review,
  )
  const other = row && (await loadReview({ ...row.subject, review: row.review }, { ...context, thread: {} }))
  return other ? logButtons(findLoggable(other), other, context) : []
}

export async function withButtonsUnder(
  reply: Reply,
  { review, record }: Pick<ThreadReading, 'review' | 'record'>,
  context: Context,
): Promise<Reply> {
  if (context.asker.readOnly || reply.private || reply.awaits) return reply
  const first = await buttonsUnder(review, record, context)
  const own = first[0] || !context.thread.read ? first : await buttonsOfOther(record, context)
  const hasNewLines =
    reply.thread?.drafted?.reader === POSTMORTEM && lastChange(await loadTalk(context)) > (context.thread.caughtUp ?? 0)
  const team = own[0] && !(review.slo && mayLog(review.slo, context.asker)) && (await teamSloChoice(context))
  return withLogButtons(withParts(reply, ...(await missingSloParts(context))), [
    ...own,
    !own[0] && hasNewLines && review.incidents[0] && context.answerButton(ADD_LINES, sloCall('add-lines')),
    team && context.button(team.label, team.call),
  ])
}

interface Verdict {
  readonly lead?: Block
  /** A warning, which comes after the model's words. */
  readonly closing?: Block | undefined
  /** What would settle it. Only the model gets that. */
  readonly open?: Block | undefined
  readonly parts?: readonly Maybe<Part>[]
}

function wordHold(held: BudgetVerdict, all: readonly BudgetStatus[], policy: Policy, context: Context): Verdict {
  const status = { ...held.assessment.likely, assessment: held.assessment }
  const inFull = text(...wordVerdict([status], policy, { omitsYesOrNo: true }, context).words)
  if (held.state === 'override') return { lead: inFull }
  const others = all.filter((each) => {
    const own = each.slo.name !== status.slo.name && leadingVerdict([each], policy)
    return own === undefined || (own && answerOf(own) !== 'yes')
  })
  const names = [...new Set(others.map(({ slo }) => slo.name))].filter(Boolean)
  return {
    lead: text(...holdLine(held, names, policy, context)),
    open: held.impact && answerOf(held) === 'depends' ? inFull : undefined,
  }
}

/** A model words a verdict, but doesn't reach it. So if the answer isn't a yes, Nines says that itself. */
export async function ownVerdict(reading: ThreadReading | undefined, context: Context): Promise<Verdict> {
  const { call, reply } = context.exchange?.results.find((each) => isVerdict(each.call)) ?? {}
  if ((!call && !context.asksDeploy) || call?.raw.imagined || call?.form === 'what-if') return {}
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  const named = slos.filter((slo) => sloNamesIn(call?.raw.name ?? context.exchange?.message ?? '', [slo])[0])
  const pending = await loadPendingImpacts(context)
  const statuses = (named[0] ? named : usualSlos(slos, placeOf(context.asker))).map(async (slo) => {
    const status = await loadBudgetStatusForPeriod(slo, context, clock)
    // What couldn't be listed still counts in its own thread.
    const own = reading && !reading.isListed && byService(reading.review).find((each) => isOnSlo(each, slo))
    return assessed(own && 'met' in status ? statusWithIncidents(status, own.incidents) : status, pending)
  })
  // The outage may only be in the question, or on a target that isn't saved. From the talk, the call's own reply is only a guess.
  const ofCall = (await loadTalk(context)).every(({ isEarlier }) => isEarlier) && reply?.restsOn?.status
  const ofTarget = reading?.review.incidents[0] && !reading.review.slo && (await budgetToday(reading.review, context))
  const all = compact([...(await Promise.all(statuses)), ofCall, ofTarget])
  const policy = await loadPolicy(context)
  const held = leadingVerdict(all, policy)
  if (!held || held.state === 'fits' || (held.state === 'override' && all.some((each) => 'problem' in each))) {
    const unknown = all.find((each) => 'problem' in each)
    if (unknown)
      return { lead: text(bold("I can't clear a deploy"), `, because I have no numbers for ${unknown.slo.name}.`) }
    const thin = held && thinMarginText(held, all.length > 1)
    const closing = `${capitalized(thin ?? '')}${runningBurnsText(all, held)}`.trim()
    return closing ? { closing: text(closing) } : {}
  }
  await noteAsked(held, context)
  return {
    ...wordHold(held, all, policy, context),
    parts: [
      overridePart(held, context),
      await guestCaveat([held.assessment], context),
      await verdictButtons(held, context),
    ],
  }
}

/** A script gets the outage's cost with an answer that has figures, unless a lookup or another kind of call has given it fields. */
async function costFields({ answer, lookedUp }: Reply, { review, record }: ThreadReading, context: Context) {
  const [own] = context.exchange?.results ?? []
  const isAsked = own
    ? own.call.form === 'measure' && (own.call.raw.what === 'cost' || !review.incidents[0])
    : /\d/.test(answer.words ?? '')
  if (lookedUp || answer.type !== 'quotes' || !isAsked) return lookedUp
  if (!review.incidents[0]) return { type: 'review-measure', what: 'cost', ...pendingFacts(review) } as const
  const inCopy = { ...contextOf(review, record, context), isInWords: true }
  const cost = await delegateTo(own?.call ?? sloCall('measure', { what: 'cost' }), inCopy).catch(unlessBug)
  return cost && (review.slo ? withLedgerFigures(cost) : cost).answer
}

/** @param reading the thread's outage, if the answer is about that */
export async function afterModel(
  reply: Reply,
  reading: ThreadReading | undefined,
  verdict: Verdict,
  context: Context,
): Promise<Reply> {
  const isUnlogged = reading && findLoggable(reading.review, reading.record)[0]
  const doubts = isUnlogged && { doubts: [...(reply.answer.doubts ?? []), { slot: 'thread', text: UNLOGGED }] }
  // An answer in words has both already.
  const { lead, closing }: Verdict = reply.answer.words === undefined ? verdict : {}
  const blocks = compact([lead, ...reply.blocks])
  const parts = [closing && { role: 'question' as const, blocks: [closing] }, ...(verdict.parts ?? [])]
  const whole = withParts({ ...reply, blocks, answer: { ...reply.answer, ...doubts } }, ...parts)
  if (reading)
    return withButtonsUnder({ ...whole, lookedUp: await costFields(reply, reading, context) }, reading, context)
  const review = context.thread.subject?.review ? await threadReview(context) : undefined
  return review ? withButtonsUnder(whole, { review, record: review }, context) : whole
}
