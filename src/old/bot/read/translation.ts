// Decides who reads a message in plain words: the language model if there is one, and else the built-in reader.

import { allOf, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { confirmation, Refusal } from '../../../core/refusal.ts'
import { TimeoutError } from '../../../runtime/timeout.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { ADDRESSED } from '../../../sentences/rules/silence.ts'
import { QUIET } from '../../../sentences/rules/weak-guess.ts'
import { releaseAsked } from '../../../sentences/yes-or-no/question.ts'
import { isStoreDown } from '../../../store/errors.ts'
import type { Candidate } from '../../declarations/command.ts'
import { findSubcommand, hasTrait } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Translation } from '../../declarations/model.ts'
import { withTranslationChecked } from '../../english/left-over.ts'
import { askIfGuest, writesOf } from '../../english/offer.ts'
import { isLabelled, isPlain, isSure } from '../../english/plain.ts'
import { PLAIN_FORM } from '../../english/plain-forms/table.ts'
import { BY_TAGGER, readMessage } from '../../english/read.ts'
import { withExcludedChecked, withPeriodChecked, withUnusedAsked } from '../../english/rules/left-by-model.ts'
import { withNamedRecord } from '../../english/slo/saved-target.ts'
import { offerToLog } from '../../english/slo/spent-earlier.ts'
import type { Decision } from '../../english/understand.ts'
import { withClaimAsked } from '../../english/yes-or-no/verdict.ts'
import { withDependents, withOneQuestion } from '../run/one-question.ts'

/** Small talk of up to this many characters needs no word on a failure. */
const SHORT_TALK = 20
/** The readers of a draft who are surely inside the company. */
const COLLEAGUES = ['team', 'managers']

/** Whether a reading only adds to an unlogged review. A statement of an unsure kind is better left for the model's next try. */
const isForDraft = (read: Decision, { thread, context }: ReaderContext): boolean =>
  read.steps[0]?.name === BY_TAGGER &&
  !thread.subject?.incidents[0] &&
  writesOf(read, context).some((call) => !hasTrait(context.commands, call, 'addsUnsortedLine'))

/**
 * Reads a message that the model has failed on. A sum, a term and a plain form are answered, an unlogged review goes on, and any other
 * change is only proposed.
 */
async function readAfterFailure(message: Message, readerContext: ReaderContext, isPasted: boolean): Promise<Decision> {
  const read = await readMessage(message, readerContext, isPasted)
  const { call, ask, steps } = read
  const isTalk = call.form === 'quiet' && message.text.length <= SHORT_TALK && message.values.length === 0
  const isComplete =
    isTalk || steps[0]?.name === PLAIN_FORM.name || (message.asks && isSure(read, message, readerContext))
  if (isComplete) return read
  const modelFailure = readerContext.context.model?.failure() ?? 'store'
  if (ask || !isWrite(call, readerContext.context) || isForDraft(read, readerContext)) return { ...read, modelFailure }
  const question = 'Should I keep what I can read by myself? I may miss some of it, so check the result.'
  const all = allOf(writesOf(read, readerContext.context))
  return { call: all, steps, modelFailure, ask: confirmation(question, all) }
}

/** A statement may have been meant as a change. A text for outsiders needs its own material, so no answer stands in for it. */
function onlyReads({ call }: Candidate, message: Message, { context }: ReaderContext): boolean {
  if (hasTrait(context.commands, call, 'drafts')) return COLLEAGUES.includes(call.raw.for ?? '')
  return message.asks && !findSubcommand(context.commands, call)?.changes && !isWrite(call, context)
}

/** Has the writer answer a message whose calls have all failed a check. Undefined if it may change something, or the built-in reader is sure. */
async function answerWithoutCalls(
  failed: readonly Candidate[],
  message: Message,
  readerContext: ReaderContext,
): Promise<(Candidate & { readonly translation: Translation }) | undefined> {
  const { context } = readerContext
  if (!context.model?.mayWrite || !failed.every((each) => onlyReads(each, message, readerContext))) return undefined
  const builtIn = await readMessage(message, readerContext, false)
  const isPlainForm = builtIn.steps[0]?.name === PLAIN_FORM.name
  if (isPlainForm || isWrite(builtIn.call, context) || isSure(builtIn, message, readerContext)) return undefined
  const call = sloCall('ask', { question: message.text })
  return { call, translation: { candidates: [{ call }] } }
}

/** In "can we deploy? It was down from 9 to 10", the answer has to count the outage that follows the question. */
function withVerdictsAfterTimes<T extends Candidate>(all: readonly T[], { context: { commands } }: ReaderContext): T[] {
  const end = all.findLastIndex(({ call }) => hasTrait(commands, call, 'setsTimes')) + 1
  const asks = ({ call }: T): number =>
    Number(hasTrait(commands, call, 'givesVerdict') && !hasTrait(commands, call, 'isOverview'))
  return [...all.slice(0, end).sort((a, b) => asks(a) - asks(b)), ...all.slice(end)]
}

/** A guest's words wait for a yes, whoever has read them. */
async function withGuestAsked(candidate: Candidate, { context }: ReaderContext): Promise<Candidate> {
  const { call, isCommand } = candidate
  if (isCommand || call.command !== 'slo') return candidate
  const asked = await askIfGuest(writesOf(candidate, context), context).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error
    // It may only make sense after the message's earlier calls.
    return { ask: confirmation('Should I keep that?', call) }
  })
  return { ...candidate, ...asked }
}

/**
 * Reads a message with the language model, or else with the built-in reader. The model goes first, because the built-in
 * reader is usually confident even when it misreads.
 * @param whole loads the complete reader context, since `readerContext` leaves out what the built-in reader won't need
 */
export async function understand(
  message: Message,
  readerContext: ReaderContext,
  whole: () => Promise<ReaderContext | undefined>,
  isPasted: boolean,
): Promise<(Candidate & { readonly translation: Translation }) | Decision> {
  const { model } = readerContext.context
  const loaded = model && !(await isPlain(message, readerContext)) && (await whole())
  if (!loaded) return readMessage(message, readerContext, isPasted)
  const translation = await model.translate(message.text, loaded, isPasted).catch((error: unknown) => {
    if (!isStoreDown(error) && !(error instanceof TimeoutError)) throw error
  })
  if (!translation) return readAfterFailure(message, readerContext, isPasted)
  const ordered = withVerdictsAfterTimes(translation.candidates, readerContext)
  const leftOut = withDependents(ordered, ({ isFaulty }) => isFaulty === true, readerContext.context)
  const sound = ordered
    .filter((each) => !leftOut.includes(each))
    .map((each) => withExcludedChecked(withClaimAsked(each, message), message, loaded))
    // Among several calls, the period may belong to another.
    .map((each, _, all) => (all[1] ? each : withPeriodChecked(each, message, loaded)))
  const hasFailed = ordered.length > 0 ? sound.every(({ isDoubted }) => isDoubted) : releaseAsked(message) !== undefined
  const inWords = hasFailed && !isPasted && (await answerWithoutCalls(ordered, message, readerContext))
  if (inWords) return inWords
  if (sound.length === 0 && leftOut.length > 0) {
    model.overrule('guards')
    return readAfterFailure(message, readerContext, isPasted)
  }
  const checkedCalls = isPasted ? sound : withTranslationChecked(sound, message, loaded)
  const read = await Promise.all(
    withUnusedAsked(checkedCalls, message, loaded).map((each) => withNamedRecord(each, message, loaded)),
  )
  const candidates = await withOneQuestion(
    await Promise.all(read.map((each) => withGuestAsked(each, readerContext))),
    readerContext.context,
  )
  const offers = isPasted ? [] : await offerToLog(sound, message, loaded)
  const repair: Translation['repair'] = async (call, refusal) => {
    const repaired = await translation.repair?.(call, refusal)
    return repaired && withGuestAsked(repaired, readerContext)
  }
  const checked = { ...translation, repair, candidates: [...candidates, ...offers], leftOut }
  const [first] = candidates
  if (first && sound.some(({ isDoubted }) => !isDoubted)) return { ...first, translation: checked }
  const builtIn = await readMessage(message, readerContext, true)
  // A weak model mustn't silence a plain question, or spoil it with values of its own.
  const isOwnBetter = first
    ? message.asks && isSure(builtIn, message, readerContext)
    : isSure(builtIn, message, readerContext) ||
      (releaseAsked(message) !== undefined && hasTrait(readerContext.context.commands, builtIn.call, 'givesVerdict')) ||
      (await isLabelled(message, readerContext))
  if (!isOwnBetter) {
    // In a channel, the model is the better judge of what is only talk.
    const wayOn = !first && readerContext.context.asker.direct && (await ADDRESSED.apply(QUIET, message, readerContext))
    return { ...(first ?? (wayOn || QUIET)), translation: checked }
  }
  model.overrule(first ? 'guards' : 'silent')
  return builtIn
}
