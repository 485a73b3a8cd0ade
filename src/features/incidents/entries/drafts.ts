// Turns the text of a note into new entries: finds their kinds, an event's time, and an action's owner and day.

import { compact } from '../../../core/reply.ts'
import { amendingRefusal, Refusal } from '../../../lib/refusal.ts'
import type { Entry, EntryKind } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dueDay } from '../../../values/due-day.ts'
import { type Stamp, stampsIn } from '../../../values/stamps.ts'
import { withoutStamp } from '../../../values/timeline/lines.ts'
import { roleOf } from '../../../values/timeline/roles.ts'
import type { Clock } from '../../../values/types.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import type { Turn } from '../../record/confirmation.ts'
import { LEEWAY_MS } from '../../record/phases.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import { isRunning, sizeOf, startOf } from '../../record/size.ts'
import { type Action, owners, readActions, withinMostOwners } from '../actions/parse/action.ts'
import { NOTE_EXAMPLE, readInstant } from '../options.ts'
import { BULLET, type EntryToKeep, entriesToKeep } from './parse/labels.ts'

export type EntryDraft = Pick<Entry, 'kind' | 'text'> & Partial<Entry>

/** The options that an entry can get besides its words. An empty text clears the field. */
export interface EntryValues {
  readonly kind?: EntryKind | undefined
  readonly time?: string | undefined
  readonly owner?: string | undefined
  readonly due?: string | undefined
  readonly ticket?: string | undefined
}

export const hasActionValues = ({ owner, due, ticket }: EntryValues): boolean =>
  [owner, due, ticket].some((value) => value !== undefined)

/** The clock for reading a typed time: in the asker's zone, or in the review's if theirs isn't known. */
export const clockIn = ({ review }: SeenReview, { clock }: Reader): Clock =>
  clock.isAssumed ? { ...clock, zone: review.zone } : clock

/** A time without a day falls on the day that puts it nearest to one of the review's outages. */
function nearOutage(typed: string, seen: SeenReview, reader: Reader): Ms {
  const clock = clockIn(seen, reader)
  const candidates = seen.incidents.map((incident) => {
    const at = readInstant(typed, 'time', startOf(incident), clock)
    const gaps = sizeOf(incident, reader.now).map(({ from, to }) => Math.max(from - at, at - to, 0))
    return { at, gap: Math.min(...gaps) }
  })
  return candidates.sort((a, b) => a.gap - b.gap)[0]?.at ?? readInstant(typed, 'time', undefined, clock)
}

/** Parses an entry's time, such as "14:22" or "now". Without a day it falls closest to `near`, or else to the outage. */
export function readEntryTime(typed: string, near: Ms | undefined, seen: SeenReview, reader: Reader): Ms {
  if (typed.toLowerCase() === 'now') return reader.now
  function parse(): Ms {
    const at =
      near === undefined ? nearOutage(typed, seen, reader) : readInstant(typed, 'time', near, clockIn(seen, reader))
    // A bare time of day may be a step that's planned for later today.
    if (at > reader.now + LEEWAY_MS && valuesIn(typed).some(namesDay))
      throw new Refusal('bad-when', "That's in the future. When did it happen?")
    return at
  }
  return amendingRefusal(parse, (refusal) => refusal.at('time', '/slo note 14:22 rollback started'))
}

export const actionFields = ({ owner, due, ticket }: EntryValues, clock: Clock): Partial<Entry> => ({
  ...(owner !== undefined && { owner: owner || null }),
  ...(due !== undefined && { due: dueDay(due, clock) }),
  ...(ticket !== undefined && { ticket: ticket || null }),
})

const misplacedValue = (why: string, example: string): Refusal =>
  new Refusal('bad-choice', `${why}, so I've changed nothing.`, example)

/** Throws a Refusal if a value was given that an entry of this kind can't have. */
export function checkValuesFit(kind: EntryKind, values: EntryValues & { readonly state?: string | undefined }): void {
  if (kind !== 'action' && hasActionValues(values))
    throw misplacedValue(
      'Only an action has an owner, a due day or a ticket',
      '/slo note action: add fencing owner=Mia',
    )
  if (kind === 'action' && values.time !== undefined)
    throw misplacedValue('An action has a due day and no time', '/slo note action: add fencing due=Friday')
  if (kind !== 'action' && values.state)
    throw misplacedValue('Only an action can be done or open', '/slo action done 1')
}

/** The time that a text begins with. "T+5" is none, because it needs another line. */
function leadingStamp(text: string): Stamp | undefined {
  const [first] = stampsIn(text)
  const isLeading = first && first.later === undefined && /^(?:\W*|at )$/i.test(text.slice(0, first.from))
  return isLeading ? first : undefined
}

export const itemsOf = (text: string): string[] =>
  compact(text.split('\n').map((line) => line.replace(BULLET, '').trim()))

/** Splits a note into entries with their kinds. Without a label or a time, it's a plain note. */
export function sortedEntries(text: string, values: EntryValues): readonly EntryToKeep[] {
  if (values.kind) return [{ kind: values.kind, text }]
  const items = itemsOf(text)
  if (items.every(leadingStamp)) return items.map((item) => ({ kind: 'timeline', text: item }))
  const labelled = entriesToKeep(text)
  if (labelled.length > 0) return labelled
  if (/^[^:]{1,30}:\s*$/.test(text)) throw new Refusal('missing', 'What should I add?', NOTE_EXAMPLE)
  if (hasActionValues(values)) return [{ kind: 'action', text }]
  return [{ kind: values.time === undefined ? 'note' : 'timeline', text }]
}

/** An event, with the time that its text begins with taken out. A range's end stays in the text, since an entry has one time. */
export function eventOf(typed: string, seen: SeenReview, reader: Reader): EntryDraft {
  const stamp = leadingStamp(typed)
  if (!stamp) return { kind: 'timeline', text: typed, role: roleOf(typed) }
  const words = withoutStamp(typed, { from: 0, to: Math.max(stamp.to, stamp.until?.to ?? 0) }) || typed
  const text = stamp.until && words !== typed ? `${words} (until ${stamp.until.time})` : words
  const happenedAt = readEntryTime(
    compact([stamp.day, stamp.time, stamp.zoneName]).join(' '),
    undefined,
    seen,
    reader,
  )
  return { kind: 'timeline', text, happenedAt, role: roleOf(text) }
}

/**
 * Drafts the actions in a text such as "add fencing, Mia, Friday". Options beat the label, which beats the words.
 * With `kind=action` the text stays whole, unless it names an owner or a day that no option does.
 */
function actionsOf(entry: EntryToKeep, values: EntryValues, seen: SeenReview, turn: Turn): EntryDraft[] {
  const clock = { ...turn.clock, zone: seen.review.zone }
  const parsed = readActions(entry.text, turn, seen.review.zone)
  const addsValue = ({ owner, due }: Action): boolean =>
    (owner !== null && values.owner === undefined) || (due !== null && values.due === undefined)
  const keepsText =
    parsed.length === 0 || (values.kind !== undefined && !entry.text.includes('\n') && !parsed.some(addsValue))
  return (keepsText ? [{ text: entry.text }] : parsed).map((action) => {
    const { text, owner } = withinMostOwners({ text: action.text, owner: entry.owner })
    const ofLabel = { owner: owner ? owners.read(owner, turn.context) : undefined, due: entry.due }
    const fields = { ...actionFields(ofLabel, clock), ...actionFields(values, clock) }
    return { kind: 'action', ...action, text, isDone: entry.done === 1, ...fields }
  })
}

/** Drafts what to store for one labelled text. While the outage is running, an entry without a time gets the current one. */
export function draftsOf(entry: EntryToKeep, values: EntryValues, seen: SeenReview, turn: Turn): EntryDraft[] {
  const { kind, text } = entry
  if (kind === 'action') return actionsOf(entry, values, seen, turn)
  if (values.time !== undefined) {
    const happenedAt = readEntryTime(values.time, undefined, seen, turn)
    return [{ kind, text, happenedAt, role: kind === 'timeline' ? roleOf(text) : null }]
  }
  const happenedAt =
    kind !== 'title' && seen.incidents.some((incident) => isRunning(incident, turn.now)) ? turn.now : null
  return [{ happenedAt, ...(kind === 'timeline' ? eventOf(text, seen, turn) : { kind, text }) }]
}
