// Checks one request, makes its call, and works out what that changes in the thread.

import { type Call, isDeclined } from '../../../core/call.ts'
import { caveat } from '../../../core/parts.ts'
import { Refusal, storeIsDown, unlessBug } from '../../../core/refusal.ts'
import { cleanCall } from '../../../core/run/calls.ts'
import { takeBack } from '../../../core/run/delivery.ts'
import { pinCall } from '../../../core/run/dispatch.ts'
import { TimeoutError } from '../../../runtime/timeout.ts'
import { askAwaited } from '../../../sentences/readers/ask-back.ts'
import { isStoreDown, lastingProblem } from '../../../store/errors.ts'
import { findCommand, findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Thread } from '../../declarations/thread.ts'
import { namingChannel } from '../../replies/channel-name.ts'
import { refuse } from '../layout/refuse.ts'
import { withDetails } from '../thread/ask-back.ts'
import { threadChanges } from '../thread/changes.ts'
import { contextForCall, withoutProposed, withPendingChange } from '../thread/proposals.ts'
import type { Request } from '../turn/request.ts'
import { addParts, type CallRequest, type Turn, type TurnResult } from '../turn/turn.ts'
import { openNumbers, runCall } from './call.ts'
import { NOT_STORED, withAskedBackSaved } from './told-outages.ts'
import { keptOutages, stayingWithReview } from './unlogged-review.ts'
import { guardWrite } from './write-guard.ts'

/** What came of reading an input: a request, or an error with as much of the request as was known by then. */
export type Reading = {
  /** The context as if the changes that wait for a yes were confirmed. It's the turn's own if there are none. */
  readonly contextIfConfirmed: Context
} & (
  | { readonly error: unknown; readonly request: Request | undefined }
  | {
      readonly request: Request
      readonly hearing?: Turn['hearing']
      /** The call's values come from people's talk, so none of them may be stored. */
      readonly isFromTalk?: boolean
      readonly pressed?: TurnResult['pressed']
    }
)

/** Makes one call, unless something has to be asked first. Anything that is thrown becomes a reply. */
export async function runRequest(reading: Reading, turn: Turn): Promise<TurnResult> {
  const known = 'hearing' in reading && reading.hearing?.known
  if (!known) return runReading(reading, turn)
  const context = { ...turn.context, thread: { ...turn.context.thread, ...known } }
  const contextIfConfirmed = reading.contextIfConfirmed === turn.context ? context : reading.contextIfConfirmed
  const answered = await runReading({ ...reading, contextIfConfirmed }, { ...turn, context })
  return { ...answered, changes: { ...known, ...answered.changes } }
}

async function runReading(reading: Reading, turn: Turn): Promise<TurnResult> {
  const { context } = turn
  const { contextIfConfirmed } = reading
  const withToldOutage = async (result: TurnResult): Promise<TurnResult> =>
    withAskedBackSaved(await withPendingChange(result, contextIfConfirmed), context)
  let changes: Thread = {}
  try {
    if ('error' in reading) throw reading.error
    const { request, hearing, isFromTalk, pressed } = reading
    if (request.act === 'take-back')
      return { outcome: takeBack(request.person, context.asker), event: { outcome: 'retract' } }
    if (request.act === 'edit') return await openNumbers(cleanCall(request.call), turn)
    const pinned = await pinCall(request, context)
    await checkAccess(request, turn)

    // The thread remembers the request's numbers even if the call is refused, so that a follow-up can complete them.
    const call = pinned instanceof Refusal ? request.call : pinned
    const callContext = contextForCall(request, turn, contextIfConfirmed)
    const remembered = context.asker.conversation && !isFromTalk ? threadChanges({ ...request, call }, callContext) : {}
    changes = withoutProposed(remembered, context.thread, callContext.thread)
    if (pinned instanceof Refusal) throw pinned
    if (!isFromTalk) await throwQuestionBack(request, pinned, changes, turn)

    const copy = callContext === context ? undefined : { ...callContext.thread, ...remembered }
    const answered = await makeCall(request, pinned, changes, { ...turn, hearing, copy })
    return { ...(await withToldOutage(answered)), ...(pressed && { pressed }) }
  } catch (thrown) {
    return withToldOutage(await replyToError(thrown, reading.request, changes, turn))
  }
}

/** Throws a Refusal if the asker may not write, or if the call needs something that the store couldn't give. */
export async function checkAccess({ call, message, ask }: CallRequest, { context, lookups }: Turn): Promise<void> {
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
async function throwQuestionBack(
  request: CallRequest,
  pinned: Call,
  changes: Thread,
  { input, context }: Turn,
): Promise<void> {
  const { act, call, message, ask, wasHeld } = request
  if (message && !request.isAnswer)
    await findCommand(context.commands, call.command)?.checkMeant?.(call, message.text, context)
  if (ask) {
    // A plain Yes carries the pinned call, so that "yesterday" still means the same day when it's pressed.
    const isPlainYes = ask.code === 'confirm' && !ask.choices[1]
    const choices = ask.choices.map((each) => ({ ...each, call: pinned }))
    throw isPlainYes ? ask.offering(choices, ask.understood) : ask
  }
  // A write that was read from a sentence may be drastic enough to need a yes.
  if (message || wasHeld) await guardWrite({ ...request, call: pinned }, context)
  const question = act === 'answer' && 'press' in input ? changes.question : request.next?.question
  if (question) askAwaited(question, call, context.asker.conversation !== undefined)
}

/**
 * Runs a request's call once it has passed its checks, and records the reply for the turn's later calls.
 * @param pinned the call, with values such as "yesterday" resolved
 * @param changes what the request changes in the thread before its call is made
 */
async function makeCall(request: CallRequest, pinned: Call, changes: Thread, turn: Turn): Promise<TurnResult> {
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
): Promise<TurnResult> {
  const isDown = isStoreDown(thrown) || thrown instanceof TimeoutError
  if (isDown) turn.onStoreProblem(thrown as Error)
  const error = isDown ? storeIsDown(lastingProblem(thrown)) : await namingChannel(thrown, turn.context)
  const read = request?.act === 'take-back' ? undefined : request
  // A sum that lacks its target has still told its outage.
  const kept = read && !isDown ? await keptOutages(changes, read.call, turn.context).catch(unlessBug) : {}
  const refused = await refuse(afterEarlierChanges(error, isDown, turn), request, { ...changes, ...kept }, turn)
  if (read) turn.progress?.results.push({ call: read.call, reply: refused.outcome.reply })
  return {
    ...addParts(refused, caveat(!kept && NOT_STORED)),
    awaits: read && withDetails(refused.awaits, read),
    request: read,
  }
}

/**
 * Rewords a store failure to ask only for the rest of the message, if its first changes are already stored. Sending the
 * whole message again would make those changes twice.
 */
function afterEarlierChanges(error: unknown, isDown: boolean, { progress, context }: Turn): unknown {
  const isOutage = isDown || (error instanceof Refusal && error.message === storeIsDown().message)
  const hasStored = progress?.results.some(
    ({ call, reply }) => findSubcommand(context.commands, call)?.changes && reply.answer.type !== 'refusal',
  )
  const message =
    "That much is stored, so don't send it again. Then my database failed. Send only the rest in a minute."
  return isOutage && hasStored ? new Refusal('not-now', message) : error
}
