// Works out what a thread remembers of a calculation, whether its call was said, typed or pressed. The rest of this folder reads those facts.
//
// After "/budget 99.9 47m" it keeps `{ target: 99.9, outages: [{ seconds: 2820 }] }`, so that "and at 99.95?" only replaces the target.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../core/call.ts'
import { findSubcommand, isCalculation } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import type { Question } from '../../core/question.ts'
import type { Thread } from '../../core/thread.ts'
import type { Refusal } from '../../lib/refusal.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import type { ValueKind } from '../../values/kind.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import { saysNothingSpent } from './parts.ts'
import { questionOf } from './recall.ts'
import { knownIn } from './thread.ts'

/** Whether a message only tries a target, and doesn't say that it's the team's. */
const triesTarget = ({ mood, asks, text }: Message): boolean =>
  mood === 'hypothetical' || (asks && !/\b(?:our|actually|sorry)\b/i.test(text))

/** Whether a sum only tries other outages, so that "what's left?" goes back to the ones that happened. */
function isWhatIf({ mood, asks, report }: Message, { facts }: Question, { subject }: Thread): boolean {
  if (mood === 'hypothetical') return (subject?.told.length ?? 0) > 0
  const goesOn = report.outages.length === 0 && isDeepStrictEqual(facts.outages, subject?.whatIf)
  return subject?.whatIf !== undefined && (asks || goesOn)
}

/** The outages, target and window that the thread is about after this question. Empty if those stay as they are. */
function subjectAfter(question: Question, message: Message | undefined, thread: Thread): Thread {
  const { subject } = thread
  const { outages = [], target, window } = knownIn(question)
  const leavesOutagesAside = !question.facts.outages && subject?.told[0] && outages.length === 0
  const isDetour = question.wanted === 'allowed' && question.aside?.outages && message && triesTarget(message)
  if (question.isSaved || question.unsure || leavesOutagesAside || isDetour) return {}
  const isChanged = !isDeepStrictEqual(outages, subject?.told ?? []) || message?.mood === 'hypothetical'
  // Supposed outages are kept apart, so that they don't replace those that were reported.
  if (message && isChanged && isWhatIf(message, question, thread))
    return { subject: { told: [], ...subject, whatIf: outages } }
  return { subject: { told: outages, target, window } }
}

/**
 * The question that the thread remembers after this call. A typed line or a button is read back into one.
 * A sentence brings its own, but only the call has the names of a system's parts.
 */
function questionAfter(
  { call, ask, next, withoutBalance }: Candidate,
  { thread, asker }: Context,
): Question | undefined {
  const clock = { now: asker.now, zone: 'UTC' }
  const onSavedSlo = withoutBalance && questionOf(withoutBalance, clock)
  if (onSavedSlo) return { ...onSavedSlo, isSaved: true }
  const fromMessage = next?.question
  const needsCall = !fromMessage || fromMessage.facts.parts?.[1]
  const fromCall = !ask && needsCall ? questionOf(call, clock) : undefined
  if (fromMessage) return { ...fromMessage, facts: { ...fromMessage.facts, ...fromCall?.facts } }
  // A full budget would be the wrong answer while an outage still lacks its length.
  const lacksOutage =
    thread.question?.awaits === 'outages' && fromCall?.wanted === 'budget' && saysNothingSpent(fromCall.facts)
  return lacksOutage ? { ...fromCall, awaits: 'outages' } : fromCall
}

/** The question that a call leaves in the thread, or for other calculators the call itself and the option that has just changed. */
function sumAfter(candidate: Candidate, context: Context): Thread {
  const { call, ask, message } = candidate
  const { thread, commands } = context
  const question = questionAfter(candidate, context)
  // Times that can't be placed are asked about, and replace nothing until they're answered.
  if (thread.question && question?.facts.outages?.some(({ written, from }) => written && from === undefined))
    return { question: thread.question }
  if (question) {
    const subject = subjectAfter(question, message, thread)
    return { ...subject, ...(!question.isSaved && { about: undefined }), calculation: undefined, question }
  }
  if (ask || !isCalculation(commands, call)) return {}
  const savedCall = withoutText(call, context)
  const oldOptions = thread.calculation?.call.form === call.form ? thread.calculation.call.raw : undefined
  const changed = Object.keys(savedCall?.raw ?? {}).filter(
    (name) => oldOptions && oldOptions[name] !== savedCall?.raw[name],
  )
  return { calculation: savedCall && { call: savedCall, option: changed.length === 1 ? changed[0] : undefined } }
}

/** A sum that was asked back about waits for its answer. */
const awaitingAnswer = ({ question, calculation }: Thread, { code, option }: Refusal): Thread => ({
  ...(question && { question: { ...question, open: code } }),
  ...(calculation && { calculation: { ...calculation, option } }),
})

/** What the thread remembers of a calculation. After a refusal, that includes what Nines has asked back. */
export function rememberSum(candidate: Candidate, context: Context, refusal: Refusal | undefined): Thread {
  const sum = { ...candidate.next, ...sumAfter(candidate, context) }
  return { ...sum, ...(refusal && awaitingAnswer(sum, refusal)) }
}

const COUNTED_THINGS =
  /^(\S+(?: (?:thousand|million|billion))?)(?: (?!thousand|million|billion)\p{L}+){1,2}?(?: ?\/ ?| (?:per|an?|each|every) )/iu

export const tryParseValue = (kind: ValueKind<unknown> | undefined, text: string, context: Context): unknown =>
  unlessRefused(() => kind?.read(text, context))

/** The call as a thread may keep it, with only numbers, units and names. Undefined if that would change its meaning. */
export function withoutText(call: Call, context: Context): Call | undefined {
  const raw: Record<string, string> = {}
  for (const [name, text] of Object.entries(call.raw)) {
    const kind = findSubcommand(context.commands, call)?.options[name]?.kind
    const value = tryParseValue(kind, text, context)
    // A rate has words inside it: "250 checkout orders per second".
    const numbers = quantitiesIn(text)
      .map(({ kind, text: valueText }) => (kind === 'rate' ? valueText.replace(COUNTED_THINGS, '$1/') : valueText))
      .join('; ')
    if (kind && isDeepStrictEqual(tryParseValue(kind, numbers, context), value)) raw[name] = numbers
    else if (value !== undefined && numbers === '' && !kind?.rest) raw[name] = text
    else return undefined
  }
  return { ...call, raw }
}
