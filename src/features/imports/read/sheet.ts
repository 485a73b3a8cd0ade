// A table while it's being read: gives a row's cells by their role, notes what the preview has to say, and knows the words for states.

import { clean } from '../../../lib/format/text.ts'
import { quoted, type Refusal } from '../../../lib/refusal.ts'
import { type Column, type ColumnRole, hasTimes, recogniseColumn, withRole } from '../../../values/table/columns.ts'
import { type Answers, badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import type { Clock } from '../../../values/types.ts'

export interface Cell {
  readonly column: Column
  readonly text: string
}

export interface Sheet extends Table {
  readonly answers: Answers
  readonly clock: Clock
  /** Whether the table has the columns and the times of Nines' own CSV. */
  readonly isNinesCsv: boolean
  /** The row's cells with this role that aren't empty, the best first. */
  cells(row: Row, role: ColumnRole): readonly Cell[]
  /** The best of those cells, whose column then counts as used. */
  take(row: Row, role: ColumnRole): Cell | undefined
  /** The columns that a value was taken from. */
  readonly used: Set<Column>
  /** Sentences about how the file was understood. */
  readonly assumptions: Set<string>
  /** Sentences about what the file says that wasn't counted. */
  readonly remarks: Set<string>
  /** The rows that aren't imported, by the reason. */
  readonly leftOut: Map<string, Row[]>
}

/** What people and programs write for "no value". The date is Go's zero time. */
export const NO_VALUE = /^(?:|[-–—?]|n\/?a|null|none|nan|tbd|ongoing|open|0001-01-01T.*)$/i

/** The text of a cell. Empty if it only has a placeholder such as "n/a", except in a note or a name. */
export function cellText({ cells }: Row, { index, role }: Column): string {
  const text = clean(cells[index] ?? '').trim()
  return role !== 'note' && role !== 'slo' && NO_VALUE.test(text) ? '' : text
}

export function openSheet(table: Table, answers: Answers, clock: Clock): Sheet {
  const byRole = new Map(table.columns.map(({ role }) => [role, role ? withRole(table.columns, role) : []]))
  const used = new Set<Column>()
  const cells: Sheet['cells'] = (row, role) =>
    (byRole.get(role) ?? []).map((column) => ({ column, text: cellText(row, column) })).filter(({ text }) => text)
  const take: Sheet['take'] = (row, role) => {
    const [best] = cells(row, role)
    if (best) used.add(best.column)
    return best
  }
  const notes = {
    used,
    assumptions: new Set<string>(),
    remarks: new Set<string>(),
    leftOut: new Map<string, Row[]>(),
  }
  return { ...table, ...notes, answers, clock, cells, take, isNinesCsv: false }
}

/** Records why a row isn't imported. It returns an empty list, so that a `flatMap` can return it. */
export function leaveOut(row: Row, why: string, { leftOut }: Sheet): [] {
  leftOut.getOrInsertComputed(why, () => []).push(row)
  return []
}

/** Whether the row has a value in the column that gives the impacts. */
export const hasImpact = (row: Row, sheet: Sheet): boolean =>
  sheet.cells(row, 'share').some(({ column }) => sheet.used.has(column))

/** The table with the role that `roleOf` gives each column. */
export const withRoles = (table: Table, roleOf: (column: Column) => ColumnRole | undefined): Table => ({
  ...table,
  columns: table.columns.map((column) => ({ ...column, role: roleOf(column) })),
})

export const notYesOrNo = ({ column, text }: Cell): Refusal =>
  badFile(`I need a yes or a no under ${quoted(column.name)}, not ${quoted(text)}.`)

export const YES = /^(?:y|yes|true|t|1|1\.0|x|checked|✓|✔|✅|ja|wahr|oui)$/i
export const NO = /^(?:n|no|false|f|0|0\.0|unplanned|unscheduled|not planned|nein|falsch|non)$/i
/** The words for a service that is up or down. The numbers in them are HTTP statuses. */
export const UP =
  /^(?:up|ok|operational|online|healthy|available|pass(?:ed|ing)?|success(?:ful)?|paused|2\d\d(?: ok)?)$/i
export const DOWN =
  /^(?:down|degraded|partial|(?:under.)?maintenance|(?:major.)?outage|offline|unhealthy|unavailable|fail|error|firing|time.?out|5\d\d\b)/i
export const OVER = /^(?:resolved|closed|done|completed|postmortem)$/i
/** These only mean "up" in a monitor's log. In a list of incidents, a resolved one was an outage. */
export const BACK_UP = /^(?:resolved|recovered|restored)$/i

/** The cells of a column that aren't empty. A plain loop, because a wide table has millions and `flatMap` is several times slower. */
export function filledCells({ rows }: Table, { index }: Column): string[] {
  const filled: string[] = []
  for (const { cells } of rows) if (cells[index]) filled.push(cells[index])
  return filled
}

/** Whether half or more of a column's filled cells match. A total or a typo mustn't hide what a column is: its row is refused later. */
export function mostlyHas(table: Table, column: Column, ...words: readonly RegExp[]): boolean {
  const filled = filledCells(table, column)
  const matching = filled.filter((cell) => words.some((pattern) => pattern.test(cell)))
  return filled.length > 0 && matching.length >= filled.length / 2
}

const someCellMatches = ({ rows }: Table, { index }: Column, ...words: readonly RegExp[]): boolean =>
  rows.some(({ cells }) => words.some((each) => each.test(cells[index] ?? '')))

/** A column's values in the order in which they first appear, without those that only differ in case. */
export function distinctValues(table: Table, column: Column): string[] {
  const groups = Map.groupBy(new Set(filledCells(table, column)), (cell) => cell.toLowerCase())
  return [...groups.values()].flatMap((spellings) => spellings.slice(0, 1))
}

/** The words and numbers of a value, in lower case. A symbol such as a red dot counts as a word. */
export const wordsOf = (value: string): string[] =>
  value
    .toLowerCase()
    .replaceAll('’', "'")
    .match(/-?\d+(?:\.\d+)?|\p{L}[\p{L}\d']*|\p{So}/gu) ?? []

/** A column with more values than this, or with longer ones, has texts and not states. */
const MOST_STATES = 12
const LONGEST_STATE_WORDS = 3

export const areFewAndShort = (values: readonly string[]): boolean =>
  values.length <= MOST_STATES && values.every((value) => wordsOf(value).length <= LONGEST_STATE_WORDS)

/** Whether one of a value's words is such a state, as in "HOST UP" or "OK (HARD)". */
export const mentions = (value: string, state: RegExp): boolean => wordsOf(value).some((word) => state.test(word))

/** "Resolved" and "Fixed" say how far the work on an incident is, and not whether its service was up. */
const isProgress = (value: string): boolean => OVER.test(value) || recogniseColumn(value, 0).role === 'end'

export const isNamedState = ({ role, words = '' }: Column): boolean =>
  role === 'kind' && ['state', 'status', 'health'].includes(words)

/** Whether some of the rows may be healthy ones, although the column doesn't have the usual words for up and down. */
function mayHoldStates(table: Table, column: Column): boolean {
  const values = distinctValues(table, column)
  if (values.length === 0) return false
  // Without ends, it takes a change of state to make an outage.
  const mayChange = values.length > 1 && values.some((value) => !DOWN.test(value))
  if (!hasTimes(table.columns) && !mayChange) return false
  // Small whole numbers may be codes for states, such as 0 and 1, or 200 and 503.
  if (values.every((value) => /^-?\d{1,3}$/.test(value))) return column.words !== 'category'
  if (!areFewAndShort(values)) return false
  if (values.some((value) => mentions(value, UP))) return true
  if (!isNamedState(column) || values.some(isProgress)) return false
  // The status of an incident that hasn't ended is a step such as "investigating", and so is that of one of its phases.
  const [end] = withRole(table.columns, 'end')
  const hasEnded = !end || table.rows.some(({ cells }) => cells[column.index] && cells[end.index])
  return hasEnded && !listsPhases(table)
}

/** Whether several rows have the same incident id, so that each is a phase. */
function listsPhases(table: Table): boolean {
  const [id] = withRole(table.columns, 'id')
  if (!id || !/incident/i.test(id.name)) return false
  return distinctValues(table, id).length < filledCells(table, id).length
}

/** The column that says whether the service was up in each row. */
export function findStateColumn(table: Table): Column | undefined {
  const kinds = table.columns.filter(({ role }) => role === 'kind')
  const healthy = hasTimes(table.columns) ? [UP] : [UP, BACK_UP]
  return (
    table.columns.find(({ role }) => role === 'up' || role === 'down') ??
    kinds.find((column) => someCellMatches(table, column, DOWN) && someCellMatches(table, column, ...healthy)) ??
    kinds.find((column) => mayHoldStates(table, column))
  )
}

const NO_BARE_TIME = /^(?!\d\d?:\d\d)./

/** Whether the table is a monitor's log, whose rows are moments with a state and not spans of time. */
export const isLog = (table: Table): boolean =>
  !hasTimes(table.columns) &&
  findStateColumn(table) !== undefined &&
  table.columns.some((column) => column.role === 'start' && someCellMatches(table, column, NO_BARE_TIME))

/**
 * Whether a row is only degraded, and the asker doesn't count that as down. Throws an ImportQuestion until they've said,
 * because such a row would otherwise be a full outage.
 */
export function isUncountedDegradation(row: Row, state: string, sheet: Sheet): boolean {
  const isDegraded = ['degraded', 'partial'].some((word) => state.toLowerCase().startsWith(word))
  if (!isDegraded || hasImpact(row, sheet)) return false
  const { degraded } = sheet.answers
  if (degraded !== 'down' && degraded !== 'up')
    throw new ImportQuestion('degraded', `${row.where} says ${quoted(state)}. Should such times count as down?`, {
      down: 'Count them as fully down',
      up: "Don't count them",
    })
  sheet.assumptions.add(`Degraded and partial states count as ${degraded}.`)
  return degraded === 'up'
}
