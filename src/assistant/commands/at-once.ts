// Decides which of the assistant's edits may be saved without a Yes. It's all pure.

import { LINKABLE } from '../../core/replies/links.ts'
import { changedFields, changesOnly } from '../../features/record/rows.ts'
import { mention } from '../../lib/format/mentions.ts'
import { ownersOf } from '../../lib/format/owners.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Edit, Entry, Incident } from '../../store/record.ts'
import { knownFigures } from '../check/figures.ts'
import { namesDay } from '../check/said.ts'

const OF_INCIDENT: readonly (keyof Incident)[] = FIELD_NAMES
/** Any other field drops an entry, moves it, or changes who may read it. */
const OF_ENTRY: readonly (keyof Entry)[] = [
  ...(['text', 'kind', 'number', 'happenedAt', 'role', 'isDone', 'owner', 'due', 'ticket', 'repeats'] as const),
  ...(['setBy', 'isWorded', 'reading', 'author', 'link', 'expiresAt', 'remindedOf'] as const),
]

function isHarmless(edit: Edit): boolean {
  if (edit.kind === 'review') return edit.before === null
  if (edit.kind === 'incident') {
    const { before, after } = edit
    // Whoever changes a reading's incident has made it their own.
    const changed =
      before && after && changedFields(before, after).filter((name) => name !== 'toldBy' || before.toldBy !== 'model')
    return changed?.every((name) => OF_INCIDENT.includes(name)) ?? false
  }
  if (edit.kind !== 'line' || !edit.after || edit.after.isRemoved || edit.after.kind === 'detected') return false
  return !edit.before || changedFields(edit.before, edit.after).every((name) => OF_ENTRY.includes(name))
}

/** Whether they only add or change entries, titles and the fields of incidents. */
export const areHarmless = (edits: readonly Edit[]): boolean => edits.every(isHarmless)

/**
 * Whether a person's message only moves, closes or reopens an action of their own, as "push it to 12 March" does. Planted text could ask
 * for that too, so a new day needs one in the message, and a question closes nothing.
 */
export function isOwnersWord({ kind, before, after }: Edit, person: string, message: string): boolean {
  if (kind !== 'line' || before?.kind !== 'action' || !after || !ownersOf(before).includes(mention(person)))
    return false
  if (after.due !== before.due && !namesDay(message)) return false
  if (after.isDone !== before.isDone && message.endsWith('?')) return false
  return changesOnly(before, after, ['due', 'isDone', 'setBy', 'reading', 'remindedOf'])
}

const hasNewWords = (edit: Edit): edit is Edit<'line'> & { readonly after: Entry } =>
  edit.kind === 'line' && edit.after !== null && edit.after.text !== edit.before?.text

/** The words that these edits give entries. */
export const newWords = (edits: readonly Edit[]): string[] => edits.filter(hasNewWords).map(({ after }) => after.text)

export const isCopied = (words: string, message: string): boolean => message.toLowerCase().includes(words.toLowerCase())

/** Whether the material has each address in a text. One that the model made up could carry private words to a stranger. */
export const hasKnownLinks = (text: string, facts: string): boolean =>
  (text.match(LINKABLE) ?? []).every((address) => facts.includes(address))

/** The lengths, shares and amounts of money in a text that the material lacks. */
export const unknownFigures = (text: string, facts: string): string[] =>
  /\d/.test(text) ? knownFigures(facts).missingFrom(text, [], true) : []

export const hasKnownFigures = (text: string, facts: string): boolean => unknownFigures(text, facts).length === 0

/** Marks the entries whose words the model has chosen. */
export const markedAsWorded = (edits: readonly Edit[], message: string): Edit[] =>
  edits.map((edit) =>
    hasNewWords(edit) && !isCopied(edit.after.text, message)
      ? { ...edit, after: { ...edit.after, isWorded: true } }
      : edit,
  )
