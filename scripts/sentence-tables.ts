// The plain forms in docs/reference/sentences.md.

import { ACTION_FORMS } from '../src/sentences/forms/action-list.ts'
import { PLAIN_FORMS } from '../src/sentences/forms/answer.ts'
import { BUDGET_FORMS } from '../src/sentences/forms/budget.ts'
import { CHANNEL_FORMS } from '../src/sentences/forms/channel.ts'
import type { PlainForm } from '../src/sentences/forms/form.ts'
import { HISTORY_FORMS } from '../src/sentences/forms/history.ts'
import { LEARNING_FORMS } from '../src/sentences/forms/learning.ts'
import { LEDGER_FORMS } from '../src/sentences/forms/ledger.ts'
import { QUESTION_FORMS } from '../src/sentences/forms/questions.ts'
import { RECORD_FORMS } from '../src/sentences/forms/record.ts'
import { REVIEW_FORMS } from '../src/sentences/forms/review.ts'
import { SUM_FORMS } from '../src/sentences/forms/sums.ts'
import { UNSUPPORTED_FORMS } from '../src/sentences/forms/unsupported.ts'
import { cell } from './markdown.ts'

/** These get a description, since a remark such as "it's back" doesn't say what it changes. */
const CHANGES = [...RECORD_FORMS, ...LEDGER_FORMS, ...REVIEW_FORMS, ...CHANNEL_FORMS]

/** These say what they ask for, so their examples are enough. */
const REQUESTS: Readonly<Record<string, readonly PlainForm[]>> = {
  'This incident': QUESTION_FORMS,
  'Past incidents': HISTORY_FORMS,
  Actions: ACTION_FORMS,
  'Budgets and targets': [...BUDGET_FORMS, ...SUM_FORMS],
  'Learning and the quiz': LEARNING_FORMS,
  'What Nines declines': UNSUPPORTED_FORMS,
}

function exampleList(title: string, forms: readonly PlainForm[]): string[] {
  return [`## ${title}`, '', ...forms.map(({ examples }) => `- ${examples.join(' · ')}`), '']
}

const row = ({ does, examples }: PlainForm): string => `| ${does} | ${examples.map(cell).join('<br>')} |`

export function sentenceTables(): string[] {
  const listed = new Set([...CHANGES, ...Object.values(REQUESTS).flat()])
  const others = PLAIN_FORMS.filter((form) => !listed.has(form))
  return [
    'A form has to match the whole message, though close wordings work too. A short one such as "why?" refers to the last reply.',
    '',
    ...Object.entries(REQUESTS).flatMap(([title, forms]) => exampleList(title, forms)),
    ...exampleList('Other requests', others),
    '## Changes to reviews, SLOs and settings',
    '',
    '| What it does | For example |',
    '|---|---|',
    ...CHANGES.map(row),
    '',
  ]
}
