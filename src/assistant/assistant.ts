// The assistant: a language model answers a message as one more user of the commands.
//
// For "what did #3 cost? and give its alert to Mo", Nines gathers the record and the thread (material/, thread/), runs the model's commands
// (loop.ts, commands/), checks its figures (check/), and joins its words and the change's confirmation into one reply (reply.ts).

import { z } from 'zod'
import { conceptCall, sloCall } from '../core/call.ts'
import type { Subcommand } from '../core/command.ts'
import type { Context } from '../core/context.ts'
import type { Candidate } from '../core/grammar/candidate.ts'
import { EDIT_NOT_USED } from '../core/input.ts'
import { needed } from '../core/option.ts'
import { unlessBug } from '../core/refusals.ts'
import { caveat, note, type Reply, ranked, withParts } from '../core/reply.ts'
import { answerReply } from '../core/run/answer.ts'
import { labelKey } from '../core/run/short-answer.ts'
import type { Answered, AnswerTurn } from '../core/run/turn.ts'
import type { Model } from '../core/services/model.ts'
import { readArgs, subcommand } from '../core/subcommand.ts'
import { LONGEST_QUESTION } from '../features/concepts/calls.ts'
import { documentsField } from '../features/documents/document.ts'
import { ask as quoteLines, quotesAnswer } from '../features/incidents/views/ask.ts'
import { viewOf } from '../features/incidents/views/view.ts'
import { openReader, threadReview } from '../features/record/reader.ts'
import { usualSlos } from '../features/slos/choose.ts'
import { withUnreadNote } from '../features/slos/standing.ts'
import { Refusal } from '../lib/refusal.ts'
import { plainText } from '../values/simple-kinds.ts'
import { pageButtons, showLookups, showPages } from './commands/lookups.ts'
import { replan } from './commands/run.ts'
import { askAbout } from './commands/waiting.ts'
import {
  askersContext,
  changeCount,
  contextFor,
  forAllReaders,
  memberBehind,
  startWork,
  type Work,
} from './commands/work.ts'
import { offerForAnswer } from './drafts/postmortem.ts'
import { draftsFor, guessedDraft } from './drafts/several.ts'
import { converse } from './loop.ts'
import { pickedParts } from './material/earlier.ts'
import { loadMaterial } from './material/material.ts'
import { MODEL_FAILED, writingIsOff } from './model-words.ts'
import { assistantPrompt, type Round } from './prompt.ts'
import { joinReply, wordsReply } from './reply.ts'
import { findKept, keptMark } from './thread/kept.ts'
import { NO_VERDICT, speaksOfDeploying, verdictFor } from './verdict.ts'

const ONLY_COMMANDS =
  "\nPeople don't see your text, but the replies of your commands. So answer with commands alone, or with none."
const DRAFT_LEFT_OUT = "I've left out a text, because I can't tell what it should be about. Ask for that one again."
const NOTHING_TO_ADD: Reply = { blocks: [], answer: { type: 'quiet' } }

/** What Nines makes of a message without the model. */
interface Gist {
  readonly asksToDeploy: boolean
  /** It only asks what a term means or how something works. */
  readonly isGeneral: boolean
  /** It seems to want no change. */
  readonly onlyAsks: boolean
  /** The reader of the draft that it seems to order. */
  readonly draft: string | undefined
}

interface Asking {
  readonly gist?: Gist
  /** What Nines has already saved from this message, as people see it. */
  readonly recorded?: string | undefined
  readonly mode?: Work['mode']
}

const asksToDeploy = (message: string, { gist }: Asking): boolean => gist?.asksToDeploy ?? speaksOfDeploying(message)

async function prepareWork(message: string, askerContext: Context, model: Model, asking: Asking): Promise<Work> {
  const context = await forAllReaders(askerContext)
  const reader = await openReader(context)
  const review = await threadReview(reader)
  const view = review && (await viewOf(review, reader))
  const member = await memberBehind(context, askerContext)
  // That confirmation was worded for the member.
  const recorded = asking.recorded && (member ? '(What it says of an outage.)' : asking.recorded)
  const given = recorded && `Nines has just saved this from it, and shows that itself:\n${recorded}`
  const { isGeneral, onlyAsks = false } = asking.gist ?? {}
  const isOnDeploy = asksToDeploy(message, asking) || speaksOfDeploying(message)
  const material = await loadMaterial({ message, view, purpose: 'answer', given, isGeneral, isOnDeploy }, reader)
  const system = assistantPrompt(context.commands, { onlyAsks }) + (model.mayWrite ? '' : ONLY_COMMANDS)
  // It brings a Markdown parser, which a bot without a model needn't load.
  const { openDialogue } = await import('./dialogue.ts')
  const dialogue = openDialogue('answer', system, material, model)
  return startWork({ message, model, dialogue, mode: asking.mode ?? 'message', context, member })
}

async function orderedDrafts(round: Round | undefined, work: Work): Promise<Reply> {
  const { dialogue, message, mode } = work
  const drafts = await draftsFor(work.drafts, message, askersContext(work), {
    mustBePublic: changeCount(work) > 0,
    isTrusted: mode === 'message' && (await dialogue.isTrusted()),
    ...(round?.text.trim() && { early: { round, dialogue } }),
  })
  return withParts(drafts, caveat(work.lacksDraft && DRAFT_LEFT_OUT))
}

/** The drafts that the model has ordered, or else its checked answer. Undefined if it has written nothing. */
async function writtenReply(round: Round | undefined, work: Work): Promise<Reply | undefined> {
  if (work.drafts.length > 0) return orderedDrafts(round, work)
  if (!round) return undefined
  await showPages(round, work)
  const { dialogue, message, model } = work
  if (!round.text.trim() || !model.mayWrite) return undefined
  const written = await dialogue.finish(round)
  if (written.blocks.length === 0) return undefined
  const { reader } = dialogue.material
  const keeping = await offerForAnswer(message, { written, dialogue })
  const reply = withParts(await wordsReply(written, work), ...keeping, pageButtons(work.pages, work.context))
  return withUnreadNote(reply, usualSlos(reader.slos, reader.viewer.place), reader)
}

/** Has the model answer a message. Undefined if it fails before any change. Throws a Refusal if all that it tried was refused. */
async function assist(message: string, context: Context, model: Model, asking: Asking) {
  const work = await prepareWork(message, context, model, asking)
  const { dialogue } = work
  // Whatever goes wrong later, a change that was saved gets its confirmation.
  const unlessChanged = (error: unknown): undefined => {
    if (work.confirmations.length === 0) throw error
    return unlessBug(error)
  }
  const guessed = await guessedDraft(asking.gist?.draft, work)
  const round = guessed ? undefined : await converse(work).catch(unlessChanged)
  const written = guessed ?? (await writtenReply(round, work).catch(unlessChanged))
  await replan(work)
  // With no text and no change, what's left to report is the model's failure, its first refusal, or what it looked up.
  if (!written && changeCount(work) === 0) {
    if (model.failure()) return undefined
    if (work.failed[0]) throw work.failed[0].refusal
    if (work.shown.length === 0 || !model.mayWrite) await showLookups(work)
  }
  const advice = round?.advice.trim().toLowerCase() ?? ''
  const deployQuestion = { message, advice, isAsked: asksToDeploy(message, asking), answer: round?.text ?? '' }
  const isAnswer = round && written && work.drafts.length === 0
  const verdict = isAnswer ? await verdictFor(deployQuestion, askersContext(work)) : NO_VERDICT
  const listingContext = contextFor(work.waiting, work)
  const question = await askAbout(work.waiting, dialogue.shownVersions(), written?.waitsFor, listingContext)
  // What was saved from a message may be all that there's to say.
  const reply = joinReply(written, question, verdict, work) ?? (asking.recorded ? NOTHING_TO_ADD : undefined)
  if (!reply) model.overrule('silent')
  const { record, view, reader } = dialogue.material
  const earlier = pickedParts(round?.sources ?? [], record.candidates, view, reader)
  return reply && { reply: withParts(reply, ...earlier), writes: work.confirmations.length > 0 }
}

/** Gives a message to the model. Undefined without a model, or if it fails or is at its limit. It may throw a Refusal. */
export async function askAssistant(
  message: string,
  turn: AnswerTurn,
  asking: Asking = {},
): Promise<Answered | undefined> {
  const { input, context } = turn
  const { model, asker } = context
  if (!model || model.failure()) return undefined
  // An edit gets a new answer, but mustn't make a change twice.
  const guardedContext = 'edited' in input ? { ...context, asker: { ...asker, readOnly: EDIT_NOT_USED } } : context
  const assisted = await assist(message, guardedContext, model, asking)
  return assisted && answerReply(assisted.reply, turn, { writes: assisted.writes })
}

/** If the model has failed on a message, adds a note on that to Nines' own reply, and **Try again** if that may help. */
export function withModelFailure(answered: Answered, message: string, turn: AnswerTurn): Answered {
  const { model, answerButton } = turn.context
  const failure = model?.failure()
  const { outcome } = answered
  if (!failure || failure === 'silent' || outcome.reply.blocks.length === 0) return answered
  const why = failure === 'limit' ? "The language model has reached today's limit here." : MODEL_FAILED
  const mayRetry = failure !== 'limit' && model?.mayWrite && !outcome.writes && message.length <= LONGEST_QUESTION
  const mark = mayRetry && keptMark(answered, turn)
  const retryButton = mark && answerButton('Try again', conceptCall('ask-again', { mark }))
  const reply = withParts(outcome.reply, note(why), ranked('retry', retryButton))
  return { ...answered, outcome: { ...outcome, reply } }
}

/** Answers a question from a command or a button. Whoever presses one may not have written it, so every change waits for a Yes. */
async function answerQuestion(question: string, context: Context): Promise<Reply | undefined> {
  const { model } = context
  return model?.mayWrite ? (await assist(question, context, model, { mode: 'asking' }))?.reply : undefined
}

async function answerOrRefuse(question: string, context: Context): Promise<Reply> {
  if (!context.model?.mayWrite) throw writingIsOff()
  const reply = await answerQuestion(question, context)
  if (!reply) throw new Refusal('not-now', MODEL_FAILED)
  return { ...reply, answer: Object.assign({ type: 'model-words' } as const, { text: reply.answer.words ?? '' }) }
}

export const askModel = subcommand({
  about: 'Ask the language model',
  hidden: 'plumbing',
  asksModel: true,
  options: { question: needed(plainText('question', LONGEST_QUESTION, '/concept quorum'), 'The question') },
  run: ({ question }, context) => answerOrRefuse(question, context),
})

export const askAgain = subcommand({
  about: 'Give the language model a message that it has failed on',
  hidden: 'plumbing',
  asksModel: true,
  options: { mark: needed(plainText('mark', 8, '/concept quorum'), 'Which message') },
  async run({ mark }, context): Promise<Reply> {
    const question = await findKept(mark, context)
    if (question === undefined) throw new Refusal('changed-since', 'I no longer have that message. Send it again.')
    return answerOrRefuse(question, context)
  },
})

const wordsAnswer = quotesAnswer.extend({
  words: z.string(),
  documents: documentsField.optional(),
  verdict: z.enum(['yes', 'no', 'depends']).optional(),
})

/** /slo ask, which only quotes lines if there's no model to answer. */
export const ask: Subcommand = {
  ...quoteLines,
  asksModel: true,
  answers: [quotesAnswer, wordsAnswer],
  async call(raw, context) {
    const { question, incident, lines } = readArgs(quoteLines.options, raw, context, quoteLines.example)
    const asked = question && !lines && `${question}${raw.incident ? ` (about incident ${incident})` : ''}`
    return (asked && (await answerQuestion(asked, context))) || quoteLines.call(raw, context)
  },
}

/** Reads "start over", which makes Nines forget a thread. A model never gets a say in that. */
export const readStartOver = (text: string): Candidate | undefined =>
  labelKey(text) === labelKey('start over') ? { call: sloCall('start-over') } : undefined
