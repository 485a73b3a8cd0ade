// Gives a role to columns whose names aren't known, if their cells show that they hold services, impacts or states.

import { words } from '../../../lib/search/words.ts'
import type { SloRow } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { findMentions } from '../../../values/stated-values.ts'
import { readImpact } from '../../../values/table/cells.ts'
import type { Column, ColumnRole } from '../../../values/table/columns.ts'
import type { Table } from '../../../values/table/table.ts'
import { NO_VALUE } from './sheet.ts'
import { areFewAndShort, DOWN, filledCells, mentions, mostlyHas, NO, UP, YES } from './states.ts'

/** The rank of a column that got its role from its cells. A column that has the same role by its name wins. */
export const BY_CELLS = 1000

export const PLANNED = /^(?:planned|scheduled|(?:under.)?maintenance)\b/i
export const PRODUCTION = /^(?:prod|production|prd|live)\b/i
/** Columns with these names hold percentages too, but not the share of users who were affected. */
const OTHER_PERCENTAGE = /uptime|availab|success|budget|target|slo|sla/i
const isOtherPercentage = ({ name }: Column): boolean =>
  OTHER_PERCENTAGE.test(name) || findMentions(`${name.replaceAll('_', ' ')} 50%`).at(-1)?.role === 'aside'

/** Whether these cells are shares such as "25%", "1/4" or "1 of 4". Some may say "all", or that nobody knows. */
const holdsImpacts = (cells: readonly string[]): boolean =>
  cells.every((cell) => NO_VALUE.test(cell) || /^[\d.,]+ ?%$/.test(cell) || readImpact(cell) !== undefined) &&
  cells.some((cell) => /\d/.test(cell) && !NO_VALUE.test(cell))

const allMatch = (cells: readonly string[], shape: RegExp): boolean =>
  cells.length > 0 && cells.every((cell) => shape.test(cell))

/** "Scheduled job failed" is a title, and no kind of row. */
const isPlannedWord = (cell: string): boolean =>
  words(cell).length > 0 && words(cell).every((word) => PLANNED.test(word))

/** Whether the cells tell outages from planned work, down from up, or production from other environments. */
function holdsKinds(cells: readonly string[], table: Table, column: Column): boolean {
  const someMatch = (shape: RegExp): boolean => cells.some((cell) => shape.test(cell))
  if (allMatch(cells, /^\p{L}[\p{L} -]{0,19}$/u) && cells.some(isPlannedWord)) return true
  const hasUpInPhrase = areFewAndShort(cells) && cells.some((cell) => !UP.test(cell) && mentions(cell, /^(?:up|ok)$/))
  if (hasUpInPhrase && cells.some((cell) => mentions(cell, DOWN))) return true
  return (someMatch(/^up$/i) && mostlyHas(table, column, UP, DOWN)) || someMatch(/^prod(?:uction)?$/i)
}

const FLAGS: readonly (ColumnRole | undefined)[] = ['up', 'down', 'excluded']

/** Returns the service in a column's name, such as "api" for "api_affected". */
export const serviceName = ({ name }: Column): string => name.replace(/[ _](?:affected|impacted|down)$/i, '')

export function withUnnamed(given: Table, slos: readonly SloRow[]): Table {
  const keys = new Set(slos.map(({ key }) => key))
  const isSlo = (cell = ''): boolean => cell !== '' && cell.length < 100 && keys.has(nameKey(cell))
  const isNamed = given.columns.some(({ role }) => role === 'slo')
  const headed = !isNamed && given.rows.some(({ heading }) => isSlo(heading)) ? withHeadings(given) : given
  const distinctCells = (column: Column): string[] => [...new Set(filledCells(headed, column))]
  // A column called "Outage" or "Success" may hold a text or a count, so it only keeps its role if its cells say yes or no.
  const isFlag = (column: Column): boolean => mostlyHas(headed, column, YES, NO)
  const table = {
    ...headed,
    columns: headed.columns.map((column) =>
      FLAGS.includes(column.role) && !isFlag(column) ? { ...column, role: undefined } : column,
    ),
  }
  const services = isNamed
    ? undefined
    : table.columns.find((each) => (!each.role || each.words === 'name') && distinctCells(each).some(isSlo))

  function roleByCells(column: Column): ColumnRole | undefined {
    if (column === services) return 'slo'
    const cells = distinctCells(column)
    const state = /^(?:up|down)$/.exec(column.name.toLowerCase())?.[0] as ColumnRole | undefined
    if (state && isFlag(column)) return state
    const isNamedAfterSlo = !isNamed && isSlo(serviceName(column))
    if (isNamedAfterSlo && (cells.length === 0 || mostlyHas(table, column, YES, NO, UP, DOWN))) return 'hit'
    // "Resolve time" may be a duration, or the time when it ended.
    if (column.role === 'length') return allMatch(cells, /\b20\d\d\b.*\d:\d\d/) ? 'end' : undefined
    if (column.role) return undefined
    if (holdsImpacts(cells)) return isOtherPercentage(column) ? undefined : 'share'
    return holdsKinds(cells, table, column) ? 'kind' : undefined
  }

  return {
    ...table,
    columns: table.columns.map((column) => {
      const role = roleByCells(column)
      return role ? { ...column, role, rank: BY_CELLS } : column
    }),
  }
}

/** Adds a column that has, for each row, the subheading above it. */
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
