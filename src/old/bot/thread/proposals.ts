// Counts the changes that wait for a yes (proposals). They're applied to a copy of the thread, which figures are worked out from, and
// nothing of that copy is stored as a fact.

import { isDeepStrictEqual } from 'node:util'
import { seesWorkspace } from '../../../core/access/checks.ts'
import { isGuest } from '../../../core/access/viewer.ts'
import { type Call, partsOf, withArguments } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import type { Message } from '../../../core/read/message.ts'
import type { Question } from '../../../core/read/question.ts'
import { unlessBug, unlessRefused } from '../../../core/refusal.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { mayNameOtherService, releaseAsked } from '../../../sentences/yes-or-no/question.ts'
import { hasDoubts } from '../../../values/outage/extent.ts'
import { readOutages } from '../../../values/outage/options.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { ADDS, TROUBLE } from '../../../values/outage/roles.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { isTimed } from '../../../values/values.ts'
import { type Candidate, findSubcommand, hasTrait, type Proposals } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import {
  answersTo,
  type PendingChange,
  type QuestionBack,
  type UnclearReport,
} from '../../declarations/question-back.ts'
import type { Reply } from '../../declarations/reply.ts'
import { isOnLedger, type Subject, type Thread } from '../../declarations/thread.ts'
import { onlyAsksAboutReleases } from '../../english/plain-forms/release-question.ts'
import { PLAIN_FORM } from '../../english/plain-forms/table.ts'
import { onlySoundsLikeReport } from '../../english/review/begin.ts'
import { mayReadBackwards } from '../../english/yes-or-no/verdict.ts'
import { isAboutSame, isSameOutage, toldIn } from '../../values/outage/known.ts'
import { withoutEach } from '../../values/review/unlogged.ts'
import type { Request } from '../turn/request.ts'
import type { CallRequest, Turn, TurnResult } from '../turn/turn.ts'
import { logsOnSavedSlo } from './offered-writes.ts'

const proposalsOf = ({ commands }: Context): Proposals | undefined =>
  commands.find(({ proposals }) => proposals)?.proposals

/** Returns the context as if the thread's pending changes were confirmed, or the turn's own if there are none. */
export async function applyPendingChanges({ context, input }: Turn): Promise<Context> {
  // Such a call reads the record, and proposes nothing.
  if ('call' in input && context.asker.readOnly) return context
  const hasProposal = context.thread.waiting?.some(({ proposal }) => proposal)
  return (hasProposal && (await proposalsOf(context)?.withProposals(context))) || context
}

/** Whether a request is a slash command, as opposed to plain words, a button or a form. */
export const isTyped = ({ message, wasHeld }: CallRequest, { input }: Turn): boolean =>
  !message && !wasHeld && !('press' in input || 'fill' in input)

/** Chooses what a call sees. A question about figures gets `copy`, with the pending changes. A write or a slash command doesn't. */
export function contextForCall(request: CallRequest, turn: Turn, copy: Context): Context {
  const { context } = turn
  const readsCopy = isCalculation(context.commands, request.call) || proposalsOf(context)?.readsCopy(request.call)
  // Another reading of a report takes its place.
  const isAnswer = context.thread.waiting?.some(
    ({ proposal, question }) =>
      proposal && question && answersTo(question).some((each) => isDeepStrictEqual(each, request.call)),
  )
  const isRereading = isAnswer && isCalculation(context.commands, request.call)
  const needsRealThread = isRereading || isTyped(request, turn) || reportsOnOtherSlo(request.call, copy, context)
  return readsCopy && !needsRealThread ? copy : context
}

/** If only a proposal gives the copy its SLO, a report on another SLO would count as a what-if there, and never be stored. */
function reportsOnOtherSlo(call: Call, copy: Context, real: Context): boolean {
  const { name, outages, imagined } = call.raw
  if (!hasTrait(real.commands, call, 'supposesOutage') || !name || !outages || imagined) return false
  return !isOnLedger(real.thread.subject) && copy.thread.subject?.slo !== name
}

/**
 * Reads a message as if each proposal were confirmed, so that "it's back" and "what did it cost?" have something to be about. That
 * reading only stands if it's about a figure or a proposal. The language model reads once, and is told what's waiting.
 * @param given what the input asks for, if that has been read already
 */
export async function readWithPendingChanges(
  turn: Turn,
  copy: Context,
  given: Request | undefined,
  read: (context: Context) => Promise<Request>,
): Promise<Request> {
  const { context, input, lookups } = turn
  if (copy === context) return given ?? read(context)
  async function builtOn(request: Request): Promise<Request | undefined> {
    if (request.act === 'take-back' || request.act === 'edit' || isTyped(request, turn)) return undefined
    const isYes = context.thread.waiting?.some(({ proposal }) => isDeepStrictEqual(proposal?.call, request.call))
    const built = !isYes && !request.isAnswer && (await proposalsOf(context)?.buildOn(request, copy, context))
    const { ask, next, also, unread, askedAbout, ...rest } = request
    return built ? { ...rest, ...built } : undefined
  }
  if (!given && 'say' in input && !lookups.model) {
    const request = await read(copy)
    const built = await builtOn(request)
    if (built) return built
    const isAboutPending =
      request.act !== 'take-back' && (contextForCall(request, turn, copy) === copy || logsProposed(request, copy))
    if (isAboutPending) return request
  }
  const request = given ?? (await read(context))
  return (await builtOn(request)) ?? keepingProposed(request, copy)
}

/** A guess that was read without the proposals comes on top of them, unless it corrects them. */
function keepingProposed(request: Request, { thread: { subject }, asker, commands }: Context): Request {
  if (request.act === 'take-back' || request.act === 'edit') return request
  const { call, message } = request
  const { unsure, outages, name = subject?.slo } = call.raw
  if (!hasTrait(commands, call, 'supposesOutage') || !unsure || !outages || !message || CORRECTS.test(message.masked))
    return request
  const guessed = unlessRefused(() => readOutages(outages, { now: asker.now, zone: 'UTC' })) ?? []
  const earlier = (subject?.slo === name ? (subject?.told ?? []) : []).filter(
    (told) => told.proposed?.instead.length === 0 && !guessed.some((each) => isAboutSame(each, told)),
  )
  return earlier[0]
    ? { ...request, call: withArguments(call, { outages: `${printOutages(earlier)}; ${outages}` }) }
    : request
}

/** Whether a sentence has words beside its question that only the built-in reader has seen. */
function mayTellMore({ message, readerContext, translation, steps, isAnswer, unread = [] }: CallRequest): boolean {
  if (!message || !readerContext || translation || isAnswer || steps?.[0]?.name === PLAIN_FORM.name) return false
  return unread.length > 0 || !onlyAsksAboutReleases(message, readerContext)
}

/**
 * Runs a call on the thread as it would be with its unconfirmed changes, and with what people said to each other there.
 * The reply then says what its figures assume.
 */
export async function runWithPendingChanges(
  request: CallRequest,
  turn: Turn,
  run: (known: Context) => Promise<Reply>,
): Promise<Reply> {
  const { context, copy, hearing } = turn
  const { call, message } = request
  const omitsYesOrNo = message && mayReadBackwards(call, message)
  const mayMeanOtherService = message && mayNameOtherService(message)
  const isInWords = !isTyped(request, turn) && request.act !== 'share'
  const asksDeploy = context.model && message && releaseAsked(message) !== undefined
  const known = {
    ...context,
    thread: copy ?? context.thread,
    omitsYesOrNo,
    mayMeanOtherService,
    mayTellMore: mayTellMore(request),
    namedSlos: message?.names,
    asksDeploy,
    isInWords,
  }
  /** Runs the call, and keeps unconfirmed outages out of what the thread will store. */
  async function answer(within: Context, omitsAssumptions: boolean): Promise<Reply> {
    const made = await run(within)
    if (findSubcommand(context.commands, call)?.changes || made.isOfOtherThread) return made
    const reply = (!omitsAssumptions && (await proposalsOf(context)?.withConditions(made, request, within))) || made
    return copy && reply.thread ? { ...reply, thread: withoutProposed(reply.thread, context.thread, copy) } : reply
  }
  return hearing ? { ...(await hearing.answer(request.call, known, answer)), mayQuoteTalk: true } : answer(known, false)
}

/** "Log it" names the outages of the copy, which is right unless one of them is only a correction. */
const logsProposed = ({ call }: Candidate, copy: Context): boolean =>
  logsOnSavedSlo(call, copy.commands) && toldIn(copy.thread).every(({ proposed }) => !proposed?.instead[0])

/** Removes the pending outages from a call's changes, which were worked out on the copy and will be stored in the real thread. */
export function withoutProposed(changes: Thread, { subject: real }: Thread, { subject: copy }: Thread): Thread {
  if (!copy || real === copy) return changes
  const { subject, question } = changes
  return {
    ...changes,
    ...(subject && { subject: storedSubject(subject, real, copy) }),
    ...(question?.facts.outages && !question.isSaved && { question: storedQuestion(question, real, copy) }),
  }
}

const without = (all: readonly Outage[], others: readonly Outage[]): Outage[] => withoutEach(all, others, isSameOutage)

/** The record's outages, with whatever an answer has changed in those of the copy. */
const factsAmong = (outages: readonly Outage[], real: Subject | undefined, copy: Subject): Outage[] => [
  ...without(real?.told ?? [], without(copy.told, outages)),
  ...without(outages, copy.told),
]

function storedQuestion(question: Question, real: Subject | undefined, copy: Subject): Question {
  const { outages = [], ...facts } = question.facts
  const kept = factsAmong(outages, real, copy)
  return { ...question, facts: kept[0] ? { ...facts, outages: kept } : facts }
}

function storedSubject(changed: Subject, real: Subject | undefined, copy: Subject): Subject {
  const { corrected, ...subject } = changed
  const { toldOfOthers, told = [], incidents = [] } = real ?? {}
  const facts = factsAmong(subject.told, real, copy)
  // A review that has nothing but a proposal isn't one yet.
  const isEmpty = facts.length + told.length + incidents.length + subject.incidents.length === 0
  const { slo, service, review, firstZone }: Partial<Subject> = isEmpty ? (real ?? {}) : subject
  return { ...subject, slo, service, review, firstZone, toldOfOthers, told: facts }
}

/** Whether a message tells of its outage, and doesn't only have one in a question or a what-if. */
const reports = ({ mood, clauses, asks, values }: Message): boolean =>
  mood !== 'hypothetical' && (!asks || !values.some(isTimed) || clauses.some((clause) => clause.values.some(isTimed)))

const isOfOtherTopic = ({ clauses }: Message): boolean =>
  clauses.some(({ values, masked }) => values.some(isTimed) && hasOtherTopic(masked.replace(CORRECTS, '')))

/** Whether a message may well mean the first of the changes that it's offered: it corrects the start or the end, or says how many failed. */
function meansFirst(question: QuestionBack, { call }: Candidate, message: Message): boolean {
  const { masked } = message
  const [{ raw } = call] = answersTo(question)
  const isEdge = (['start', 'end'] as const).some((edge) => raw[edge] !== undefined && call.raw.kind === edge)
  return raw.share === undefined ? isEdge && CORRECTS.test(masked) && !isOfOtherTopic(message) : TROUBLE.test(masked)
}

/** The reader offers a change for some remarks too: "it didn't end at 14:55", "I'm back at 15:00", "the retro is 16:30-17:00". */
function isRemark(message: Message, { call, outages }: PendingChange, { subject }: Thread): boolean {
  const { masked, values } = message
  if (outages) return subject?.review !== undefined && !ADDS.test(masked) && isOfOtherTopic(message)
  // In "that wasn't planned", the denial is the correction.
  if (call.raw.planned !== undefined) return false
  return values.length === 1 && /\b(?:(?:did|was|is)n['’]?t(?!.* until)|never|I(?:['’]m| am) back)\b/i.test(masked)
}

/** A guest's words never count, nor what a model made of other people's, nor a reading that leaves some out. */
function mayCount(
  { leavesOut, isOfModel, proposal }: QuestionBack,
  { call, message, translation, unread = [] }: CallRequest,
  { asker, commands }: Context,
): boolean {
  if (isOfModel || asker.readOnly || !seesWorkspace(asker) || unread[0]) return false
  if (!message) return proposal !== undefined
  // A model has placed what the built-in reader can't, such as the number in "incident 1 was really 08:00-08:55".
  const correctsTimes = (part: Call): boolean =>
    hasTrait(commands, part, 'setsTimes') && hasTrait(commands, part, 'correctsReview')
  const isPlaced = translation !== undefined && partsOf(call).some(correctsTimes)
  return reports(message) && !(leavesOut ?? (!isPlaced && hasDoubts(message)))
}

async function findProposal({ awaits, request, event }: TurnResult, copy: Context): Promise<PendingChange | undefined> {
  if (!awaits || !request || !mayCount(awaits, request, copy)) return undefined
  const { message } = request
  const isOffer = event.outcome === 'review-offer'
  const isMeant = event.code === 'confirm' || (isOffer && !!message && meansFirst(awaits, request, message))
  const found =
    awaits.proposal ?? (isMeant || isOffer ? await proposalsOf(copy)?.proposalOf(awaits, isMeant, copy) : undefined)
  if (!found || (message && isRemark(message, found, copy.thread)) || (await isGuest(copy.asker))) return undefined
  // "Sorry, that was Friday" tells of the last outage again.
  const corrects = message && found.outages && CORRECTS.test(message.masked) && !ADDS.test(message.masked)
  const last = copy.thread.waiting?.at(-1)?.proposal?.outages
  return corrects && last && !found.replaces?.[0] ? { ...found, replaces: last } : found
}

/** Whoever types only "/slo log" or "/slo start" may just want to see what happens. The latter comes with the present as its start. */
function isBareVerb({ raw: { when, ...others } }: Call, { kind }: QuestionBack): boolean {
  return Object.keys(others).length === 0 && (when === undefined || (kind === 'confirm' && when.startsWith('since ')))
}

const tellsOfTrouble = (message: Message): boolean =>
  TROUBLE.test(message.masked) && !isOfOtherTopic(message) && !onlySoundsLikeReport(message)

/** Whatever Nines asks about an outage that somebody reports or wants logged, it has been told of that outage. */
async function findUnclear({ awaits, request }: TurnResult, copy: Context): Promise<UnclearReport | undefined> {
  if (!awaits || !request || awaits.isOfModel || copy.asker.readOnly) return undefined
  const { message } = request
  // A model also understands trouble that is told in another language.
  const isTranslated = request.translation !== undefined && hasTrait(copy.commands, request.call, 'reportsOutage')
  // Without a figure or a word for trouble, a doubtful opening is too weak a guess to hold deploys.
  const opensWithFigure = awaits.opensReview === true && !!message?.values[0]
  const isTold = !!message && reports(message) && (isTranslated || opensWithFigure || tellsOfTrouble(message))
  const isMeant = message ? isTold || message.mood === 'order' : !isBareVerb(request.call, awaits)
  return isMeant ? proposalsOf(copy)?.unclearOf(awaits, isTold, copy) : undefined
}

/** If the reply asks to confirm an outage or a correction, attaches that to the question, so later figures count it meanwhile. */
export async function withPendingChange(answered: TurnResult, copy: Context): Promise<TurnResult> {
  const { awaits, request, changes } = answered
  if (!awaits) return answered
  const proposal = await findProposal(answered, copy).catch(unlessBug)
  const unclear = proposal ? undefined : await findUnclear(answered, copy).catch(unlessBug)
  // The copy has the guessed outages from now on.
  const { outages, isGuess, ...scenario } = changes?.scenario ?? {}
  const counted = proposal &&
    hasTrait(copy.commands, request?.call, 'supposesOutage') && {
      scenario: Object.keys(scenario)[0] ? scenario : undefined,
    }
  return { ...answered, awaits: { ...awaits, proposal, unclear }, changes: { ...changes, ...counted } }
}
