// Works out the edits that reword, split, move or drop an entry, or that set an action's fields.

import { nextIdOf, readingOf } from '../../../store/entries.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { roleOf } from '../../../values/timeline/roles.ts'
import type { Turn } from '../../record/confirmation.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { added, changed, changedFields, newEntry, newId } from '../../record/rows.ts'
import { readActions } from '../actions/parse/action.ts'
import {
  actionFields,
  checkValuesFit,
  type EntryDraft,
  type EntryValues,
  eventOf,
  itemsOf,
  readEntryTime,
} from './drafts.ts'
import { addedEntry } from './save.ts'

export const STATES = ['done', 'open', 'drop'] as const

export interface EntryChange extends EntryValues {
  readonly state?: (typeof STATES)[number] | undefined
  /** The one of its owners whom `owner` replaces. */
  readonly from?: string | undefined
  /** Several lines of text split the entry. */
  readonly text?: string | undefined
}

const dropped = (entry: Entry): Edit => changed('line', entry, { isRemoved: true })

/**
 * A number counts within one review and one kind, so an entry that leaves either is dropped and added anew. That way its old number is never
 * used twice. It keeps its readers, unless it was an unsorted note.
 */
export function replaced(entry: Entry, values: Partial<Entry>, reader: Reader): Edit[] {
  const { number: _, privateTo, expiresAt, ...carried } = { ...entry, ...values }
  const readers = entry.kind === 'unsorted' ? {} : { privateTo, expiresAt }
  return [dropped(entry), added('line', newEntry({ ...carried, ...readers, id: nextIdOf(entry, newId()) }, reader))]
}

const NO_ACTION = { owner: null, due: null, ticket: null, isDone: false } as const

/** A note that becomes an action keeps its words, and gets the owner and the day that they name. */
function asAction(words: string, { author, setBy }: Entry, { review }: SeenReview, turn: Turn): Partial<Entry> {
  // "I" is whoever wrote the note, and not whoever sorts it.
  const [only, other] = readActions(words, turn, review.zone, author === null ? setBy : '')
  return { happenedAt: null, ...(only && !other && { owner: only.owner, due: only.due }) }
}

function wordsFor(kind: Entry['kind'], text: string, seen: SeenReview, reader: Reader): EntryDraft {
  return { ...(kind === 'timeline' ? eventOf(text, seen, reader) : { kind, text }), isWorded: false }
}

/** The fields that a change sets. A new kind resets the old kind's fields, and named values come last, so they win. */
function changedValues(
  entry: Entry,
  change: EntryChange,
  text: string | undefined,
  seen: SeenReview,
  reader: Turn,
): Partial<Entry> {
  const { kind = entry.kind, state, time } = change
  const isNewKind = kind !== entry.kind
  return {
    ...(isNewKind && { kind, role: kind === 'timeline' ? roleOf(entry.text) : null }),
    ...(isNewKind && (kind === 'action' ? asAction(text ?? entry.text, entry, seen, reader) : NO_ACTION)),
    ...(text !== undefined && text !== entry.text && wordsFor(kind, text, seen, reader)),
    ...(time !== undefined && { happenedAt: readEntryTime(time, entry.happenedAt ?? undefined, seen, reader) }),
    ...(state !== undefined && { isDone: state === 'done' }),
    // Noting that it has been closed lets a later reading tell that somebody has reopened it.
    ...(state === 'open' && entry.isDone && { reading: JSON.stringify({ ...readingOf(entry), hasClosed: true }) }),
    ...actionFields(change, { ...reader.clock, zone: seen.review.zone }),
  }
}

/** The edits that apply a change to one entry. Empty if it's like that already. */
export function revisedEntry(entry: Entry, change: EntryChange, seen: SeenReview, reader: Turn): Edit[] {
  if (change.state === 'drop') return [dropped(entry)]
  const kind = change.kind ?? entry.kind
  checkValuesFit(kind, change)
  const [text, ...splitOff] = itemsOf(change.text ?? '')
  const values = changedValues(entry, change, text, seen, reader)
  const additions = splitOff.map((item) =>
    addedEntry({ happenedAt: entry.happenedAt, ...wordsFor(kind, item, seen, reader) }, seen, reader),
  )
  if (changedFields(entry, { ...entry, ...values }).length === 0) return additions
  // A decision stays that of whoever made it.
  const signed = { ...values, setBy: kind === 'decision' ? entry.setBy : reader.context.asker.person }
  return [...(kind === entry.kind ? [changed('line', entry, signed)] : replaced(entry, signed, reader)), ...additions]
}
