// Reads the rows of a table as incidents of the channel's SLOs, and says which rows and columns it left out.

import { setImmediate as turn } from 'node:timers/promises'
import { cut } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isAboutZone } from '../../../values/stamps.ts'
import { INSTANT } from '../../../values/table/cells.ts'
import { type Column, hasTimes } from '../../../values/table/columns.ts'
import { type Answers, badFile, FORMATS, faultAt, mapRows, UnknownLayout } from '../../../values/table/problems.ts'
import { mostFaulty, type Row, refuseWideRows, type Table, TOO_WIDE, trimCell } from '../../../values/table/table.ts'
import type { Clock } from '../../../values/types.ts'
import { COLUMNS } from '../csv.ts'
import { withOwnRoles } from './details.ts'
import { SHOWN } from './first-few.ts'
import { withDurationSettled, withStatusSettled, withWindowSettled } from './health.ts'
import { type IncidentPart, joinIncidentRows, type NewIncident } from './join.ts'
import { createRowReader, type LeaveOut } from './rows.ts'
import { openSheet, type Sheet } from './sheet.ts'
import { isLog, mostlyHas } from './states.ts'
import { withUnnamed } from './unnamed.ts'

export interface ParsedIncidentTable {
  readonly incidents: readonly NewIncident[]
  /** Whether the file is Nines' own CSV, and nothing in it was assumed or left out. */
  readonly isNinesCsv: boolean
  readonly used: readonly Column[]
  readonly unused: readonly Column[]
  readonly assumptions: readonly string[]
  readonly remarks: readonly string[]
  /** The rows that were left out, by the reason. */
  readonly leftOut: ReadonlyMap<string, readonly Row[]>
}

const TOTAL = /^(?:(?:grand |sub)?totals?|sum|summe|gesamt|average|avg|mean|count)\b/i

/**
 * Reads a table's rows as incidents. Throws a Doubt if there's a question to ask first, and a Refusal for a faulty
 * table.
 */
export async function readIncidents(
  given: Table,
  slos: readonly SloRow[],
  clock: Clock,
  answers: Answers,
): Promise<ParsedIncidentTable> {
  // Each pass over a wide table takes a while, so other people's messages get their turn in between.
  await turn()
  const withStatus = withStatusSettled(withUnnamed(withOwnRoles(given), slos), answers)
  const table = asLog(withDurationSettled(withWindowSettled(withStatus, answers), answers))
  await turn()
  const leftOut = new Map<string, Row[]>()
  const leave: LeaveOut = (row, why) => {
    leftOut
      .set(why, leftOut.get(why) ?? [])
      .get(why)
      ?.push(row)
    return []
  }
  const whole = openSheet(table, answers)
  const rows = table.rows.flatMap((row) => (isSummary(row, whole) ? leave(row, 'a total or a remark') : row))
  const onZones = [...leftOut.values()].flat().flatMap(({ cells }) => cells.filter((cell) => isAboutZone(cell)))
  const sheet = { ...whole, rows, title: trimCell([...onZones, table.title].join('\n')) }
  const isNinesCsv = hasNinesFormat(sheet)
  refuseListOfSlos(sheet)
  // In a log, a missing row may be the end of an outage.
  if (isLog(sheet)) refuseWideRows(sheet)
  else checkColumns(sheet, isNinesCsv)
  const parts = await readRows(sheet, leave, await createRowReader(sheet, slos, clock, isNinesCsv, leave))
  const incidents = isNinesCsv ? parts.map(({ incident }) => incident) : joinIncidentRows(parts, sheet)
  return {
    incidents,
    isNinesCsv: isNinesCsv && leftOut.size + sheet.assumptions.size === 0,
    used: table.columns.filter((column) => sheet.used.has(column)),
    unused: table.columns.filter(
      (column) => !sheet.used.has(column) && sheet.rows.some(({ cells }) => cells[column.index]),
    ),
    assumptions: [...sheet.assumptions],
    remarks: [...sheet.remarks],
    leftOut,
  }
}

/** Leaves out the odd row that can't be read, and says why. Throws the first one's Refusal if there are many, or if nothing else is left. */
async function readRows(
  sheet: Sheet,
  leave: LeaveOut,
  read: (row: Row) => readonly IncidentPart[],
): Promise<IncidentPart[]> {
  const { wideRows = [] } = sheet
  const most = mostFaulty(sheet.rows.length + wideRows.length)
  const faults = wideRows.map(({ where }) => ({ where, message: `It ${TOO_WIDE}` }))
  for (const row of wideRows) leave(row, 'unreadable')
  const parts = await mapRows(sheet.rows, (row) => {
    try {
      return faults.length > most ? [] : read(row)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      faults.push({ where: row.where, message: error.message })
      return leave(row, 'unreadable')
    }
  })
  const [first] = faults
  if (first && (faults.length > most || parts.length === 0)) throw faultAt(first.where, first.message)
  for (const { where, message } of faults.slice(0, SHOWN)) sheet.remarks.add(`${where}: ${message}`)
  if (first) sheet.remarks.add('If you fix that and send the file again, I only add what is new.')
  return parts
}

/** Corrects the roles in a monitor's log: there "Name" is the monitor and not a title, and a duration is how long a check took. */
function asLog(table: Table): Table {
  if (!isLog(table)) return table
  const isUnnamed = table.columns.every(({ role }) => role !== 'slo')
  // A check can fail with status 200, so a yes-or-no column for the check's result overrules the status code.
  const hasVerdict = table.columns.some(({ role }) => role === 'up')
  const roleInLog = (column: Column): Column['role'] => {
    if (isUnnamed && column.words === 'name') return 'slo'
    const isStatusCode = column.role === 'kind' && hasVerdict && mostlyHas(table, column, /^\d+$/)
    return column.role === 'length' || isStatusCode ? undefined : column.role
  }
  return { ...table, columns: table.columns.map((column) => ({ ...column, role: roleInLog(column) })) }
}

/** Whether the row is a total, a subheading or a footer. */
function isSummary(row: Row, sheet: Sheet): boolean {
  const filled = row.cells.filter(Boolean)
  const hasStart = sheet.cells(row, 'start').some(({ text }) => /\d/.test(text) && !TOTAL.test(text))
  return (
    (filled.length === 1 && !/^\d.*:\d\d/.test(sheet.cells(row, 'start')[0]?.text ?? '')) ||
    (!hasStart && filled.some((cell) => TOTAL.test(cell)))
  )
}

const hasNinesFormat = ({ columns, rows, cells }: Sheet): boolean =>
  columns.some(({ role }) => role === 'slo') &&
  columns.every(({ name }) => name === '' || COLUMNS.some((exported) => exported === name.toLowerCase())) &&
  rows.every((row) => INSTANT.test(cells(row, 'start')[0]?.text.replace(/ day$/, 'Z') ?? ''))

/** Refuses an exported list of SLOs, whose "created" and "updated" times would otherwise be read as outages. */
function refuseListOfSlos({ columns, rows: [first], cells }: Sheet): void {
  const has = (role: Column['role']): boolean => columns.some((column) => column.role === role)
  const hasOutageColumns = (['end', 'length', 'up', 'down'] as const).some(has)
  if (!first || !has('target') || hasOutageColumns) return
  const target = cells(first, 'target').find(({ text }) => /^9\d(?:\.\d+)?%?$/.test(text))?.text
  const name = [...cells(first, 'slo'), ...cells(first, 'note')][0]?.text ?? 'checkout'
  const byHand = target ? ` You can save one with /slo set ${cut(name.replace(/\s+/g, '-'), 60)} ${target}.` : ''
  throw badFile(`That looks like a list of SLOs, in a format that I can't read. ${FORMATS}${byHand}`)
}

function checkColumns({ columns, rows, cells }: Sheet, isNinesCsv: boolean): void {
  const [first] = rows
  if (!first) throw badFile('I found no incidents in that. Each needs a line of its own, under the header.')
  const hasRange = cells(first, 'start').some(({ text }) =>
    /(?<![:\dT])\d\d?:\d\d(?: ?[ap]m)? ?(?:[-–]|to) ?\d|→|->/i.test(text),
  )
  if (isNinesCsv || hasTimes(columns) || hasRange) return
  const names = quoted(columns.map(({ name }) => name).join(', '), 120)
  throw new UnknownLayout(
    `I can't tell from ${names} when each incident started and ended. Name the columns start, and end or minutes. A monitor's log needs a time, and a status that says up or down.`,
  )
}
