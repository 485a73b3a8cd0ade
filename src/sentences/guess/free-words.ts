// The path of free words without a language model: an answer to a review's question, a request, what they state, and what they ask.

import type { Context } from '../../core/context.ts'
import { delegateTo } from '../../core/replies/delegate.ts'
import { caveat, type Part, withParts } from '../../core/reply.ts'
import {
  afterConfirmation,
  answerCall,
  answerReply,
  withConfirmation,
  withReadParts,
  writeFor,
} from '../../core/run/answer.ts'
import { answerError } from '../../core/run/refusal-reply.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import { parseDefinition } from '../../features/concepts/team/definitions.ts'
import { openReader } from '../../features/record/reader.ts'
import { quoted } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { findName } from '../../values/slo-names.ts'
import { isReportWithoutSlo } from '../forms/answer.ts'
import { asReport } from '../forms/questions.ts'
import type { Answer } from '../interview/lead.ts'
import { hasChoices, quotesNothing } from '../interview/next.ts'
import { readByFirstStep, type Step, saveBeforeAnswering } from '../message.ts'
import { onlyReported } from '../trouble/is-report.ts'
import { saysNotOver } from '../trouble/trouble.ts'
import { withOnlyBudget } from '../yes-or-no/answer.ts'
import { hasOnlyMarks } from './about-entry/correction.ts'
import { namesEntry, readAboutEntry } from './about-entry/read.ts'
import { readBeginning } from './interview/begin.ts'
import { mayBeRhetorical } from './interview/clauses.ts'
import { readAnswer } from './interview/read.ts'
import { completeReport } from './interview/report.ts'
import { readStatements, type Statements } from './reader/read.ts'
import { takesLeave } from './reader/words.ts'
import { isSumApart, readOwnSum, readPlainForm, readPlan, readQuestion, readSum, readUnknown } from './steps.ts'

/** What only seems to report an outage: words about a review's line, a sum that doesn't touch the record, and a plan. */
const REQUESTS: readonly Step[] = [readAboutEntry, readOwnSum, readPlan]
/** Whatever only asks. */
const QUESTIONS: readonly Step[] = [readSum, readQuestion]

/** Answers with the call of the first step that reads one. Undefined if none does. */
async function answerBy(steps: readonly Step[], text: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const candidate = await readByFirstStep(steps, text, turn.context)
  return candidate && answerCall(withOnlyBudget(candidate, text, turn.context), turn)
}

/** Answers what a plain form would misread: the answer to a review's open question, or a sum beside other teams' SLOs. */
export async function answerBeforeForms(text: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const answer = await findInterviewAnswer(text, turn.context)
  if (answer?.hasValue) return answerInterview(answer, text, turn)
  if (answer) return answerUnlessRequest(answer, text, turn)
  return (await isSumApart(text, turn.context)) ? answerAfresh(text, turn) : undefined
}

/** Answers a message after the plain forms have had their turn. `byForm` is their answer, if one of them matched. */
export async function answerAfterForms(
  text: string,
  turn: AnswerTurn,
  byForm: Answered | undefined,
): Promise<Answered> {
  return answerOrSaveReport(text, turn, byForm ?? (await answerBy(REQUESTS, text, turn)))
}

/** Answers a text from the start, plain forms included. It's for a text that answers no open question of a review. */
async function answerAfresh(text: string, turn: AnswerTurn): Promise<Answered> {
  return answerOrSaveReport(text, turn, await answerBy([readPlainForm, ...REQUESTS], text, turn))
}

/** Reads a message as the answer to a review's open question. A farewell or a message about an entry is none, whatever values it has. */
async function findInterviewAnswer(text: string, context: Context): Promise<Answer | undefined> {
  const answer = takesLeave(text) ? undefined : await readAnswer(text, context)
  if (!answer || (await namesEntry(text, context))) return undefined
  if (answer.call.form === 'answer-review' && !answer.hasValue && saysNotOver(text)) return undefined
  const isAboutEntry =
    (mayOnlySeemToAnswer(answer, text) || hasOnlyMarks(text)) && (await readAboutEntry(text, context))
  return isAboutEntry ? undefined : answer
}

/** Whether words that were read as the answer to a review's question may rather be about one of its entries. */
function mayOnlySeemToAnswer({ call, rest }: Answer, text: string): boolean {
  // "I'm out next week, Priya takes the runbook" only seems to give a day.
  if (call.form === 'line') return rest !== ''
  // "No wait, Omar took that one" only seems to decline, and "that change was Thursday not Friday" only seems to give a day.
  return text.includes(call.form === 'interview' ? ',' : ' not ')
}

/** Words without a value only answer the open question if they ask for nothing else. */
async function answerUnlessRequest(answer: Answer, text: string, turn: AnswerTurn): Promise<Answered> {
  // A term is for the whole workspace, and "TITAN means our plan to buy Acme" may only explain a cause.
  const definition = parseDefinition(text, turn.context.library)
  if (definition && !definition.isRequested) return answerInterview(answer, text, turn)
  const asRequest = await answerBy([readPlainForm, ...REQUESTS], text, turn)
  // "We should test release builds" only looks like a question about an SLO.
  const isAction = answer.call.raw.actions && asRequest?.event.code === 'which-slo'
  return !asRequest || isAction ? answerInterview(answer, text, turn) : answerOrSaveReport(text, turn, asRequest)
}

/** Saves the answer to a review's question, and then answers the rest of the message, as in "14:50. How much budget is left?". */
async function answerInterview(answer: Answer, text: string, turn: AnswerTurn): Promise<Answered> {
  const { call, rest } = answer
  // In "no wait, it was Tuesday", the answer is all that's corrected.
  if (rest === '' || hasOnlyMarks(rest)) return answerCall(answer, turn)
  const confirmation = await writeFor(text, (context) => delegateTo(call, context), turn)
  const after = afterConfirmation(turn, confirmation)
  const answered = await answerAfresh(rest, after).catch((error) => answerError(error, after))
  // A remark that nothing understands mustn't make the answer look refused.
  const { reply } = answered.outcome
  const isRemark = !rest.includes('?') && answered.event.outcome === 'refusal' && !hasChoices(reply)
  const isOnlyConfirmation = isRemark || (quotesNothing(reply) && mayBeRhetorical(rest))
  return isOnlyConfirmation
    ? answerReply(confirmation, turn, { writes: true })
    : withConfirmation(answered, confirmation, turn)
}

/** Finds what a message states for the record. If it doesn't surely report an outage, that finding becomes a question about it. */
export async function readWhole(text: string, context: Context): Promise<Statements> {
  const stated = await completeReport(await readStatements(await asReport(text, context), context), text, context)
  if (!stated.scene) return stated
  const findings = onlyReported(stated.findings, stated.scene)
  // People get one question at a time.
  return { ...stated, findings, askBack: findings.some(({ kind }) => kind === 'trouble') ? [] : stated.askBack }
}

/** Returns the answer so far (`asRequest`). If there's none, or it left a report unsaved, this saves what the message states. */
async function answerOrSaveReport(
  text: string,
  turn: AnswerTurn,
  asRequest: Answered | undefined,
): Promise<Answered> {
  const { context } = turn
  if (asRequest && !isReportWithoutSlo(asRequest)) return asRequest
  const stated = await readWhole(text, context)
  if (asRequest && stated.findings.length === 0) return asRequest
  const beginning = await readBeginning(text, stated, context)
  if (beginning) return answerInterview(beginning, text, turn)
  return answerStatements(stated, text, turn)
}

/** Saves what a message states and then answers what it asks, so that "checkout was down 20m, what's left?" counts those minutes. */
async function answerStatements(statements: Statements, text: string, turn: AnswerTurn): Promise<Answered> {
  const { findings, write, rest, otherwise, askBack = [] } = statements
  const kept = await saveBeforeAnswering(findings, text, turn)
  const confirmation = kept && withParts(kept, await otherServiceCaveat(text, turn.context))
  const after = afterConfirmation(turn, confirmation)
  const asked = write || rest === '' ? undefined : await readByFirstStep(QUESTIONS, rest, after.context)
  const candidate = asked ?? write ?? otherwise
  if (candidate) {
    const answered = await answerCall(withOnlyBudget(candidate, rest, after.context), after)
    return withReadParts(await withConfirmation(answered, confirmation, turn), askBack, turn)
  }
  if (confirmation) return withReadParts(await answerReply(confirmation, turn, { writes: true }), askBack, turn)
  return withReadParts(await answerCall(await readUnknown(text, turn.context), turn), askBack, turn)
}

const PLURAL_VERBS = ['are', 'were', 'both', 'went', 'have', 'had']

/** Warns that nothing is counted for "mail" in "orders and mail are down", if only "orders" has an SLO. */
async function otherServiceCaveat(text: string, context: Context): Promise<Part | undefined> {
  const wordList = words(text)
  const at = wordList.findIndex((word, nth) => word === 'and' && PLURAL_VERBS.includes(wordList[nth + 2] ?? ''))
  if (at < 1) return undefined
  const { slos } = await openReader(context)
  const pair = [wordList[at - 1] ?? '', wordList[at + 1] ?? '']
  const isSaved = (word: string): boolean =>
    slos.some(({ name }) => words(name).includes(word)) || findName(word, slos) !== undefined
  const [unknown, otherUnknown] = pair.filter((word) => !isSaved(word))
  if (!unknown || otherUnknown || isStop(unknown)) return undefined
  return caveat(`I know of no SLO called ${quoted(unknown)}, so I count nothing for that.`)
}
