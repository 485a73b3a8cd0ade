// Reads what a row says about a service's health, and recognises a monitor's log.

import { quoted } from '../../../declarations/refusal.ts'
import { type Column, hasTimes } from '../../../values/table/columns.ts'
import { ImportQuestion } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import type { Sheet } from './sheet.ts'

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

/**
 * Whether at least half of a column's filled cells match these words. A total or a typo mustn't hide what a column is,
 * and such a row is left out or refused later.
 */
export function mostlyHas(table: Table, column: Column, ...words: readonly RegExp[]): boolean {
  const filled = filledCells(table, column)
  return filled.length > 0 && 2 * filled.filter((cell) => words.some((each) => each.test(cell))).length >= filled.length
}

const has = ({ rows }: Table, { index }: Column, ...words: readonly RegExp[]): boolean =>
  rows.some(({ cells }) => words.some((each) => each.test(cells[index] ?? '')))

export const findStateColumn = (table: Table): Column | undefined =>
  table.columns.find(({ role }) => role === 'up' || role === 'down') ??
  table.columns.find((column) => column.role === 'kind' && has(table, column, DOWN) && has(table, column, UP, BACK_UP))

/** Whether the table is a monitor's log, whose rows are moments with a state and not spans of time. */
export const isLog = (table: Table): boolean =>
  !hasTimes(table.columns) &&
  findStateColumn(table) !== undefined &&
  table.columns.some((column) => column.role === 'start' && has(table, column, /^(?!\d\d?:\d\d)./))

/**
 * Gives a status column of 1s and 0s its role. A 0 can mean up or down, so this throws a Doubt to ask until there's an
 * answer.
 */
export function withStatusSettled(table: Table, answer: string | undefined): Table {
  const status = table.columns.find(
    (column) => /^(?:status|state)$/i.test(column.name) && mostlyHas(table, column, YES, NO),
  )
  const no = status && table.rows.map(({ cells }) => cells[status.index] ?? '').find((cell) => NO.test(cell))
  if (!no) return table
  if (answer !== 'up' && answer !== 'down')
    throw new ImportQuestion(
      'state',
      `Does ${quoted(no)} under ${quoted(status.name)} mean that the service was down?`,
      {
        up: 'It was down',
        down: 'It was up',
      },
    )
  return {
    ...table,
    columns: table.columns.map((column) => (column === status ? { ...column, role: answer } : column)),
  }
}

/**
 * Whether a row is only degraded, and the asker doesn't count that as down. Throws an ImportQuestion until they've said,
 * because such a row would otherwise be a full outage.
 */
export function isUncountedDegradation(row: Row, state: string, sheet: Sheet): boolean {
  const isDegraded = ['degraded', 'partial'].some((word) => state.toLowerCase().startsWith(word))
  if (!isDegraded || sheet.cells(row, 'share').some(({ column }) => sheet.used.has(column))) return false
  const { degraded } = sheet.answers
  if (degraded !== 'down' && degraded !== 'up')
    throw new ImportQuestion('degraded', `${row.where} says ${quoted(state)}. Should such times count as down?`, {
      down: 'Count them as fully down',
      up: "Don't count them",
    })
  sheet.assumptions.add(`Degraded and partial states count as ${degraded}.`)
  return degraded === 'up'
}
