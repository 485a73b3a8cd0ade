// The tables of plain forms in docs/reference/sentences.md.

import { CHANNEL_FORMS } from '../src/english/plain-forms/channel.ts'
import type { PlainForm } from '../src/english/plain-forms/form.ts'
import { LEDGER_FORMS } from '../src/english/plain-forms/ledger.ts'
import { RECORD_FORMS } from '../src/english/plain-forms/record.ts'
import { REVIEW_FORMS } from '../src/english/plain-forms/review.ts'
import { PLAIN_FORMS } from '../src/english/plain-forms/table.ts'
import { PHRASES } from '../src/english/templates/phrases.ts'
import { SLOTS } from '../src/english/templates/slots.ts'
import { cell } from './markdown.ts'

/** People need to know which words change data without a question, so these come with their templates. */
const CHANGES = [...RECORD_FORMS, ...LEDGER_FORMS, ...REVIEW_FORMS, ...CHANNEL_FORMS]

const quote = (text: string): string => `\`${cell(text)}\``
const row = ({ does, examples }: PlainForm): string => `| ${does} | ${examples.map(cell).join('<br>')} |`

/** A template with the phrases that it uses, and theirs. */
const withPhrases = (template: string): string =>
  template.replace(/<([\w-]+)>/g, (mark, name: string) => `${mark} ${withPhrases(PHRASES[name] ?? '')}`)

export function sentenceTables(): string[] {
  const used = withPhrases(`<opening> <closing> ${CHANGES.flatMap(({ templates }) => templates).join(' ')}`)
  return [
    '## Plain forms',
    '',
    'A form has to match the whole message. If it could mean something else in your thread, Nines asks first.',
    '',
    '### Questions and other requests',
    '',
    'Many close wordings work too.',
    '',
    '| What it does | For example |',
    '|---|---|',
    ...PLAIN_FORMS.filter((form) => !CHANGES.includes(form)).map(row),
    '',
    '### Changes to reviews, SLOs and settings',
    '',
    'In a template, `(a|b)` is one of the two, and you can leave out `[a]`. Any form may start with `<opening>` and end with `<closing>`.',
    '',
    '| What it does | For example | Templates |',
    '|---|---|---|',
    ...CHANGES.map((form) => `${row(form)} ${form.templates.map(quote).join('<br>')} |`),
    '',
    '| Phrase | Stands for |',
    '|---|---|',
    ...Object.entries(PHRASES)
      .filter(([name]) => used.includes(`<${name}>`))
      .map(([name, template]) => `| \`<${name}>\` | ${quote(template)} |`),
    '',
    '| Slot | Takes |',
    '|---|---|',
    ...Object.entries(SLOTS)
      .filter(([name]) => used.includes(`{${name}}`))
      .map(([name, { takes }]) => `| \`{${name}}\` | ${takes} |`),
    '',
  ]
}
