// Orders the calls of a translated message so that one Yes settles all that has to be confirmed, and no question holds up the rest.

import { allOf, type Call, defined } from '../../../declarations/call.ts'
import { type Candidate, findForm } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { pinSome, UNSAID } from '../../../declarations/form.ts'
import { confirmation, Refusal } from '../../../declarations/refusal.ts'
import { guardWrite } from './write-guard.ts'

const isOneOf = ({ command, form }: Call, ...forms: string[]): boolean => command === 'slo' && forms.includes(form)

/** The candidate as it means the same at any time, with the question that the write guard would ask. */
async function previewed(candidate: Candidate, context: Context): Promise<Candidate> {
  const form = findForm(context.commands, candidate.call)
  const call = { ...candidate.call, raw: defined(await pinSome(form?.options ?? {}, candidate.call.raw, context)) }
  try {
    // That the model repeats the open question doesn't make it a yes.
    const unasked = { ...context, thread: { ...context.thread, pending: undefined } }
    if (!candidate.ask && form?.changes) await guardWrite({ ...candidate, call }, unasked)
    return { ...candidate, call }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    // Any other refusal may go away once the calls before it have been made.
    return error.code === 'confirm' ? { ...candidate, call: error.choices[0]?.call ?? call, ask: error } : candidate
  }
}

const lacksValue = ({ call, ask }: Candidate): boolean =>
  ask ? ask.code !== 'confirm' : Object.values(call.raw).some((value) => value.startsWith(UNSAID))

/** The calls that lack a value, and those that need them. A question for a value ends the reply, so these go last. */
function heldUp(given: readonly Candidate[], { commands }: Context): readonly Candidate[] {
  const changes = (call: Call): boolean => findForm(commands, call)?.changes === true
  const needs = (later: Call, open: Call): boolean => {
    if (later.command !== open.command || !changes(open)) return false
    if (isOneOf(open, 'note', 'line')) return !changes(later) || isOneOf(later, 'line')
    return !(isOneOf(open, 'edit', 'end') && isOneOf(later, 'note', 'line'))
  }
  const held: Candidate[] = []
  for (const each of given) if (lacksValue(each) || held.some(({ call }) => needs(each.call, call))) held.push(each)
  return held
}

export async function withOneQuestion(given: readonly Candidate[], context: Context): Promise<readonly Candidate[]> {
  const later = heldUp(given, context)
  const ready = given.filter((each) => !later.includes(each))
  const candidates = await Promise.all(ready.map((each) => previewed(each, context)))
  const questions = candidates.filter(({ ask }) => ask?.code === 'confirm')
  const [first] = questions
  if (!first) return [...ready, ...later]
  // A line belongs to the outage that the message tells of, so it has to wait for that.
  const linesWait = questions.some(({ call }) => isOneOf(call, 'log', 'tell'))
  const stageOf = ({ call, ask }: Candidate, at: number): 'now' | 'yes' => {
    if (ask) return 'yes'
    const isIndependent = call.command === 'concept' || (isOneOf(call, 'note', 'line') && !linesWait)
    return isIndependent || at < candidates.indexOf(first) ? 'now' : 'yes'
  }
  const { now = [], yes = [] } = Object.groupBy(candidates, stageOf)
  if (yes.length === 1) return [...now, first, ...later]
  const call = allOf(yes.map((each) => each.call))
  const sentences = [
    ...new Set(questions.map(({ ask }) => ask?.message)),
    ...(yes.length > questions.length ? ["Then I'll do the rest of your message."] : []),
  ]
  const readings = yes.flatMap((each) => each.readings ?? [])
  return [...now, { call, ask: confirmation(sentences.join('\n'), call), readings }, ...later]
}
