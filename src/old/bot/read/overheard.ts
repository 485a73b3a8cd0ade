// Reads a request again in the light of what people wrote to each other in its thread, if it may be about their incident.

import { type Call, isDeclined, sloCall } from '../../../core/call.ts'
import { isAtTopLevel } from '../../../core/platform/history.ts'
import type { Message } from '../../../core/read/message.ts'
import { compact } from '../../../core/reply.ts'
import { saysYes } from '../../../sentences/yes-or-no/question.ts'
import { findSubcommand, type Hearing, hasTrait, type Overhearing } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { asksAboutIncident } from '../../english/overheard/question.ts'
import type { Request } from '../turn/request.ts'
import type { CallRequest } from '../turn/turn.ts'

export interface HeardRequest {
  readonly request: CallRequest
  readonly hearing?: Hearing | undefined
  /** Its call is answered from the thread, so none of its values may be stored. */
  readonly isFromTalk?: boolean
}

/** In words. "and at 99.99?" goes on from the last answer, but "how much downtime does 99.99 allow?" doesn't. */
const LONGEST_FOLLOW_UP = 5

/** Terms, sums that stand by themselves, and incidents that are named by their number don't need the thread. */
function mayNeedThread(call: Call, message: Message, overhearing: Overhearing, context: Context): boolean {
  const { thread, library } = context
  const isOwnSum = message.report.outages[0] && message.targets[0] && message.mood !== 'hypothetical'
  if (
    isOwnSum ||
    hasTrait(context.commands, call, 'readsTranscript') ||
    Number.parseInt(call.raw.incident ?? '', 10) > 0
  )
    return false
  const isSum = !isDeclined(call) && call.command !== 'slo' && message.targets[0] !== undefined
  const isWholeSum = isSum && message.text.split(' ').length > LONGEST_FOLLOW_UP
  const hasValue = thread.wasHeard ? message.values[0] : message.values.find(({ kind }) => kind === 'time')
  const mayFollowUp =
    (hasValue && !isWholeSum) || (thread.wasHeard && (call.command === 'slo' || isDeclined(call) || saysYes(message)))
  // Without its thread, a question about the incident may well seem to be about nothing that Nines knows.
  const isOpen = isDeclined(call) || (call.command === 'concept' && library.namesIn(message.text).length === 0)
  return (
    overhearing.concerns(call, context) ||
    mayFollowUp ||
    (isOpen && (message.asks || message.mood === 'order')) ||
    asksAboutIncident(message)
  )
}

/** A value that somebody tells after an answer from the thread gets that answer again. */
function withNewFigure(request: CallRequest, { thread: { subject }, commands }: Context): CallRequest {
  const what = (subject?.slo ?? subject?.target) ? 'cost' : 'length'
  const following = request.following?.filter(({ ask }) => !ask) ?? []
  const hasAnswer = following.some(({ call }) => hasTrait(commands, call, 'measuresOutage'))
  return { ...request, following: hasAnswer ? following : [...following, { call: sloCall('measure', { what }) }] }
}

const overhearingOf = ({ commands }: Context): Overhearing | undefined =>
  commands.find((command) => command.overhearing)?.overhearing

/** Defined if the request is for a language model's own words, or if that has read the thread for it. */
export async function leaveToModel(
  request: CallRequest,
  isPressed: boolean,
  context: Context,
): Promise<HeardRequest | undefined> {
  const { call, ask } = request
  // A question back may only be there because whoever chose the call hasn't seen the thread.
  const mayHear = context.model && !(ask && hasTrait(context.commands, call, 'asksModel'))
  const hearing = mayHear && (await overhearingOf(context)?.hearForModel(call, isPressed, context))
  if (!hearing) return undefined
  const meant = hearing.meant(call)
  if (!meant || findSubcommand(context.commands, meant)?.waits)
    return { request: { ...request, call: meant ?? call }, hearing }
  const { next, carried, ask: _, ...rest } = request
  return { request: { ...rest, call: meant }, hearing, isFromTalk: true }
}

const mayHaveTalk = ({ asker, overhears }: Context): boolean =>
  asker.recent !== undefined || (overhears && isAtTopLevel(asker))

/** Without a review, "what did this cost?" is taken for a question about money, so that's read again too. */
const standsAsItIs = (call: Call, { isLastResort }: Hearing): boolean =>
  isLastResort === true && !isDeclined(call) && call.form !== 'no-money'

/**
 * The message as it reads with the thread's talk, and then as it reads alone. A bare yes after "Was it down from…?" is first tried as
 * "log it", which asks before it writes.
 */
function readingsToTry(
  request: CallRequest,
  reread: Request | undefined,
  { thread, commands }: Context,
): CallRequest[] {
  if (!reread || !('call' in reread)) return [request]
  const answersDoubt = findSubcommand(commands, reread.call)?.changes
  const confirms = thread.wasHeard && !answersDoubt && request.message && saysYes(request.message)
  return compact([confirms && { ...request, call: sloCall('log') }, reread, request])
}

/**
 * Reads the thread's talk if the request may depend on it, and returns the call that the request means with that.
 * @param isPressed a button or a form made the request
 * @param read reads the message in another context. Missing if it has been read for good, as a language model's is.
 */
export async function readOverheard(
  request: CallRequest,
  isPressed: boolean,
  context: Context,
  read?: (context: Context) => Promise<Request>,
): Promise<HeardRequest> {
  const { call, message, isAnswer } = request
  const overhearing = overhearingOf(context)
  if (!overhearing || !mayHaveTalk(context)) return { request }
  const mayReread = read && message && !isAnswer
  // The button of a typed command's answer stays with the ledger, as that answer did.
  const isMeant = !isPressed || context.thread.wasHeard || overhearing.isOfIncident(call, context)
  const isNeeded = mayReread
    ? mayNeedThread(call, message, overhearing, context)
    : isMeant && overhearing.concerns(call, context)
  const hearing = isNeeded ? await overhearing.hear(context, isPressed) : undefined
  if (!hearing || standsAsItIs(call, hearing)) return { request, hearing }
  // The ledger's question about a period would lose that period if it were read as one on the incident.
  const isOfPeriod =
    message?.period &&
    call.command === 'slo' &&
    !overhearing.isOfIncident(call, context) &&
    !hasTrait(context.commands, call, 'supposesOutage')
  const reread = mayReread && !isOfPeriod && hearing.context !== context ? await read(hearing.context) : undefined
  for (const each of readingsToTry(request, reread, context)) {
    const meant = hearing.meant(each.call)
    if (!meant) continue
    if (hasTrait(context.commands, meant, 'setsFacts'))
      return { request: withNewFigure({ ...each, call: meant }, hearing.context) }
    const { next, ask, carried, ...rest } = each
    // "What did that cost checkout?" says which service was down, but "what has search got left?" doesn't.
    const isOpen = overhearing.isOfIncident(meant, context) && !hearing.context.thread.subject?.slo
    const named = isOpen && (meant.raw.name ?? message?.names[0])
    const onSlo = named && (await overhearing.hear(context, isPressed, named))
    return { request: { ...rest, call: meant }, hearing: onSlo || hearing, isFromTalk: true }
  }
  return { request, hearing }
}
