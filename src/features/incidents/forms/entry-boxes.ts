// Shows a review's entries as the rows of a form's boxes, and works out the edits from the rows that come back.

import type { Raw } from '../../../core/call.ts'
import { namesOf } from '../../../core/people.ts'
import { compact, type Field } from '../../../core/reply.ts'
import { mentionsIn, mentionText, replaceMentions } from '../../../lib/format/mentions.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Edit, Line } from '../../../store/record.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { dateTimeText } from '../../../values/time.ts'
import { FIELDS, kindOfLabel, LINE_KINDS, type LineKind, lineTitle } from '../../record/line-kinds.ts'
import { mayWriteLine } from '../../record/permissions.ts'
import type { SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { changed } from '../../record/rows.ts'
import { owners } from '../actions/parse/action.ts'
import { readTicket } from '../actions/parse/ticket.ts'
import type { LineDraft } from '../lines/drafts.ts'
import { actionFields, clockIn, draftsOf, itemsOf } from '../lines/drafts.ts'
import { saysNothing } from '../lines/parse/labels.ts'
import type { LineChange } from '../lines/revise.ts'
import { revisedLine } from '../lines/revise.ts'
import { addedLine } from '../lines/save.ts'
import { inField } from './send.ts'
import { checksum } from './shown.ts'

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

const OWN_BOXES: Partial<Record<Line['kind'], Box>> = { cause: 'cause', fix: 'fix', action: 'actions' }

const boxOf = ({ kind }: Pick<Line, 'kind'>): Box => OWN_BOXES[kind] ?? 'entries'

/** A review, and how its form writes things. */
interface Page {
  readonly seen: SeenReview
  readonly turn: Turn
  /** A text as the form shows it, with names in place of mentions. */
  named(text: string): string
}

export async function openPage(seen: SeenReview, turn: Turn): Promise<Page> {
  const texts = seen.lines.flatMap(({ text, owner }) => compact([text, owner]))
  const names = await namesOf(turn.context.asker, mentionsIn(texts.join(' ')))
  return { seen, turn, named: (text) => replaceMentions(text, (id) => mentionText(id, names)) }
}

const editableLines = ({ seen, turn }: Page): Line[] =>
  seen.lines
    .filter((line) => !FIELDS.includes(line.kind) && mayWriteLine(line, turn, seen.incidents))
    .sort((a, b) => a.kind.localeCompare(b.kind) || a.number - b.number)

/** A bar parts an action's cells, so one in its own words is shown as a broken bar. */
const asCell = (text: string | null): string => oneLine(text ?? '').replaceAll('|', '¦')

/** Such as "2. rotate the keys | Omar | 2027-05-14", or "Lesson: test the failover". */
function rowOf(line: Line, { seen, turn }: Page): string {
  const { kind, number, owner, due, ticket, isDone, happenedAt } = line
  if (kind === 'action') {
    const cells = [line.text, owner, due, ...compact([ticket, isDone && 'done'])]
    return `${number}. ${cells.map(asCell).join(' | ')}`.trim()
  }
  const time = kind === 'timeline' && happenedAt !== null && dateTimeText(happenedAt, clockIn(seen, turn).zone)
  return compact([boxOf(line) === 'entries' && `${lineTitle(kind)}:`, time, oneLine(line.text)]).join(' ')
}

const digestOfRow = (row: string, { named }: Page): string => checksum(oneLine(named(row)))

/** The lines that fit into one box. */
function fitting(lines: readonly Line[], page: Page): Line[] {
  let length = 0
  return lines.filter((line) => {
    length += page.named(rowOf(line, page)).length + 1
    return length <= LONGEST_BOX
  })
}

interface Boxes {
  readonly fields: readonly Field[]
  /** For the form's call: the id and a digest of each line that it shows. */
  readonly shown: string
  /** How many lines have no room. */
  readonly leftOut: number
}

export function entryBoxes(page: Page): Boxes {
  const all = editableLines(page)
  const shown = BOX_NAMES.flatMap((name) =>
    fitting(
      all.filter((line) => boxOf(line) === name),
      page,
    ),
  )
  const fields = BOX_NAMES.map((name): Field => {
    const rows = shown.filter((line) => boxOf(line) === name).map((line) => rowOf(line, page))
    return { name, ...BOXES[name], long: true, optional: true, ...(rows.length > 0 && { value: rows.join('\n') }) }
  })
  const digests = shown.map((line) => `${line.id}:${digestOfRow(rowOf(line, page), page)}`)
  return { fields, shown: digests.join(' '), leftOut: all.length - shown.length }
}

/** A row that somebody has typed or changed. */
interface Typed {
  readonly box: Box
  readonly kind: LineKind
  readonly text: string
  /** The number before an action. */
  readonly number?: number
}

function kindLabelled(label: string): LineKind | undefined {
  if (label === lineTitle('unsorted')) return 'unsorted'
  return LINE_KINDS.find((kind) => kind === kindOfLabel(label))
}

/** A label gives a row another kind than its box's. */
function typedRow(given: string, box: Box): Typed {
  const [, number, task = ''] = (box === 'actions' && /^(\d+)\. (.*)/.exec(given)) || []
  if (number) return { box, kind: 'action', text: task, number: Number(number) }
  const [row = ''] = itemsOf(given)
  if (box === 'actions') return { box, kind: 'action', text: row }
  const colon = row.indexOf(':')
  const labelled = colon > 0 ? kindLabelled(row.slice(0, colon)) : undefined
  if (labelled) return { box, kind: labelled, text: row.slice(colon + 1).trim() }
  if (box !== 'entries') return { box, kind: box, text: row }
  return { box, kind: stampsIn(row)[0]?.from === 0 ? 'timeline' : 'note', text: row }
}

/** What the cells of an action's row set. Those that are as `old` has them set nothing. */
function actionChange(row: string, old: Line | undefined, page: Page): LineChange {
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

function addedEdits({ kind, text }: Typed, page: Page): Edit[] {
  const { seen, turn } = page
  const hasCells = kind === 'action' && text.includes('|')
  const { text: task = text, state, ...values } = hasCells ? actionChange(text, undefined, page) : {}
  const inReview = { ...turn.clock, zone: seen.review.zone }
  const drafts: LineDraft[] = hasCells
    ? [{ kind, text: task, isDone: state === 'done', ...actionFields(values, inReview) }]
    : draftsOf({ kind, text }, {}, seen, turn)
  // A form may be sent twice.
  const isKnown = (draft: LineDraft): boolean =>
    seen.lines.some(
      (line) => line.kind === kind && line.text.toLowerCase() === draft.text.toLowerCase() && kind !== 'timeline',
    )
  return drafts
    .filter((draft) => !saysNothing(draft.text) && !isKnown(draft))
    .map((draft) => addedLine(draft, seen, turn))
}

/** The line that a row is the new version of. An action goes by its number, and any other by its words or its place. */
function earlierOf(row: Typed, typed: readonly Typed[], gone: readonly Line[], page: Page): Line | undefined {
  if (row.box === 'actions') return gone.find(({ kind, number }) => kind === 'action' && number === row.number)
  const hasWordsOf = (each: Typed, line: Line): boolean => page.named(oneLine(line.text)) === page.named(each.text)
  const relabelled = gone.find((line) => hasWordsOf(row, line))
  if (relabelled) return relabelled
  const rows = typed.filter((each) => each.kind === row.kind && !gone.some((line) => hasWordsOf(each, line)))
  const lines = gone.filter((line) => line.kind === row.kind && !typed.some((each) => hasWordsOf(each, line)))
  return rows.length === lines.length && row.kind !== 'action' ? lines[rows.indexOf(row)] : undefined
}

function revisedEdits(line: Line, { box, kind, text }: Typed, page: Page): Edit[] {
  const isSameText = page.named(oneLine(line.text)) === page.named(text)
  const change = box === 'actions' ? actionChange(text, line, page) : { kind, text: isSameText ? undefined : text }
  return revisedLine(line, change, page.seen, page.turn)
}

/**
 * Throws a Refusal that names the box which it can't read, or if somebody else has changed a line that these rows change too.
 * @param shown as `entryBoxes` gave it
 */
export function entryEdits(sent: Raw, shown: string, page: Page): Edit[] {
  const rows = BOX_NAMES.flatMap((box) =>
    compact((sent[box] ?? '').split('\n').map((row) => row.trim())).map((row) => ({
      box,
      row,
      digest: digestOfRow(row, page),
    })),
  )
  const before = compact(shown.split(' ')).map((each) => each.split(':') as [id: string, digest: string])
  const current = editableLines(page)
  const boxWas = (id: string): Box | undefined => compact([current.find((line) => line.id === id)]).map(boxOf)[0]
  const isSame = ([id, was]: (typeof before)[number], { box, digest }: (typeof rows)[number]): boolean =>
    was === digest && (boxWas(id) ?? box) === box
  const gone = before
    .filter((old) => !rows.some((row) => isSame(old, row)))
    .map(([id, digest]) => current.find((line) => line.id === id && digestOfRow(rowOf(line, page), page) === digest))
  if (!gone.every((line) => line !== undefined))
    throw new Refusal('changed-since', "Somebody has just changed one of those entries, so I've changed nothing.")
  const typed = rows
    .filter((row) => !before.some((old) => isSame(old, row)))
    .map(({ row, box }) => typedRow(maskSecrets(row), box))
    .filter(({ text }) => text !== '')
  const earlier = typed.map((row) => earlierOf(row, typed, gone, page))
  const written = typed.flatMap((row, at) => {
    const line = earlier.indexOf(earlier[at]) === at ? earlier[at] : undefined
    return inField(row.box, () => (line ? revisedEdits(line, row, page) : addedEdits(row, page)))
  })
  const dropped = gone.filter((line) => !earlier.includes(line))
  return [...dropped.map((line) => changed('line', line, { isRemoved: true })), ...written]
}
