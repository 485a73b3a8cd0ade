// Answers the plain forms: the sentences of docs/reference/sentences.md, which are as exact as a command.
//
// "Close the canary action" matches the template "close {task}", whose form makes the call `/slo change-action` of it.

import { withArguments } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Candidate, orQuestionBack } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { answerCall } from '../../core/run/answer.ts'
import type { Answered, AnswerTurn } from '../../core/run/turn.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import { words } from '../../lib/search/words.ts'
import { pointerIn } from '../../values/pointer.ts'
import { isOfService } from '../../values/slo-names.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import { type OpenMessage, openMessage, type Scene } from '../message.ts'
import { withNotes, withOnlyBudget } from '../yes-or-no/answer.ts'
import { ACTION_FORMS } from './action-list.ts'
import { BUDGET_FORMS } from './budget.ts'
import { CHANNEL_FORMS } from './channel.ts'
import { DECISION_FORMS } from './decisions.ts'
import { DOCUMENT_FORMS } from './documents.ts'
import { FIRST_STEP_FORMS } from './first-steps.ts'
import type { PlainForm } from './form.ts'
import { HISTORY_FORMS } from './history.ts'
import { LEARNING_FORMS } from './learning.ts'
import { LEDGER_FORMS } from './ledger.ts'
import { QUESTION_FORMS } from './questions.ts'
import { RECORD_FORMS } from './record.ts'
import { REVIEW_FORMS } from './review.ts'
import { AFTER_WHAT_IF_FORMS, SUM_FORMS } from './sums.ts'
import { matchWhole } from './templates/template.ts'
import { UNSUPPORTED_FORMS } from './unsupported.ts'

/** In the order in which they're tried. `npm run docs` lists them in the manual, and a test says each of their examples. */
export const PLAIN_FORMS: readonly PlainForm[] = [
  ...AFTER_WHAT_IF_FORMS,
  ...DECISION_FORMS,
  ...RECORD_FORMS,
  ...LEDGER_FORMS,
  ...REVIEW_FORMS,
  ...QUESTION_FORMS,
  ...HISTORY_FORMS,
  ...ACTION_FORMS,
  ...DOCUMENT_FORMS,
  ...BUDGET_FORMS,
  ...SUM_FORMS,
  ...CHANNEL_FORMS,
  ...FIRST_STEP_FORMS,
  ...LEARNING_FORMS,
  ...UNSUPPORTED_FORMS,
]

/** Adds the message to a reading of it, with what the reply has to say about that reading. */
export const withMessageNotes = (candidate: Candidate, { message, scene }: OpenMessage): Candidate =>
  withNotes({ ...candidate, message }, message, scene.context)

const namesOutage = hasAnyOf('outage, incident, the start, the end')

/** Makes a change to an outage ask first if nothing says which one is meant. After "the wiki is down too", "it's back" may be the wiki. */
function markedIfUnsure(candidate: Candidate, { message, scene }: OpenMessage): Candidate {
  const { call } = candidate
  const { names, text } = message
  const changesOutage = call.command === 'slo' && ['edit', 'end'].includes(call.form) && !candidate.ask
  if (!changesOutage || scene.thread.isOnOutage) return candidate
  const namesService = words(text).some((word) => scene.slos.some((slo) => isOfService(slo, word)))
  const isNamed = names.length > 0 || namesService || namesOutage(text) || pointerIn(text).incident !== undefined
  return isNamed ? candidate : { ...candidate, call: withArguments(call, { unsure: 'yes' }) }
}

const asOneTemplate = cachePerObject((templates: readonly string[]) => templates.join('|'))

/** Of the forms that match the whole message, the first one that has a reading. */
async function matchForms(message: Message, scene: Scene): Promise<Candidate | undefined> {
  if (message.text.length > LONGEST_SENTENCE) return undefined
  for (const { templates, read } of PLAIN_FORMS) {
    const slots = matchWhole(asOneTemplate(templates), message, scene)
    const reading = slots && (await read(slots, message, scene))
    if (reading) return 'call' in reading ? reading : { call: reading }
  }
  return undefined
}

/** The call that a message makes as a plain form, if it's one. A form may name a person, so it's first tried with its mentions. */
export async function readForm(opened: OpenMessage): Promise<Candidate | undefined> {
  const { message, withMentions, scene } = opened
  const withPerson = withMentions === message ? undefined : await matchForms(withMentions, scene)
  const candidate = withPerson ?? (await matchForms(message, scene))
  return candidate && withMessageNotes(markedIfUnsure(candidate, opened), opened)
}

/** Whether the text is a plain form that reports an outage, such as "checkout is down". */
export async function isPlainReport(text: string, context: Context): Promise<boolean> {
  const candidate = await orQuestionBack(async () => readForm(await openMessage(text, context)))
  return candidate?.call.command === 'slo' && ['log', 'tell'].includes(candidate.call.form)
}

/** Answers a message that is a plain form. Undefined for any other. */
export async function answerForm(text: string, turn: AnswerTurn): Promise<Answered | undefined> {
  const candidate = await orQuestionBack(async () => readForm(await openMessage(text, turn.context)))
  return candidate && answerCall(withOnlyBudget(candidate, text, turn.context), turn)
}

/** Nobody may answer "Which SLO?", so such a report still has to be kept without one. */
export const isReportWithoutSlo = ({ event }: Answered): boolean =>
  event.form === 'tell' && event.code === 'which-slo'
