// Answers a sentence of docs/reference/sentences.md, which is as exact as a command.

import { withArguments } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Candidate, orQuestionBack } from '../../core/grammar/candidate.ts'
import { answerCall } from '../../core/run/answer.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { words } from '../../lib/search/words.ts'
import { pointerIn } from '../../values/pointer.ts'
import { isOfService } from '../../values/slo-names.ts'
import { type OpenMessage, openMessage } from '../message.ts'
import { withNotes } from '../notes.ts'
import { withOnlyBudget } from '../only-budget.ts'
import { matchForms } from './form.ts'
import { PLAIN_FORMS } from './table.ts'

/** Adds the message to a reading of it, with what the reply has to say about that reading. */
export const finished = (read: Candidate, { message, scene }: OpenMessage): Candidate =>
  withNotes({ ...read, message }, message, scene.context)

const namesOutage = hasAnyOf('outage, incident, the start, the end')

/** After "the status page is down too", "it's back" may be about that. Such a change asks before it touches a logged incident. */
function markedIfUnsure(read: Candidate, { message, scene }: OpenMessage): Candidate {
  const { call } = read
  const { names, text } = message
  const changesOutage = call.command === 'slo' && ['edit', 'end'].includes(call.form) && !read.ask
  if (!changesOutage || scene.thread.isOnOutage) return read
  const namesService = words(text).some((word) => scene.slos.some((slo) => isOfService(slo, word)))
  const isNamed = names.length > 0 || namesService || namesOutage(text) || pointerIn(text).incident !== undefined
  return isNamed ? read : { ...read, call: withArguments(call, { unsure: 'yes' }) }
}

export async function readForm(opened: OpenMessage): Promise<Candidate | undefined> {
  const { message, withMentions, scene } = opened
  const named = withMentions === message ? undefined : await matchForms(PLAIN_FORMS, withMentions, scene)
  const read = named ?? (await matchForms(PLAIN_FORMS, message, scene))
  return read && finished(markedIfUnsure(read, opened), opened)
}

/** Whether the text is a plain form that reports an outage, such as "checkout is down". */
export async function isPlainReport(text: string, context: Context): Promise<boolean> {
  const read = await orQuestionBack(async () => readForm(await openMessage(text, context)))
  return read?.call.command === 'slo' && ['log', 'tell'].includes(read.call.form)
}

/** Undefined if the text is none of the plain forms. */
export async function answerForm(text: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const read = await orQuestionBack(async () => readForm(await openMessage(text, turn.context)))
  return read && answerCall(withOnlyBudget(read, text, turn.context), turn)
}

/** Nobody may answer "Which SLO?", so such a report still has to be kept without one. */
export const isReportWithoutSlo = ({ event }: Answered): boolean => event.form === 'tell' && event.code === 'which-slo'
