// Orders the calls of a translated message so that one Yes settles all that has to be confirmed.

import { allOf, defined } from '../../../core/call.ts'
import { confirmation, Refusal } from '../../../core/refusal.ts'
import { pinSome, UNSAID } from '../../../core/subcommand.ts'
import { type Candidate, findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { writerOf } from '../../replies/writer.ts'
import { answersAnyway, dependsOn } from '../thread/held-calls.ts'
import { heldUpText } from '../thread/waiting-text.ts'
import { asksForWords } from './answering.ts'
import { guardWrite } from './write-guard.ts'

/** Pins a candidate's values, and attaches the confirmation that the write guard would ask for. */
async function withConfirmation(given: Candidate, context: Context): Promise<Candidate> {
  const candidate = { ...given, ...(await given.askAgain?.(context)) }
  const subcommand = findSubcommand(context.commands, candidate.call)
  const call = {
    ...candidate.call,
    raw: defined(await pinSome(subcommand?.options ?? {}, candidate.call.raw, context)),
  }
  try {
    // The open question is hidden from the guard, so that the model's repeat of its call doesn't count as a yes.
    const unasked = { ...context, thread: { ...context.thread, waiting: undefined } }
    if (!candidate.ask && subcommand?.changes) await guardWrite({ ...candidate, call }, unasked)
    return { ...candidate, call }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // Any other refusal may go away once the calls before it have been made.
    return error.code === 'confirm' ? { ...candidate, call: error.choices[0]?.call ?? call, ask: error } : candidate
  }
}

const lacksValue = ({ call, ask }: Candidate): boolean =>
  ask ? ask.code !== 'confirm' : Object.values(call.raw).some((value) => value.startsWith(UNSAID))

/** The calls that can't be made yet, and all that depend on them. */
export function withDependents(
  all: readonly Candidate[],
  isStuck: (each: Candidate) => boolean,
  context: Context,
): Candidate[] {
  const stuck: Candidate[] = []
  for (const each of all)
    if (isStuck(each) || stuck.some(({ call }) => dependsOn(each.call, call, context))) stuck.push(each)
  return stuck
}

/** The model answers a question at once, so the Yes would answer it again. If the model fails, the thread holds the call until then. */
function isAnsweredInWords({ call, ask }: Candidate, context: Context): boolean {
  return (
    !ask && context.asker.conversation !== undefined && writerOf(context) !== undefined && asksForWords(call, context)
  )
}

/**
 * Orders the calls that a message has left, before the next one is made. If that one needs a yes, calls that need nothing come first,
 * and then one confirmation for all that need a yes. Calls that lack a value, and the model's answer, come last.
 * @param context has the record as the message's earlier calls have left it
 */
export async function withOneQuestion(given: readonly Candidate[], context: Context): Promise<readonly Candidate[]> {
  const later = withDependents(given, (each) => lacksValue(each) || answersAnyway(each.call, context), context)
  const complete = given.filter((each) => !later.includes(each))
  const next = complete[0] && (await withConfirmation(complete[0], context))
  if (!next?.ask) return [...complete, ...later]
  const candidates = [next, ...(await Promise.all(complete.slice(1).map((each) => withConfirmation(each, context))))]
  const questions = candidates.filter(({ ask }) => ask !== undefined)
  const waiting = withDependents(candidates, (each) => questions.includes(each), context)
  const now = candidates.filter((each) => !waiting.includes(each))
  const { afterYes = [], inWords = [] } = Object.groupBy(waiting, (each) =>
    isAnsweredInWords(each, context) ? 'inWords' : 'afterYes',
  )
  if (afterYes.length <= 1) return [...now, ...afterYes, ...inWords, ...later]
  // The Yes carries these calls itself, so that it also works where there's no thread to hold them.
  const call = allOf(afterYes.map((each) => each.call))
  const rest = afterYes.filter((each) => !questions.includes(each))
  const sentences = [
    ...new Set(questions.map(({ ask }) => ask?.message)),
    ...(rest.length > 0 ? [heldUpText(rest, context.commands)] : []),
  ]
  const readings = afterYes.flatMap((each) => each.readings ?? [])
  return [...now, { call, ask: confirmation(sentences.join('\n'), call), readings }, ...inWords, ...later]
}
