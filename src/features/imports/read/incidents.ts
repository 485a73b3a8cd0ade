// Reads the rows of a table as incidents of the channel's SLOs, and says which rows and columns it left out.
//
// The row "checkout,2026-03-12 14:02,47,30%" under "service,start,minutes,impact" is 47 minutes at 30% on checkout. This file settles
// the columns' roles, and `rows.ts` reads each row with the help of the other files. Anything unclear throws an ImportQuestion.

import { setImmediate } from 'node:timers/promises'
import { plural } from '../../../lib/format/numbers.ts'
import { cut } from '../../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isAboutZone } from '../../../values/stamps.ts'
import { INSTANT } from '../../../values/table/cells.ts'
import { type Column, hasRole, hasTimes } from '../../../values/table/columns.ts'
import { type Answers, badFile, FORMATS, faultAt, mapRows, UnknownLayout } from '../../../values/table/problems.ts'
import { mostFaulty, type Row, refuseWideRows, type Table, TOO_WIDE, trimCell } from '../../../values/table/table.ts'
import type { Clock } from '../../../values/types.ts'
import { COLUMNS } from '../export/csv.ts'
import { type NewIncident, phasesOf, withPhases } from '../flat-incident.ts'
import { SHOWN } from '../plan.ts'
import { withOwnRoles, withUnnamed } from './columns.ts'
import { createRowReader, type IncidentPart } from './rows.ts'
import { isLog, leaveOut, mostlyHas, openSheet, type Sheet, withRoles } from './sheet.ts'
import { withDurationSettled, withStatusSettled, withWindowSettled } from './states.ts'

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

/** Reads a table's rows as incidents. Throws an ImportQuestion if something is unclear, and a Refusal for a faulty table. */
export async function readIncidents(
  parsed: Table,
  slos: readonly SloRow[],
  clock: Clock,
  answers: Answers,
): Promise<ParsedIncidentTable> {
  // Each pass over a wide table takes a while, so other people's messages get their turn in between.
  await setImmediate()
  const withStatus = withStatusSettled(withUnnamed(withOwnRoles(parsed), slos), answers)
  const table = withLogRoles(withDurationSettled(withWindowSettled(withStatus, answers), answers))
  await setImmediate()
  const sheet = withoutSummaries(openSheet(table, answers, clock))
  const { isNinesCsv, leftOut } = sheet
  refuseListOfSlos(sheet)
  // In a log, a missing row may be the end of an outage.
  if (isLog(sheet)) refuseWideRows(sheet)
  else refuseWithoutTimes(sheet)
  const parts = await readRows(sheet, await createRowReader(sheet, slos))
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
async function readRows(sheet: Sheet, read: (row: Row) => readonly IncidentPart[]): Promise<IncidentPart[]> {
  const { wideRows = [] } = sheet
  const most = mostFaulty(sheet.rows.length + wideRows.length)
  const faults = wideRows.map(({ where }) => ({ where, message: `It ${TOO_WIDE}` }))
  for (const row of wideRows) leaveOut(row, 'unreadable', sheet)
  const parts = await mapRows(sheet.rows, (row) => {
    try {
      return faults.length > most ? [] : read(row)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      faults.push({ where: row.where, message: error.message })
      return leaveOut(row, 'unreadable', sheet)
    }
  })
  const [first] = faults
  if (first && (faults.length > most || parts.length === 0)) throw faultAt(first.where, first.message)
  for (const { where, message } of faults.slice(0, SHOWN)) sheet.remarks.add(`${where}: ${message}`)
  if (first) sheet.remarks.add('If you fix that and send the file again, I only add what is new.')
  return parts
}

/** Corrects the roles in a monitor's log: there "Name" is the monitor and not a title, and a duration is how long a check took. */
function withLogRoles(table: Table): Table {
  if (!isLog(table)) return table
  const isUnnamed = !hasRole(table.columns, 'slo')
  // A check can fail with status 200, so a yes-or-no column for the check's result overrules the status code.
  const hasVerdict = hasRole(table.columns, 'up')
  return withRoles(table, (column) => {
    if (isUnnamed && column.words === 'name') return 'slo'
    const isStatusCode = column.role === 'kind' && hasVerdict && mostlyHas(table, column, /^\d+$/)
    return column.role === 'length' || isStatusCode ? undefined : column.role
  })
}

/** Leaves out totals and remarks. One such as "All times UTC" joins the title. */
function withoutSummaries(whole: Sheet): Sheet {
  const rows = whole.rows.flatMap((row) =>
    isSummary(row, whole) ? leaveOut(row, 'a total or a remark', whole) : row,
  )
  const onZones = [...whole.leftOut.values()].flat().flatMap(({ cells }) => cells.filter((cell) => isAboutZone(cell)))
  const sheet = { ...whole, rows, title: trimCell([...onZones, whole.title].join('\n')) }
  return { ...sheet, isNinesCsv: hasNinesFormat(sheet) }
}

/** Whether the row is a total, a subheading or a footer. */
function isSummary(row: Row, sheet: Sheet): boolean {
  const filled = row.cells.filter(Boolean)
  const starts = sheet.cells(row, 'start')
  if (filled.length === 1 && !/^\d.*:\d\d/.test(starts[0]?.text ?? '')) return true
  const hasStart = starts.some(({ text }) => /\d/.test(text) && !TOTAL.test(text))
  return !hasStart && filled.some((cell) => TOTAL.test(cell))
}

const hasNinesFormat = ({ columns, rows, cells }: Sheet): boolean =>
  hasRole(columns, 'slo') &&
  columns.every(({ name }) => name === '' || COLUMNS.some((exported) => exported === name.toLowerCase())) &&
  rows.every((row) => INSTANT.test(cells(row, 'start')[0]?.text.replace(/ day$/, 'Z') ?? ''))

/** Refuses an exported list of SLOs, whose "created" and "updated" times would otherwise be read as outages. */
function refuseListOfSlos({ columns, rows: [first], cells }: Sheet): void {
  if (!first || !hasRole(columns, 'target') || hasRole(columns, 'end', 'length', 'up', 'down')) return
  const target = cells(first, 'target').find(({ text }) => /^9\d(?:\.\d+)?%?$/.test(text))?.text
  const name = [...cells(first, 'slo'), ...cells(first, 'note')][0]?.text ?? 'checkout'
  const byHand = target ? ` You can save one with /slo set ${cut(name.replace(/\s+/g, '-'), 60)} ${target}.` : ''
  throw badFile(`That looks like a list of SLOs, in a format that I can't read. ${FORMATS}${byHand}`)
}

/** Throws a Refusal unless the table has rows, and says when each incident started and ended. */
function refuseWithoutTimes({ columns, rows, cells, isNinesCsv }: Sheet): void {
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

/**
 * Joins the rows that belong to one incident. Rows belong together if they have the same id and their times touch or
 * overlap. Without an id, they need the same note, and one has to end as the next begins. Left apart, they'd
 * shorten the time to repair.
 */
function joinIncidentRows(parts: readonly IncidentPart[], sheet: Sheet): readonly NewIncident[] {
  const joined = new Map(parts.map((part) => [part, part.incident]))
  const latest = new Map<string, IncidentPart>()
  for (const part of parts.toSorted((a, b) => a.incident.startsAt - b.incident.startsAt)) {
    const { incident: next, row } = part
    const [id] = sheet.cells(row, 'id')
    const key = [next.slo, next.planned, next.shareOf, id?.text ?? `\t${next.note}`].join('\t')
    const opening = latest.get(key)
    const soFar = opening && joined.get(opening)
    const merged = soFar && mergeIncidents(soFar, next, id !== undefined)
    if (soFar && id) sheet.used.add(id.column)
    if (soFar && id && !merged)
      sheet.assumptions.add(
        `Rows with the same ${quoted(id.column.name)} stay apart if one doesn't go on from the other.`,
      )
    if (merged) joined.set(opening, merged).delete(part)
    else latest.set(key, part)
  }
  const count = parts.length - joined.size
  if (count > 0) sheet.assumptions.add(`I joined ${plural(count, 'row')} to an earlier row of the same incident.`)
  return [...joined.values()]
}

/** The two as one incident. Undefined unless `next` goes on from `first`. */
function mergeIncidents(first: NewIncident, next: NewIncident, mayOverlap: boolean): NewIncident | undefined {
  if (next.phases || !first.clocked || !next.clocked || first.endsAt === null) return undefined
  const gap = next.startsAt - first.endsAt
  // A phase may end at 14:09:59 and the next begin at 14:10:00.
  if (gap > 1000 || (gap < 0 && !mayOverlap)) return undefined
  const note = first.note || next.note
  // At the same impact, the first only gets longer. If `next` still runs, so does the result.
  if (!first.phases && first.share === next.share)
    return { ...first, endsAt: next.endsAt && Math.max(first.endsAt, next.endsAt), note }
  if (gap < 0) return undefined
  // Each row keeps its own impact, because an average would hide the worst minutes from whatever overlaps them.
  const phases = [...phasesOf(first), { ...next, startsAt: first.endsAt }]
  return unlessRefused(() => withPhases({ ...first, note }, phases))
}
