// Describes a review's entry, in words and as JSON. Every reply uses these, so that an entry reads the same everywhere.

import { z } from 'zod'
import { compact } from '../../../core/reply.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import type { Entry } from '../../../store/record.ts'
import { todayOf } from '../../../values/day.ts'
import { dueText } from '../../../values/due-day.ts'
import { dateOf } from '../../../values/time.ts'
import { isoText, shortTimeText } from '../../../values/time-text.ts'
import type { Reader } from '../../record/reader.ts'
import { type History, NO_HISTORY, slipOf, slipText } from '../actions/history.ts'

export const entryFields = z.strictObject({
  kind: z.string(),
  number: z.number(),
  text: z.string(),
  at: z.string().optional(),
  role: z.string().optional(),
  done: z.boolean().optional(),
  /** The first of its owners. */
  owner: z.string().optional(),
  owners: z.array(z.string()).optional(),
  due: z.string().optional(),
  /** Only of an action that has had another day. */
  firstDue: z.string().optional(),
  moves: z.number().optional(),
  ticket: z.string().optional(),
})
export type EntryJson = z.infer<typeof entryFields>

export function ownersJson(entry: Pick<Entry, 'owner'>): Pick<EntryJson, 'owner' | 'owners'> {
  const [owner, ...others] = ownersOf(entry)
  return owner === undefined ? {} : { owner, owners: [owner, ...others] }
}

export function entryJson({ kind, number, text, happenedAt, role, isDone, owner, due, ticket }: Entry): EntryJson {
  return {
    kind,
    number,
    text,
    ...(happenedAt !== null && { at: isoText(happenedAt) }),
    ...(role !== null && { role }),
    ...(kind === 'action' && { done: isDone }),
    ...ownersJson({ owner }),
    ...(due !== null && { due }),
    ...(ticket !== null && { ticket }),
  }
}

export const entriesJson = (entries: readonly Entry[], history: History): EntryJson[] =>
  entries.map((entry) => ({ ...entryJson(entry), ...slipOf(entry, history) }))

type Timed = Pick<Reader, 'clock'>

export const isOverdue = ({ due, isDone }: Entry, { clock }: Timed): boolean =>
  !isDone && due !== null && due < todayOf(clock).toString()

/** Such as "Ben, due Fri 12 Feb, first 5 Feb, moved once, OPS-412", or "no owner". */
export function actionState(action: Entry, reader: Timed, history = NO_HISTORY): string {
  const { owner, due, ticket, isDone } = action
  if (isDone) return compact([owner, 'done', ticket]).join(', ')
  const slip = slipText(action, history)
  const day = due && `${isOverdue(action, reader) ? 'overdue since' : 'due'} ${dueText(due, reader.clock)}`
  return compact([owner ?? 'no owner', day ?? (slip && 'no due day'), slip, ticket]).join(', ')
}

/** Its words without its kind. An event has its time in front, and an action its state behind. */
export function entryText(entry: Entry, reader: Timed, history = NO_HISTORY): string {
  if (entry.kind === 'action') return `${entry.text} (${actionState(entry, reader, history)})`
  if (entry.kind !== 'timeline' || entry.happenedAt === null) return entry.text
  return `${shortTimeText(entry.happenedAt, reader.clock)} ${entry.text}`
}

/** Such as "Kai, 6 May 2027". A model's entry without an author was made by nobody whom Nines can name. */
export function decidedText({ author, setBy, reading, happenedAt, addedAt }: Entry, { clock }: Timed): string {
  const who = author ?? (reading === null && setBy !== '' && mention(setBy))
  return compact([who, dateOf(happenedAt ?? addedAt, clock.zone).toLocaleString('en-GB', { dateStyle: 'long' })]).join(
    ', ',
  )
}
