// Decides when the language model adds an answer in its own words to a message's calls, and which of their replies that answer replaces.

import { MODEL_FAILED } from '../../../assistant/model-words.ts'
import { type Call, partsOf, sloCall } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import { NOT_PERSONAL } from '../../../core/outcome.ts'
import { caveat, ranked, withParts } from '../../../core/parts.ts'
import { omitUndefined } from '../../../core/read/question.ts'
import { formOf, hasFile } from '../../../core/reply.ts'
import { asksYesOrNo } from '../../../sentences/yes-or-no/question.ts'
import { type Candidate, findCommand, findSubcommand, hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { mayReadBreakdown } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { isTeamThread, loadTalk, opensConversation } from '../../declarations/team-thread.ts'
import { writerOf } from '../../replies/writer.ts'
import { isForMemberAlone } from '../deliver/outsiders.ts'
import { addParts, type TurnResult } from '../turn/turn.ts'

/** The subcommands of /nines that only say that Nines doesn't know. */
const NO_ANSWER: readonly Call['form'][] = [
  'quiet',
  'unable',
  'unsure',
  'no-cause',
  'no-live',
  'no-money',
  'no-forecast',
  'no-team',
  'no-systems',
]
const isNoAnswer = ({ request }: TurnResult, { commands }: Context): boolean =>
  hasTrait(commands, request?.call, 'isGeneric') || NO_ANSWER.some((form) => form === request?.call.form)
/** The codes of refusals that nothing in the thread can resolve. */
const FINAL = ['not-yours', 'not-here', 'not-now', 'over-limit', 'edited']

export const isAsk = ({ request }: TurnResult, { commands }: Context): boolean =>
  hasTrait(commands, request?.call, 'asksModel')
/** A text without an outage, for which Nines has no words of its own. */
export const isUnwritten = ({ request, event }: TurnResult, { commands }: Context): boolean =>
  hasTrait(commands, request?.call, 'drafts') && event.code === 'not-known'
const isReport = ({ request, outcome }: TurnResult, { commands }: Context): boolean =>
  hasTrait(commands, request?.call, 'reportsPeriod') && hasFile(outcome.reply)
export const hasWords = ({ outcome }: TurnResult): boolean => 'words' in outcome.reply.answer
export const isRefused = ({ event }: TurnResult): boolean => event.code !== undefined

/** A question such as "how did the quarter go?", for which the translator's period was no good. */
const isFailedReport = (result: TurnResult, { commands }: Context): boolean =>
  isRefused(result) &&
  result.request?.message?.asks === true &&
  hasTrait(commands, result.request.call, 'reportsPeriod')

/** A breakdown only stands by itself if the model mustn't see it, since "500s or 503s?" asks for one part of it. */
const isForWriter = ({ outcome }: TurnResult, { model }: Context): boolean =>
  model !== undefined && mayReadBreakdown(outcome.reply, model)

/** Whether a reply only gives a figure or a fact. The model sees such a reply, so the model's answer can replace it. */
function onlyReads(result: TurnResult, context: Context): boolean {
  if (isForWriter(result, context) || isFailedReport(result, context)) return true
  const {
    request,
    outcome: { reply },
    awaits,
    event,
  } = result
  const subcommand = request && findSubcommand(context.commands, request.call)
  const isPersonal = reply.private && !NOT_PERSONAL.has(reply.answer.type)
  const isOffer = (awaits !== undefined || subcommand?.offers) && event.code === undefined
  const { part, as: format } = request?.call.raw ?? {}
  const isWords = !formOf(reply) && !hasFile(reply) && part !== 'card' && format === undefined
  return (
    isWords &&
    subcommand !== undefined &&
    !subcommand.changes &&
    !subcommand.waits &&
    !isPersonal &&
    !isOffer &&
    event.outcome !== 'bug'
  )
}

/** A calculation that has used all of the message's numbers, and whose figure is all that was asked for. */
function isPlainSum(answered: TurnResult, { commands }: Context): boolean {
  const { call, message, unread = [] } = answered.request ?? {}
  if (!call || !message || !isCalculation(commands, call)) return false
  return !isRefused(answered) && unread.length === 0 && !asksYesOrNo(message)
}

const hasOverheard = async (context: Context): Promise<boolean> =>
  context.asker.repliedTo !== undefined || (await loadTalk(context)).length > 0

/** Whether a call asks for a figure, a verdict, a list, a term or a summary, as opposed to help, the quiz or a fixed reply. */
export function asksForWords(call: Call, { commands }: Context): boolean {
  const { changes, waits, offers, hidden } = findSubcommand(commands, call) ?? { hidden: 'fixed' }
  return !findCommand(commands, call.command)?.isAside && !changes && !waits && !offers && hidden !== 'fixed'
}

/**
 * Whether the model should answer in its own words. It words all that only reads, also what waits for a question back, since whoever
 * chose the calls hasn't seen the thread.
 */
async function needsWords(
  made: readonly TurnResult[],
  undone: readonly Candidate[],
  context: Context,
): Promise<boolean> {
  const last = made.at(-1) as TurnResult
  const { message, translation } = last.request ?? {}
  const canModelAnswer = message && translation && writerOf(context)
  const hasDraft = made.some(({ request }) => hasTrait(context.commands, request?.call, 'drafts'))
  if (!canModelAnswer || hasDraft || FINAL.includes(last.event.code ?? '')) return false
  if (made.length + undone.length === 1 && isPlainSum(last, context) && (await opensConversation(context))) return false
  // The model only gets what every reader may see, so its words would replace a figure that it doesn't know.
  if (await isForMemberAlone(last, context)) return false
  const reads = made.filter((each) => onlyReads(each, context))
  // A Yes may carry the calls that depend on it.
  const asking = made.filter((each) => reads.includes(each) || each.event.code === 'confirm')
  const calls = [...asking.flatMap(({ request }) => request ?? []), ...undone].flatMap(({ call }) => partsOf(call))
  if (calls.some((call) => asksForWords(call, context)) || reads.some((each) => isForWriter(each, context))) return true
  if (isFailedReport(last, context)) return true
  if (last.event.code === 'confirm') return false
  if (isRefused(last)) return hasOverheard(context)
  return message.asks && reads.some((each) => isNoAnswer(each, context))
}

const proposedCalls = ({ awaits }: TurnResult): readonly Call[] =>
  awaits?.kind === 'confirm' ? partsOf(awaits.call) : []

/** Whether a call changes or drafts something that no proposed call stands in for. */
function isLeftOut(call: Call, proposed: readonly Call[], { commands }: Context): boolean {
  const { changes, waits } = findSubcommand(commands, call) ?? {}
  const isAlike = (other: Call): boolean =>
    other.form === call.form || [other, call].every((each) => hasTrait(commands, each, 'setsTimes'))
  return !hasTrait(commands, call, 'asksModel') && (changes === true || waits === true) && !proposed.some(isAlike)
}

const quotesNothing = ({ answer }: Reply): boolean =>
  'lines' in answer && Array.isArray(answer.lines) && answer.lines.length === 0

/** If the model has failed, a figure is still the answer, and the failure only its caveat. */
function withoutWords(made: readonly TurnResult[], context: Context): readonly TurnResult[] {
  const failed = made.find(
    (each) =>
      isUnwritten(each, context) || (isAsk(each, context) && (isRefused(each) || quotesNothing(each.outcome.reply))),
  )
  const figure = made.findLast((each) => isReport(each, context) || (onlyReads(each, context) && !isRefused(each)))
  if (!failed || !figure || !context.model?.failure()) return made
  const notice = caveat(MODEL_FAILED)
  return made.filter((each) => each !== failed).map((each) => (each === figure ? addParts(each, notice) : each))
}

/**
 * Adds the model's answer in its own words, if one is needed. Returns the replies to show, and the calls that neither
 * those replies nor the model's answer have dealt with.
 * @param made the replies to the message's calls so far, with a question back last
 * @param undone the message's calls that weren't made
 * @param context has the thread as the calls so far have left it
 */
export async function withWords(
  made: readonly TurnResult[],
  undone: readonly Candidate[],
  context: Context,
  make: (candidate: Candidate) => Promise<TurnResult>,
): Promise<{ readonly shown: readonly TurnResult[]; readonly notMade: readonly Candidate[] }> {
  const { message } = made.at(-1)?.request ?? {}
  const wanted = { call: sloCall('ask', { question: message?.text }) }
  const asked =
    made.find((each) => isAsk(each, context)) ??
    made.find(hasWords) ??
    ((await needsWords(made, undone, context)) ? await make(wanted) : undefined)
  if (!asked || !hasWords(asked)) return { shown: withoutWords(made, context), notMade: undone }

  const proposed = proposedCalls(asked)
  const others = made.filter((each) => each !== asked)
  const isReplaced = (each: TurnResult): boolean =>
    onlyReads(each, context) || isReport(each, context) || (isRefused(each) && proposed.length > 0)
  const {
    read = [],
    done = [],
    open = [],
    dropped = [],
  } = Object.groupBy(others, (each) => {
    if (isReplaced(each)) return isRefused(each) ? 'dropped' : 'read'
    return isRefused(each) ? 'open' : 'done'
  })
  // A script still gets the figures of the call that the words rest on, and a follow-up still has its what-if.
  const { reply } = asked.outcome
  const { words, documents, doubts } = reply.answer
  const hasFigures = (each: TurnResult): boolean =>
    !isNoAnswer(each, context) && each.outcome.reply.answer.type !== 'review-offer'
  const own = read.findLast(hasFigures)
  // Only in a team's thread does a lookup know more than the message's own call.
  const keepsOwn = own && !isRefused(own) && !made.includes(asked) && !(await isTeamThread(context))
  const figures = (keepsOwn ? undefined : asked.whole?.lookedUp) ?? (own ?? done.at(-1))?.outcome.reply.answer
  const allDoubts = figures?.doubts ? [...figures.doubts, ...(doubts ?? [])] : doubts
  const fields = 'draft' in reply.answer ? reply.answer : (figures ?? reply.answer)
  const report = read.find((each) => isReport(each, context))?.request?.call
  const answer = { ...fields, ...omitUndefined({ words, documents, doubts: allDoubts }) }
  const answered: TurnResult = {
    ...asked,
    outcome: {
      ...asked.outcome,
      reply: withParts({ ...reply, answer }, ranked('first', report && context.button('Show the report', report))),
    },
    changes: Object.assign({}, ...read.map(({ changes }) => changes), asked.changes),
  }
  const later = done.filter((each) => made.includes(asked) && made.indexOf(each) > made.indexOf(asked))
  const notMade = [...dropped.flatMap(({ request }) => request ?? []), ...undone]
  return {
    shown: [...done.filter((each) => !later.includes(each)), answered, ...later, ...open],
    notMade: notMade.filter(({ call }) => isLeftOut(call, proposed, context)),
  }
}
