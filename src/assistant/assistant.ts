// The assistant: a language model answers a message as one more user of the commands.

import { type Call, conceptCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import { EDIT_NOT_USED } from '../core/input.ts'
import { needed } from '../core/option.ts'
import { note, ranked, withParts } from '../core/parts.ts'
import { Refusal, unlessBug } from '../core/refusal.ts'
import type { Reply } from '../core/reply.ts'
import { type Answered, type AnswerTurn, answerReply } from '../core/run/answer.ts'
import { dispatch } from '../core/run/dispatch.ts'
import type { Model } from '../core/services/model.ts'
import { subcommand } from '../core/subcommand.ts'
import { maskSecrets } from '../format/secrets.ts'
import { viewOf } from '../incidents/views/view.ts'
import { threadReview } from '../record/reader.ts'
import { LONGEST_QUESTION } from '../terms/ask-model.ts'
import { plainText } from '../values/literals.ts'
import { type Running, replan, startWork, type Work } from './commands/run.ts'
import { askAbout } from './commands/waiting.ts'
import { openDialogue } from './dialogue.ts'
import { draftsFor } from './drafts/write.ts'
import { converse } from './loop.ts'
import { forAllReaders, loadMaterial, openModelReader } from './material/material.ts'
import { MODEL_FAILED, writingIsOff } from './model-words.ts'
import { assistantPrompt, type Round } from './prompt.ts'
import { joinReply, wordsReply } from './reply.ts'
import { NO_VERDICT, speaksOfDeploying, verdictFor } from './verdict.ts'

const ONLY_COMMANDS =
  "\nPeople don't see your text, but the replies of your commands. So answer with commands alone, or with none."
const MOST_OWN_REPLIES = 2

interface Asking {
  /** What Nines has already saved from this message, as people see it. */
  readonly recorded?: string | undefined
  readonly asksAlways?: boolean
}

async function begin(message: string, asked: Context, model: Model, asking: Asking): Promise<Running> {
  const context = await forAllReaders(asked)
  const reader = await openModelReader(context)
  const review = await threadReview(reader)
  const view = review && (await viewOf(review, reader))
  const given = asking.recorded && `Nines has just saved this from it, and shows that itself:\n${asking.recorded}`
  const material = await loadMaterial({ message, view, purpose: 'answer', given }, reader)
  const system = assistantPrompt(context.commands) + (model.mayWrite ? '' : ONLY_COMMANDS)
  const dialogue = openDialogue('answer', system, material, model)
  return { work: startWork(context), dialogue, message, asksAlways: asking.asksAlways === true }
}

const hasChanges = ({ receipts, waiting }: Work): boolean => receipts.length + waiting.length > 0

async function writtenReply(
  round: Round | undefined,
  { dialogue, work, message }: Running,
): Promise<Reply | undefined> {
  if (work.drafts.length > 0) return draftsFor(work.drafts, message, work.context, { mustBePublic: hasChanges(work) })
  if (!round?.text.trim() || !work.context.model?.mayWrite) return undefined
  const written = await dialogue.finish(round)
  return written.blocks.length > 0 ? wordsReply(written, dialogue, work) : undefined
}

async function showLookups(work: Work): Promise<void> {
  const distinct = new Map<string, Call>(work.lookups.map((call) => [JSON.stringify(call), call]))
  for (const call of [...distinct.values()].slice(-MOST_OWN_REPLIES))
    work.shown.push(await dispatch(call, work.context))
}

/** Undefined if the model fails before it has changed anything. Throws a Refusal if all that it tried was refused. */
async function assist(message: string, context: Context, model: Model, asking: Asking) {
  const running = await begin(message, context, model, asking)
  const { work, dialogue } = running
  // Whatever goes wrong later, a change that was saved gets its receipt.
  const unlessChanged = (error: unknown): undefined => {
    if (work.receipts.length === 0) throw error
    return unlessBug(error)
  }
  const round = await converse(running, model).catch(unlessChanged)
  const written = await writtenReply(round, running).catch(unlessChanged)
  await replan(work)
  if (!written && !hasChanges(work)) {
    if (model.failure()) return undefined
    if (work.failed[0]) throw work.failed[0].refusal
    await showLookups(work)
  }
  const advice = round?.advice.trim().toLowerCase() ?? ''
  const isOnDeploy = round !== undefined && written !== undefined && (advice !== '' || speaksOfDeploying(message))
  const verdict = isOnDeploy ? await verdictFor(message, advice, dialogue.material.reader, work.context) : NO_VERDICT
  const reply = joinReply({ written, question: await askAbout(work.waiting, work.context), verdict }, work)
  if (!reply) model.overrule('silent')
  return reply && { reply, writes: work.receipts.length > 0 }
}

/** The router's step. Undefined without a model, or if it fails or is at its limit. It may throw a Refusal. */
export async function askAssistant(
  message: string,
  turn: AnswerTurn,
  asking: Asking = {},
): Promise<Answered | undefined> {
  const { input, context } = turn
  const { model, asker } = context
  if (!model || model.failure()) return undefined
  // An edit gets a new answer, but mustn't make a change twice.
  const asked = 'edited' in input ? { ...context, asker: { ...asker, readOnly: EDIT_NOT_USED } } : context
  const done = await assist(message, asked, model, asking)
  return done && answerReply(done.reply, turn, { writes: done.writes })
}

/** Says that the reply comes without the model, if that has failed. */
export function withModelFailure(answered: Answered, message: string, { model, answerButton }: Context): Answered {
  const failure = model?.failure()
  const { outcome } = answered
  if (!failure || failure === 'silent' || outcome.reply.blocks.length === 0) return answered
  const why = failure === 'limit' ? "The language model has reached today's limit here." : MODEL_FAILED
  const mayRetry = failure !== 'limit' && model?.mayWrite && !outcome.writes && message.length <= LONGEST_QUESTION
  const again = mayRetry && answerButton('Try again', conceptCall('ask-model', { question: maskSecrets(message) }))
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, note(why), ranked('retry', again)) } }
}

export const askModel = subcommand({
  about: 'Ask the language model',
  hidden: 'plumbing',
  asksModel: true,
  options: { question: needed(plainText('question', LONGEST_QUESTION, '/concept quorum'), 'The question') },
  async run({ question }, context): Promise<Reply> {
    const { model } = context
    if (!model?.mayWrite) throw writingIsOff()
    // Whoever presses the button may not have written its question.
    const done = await assist(question, context, model, { asksAlways: true })
    if (!done) throw new Refusal('not-now', MODEL_FAILED)
    return { ...done.reply, answer: { type: 'model-words', text: done.reply.answer.words ?? '' } as Reply['answer'] }
  },
})
