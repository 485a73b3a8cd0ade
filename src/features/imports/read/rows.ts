// Reads one row of a table as an incident on each SLO that it names, or says why the row is left out.

import { cut } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { LONGEST_NOTE } from '../../incidents/options.ts'
import { IMPACT_COLUMNS, NO_IMPACT, NOT_PRODUCTION } from '../../incidents/phrases.ts'
import { stripFormulaGuard } from '../csv.ts'
import type { FlatIncident } from '../flat-incident.ts'
import { createDetailReader } from './details.ts'
import { readStates, type States } from './health.ts'
import { noteWithId } from './ids.ts'
import { createImpactReader } from './impacts.ts'
import type { IncidentPart } from './join.ts'
import { findOutageEnds } from './monitor-log.ts'
import { createNoteCheck, createOtherSloFinder, createRunningCheck } from './other-columns.ts'
import { withRowPhases } from './phased.ts'
import { createSloFinder } from './services.ts'
import type { Cell, Sheet } from './sheet.ts'
import { filledCells, isLog, isUncountedDegradation, NO, OVER, UP, YES } from './states.ts'
import { createTimeReader, type Times } from './times.ts'
import { PLANNED, PRODUCTION } from './unnamed.ts'

/** Records why a row isn't imported. It returns an empty list, so that a `flatMap` can return it. */
export type LeaveOut = (row: Row, why: string) => []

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

function isYes({ column, text }: Cell, sheet: Sheet): boolean {
  sheet.used.add(column)
  if (![YES, NO, PLANNED].some((words) => words.test(text)))
    throw badFile(`I need a yes or a no under ${quoted(column.name)}, not ${quoted(text)}.`)
  return !NO.test(text)
}

function isPlanned(row: Row, sheet: Sheet): boolean {
  const [unplanned] = sheet.cells(row, 'unplanned')
  const marked =
    sheet.cells(row, 'planned')[0] ??
    [...sheet.cells(row, 'kind'), ...sheet.cells(row, 'share')].find(({ text }) => PLANNED.test(text))
  return marked ? isYes(marked, sheet) : unplanned !== undefined && !isYes(unplanned, sheet)
}

/** Only Nines' own rows come back as excluded incidents. In other tables, such a row may be a drill or a duplicate. */
function readCounts(row: Row, sheet: Sheet): FlatIncident['planned'] {
  const isWork = isPlanned(row, sheet)
  if (sheet.cells(row, 'ownExcluded').some((cell) => isYes(cell, sheet))) return 2
  return isWork ? 1 : 0
}

const isNoOutageMark = (text: string): boolean =>
  NO_OUTAGE.test(text) || DRILLS_AND_NOTICES.includes(text.toLowerCase())

/**
 * Makes a check that says how a row is marked as something other than an outage, such as a false alarm or staging. The
 * check returns undefined for an outage.
 */
function createMarkCheck(sheet: Sheet, states: States | undefined): (row: Row) => string | undefined {
  const hasProduction = sheet.rows.some((row) => sheet.cells(row, 'kind').some(({ text }) => PRODUCTION.test(text)))
  function isNoOutage(row: Row, { column, text }: Cell): boolean {
    const meaning = column === states?.column ? states.meaningOf(row) : undefined
    if (meaning) return meaning === 'up'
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
    const isUnmarked = downColumn && sheet.cells(row, 'down').length === 0
    return isUnmarked ? `not marked under ${quoted(downColumn.name)}` : undefined
  }
}

function readNote(row: Row, sheet: Sheet, isNinesCsv: boolean): string {
  const [cell] = sheet.cells(row, 'note')
  if (!cell) return ''
  sheet.used.add(cell.column)
  return cut(stripFormulaGuard(isNinesCsv ? cell.text : cell.text.replace(/\s+/g, ' ')), LONGEST_NOTE)
}

const isInFuture = ({ startsAt, endsAt, clocked }: Times, now: Ms): boolean =>
  (clocked ? (endsAt ?? startsAt) : startsAt) > now + 60_000

/**
 * Makes the reader that turns a row into an incident for each of its SLOs. Call the reader on the rows in their order.
 * This function and the reader can both throw a Doubt or a Refusal.
 */
export async function createRowReader(
  sheet: Sheet,
  slos: readonly SloRow[],
  clock: Clock,
  isNinesCsv: boolean,
  leave: LeaveOut,
): Promise<(row: Row) => readonly IncidentPart[]> {
  const readTimes = createTimeReader(sheet, clock)
  const readImpact = createImpactReader(sheet)
  const findSlos = createSloFinder(sheet, slos, isNinesCsv)
  const findOtherSlos = createOtherSloFinder(sheet, isNinesCsv ? [] : slos)
  const isRunning = createRunningCheck(sheet)
  const checkNotes = createNoteCheck(sheet, clock)
  const readDetails = createDetailReader(sheet)
  const states = readStates(sheet, (value) => PLANNED.test(value) || isNoOutageMark(value))
  const endsInLog =
    states && isLog(sheet)
      ? await findOutageEnds(sheet, states, {
          timeOf: (row) => readTimes(row).startsAt,
          isPlanned: (row) => isPlanned(row, sheet),
          leave,
        })
      : undefined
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
  function readIncident(row: Row, note: string): IncidentPart['incident'] | string {
    const times = { ...readTimes(row), ...((endsInLog || isRunning(row)) && { endsAt: endsInLog?.get(row) ?? null }) }
    const impact = readImpact(row)
    const planned = readCounts(row, sheet)
    if (typeof impact === 'string') return impact
    const notCounted = whyNotCounted(row, times, planned > 0)
    if (notCounted) return notCounted
    // The notes in Nines' own CSV were written beside these figures, so they can't add to them.
    const figures = { ...times, ...impact, ...(!isNinesCsv && !endsInLog && checkNotes(row, { ...times, ...impact })) }
    const [id] = times.clocked ? [] : sheet.cells(row, 'id')
    if (id) sheet.used.add(id.column)
    return withRowPhases(
      {
        ...figures,
        slo: '',
        planned,
        note: id ? noteWithId(note, id.text) : note,
        ...readDetails(row),
      },
      row,
      sheet,
      clock,
    )
  }

  return (row) => {
    if (endsInLog && !endsInLog.has(row)) return []
    const noOutage = whyNoOutage(row)
    if (noOutage) return leave(row, noOutage)
    const note = readNote(row, sheet, isNinesCsv)
    const slosOrReason = findSlos(row, note)
    const named = typeof slosOrReason === 'string' ? [] : slosOrReason
    const found = [...new Set([...named, ...findOtherSlos(row, named)])]
    if (found.length === 0) return leave(row, String(slosOrReason))
    const incident = readIncident(row, note)
    if (typeof incident === 'string') return leave(row, incident)
    return found.map(({ id }) => ({ row, incident: { ...incident, slo: id } }))
  }
}
