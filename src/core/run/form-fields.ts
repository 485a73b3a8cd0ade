// Fits the values of a form's fields to what platforms can show, and carries their @-mentions there and back.

import { mention, mentionsIn, mentionText, personOf } from '../../lib/format/mentions.ts'
import type { Asker } from '../asker.ts'
import type { Call, Raw } from '../call.ts'
import { namesOf } from '../people.ts'
import type { Field } from '../reply.ts'

/** The option in which a form's call remembers who its texts mention. No subcommand declares it. */
const MENTIONED = '@'

/**
 * Turns a person or date picker into a text field if its value is a typed name or day. The picker couldn't show that
 * value, and would send it back empty.
 */
export function shownField({ picks, ...field }: Field): Field {
  const { value = '' } = field
  const fits = picks === 'person' ? personOf(value) : picks !== 'date' || /^\d{4}-\d\d-\d\d$/.test(value)
  return picks && (fits || value === '') ? { ...field, picks } : field
}

/** Records in a form's call whom its text fields mention, because a text field shows mentions as plain names. */
export function withMentioned(call: Call, fields: readonly Field[]): Call {
  const texts = fields.map(({ picks, value = '' }) => (picks ? '' : value))
  const ids = mentionsIn(texts.join(' '))
  return ids.length > 0 ? { ...call, raw: { ...call.raw, [MENTIONED]: ids.map(mention).join('') } } : call
}

export const withoutMentioned = ({ raw: { [MENTIONED]: _, ...raw }, ...call }: Call): Call => ({ ...call, raw })

/** Returns the arguments of a submitted form. Names that stood for mentions become mentions again. */
export async function filledIn({ [MENTIONED]: mentioned = '', ...raw }: Raw, values: Raw, asker: Asker): Promise<Raw> {
  const names = await namesOf(asker, mentionsIn(mentioned))
  const ids = new Map(mentionsIn(mentioned).flatMap((id) => (names.has(id) ? [[mentionText(id, names), id]] : [])))
  if (ids.size === 0) return { ...raw, ...values }
  const longestFirst = [...ids.keys()].sort((a, b) => b.length - a.length).map(RegExp.escape)
  const name = new RegExp(`(?:${longestFirst.join('|')})(?![\\p{L}\\d])`, 'gu')
  const restored = (text: string): string => text.replace(name, (found) => mention(ids.get(found) ?? ''))
  return { ...raw, ...Object.fromEntries(Object.entries(values).map(([field, text]) => [field, restored(text)])) }
}
