// The steps that read free words into a call. But for the plain forms and a review's notes, they only read or ask.

import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { storeIsDown } from '../../core/refusals.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { readForm, withMessageNotes } from '../forms/answer.ts'
import { type OpenMessage, openMessage, type Step } from '../message.ts'
import { hasOwnTarget, threadSlo } from '../thread.ts'
import { answerFor } from './answer.ts'
import { hasNoAnswer, isSum, missingOptions } from './call-kinds.ts'
import { standsAlone } from './last-sum.ts'
import { DOWNTIME_AHEAD } from './record-questions/ahead.ts'
import { isForSmallReader, isFragment } from './statement.ts'
import { askToKeep, readAboutSlo, readStrayYes, readUnheard, refuseUnsaved } from './unanswered.ts'

/** Guesses a message's call once, for all the steps. Each step only returns that guess if it's of the step's own kind. */
const readingOf = cachePerObject((opened: OpenMessage) => answerFor(opened))

const withoutSlos = cachePerObject(
  (opened: OpenMessage): OpenMessage => ({ ...opened, scene: { ...opened.scene, slos: [] } }),
)

/**
 * Analyses a message with its thread and the saved SLOs. It leaves the SLOs out if the message is a sum and they're all other teams',
 * unless the message or its thread names one.
 */
async function openAsMeant(text: string, context: Context): Promise<OpenMessage> {
  const opened = await openMessage(text, context)
  const { message, scene } = opened
  const isOnSlo = scene.hasSlo || message.names.length > 0 || threadSlo(scene.thread) !== undefined
  const hasNumbers = message.values.some(({ kind }) => kind !== 'period' && kind !== 'day')
  if (scene.slos.length === 0 || isOnSlo || !(hasNumbers || scene.thread.question)) return opened
  const candidate = await readingOf(withoutSlos(opened))
  return isSum(candidate, context) && candidate.ask?.code !== 'guess' ? withoutSlos(opened) : opened
}

/** Whether the message is a sum that has to be read without the saved SLOs, since they're all other teams'. */
export const isSumApart = async (text: string, context: Context): Promise<boolean> =>
  (await openAsMeant(text, context)) !== (await openMessage(text, context))

/** Reads a message that is only a term's name, such as "split brain". Undefined in a review, or if it's a request, as "quiz" is. */
export async function readTermName(text: string, context: Context): Promise<Candidate | undefined> {
  const opened = await openAsMeant(text, context)
  const candidate = opened.scene.review ? undefined : await readingOf(opened)
  return candidate?.call.command === 'concept' ? withMessageNotes(candidate, opened) : undefined
}

export const readPlainForm: Step = async (text, context) => readForm(await openAsMeant(text, context))

/** Whether an outage is only an example, which no saved SLO can have had: "a host was down 4 hours in a month, what's its uptime?". */
function isUndatedSum(message: Message): boolean {
  const { values, names, text } = message
  const [downtime, period, other] = values
  if (!downtime || !period || other || names.length > 0 || !standsAlone(message)) return false
  return UNDATED_PERIODS.includes(text.slice(downtime.to, period.to).trim())
}

const UNDATED_PERIODS = ['in a month', 'in a quarter', 'in a year']

/** Reads a sum that tells of an outage but stays off the record, since it has its own target or there's no SLO: "down 47m, slo 99.9". */
export const readOwnSum: Step = async (text, context) => {
  const opened = await openAsMeant(text, context)
  const { message, scene } = opened
  const lacksSlo = scene.slos.length === 0
  const continuesSum = hasOwnTarget(message, scene.thread) || (lacksSlo && scene.thread.question !== undefined)
  const asksWithoutSlo = message.asks && (lacksSlo || isUndatedSum(message))
  if (scene.review || !(continuesSum || asksWithoutSlo)) return undefined
  const candidate = await readingOf(opened)
  const isWhole = !candidate.ask && missingOptions(candidate.call, context).length === 0
  // A mere question only counts as a sum if nothing is missing. With its own target or as a follow-up, it may be incomplete.
  return isSum(candidate, context) && (continuesSum || isWhole) ? withMessageNotes(candidate, opened) : undefined
}

/** Reads an announcement of downtime, such as "maintenance checkout 20m sunday". As a report, it would be stored on last Sunday. */
export const readPlan: Step = async (text, context) => {
  const opened = await openAsMeant(text, context)
  const { message, scene } = opened
  if (message.asks || message.clauses.length > 1) return undefined
  const candidate = await DOWNTIME_AHEAD.propose(message, scene)
  return candidate && withMessageNotes(candidate, opened)
}

/** A step that returns the shared reading if it's of this kind, and the message states nothing for the record. */
const stepFor =
  (isOfKind: (candidate: Candidate, context: Context) => boolean): Step =>
  async (text, context) => {
    const opened = await openAsMeant(text, context)
    const { message, scene } = opened
    const candidate = await readingOf(opened)
    return isOfKind(candidate, context) && !isForSmallReader(candidate, message, scene)
      ? withMessageNotes(candidate, opened)
      : undefined
  }

/** A calculation, or a follow-up on one. */
export const readSum: Step = stepFor(isSum)

/** A question for the record, the library, the team's documents or help. */
export const readQuestion: Step = stepFor(
  (candidate, context) => !isSum(candidate, context) && !hasNoAnswer(candidate),
)

/** The last step, for a message without an answer: it offers to keep it, says what Nines didn't save or can't do, or stays quiet. */
export async function readUnknown(text: string, context: Context): Promise<Candidate> {
  const opened = await openAsMeant(text, context)
  const { message, scene } = opened
  const candidate = await readingOf(opened)
  const isQuiet = candidate.call.form === 'quiet'
  // The record might have had the answer, so the reply blames the store instead of the message.
  if (hasNoAnswer(candidate) && scene.lacksStore && !isQuiet) throw storeIsDown()
  if (hasNoAnswer(candidate)) refuseUnsaved(message, scene)
  // The library's words on a remark would pass for its confirmation.
  if (scene.review && candidate.call.command === 'concept' && !isFragment(message) && !context.asker.readOnly)
    return askToKeep(text)
  const strayYes = readStrayYes(message, scene)
  if (strayYes) return strayYes
  const unheard = isQuiet && readUnheard(text, message, scene)
  if (unheard) return unheard
  const isLost = !candidate.ask && (isQuiet || (candidate.call.form === 'unsure' && !scene.review))
  return (isLost && readAboutSlo(text, message, scene)) || withMessageNotes(candidate, opened)
}

/** Reads the words after an unknown command as a question. They're never taken for a report, and never write without a Yes. */
export async function readAsSentence(text: string, context: Context): Promise<Candidate> {
  const opened = await openAsMeant(text, context)
  return withMessageNotes(await readingOf(opened), opened)
}
