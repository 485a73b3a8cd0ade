// The path of a call: check it, run it, and decide who sees the reply.

import type { Event } from '../../lib/log.ts'
import { Refusal } from '../../lib/refusal.ts'
import { ifAnswered, TimeoutError } from '../../lib/runtime/timeout.ts'
import { isStoreDown, lastingProblem } from '../../store/errors.ts'
import { isOfCompany } from '../access/checks.ts'
import type { Strangers } from '../access/viewer.ts'
import { askMembers, confirmingWrite } from '../ask-first.ts'
import { type Call, homeCall } from '../call.ts'
import { findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import { type Candidate, ignoredCaveat } from '../grammar/candidate.ts'
import { EDIT_NOT_USED } from '../input.ts'
import { type Outcome, privateOutcome } from '../outcome.ts'
import { type Part, withParts } from '../parts.ts'
import { isDirectMessage, nameOf } from '../people.ts'
import { offersOf, storeIsDown } from '../refusals.ts'
import { hasQuestion, partsOfReply, withoutButtons } from '../replies/layout.ts'
import type { Reply } from '../reply.ts'
import type { Shown, Thread } from '../thread.ts'
import { fitReply } from './brief.ts'
import { callLogFields, cleanCall } from './calls.ts'
import { aloud, deliver, takeBack, withoutMembersButtons } from './delivery.ts'
import { dispatch, pinCall, runWithTimeout } from './dispatch.ts'
import { numbersForm } from './numbers-form.ts'
import { borrows, checkedReply, keptFrom, keptOutcome, toMember, withFreshReach, withoutFigures } from './outsiders.ts'
import { errorReference, errorReply, refusalOutcome } from './refusal-reply.ts'
import type { CallRequest, Request } from './request.ts'
import { awaited } from './short-answer.ts'
import { askIfStale } from './stale-buttons.ts'
import type { Turn } from './turn.ts'
import { wantCard } from './want-card.ts'

/** A turn as the runner hands it to the router. */
export interface OpenTurn extends Turn {
  /** The reply is for a program, so it isn't shortened. */
  readonly isWhole?: boolean
  /** Returns the call that a typed one really means, such as saving a term for "/concept FOO means our service". */
  meantBy(call: Call, context: Context): Call
  /** Posts in the asker's channel. */
  tell(reply: Reply): void
  onStoreProblem(error: Error): void
}

export interface AnswerTurn extends OpenTurn {
  /** What a thread needs of an answer to understand a follow-up. */
  remember(request: CallRequest, reply: Reply, context: Context, refusal?: Refusal): Thread
}

export interface Answered {
  readonly outcome: Outcome
  readonly event: Event
  /** What the thread remembers of it. */
  readonly changes?: Thread
  /** What a language model gets of the reply later, if that's not the usual. */
  readonly remembered?: string | undefined
  /** The value that its reply asks for. */
  readonly awaits?: Shown['awaits']
}

/** "Undo" and "it" only mean the last reply, so every reply clears them, even a refusal. */
const MOVED_ON: Thread = { undo: undefined, document: undefined, isOnOutage: undefined }

const ONLY_MEMBERS = 'That has figures from another channel, so only a member of this workspace can open it.'

/** Checks and runs a request's call. It never rejects. */
export async function answerRequest(read: Request, turn: AnswerTurn): Promise<Answered> {
  const { context } = turn
  let request: CallRequest | undefined
  // A refusal is checked by what was read on the way to it.
  let working = context
  try {
    if (read.act === 'take-back')
      return { outcome: takeBack(read.person, context.asker), event: { outcome: 'retract' } }
    const isBorrowed = read.isBorrowed || (await borrows(read.usedSlo, context))
    if (isBorrowed && !(await isOfCompany(context.asker))) throw new Refusal('not-yours', ONLY_MEMBERS)
    // A guest may have joined by the time one of its buttons is pressed.
    if (isBorrowed) turn.buttons.markBorrowed()
    request = { ...read, isBorrowed, call: cleanCall(turn.meantBy(read.call, context)) }
    if (request.act === 'edit') return await openForm(request.call, turn)

    await checkAccess(request.call, turn)
    const call = await confirmedCall(request, turn)
    // A button or a form is in front of the members already.
    if (!request.isPress && !('fill' in turn.input)) await askMembers(request.call, context)
    working = { ...withFreshReach(context), isInWords: request.isSentence === true }
    const reply = await dispatch(call, working, turn.tell)
    const made = { ...request, call }
    const work = { call, isBorrowed, shorten: (whole: Reply) => fitForRequest(whole, made, turn) }
    // A sum has got its figures while its message was read.
    const checked = await checkedReply(reply, work, isCalculation(context.commands, call) ? context : working)
    return await finishReply(checked, made, turn)
  } catch (error) {
    return refuse(error, request, { ...turn, context: working })
  }
}

/** The same for a call that was read from plain words. Somebody else may have written a forward, so its write waits for a Yes. */
export async function answerCall(read: Candidate, turn: AnswerTurn): Promise<Answered> {
  const { asker, commands } = turn.context
  const mustAsk = asker.forwarded !== undefined && !findSubcommand(commands, read.call)?.asksIfForwarded
  const meant = mustAsk ? await confirmingWrite(read, turn.context) : read
  return answerRequest({ ...meant, act: 'call', isSentence: true }, turn)
}

/** Answers a message with a reply that no one call has made: one from `writeFor`, or one that was read for everybody there. */
export function answerReply(reply: Reply, turn: AnswerTurn, { writes = false } = {}): Promise<Answered> {
  return finishReply(reply, { act: 'call', call: homeCall('unsure') }, { ...turn, isWhole: true }, writes)
}

/** Turns a Refusal, a failure of the store or a bug into a reply. */
export const answerError = (error: unknown, turn: AnswerTurn): Promise<Answered> => refuse(error, undefined, turn)

async function finishReply(
  reply: Reply,
  request: CallRequest,
  turn: AnswerTurn,
  writes = findSubcommand(turn.context.commands, request.call)?.changes === true,
): Promise<Answered> {
  const { context } = turn
  const addressed = await withoutMembersButtons(await address(reply, request, writes, turn), turn)
  const isCard = reply.look === 'card' && addressed.to === 'place' && 'say' in turn.input
  // A change whose confirmation is private still outdates the cards that are posted, but it asks for no new one.
  const outcome: Outcome = { ...addressed, ...(writes && { writes }), ...(isCard && { isCard }) }
  const review = reply.thread?.review
  // The change is saved, so its confirmation has to go out even if this fails.
  if (review && (addressed.writes || isCard))
    await wantCard(review, context, { isAgain: isCard }).catch(turn.onStoreProblem)
  const event = { ...callLogFields(context.commands, request.call), outcome: reply.answer.type }
  const changes = { ...MOVED_ON, ...request.next, ...forFollowUps(request, reply, outcome, turn), ...reply.thread }
  return {
    outcome,
    event,
    remembered: reply.remembered,
    awaits: reply.asksFor,
    changes: outcome.keptFrom ? withoutFigures(changes) : changes,
  }
}

/** Whoever presses a button for a private look doesn't change the sum that the others go on from. */
function forFollowUps(request: CallRequest, reply: Reply, { to }: Outcome, { context, remember }: AnswerTurn): Thread {
  const isAside = request.isPress && to === 'asker' && !context.asker.direct && context.thread.question !== undefined
  return isAside ? {} : remember(request, reply, context)
}

/** Makes a write that a message has led to without a call, under the same checks and limits. Resolves to its confirmation. */
export async function writeFor(
  text: string,
  write: (context: Context) => Promise<Reply>,
  turn: AnswerTurn,
): Promise<Reply> {
  if ('edited' in turn.input) throw new Refusal('edited', EDIT_NOT_USED)
  await checkWrite(turn)
  const work = { changes: true, call: (_: unknown, context: Context) => write(context) } as const
  const context = withFreshReach(turn.context)
  return checkedReply(await runWithTimeout(work, homeCall('explain', { text }), context, turn.tell), {}, context)
}

/** The turn as a confirmation leaves its thread, for the answer that follows. */
export const afterConfirmation = (turn: AnswerTurn, confirmation: Reply | undefined): AnswerTurn => ({
  ...turn,
  context: { ...turn.context, thread: { ...turn.context.thread, ...confirmation?.thread } },
})

/** Adds a confirmation for what was saved before a message was answered. The answer keeps its own Undo, if it has one. */
export async function withConfirmation(
  answered: Answered,
  confirmation: Reply | undefined,
  turn: AnswerTurn,
): Promise<Answered> {
  if (!confirmation || confirmation.answer.type === 'refusal')
    return { ...answered, changes: { ...confirmation?.thread, ...answered.changes } }
  const saved = await answerReply(confirmation, turn, { writes: true })
  const { outcome, changes } = answered
  if (outcome.reply.answer.type === 'quiet' && outcome.reply.blocks.length === 0) {
    const added = withParts(saved.outcome.reply, ...(outcome.reply.parts ?? []))
    return { ...saved, outcome: { ...saved.outcome, reply: added } }
  }
  // People get one question at a time. The one about an outage comes first, unless a sum has only mentioned errors.
  if (outcome.reply.answer.type === 'refusal' && hasQuestion(outcome.reply) && hasQuestion(confirmation)) {
    const isSum = answered.event.command !== 'slo' && confirmation.blocks.length === 0
    return isSum ? { ...answered, changes: { ...confirmation.thread, ...changes } } : saved
  }
  const reply = withParts(outcome.reply, ...partsOfReply(confirmation, 'change', 'first'))
  const joined: Answered = {
    ...answered,
    outcome: { ...outcome, reply, writes: true, to: saved.outcome.to === 'asker' ? 'asker' : outcome.to },
    changes: { ...saved.changes, ...changes, undo: changes?.undo ?? saved.changes?.undo },
  }
  return keeping(joined, saved.outcome.keptFrom, turn)
}

/** Keeps an answer from these strangers, since something that was added to it isn't for them. */
function keeping(answered: Answered, strangers: Strangers | undefined, turn: Turn): Answered {
  const { outcome, changes = {} } = answered
  if (!strangers || outcome.keptFrom) return answered
  const kept = { ...toMember(outcome, strangers, turn), ...(outcome.writes && { writes: true }) }
  return { ...answered, outcome: kept, changes: withoutFigures(changes) }
}

/** Adds parts that come from reading the message, and not from its answer. */
export async function withReadParts(answered: Answered, parts: readonly Part[], turn: Turn): Promise<Answered> {
  // A reply that can't tell what a value corrects has asked about it already.
  if (parts.length === 0 || (answered.event.code === 'guess' && hasQuestion(answered.outcome.reply))) return answered
  const { outcome } = answered
  const strangers = await keptFrom({ blocks: [], parts, answer: { type: 'quiet' } }, {}, turn.context)
  return keeping({ ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, ...parts) } }, strangers, turn)
}

async function openForm(call: Call, { input, context, buttons }: Turn): Promise<Answered> {
  const reply = await numbersForm(call, context, buttons)
  const event = { ...callLogFields(context.commands, call), outcome: reply.answer.type }
  return { outcome: privateOutcome(input, reply), event }
}

/** Throws a Refusal if this asker may not make the call, or not now. */
async function checkAccess(call: Call, turn: Turn): Promise<void> {
  const { input } = turn
  const { commands } = turn.context
  const subcommand = findSubcommand(commands, call)
  const canBeRepeated = subcommand?.timeless || isCalculation(commands, call)
  if ('edited' in input && !canBeRepeated) throw new Refusal('edited', EDIT_NOT_USED)
  if (subcommand?.changes) await checkWrite(turn)
}

async function checkWrite({ context: { asker }, lookups }: Turn): Promise<void> {
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  // A write may look up the zone halfway through, so a failure has to show before it starts.
  await lookups.zones.get()
  if (lookups.failure) throw storeIsDown(lastingProblem(lookups.failure))
}

/** The call with values such as "tomorrow" pinned. Throws the question that has to be answered first, if there is one. */
async function confirmedCall(request: CallRequest, { input, context }: Turn): Promise<Call> {
  if (request.ask) throw request.ask
  // The thread still has the values of the old text, so they'd count twice.
  if ('edited' in input && request.carried?.length) throw new Refusal('edited', EDIT_NOT_USED)
  // A platform's menu may be older or newer than this bot.
  if (!findSubcommand(context.commands, request.call))
    throw new Refusal('unknown-command', "I can't do that yet, so I've changed nothing.", '/nines commands')
  if (request.isPress) await askIfStale(request, context)
  const pinned = await pinCall(request, context)
  if (pinned instanceof Refusal) throw pinned
  return pinned
}

/** Shortens a reply, and adds what its reading has to say. */
function fitForRequest(whole: Reply, request: CallRequest, turn: AnswerTurn): Reply {
  const { act, call, unread = [], isSentence = false, wantsWorking, finish } = request
  const calculates = isCalculation(turn.context.commands, call)
  // A typed "show the working" asks for all that its button would show.
  const isTypedLabel = request.isPress && act === 'call' && 'say' in turn.input
  const short =
    turn.isWhole || wantsWorking || isTypedLabel ? whole : fitReply(whole, { act, call, calculates, isSentence }, turn)
  return withParts(finish?.(short) ?? short, ignoredCaveat(unread))
}

/** Decides where a reply goes. */
async function address(whole: Reply, request: CallRequest, writes: boolean, turn: AnswerTurn): Promise<Outcome> {
  const { act, call } = request
  const { input, context, buttons } = turn
  const { asker } = context
  const fitted = fitForRequest(whole, request, turn)
  const kept = keptOutcome({ ...fitted, keptFrom: whole.keptFrom }, request, turn)
  if (kept) return kept
  const lacksPrivateReplies = asker.canWhisper === false && !asker.direct
  const reply = lacksPrivateReplies && !writes ? aloud(fitted, call, buttons.button) : fitted
  const named = act === 'share' ? { ...asker, name: await nameOf(asker) } : asker
  const outcome = deliver(input, act, call, reply, named, buttons.button)
  if (outcome.to === 'asker' || !writes) return outcome
  // A chat doesn't show who pressed a button or sent a form.
  const isSigned = ('press' in input || 'fill' in input) && !(await isDirectMessage(asker))
  return { ...outcome, writes, isUndo: call.form.startsWith('undo'), ...(isSigned && { by: await nameOf(asker) }) }
}

/** What's left of a platform's three seconds after a call has timed out. */
const STORE_CHECK_MS = 200

async function isStoreWell({ store }: Context): Promise<boolean> {
  const checked = store().then((opened) => opened.ready(STORE_CHECK_MS))
  return (await ifAnswered(checked, STORE_CHECK_MS))?.ready === true
}

/** A failure of the store is reported, and becomes a Refusal, as does a call that took too long. Any other error stays as it is. */
async function unlessStoreIsDown(error: unknown, turn: AnswerTurn): Promise<unknown> {
  if (!(isStoreDown(error) || error instanceof TimeoutError)) return error
  if (error instanceof TimeoutError && (await isStoreWell(turn.context)))
    return new Refusal('not-now', "That took me too long, so I haven't done it. Try again in a minute.")
  turn.onStoreProblem(error as Error)
  return storeIsDown(lastingProblem(error))
}

async function refuse(error: unknown, request: CallRequest | undefined, turn: AnswerTurn): Promise<Answered> {
  const refusal = await unlessStoreIsDown(error, turn)
  // A line that wasn't understood has this call in place of its own.
  const read = request?.call.form === 'unsure' ? undefined : request?.call
  if (!(refusal instanceof Refusal)) {
    const event = { ...callLogFields(turn.context.commands, read), ...bugEvent(error) }
    return { outcome: privateOutcome(turn.input, errorReply(error)), event }
  }

  const call = offersOf(refusal).understood?.call ?? read
  const isInChat = request?.isSentence === true && turn.context.asker.conversation !== undefined
  const refused = { call, usage: request?.usage, isInChat, isAnswer: request?.act === 'answer' }
  const bare = await refusalOutcome(refusal, refused, turn)
  const outcome = { ...bare, reply: request?.finish?.(bare.reply) ?? bare.reply }
  const isSum = call !== undefined && isCalculation(turn.context.commands, call)
  const work = { call, isBorrowed: request?.isBorrowed }
  const strangers = outcome.to === 'place' ? await keptFrom(outcome.reply, work, turn.context) : undefined
  const event = { ...callLogFields(turn.context.commands, call), outcome: 'refusal', code: refusal.code }
  // An edit that wasn't used leaves nothing for a follow-up either.
  if (refusal.code === 'edited') return { outcome: strangers ? toMember(outcome, strangers, turn) : outcome, event }
  // Its buttons and a typed answer would finish the sum for everybody.
  if (strangers && isSum)
    return { outcome: toMember({ ...outcome, reply: withoutButtons(outcome.reply) }, strangers, turn), event }
  const answered: Answered = {
    outcome,
    event,
    changes: {
      ...MOVED_ON,
      ...request?.next,
      ...(request && turn.remember(request, outcome.reply, turn.context, refusal)),
    },
    ...(call && refusal.option !== undefined && { awaits: awaited(call, refusal.option, turn.context) }),
  }
  return keeping(answered, strangers, turn)
}

export const bugEvent = (error: unknown): Event => ({
  outcome: 'bug',
  reference: errorReference(error),
  error: error as Error,
})
