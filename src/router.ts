// The path of an input. Each step may answer a message, and the first that does wins.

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
import {
  type Answered,
  type AnswerTurn,
  afterConfirmation,
  answerCall,
  answerError,
  answerRequest,
  type OpenTurn,
  withConfirmation,
  withReadParts,
} from './core/run/answer.ts'
import { type CallRequest, type Request, readRequest } from './core/run/request.ts'
import { readShortAnswer } from './core/run/short-answer.ts'
import { readTypedLine } from './core/run/typed-line.ts'
import { type Thread, withZoneKept } from './core/thread.ts'
import { withAwaitedAsked } from './features/budgets/missing-values.ts'
import { readImport } from './features/imports/recognise.ts'
import { bringUpEarlier } from './features/incidents/bring-up-earlier.ts'
import { readLabelledLines } from './features/incidents/entries/labelled.ts'
import type { Finding } from './features/incidents/findings/finding.ts'
import { readPastedTimeline } from './features/incidents/paste/recognise.ts'
import type { Change } from './features/record/change.ts'
import { readAfterHome } from './features/slo-command/after-home.ts'
import { askIfLargerThanSaid } from './features/slo-command/larger-than-said.ts'
import { completeCall, completeLine } from './features/slos/calculations/complete.ts'
import { rememberRecord } from './features/slos/follow-ups.ts'
import { withUnreadThread } from './features/slos/unread-thread.ts'
import { clean } from './lib/format/text.ts'
import type { Refusal } from './lib/refusal.ts'
import { quotesStranger } from './sentences/alerts/pasted.ts'
import { readAlertQuestion } from './sentences/alerts/read.ts'
import { answerForm, isPlainReport, isReportWithoutSlo } from './sentences/forms/answer.ts'
import { readGreeting } from './sentences/forms/greeting.ts'
import { readPostmortemRequest } from './sentences/forms/postmortem.ts'
import type { Door } from './sentences/guess/index.ts'
import { leadReview } from './sentences/interview/lead.ts'
import { keep } from './sentences/keep.ts'
import { asksToDeploy, draftOrdered, isGeneralQuestion, isMereQuestion, onlyAsks } from './sentences/meanings/gist.ts'
import { rememberSum } from './sentences/remember.ts'
import { readBy, type Step } from './sentences/step.ts'
import { readRelapse, readTrouble, readTroubleInLine } from './sentences/trouble/read.ts'
import { tellsOfTrouble } from './sentences/trouble/trouble.ts'
import { holdUnchecked } from './sentences/trouble/unchecked.ts'
import { valuesIn } from './values/values.ts'

/** Commands and buttons never load what lies behind it. */
const openDoor = async (): Promise<Door> => (await import('./sentences/guess/index.ts')).door

/** A refusal, a failure of the store or a bug becomes a reply. */
export async function route(opened: OpenTurn): Promise<Answered> {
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
  if ('say' in input) return answerMessage(clean(input.say).trim(), turn)
  if ('command' in input) return answerMessage(clean(input.command).trim(), turn)
  const request = await readRequest(input, turn)
  if (request.act === 'answer') return answerRequest(withAwaitedAsked(request, context.thread), turn)
  return answerRequest(request.act === 'call' ? await completeCall(request, context) : request, turn)
}

async function answerMessage(typed: string, given: AnswerTurn): Promise<Answered> {
  const turn = { ...given, context: { ...given.context, said: typed } }
  try {
    return withUnreadThread(await firstAnswer(typed, turn), turn.context)
  } finally {
    if (!typed.startsWith('/')) await holdUnchecked(typed, turn.context, readFindings).catch(unlessBug)
  }
}

async function firstAnswer(typed: string, turn: AnswerTurn): Promise<Answered> {
  const request = (await readShortAnswer(typed, turn)) ?? (await readCommandLine(typed, turn))
  if (request) return answerTyped(request, typed, turn)
  // A sentence may follow /nines.
  const text = typed.replace(/^\/\S+\s+/, '')
  const exact = await readBy(EXACT, text, turn.context)
  if (exact) return answerExact(exact, text, turn)
  return withMessagesRead(text, turn, { tellsOfTrouble, onlyAsks }, (next, reading) =>
    reading ? withModel(text, next, reading) : withoutModel(text, next),
  )
}

/** The grammar alone reads a typed line. Only one whose words it couldn't place gets a guess. */
async function readCommandLine(typed: string, turn: AnswerTurn): Promise<Request | undefined> {
  const { context, prefix } = turn
  const line = withOwningCommand(typed, context.commands, prefix)
  const own = await readTypedLine(line, turn)
  if (context.asker.forwarded !== undefined) return own
  const split = splitCommand(line, context.commands, prefix)
  const read = (split && (await readAfterHome(split, own, context))) ?? own
  if (!read) return undefined
  const checked = await askIfLargerThanSaid(read, line, context)
  const request = split ? await completeLine(checked, split, context) : checked
  const isRefusedLine = request === read && read.ask && isAboutWords(read.ask)
  const guess = isRefusedLine && (await (await openDoor()).offerReading(read.ask, line, turn))
  return guess ? { act: 'call', ...guess } : request
}

/** "/slo note still down" is kept like any note, and gets the question whether it's failing. */
async function answerTyped(request: Request, typed: string, turn: AnswerTurn): Promise<Answered> {
  const isNote = request.act === 'call' && request.call.form === 'note' && !request.ask
  const { text = '', kind = 'note' } = isNote ? request.call.raw : {}
  const signs = kind === 'note' && text !== '' ? await readRelapse(text, turn.context) : []
  if (signs.length === 0) return answerRequest(request, turn)
  const asked = await keep(signs, typed, turn)
  return withConfirmation(await answerRequest(request, afterConfirmation(turn, asked)), asked, turn)
}

/** What needs no understanding, and so never reaches a language model. */
const EXACT: readonly Step[] = [
  readStartOver,
  readCatchUp,
  readPostmortemRequest,
  readImport,
  readAlertQuestion,
  readPastedTimeline,
  readLines,
  readGreeting,
  readTermName,
]

async function readLines(text: string, context: Context): Promise<Candidate | undefined> {
  const lines = readLabelledLines(text)
  return lines && ((await (await openDoor()).readNumberedLabel(text, context)) ?? lines)
}

async function readTermName(text: string, context: Context): Promise<Candidate | undefined> {
  const { library, thread } = context
  // In a review or after a sum, a word such as "postmortem" or "uptime" asks for the thread's own.
  if (thread.review || thread.question || thread.about || !library.isName(text) || valuesIn(text).length > 0)
    return undefined
  return (await openDoor()).readTermName(text, context)
}

async function answerExact(exact: Candidate, text: string, turn: AnswerTurn): Promise<Answered> {
  const { context } = turn
  const isPasted = context.asker.forwarded === undefined && quotesStranger(text, context.asker)
  const read = isPasted ? await confirmingWrite(exact, context) : exact
  const writes = isWrite(context.commands, read.call) && read === exact
  if (writes && ['note', 'timeline'].includes(read.call.form)) return answerLines(read, text, turn)
  const asked = writes || context.model ? undefined : await keep(await readTrouble(text, context), text, turn)
  const answered = await answerCall(read, afterConfirmation(turn, asked))
  // An alert that may have been an outage has its own question, so the thread only remembers its trouble.
  if (asked?.thread?.askedTrouble && asked.blocks.length === 0 && hasQuestion(answered.outcome.reply))
    return { ...answered, changes: { ...asked.thread, ...answered.changes } }
  return withConfirmation(answered, asked, turn)
}

/** Lines are kept as they are, but the record has to show what they say of the outage. */
async function answerLines(read: Candidate, text: string, turn: AnswerTurn): Promise<Answered> {
  const { context } = turn
  const door = await openDoor()
  const beginsReview = read.call.form === 'timeline' && !context.thread.review
  const figures = beginsReview ? [] : await door.readFiguresInLine(text, context)
  const findings = beginsReview || figures.length > 0 ? figures : await readTroubleInLine(text, context)
  const confirmation = await keep(findings, text, turn)
  const answered = await withConfirmation(
    await answerCall(read, afterConfirmation(turn, confirmation)),
    confirmation,
    turn,
  )
  if (confirmation) return answered
  const after = { ...context, thread: { ...context.thread, ...answered.changes } }
  return withReadParts(answered, await door.askAboutLine(text, after), turn)
}

async function withModel(text: string, turn: AnswerTurn, reading: ThreadReading): Promise<Answered> {
  const { confirmation, isOfMessage, found } = reading
  const recorded = confirmation && isOfMessage ? plainReply(layOut(confirmation)) : undefined
  const gist = {
    asksToDeploy: asksToDeploy(text),
    isGeneral: isGeneralQuestion(text),
    onlyAsks: isMereQuestion(text),
    draft: draftOrdered(text),
  }
  // The assistant would answer such a report, and nobody would have recorded it.
  const isLost =
    found !== 'outage' && tellsOfTrouble(text) && (found === 'failed' || (await isPlainReport(text, turn.context)))
  return (
    (isLost ? undefined : await askAssistant(text, turn, { gist, recorded })) ??
    withModelFailure(await withoutModel(text, turn).catch((error) => answerError(error, turn)), text, turn)
  )
}

async function withoutModel(text: string, turn: AnswerTurn): Promise<Answered> {
  const door = await openDoor()
  const beforeForms = await door.answerBeforeForms(text, turn)
  if (beforeForms) return beforeForms
  const byForm = await answerForm(text, turn)
  if (byForm && !isReportWithoutSlo(byForm)) return byForm
  return (await door.answerAfterForms(text, turn, byForm)) ?? byForm ?? answerCall({ call: homeCall('unsure') }, turn)
}

const readFindings = async (text: string, context: Context): Promise<readonly Finding[]> =>
  (await (await openDoor()).readFindings(text, context)) ?? []

/** A program is part of no thread's talk, and a command outside a review begins none. */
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
  const shown: Thread = { answered, ...(ON_OUTAGE.includes(answered) && { isOnOutage: true }) }
  if (call.command === 'slo')
    return withZoneKept({ ...shown, ...rememberRecord(call, reply) }, reply.thread, context.thread)
  if (!next && !isCalculation(context.commands, call)) return shown
  return withZoneKept({ answered, ...rememberSum(request, context, refusal) }, reply.thread, context.thread)
}
