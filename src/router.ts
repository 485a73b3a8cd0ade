// The path of an input. A button, a form or a menu is a call already. A message goes down `STEPS`, and the first that answers wins:
//
//   "yes"                       answerShortAnswer    presses the Yes of the last reply
//   "/budget 99.9 30d"          answerCommand        is read by the grammar
//   "cause: the disk was full"  answerExactThing     is kept as an entry
//   "how is checkout doing?"    answerWithModel      goes to the assistant, or without a model to answerWithoutModel

import { askAssistant, readStartOver, withModelFailure } from './assistant/assistant.ts'
import { readCatchUp } from './assistant/messages/catch-up.ts'
import type { ThreadReading } from './assistant/messages/read-thread.ts'
import { withMessagesRead } from './assistant/messages/step.ts'
import { confirmingWrite } from './core/ask-first.ts'
import { homeCall } from './core/call.ts'
import { isCalculation, isWrite } from './core/command.ts'
import type { Context } from './core/context.ts'
import { splitCommand, withOwningCommand } from './core/grammar/aliases.ts'
import type { Candidate } from './core/grammar/candidate.ts'
import { checkLength, isSentence } from './core/input.ts'
import { isAboutWords, unlessBug } from './core/refusals.ts'
import { hasQuestion, layOut } from './core/replies/layout.ts'
import { plainReply } from './core/replies/plain-text.ts'
import type { Reply } from './core/reply.ts'
import { afterConfirmation, answerCall, answerRequest, withConfirmation, withReadParts } from './core/run/answer.ts'
import { answerError } from './core/run/refusal-reply.ts'
import { readRequest, readTypedLine } from './core/run/request.ts'
import { readShortAnswer } from './core/run/short-answer.ts'
import {
  type Answered,
  type AnswerTurn,
  type CallRequest,
  type Request,
  remembering,
  type Turn,
} from './core/run/turn.ts'
import { type Thread, withZoneKept } from './core/thread.ts'
import { withAwaitedAsked } from './features/budgets/missing-values.ts'
import { readImport } from './features/imports/recognise.ts'
import { bringUpEarlier } from './features/incidents/earlier.ts'
import { readLabelledLines } from './features/incidents/entries/typed.ts'
import type { Finding } from './features/incidents/findings/finding.ts'
import { readPastedTimeline } from './features/incidents/paste/read.ts'
import { askIfLargerThanSaid, readAfterHome } from './features/slo-command/typed-lines.ts'
import { completeCall, completeLine } from './features/slos/calculations/complete.ts'
import { rememberRecord, withUnreadThread } from './features/slos/thread.ts'
import { clean } from './lib/format/text.ts'
import type { Refusal } from './lib/refusal.ts'
import { quotesStranger, readAlertQuestion } from './sentences/alerts/pasted.ts'
import { answerForm, isPlainReport, isReportWithoutSlo } from './sentences/forms/answer.ts'
import { readPostmortemRequest } from './sentences/forms/documents.ts'
import { readGreeting } from './sentences/forms/first-steps.ts'
import type { Door } from './sentences/guess/index.ts'
import { leadReview } from './sentences/interview/lead.ts'
import { asksToDeploy, draftOrdered, isGeneralQuestion, isMereQuestion, onlyAsks } from './sentences/meanings/gist.ts'
import { readByFirstStep, type Step, saveBeforeAnswering } from './sentences/message.ts'
import { rememberSum } from './sentences/sum-facts/remember.ts'
import { holdUnchecked, readRelapse, readTrouble, readTroubleInLine } from './sentences/trouble/read.ts'
import { tellsOfTrouble } from './sentences/trouble/trouble.ts'
import type { Change } from './store/record.ts'
import { valuesIn } from './values/values.ts'

/** Undefined if the message isn't for this step. */
type MessageStep = (message: string, turn: AnswerTurn) => Promise<Answered | undefined>

const STEPS: readonly MessageStep[] = [answerShortAnswer, answerCommand, answerExactThing, answerWithModel]

async function firstAnswer(message: string, turn: AnswerTurn): Promise<Answered> {
  for (const step of STEPS) {
    const answered = await step(message, turn)
    if (answered) return answered
  }
  return answerWithoutModel(sentenceOf(message), turn)
}

/** Answers any input, and then adds what a review has to say. A refusal, a failure of the store or a bug becomes a reply. */
export async function route(opened: Turn): Promise<Answered> {
  const saved: Change[] = []
  async function onSaved(change: Change): Promise<void> {
    saved.push(change)
    await opened.context.onSaved?.(change)
  }
  const turn = { ...opened, context: { ...opened.context, onSaved }, remember }
  const bare = await answerInput(turn).catch((error) => answerError(error, turn))
  const answered = (await bringUpEarlier(bare, saved, turn.context).catch(unlessBug)) ?? bare
  return mayLeadReview(answered, turn) ? leadReview(answered, turn) : answered
}

async function answerInput(turn: AnswerTurn): Promise<Answered> {
  const { input, context } = turn
  checkLength(input)
  if ('say' in input) return answerMessage(input.say, turn)
  if ('command' in input) return answerMessage(input.command, turn)
  const request = await readRequest(input, turn)
  if (request.act === 'answer') return answerRequest(withAwaitedAsked(request, context.thread), turn)
  if (request.act === 'call') return answerRequest(await completeCall(request, context), turn)
  return answerRequest(request, turn)
}

async function answerMessage(typed: string, turn: AnswerTurn): Promise<Answered> {
  const message = clean(typed).trim()
  const context = { ...turn.context, said: message }
  try {
    return withUnreadThread(await firstAnswer(message, { ...turn, context }), context)
  } finally {
    // A report of an outage that couldn't be saved has to hold deploys, even if a step has thrown.
    if (!message.startsWith('/')) await holdUnchecked(message, context, readFindings).catch(unlessBug)
  }
}

/** All guessing lies behind this door. Commands and buttons never load it. */
async function openDoor(): Promise<Door> {
  const { door } = await import('./sentences/guess/index.ts')
  return door
}

async function readFindings(text: string, context: Context): Promise<readonly Finding[]> {
  const door = await openDoor()
  return (await door.readFindings(text, context)) ?? []
}

/** A sentence may follow a command's name: "/nines what is mttr?" gives "what is mttr?". */
const sentenceOf = (message: string): string => message.replace(/^\/\S+\s+/, '')

// Steps 1 and 2: a short answer, or a typed command

async function answerShortAnswer(message: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const request = await readShortAnswer(message, turn)
  return request && answerTyped(request, message, turn)
}

async function answerCommand(message: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const request = await readCommandLine(message, turn)
  return request && answerTyped(request, message, turn)
}

/** Reads a typed command, such as "/budget 99.9 30d". Undefined for plain words. Only a line that the grammar refuses gets a guess. */
async function readCommandLine(message: string, turn: AnswerTurn): Promise<Request | undefined> {
  const { context, prefix } = turn
  const line = withOwningCommand(message, context.commands, prefix)
  const typed = await readTypedLine(line, turn)
  if (context.asker.forwarded !== undefined) return typed

  const split = splitCommand(line, context.commands, prefix)
  const parsed = (split && (await readAfterHome(split, typed, context))) ?? typed
  if (!parsed) return undefined
  const checked = await askIfLargerThanSaid(parsed, line, context)
  const request = split ? await completeLine(checked, split, context) : checked
  const refusal = request === parsed && parsed.ask
  if (!refusal || !isAboutWords(refusal)) return request

  const door = await openDoor()
  const guess = await door.offerReading(refusal, line, turn)
  return guess ? { act: 'call', ...guess } : request
}

/** Runs a request. "/slo note still down" is kept like any note, and also gets the question whether it's failing. */
async function answerTyped(request: Request, message: string, turn: AnswerTurn): Promise<Answered> {
  const noteText = plainNoteOf(request)
  const relapse = noteText ? await readRelapse(noteText, turn.context) : []
  if (relapse.length === 0) return answerRequest(request, turn)
  const confirmation = await saveBeforeAnswering(relapse, message, turn)
  const answered = await answerRequest(request, afterConfirmation(turn, confirmation))
  return withConfirmation(answered, confirmation, turn)
}

/** The text of a request that adds a note, and no other kind of entry. */
function plainNoteOf(request: Request): string | undefined {
  if (request.act !== 'call' || request.call.form !== 'note' || request.ask) return undefined
  const { text, kind = 'note' } = request.call.raw
  return kind === 'note' ? text : undefined
}

// Step 3: what needs no understanding, and so never reaches a language model

const EXACT_READERS: readonly Step[] = [
  readStartOver,
  readCatchUp,
  readPostmortemRequest,
  readImport,
  readAlertQuestion,
  readPastedTimeline,
  readLabelledEntries,
  readGreeting,
  readTermName,
]

async function readLabelledEntries(text: string, context: Context): Promise<Candidate | undefined> {
  const entries = readLabelledLines(text)
  if (!entries) return undefined
  const door = await openDoor()
  return (await door.readNumberedLabel(text, context)) ?? entries
}

/** Reads a message that is only the name of a term, such as "MTTR", as a request to explain it. */
async function readTermName(text: string, context: Context): Promise<Candidate | undefined> {
  const { library, thread } = context
  // In a review or after a sum, a word such as "postmortem" or "uptime" asks for the thread's own.
  if (thread.review || thread.question || thread.about) return undefined
  if (!library.isName(text) || valuesIn(text).length > 0) return undefined
  const door = await openDoor()
  return door.readTermName(text, context)
}

/** Answers what one of `EXACT_READERS` knows, such as "cause: the disk was full". A write waits for a Yes if it quotes a stranger. */
async function answerExactThing(message: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const { context } = turn
  const text = sentenceOf(message)
  const exact = await readByFirstStep(EXACT_READERS, text, context)
  if (!exact) return undefined

  const needsYes = context.asker.forwarded === undefined && quotesStranger(text, context.asker)
  const candidate = needsYes ? await confirmingWrite(exact, context) : exact
  const writesAtOnce = candidate === exact && isWrite(context.commands, candidate.call)
  const addsEntries = ['note', 'timeline'].includes(candidate.call.form)
  if (writesAtOnce && addsEntries) return answerEntries(candidate, text, turn)
  if (writesAtOnce || context.model) return answerCall(candidate, turn)
  return answerBesideTrouble(candidate, text, turn)
}

/** Answers a call, and also saves any trouble that its text reports, as a pasted alert does. Without a model, nothing else would. */
async function answerBesideTrouble(candidate: Candidate, text: string, turn: AnswerTurn): Promise<Answered> {
  const confirmation = await saveBeforeAnswering(await readTrouble(text, turn.context), text, turn)
  const answered = await answerCall(candidate, afterConfirmation(turn, confirmation))
  const onlyAsksOfTrouble = confirmation?.thread?.askedTrouble && confirmation.blocks.length === 0
  // An alert that may have been an outage has its own question, so the thread only remembers its trouble.
  if (onlyAsksOfTrouble && hasQuestion(answered.outcome.reply)) return remembering(confirmation.thread, answered)
  return withConfirmation(answered, confirmation, turn)
}

/** Entries are kept as they are, but the record has to show what they say of the outage, as in "note: back up at 14:30". */
async function answerEntries(candidate: Candidate, text: string, turn: AnswerTurn): Promise<Answered> {
  const { context } = turn
  const door = await openDoor()
  const beginsReview = candidate.call.form === 'timeline' && !context.thread.review
  const findings = beginsReview ? [] : await readFindingsInEntries(text, door, context)
  const confirmation = await saveBeforeAnswering(findings, text, turn)
  const kept = await answerCall(candidate, afterConfirmation(turn, confirmation))
  const answered = await withConfirmation(kept, confirmation, turn)
  if (confirmation) return answered

  const thread = { ...context.thread, ...answered.changes }
  return withReadParts(answered, await door.askAboutLine(text, { ...context, thread }), turn)
}

async function readFindingsInEntries(text: string, door: Door, context: Context): Promise<readonly Finding[]> {
  const figures = await door.readFiguresInLine(text, context)
  return figures.length > 0 ? figures : readTroubleInLine(text, context)
}

// Steps 4 and 5: plain words

/** Unread messages are read first, and then the assistant answers. If it can't, the answer is the one without a model. */
function answerWithModel(message: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const text = sentenceOf(message)
  return withMessagesRead(text, turn, { tellsOfTrouble, onlyAsks }, async (afterReading, reading) => {
    const answered = await tryAssistant(text, reading, afterReading)
    if (answered) return answered
    const fallback = await answerWithoutModel(text, afterReading).catch((error) => answerError(error, afterReading))
    return withModelFailure(fallback, text, afterReading)
  })
}

/** Asks the assistant. Undefined if it can't answer, or shouldn't. */
async function tryAssistant(text: string, reading: ThreadReading, turn: AnswerTurn): Promise<Answered | undefined> {
  // The assistant would answer such a report, and nobody would have recorded it.
  if (await isUnrecordedReport(text, reading, turn.context)) return undefined
  const { confirmation, isOfMessage } = reading
  const recorded = confirmation && isOfMessage ? plainReply(layOut(confirmation)) : undefined
  const gist = {
    asksToDeploy: asksToDeploy(text),
    isGeneral: isGeneralQuestion(text),
    onlyAsks: isMereQuestion(text),
    draft: draftOrdered(text),
  }
  return askAssistant(text, turn, { gist, recorded })
}

/** Whether a message reports an outage that the model's reading has missed or failed on. */
async function isUnrecordedReport(text: string, { found }: ThreadReading, context: Context): Promise<boolean> {
  if (found === 'outage' || !tellsOfTrouble(text)) return false
  return found === 'failed' || isPlainReport(text, context)
}

/** The documented sentences, which are called forms, stand between two rounds of guessing. */
async function answerWithoutModel(text: string, turn: AnswerTurn): Promise<Answered> {
  const door = await openDoor()
  const beforeForms = await door.answerBeforeForms(text, turn)
  if (beforeForms) return beforeForms
  const byForm = await answerForm(text, turn)
  if (byForm && !isReportWithoutSlo(byForm)) return byForm
  const afterForms = await door.answerAfterForms(text, turn, byForm)
  return afterForms ?? byForm ?? answerCall({ call: homeCall('unsure') }, turn)
}

// After any answer

/** Whether a review's next question may follow this answer. A program gets none, nor does a command outside a review. */
function mayLeadReview({ changes = {} }: Answered, { input, context, isWhole }: AnswerTurn): boolean {
  const touchesReview = Boolean(context.thread.interview ?? changes.interview ?? changes.review)
  return !isWhole && (touchesReview || isSentence(input))
}

/** The answers that show an outage's figures, or the budget that it has spent. */
const ON_OUTAGE = ['incident', 'decision', 'timeline', 'error-budget', 'gate', 'review', 'review-measure']

/** What a thread remembers of an answer for its follow-ups, whether the call was said, typed or pressed. */
function remember(request: CallRequest, reply: Reply, context: Context, refusal?: Refusal): Thread {
  const { call, next } = request
  const answered = reply.answer.type
  if (answered === 'quiet') return {}
  const lastAnswer: Thread = { answered, ...(ON_OUTAGE.includes(answered) && { isOnOutage: true }) }
  if (call.command === 'slo')
    return withZoneKept({ ...lastAnswer, ...rememberRecord(call, reply) }, reply.thread, context.thread)
  if (!next && !isCalculation(context.commands, call)) return lastAnswer
  return withZoneKept({ answered, ...rememberSum(request, context, refusal) }, reply.thread, context.thread)
}
