// A table while it's being read: gives the cells of a row by their role, and keeps track of what the preview has to tell.

import { clean } from '../../../lib/format/text.ts'
import { type Column, type ColumnRole, withRole } from '../../../values/table/columns.ts'
import type { Answers } from '../../../values/table/problems.ts'
import type { Row, Table } from '../../../values/table/table.ts'

export interface Cell {
  readonly column: Column
  readonly text: string
}

export interface Sheet extends Table {
  readonly answers: Answers
  /** The row's cells with this role that aren't empty, the best first. */
  cells(row: Row, role: ColumnRole): readonly Cell[]
  /** The columns that a value was taken from. */
  readonly used: Set<Column>
  /** Sentences about how the file was understood. */
  readonly assumptions: Set<string>
  /** Sentences about what the file says that wasn't counted. */
  readonly remarks: Set<string>
}

/** What people and programs write for "no value". The date is Go's zero time. */
export const NO_VALUE = /^(?:|[-–—?]|n\/?a|null|none|nan|tbd|ongoing|open|0001-01-01T.*)$/i

/** The text of a cell. Empty if it only has a placeholder such as "n/a", except in a note or a name. */
export function cellText({ cells }: Row, { index, role }: Column): string {
  const text = clean(cells[index] ?? '').trim()
  return role !== 'note' && role !== 'slo' && NO_VALUE.test(text) ? '' : text
}

export function openSheet(table: Table, answers: Answers): Sheet {
  const byRole = new Map(table.columns.map(({ role }) => [role, role ? withRole(table.columns, role) : []]))
  return {
    ...table,
    answers,
    used: new Set(),
    assumptions: new Set(),
    remarks: new Set(),
    cells: (row, role) =>
      (byRole.get(role) ?? []).map((column) => ({ column, text: cellText(row, column) })).filter(({ text }) => text),
  }
}
