// Works out the edits that reword, split, move or drop a line, or that set an action's fields.

import { Refusal } from '../../../lib/refusal.ts'
import { nextIdOf } from '../../../store/action-progress.ts'
import { readingOf } from '../../../store/line-sources.ts'
import type { Edit, Line } from '../../../store/record.ts'
import { changedFields } from '../../record/permissions.ts'
import type { Reader, SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { added, changed, newId, newLine } from '../../record/rows.ts'
import { readActions } from '../actions/read.ts'
import { roleOf } from '../timeline/roles.ts'
import {
  actionFields,
  checkValuesFit,
  eventOf,
  itemsOf,
  type LineDraft,
  type LineValues,
  readLineTime,
} from './drafts.ts'
import { addedLine } from './save.ts'

export const STATES = ['done', 'open', 'drop'] as const
export type State = (typeof STATES)[number]

export interface LineChange extends LineValues {
  readonly state?: State | undefined
  /** The one of its owners whom `owner` replaces. */
  readonly from?: string | undefined
  /** Several lines of text split the line. */
  readonly text?: string | undefined
}

const dropped = (line: Line): Edit => changed('line', line, { isRemoved: true })

/**
 * A number counts within one review and one kind, so a line that leaves either is dropped and added anew. That way its old number is never
 * used twice. It keeps its readers, unless it was an unsorted note.
 */
export function replaced(line: Line, values: Partial<Line>, reader: Reader): Edit[] {
  const { number: _, privateTo, expiresAt, ...carried } = { ...line, ...values }
  const readers = line.kind === 'unsorted' ? {} : { privateTo, expiresAt }
  return [dropped(line), added('line', newLine({ ...carried, ...readers, id: nextIdOf(line, newId()) }, reader))]
}

const NO_ACTION = { owner: null, due: null, ticket: null, isDone: false } as const

/** A note that becomes an action keeps its words, and gets the owner and the day that they name. */
function asAction(words: string, { author, setBy }: Line, { review }: SeenReview, turn: Turn): Partial<Line> {
  // "I" is whoever wrote the note, and not whoever sorts it.
  const [only, other] = readActions(words, turn, review.zone, author === null ? setBy : '')
  return { happenedAt: null, ...(only && !other && { owner: only.owner, due: only.due }) }
}

function wordsFor(kind: Line['kind'], text: string, seen: SeenReview, reader: Reader): LineDraft {
  return { ...(kind === 'timeline' ? eventOf(text, seen, reader) : { kind, text }), isWorded: false }
}

function valuesFor(
  line: Line,
  change: LineChange,
  text: string | undefined,
  seen: SeenReview,
  reader: Turn,
): Partial<Line> {
  const { kind = line.kind, state, time } = change
  const isNewKind = kind !== line.kind
  return {
    ...(isNewKind && { kind, role: kind === 'timeline' ? roleOf(line.text) : null }),
    ...(isNewKind && (kind === 'action' ? asAction(text ?? line.text, line, seen, reader) : NO_ACTION)),
    ...(text !== undefined && text !== line.text && wordsFor(kind, text, seen, reader)),
    ...(time !== undefined && { happenedAt: readLineTime(time, line.happenedAt ?? undefined, seen, reader) }),
    ...(state !== undefined && { isDone: state === 'done' }),
    ...(state === 'open' && line.isDone && { reading: JSON.stringify({ ...readingOf(line), hasClosed: true }) }),
    ...actionFields(change, { ...reader.clock, zone: seen.review.zone }),
  }
}

/** Empty if the line is like that already. */
export function revisedLine(line: Line, change: LineChange, seen: SeenReview, reader: Turn): Edit[] {
  if (change.state === 'drop') return [dropped(line)]
  const kind = change.kind ?? line.kind
  checkValuesFit(kind, change)
  if (change.state && kind !== 'action')
    throw new Refusal(
      'bad-choice',
      "Only an action can be done or open, so I've changed nothing.",
      '/slo action done 1',
    )
  const [text, ...splitOff] = itemsOf(change.text ?? '')
  const values = valuesFor(line, change, text, seen, reader)
  const others = splitOff.map((each) =>
    addedLine({ happenedAt: line.happenedAt, ...wordsFor(kind, each, seen, reader) }, seen, reader),
  )
  if (changedFields(line, { ...line, ...values }).length === 0) return others
  // A decision stays that of whoever made it.
  const signed = { ...values, setBy: kind === 'decision' ? line.setBy : reader.context.asker.person }
  return [...(kind === line.kind ? [changed('line', line, signed)] : replaced(line, signed, reader)), ...others]
}
