// All plain forms, with the readings that rest on this half's record.

import { ACTION_FORMS } from '../../../sentences/plain-forms/action-list.ts'
import { BUDGET_FORMS } from '../../../sentences/plain-forms/budget.ts'
import { CHANNEL_FORMS } from '../../../sentences/plain-forms/channel.ts'
import { DOCUMENT_FORMS } from '../../../sentences/plain-forms/documents.ts'
import { FIRST_STEP_FORMS } from '../../../sentences/plain-forms/first-steps.ts'
import { matchForms } from '../../../sentences/plain-forms/form.ts'
import { HISTORY_FORMS } from '../../../sentences/plain-forms/history.ts'
import { LEARNING_FORMS } from '../../../sentences/plain-forms/learning.ts'
import { LEDGER_FORMS } from '../../../sentences/plain-forms/ledger.ts'
import { QUESTION_FORMS } from '../../../sentences/plain-forms/questions.ts'
import { RECORD_FORMS } from '../../../sentences/plain-forms/record.ts'
import { REVIEW_FORMS } from '../../../sentences/plain-forms/review.ts'
import { SUM_FORMS } from '../../../sentences/plain-forms/sums.ts'
import { UNSUPPORTED_FORMS } from '../../../sentences/plain-forms/unsupported.ts'
import type { Intent } from '../intent.ts'
import { ACTION_READS } from './action-list.ts'
import { BUDGET_READS } from './budget.ts'
import { CHANNEL_READS } from './channel.ts'
import { DOCUMENT_READS } from './documents.ts'
import { type PlainForm, withReads } from './form.ts'
import { HISTORY_READS } from './history.ts'
import { LEDGER_READS } from './ledger.ts'
import { QUESTION_READS } from './questions.ts'
import { RECORD_READS } from './record.ts'
import { REVIEW_READS } from './review.ts'

export const PLAIN_FORMS: readonly PlainForm[] = [
  ...withReads(RECORD_FORMS, RECORD_READS),
  ...withReads(LEDGER_FORMS, LEDGER_READS),
  ...withReads(REVIEW_FORMS, REVIEW_READS),
  ...withReads(QUESTION_FORMS, QUESTION_READS),
  ...withReads(HISTORY_FORMS, HISTORY_READS),
  ...withReads(ACTION_FORMS, ACTION_READS),
  ...withReads(DOCUMENT_FORMS, DOCUMENT_READS),
  ...withReads(BUDGET_FORMS, BUDGET_READS),
  ...SUM_FORMS,
  ...withReads(CHANNEL_FORMS, CHANNEL_READS),
  ...FIRST_STEP_FORMS,
  ...LEARNING_FORMS,
  ...UNSUPPORTED_FORMS,
]

export const PLAIN_FORM: Intent = {
  name: 'a plain form',
  stage: 'plain',
  catches: '/slo set api 99.9 || api went down at 14:02',
  leaves: '/slo set api 99.9 || api went down at 14:02?',
  propose: (message, readerContext) => matchForms(PLAIN_FORMS, message, readerContext),
}
