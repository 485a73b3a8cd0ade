// Finds what the header doesn't name. No list has every name of a column, but its cells can show that they hold services or shares.

import type { SloRow } from '../../../store/schema.ts'
import { findMentions } from '../../../values/mentions.ts'
import { keyOf } from '../../../values/slo-names.ts'
import { readShare } from './cells.ts'
import type { Column, Role } from './columns.ts'
import { NO_VALUE } from './sheet.ts'
import { DOWN, filledCells, mostlyHas, NO, UP, YES } from './states.ts'
import type { Table } from './table.ts'

/** A column that got its role here loses against any that has it by name. */
export const BY_CELLS = 1000

export const PLANNED = /^(?:planned|scheduled|(?:under.)?maintenance)\b/i
export const PRODUCTION = /^(?:prod|production|prd|live)\b/i
/** These are percentages too, but not of users. */
const OTHER_PERCENTAGE = /uptime|availab|success|budget|target|slo|sla/i
const isOtherPercentage = ({ name }: Column): boolean =>
  OTHER_PERCENTAGE.test(name) || findMentions(`${name.replaceAll('_', ' ')} 50%`).at(-1)?.role === 'aside'

/** Whether these cells are shares such as "25%", "1/4" or "1 of 4". Some may say "all", or that nobody knows. */
const holdsShares = (cells: readonly string[]): boolean =>
  cells.every((cell) => NO_VALUE.test(cell) || /^[\d.,]+ ?%$/.test(cell) || readShare(cell) !== undefined) &&
  cells.some((cell) => /\d/.test(cell) && !NO_VALUE.test(cell))

const FLAGS: readonly (Role | undefined)[] = ['up', 'down', 'excluded']

/** The "api" of "api_affected". */
export const subjectOf = ({ name }: Column): string => name.replace(/[ _](?:affected|impacted|down)$/i, '')

export function withUnnamed(given: Table, slos: readonly SloRow[]): Table {
  const keys = new Set(slos.map(({ key }) => key))
  const isSlo = (cell = ''): boolean => cell !== '' && cell.length < 100 && keys.has(keyOf(cell))
  const isNamed = given.columns.some(({ role }) => role === 'slo')
  const headed = !isNamed && given.rows.some(({ heading }) => isSlo(heading)) ? withHeadings(given) : given
  const cellsOf = (column: Column): string[] => [...new Set(filledCells(headed, column))]
  // "Outage" and "Success" may as well hold a text or a count.
  const isFlag = (column: Column): boolean => mostlyHas(headed, column, YES, NO)
  const table = {
    ...headed,
    columns: headed.columns.map((column) =>
      FLAGS.includes(column.role) && !isFlag(column) ? { ...column, role: undefined } : column,
    ),
  }
  const services = isNamed
    ? undefined
    : table.columns.find((each) => (!each.role || each.words === 'name') && cellsOf(each).some(isSlo))

  function roleOf(column: Column): Role | undefined {
    if (column === services) return 'slo'
    const cells = cellsOf(column)
    const all = (shape: RegExp): boolean => cells.length > 0 && cells.every((cell) => shape.test(cell))
    const state = /^(?:up|down)$/.exec(column.name.toLowerCase())?.[0] as Role | undefined
    if (state && isFlag(column)) return state
    if (!isNamed && isSlo(subjectOf(column)) && (cells.length === 0 || mostlyHas(table, column, YES, NO, UP, DOWN)))
      return 'hit'
    if (column.role && column.role !== 'length') return undefined
    // "Resolve time" is either.
    if (column.role === 'length') return all(/\b20\d\d\b.*\d:\d\d/) ? 'end' : undefined
    if (holdsShares(cells)) return isOtherPercentage(column) ? undefined : 'share'
    const isKind = all(/^\p{L}[\p{L} -]{0,19}$/u) && cells.some((cell) => /^(?:planned|maintenance)$/i.test(cell))
    const isState = cells.some((cell) => /^up$/i.test(cell)) && mostlyHas(table, column, UP, DOWN)
    return isKind || isState || cells.some((cell) => /^prod(?:uction)?$/i.test(cell)) ? 'kind' : undefined
  }

  return {
    ...table,
    columns: table.columns.map((column) => {
      const role = roleOf(column)
      return role ? { ...column, role, rank: BY_CELLS } : column
    }),
  }
}

/** The headings between the rows, as one more column. */
function withHeadings(table: Table): Table {
  const index = table.columns.length
  return {
    ...table,
    columns: [...table.columns, { name: 'headings', index, role: undefined, rank: 0, unit: undefined }],
    rows: table.rows.map((row) => ({
      ...row,
      cells: [...table.columns.map((each) => row.cells[each.index] ?? ''), row.heading ?? ''],
    })),
  }
}
