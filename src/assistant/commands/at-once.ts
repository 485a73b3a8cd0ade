// Decides which of the assistant's edits are saved without a Yes: an owner's word on their own action, and harmless ones that people have said.

import { Stopped } from '../../core/ask-first.ts'
import type { ScreenedChange } from '../../core/context.ts'
import { namesOf } from '../../core/people.ts'
import { LINKABLE } from '../../core/replies/links.ts'
import { compact } from '../../core/reply.ts'
import { needsMember } from '../../features/record/approvers.ts'
import { foundNamesOf } from '../../features/record/named-owners.ts'
import { reachesOthers } from '../../features/record/permissions.ts'
import type { Reader } from '../../features/record/reader.ts'
import { changedFields, changesOnly } from '../../features/record/rows.ts'
import { mention, personOf } from '../../lib/format/mentions.ts'
import { ownersOf } from '../../lib/format/owners.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { FIELD_NAMES, type FieldKind, type FieldName, INCIDENT_FIELDS } from '../../store/incident-fields.ts'
import type { Edit, Entry, Incident } from '../../store/record.ts'
import { dateTimeText } from '../../values/time.ts'
import { knownFigures } from '../check/figures.ts'
import { isSameWord, namesDay, pointsBack, saidIn } from '../check/said.ts'
import type { Dialogue } from '../dialogue.ts'
import { hasWhole } from '../messages/reading/material.ts'
import { isAskersOwn } from '../thread/kept.ts'
import type { Work } from './work.ts'

const OF_INCIDENT: readonly (keyof Incident)[] = FIELD_NAMES
/** Any other field drops an entry, moves it, or changes who may read it. */
const OF_ENTRY: readonly (keyof Entry)[] = [
  ...(['text', 'kind', 'number', 'happenedAt', 'role', 'isDone', 'owner', 'due', 'ticket', 'repeats'] as const),
  ...(['setBy', 'isWorded', 'reading', 'author', 'link', 'expiresAt', 'remindedOf'] as const),
]

/** Whether an edit only adds a review, adds or changes an entry, or sets an incident's fields, such as its severity. */
function isHarmless(edit: Edit): boolean {
  if (edit.kind === 'review') return edit.before === null
  if (edit.kind === 'incident') {
    const { before, after } = edit
    if (!before || !after) return false
    // Whoever changes an incident that the model has read from messages makes it their own.
    const isTakeover = (name: keyof Incident): boolean => name === 'toldBy' && before.toldBy === 'model'
    return changedFields(before, after).every((name) => OF_INCIDENT.includes(name) || isTakeover(name))
  }
  if (edit.kind !== 'line' || !edit.after || edit.after.isRemoved || edit.after.kind === 'detected') return false
  return !edit.before || changedFields(edit.before, edit.after).every((name) => OF_ENTRY.includes(name))
}

/**
 * Whether a person's message only moves, closes or reopens an action of their own, as "push it to 12 March" does. Planted text could ask
 * for that too, so a new day needs one in the message, and a question closes nothing.
 */
function isOwnersUpdate({ kind, before, after }: Edit, person: string, message: string): boolean {
  if (kind !== 'line' || before?.kind !== 'action' || !after || !ownersOf(before).includes(mention(person)))
    return false
  if (after.due !== before.due && !namesDay(message)) return false
  if (after.isDone !== before.isDone && message.endsWith('?')) return false
  return changesOnly(before, after, ['due', 'isDone', 'setBy', 'reading', 'remindedOf'])
}

const hasNewWords = (edit: Edit): edit is Edit<'line'> & { readonly after: Entry } =>
  edit.kind === 'line' && edit.after !== null && edit.after.text !== edit.before?.text

export const isCopied = (words: string, message: string): boolean =>
  message.toLowerCase().includes(words.toLowerCase())

/** Whether the material has each address in a text. One that the model made up could carry private words to a stranger. */
export const hasKnownLinks = (text: string, facts: string): boolean =>
  (text.match(LINKABLE) ?? []).every((address) => facts.includes(address))

/** The lengths, shares and amounts of money in a text that the material lacks. */
export const unknownFigures = (text: string, facts: string): string[] =>
  /\d/.test(text) ? knownFigures(facts).missingFrom(text, [], true) : []

interface WhatWasSaid extends Pick<Dialogue, 'material' | 'facts'> {
  readonly message: string
  /** The thread's messages and the last one, without Nines' replies. */
  readonly text: string
}

/** The value that an edit gives a field. Undefined if that stays as it is, or is emptied. */
function newValue<R, K extends keyof R>({ before, after }: { before: R | null; after: R | null }, name: K) {
  return (after?.[name] !== before?.[name] && after?.[name]) || undefined
}

async function allNamesOf(person: string, reader: Reader): Promise<string> {
  const [shown, found] = await Promise.all([namesOf(reader.context.asker, [person]), foundNamesOf(person, reader)])
  return [...new Set(compact([shown.get(person), ...found]))].join(' ')
}

/** A person counts if they have written in the thread, as with "I'll take it", or if somebody has named them. */
async function isPersonNamed(who: string, { text, material }: WhatWasSaid): Promise<boolean> {
  const { asker } = material.reader.context
  const authors = [mention(asker.person), ...material.thread.messages.map(({ author }) => author)]
  if (authors.includes(who) || (personOf(who) && text.includes(who))) return true
  const person = personOf(who)
  const name = person ? await allNamesOf(person, material.reader) : who
  const saidWords = words(text).filter((word) => !isStop(word) || words(name).length === 1)
  return words(name).some((word) => saidWords.some((saidWord) => isSameWord(word, saidWord)))
}

const LEVELS = ['zero', 'one', 'two', 'three', 'four', 'five']

/** People write SEV2 as "sev 2", "P2" or "a two". */
function isSeveritySaid(severity: string, { text }: WhatWasSaid): boolean {
  const [level] = /\d/.exec(severity) ?? []
  if (level === undefined) return text.toLowerCase().includes(severity.toLowerCase())
  return words(text).some((word) => word.replace(/^\p{L}+/u, '') === level || word === LEVELS[Number(level)])
}

function areWordsSaid({ before, after }: Edit<'line'>, said: WhatWasSaid): boolean {
  if (!after || after.text === before?.text) return true
  if (after.kind === 'repeats') return pointsBack(said.message, Number(after.text.slice(1)))
  const { view, reader } = said.material
  const existingTexts = [before, ...(view?.entries ?? []), ...(view?.unsorted ?? [])].map((entry) => entry?.text)
  const sloNames = reader.slos.map(({ name }) => name)
  return saidIn(compact([said.text, view?.title, ...existingTexts]).join('\n'), sloNames)(after)
}

function areValuesSaid(edit: Edit<'line'>, { text, material, facts }: WhatWasSaid): boolean {
  const ticket = newValue<Entry, 'ticket'>(edit, 'ticket')
  const time = newValue<Entry, 'happenedAt'>(edit, 'happenedAt')
  if (ticket && !text.toLowerCase().includes(ticket.toLowerCase())) return false
  if (newValue<Entry, 'due'>(edit, 'due') && !namesDay(text)) return false
  const clockTime = time && dateTimeText(time, material.reader.clock.zone).slice(11, 16)
  return !clockTime || knownFigures(facts()).missingFrom(clockTime).length === 0
}

const FIELD_CHECKS: Readonly<Record<FieldKind, (value: string, said: WhatWasSaid) => boolean | Promise<boolean>>> = {
  person: isPersonNamed,
  severity: isSeveritySaid,
  words: (value, { text }) => hasWhole({ words: text.toLowerCase() }, value),
}

const allHold = async (checks: readonly (boolean | Promise<boolean>)[]): Promise<boolean> =>
  (await Promise.all(checks)).every(Boolean)

/** Whether people have said the words, the values and the owners that an edit brings. */
async function isSaid(edit: Edit, said: WhatWasSaid): Promise<boolean> {
  if (edit.kind === 'incident') {
    const checks = FIELD_NAMES.map((name) => {
      const value = newValue<Incident, FieldName>(edit, name)
      return !value || FIELD_CHECKS[INCIDENT_FIELDS[name].kind](value, said)
    })
    return allHold(checks)
  }
  if (edit.kind !== 'line') return true
  if (!areWordsSaid(edit, said) || !areValuesSaid(edit, said)) return false
  const newOwners = ownersOf(edit.after ?? {}).filter((owner) => !ownersOf(edit.before ?? {}).includes(owner))
  return allHold(newOwners.map((owner) => isPersonNamed(owner, said)))
}

/** Whether the asker has typed the message, and it only moves, closes or reopens their own actions. That never needs a Yes. */
function isFromOwner(edits: readonly Edit[], { context, dialogue, message }: Work): boolean {
  const { reader } = dialogue.material
  const mayMake = (edit: Edit): boolean =>
    isOwnersUpdate(edit, context.asker.person, message) &&
    (reader.viewer.role === 'member' || !needsMember(edit, reader))
  return isAskersOwn(message, context) && edits.every(mayMake)
}

/** Whether the edits are harmless, nobody can have planted them, and people have said what they hold. */
async function areSafe(edits: readonly Edit[], { dialogue, message, model }: Work): Promise<boolean> {
  const { material, facts } = dialogue
  // In a closed place, the model has seen words that mustn't get into the workspace's rows unasked.
  if (edits.some((edit) => reachesOthers(edit, material.reader)) || !edits.every(isHarmless)) return false
  const isSound = (words: string): boolean =>
    model.mayWrite ? unknownFigures(words, facts()).length === 0 : isCopied(words, message)
  if (!edits.filter(hasNewWords).every(({ after }) => isSound(after.text)) || !(await dialogue.isTrusted()))
    return false
  const text = [...material.thread.messages.map((earlier) => earlier.text), message].join('\n')
  return allHold(edits.map((edit) => isSaid(edit, { material, facts, message, text })))
}

/** Resolves to the edits to save at once, with a mark on entries that the model has worded. Rejects if they have to wait for a Yes. */
export async function screenChange(change: ScreenedChange, work: Work): Promise<Edit[]> {
  const { edits, question } = change
  if (work.mode !== 'message' || question) throw new Stopped(change)
  if (isFromOwner(edits, work)) return [...edits]
  if (!(await areSafe(edits, work))) throw new Stopped(change)
  return edits.map((edit) =>
    hasNewWords(edit) && !isCopied(edit.after.text, work.message)
      ? { ...edit, after: { ...edit.after, isWorded: true } }
      : edit,
  )
}
