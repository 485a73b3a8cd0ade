// All plain forms. `npm run docs` lists them in docs/reference/sentences.md, and a test says each of their examples.

import { ACTION_FORMS } from './action-list.ts'
import { AFTER_WHAT_IF_FORMS } from './after-what-if.ts'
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
import { SUM_FORMS } from './sums.ts'
import { UNSUPPORTED_FORMS } from './unsupported.ts'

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
