// Lets the subcommands of /slo see and change the channel's unconfirmed outages, whether a person or a model calls them.

import { type Call, withArguments } from '../../../declarations/call.ts'
import type { Command, Subcommand } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { note, ranked, withParts } from '../../../declarations/parts.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { outageText } from '../../slo/pending/impact.ts'
import { unlessUnfit } from '../offers/proposals.ts'
import { findListed, referenceTo, referredKey } from '../record/channel.ts'
import { NEW } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { hasOutage, loggedIncidents } from '../record/review.ts'
import { askElsewhere, asksAboutReview, withMeantIncident } from './ask.ts'
import { withPendingShown } from './budgets.ts'
import { dropCounted, loadCounted } from './counted.ts'
import { offeringTeamSlo } from './other-channels.ts'
import { openListed, rememberReview } from './remember.ts'
import { isMember } from './rows.ts'
import { undoInOwnThread } from './settle.ts'
import { updateDoubtsOf } from './waiting-rows.ts'

/** These add to a review or correct it. */
const EDITS = ['note', 'line', 'edit', 'end', 'facts', 'tell', 'remove']

/** Why a call on another thread's review would be refused, if it would. */
export async function whyNotFromHere(call: Call, context: Context): Promise<string | undefined> {
  const key = referredKey(call.raw.incident)
  if (key === undefined || key === context.thread.subject?.review) return undefined
  if (!asksAboutReview(call) && context.asker.direct) return 'Go back to that review to change it.'
  if (!asksAboutReview(call) && !EDITS.includes(call.form)) return 'That outage is unconfirmed, so log it first.'
  return (await findListed(key, context).catch(unlessUnfit)) ? undefined : "I don't know that outage."
}

/** Changes the review of another thread. The asker's thread stays with its own subject. */
async function editElsewhere(call: Call, listed: UnloggedOutage, context: Context, run: Run): Promise<Reply> {
  const subject = await openListed(listed, context)
  const before = { ...context, thread: { subject }, mayReport: false }
  // The usual buttons work on the thread that they're pressed in, so they're left out.
  const there = { ...before, subjectWrite: () => undefined, button: () => undefined, answerButton: () => undefined }
  const { thread, awaits, ...reply } = await run(withArguments(call, { incident: '' }), there)
  const turn = { thread: { subject: thread?.subject ?? subject }, writes: true, ...call, isPublic: true }
  await rememberReview(turn, { ...before, asker: { ...context.asker, conversation: { id: listed.thread } } })
  await updateDoubtsOf(turn.thread.subject, context)
  const { undo } = thread ?? {}
  const which = `That's for the unconfirmed outage in another thread (${outageText(listed, await clockOf(context))}).`
  const edited: Reply = { ...reply, thread: { undo, shown: { incident: referenceTo(listed) } }, hasOtherReviews: true }
  return withParts(edited, note(which), ranked('first', undo && context.button('Undo', undo)))
}

/** A change in a thread whose outage has only been counted is a change to that outage. */
async function withCountedOutage({ form, raw }: Call, context: Context): Promise<Context> {
  const isOwn = (EDITS.includes(form) || form === 'start-over') && (raw.incident ?? NEW) === NEW
  if (!isOwn || !context.thread.countedAt || hasOutage(context.thread.subject)) return context
  const { key } = await threadReview(context)
  const counted = (await loadCounted(context)).find(
    ({ review, incident, isDismissed }) => review === key.review && incident && !isDismissed,
  )
  if (!counted || !(await isMember(context.asker))) return context
  return { ...context, thread: { ...context.thread, subject: await openListed(counted, context) } }
}

/** A change finds a logged incident by itself, for which "last" is the one that was logged last. */
async function withMeantReview(call: Call, context: Context): Promise<Call> {
  const { form, raw } = call
  if (asksAboutReview(call)) return withMeantIncident(call, context)
  const mayMeanOther = ['edit', 'end', 'line'].includes(form) || (raw.incident && form === 'note')
  const meant = mayMeanOther ? await withMeantIncident(call, context) : call
  return referredKey(meant.raw.incident) ? meant : call
}

type Run = (call: Call, context: Context) => Promise<Reply>

async function runInChannel(subcommand: Subcommand, given: Call, asked: Context): Promise<Reply> {
  const run: Run = async (call, each) => {
    const reply = await subcommand.call(call.raw, each).catch(offeringTeamSlo(each))
    // Once a logged incident changes, an earlier count of it mustn't come back. The change is stored, whatever happens here.
    for (const { before } of call.form === 'undo-lines' ? [] : (reply.receipts ?? []))
      await dropCounted({ ...before, incidents: loggedIncidents(before) }, each).catch(() => {})
    return withPendingShown(reply, call, each, subcommand.changes === true)
  }
  if (given.form === 'undo-lines') return undoInOwnThread(given, asked, (each) => run(given, each))
  const context = await withCountedOutage(given, asked)
  const call = await withMeantReview(given, context)
  const key = referredKey(call.raw.incident)
  if (key === undefined) return run(call, context)
  if (key === context.thread.subject?.review) return run(withArguments(call, { incident: '' }), context)
  const listed = await findListed(key, context)
  const refusal = await whyNotFromHere(call, context)
  if (refusal) throw new Refusal('not-here', refusal, '/slo incidents')
  return (asksAboutReview(call) ? askElsewhere : editElsewhere)(call, listed, context, run)
}

export function withChannelReviews<T extends Command['subcommands']>(subcommands: T): T {
  const wrapped = Object.entries(subcommands).map(([form, subcommand]): [string, Subcommand] => [
    form,
    { ...subcommand, call: (raw, context) => runInChannel(subcommand, { command: 'slo', form, raw } as Call, context) },
  ])
  return Object.fromEntries(wrapped) as T
}
