// The options that set the fields of an incident, a review and an action. An incident's follow from `store/incident-fields.ts`.

import { type Option, optional } from '../../core/option.ts'
import { oneLine, withArticle } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import {
  FIELD_NAMES,
  type FieldKind,
  type FieldName,
  type FieldValues,
  LONGEST_FIELD,
  mapFields,
  type SomeFields,
} from '../../store/incident-fields.ts'
import { zone } from '../../values/asker-zone.ts'
import { due, NONE } from '../../values/due-day.ts'
import type { ValueKind } from '../../values/kind.ts'
import { leadingOwnWord, leadingWords } from '../../values/leading.ts'
import { readSeverity } from '../../values/severity.ts'
import { readTarget } from '../../values/target.ts'
import { SET_EXAMPLE } from '../slos/choose.ts'
import { readName } from '../slos/definition.ts'
import { failedCount } from '../slos/traffic.ts'
import { isTicket, owner, owners, readTicket } from './actions/parse/action.ts'
import { prose } from './options.ts'

/** A short text, where the value "none" clears the field. */
const clearable = (name: string, read: ValueKind<string>['read']): ValueKind<string> => ({
  name,
  expects: 'a word or two',
  example: SET_EXAMPLE,
  read: (text, context) => (NONE.test(text) ? '' : read(text, context)),
})

/** A word or two that the team chooses. */
const ownWord = (name: FieldName, read: (text: string) => string): ValueKind<string> => ({
  ...clearable(name, read),
  anyWords: true,
  leading: leadingOwnWord,
})

function readWords(name: FieldName, given: string): string {
  const words = oneLine(given)
  if (words.length <= LONGEST_FIELD) return words
  throw new Refusal('too-long', `I can only keep ${LONGEST_FIELD} characters for ${withArticle(name)}.`)
}

const VALUE_KINDS: Readonly<Record<FieldKind, (name: FieldName) => ValueKind<string>>> = {
  words: (name) => ownWord(name, (text) => readWords(name, text)),
  severity: (name) => ownWord(name, readSeverity),
  person: () => owner,
}

export const INCIDENT_OPTIONS = {
  ...mapFields((name, { kind, about }): Option<string | undefined> => optional(VALUE_KINDS[kind](name), about)),
  failed: optional(failedCount, 'Count of failed events'),
}

/** The fields that a call gives a value for, ready for an edit. An empty value becomes null, which clears the field. */
export function givenFields(args: SomeFields): Partial<FieldValues> {
  const given = FIELD_NAMES.filter((name) => args[name] !== undefined)
  return Object.fromEntries(given.map((name) => [name, args[name] || null]))
}

const title: ValueKind<string> = { ...prose, read: (text) => text.replace(/\s+/g, ' ') }
const percent = clearable('target', (text) => String(Number(`${readTarget(text).text}e2`)))
export const serviceName: ValueKind<string> = { ...clearable('name', readName), anyWords: true }

export const REVIEW_OPTIONS = {
  title: optional(title, "The review's title"),
  zone: optional(zone, 'The time zone that the review is shown in'),
  service: optional(serviceName, 'What was down, if it has no saved SLO'),
  target: optional(percent, 'The target to measure against, if no SLO is saved'),
}

const ticket: ValueKind<string> = {
  ...clearable('ticket', readTicket),
  leading: (text) => leadingWords(text, (words) => NONE.test(words) || isTicket(words)),
}

export const ACTION_OPTIONS = {
  owner: optional(owners, 'Of an action: one or two mentions or names, "me" or "nobody"'),
  due: optional(due, 'Of an action: Friday, 27 Nov, "in 2 weeks" or "none"'),
  ticket: optional(ticket, 'Of an action: a key such as OPS-412, or a link'),
}
