// Reads an input, makes its call, and works out what that changes in the thread.

import { type Call, isDeclined } from '../declarations/call.ts'
import { findSubcommand } from '../declarations/command.ts'
import type { Context } from '../declarations/context.ts'
import { Refusal, storeIsDown } from '../declarations/refusal.ts'
import type { Thread } from '../declarations/thread.ts'
import { TimeoutError } from '../runtime/timeout.ts'
import { isStoreDown, lastingProblem } from '../store/errors.ts'
import { refuse } from './layout/refuse.ts'
import { hashMeaning, readEdited } from './read/edits.ts'
import { checkFiles } from './read/files.ts'
import { checkLength, readInput } from './read/input.ts'
import { readMentioning } from './read/mentions.ts'
import { type HeardRequest, leaveToModel, readOverheard } from './read/overheard.ts'
import { openNumbers, runCall, takeBack } from './run/call.ts'
import { pinnedIfAsked } from './run/dispatch.ts'
import { checkNotRetried } from './run/model-failure.ts'
import { unpackCalls } from './run/several-calls.ts'
import { askIfStale } from './run/stale-buttons.ts'
import { keptOutages, stayingWithReview } from './run/unlogged-review.ts'
import { guardWrite } from './run/write-guard.ts'
import { askAwaited, withDetails } from './thread/ask-back.ts'
import { threadChanges } from './thread/changes.ts'
import { isTyped, knownTo, loadCopy, readKnowing, withoutProposed, withProposal } from './thread/proposals.ts'
import { cleanCall } from './turn/calls.ts'
import type { Request } from './turn/input.ts'
import { type CallRequest, type Turn, type TurnResult, unlessBug } from './turn/turn.ts'

interface Parts {
  readonly prefix: string
  onStoreProblem(error: Error): void
}

/**
 * Swaps a call for the one that it means in plain words. With a language model, "write the postmortem" means a draft,
 * whether the model or the built-in reader read the words.
 */
function asMeantInWords(request: CallRequest, context: Context): CallRequest {
  const { call, message, ask } = request
  const meant = message && !ask && findSubcommand(context.commands, call)?.inWords?.(call.raw, context)
  return meant ? { ...request, call: meant } : request
}

/**
 * Rewords a store failure to ask only for the rest of the message, if its first changes are already stored. Sending the
 * whole message again would make those changes twice.
 */
function afterEarlierChanges(error: unknown, { progress, context }: Turn): unknown {
  const isOutage = error instanceof Refusal && error.message === storeIsDown().message
  const hasStored = progress?.results.some(
    ({ call, reply }) => findSubcommand(context.commands, call)?.changes && reply.answer.type !== 'refusal',
  )
  const message =
    "That much is stored, so don't send it again. Then my database failed. Send only the rest in a minute."
  return isOutage && hasStored ? new Refusal('not-now', message) : error
}

/** Reads a turn's input into a request. Throws a Refusal for input that can't be read. */
async function readRequest({ input, lookups }: Turn, context: Context, prefix: string): Promise<Request> {
  const read = (inContext: Context) =>
    readMentioning(input, context.commands, (each) => readInput(each, inContext, lookups, prefix))
  return 'edited' in input ? readEdited(input, context, read) : read(context)
}

/** Lets the thread's talk decide what a request means. A typed command gets the record, and a proposal outranks what was only heard. */
async function withOverheard(request: CallRequest, turn: Turn, copy: Context, reread?: string): Promise<HeardRequest> {
  const { input, context, lookups } = turn
  if (lookups.failure || isTyped(request, turn) || request.act === 'edit' || request.act === 'share') return { request }
  const forModel = await leaveToModel(asMeantInWords(request, context), context)
  if (forModel || copy !== context) return forModel ?? { request }
  const read =
    reread === undefined || request.translation ? undefined : (each: Context) => readRequest(turn, each, reread)
  return readOverheard(request, 'press' in input || 'fill' in input, context, read)
}

/** Throws a Refusal if the asker may not write, or if the call needs something that the store couldn't give. */
async function checkAccess({ call, message, ask }: CallRequest, { context, lookups }: Turn): Promise<void> {
  const { asker, commands } = context
  const writes = findSubcommand(commands, call)?.changes
  // This check comes before any question back, which would be of no use to somebody who may not write.
  if (writes && asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
  // A write may look up the zone halfway through, so a failure has to show before it starts.
  if (writes) await lookups.zones.get()
  // The reader may only be silent or unsure because it couldn't see the thread.
  const mayLackThread = asker.conversation && message && (ask || isDeclined(call))
  if (lookups.failure && (writes || mayLackThread)) throw storeIsDown(lastingProblem(lookups.failure))
}

/** Throws the question that has to be answered before the call is made, if there is one. */
async function askFirst(request: CallRequest, pinned: Call, changes: Thread, { input, context }: Turn): Promise<void> {
  const { act, call, message, ask, wasHeld } = request
  if (ask) {
    const isPlainYes = ask.code === 'confirm' && !ask.choices[1]
    const choices = ask.choices.map((each) => ({ ...each, call: pinned }))
    throw isPlainYes ? ask.offering(choices, ask.understood) : ask
  }
  if (message || wasHeld) await guardWrite({ ...request, call: pinned }, context)
  const question = act === 'answer' && 'press' in input ? changes.question : request.next?.question
  if (question) askAwaited(question, call, context.asker.conversation !== undefined)
}

/**
 * Makes a request's call, and records the result in the turn's progress.
 * @param changes what the request changes in the thread before its call is made
 */
async function makeCall(request: CallRequest, pinned: Call, changes: Thread, turn: Turn) {
  const { context, progress } = turn
  const after = context.asker.conversation ? { ...context, thread: { ...context.thread, ...changes } } : context
  if (findSubcommand(context.commands, pinned)?.waits) await progress?.beforeWaiting(after.thread)
  const answered = await stayingWithReview(pinned, { ...turn, context: after }, (each) =>
    runCall({ ...request, call: pinned, next: changes }, each, context.thread),
  )
  progress?.results.push({ call: pinned, reply: answered.whole ?? answered.outcome.reply })
  const awaits = withDetails(answered.awaits, request)
  return { ...answered, awaits, request, changes: { ...changes, ...answered.changes } }
}

/** The reply to anything that was thrown: a refusal, a failure of the store, or a bug. */
async function replyToError(
  thrown: unknown,
  request: Request | undefined,
  changes: Thread,
  turn: Turn,
  { onStoreProblem }: Parts,
): Promise<TurnResult> {
  const isDown = isStoreDown(thrown) || thrown instanceof TimeoutError
  if (isDown) onStoreProblem(thrown as Error)
  const error = isDown ? storeIsDown(lastingProblem(thrown)) : thrown
  const read = request?.act === 'take-back' ? undefined : request
  // A sum that lacks its target has still told its outage.
  const kept = read && !isDown ? await keptOutages(changes, read.call, turn.context).catch(unlessBug) : undefined
  const refused = await refuse(afterEarlierChanges(error, turn), request, { ...changes, ...kept }, turn)
  if (read) turn.progress?.results.push({ call: read.call, reply: refused.outcome.reply })
  return { ...refused, awaits: read && withDetails(refused.awaits, read), request: read }
}

/**
 * Reads an input, checks it and makes one call. Anything that is thrown becomes a reply.
 * @param given what the input asks for, if that has been read already
 */
export async function exchange(turn: Turn, parts: Parts, isAfterPaste: boolean, given?: Request): Promise<TurnResult> {
  const { input, context, progress } = turn
  let request = given
  let changes: Thread = {}
  let copy = context
  try {
    checkFiles(input)
    checkLength(input)
    checkNotRetried(input, context.thread)
    copy = await loadCopy(turn)
    request = await readKnowing(turn, copy, given, (each) => readRequest(turn, each, parts.prefix))
    if (request.act === 'take-back') return takeBack(request.person, context.asker)
    if ('say' in input && progress) progress.meaning ??= hashMeaning(input.say, request)
    const pressed = request.call
    const isPress = 'press' in input && !given && request.act !== 'edit'
    if (isPress) {
      await checkAccess(request, turn)
      await askIfStale(request, context)
    }
    const { hearing, isOfCopy, ...heard } = await withOverheard(
      unpackCalls(request),
      turn,
      copy,
      given ? undefined : parts.prefix,
    )
    request = asMeantInWords(heard.request, context)
    // What came with the same message isn't "from earlier".
    if (isAfterPaste) request = { ...request, carried: [] }
    if (request.act === 'edit') return await openNumbers(cleanCall(request.call), turn)
    const pinned = await pinnedIfAsked(request, context)
    await checkAccess(request, turn)
    const call = pinned instanceof Refusal ? request.call : pinned
    const known = knownTo(request, turn, copy)
    const ofKnown = context.asker.conversation && !isOfCopy ? threadChanges({ ...request, call }, known) : {}
    changes = withoutProposed(ofKnown, context.thread, known.thread)
    if (pinned instanceof Refusal) throw pinned
    if (!isOfCopy) await askFirst(request, pinned, changes, turn)
    const knowing =
      known === context ? { ...turn, hearing } : { ...turn, hearing, copy: { ...known.thread, ...ofKnown } }
    const answered = await makeCall(request, pinned, changes, knowing)
    return { ...(await withProposal(answered, copy)), ...(!given && { pressed }) }
  } catch (thrown) {
    return withProposal(await replyToError(thrown, request, changes, turn, parts), copy)
  }
}
