// Lets the subcommands of /slo see and change the channel's unconfirmed outages, whether a person or a model calls them.

import { isMember } from '../../../../core/access/checks.ts'
import { type Call, type Raw, withArguments } from '../../../../core/call.ts'
import { note, ranked, withParts } from '../../../../core/parts.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { checkMember } from '../../../../slos/choose.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { outageNumberIn } from '../../../../values/pointer.ts'
import { type Command, type Effect, hasTrait, type Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { outageText, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { withoutSharedReviews } from '../../slo/sharing.ts'
import { idOf } from '../actions/find-action.ts'
import { unlessUnfit } from '../offers/proposals.ts'
import { loadCounted } from '../outages/counted.ts'
import { dropCounted } from '../outages/review-rows.ts'
import { reviveStillDown, withRevived } from '../outages/revive.ts'
import { settleUpdates } from '../outages/rows.ts'
import { findListed, referenceTo, referredKey, withNumberResolved } from '../record/channel.ts'
import { NEW } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { loggedIncidents } from '../record/review.ts'
import { addsMessage, findWatchedHere } from './added-message.ts'
import { askElsewhere, asksAboutReview, namingUnseenOutage, withMeantIncident } from './ask.ts'
import { isVerdict, withPendingShown } from './budgets.ts'
import { followCall } from './follow-call.ts'
import { runJudged } from './judged-change.ts'
import { addToLatest, findTarget, stayingHere } from './meant-action.ts'
import { withNamedIncident } from './named-incident.ts'
import { openListed } from './open-outage.ts'
import { offeringTeamSlo } from './other-channels.ts'
import { undoInOwnThread } from './settle.ts'
import { checkNotSharedReview, runWithSharing, withLinesStaying } from './shared-reviews.ts'
import { withUnreadTalk } from './unread-talk.ts'
import { withWatchedTalk } from './watched-verdict.ts'

/** These add to a review or correct it. */
const EDITS = ['note', 'added', 'line', 'edit', 'end', 'facts', 'tell', 'remove', 'planned-too']

/** Why a call on another thread's review would be refused, if it would. */
export async function whyNotFromHere(call: Call, context: Context): Promise<string | undefined> {
  const key = referredKey(call.raw.incident)
  if (key === undefined || key === context.thread.subject?.review) return undefined
  if (!asksAboutReview(call) && context.asker.direct) return 'Go back to that review to change it.'
  if (!asksAboutReview(call) && !EDITS.includes(call.form)) return 'That outage is unconfirmed, so log it first.'
  return (await findListed(key, context).catch(unlessUnfit)) ? undefined : "I don't know that outage."
}

/** A question's buttons are pressed in the asker's thread, where an edit would otherwise mean another incident. */
const naming =
  (listed: UnloggedOutage) =>
  (error: unknown): never => {
    if (!(error instanceof Refusal)) throw error
    const named = (call: Call): Call =>
      EDITS.includes(call.form) && !call.raw.incident ? withArguments(call, { incident: referenceTo(listed) }) : call
    throw error.offering(
      error.choices.map((each) => ({ ...each, call: named(each.call) })),
      error.understood,
    )
  }

/** Changes the review of another thread. The asker's thread stays with its own subject. */
async function editElsewhere(call: Call, listed: UnloggedOutage, context: Context, run: Run): Promise<Reply> {
  await checkMember(context)
  const subject = await openListed(listed, context)
  const before = { ...context, thread: { subject }, mayReport: false }
  // The usual buttons work on the thread that they're pressed in, so they're left out unless they name the review.
  const answerButton: Context['answerButton'] = (label, next) =>
    referredKey(next.raw.incident) || next.form === 'still-counts' ? context.answerButton(label, next) : undefined
  const there = { ...before, subjectWrite: () => undefined, button: () => undefined, answerButton }
  const { thread, awaits, ...reply } = await run(withArguments(call, { incident: '' }), there).catch(naming(listed))
  await followCall(call, { subject }, { ...there, thread: { subject: thread?.subject ?? subject } })
  const { undo } = thread ?? {}
  const where = listed.thread === context.asker.conversation?.id ? 'this' : 'another'
  const which = `That's for the unconfirmed outage in ${where} thread (${outageText({ ...listed, incident: undefined }, await clockOf(context))}).`
  const edited: Reply = { ...reply, thread: { undo, shown: { incident: referenceTo(listed) } }, hasOtherReviews: true }
  return withParts(edited, note(which), ranked('first', undo && context.button('Undo', undo)))
}

/**
 * Finds the outage that an edit means in a thread that has saved none: the one that a language model has counted from
 * its messages, which is only on the channel's list.
 */
async function findCountedOutage({ form, raw }: Call, context: Context): Promise<UnloggedOutage | undefined> {
  const isOwn = [...EDITS, 'start-over', 'delete-review'].includes(form) && (raw.incident ?? NEW) === NEW
  if (!isOwn || !context.thread.countedAt || hasOutage(context.thread.subject)) return undefined
  const { key } = await threadReview(context)
  const counted = (await isMember(context.asker)) ? await loadCounted(context) : []
  return counted.find(({ review, incident, isDismissed }) => review === key.review && incident && !isDismissed)
}

/**
 * Resolves which incident a call means, and writes that into its `incident` argument. An edit is only rewritten for an
 * unconfirmed outage, since it finds a logged incident by itself, taking "last" for the one that was logged last.
 */
async function withMeantReview(call: Call, context: Context): Promise<Call> {
  const { form, raw } = call
  if (asksAboutReview(call)) return withMeantIncident(call, context)
  const mayMeanOther = ['edit', 'end', 'line'].includes(form) || (raw.incident && form === 'note') || addsMessage(call)
  const meant = mayMeanOther ? await withMeantIncident(call, context) : call
  return referredKey(meant.raw.incident) ? meant : call
}

type Run = (call: Call, context: Context) => Promise<Reply>

/** Runs a subcommand of /slo on the review that its call means, which may be the thread's own or another in the channel. */
async function runInChannel(subcommand: Subcommand, given: Call, asked: Context): Promise<Reply> {
  /** Runs the subcommand itself, and adds what is still unconfirmed to its reply. */
  const run: Run = async (call, each) => {
    // That comes first, so that the reply's figures have the outage.
    const revived = subcommand.changes ? await reviveStillDown(call, each) : []
    const reply = withRevived(await subcommand.call(call.raw, each).catch(offeringTeamSlo(each)), revived)
    // Once a logged incident changes, an earlier count of it mustn't come back. The change is stored, whatever happens here.
    for (const { before, after } of call.form === 'undo-lines' ? [] : (reply.receipts ?? [])) {
      await dropCounted({ ...before, incidents: loggedIncidents(before) }, each).catch(() => {})
      await settleUpdates(before, after, each).catch(() => {})
    }
    const shown = await withPendingShown(await withLinesStaying(reply, each), call, each, subcommand.changes === true)
    return isVerdict(call) ? withWatchedTalk(shown, each) : withUnreadTalk(shown, call, each)
  }
  if (given.form === 'undo-lines') return undoInOwnThread(given, asked, (each) => run(given, each))
  if (hasTrait(asked.commands, given, 'findsOutage')) return run(given, asked)
  const own = (await findCountedOutage(given, asked)) ?? (await findWatchedHere(given, asked))
  const context = own ? { ...asked, thread: { ...asked.thread, subject: await openListed(own, asked) } } : asked
  const target = await findTarget(given, context)
  if (target?.isAfar) return delegateTo(target.call, context)
  if (target) {
    const reply = await run(target.call, target.context)
    return target.elsewhere ? stayingHere(reply, target.elsewhere, context) : reply
  }
  const onReview = (call: Call): Promise<Reply> => runOnReview(call, context, run)
  const named = await withNamedIncident(given, context)
  return (await addToLatest(named, context, onReview)) ?? onReview(await withMeantReview(named, context))
}

async function runOnReview(call: Call, context: Context, run: Run): Promise<Reply> {
  const key = referredKey(call.raw.incident)
  if (key === undefined) return run(call, context).catch(namingUnseenOutage(call, context))
  if (key === context.thread.subject?.review) return run(withArguments(call, { incident: '' }), context)
  const listed = await findListed(key, context).catch(async (error: unknown) => {
    if (error instanceof Refusal && !asksAboutReview(call)) await checkNotSharedReview(key, context)
    throw error
  })
  const refusal = await whyNotFromHere(call, context)
  if (refusal) throw new Refusal('not-here', refusal, '/slo incidents')
  return (asksAboutReview(call) ? askElsewhere : editElsewhere)(call, listed, context, run)
}

/** Previews a change on the review that it's for, without storing anything. A call in the result names that review too. */
async function preview<T extends object>(
  asked: Call,
  reader: Context,
  describe: (raw: Raw, context: Context) => Promise<T | undefined> | undefined,
): Promise<T | undefined> {
  const context = withoutSharedReviews(reader)
  const given = await withNumberResolved(asked, context)
  const counted = await findCountedOutage(given, context)
  const target = counted ? undefined : await findTarget(given, context)
  // A question back would quote the action to people who may not read it.
  if (target?.isAfar) return undefined
  if (target) {
    const found = await describe(target.call.raw, target.context)
    const line = target.elsewhere && !target.elsewhere.incident && idOf(target.elsewhere)
    return line && found && 'call' in found ? { ...found, call: withArguments(given, { line }) } : found
  }
  const { incident } = (counted ? given : await withMeantReview(given, context)).raw
  const key = referredKey(incident)
  const listed = counted ?? (key && key !== context.thread.subject?.review && (await findListed(key, context)))
  const there = listed ? { ...context, thread: { subject: { ...listed.subject, review: listed.review } } } : context
  const found = await describe(key ? withArguments(given, { incident: '' }).raw : given.raw, there)
  return key && found && 'call' in found && found.call
    ? { ...found, call: withArguments(found.call as Call, { incident }) }
    : found
}

/** A review doesn't know its outage's number, but a question from another thread has to say which is meant. */
function withOutageNumber(effect: Effect | undefined, { incident }: Raw): Effect | undefined {
  const number = outageNumberIn(incident)
  return effect && number ? { ...effect, question: effect.question.replace('the outage?', `U${number}?`) } : effect
}

/** Wraps each subcommand, so that its calls and their previews can reach any of the channel's reviews. */
export function withChannelReviews<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands).map(([form, own]): [string, Subcommand] => {
    const callOf = (raw: Raw) => ({ command: 'slo', form, raw }) as Call
    const run = (raw: Raw, asked: Context): Promise<Reply> =>
      runWithSharing(callOf(raw), asked, async (context) =>
        runInChannel(own, await withNumberResolved(callOf(raw), context), context),
      )
    const subcommand: Subcommand = {
      ...own,
      call: (raw, context) =>
        own.changes ? runJudged(callOf(raw), context, () => run(raw, context)) : run(raw, context),
    }
    if (own.effect)
      subcommand.effect = async (raw, context) =>
        withOutageNumber(await preview(callOf(raw), context, (...args) => own.effect?.(...args)), raw)
    if (own.overwrites)
      subcommand.overwrites = (raw, context) => preview(callOf(raw), context, (...args) => own.overwrites?.(...args))
    return [form, subcommand]
  })
  return Object.fromEntries(wrapped) as T
}
