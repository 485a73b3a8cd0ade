// Reads one row of a table as an incident on each SLO that it names, or says why the row is left out.

import { cut } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { DAY_MS } from '../../../values/time.ts'
import { LONGEST_NOTE } from '../../incidents/options.ts'
import { IMPACT_COLUMNS, NO_IMPACT, NOT_PRODUCTION } from '../../incidents/phrases.ts'
import { stripFormulaGuard } from '../export/csv.ts'
import { type FlatIncident, type NewIncident, ROW_KIND } from '../flat-incident.ts'
import { PLANNED, PRODUCTION } from './columns.ts'
import { createDetailReader, noteWithId, withRowPhases } from './details.ts'
import { createImpactReader, createNoteCheck } from './impacts.ts'
import { findOutageEnds } from './monitor-log.ts'
import { createOtherSloFinder, createSloFinder } from './services.ts'
import { type Cell, filledCells, isLog, isUncountedDegradation, leaveOut, OVER, type Sheet, UP } from './sheet.ts'
import { isPlanned, isYes, readStates, type States } from './states.ts'
import { createRunningCheck, createTimeReader, type Times } from './times.ts'

export interface IncidentPart {
  readonly row: Row
  readonly incident: NewIncident
}

const NO_OUTAGE = /^(?:declined|cancell?ed|duplicate|merged|false (?:alarm|positive)|test|tutorial)$/i
const DRILLS_AND_NOTICES = [
  'drill',
  'fire drill',
  'exercise',
  'game day',
  'gameday',
  'simulation',
  'notice',
  'announcement',
]
/** For each role of a yes-or-no column, the answer that leaves a row out. */
const LEFT_OUT_IF = [
  ['counts', false],
  ['down', false],
  ['up', true],
  ['excluded', true],
] as const

/** Only Nines' own rows come back as excluded incidents, because in other tables such a row may be a drill or a duplicate. */
function readRowKind(row: Row, sheet: Sheet): FlatIncident['planned'] {
  const isPlannedWork = isPlanned(row, sheet)
  if (sheet.cells(row, 'ownExcluded').some((cell) => isYes(cell, sheet))) return ROW_KIND.excluded
  return isPlannedWork ? ROW_KIND.planned : ROW_KIND.outage
}

const isNoOutageMark = (text: string): boolean =>
  NO_OUTAGE.test(text) || DRILLS_AND_NOTICES.includes(text.toLowerCase())

/** Makes a check that says why a row is no outage, such as "marked “false alarm”". It returns undefined for an outage. */
function createMarkCheck(sheet: Sheet, states: States | undefined): (row: Row) => string | undefined {
  const hasProduction = sheet.rows.some((row) => sheet.cells(row, 'kind').some(({ text }) => PRODUCTION.test(text)))
  function isNoOutage(row: Row, { column, text }: Cell): boolean {
    const meaning = column === states?.column ? states.meaningOf(row) : undefined
    if (meaning) return meaning === 'up'
    // An environment such as staging only rules a row out if other rows say production.
    return isNoOutageMark(text) || UP.test(text) || (hasProduction && NOT_PRODUCTION.test(text))
  }
  const downColumn = sheet.columns.find(({ role }) => role === 'down')
  // Among percentages, "None" may be a program's word for a missing value.
  const impact = sheet.columns.find(
    (column) =>
      IMPACT_COLUMNS.includes(column.words ?? '') && !filledCells(sheet, column).some((cell) => /^\d/.test(cell)),
  )

  return (row) => {
    if (impact && NO_IMPACT.includes(row.cells[impact.index]?.toLowerCase() ?? '')) {
      sheet.used.add(impact)
      return 'no impact'
    }
    const kind = sheet
      .cells(row, 'kind')
      .find((cell) => isNoOutage(row, cell) || isUncountedDegradation(row, cell.text, sheet))
    if (kind) {
      sheet.used.add(kind.column)
      return `marked ${quoted(kind.text)}`
    }
    for (const [role, yes] of LEFT_OUT_IF) {
      const [flag] = sheet.cells(row, role)
      if (flag && flag.column !== states?.column && isYes(flag, sheet) === yes)
        return `${quoted(flag.column.name)} says ${yes ? 'yes' : 'no'}`
    }
    // In a table with a column that marks outages, an empty cell means that the row is none.
    const isUnmarked = downColumn && sheet.cells(row, 'down').length === 0
    return isUnmarked ? `not marked under ${quoted(downColumn.name)}` : undefined
  }
}

function readNote(row: Row, sheet: Sheet): string {
  const cell = sheet.take(row, 'note')
  if (!cell) return ''
  return cut(stripFormulaGuard(sheet.isNinesCsv ? cell.text : cell.text.replace(/\s+/g, ' ')), LONGEST_NOTE)
}

const isInFuture = ({ startsAt, endsAt, clocked }: Times, now: Ms): boolean =>
  (clocked ? (endsAt ?? startsAt) : startsAt) > now + 60_000

/**
 * Makes the reader that turns a row into an incident for each of its SLOs. Call the reader on the rows in their order.
 * This function and the reader can both throw an ImportQuestion or a Refusal.
 */
export async function createRowReader(
  sheet: Sheet,
  slos: readonly SloRow[],
): Promise<(row: Row) => readonly IncidentPart[]> {
  const { clock, isNinesCsv } = sheet
  const readTimes = createTimeReader(sheet)
  const readImpact = createImpactReader(sheet)
  const findSlos = createSloFinder(sheet, slos)
  const findOtherSlos = createOtherSloFinder(sheet, isNinesCsv ? [] : slos)
  const isRunning = createRunningCheck(sheet)
  const checkNotes = createNoteCheck(sheet)
  const readDetails = createDetailReader(sheet)
  const states = readStates(sheet, (value) => PLANNED.test(value) || isNoOutageMark(value))
  const startOf = (row: Row): Ms => readTimes(row).startsAt
  const endsInLog = states && isLog(sheet) ? await findOutageEnds(sheet, states, startOf) : undefined
  const whyNoOutage = createMarkCheck(sheet, states)
  const now = clock.now.epochMilliseconds
  const seen = new Set<string>()

  /** Why a row without an end is left out. Undefined if it counts as still running. */
  function whyNotRunning(row: Row, startsAt: Ms): string | undefined {
    if (sheet.cells(row, 'kind').some(({ text }) => OVER.test(text))) return 'over, but without an end'
    const { running } = sheet.answers
    const isRecent = now - startsAt <= DAY_MS
    const isSaidToRun = running === 'yes' || isRunning(row)
    if (isNinesCsv || isRecent || isSaidToRun) return undefined
    if (running) return 'no end'
    throw new ImportQuestion('running', `${row.where} has no end, and started over a day ago. Is it still running?`, {
      no: 'Leave such rows out',
      yes: "It's still running",
    })
  }

  /** Why a row with these times is left out. Undefined if it counts. */
  function whyNotCounted(row: Row, times: Times, planned: boolean): string | undefined {
    if (times.endsAt === times.startsAt) return 'no downtime'
    if (!planned && isInFuture(times, now)) throw badFile("It's in the future.")
    const notRunning = times.endsAt === null && whyNotRunning(row, times.startsAt)
    if (notRunning) return notRunning
    // People paste exports together that overlap, so a repeated row is dropped. Two outages without a time of day or an id may really look alike.
    const line = row.cells.join('\t')
    const isIdentified = times.clocked === 1 || sheet.cells(row, 'id').length > 0
    if (isIdentified && !isNinesCsv && seen.has(line)) return 'a repeat'
    seen.add(line)
    return undefined
  }

  /** The row's incident, without its SLO yet, or the reason why it's left out. */
  function readIncident(row: Row, note: string): NewIncident | string {
    const written = readTimes(row)
    const hasEndElsewhere = endsInLog !== undefined || isRunning(row)
    const times = hasEndElsewhere ? { ...written, endsAt: endsInLog?.get(row) ?? null } : written
    const impact = readImpact(row)
    const planned = readRowKind(row, sheet)
    if (typeof impact === 'string') return impact
    const notCounted = whyNotCounted(row, times, planned !== ROW_KIND.outage)
    if (notCounted) return notCounted
    // The notes in Nines' own CSV were written beside these figures, so they can't add to them.
    const impactInNotes = isNinesCsv || endsInLog ? {} : checkNotes(row, { ...times, ...impact })
    const figures = { ...times, ...impact, ...impactInNotes }
    const id = times.clocked ? undefined : sheet.take(row, 'id')
    const incident = {
      ...figures,
      slo: '',
      planned,
      note: id ? noteWithId(note, id.text) : note,
      ...readDetails(row),
    }
    return withRowPhases(incident, row, sheet)
  }

  return (row) => {
    // In a monitor's log, only the row that begins an outage becomes an incident.
    if (endsInLog && !endsInLog.has(row)) return []
    const noOutage = whyNoOutage(row)
    if (noOutage) return leaveOut(row, noOutage, sheet)
    const note = readNote(row, sheet)
    const slosOrReason = findSlos(row, note)
    const named = typeof slosOrReason === 'string' ? [] : slosOrReason
    const rowSlos = [...new Set([...named, ...findOtherSlos(row, named)])]
    if (rowSlos.length === 0) return leaveOut(row, String(slosOrReason), sheet)
    const incident = readIncident(row, note)
    if (typeof incident === 'string') return leaveOut(row, incident, sheet)
    return rowSlos.map(({ id }) => ({ row, incident: { ...incident, slo: id } }))
  }
}
