// Reads an input, makes its call, and works out what that changes in the thread.

import { isDeclined } from '../../../declarations/call.ts'
import { findForm } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal, storeIsDown } from '../../../declarations/refusal.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { TimeoutError } from '../../../runtime/timeout.ts'
import { isStoreDown, lastingProblem } from '../../../store/errors.ts'
import { askAwaited, withDetails } from '../../thread/ask-back.ts'
import { changesOf } from '../../thread/changes.ts'
import { meaningOf, readEdited } from '../read/edits.ts'
import { checkFiles } from '../read/files.ts'
import { checkLength, type Request, readInput } from '../read/input.ts'
import { readMentioning } from '../read/mentions.ts'
import { refuse } from '../reply/refuse.ts'
import { cleanCall, pinnedIfAsked } from './dispatch.ts'
import type { ReplyCache } from './reply-cache.ts'
import { unpacked } from './several-calls.ts'
import { type Answered, type CallRequest, openNumbers, type Turn, takeBack } from './turn.ts'
import { guardWrite } from './write-guard.ts'

interface Parts {
  readonly prefix: string
  readonly replies: ReplyCache
  onStoreProblem(error: Error): void
}

/** With a language model, "write the postmortem" means its draft, whoever has read the words. */
function asMeantInWords(request: CallRequest, context: Context): CallRequest {
  const { call, message, ask } = request
  const meant = message && !ask && findForm(context.commands, call)?.inWords?.(call.raw, context)
  return meant ? { ...request, call: meant } : request
}

/** After the message's first changes were stored, "try this again" would have those made twice. */
function afterEarlierChanges(error: unknown, { progress, context }: Turn): unknown {
  const isOutage = error instanceof Refusal && error.message === storeIsDown().message
  const hasStored = progress?.results.some(
    ({ call, reply }) => findForm(context.commands, call)?.changes && reply.answer.type !== 'refusal',
  )
  const message =
    "That much is stored, so don't send it again. Then my database failed. Send only the rest in a minute."
  return isOutage && hasStored ? new Refusal('not-now', message) : error
}

/** @param given what the input asks for, if that has been read already */
export async function exchange(
  turn: Turn,
  { prefix, replies, onStoreProblem }: Parts,
  isAfterPaste: boolean,
  given?: Request,
): Promise<Answered> {
  const { input, context, lookups } = turn
  const { asker, thread, commands } = context
  let request = given
  let changes: Thread = {}
  try {
    checkFiles(input)
    checkLength(input)
    const read = (own: Context) => readMentioning(input, commands, (each) => readInput(each, own, lookups, prefix))
    request ??= await ('edited' in input ? readEdited(input, context, read) : read(context))
    if (request.act === 'take-back') return takeBack(request.person, asker)
    if ('say' in input && turn.progress) turn.progress.meaning ??= meaningOf(input.say, request)
    const pressed = request.call
    request = asMeantInWords(unpacked(request), context)
    // What came with the same message isn't "from earlier".
    if (isAfterPaste) request = { ...request, carried: [] }
    const { act, call, message, ask } = request
    if (act === 'edit') return await openNumbers(cleanCall(call), turn)
    const pinned = await pinnedIfAsked(request, context)
    const writes = findForm(commands, call)?.changes
    // Before any question back, which would be of no use to them.
    if (writes && asker.readOnly) throw new Refusal('not-yours', asker.readOnly)
    // A write may look up the zone halfway through.
    if (writes) await lookups.zones.get()
    // Silence or a question back may only be for want of the thread.
    if (lookups.failure && (writes || (asker.conversation && message && (ask || isDeclined(call)))))
      throw storeIsDown(lastingProblem(lookups.failure))
    if (asker.conversation)
      changes = changesOf({ ...request, call: pinned instanceof Refusal ? call : pinned }, context, message)
    if (pinned instanceof Refusal) throw pinned
    if (ask)
      throw ask.code === 'confirm' && !ask.choices[1]
        ? ask.offering(
            ask.choices.map((each) => ({ ...each, call: pinned })),
            ask.understood,
          )
        : ask
    if (message || request.wasHeld) await guardWrite({ ...request, call: pinned }, context)
    const question = act === 'answer' && 'press' in input ? changes.question : request.next?.question
    if (question) askAwaited(question, call, asker.conversation !== undefined)
    const after = asker.conversation ? { ...context, thread: { ...thread, ...changes } } : context
    if (findForm(commands, pinned)?.waits) await turn.progress?.beforeWaiting(after.thread)
    const answered = await replies.run({ ...request, call: pinned, next: changes }, { ...turn, context: after })
    turn.progress?.results.push({ call: pinned, reply: answered.whole ?? answered.outcome.reply })
    const awaits = withDetails(answered.awaits, request)
    return { ...answered, awaits, request, ...(!given && { pressed }), changes: { ...changes, ...answered.changes } }
  } catch (thrown) {
    const isDown = isStoreDown(thrown) || thrown instanceof TimeoutError
    if (isDown) onStoreProblem(thrown as Error)
    const error = isDown ? storeIsDown(lastingProblem(thrown)) : thrown
    const refused = await refuse(afterEarlierChanges(error, turn), request, changes, turn)
    const read = request?.act === 'take-back' ? undefined : request
    if (read) turn.progress?.results.push({ call: read.call, reply: refused.outcome.reply })
    return { ...refused, awaits: read && withDetails(refused.awaits, read), request: read }
  }
}
