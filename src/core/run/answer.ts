// The path of a call: check it, run it, decide who sees the reply, and add what reading its message has led to.

import { Refusal } from '../../lib/refusal.ts'
import { within } from '../../lib/runtime/timeout.ts'
import { privateTo } from '../../store/audience.ts'
import { lastingProblem } from '../../store/errors.ts'
import { STORE_TIMEOUT_MS } from '../../store/lazy-store.ts'
import { cardQueue } from '../../store/queries/card-queue.ts'
import { isOfCompany, viewerOf } from '../access/viewer.ts'
import { askMembers, confirmingWrite } from '../ask-first.ts'
import { type Asker, roomOf } from '../asker.ts'
import { type Outcome, privateOutcome } from '../bot.ts'
import { type Call, homeCall } from '../call.ts'
import { findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import { type Candidate, ignoredCaveat } from '../grammar/candidate.ts'
import { EDIT_NOT_USED } from '../input.ts'
import { storeIsDown } from '../refusals.ts'
import { hasQuestion, partsOfReply } from '../replies/layout.ts'
import { isSilent, note, type Part, question, type Reply, ranked, withParts } from '../reply.ts'
import { fitReply } from './brief.ts'
import { address, keepingFrom, withoutFigures } from './delivery.ts'
import { cleanCall, dispatch, pinCall, runWithTimeout } from './dispatch.ts'
import { numbersForm } from './forms.ts'
import { borrows, checkedReply, keptFrom, withFreshReach } from './outsiders.ts'
import { answerError } from './refusal-reply.ts'
import { askIfStale } from './stale-buttons.ts'
import {
  type Answered,
  type AnswerTurn,
  type CallRequest,
  callLogFields,
  MOVED_ON,
  type Request,
  remembering,
  type Turn,
} from './turn.ts'

/** Checks and runs a request's call. Whatever goes wrong becomes a reply. */
export async function answerRequest(request: Request, turn: AnswerTurn): Promise<Answered> {
  // A refusal is worded and checked by these two, as far as the request has come.
  let meant: CallRequest | undefined
  let { context } = turn
  try {
    if (request.act === 'take-back') return takeBack(request.person, context.asker)
    meant = await meantRequest(request, turn)
    if (meant.act === 'edit') return await openForm(meant.call, turn)
    const call = await checkedCall(meant, turn)
    context = { ...withFreshReach(context), isInWords: meant.isSentence === true }
    return await runCall({ ...meant, call }, context, turn)
  } catch (error) {
    return answerError(error, { ...turn, context }, meant)
  }
}

/** The same for a call that was read from plain words. Somebody else may have written a forward, so its write waits for a Yes. */
export async function answerCall(candidate: Candidate, turn: AnswerTurn): Promise<Answered> {
  const { asker, commands } = turn.context
  const mustAsk = asker.forwarded !== undefined && !findSubcommand(commands, candidate.call)?.asksIfForwarded
  const meant = mustAsk ? await confirmingWrite(candidate, turn.context) : candidate
  return answerRequest({ ...meant, act: 'call', isSentence: true }, turn)
}

/** Sends a reply that no single call has made, such as a confirmation from `writeFor`. It isn't shortened. */
export function answerReply(reply: Reply, turn: AnswerTurn, { writes = false } = {}): Promise<Answered> {
  return finishReply(reply, { act: 'call', call: homeCall('unsure') }, { ...turn, isWhole: true }, writes)
}

/**
 * Runs a write that was read from a message, such as saving "checkout was down 20 minutes", with the same checks and time limit as a
 * command. Resolves to its confirmation.
 */
export async function writeFor(
  text: string,
  write: (context: Context) => Promise<Reply>,
  turn: AnswerTurn,
): Promise<Reply> {
  if ('edited' in turn.input) throw editNotUsed()
  await checkWrite(turn)
  const subcommand = { changes: true, call: (_: unknown, context: Context) => write(context) } as const
  const context = withFreshReach(turn.context)
  const confirmation = await runWithTimeout(subcommand, homeCall('explain', { text }), context, turn.tell)
  return checkedReply(confirmation, {}, context)
}

function takeBack(sharer: string, asker: Asker): Answered {
  if (sharer !== asker.person) throw new Refusal('not-yours', 'Only the person who shared this can take it back.')
  const reply: Reply = { blocks: [], answer: { type: 'retracted' } }
  return { outcome: { to: 'place', act: 'retract', reply }, event: { outcome: 'retract' } }
}

async function openForm(call: Call, { input, context, buttons }: Turn): Promise<Answered> {
  const reply = await numbersForm(call, context, buttons)
  const event = { ...callLogFields(context.commands, call), outcome: reply.answer.type }
  return { outcome: privateOutcome(input, reply), event }
}

const ONLY_MEMBERS = 'That has figures from another channel, so only a member of this workspace can open it.'

/**
 * Cleans the request's call, and puts the one that it really means in its place. Throws a Refusal if it has figures from another
 * channel's SLO (it's borrowed), and the asker isn't a member.
 */
async function meantRequest(request: CallRequest, { context, buttons, meantBy }: Turn): Promise<CallRequest> {
  const isBorrowed = request.isBorrowed || (await borrows(request.usedSlo, context))
  if (isBorrowed && !(await isOfCompany(context.asker))) throw new Refusal('not-yours', ONLY_MEMBERS)
  // A guest may have joined by the time one of its buttons is pressed.
  if (isBorrowed) buttons.markBorrowed()
  return { ...request, isBorrowed, call: cleanCall(meantBy(request.call, context)) }
}

const editNotUsed = (): Refusal => new Refusal('edited', EDIT_NOT_USED)

/** The call with values such as "tomorrow" pinned. Throws a Refusal if it can't be made, or if a question has to be answered first. */
async function checkedCall(request: CallRequest, turn: Turn): Promise<Call> {
  const { input, context } = turn
  const subcommand = findSubcommand(context.commands, request.call)
  const canBeRepeated = subcommand?.timeless || isCalculation(context.commands, request.call)
  // The message was answered before its edit, so only a call that is safe to repeat runs again.
  if ('edited' in input && !canBeRepeated) throw editNotUsed()
  if (subcommand?.changes) await checkWrite(turn)
  if (request.ask) throw request.ask
  // The thread still has the values of the old text, so they'd count twice.
  if ('edited' in input && request.carried?.length) throw editNotUsed()
  // A platform's menu may be older or newer than this bot.
  if (!subcommand)
    throw new Refusal('unknown-command', "I can't do that yet, so I've changed nothing.", '/nines commands')

  if (request.isPress) await askIfStale(request.call, context)
  const pinned = await pinCall(request.call, context)
  // A button or a form is in front of the members already.
  if (!request.isPress && !('fill' in input)) await askMembers(request.call, context)
  return pinned
}

/** Throws a Refusal if the asker may only read, or if the store has failed during this turn. */
async function checkWrite({ context: { asker }, lookups }: Turn): Promise<void> {
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  // A write may look up the zone halfway through, so a failure has to show before it starts.
  await lookups.zones.get()
  if (lookups.failure) throw storeIsDown(lastingProblem(lookups.failure))
}

/**
 * Runs a checked call, and keeps its reply from guests if it has used other channels' data.
 * @param context is the call's own, and so tells how far the call has read
 */
async function runCall(request: CallRequest, context: Context, turn: AnswerTurn): Promise<Answered> {
  const { call, isBorrowed } = request
  const reply = await dispatch(call, context, turn.tell)
  const work = { call, isBorrowed, shorten: (whole: Reply) => fitReply(whole, request, turn) }
  // A sum has got its figures while its message was read.
  const readIn = isCalculation(context.commands, call) ? turn.context : context
  const checked = await checkedReply(reply, work, readIn)
  return finishReply(checked, request, turn, findSubcommand(context.commands, call)?.changes === true)
}

/** Shortens a reply, decides who sees it, asks for its review's card, and works out what the thread remembers. */
async function finishReply(reply: Reply, request: CallRequest, turn: AnswerTurn, writes: boolean): Promise<Answered> {
  const { context } = turn
  const fitted = { ...fitReply(reply, request, turn), keptFrom: reply.keptFrom }
  const addressed = await address(fitted, request, writes, turn)
  const isCard = reply.look === 'card' && addressed.to === 'place' && 'say' in turn.input
  // A change whose confirmation is private still outdates the cards that are posted, but it asks for no new one.
  const outcome: Outcome = { ...addressed, ...(writes && { writes }), ...(isCard && { isCard }) }
  const review = reply.thread?.review
  // The change is saved, so its confirmation has to go out even if this fails.
  if (review && (addressed.writes || isCard))
    await wantCard(review, context, { isAgain: isCard }).catch(turn.onStoreProblem)

  const forFollowUps = isPrivateLook(request, outcome, context) ? {} : turn.remember(request, reply, context)
  const changes = { ...MOVED_ON, ...request.next, ...forFollowUps, ...reply.thread }
  return {
    outcome,
    event: { ...callLogFields(context.commands, request.call), outcome: reply.answer.type },
    remembered: reply.remembered,
    awaits: reply.asksFor,
    changes: outcome.keptFrom ? withoutFigures(changes) : changes,
  }
}

/**
 * Whether somebody has pressed a button under a thread's calculation, and gets the reply alone. The thread doesn't remember that, so the
 * others go on from the same numbers.
 */
function isPrivateLook({ isPress }: CallRequest, { to }: Outcome, { asker, thread }: Context): boolean {
  return isPress === true && to === 'asker' && !asker.direct && thread.question !== undefined
}

/**
 * Notes which thread a review's card belongs in. Only a turn knows the platform's id of its thread, and a job posts the card.
 * With `isAgain`, a card that stands elsewhere or further up is posted again here.
 */
async function wantCard(review: string, { asker, store }: Context, { isAgain }: { isAgain: boolean }): Promise<void> {
  if (asker.cannotPost || asker.readOnly) return
  const viewer = viewerOf(asker)
  const card = {
    workspace: asker.workspace,
    place: viewer.place,
    id: review,
    room: roomOf(asker),
    thread: asker.conversation?.id ?? null,
    privateTo: privateTo(viewer),
  }
  const now = asker.now.epochMilliseconds
  const wanted = store().then(async (opened) => {
    await opened.use(cardQueue).want(card, now)
    if (isAgain) await opened.use(cardQueue).move(card, now)
  })
  await within(STORE_TIMEOUT_MS, wanted)
}

// What reading a message adds to its answer. "Checkout was down 20 minutes, can we deploy?" first saves the outage, and its reply
// is the verdict with that confirmation below.

/** The turn as a confirmation leaves its thread, for the answer that follows. */
export function afterConfirmation(turn: AnswerTurn, confirmation: Reply | undefined): AnswerTurn {
  const thread = { ...turn.context.thread, ...confirmation?.thread }
  return { ...turn, context: { ...turn.context, thread } }
}

/** Adds a confirmation for what was saved before a message was answered. The answer keeps its own Undo, if it has one. */
export async function withConfirmation(
  answered: Answered,
  confirmation: Reply | undefined,
  turn: AnswerTurn,
): Promise<Answered> {
  if (!confirmation || confirmation.answer.type === 'refusal') return remembering(confirmation?.thread, answered)
  const confirmed = await answerReply(confirmation, turn, { writes: true })
  const { outcome, changes } = answered
  const { reply } = outcome
  if (isSilent(reply)) return addingParts(confirmed, reply.parts ?? [])
  // People get one question at a time. The one about an outage comes first, unless a sum has only mentioned errors.
  const bothAsk = reply.answer.type === 'refusal' && hasQuestion(reply) && hasQuestion(confirmation)
  if (bothAsk) {
    const isSum = answered.event.command !== 'slo' && confirmation.blocks.length === 0
    return isSum ? remembering(confirmation.thread, answered) : confirmed
  }

  const joined: Answered = {
    ...answered,
    outcome: {
      ...outcome,
      reply: withParts(reply, ...partsOfReply(confirmation, 'change', 'first')),
      writes: true,
      to: confirmed.outcome.to === 'asker' ? 'asker' : outcome.to,
    },
    changes: { ...confirmed.changes, ...changes, undo: changes?.undo ?? confirmed.changes?.undo },
  }
  return keepingFrom(confirmed.outcome.keptFrom, joined, turn)
}

/** Adds parts that come from reading the message, such as a question on its figures. They may make the reply private. */
export async function withReadParts(answered: Answered, parts: readonly Part[], turn: Turn): Promise<Answered> {
  if (parts.length === 0) return answered
  // A reply that can't tell what a value corrects has asked about it already.
  if (answered.event.code === 'guess' && hasQuestion(answered.outcome.reply)) return answered
  const strangers = await keptFrom({ blocks: [], parts, answer: { type: 'quiet' } }, {}, turn.context)
  return keepingFrom(strangers, addingParts(answered, parts), turn)
}

function addingParts(answered: Answered, parts: readonly Part[]): Answered {
  const { outcome } = answered
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, ...parts) } }
}

/**
 * Makes a candidate's reply say how its message was read, as in "From earlier: 99.9%, 30 days."
 * @param begin adds what stands before the notes. By default that's the words that were ignored.
 */
export function withReadingNotes(
  candidate: Candidate,
  context: Context,
  begin = (reply: Reply): Reply => withParts(reply, ignoredCaveat(candidate.unread ?? [])),
): Candidate {
  const { carried = [], readings = [], windowNote, also, finish = (reply) => reply } = candidate
  function addNotes(reply: Reply): Reply {
    const howItWasRead = note(readings.join(' '))
    if (reply.answer.type === 'refusal') return withParts(reply, howItWasRead)
    return withParts(
      begin(reply),
      note(windowNote),
      carried.length > 0 && note(`From earlier: ${carried.join(', ')}.`),
      howItWasRead,
      also && question(also.question),
      also && ranked('answer', context.answerButton(also.label, also.call)),
    )
  }
  return { ...candidate, unread: [], finish: (reply) => finish(addNotes(reply)) }
}
