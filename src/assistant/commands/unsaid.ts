// Tells whether people have said the words and the values of the assistant's edits. Otherwise those wait for a Yes.

import { namesOf } from '../../core/people.ts'
import { compact } from '../../core/reply.ts'
import { foundNamesOf } from '../../features/record/named-owners.ts'
import type { Reader } from '../../features/record/reader.ts'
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
async function isNamed(who: string, { text, material }: WhatWasSaid): Promise<boolean> {
  const { asker } = material.reader.context
  const authors = [mention(asker.person), ...material.thread.messages.map(({ author }) => author)]
  if (authors.includes(who) || (personOf(who) && text.includes(who))) return true
  const person = personOf(who)
  const name = person ? await allNamesOf(person, material.reader) : who
  const said = words(text).filter((word) => !isStop(word) || words(name).length === 1)
  return words(name).some((word) => said.some((each) => isSameWord(word, each)))
}

const LEVELS = ['zero', 'one', 'two', 'three', 'four', 'five']

/** People write SEV2 as "sev 2", "P2" or "a two". */
function hasSeverity(severity: string, { text }: WhatWasSaid): boolean {
  const [level] = /\d/.exec(severity) ?? []
  if (level === undefined) return text.toLowerCase().includes(severity.toLowerCase())
  return words(text).some((word) => word.replace(/^\p{L}+/u, '') === level || word === LEVELS[Number(level)])
}

function hasWords({ before, after }: Edit<'line'>, said: WhatWasSaid): boolean {
  if (!after || after.text === before?.text) return true
  if (after.kind === 'repeats') return pointsBack(said.message, Number(after.text.slice(1)))
  const { view, reader } = said.material
  const kept = [before, ...(view?.entries ?? []), ...(view?.unsorted ?? [])].map((entry) => entry?.text)
  const names = reader.slos.map(({ name }) => name)
  return saidIn(compact([said.text, view?.title, ...kept]).join('\n'), names)(after)
}

function hasEntryValues(edit: Edit<'line'>, { text, material, facts }: WhatWasSaid): boolean {
  const [ticket, time] = [newValue<Entry, 'ticket'>(edit, 'ticket'), newValue<Entry, 'happenedAt'>(edit, 'happenedAt')]
  if (ticket && !text.toLowerCase().includes(ticket.toLowerCase())) return false
  if (newValue<Entry, 'due'>(edit, 'due') && !namesDay(text)) return false
  const clockTime = time && dateTimeText(time, material.reader.clock.zone).slice(11, 16)
  return !clockTime || knownFigures(facts()).missingFrom(clockTime).length === 0
}

type IsSaid = (value: string, said: WhatWasSaid) => boolean | Promise<boolean>

const IS_SAID: Readonly<Record<FieldKind, IsSaid>> = {
  person: isNamed,
  severity: hasSeverity,
  words: (value, { text }) => hasWhole({ words: text.toLowerCase() }, value),
}

async function hasFields(edit: Edit<'incident'>, said: WhatWasSaid): Promise<boolean> {
  const checks = FIELD_NAMES.map((name) => {
    const value = newValue<Incident, FieldName>(edit, name)
    return !value || IS_SAID[INCIDENT_FIELDS[name].kind](value, said)
  })
  return (await Promise.all(checks)).every(Boolean)
}

async function hasOwners({ before, after }: Edit<'line'>, said: WhatWasSaid): Promise<boolean> {
  const added = ownersOf(after ?? {}).filter((each) => !ownersOf(before ?? {}).includes(each))
  return (await Promise.all(added.map((who) => isNamed(who, said)))).every(Boolean)
}

async function isSaid(edit: Edit, said: WhatWasSaid): Promise<boolean> {
  if (edit.kind === 'incident') return hasFields(edit, said)
  if (edit.kind === 'line') return hasWords(edit, said) && hasEntryValues(edit, said) && hasOwners(edit, said)
  return true
}

export async function areSaid(edits: readonly Edit[], message: string, dialogue: Dialogue): Promise<boolean> {
  const { material, facts } = dialogue
  const text = [...material.thread.messages.map((each) => each.text), message].join('\n')
  const said = { material, facts, message, text }
  return (await Promise.all(edits.map((edit) => isSaid(edit, said)))).every(Boolean)
}
