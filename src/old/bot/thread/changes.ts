// Works out what a calculation leaves in its thread, whether it was said, typed, pressed or translated.

import { isDeepStrictEqual } from 'node:util'
import { isCalculation } from '../../../core/command.ts'
import type { Message } from '../../../core/read/message.ts'
import type { Question } from '../../../core/read/question.ts'
import { triesTarget } from '../../../sentences/last-sum.ts'
import { questionOf } from '../../../sentences/numbers/recall.ts'
import { markMissingLength } from '../../../sentences/numbers/untold.ts'
import { withoutText } from '../../../sentences/readers/recalculate.ts'
import { knownIn } from '../../../sentences/sums/thread.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Outage } from '../../declarations/outage.ts'
import { answersTo, openQuestions } from '../../declarations/question-back.ts'
import { isOnLedger, type Scenario, type Thread } from '../../declarations/thread.ts'
import { withAssumptions } from '../../values/outage/known.ts'
import type { CallRequest } from '../turn/turn.ts'

/** Whether a message has its outages from the last what-if. One that states them itself says that they happened. */
const carriesScenarioOn = ({ report }: Message, outages: readonly Outage[], scenario: Scenario): boolean =>
  report.outages.length === 0 && isDeepStrictEqual(outages, scenario.outages)

/** Asking what another SLO allows doesn't make it the team's. */
const isDetour = ({ wanted, aside }: Question, { subject }: Thread, message: Message | undefined): boolean =>
  Boolean(wanted === 'allowed' && aside?.outages && subject?.target && message && triesTarget(message))

/** In a review another target is a what-if too. Elsewhere it replaces the old one, unless it's supposed in so many words. */
function onlyTriesSlo(question: Question, { subject }: Thread, message: Message): boolean {
  const { target, window } = knownIn(question)
  if (subject?.target === undefined || (target === subject.target && window === subject.window)) return false
  return subject.review === undefined
    ? message.mood === 'hypothetical' && subject.told.length > 0
    : triesTarget(message)
}

/**
 * Returns the thread's changes for a question's outages. Outages that really happened become the thread's subject, and
 * imagined ones its scenario.
 */
function withSubject(question: Question, context: Context, { message, translation }: CallRequest): Thread {
  const { thread, asker } = context
  const { subject, scenario } = thread
  const { outages: given = [], target, window } = knownIn(question)
  const outages = withAssumptions(given, context)
  const isAboutSavedSlo = question.isSaved || isOnLedger(subject)
  const ignoresKnownOutages = outages.length === 0 && subject?.told[0] && !question.facts.outages
  if (isAboutSavedSlo || question.unsure || ignoresKnownOutages || isDetour(question, thread, message)) return {}
  if (message && onlyTriesSlo(question, thread, message)) return { scenario: { outages } }
  const isChanged = !isDeepStrictEqual(outages, subject?.told ?? [])
  // A button or a typed line only calculates, and so does a sentence from somebody who may not write. A change to a
  // review's record would have to be announced and have an Undo.
  const isStoredReview = subject?.review !== undefined
  const onlyCalculates = (!message || asker.readOnly) && (isChanged || target === undefined)
  // A model's calculation never changes the review or its target. The model has to make an edit for that.
  if (isStoredReview && (onlyCalculates || (message && translation)))
    return { scenario: isChanged && target !== undefined ? { outages } : undefined }
  const isImagined =
    isChanged &&
    message !== undefined &&
    (message.mood === 'hypothetical'
      ? isStoredReview || subject?.told[0] !== undefined
      : scenario !== undefined && (message.asks || carriesScenarioOn(message, outages, scenario)))
  return {
    subject: {
      ...subject,
      slo: undefined,
      incidents: [],
      target,
      window,
      told: isImagined ? (subject?.told ?? []) : outages,
    },
    scenario: isImagined ? { outages } : undefined,
  }
}

/**
 * Restores the zone in which an outage was told when somebody confirms that outage, because a button holds its times in
 * UTC.
 */
function withProposedZone({ call, ask, isAnswer }: Candidate, context: Context, message: Message | undefined): Thread {
  const { subject = { incidents: [], told: [] } } = context.thread
  const isPressOrAnswer = !message || isAnswer
  if (ask || !isPressOrAnswer || subject.incidents.length > 0) return {}
  const { zone } = openQuestions(context).find((each) => answersTo(each).some(({ form }) => form === call.form)) ?? {}
  return zone ? { subject: { ...subject, zone: subject.zone ?? zone } } : {}
}

/**
 * The parts of a thread that a candidate changes. A typed line or a button is read back into its question, so that follow-ups work on
 * those too.
 */
export function threadChanges(candidate: CallRequest, context: Context): Thread {
  const { call, ask, message } = candidate
  const { thread, asker, commands } = context
  const next = { ...withProposedZone(candidate, context, message), ...candidate.next }
  const fromWords = next.question
  const fromCall =
    !ask && (!fromWords || fromWords.facts.parts?.[1]) ? questionOf(call, { now: asker.now, zone: 'UTC' }) : undefined
  // Only the call has the names of a system's parts.
  const question = fromWords
    ? { ...fromWords, facts: { ...fromWords.facts, ...fromCall?.facts } }
    : fromCall && markMissingLength(fromCall, '', thread.question)
  // Times that can't be placed are asked about, and replace nothing until they're answered.
  if (thread.question && question?.facts.outages?.some(({ written, from }) => written && from === undefined)) return {}
  if (question)
    return {
      ...withSubject(question, context, candidate),
      ...(!question.isSaved && { about: undefined }),
      calculation: undefined,
      ...next,
      question,
    }
  if (ask || !isCalculation(commands, call)) return next
  const bare = withoutText(call, context)
  const old = thread.calculation?.call.form === call.form ? thread.calculation.call.raw : undefined
  const [option, other] = Object.keys(bare?.raw ?? {}).filter((name) => old && old[name] !== bare?.raw[name])
  return { ...next, calculation: bare && { call: bare, option: other ? undefined : option } }
}
