// Gives columns the roles that their names don't: by their cells, by a guess that the asker confirms, or as in Nines' own CSV.

import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { FIELD_NAMES } from '../../../store/incident-fields.ts'
import type { SloRow } from '../../../store/schema.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { findMentions } from '../../../values/stated-values.ts'
import { readImpact, readLengths, readTimestamp } from '../../../values/table/cells.ts'
import { type Column, type ColumnRole, hasRole } from '../../../values/table/columns.ts'
import type { Table } from '../../../values/table/table.ts'
import { areFewAndShort, DOWN, filledCells, mentions, mostlyHas, NO, NO_VALUE, UP, withRoles, YES } from './sheet.ts'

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

/** Whether all of a cell's words mean planned work, as in "Scheduled maintenance". "Scheduled job failed" is a title. */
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

/** Gives a role to the columns whose names aren't known, if their cells show that they hold services, impacts or states. */
export function withUnnamed(original: Table, slos: readonly SloRow[]): Table {
  const keys = new Set(slos.map(({ key }) => key))
  const isSlo = (cell = ''): boolean => cell !== '' && cell.length < 100 && keys.has(nameKey(cell))
  const hasServiceColumn = hasRole(original.columns, 'slo')
  const headed =
    !hasServiceColumn && original.rows.some(({ heading }) => isSlo(heading)) ? withHeadings(original) : original
  const distinctCells = (column: Column): string[] => [...new Set(filledCells(headed, column))]
  // A column called "Outage" or "Success" may hold a text or a count, so it only keeps its role if its cells say yes or no.
  const isFlag = (column: Column): boolean => mostlyHas(headed, column, YES, NO)
  const table = withRoles(headed, (column) =>
    FLAGS.includes(column.role) && !isFlag(column) ? undefined : column.role,
  )
  const services = hasServiceColumn
    ? undefined
    : table.columns.find((each) => (!each.role || each.words === 'name') && distinctCells(each).some(isSlo))

  function roleByCells(column: Column): ColumnRole | undefined {
    if (column === services) return 'slo'
    const cells = distinctCells(column)
    const state = /^(?:up|down)$/.exec(column.name.toLowerCase())?.[0] as ColumnRole | undefined
    if (state && isFlag(column)) return state
    const isNamedAfterSlo = !hasServiceColumn && isSlo(serviceName(column))
    if (isNamedAfterSlo && (cells.length === 0 || mostlyHas(table, column, YES, NO, UP, DOWN))) return 'hit'
    // "Resolve time" may be a duration, or the time when it ended.
    if (column.role === 'length') return allMatch(cells, /\b20\d\d\b.*\d:\d\d/) ? 'end' : undefined
    if (column.role) return undefined
    if (holdsImpacts(cells)) return isOtherPercentage(column) ? undefined : 'share'
    return holdsKinds(cells, table, column) ? 'kind' : undefined
  }

  const columns = table.columns.map((column) => {
    const role = roleByCells(column)
    return role ? { ...column, role, rank: BY_CELLS } : column
  })
  return { ...table, columns }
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

const OWN_ROLES = new Map<string, ColumnRole>([
  ['failed', 'failed'],
  ['excluded', 'ownExcluded'],
])

/** If Nines wrote the table, "failed" is a count and an "excluded" row is kept. In other tables, both say whether a row is an outage. */
export function withOwnRoles(table: Table): Table {
  const isNinesExport = ['slo', 'seconds', 'share', 'failed'].every((required) =>
    table.columns.some(({ name }) => name === required),
  )
  return isNinesExport ? withRoles(table, ({ name, role }) => OWN_ROLES.get(name) ?? role) : table
}

const PICKABLE = [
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
/** How many rows a guess looks at. */
const SAMPLE_ROWS = 5

/** Gives the picked columns their roles. `picked` has pairs of an index and a role, such as "2=start 3=end". */
export function withPickedColumns(table: Table, picked: string | undefined): Table {
  if (!picked) return table
  const roles = new Map(picked.split(' ').map((pair) => pair.split('=') as [string, string]))
  const taken = new Set(roles.values())
  const columns = table.columns.map((column): Column => {
    const role = PICKABLE.find((each) => each === roles.get(String(column.index)))
    const losesRole = taken.has(column.role ?? '')
    return role || losesRole ? { ...column, role, rank: 0 } : column
  })
  return { ...table, columns }
}

const TITLES: Partial<Record<ColumnRole, string>> = { slo: 'service', length: 'duration', kind: 'status' }

/** Describes each column that was picked, as in "“Kaputt” as the start". */
export const pickedTexts = (table: Table, picked: string): string[] =>
  table.columns.flatMap(({ name, index, role }) =>
    role && picked.split(' ').includes(`${index}=${role}`)
      ? `${quoted(name, 30)} as the ${TITLES[role] ?? role}`
      : [],
  )

/** Guesses the start from the first column of dates, and the end from the next or else a duration: "2=start 3=end". */
export function guessColumns({ columns, rows }: Table): string | undefined {
  const allReadable = ({ index }: Column, read: (cell: string) => unknown): boolean => {
    const cells = rows.slice(0, SAMPLE_ROWS).flatMap((row) => row.cells[index] || [])
    return cells.length > 0 && cells.every((cell) => unlessRefused(() => read(cell)))
  }
  const isTimed = (cell: string): boolean =>
    cell.includes(':') && cell.length > 8 && Boolean(readTimestamp(cell, true))
  const [start, end] = columns.filter((column) => allReadable(column, isTimed))
  const length = columns.find((column) => allReadable(column, (cell) => readLengths(cell, undefined, true).written))
  if (start && end) return `${start.index}=start ${end.index}=end`
  return start && length && `${start.index}=start ${length.index}=length`
}
