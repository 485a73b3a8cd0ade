// Turns a refusal into the question back that its thread keeps, whichever reader made the call.

import { type Call, defined, withoutWording } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import { type Refusal, unlessRefused } from '../../../core/refusal.ts'
import { withoutText } from '../../../sentences/readers/recalculate.ts'
import { type Candidate, findSubcommand } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { QuestionBack } from '../../declarations/question-back.ts'

export function unreadableOptions(call: Call, context: Context): string[] {
  const options = findSubcommand(context.commands, call)?.options ?? {}
  return Object.keys(withoutWording(call.raw)).filter(
    (name) => unlessRefused(() => options[name]?.kind.read(call.raw[name] ?? '', context)) === undefined,
  )
}

/**
 * Works out which value, choice or confirmation a refusal waits for. A value that can't be read could be anybody's
 * words, so it's never stored.
 */
export function toQuestionBack(
  { option, code, likely, choices, understood }: Refusal,
  call: Call | undefined,
  context: Context,
): QuestionBack | undefined {
  const { commands } = context
  const subcommand = call && findSubcommand(commands, call)
  // Even if the built-in reader can't read a write's missing value, a button, a form or the language model can give it.
  const lacksValue = subcommand?.changes && choices.length === 0 && (code === 'missing' || likely.length > 0)
  const isAboutOneOption = option !== undefined && choices.every((each) => option in each.call.raw)
  const canBeAnswered = isAboutOneOption && (subcommand?.options[option]?.kind.answer || lacksValue)
  // A calculation doesn't wait for a value here, because the follow-up message is read for its values anyway.
  if (call && canBeAnswered && !isCalculation(commands, call)) {
    const bad = unreadableOptions(call, context)
    if (bad.some((name) => name !== option)) return undefined
    return {
      kind: 'value',
      option,
      call: bad.length > 0 ? { ...call, raw: defined({ ...call.raw, [option]: '' }) } : call,
    }
  }
  const kept = choices.flatMap((each) => {
    const keptCall = !isCalculation(commands, each.call)
      ? unreadableOptions(each.call, context).length === 0 && each.call
      : understood?.question
        ? each.call
        : withoutText(each.call, context)
    return keptCall ? { label: isCalculation(commands, keptCall) ? '' : each.label, call: keptCall } : []
  })
  if (!kept[0] || kept.length < choices.length) return undefined
  return kept[1] ? { kind: 'choose', choices: kept } : { kind: 'confirm', call: kept[0].call }
}

/**
 * Adds what the reader knows about a question. A question about a value is kept even if it has no choices, since a
 * typed answer can say what the value belongs to.
 */
export function withDetails(question: QuestionBack | undefined, { askedAbout }: Candidate): QuestionBack | undefined {
  if (question) return { ...question, ...askedAbout }
  return askedAbout?.value === undefined ? undefined : { kind: 'choose', choices: [], ...askedAbout }
}
