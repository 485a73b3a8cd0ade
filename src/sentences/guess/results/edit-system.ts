// Edits the thread's last system: "give the db a standby", "drop redis", "add a second region", "make the last one 99.99".

import { availabilityCall, type Call, type Raw } from '../../../core/call.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { LastResult, Thread } from '../../../core/thread.ts'
import { readExpression } from '../../../features/budgets/availability/system.ts'
import { commonCause, type SystemPart, unavailability } from '../../../features/budgets/math/system.ts'
import { leavesOf, withMajorityKept } from '../../../features/budgets/math/system-edits.ts'
import { availabilityText } from '../../../lib/format/numbers.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { complement, decimal, type Ratio } from '../../../lib/math/rational.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { hasAnyOf } from '../../../lib/search/words.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { matchWhole } from '../../forms/templates/template.ts'
import { systemText } from '../../sum-facts/system.ts'
import type { Intent } from '../intent.ts'
import { TARGET_NAMES } from './convert.ts'
import {
  clausesOf,
  type EditRequest,
  isBareFigure,
  isChange,
  isMeant,
  onlyDoubtsFigure,
  parseEditRequest,
  tellsOwnSystem,
} from './edit-request.ts'
import { addedName, addPart, type Edit, editsFor, newPart } from './edits.ts'
import { asksToExplain, LONGEST_FOLLOW_UP, lastResult } from './last.ts'
import { systemOption } from './part-names.ts'

const EXAMPLE = '/availability lb 99.99 > (db 99.9 x2)'
const LIKELY_FIGURES = [99.9, 99.95, 99.99]

/** A system, and what the thread knows of it. */
interface LastSystem extends Partial<LastResult> {
  readonly whole: SystemPart
  /** It's only one reading of a message, and nobody has picked one yet. */
  readonly isUnsettled: boolean
}

/** The system that the thread's last answer worked out, or the one that Nines has just asked back about. */
function lastSystem(context: Context): LastSystem | undefined {
  const { thread } = context
  const { question, answered } = thread
  const isUnsettled = answered === 'refusal' && !thread.result && question?.facts.parts?.[1] !== undefined
  const last = isUnsettled ? { system: question && systemText(question.facts) } : lastResult(context)
  const whole = last?.system && unlessRefused(() => readExpression(last.system ?? ''))
  return whole ? { ...last, whole, isUnsettled } : undefined
}

const composeCall = (system: SystemPart, { shared }: LastSystem): Call =>
  availabilityCall('compose', { system: systemOption(system), shared })

/** A system's availability, with the thread's share of failures that hit all parts at once, if it has one. */
const availabilityOf = (system: SystemPart, { shared }: LastSystem): Ratio =>
  complement(shared ? commonCause(system, decimal(shared.replace('%', 'e-2'))) : unavailability(system))

/** A question back, with a button for each of these edits. */
function askBack(question: string, last: LastSystem, edits: readonly Edit[] = []): Candidate {
  const choices = edits.map(({ label, system }) => ({ label: capitalized(label), call: composeCall(system, last) }))
  const call = choices[0]?.call ?? composeCall(last.whole, last)
  const refusal = new Refusal(choices[0] ? 'which' : 'not-understood', question, EXAMPLE)
  return { call, ask: refusal.offering(choices, { call }) }
}

/** Asks "How available is the cache?" for a part that was added without a figure, with a button for each usual one. */
function askForFigure(
  name: string,
  request: EditRequest,
  system: SystemPart,
  last: LastSystem,
  { result }: Thread,
): Candidate {
  const edits = LIKELY_FIGURES.flatMap((percent) => {
    const [edit] = addPart(system, newPart(percent, name), request)
    return edit ? { ...edit, label: `${percent}%` } : []
  })
  return {
    ...askBack(`How available is the ${name}?`, last, edits),
    next: { result: result && { ...result, adding: name } },
  }
}

/** The call for the edited system, with a sentence on each change. It's compared with the target, unless more is asked of it. */
function answerEdits(applied: readonly Edit[], last: LastSystem, asked: Raw = {}): Candidate {
  const system = applied.at(-1)?.system ?? last.whole
  const call = composeCall(system, last)
  // This refuses a system that has grown too large, before the reply says that it was changed.
  readExpression(call.raw.system ?? '')
  const before = `It was ${availabilityText(availabilityOf(last.whole, last))} before.`
  const readings = [...applied.map(({ did }) => `I ${did}.`), before]
  // The question holds the old system, and the new one may have more levels than a question can hold.
  const changed = { call, readings, next: { question: undefined } }
  const { target, ...otherOptions } = asked
  if (!target || Object.keys(otherOptions).length > 0) return changed
  const value = Number(target) / 100
  return { ...changed, claims: [{ text: `${target}%`, field: 'availability', value, rounding: 0, asks: 'goal' }] }
}

const askWhatChanges = (clause: string, last: LastSystem): Candidate =>
  askBack(`I can't tell what ${quoted(clause)} changes. Name a part and its new figure.`, last)

/** A clause's one change, or else a question back. Undefined if it asks for no change. */
function editOrQuestion(
  request: EditRequest,
  system: SystemPart,
  last: LastSystem,
  thread: Thread,
): Edit | Candidate | undefined {
  const { text, parts, others, figures, counts } = request
  if (last.isUnsettled)
    return others[0]
      ? askBack('First tell me how those parts are joined, and then I can change one.', last)
      : undefined
  if (parts[0] && onlyDoubtsFigure(request)) return askWhatChanges(text, last)
  const name = addedName(request)
  if (name && !figures[0] && !counts[0]) return askForFigure(name, request, system, last, thread)
  const edits = editsFor(system, request)
  const [edit, rival] = edits
  if (!edit) return parts[0] && isChange(request) ? askWhatChanges(text, last) : undefined
  if (rival) return askBack('Which change do you mean?', last, edits)
  // With more or fewer copies, "2 of 3" may stay a majority or stay two. An edit that says how many are needed has settled that.
  const majority = !edit.did.endsWith('needed') && withMajorityKept(system, edit.system)
  if (!majority) return edit
  return askBack('How many of them must be up?', last, [
    { ...edit, system: majority, label: 'A majority' },
    { ...edit, label: 'As many as before' },
  ])
}

/** Applies the change of each clause in turn, and answers with the new system. If one is unclear, it asks back and applies none. */
function applyClauses(text: string, message: Message, last: LastSystem, thread: Thread): Candidate | undefined {
  const { clauses, asked } = clausesOf(text, last.whole)
  const applied: Edit[] = []
  // Whoever has just held the system against a target changes it to reach that target.
  let { target } = last
  for (const clause of clauses) {
    const system = applied.at(-1)?.system ?? last.whole
    const request = parseEditRequest(clause, system)
    const edit = isMeant(request, message, system) ? editOrQuestion(request, system, last, thread) : undefined
    if (!edit) return applied[0] && askWhatChanges(clause, last)
    // The answer to a question back would leave the other clauses out.
    if ('call' in edit) return clauses[1] ? askWhatChanges(clause, last) : edit
    target = request.goal?.toString() ?? target
    applied.push(edit)
  }
  return answerEdits(applied, last, { ...(target && { target }), ...asked })
}

/** Asks whether "the dns has 99.95" adds a part, after a sum on copies. It would otherwise pass for the target or each copy's figure. */
function askAboutFurtherPart(text: string, { thread }: Context, last: LastSystem | undefined): Candidate | undefined {
  const copies = copiesBefore(thread, last)
  if (!copies) return undefined
  const request = parseEditRequest(text, copies.whole)
  const { figures, others, parts, counts, has } = request
  const [figure] = figures
  // "Downtime" and "error budget" say what is asked, and name no part.
  const name = others.find(hasOtherTopic)
  if (figure === undefined || name === undefined || figures.length > 1 || counts.length > 0) return undefined
  // A clause that names a known part or a kind of change says what its figure is for, so there's nothing to ask.
  const hasRole = parts.length > 0 || has('standby', 'every', 'drop', 'region') || (last && has('add'))
  if (hasRole || request.hasOtherValue || hasAnyOf(request.wordList, TARGET_NAMES)) return undefined
  const question = `Is ${quoted(name)} a further part? If not, ask “what if each is ${figure}?” or “does that meet ${figure}?”`
  return askBack(question, copies, addPart(copies.whole, newPart(figure, name)))
}

/** The thread's last result, if it was only about copies. An answer on how many it takes has no system, so they count as one part. */
function copiesBefore({ answered, result }: Thread, last: LastSystem | undefined): LastSystem | undefined {
  if (last) return last.whole.kind === 'repeat' && leavesOf(last.whole).length === 1 ? last : undefined
  if (answered !== 'redundancy' || !result) return undefined
  return { whole: newPart(Number(result.availability), 'copies'), isUnsettled: false }
}

/** Reads a message as a change to the thread's last system, an undo, or a question for its weakest part. Undefined for anything else. */
function editSystem(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const { thread, context, clock } = readerContext
  const { unquotedText: text } = message
  if (text.length > LONGEST_FOLLOW_UP) return undefined
  const last = lastSystem(context)
  const furtherPart = askAboutFurtherPart(text, context, last)
  if (furtherPart || !last) return furtherPart
  if (!last.isUnsettled && matchWhole('<weakest-part>', message, readerContext))
    return { call: composeCall(last.whole, last) }
  if (last.before && matchWhole('<undo-edit>', message, readerContext))
    return answerEdits([{ system: readExpression(last.before), did: 'went back', label: 'Undo' }], last)
  const request = parseEditRequest(text, last.whole)
  if (asksToExplain(message) || context.library.isName(text) || tellsOwnSystem(request, clock)) return undefined
  const [figure] = request.figures
  const adding = thread.answered === 'refusal' ? last.adding : undefined
  // Nines has just asked for a new part's figure, so "99.9" or "cache 99.9" completes that addition.
  if (figure && adding && (isBareFigure(request) || request.others.join() === adding))
    return applyClauses(`add a ${adding} at ${figure}`, message, last, thread)
  // After "does that meet 99.9?", "and 99.95?" is another target.
  return last.target !== undefined && isBareFigure(request) ? undefined : applyClauses(text, message, last, thread)
}

/** After "api 99.95 and db 99.9 in series", takes "give the db a standby", but not "the db backup finished late". */
export const EDIT_SYSTEM: Intent = {
  stage: 'result',
  propose: editSystem,
}
