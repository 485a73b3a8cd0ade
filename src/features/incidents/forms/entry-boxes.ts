// Shows a review's entries as the rows of a form's boxes, and works out the edits from the rows that come back.

import type { Raw } from '../../../core/call.ts'
import { namesOf } from '../../../core/people.ts'
import { compact, type Field } from '../../../core/reply.ts'
import { mentionsIn, mentionText, replaceMentions } from '../../../lib/format/mentions.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Edit, Entry, EntryKind } from '../../../store/record.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { dateTimeText } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { ENTRY_KINDS, entryTitle, FIELDS, kindOfLabel } from '../../record/entry-kinds.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import type { SeenReview } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { owners, readTicket } from '../actions/parse/action.ts'
import { actionFields, clockIn, draftsOf, type EntryDraft, itemsOf } from '../entries/drafts.ts'
import { saysNothing } from '../entries/parse/labels.ts'
import { type EntryChange, revisedEntry } from '../entries/revise.ts'
import { addedEntry } from '../entries/save.ts'
import { checksum } from './open.ts'
import { inField } from './send.ts'

export const BOXES = {
  cause: { label: 'Cause', placeholder: 'Database failover' },
  fix: { label: 'Fix', placeholder: 'Rolled back' },
  actions: { label: 'Actions: what | who | by when', placeholder: 'Add a failover test | Tom | Friday' },
  entries: { label: 'Timeline, lessons and other entries', placeholder: 'Lesson: test the failover' },
} as const

type Box = keyof typeof BOXES
const BOX_NAMES = Object.keys(BOXES) as Box[]

/** Every platform can prefill 3,000 characters, and people need room to add some. */
const LONGEST_BOX = 2400

const OWN_BOXES: Partial<Record<Entry['kind'], Box>> = { cause: 'cause', fix: 'fix', action: 'actions' }

const boxOf = ({ kind }: Pick<Entry, 'kind'>): Box => OWN_BOXES[kind] ?? 'entries'

/** A review, and how its form writes things. */
export interface Page {
  readonly seen: SeenReview
  readonly turn: Turn
  /** A text as the form shows it, with names in place of mentions. */
  named(text: string): string
}

/** Looks up the names of those whom a review's entries mention, so that its form can show names in place of mentions. */
export async function openPage(seen: SeenReview, turn: Turn): Promise<Page> {
  const texts = seen.entries.flatMap(({ text, owner }) => compact([text, owner]))
  const names = await namesOf(turn.context.asker, mentionsIn(texts.join(' ')))
  return { seen, turn, named: (text) => replaceMentions(text, (id) => mentionText(id, names)) }
}

const editableEntries = ({ seen, turn }: Page): Entry[] =>
  seen.entries
    .filter((entry) => !FIELDS.includes(entry.kind) && mayWriteEntry(entry, turn, seen.incidents))
    .sort((a, b) => a.kind.localeCompare(b.kind) || a.number - b.number)

/** A bar parts an action's cells, so one in its own words is shown as a broken bar. */
const asCell = (text: string | null): string => oneLine(text ?? '').replaceAll('|', '¦')

/** An entry as a row of its box, such as "2. rotate the keys | Omar | 2027-05-14" or "Lesson: test the failover". */
function rowOf(entry: Entry, { seen, turn }: Page): string {
  const { kind, number, owner, due, ticket, isDone, happenedAt } = entry
  if (kind === 'action') {
    const cells = [entry.text, owner, due, ...compact([ticket, isDone && 'done'])]
    return `${number}. ${cells.map(asCell).join(' | ')}`.trim()
  }
  const label = boxOf(entry) === 'entries' && `${entryTitle(kind)}:`
  const time = kind === 'timeline' && happenedAt !== null && dateTimeText(happenedAt, clockIn(seen, turn).zone)
  return compact([label, time, oneLine(entry.text)]).join(' ')
}

const digestOfRow = (row: string, { named }: Page): string => checksum(oneLine(named(row)))

/** The entries that belong into a box, as far as their rows fit into it. */
function entriesInBox(box: Box, entries: readonly Entry[], page: Page): Entry[] {
  let length = 0
  return entries.filter((entry) => {
    if (boxOf(entry) !== box) return false
    length += page.named(rowOf(entry, page)).length + 1
    return length <= LONGEST_BOX
  })
}

/** The form's boxes. `shown` has the id and a digest of each entry in them, and `leftOut` counts those that have no room. */
export function entryBoxes(page: Page): { fields: Field[]; shown: string; leftOut: number } {
  const all = editableEntries(page)
  const shown = BOX_NAMES.flatMap((name) => entriesInBox(name, all, page))
  const fields = BOX_NAMES.map((name): Field => {
    const rows = shown.filter((entry) => boxOf(entry) === name).map((entry) => rowOf(entry, page))
    return { name, ...BOXES[name], long: true, optional: true, ...(rows.length > 0 && { value: rows.join('\n') }) }
  })
  const digests = shown.map((entry) => `${entry.id}:${digestOfRow(rowOf(entry, page), page)}`)
  return { fields, shown: digests.join(' '), leftOut: all.length - shown.length }
}

/** A row that somebody has typed or changed. */
interface Typed {
  readonly box: Box
  readonly kind: EntryKind
  readonly text: string
  /** The number before an action. */
  readonly number?: number
}

function kindLabelled(label: string): EntryKind | undefined {
  if (label === entryTitle('unsorted')) return 'unsorted'
  return ENTRY_KINDS.find((kind) => kind === kindOfLabel(label))
}

/** Parses one row of a box. A label, as in "Lesson: test the failover", gives it another kind than its box's. */
function parseRow(written: string, box: Box): Typed {
  const [, number, task = ''] = /^(\d+)\. (.*)/.exec(written) ?? []
  if (box === 'actions' && number) return { box, kind: 'action', text: task, number: Number(number) }
  const [row = ''] = itemsOf(written)
  if (box === 'actions') return { box, kind: 'action', text: row }
  const colon = row.indexOf(':')
  const labelled = colon > 0 ? kindLabelled(row.slice(0, colon)) : undefined
  if (labelled) return { box, kind: labelled, text: row.slice(colon + 1).trim() }
  if (box !== 'entries') return { box, kind: box, text: row }
  const beginsWithTime = stampsIn(row)[0]?.from === 0
  return { box, kind: beginsWithTime ? 'timeline' : 'note', text: row }
}

/** Parses an action's row, such as "add a probe | Tom | Friday | done", into the values that differ from the `old` action's. */
function actionChange(row: string, old: Entry | undefined, page: Page): EntryChange {
  const [task = '', owner = '', due = '', ...others] = row.split('|').map((cell) => cell.trim())
  const isDone = others.some((cell) => cell.toLowerCase() === 'done')
  const ticket = others.filter((cell) => cell !== '' && cell.toLowerCase() !== 'done').join(' ')
  const differs = (cell: string, was: string | null = null): boolean => page.named(cell) !== page.named(asCell(was))
  if (task === '') throw new Refusal('missing', 'One of the actions has no words. Delete its whole line to drop it.')
  return {
    ...(differs(task, old?.text) && { text: task.replaceAll('¦', '|') }),
    ...(differs(owner, old?.owner) && { owner: owner && owners.read(owner, page.turn.context) }),
    ...(differs(due, old?.due) && { due: due || 'none' }),
    ...(differs(ticket, old?.ticket) && { ticket: ticket && readTicket(ticket) }),
    ...(isDone !== (old?.isDone ?? false) && { state: isDone ? 'done' : 'open' }),
  }
}

/** An action from its row with cells, such as "add a probe | Tom | Friday". */
function actionDraft(row: string, page: Page): EntryDraft {
  const { text = row, state, ...values } = actionChange(row, undefined, page)
  const clock = { ...page.turn.clock, zone: page.seen.review.zone }
  return { kind: 'action', text, isDone: state === 'done', ...actionFields(values, clock) }
}

/** The edits that add a new row to the review. A form may be sent twice, so they leave out what it has already, unless that's an event. */
function addedEdits({ kind, text }: Typed, page: Page): Edit[] {
  const { seen, turn } = page
  const hasCells = kind === 'action' && text.includes('|')
  const drafts = hasCells ? [actionDraft(text, page)] : draftsOf({ kind, text }, {}, seen, turn)
  const known = kind === 'timeline' ? [] : seen.entries.filter((entry) => entry.kind === kind)
  const knownTexts = new Set(known.map((entry) => entry.text.toLowerCase()))
  return drafts
    .filter((draft) => !saysNothing(draft.text) && !knownTexts.has(draft.text.toLowerCase()))
    .map((draft) => addedEntry(draft, seen, turn))
}

/**
 * The entry that a changed row is the new version of, out of those whose rows are `gone`. An action goes by its number. Any
 * other goes by its words, or else by its position, if as many rows of its kind have come as have gone.
 */
function entryRevisedBy(row: Typed, typed: readonly Typed[], gone: readonly Entry[], page: Page): Entry | undefined {
  if (row.box === 'actions') return gone.find(({ kind, number }) => kind === 'action' && number === row.number)
  const relabelled = gone.find((entry) => hasWordsOf(entry, row, page))
  if (relabelled || row.kind === 'action') return relabelled
  const newRows = typed.filter((each) => each.kind === row.kind && !gone.some((old) => hasWordsOf(old, each, page)))
  const oldEntries = gone.filter((old) => old.kind === row.kind && !typed.some((each) => hasWordsOf(old, each, page)))
  return newRows.length === oldEntries.length ? oldEntries[newRows.indexOf(row)] : undefined
}

const hasWordsOf = (entry: Entry, row: Typed, { named }: Page): boolean =>
  named(oneLine(entry.text)) === named(row.text)

/** The edits that turn an entry into what its changed row says. */
function revisedEdits(entry: Entry, row: Typed, page: Page): Edit[] {
  const { seen, turn } = page
  if (row.box === 'actions') return revisedEntry(entry, actionChange(row.text, entry, page), seen, turn)
  const text = hasWordsOf(entry, row, page) ? undefined : row.text
  return revisedEntry(entry, { kind: row.kind, text }, seen, turn)
}

/**
 * Compares the boxes that came back with the entries that the form showed. `typed` has the rows that are new or changed, and
 * `gone` the entries whose row is missing or changed. Throws a Refusal if somebody else has changed one of those too.
 */
function compareRows(sent: Raw, shown: string, page: Page): { typed: Typed[]; gone: Entry[] } {
  const current = new Map(editableEntries(page).map((entry) => [entry.id, entry]))
  const shownRows = compact(shown.split(' ')).map((pair) => {
    const [id = '', digest] = pair.split(':')
    return { entry: current.get(id), digest }
  })
  const sentRows = BOX_NAMES.flatMap((box) => {
    const rows = compact((sent[box] ?? '').split('\n').map((row) => row.trim()))
    return rows.map((row) => ({ box, row, digest: digestOfRow(row, page) }))
  })
  const isSame = ({ entry, digest }: (typeof shownRows)[number], row: (typeof sentRows)[number]): boolean =>
    digest === row.digest && (!entry || boxOf(entry) === row.box)
  const gone = shownRows
    .filter((old) => !sentRows.some((row) => isSame(old, row)))
    .map(({ entry, digest }) => {
      if (entry && digestOfRow(rowOf(entry, page), page) === digest) return entry
      throw new Refusal('changed-since', "Somebody has just changed one of those entries, so I've changed nothing.")
    })
  const typed = sentRows
    .filter((row) => !shownRows.some((old) => isSame(old, row)))
    .map(({ row, box }) => parseRow(maskSecrets(row), box))
    .filter(({ text }) => text !== '')
  return { typed, gone }
}

/** The edits for what somebody did in the boxes. `shown` is from `entryBoxes`. A Refusal names the box that it can't read. */
export function entryEdits(sent: Raw, shown: string, page: Page): Edit[] {
  const { typed, gone } = compareRows(sent, shown, page)
  const earlier = typed.map((row) => entryRevisedBy(row, typed, gone, page))
  const written = typed.flatMap((row, at) => {
    // If several rows fit one entry, the first revises it and the others are new.
    const entry = earlier.indexOf(earlier[at]) === at ? earlier[at] : undefined
    return inField(row.box, () => (entry ? revisedEdits(entry, row, page) : addedEdits(row, page)))
  })
  const dropped = gone.filter((entry) => !earlier.includes(entry))
  return [...dropped.map((entry) => changed('line', entry, { isRemoved: true })), ...written]
}
