// Works out whether the service was up in each row, and asks about every state, flag or duration whose meaning isn't certain.

import { listText } from '../../../lib/format/text.ts'
import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { readLengths } from '../../../values/table/cells.ts'
import { type Column, type ColumnRole, withRole } from '../../../values/table/columns.ts'
import { type Answers, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'
import { firstFew } from './first-few.ts'
import { cellText, NO_VALUE, type Sheet } from './sheet.ts'
import { askForMeanings, type Meaning, readMeanings, stateKey } from './state-question.ts'
import {
  BACK_UP,
  DOWN,
  distinctValues,
  filledCells,
  findStateColumn,
  isLog,
  isNamedState,
  mostlyHas,
  NO,
  UP,
  YES,
} from './states.ts'

export interface States {
  readonly column: Column
  /** Undefined if the row's state is empty, or marks it as something else, such as a drill. */
  meaningOf(row: Row): Meaning | undefined
}

function certainMeaning(value: string, { role }: Column, isOfLog: boolean): Meaning | undefined {
  if (role !== 'kind') {
    if (!YES.test(value) && !NO.test(value)) return undefined
    return YES.test(value) === (role === 'up') ? 'up' : 'down'
  }
  if (UP.test(value) || (isOfLog && BACK_UP.test(value))) return 'up'
  return DOWN.test(value) ? 'down' : undefined
}

/**
 * Gives each value in the table's column of states its meaning. Throws an ImportQuestion until all have one. Undefined if
 * there's no such column.
 * @param isMark whether a value says what sort of row it is, such as planned work or a drill, and so needs no meaning
 */
export function readStates(sheet: Sheet, isMark: (value: string) => boolean): States | undefined {
  const column = findStateColumn(sheet)
  const isOfLog = isLog(sheet)
  // Outside a log, a row with an odd yes or no is named as unreadable.
  if (!column || (column.role !== 'kind' && !isOfLog)) return undefined
  const answered = readMeanings(sheet.answers.states)
  const meaningOf = (value: string): Meaning | undefined =>
    certainMeaning(value, column, isOfLog) ?? answered.get(stateKey(value))
  const values = distinctValues(sheet, column).filter((value) => !NO_VALUE.test(value))
  const uncertain = values.filter((value) => !certainMeaning(value, column, isOfLog) && (isOfLog || !isMark(value)))
  const unclear = uncertain.filter((value) => !meaningOf(value))
  if (unclear.length > 0) throw askForMeanings(column, values, unclear, sheet.answers.states)

  for (const [meaning, group] of Map.groupBy(uncertain, meaningOf)) {
    sheet.used.add(column)
    sheet.assumptions.add(`I counted ${listText(firstFew(group.map((value) => quoted(value, 40))))} as ${meaning}.`)
  }
  return { column, meaningOf: (row) => meaningOf(row.cells[column.index] ?? '') }
}

const withColumnAs = (table: Table, column: Column, role: ColumnRole | undefined): Table => ({
  ...table,
  columns: table.columns.map((each) => (each === column ? { ...each, role } : each)),
})

/**
 * Gives a status column of 1s and 0s its role. A 0 can mean up or down, so this throws an ImportQuestion until there's an
 * answer.
 */
export function withStatusSettled(table: Table, { state: answer }: Answers): Table {
  // Beside a 2, they're codes and not a yes and a no.
  const isCode = (cell: string): boolean => /^-?\d$/.test(cell) && !YES.test(cell) && !NO.test(cell)
  const status = table.columns.find(
    (column) => isNamedState(column) && mostlyHas(table, column, YES, NO) && !filledCells(table, column).some(isCode),
  )
  const no = status && filledCells(table, status).find((cell) => NO.test(cell))
  if (!no) return table
  if (answer === 'up' || answer === 'down') return withColumnAs(table, status, answer)
  throw new ImportQuestion('state', `Does ${quoted(no)} under ${quoted(status.name)} mean that the service was down?`, {
    up: 'It was down',
    down: 'It was up',
  })
}

/** Most checks are over before this. */
const LONGEST_CHECK_SECONDS = 120

/**
 * Drops the role of a duration that says how long each check took, which makes the table a log. Throws an ImportQuestion if it
 * may be one.
 */
export function withDurationSettled(table: Table, { checks: answer }: Answers): Table {
  const [length] = withRole(table.columns, 'length')
  if (!length || /down/i.test(length.name) || isLog(table)) return table
  if (withRole(table.columns, 'end').length > 0 || !findStateColumn(table)) return table
  function mayBeOfCheck(cell: string): boolean {
    // A bare number may be milliseconds.
    const readings = unlessRefused(() => readLengths(cell, length?.unit ?? 'ms', table.hasDecimalPoints))
    return Object.values(readings ?? { unreadable: 0 }).some((seconds) => seconds <= LONGEST_CHECK_SECONDS)
  }
  // A check that hangs can take far longer than the others.
  const cells = filledCells(table, length)
  const short = new Set([...new Set(cells)].filter(mayBeOfCheck))
  if (length.unit !== 'ms' && 2 * cells.filter((cell) => short.has(cell)).length < cells.length) return table
  if (answer) return answer === 'yes' ? withColumnAs(table, length, undefined) : table
  throw new ImportQuestion('checks', `What does ${quoted(length.name)} measure in each row?`, {
    yes: 'How long the check took',
    no: 'How long the state lasted',
  })
}

/**
 * Monitors flag the rows in a maintenance window with a column such as "in_downtime", but elsewhere that name means an outage.
 * Throws an ImportQuestion until the asker has said which.
 */
export function withWindowSettled(table: Table, { marked: answer }: Answers): Table {
  const flag = table.columns.find(
    (column) =>
      !column.role &&
      /downtime|maint/i.test(column.name) &&
      mostlyHas(table, column, YES, NO) &&
      table.rows.some((row) => YES.test(cellText(row, column))),
  )
  if (!flag || answer === 'no') return table
  if (answer === 'planned' || answer === 'down') return withColumnAs(table, flag, answer)
  throw new ImportQuestion('marked', `Some rows are marked under ${quoted(flag.name)}. What does that mean?`, {
    planned: "It's planned work",
    ...(!findStateColumn(table) && { down: 'Only those were down' }),
    no: 'Ignore that column',
  })
}
