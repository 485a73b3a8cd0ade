// Guesses the columns of a table whose header isn't known. The cells are then read and checked like those of any other table.

import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import { readLengths, readTimestamp } from '../../../values/table/cells.ts'
import type { Column, ColumnRole } from '../../../values/table/columns.ts'
import type { Table } from '../../../values/table/table.ts'

export const PICKABLE = [
  'slo',
  'start',
  'end',
  'length',
  'share',
  'planned',
  'kind',
  ...FIELD_NAMES,
  'note',
] as const satisfies ColumnRole[]
/** How many rows a guess looks at, and the model gets. */
export const SAMPLE_ROWS = 5

/**
 * Gives the picked columns their roles.
 * @param picked pairs of a column's index and its role, such as "2=start 3=end"
 */
export function withPickedColumns(table: Table, picked: string | undefined): Table {
  if (!picked) return table
  const roles = new Map(picked.split(' ').map((pair) => pair.split('=') as [string, string]))
  const taken = new Set(roles.values())
  const columns = table.columns.map((column): Column => {
    const role = PICKABLE.find((each) => each === roles.get(String(column.index)))
    return role || taken.has(column.role ?? '') ? { ...column, role, rank: 0 } : column
  })
  return { ...table, columns }
}

const TITLES: Partial<Record<ColumnRole, string>> = { slo: 'service', length: 'duration', kind: 'status' }

/** Describes each column that was picked, as in "“Kaputt” as the start". */
export const pickedTexts = (table: Table, picked: string): string[] =>
  table.columns.flatMap(({ name, index, role }) =>
    role && picked.split(' ').includes(`${index}=${role}`) ? `${quoted(name, 30)} as the ${TITLES[role] ?? role}` : [],
  )

/**
 * Guesses that the first column of dates is the start, and that the next is the end. Without a second column of dates,
 * a column of durations is used.
 */
export function guessColumns({ columns, rows }: Table): string | undefined {
  const holds = ({ index }: Column, read: (cell: string) => unknown): boolean => {
    const cells = rows.slice(0, SAMPLE_ROWS).flatMap((row) => row.cells[index] || [])
    return cells.length > 0 && cells.every((cell) => unlessRefused(() => read(cell)))
  }
  const isTimed = (cell: string): boolean => cell.includes(':') && cell.length > 8 && Boolean(readTimestamp(cell, true))
  const [start, end] = columns.filter((column) => holds(column, isTimed))
  const length = columns.find((column) => holds(column, (cell) => readLengths(cell, undefined, true).written))
  const over = end ? `${end.index}=end` : length && `${length.index}=length`
  return start && over && `${start.index}=start ${over}`
}
