// The messages that the built-in reader keeps when there's a language model, and those that it takes back if the model ignores them.

import type { Message } from '../../core/read/message.ts'
import { orQuestionBack } from '../../core/typed/candidate.ts'
import { ownPractice } from '../../quiz/command-practice.ts'
import { ACTIONS } from '../../sentences/plain-forms/fixed-phrases.ts'
import { matchForms } from '../../sentences/plain-forms/form.ts'
import { LEARNING_FORMS } from '../../sentences/plain-forms/learning.ts'
import { readPostmortem } from '../../values/postmortem/postmortem.ts'
import { type Candidate, findSubcommand } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { openQuestion } from '../declarations/question-back.ts'
import { isReview } from '../declarations/thread.ts'
import { LABELLED } from './review/keep.ts'
import { IMPORT } from './slo/import.ts'
import { ANSWER } from './thread/pending.ts'

/** "cause: …", and not a sentence that only may be asking for a line to be kept. */
const LABEL = /^[^:\n]{1,30}:\s/

/** It has no comma, list or second sentence. */
const isOneClause = (text: string): boolean => !/[,;\n]|[.!?]\s+\S|\s(?:\d[.)]|[•*+])\s/.test(text.trim())

export const isLabelled = async (message: Message, readerContext: ReaderContext): Promise<boolean> =>
  LABEL.test(message.text) && Boolean(await orQuestionBack(() => LABELLED.propose(message, readerContext)))

/** Where an incident is being talked about, "Split brain?" may ask whether it was one. */
const mayBeDiagnosis = (text: string, { thread, context: { overhears, asker } }: ReaderContext): boolean =>
  text.endsWith('?') && (isReview(thread) || (overhears && asker.recent !== undefined))

/** The model doesn't see a quiz question, and has no call to answer one. */
async function isReplyToQuiz(message: Message, readerContext: ReaderContext): Promise<boolean> {
  const { context } = readerContext
  const call = (await matchForms(LEARNING_FORMS, message, readerContext))?.call
  if (call?.command !== 'quiz') return false
  return ownPractice(context) !== undefined || findSubcommand(context.commands, call)?.hidden === 'plumbing'
}

/** It's empty, a term's exact name, a postmortem or a table to import, a fixed phrase, or a short answer or labelled line. */
export async function isPlain(message: Message, readerContext: ReaderContext): Promise<boolean> {
  const { text, values } = message
  const isName = values.length === 0 && readerContext.context.library.isName(text)
  if (text === '' || (isName && !mayBeDiagnosis(text, readerContext))) return true
  if (await isReplyToQuiz(message, readerContext)) return true
  if (readPostmortem(text)?.timeline) return true
  // A value would be taken out of a longer answer, and the rest lost.
  const mayAnswer = openQuestion(readerContext.context)?.kind !== 'value' || isOneClause(text)
  for (const { propose } of [...(mayAnswer ? [ANSWER] : []), IMPORT, ACTIONS])
    if (await orQuestionBack(() => propose(message, readerContext))) return true
  return isOneClause(text) && isLabelled(message, readerContext)
}

/** Whether a reading is a sum that uses all of a question's numbers, or a term that the question names. */
export function isSure({ call, ask, unread = [] }: Candidate, message: Message, { context }: ReaderContext): boolean {
  if (ask || unread.length > 0 || findSubcommand(context.commands, call)?.changes) return false
  if (call.command === 'concept')
    return message.asks && message.speech.term > 0.5 && context.library.mentioned(message.unquotedText).length > 0
  const isSum =
    (call.command === 'slo' && message.asks) ||
    context.commands.some((each) => each.name === call.command && each.calculates)
  return isSum && message.values.length > 0 && message.speech.numbers > 0.5
}
