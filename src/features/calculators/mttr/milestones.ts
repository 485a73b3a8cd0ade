// The milestones of an incident, and how to find their times: after a label, or in the columns of a table.

import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { TIME, WITHOUT_COLON } from '../../../values/clock-time.ts'
import { OTHER_DAY } from '../../../values/scan/full-scan.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { DAY as SCANNED_DAY } from '../../../values/scan/times.ts'
import { findZoneName, isDayFirst, readLengths, readTimestamp } from '../../../values/table/cells.ts'
import { type Column, hasTimes as hasStartAndEnd, recogniseColumn, withRole } from '../../../values/table/columns.ts'
import { ImportQuestion } from '../../../values/table/problems.ts'
import { readTable, refuseWideRows, type Table } from '../../../values/table/table.ts'
import { ZONE_NAME } from '../../../values/time-zones.ts'

export const MILESTONES = ['started', 'detected', 'acknowledged', 'mitigated', 'resolved'] as const
export type Milestone = (typeof MILESTONES)[number]
/** Seconds since an instant that all moments of one incident share. */
export type MilestoneTimes = Readonly<Partial<Record<Milestone, number>>> & {
  /** The pasted lines that were taken as its start and its end. */
  readonly taken?: readonly string[]
}

const WORDS: Readonly<Record<Milestone, string>> = {
  started: 'start(?:ed|s)?|beg(?:an|in|ins|un)|onset|impact(?: start(?:ed)?)?|occurred|opened|created|failed',
  detected: 'detect(?:ed|ion)?|alert(?:ed)?|noticed|triggered|fired|paged',
  acknowledged: 'ack(?:ed|nowledged?|nowledgement)?|responded|response',
  mitigated: 'mitigat(?:ed|ion)|restored|recovered|fixed|repaired',
  resolved: 'resol(?:ved|ution)|closed|end(?:ed|s)?|finished|done',
}
const WORD = MILESTONES.map((milestone) => `(?<${milestone}>${WORDS[milestone]})`).join('|')
const SUFFIX = '(?:[ _]?(?:at|on|time|timestamp))?'
const DAY = `(?:${OTHER_DAY}|${SCANNED_DAY})`
const ZONE = String.raw`${ZONE_NAME}|[+-]\d{2}:?\d{2}`
const stamp = (time: string): string =>
  String.raw`(?:(?<date>${DAY})(?:T|,? (?:at )?))?(?<clock>${time})(?:(?:\s| \()?(?<zone>${ZONE})\)?)?(?![\d:])(?: on (?<onDay>${DAY}))?`
const STAMPS = new RegExp(stamp(TIME), 'giu')
/** After a label, "14h02" is a time too. "1h30" is still a length. */
const AFTER_LABEL = String.raw`${TIME}|(?=\d\d)${WITHOUT_COLON}`
export const LABELLED = new RegExp(
  `(?<![\\p{L}])(?:${WORD})${SUFFIX}[\\s:=]{1,3}(?:at |on )?${stamp(AFTER_LABEL)}`,
  'giu',
)
const HEADING = new RegExp(`^["\\s]*(?:(?:time|date|incident|was)[ _]?)?(?:${WORD})${SUFFIX}["\\s]*$`, 'iu')

/** The groups of `stamp`. */
export type Stamp = Readonly<Record<string, string | undefined>>
export type IncidentLine = Partial<Record<Milestone, Stamp>>

/** The milestone whose named group took part in a match: "acknowledged" for "acked 14:05". */
export const labelledMilestone = (groups: Stamp = {}): Milestone | undefined =>
  MILESTONES.find((milestone) => groups[milestone] !== undefined)
/** Finds the times in a text, each with its date and zone if it has them. */
export const stampsIn = (text: string): Stamp[] => matchesOf(text, STAMPS).map(({ groups = {} }) => groups)
export const hasClockTimes = (text: string): boolean => stampsIn(text).length + matchesOf(text, LABELLED).length > 0

/** One incident of a list or a table. */
export interface IncidentRow {
  readonly row: IncidentLine
  readonly line: string
  /** Its length, if it has that instead of an end. */
  readonly seconds?: number | undefined
}

const SEPARATOR = /[,;\t|]/

const milestoneOf = ({ words = '' }: Column): Milestone | undefined => labelledMilestone(HEADING.exec(words)?.groups)

/** Whether a line names two milestones, or has the columns that an import takes for a start and an end. */
export function isHeader(line: string): boolean {
  if (hasClockTimes(line)) return false
  const hasCells = SEPARATOR.test(line)
  const columns = line.split(hasCells ? SEPARATOR : ' ', 100).map(recogniseColumn)
  return columns.filter(milestoneOf).length >= 2 || (hasCells && hasStartAndEnd(columns))
}

function wholeTable(text: string): Table {
  const table = readTable(text, true)
  refuseWideRows(table)
  return table
}

/** The table from its header on. If spaces separate its cells, only its milestones are kept, with tabs between them. */
function tableIn(text: string): Table | undefined {
  const lines = text.split('\n')
  const at = lines.findIndex(isHeader)
  const [header = '', ...below] = lines.slice(at)
  const rows = below.filter((row) => /\d/.test(row))
  if (at < 0 || rows.length === 0 || rows.some((row) => matchesOf(row, LABELLED).length > 1)) return undefined
  if (SEPARATOR.test(header)) return wholeTable([header, ...rows].join('\n'))
  const names = header.split(' ').filter((name) => milestoneOf(recogniseColumn(name, 0)))
  const cells = rows.map((row) => matchesOf(row, STAMPS).map(([stamp]) => stamp))
  return wholeTable([names, ...cells].map((row) => row.join('\t')).join('\n'))
}

/** Pairs a table's columns with their milestones. One like "From" is the start or the end if an import would take it for that. */
function milestoneColumns(columns: readonly Column[]): (readonly [Milestone, Column])[] {
  const byRole = new Map<Column | undefined, Milestone>([
    [withRole(columns, 'start')[0], 'started'],
    [withRole(columns, 'end')[0], 'resolved'],
  ])
  // Of "Impact start" and "Created", the one that an import prefers comes first.
  return columns
    .toSorted((a, b) => a.rank - b.rank)
    .flatMap((column) => {
      const milestone = milestoneOf(column) ?? byRole.get(column)
      return milestone ? [[milestone, column] as const] : []
    })
}

/** Whether the dates in these cells put the day before the month, as 25/03/2026 does. Undefined if no cell shows it. */
function dateOrder(cells: readonly string[]): boolean | undefined {
  try {
    return isDayFirst(cells)
  } catch (error) {
    if (error instanceof ImportQuestion) return undefined
    throw error
  }
}

/** Reads a cell's date, time and zone as an import does. What that can't read, such as "yesterday 14:02", is read like a labelled time. */
function stampOf(cell: string, dayFirst: boolean | undefined): Stamp {
  const imported = dayFirst === undefined ? undefined : unlessRefused(() => readTimestamp(cell, dayFirst))
  if (!imported) return stampsIn(cell)[0] ?? {}
  if (imported.at === undefined) return { date: imported.day, clock: imported.time, zone: imported.zone }
  const [date, clock] = new Date(imported.at).toISOString().split(/[TZ]/)
  return { date, clock, zone: 'UTC' }
}

/** The seconds in a row's column of lengths. Asks for the unit if the cell can be read in two. */
function lengthIn(cells: readonly string[], { columns, hasDecimalPoints }: Table): number | undefined {
  const [column] = withRole(columns, 'length')
  const cell = column && cells[column.index]
  if (!cell) return undefined
  const [seconds, other] = Object.values(readLengths(cell, column.unit, hasDecimalPoints))
  if (other === undefined) return seconds
  const question = `What unit is ${quoted(cell)} in? Add it to the name of its column.`
  throw new Refusal('no-unit', question, '/calc incidents 12m 30m 2h')
}

/** The incidents of a table, whose cells are read like those of an import. Undefined if the text has no table. */
export function tableRows(text: string): IncidentRow[] | undefined {
  const table = tableIn(text)
  if (!table) return undefined
  const columns = milestoneColumns(table.columns)
  const dayFirst = dateOrder(table.rows.flatMap(({ cells }) => columns.map(([, { index }]) => cells[index] ?? '')))
  // A line with one cell is a heading or a remark.
  const rows = table.rows.filter(({ cells }) => cells.length > 1 || hasClockTimes(cells.join()))
  return rows.map(({ cells }) => {
    const row = stampsOfRow(cells, columns, dayFirst)
    const hasEnd = row.mitigated ?? row.resolved
    return { row, line: cells.join(', '), seconds: hasEnd ? undefined : lengthIn(cells, table) }
  })
}

/** The time of each milestone in one row of a table. Its day and its time may each have a column, and of two times the first counts. */
function stampsOfRow(
  cells: readonly string[],
  columns: readonly (readonly [Milestone, Column])[],
  dayFirst: boolean | undefined,
): IncidentLine {
  const row: IncidentLine = {}
  for (const [milestone, { index, name }] of columns) {
    const cellStamp = stampOf(cells[index] ?? '', dayFirst)
    const known = omitUndefined({ ...row[milestone] })
    row[milestone] =
      known.clock && cellStamp.clock ? known : { zone: findZoneName(name), ...omitUndefined(cellStamp), ...known }
  }
  return Object.fromEntries(Object.entries(row).filter(([, { clock }]) => clock))
}
