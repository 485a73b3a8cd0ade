// Works out when the incident of a row started and ended, from whichever of start, end and duration the table has.

import { quoted, unlessRefused } from '../../../lib/refusal.ts'
import type { Ms } from '../../../store/schema.ts'
import { dayOf, readDay, todayOf, withYearNear } from '../../../values/day.ts'
import { dayIn } from '../../../values/stamps.ts'
import { findZoneName, isDayFirst, readLengths, readTimestamp, type Timestamp } from '../../../values/table/cells.ts'
import { type ColumnRole, hasRole, withRole } from '../../../values/table/columns.ts'
import { badFile, ImportQuestion } from '../../../values/table/problems.ts'
import type { Row } from '../../../values/table/table.ts'
import { DAY_MS, rangeBetween, readRange, readTime } from '../../../values/time.ts'
import { zoneFor, zonesMeant } from '../../../values/time-zones.ts'
import { lengthText } from '../../record/describe.ts'
import { noonOf } from '../../record/phases.ts'
import type { FlatPhase, NewIncident } from '../flat-incident.ts'
import { cellText, OVER, type Sheet, UP } from './sheet.ts'

export type Times = Pick<FlatPhase, 'startsAt' | 'endsAt' | 'clocked'> & Pick<NewIncident, 'detectedAt'>

const DETECTED = /detect|alerted|paged/i

/** A longer incident more likely has a mistyped date. */
const LONGEST_LIKELY_MS = 14 * DAY_MS

/** In days. Rows that are this close to a date with a year are around the same New Year. */
const NEAR_NAMED_YEAR = 92

const hasYear = (day: string): boolean => /\d{4}|[/-]\p{L}+[/-]\d\d$/u.test(day)

const isTimed = (timestamp: Timestamp | undefined): timestamp is Timestamp =>
  (timestamp?.at ?? timestamp?.time) !== undefined

/** Durations are often rounded to the minute. */
const lengthsAgree = (a: Ms, b: Ms): boolean => Math.abs(a - b) <= Math.max(60_000, a * 0.02)

/** Makes the function that gives a row's start and end their years. One that has none goes by the other, also across New Year. */
function createYearFiller(sheet: Sheet) {
  const { clock } = sheet
  const [tableYear, otherYear] = new Set(sheet.title.match(/(?<![\w./-])20\d\d(?![\w/-]|\.\d)/g))

  const titleDay = dayOf(dayIn(sheet.title) ?? '', clock)
  /** The last start whose year is known, among the rows that were read. */
  let lastDated: string | undefined

  /** A day without a year, in the year that puts it near another. */
  function withYearNearDay(day: string | undefined, other: string | undefined): string | undefined {
    const known = day && other && !hasYear(day) ? dayOf(other, clock) : undefined
    return day && known && withYearNear(day, [known], NEAR_NAMED_YEAR)
  }

  /** The year that the title gives a day. If it has a date, that may be when the table was made, after New Year. */
  function yearByTitle(day: string): number | undefined {
    if (tableYear === undefined || otherYear) return undefined
    const date = dayOf(`${day} ${tableYear}`, clock)
    const isFarAhead = date && titleDay && todayOf(clock).until(date).days > NEAR_NAMED_YEAR
    return Number(tableYear) - (isFarAhead ? 1 : 0)
  }

  /** Adds the year from the row's year column, the title or the row above. Without any, it's read as the last such day. */
  function withYear(day: string, row: Row): string {
    if (hasYear(day)) {
      lastDated = day
      return day
    }
    const yearCell = sheet.take(row, 'year')
    if (yearCell) return `${day} ${yearCell.text}`
    const year = yearByTitle(day)
    const near = year === undefined && withYearNearDay(day, lastDated)
    const assumed = near ? 'being near those above them' : (year ?? 'being in the last 12 months')
    sheet.assumptions.add(`I read dates without a year as ${assumed}.`)
    if (!near) return year ? `${day} ${year}` : day
    lastDated = near
    return near
  }

  return (row: Row, start: Timestamp, end: Timestamp | undefined): readonly [Timestamp, Timestamp | undefined] => {
    const byEnd = end?.day && hasYear(end.day) ? withYearNearDay(start.day, end.day) : undefined
    const first = start.day && withYear(byEnd ?? start.day, row)
    const last =
      end?.day && (hasYear(end.day) ? end.day : (withYearNearDay(end.day, first) ?? withYear(end.day, row)))
    return [{ ...start, day: first }, end && { ...end, day: last }]
  }
}

const hasPhases = (row: Row, sheet: Sheet): boolean =>
  sheet.cells(row, 'phases').some((each) => /\d:\d\d/.test(each.text))

/** The length from the row's duration column, if it's to be used. `between` is how far apart its start and end are. */
function readDuration(row: Row, between: Ms | undefined, sheet: Sheet): Ms | undefined {
  const { answers } = sheet
  const [cell, second] = sheet.cells(row, 'length')
  // The length of an incident with phases leaves out the gaps between them.
  const goesByTimes = between !== undefined && (hasPhases(row, sheet) || answers.trust === 'times')
  if (!cell || goesByTimes) return undefined
  const { column, text } = cell
  sheet.used.add(column)
  const readings = Object.entries(readLengths(text, column.unit, sheet.hasDecimalPoints)).map(
    ([name, seconds]) => [name, Math.round(seconds * 1000)] as const,
  )
  // A duration that agrees with the start and end is only their rounding, so the exact time counts.
  if (between !== undefined && readings.some(([, ms]) => lengthsAgree(ms, between))) return between
  if (between !== undefined && !answers.trust)
    throw new ImportQuestion(
      'trust',
      `${row.where} has times that are ${lengthText(between)} apart, but ${quoted(column.name)} says ${quoted(text)}. Which should I use where they differ?`,
      { times: 'The start and end', length: 'The duration' },
    )
  // A duration such as "1:30" has several readings, and the asker chooses one for the whole table.
  const chosen = readings.length === 1 ? readings[0] : readings.find(([name]) => name === answers.length)
  if (!chosen && answers.length) throw badFile(`${quoted(text)} isn't written like the other durations.`)
  if (!chosen)
    throw new ImportQuestion(
      'length',
      `How long is ${quoted(text)} in the column ${quoted(column.name)}?`,
      Object.fromEntries(readings.map(([name, ms]) => [name, lengthText(ms)])),
    )
  // "Hours" and "Minutes" may be two parts of one duration.
  if (second?.column.rank !== column.rank) return chosen[1]
  const otherReadings = Object.values(readLengths(second.text, second.column.unit, sheet.hasDecimalPoints))
  if (!otherReadings.some((seconds) => lengthsAgree(seconds * 1000, chosen[1])))
    throw badFile(
      `${quoted(column.name)} and ${quoted(second.column.name)} give different durations. Put the whole duration in one column.`,
    )
  return chosen[1]
}

/** Throws a Refusal for a year or a length that can't be right, and an ImportQuestion for a very long one that only the times or only the duration give. */
function checkPlausible(row: Row, from: Ms, length: Ms, isUnconfirmed: boolean, sheet: Sheet): void {
  if (from < Date.UTC(2000, 0) || length > 3660 * DAY_MS) throw badFile("Its year or its duration can't be right.")
  const isSuspiciouslyLong = length > LONGEST_LIKELY_MS && isUnconfirmed && !hasPhases(row, sheet)
  if (isSuspiciouslyLong && !sheet.answers.long)
    throw new ImportQuestion(
      'long',
      `${row.where} lasts ${lengthText(length)}. Is that right? If not, fix it and send me the file again.`,
      { yes: "That's right" },
    )
}

/** The role of the columns that give the end. Throws an ImportQuestion before it takes the time of the last update. */
function findEndRole({ answers, columns }: Sheet): ColumnRole {
  if (hasRole(columns, 'end', 'length')) return 'end'
  const updated = columns.find(({ role }) => role === 'updated')
  if (updated && !answers.end)
    throw new ImportQuestion(
      'end',
      `No column says when an incident ended. Should I take ${quoted(updated.name)} as the end? It's too late for any that were edited afterwards.`,
      { updated: 'Use it as the end' },
    )
  return 'updated'
}

/** Finds the zone that each column of times names, as in "Start (UTC)", and that of a row whose cells name none. */
function findZones(sheet: Sheet, endRole: ColumnRole) {
  const { answers, clock, columns } = sheet
  function findClearZone(text: string): string | undefined {
    const name = findZoneName(text)
    return name && zonesMeant(name, clock.zone).length === 1 ? name : undefined
  }
  const columnZones = new Map(
    columns
      .filter(({ role }) => role === 'start' || role === endRole)
      .map((column) => [column, findClearZone(column.name)]),
  )
  const tableZone = [...columnZones.values()].find(Boolean) ?? findClearZone(sheet.title) ?? answers.zone
  const unclearZone =
    [...columnZones.keys()]
      // Capitals that end in T at a header's end look like a zone, even if it's none that Nines knows.
      .map(({ name }) => findZoneName(name) ?? /\b[A-Z]{2,3}T\b(?=\W*$)(?<!^\w+)/.exec(name)?.[0])
      .find(Boolean) ?? findZoneName(sheet.title)

  /** The zone of a row's times: from its cell, the header, the title or the asker. Throws an ImportQuestion if that's unclear. */
  function rowZone(row: Row): string {
    const zoneCell = sheet.take(row, 'zone')
    if (zoneCell) return zoneCell.text
    if (tableZone === undefined && clock.isAssumed)
      throw new ImportQuestion(
        'zone',
        'Are these times in UTC? If not, set your time zone with /nines zone, and then try again.',
        { UTC: "They're in UTC", '': 'Try again' },
      )
    if (tableZone === undefined && unclearZone)
      throw new ImportQuestion(
        'zone',
        `I can't tell which time zone ${quoted(unclearZone)} is. Pick one, or put a name like Asia/Kolkata in the header.`,
        Object.fromEntries(
          [...zonesMeant(unclearZone, clock.zone), clock.zone].map((zone) => [zone, `It's ${zone}`]),
        ),
      )
    sheet.assumptions.add(`I read the times as ${zoneFor(tableZone, clock.zone)}.`)
    return tableZone ?? clock.zone
  }

  return { columnZones, rowZone }
}

/** Makes the reader of a row's start, end and detection. Both can throw an ImportQuestion or a Refusal. */
export function createTimeReader(sheet: Sheet): (row: Row) => Times {
  const { answers, clock, columns, rows } = sheet
  const endRole = findEndRole(sheet)
  const timeTexts = (row: Row) => [...sheet.cells(row, 'start'), ...sheet.cells(row, endRole)].map(({ text }) => text)
  const dayFirst = answers.dates ? answers.dates === 'day' : isDayFirst(rows.flatMap(timeTexts))
  const { columnZones, rowZone } = findZones(sheet, endRole)
  const withYears = createYearFiller(sheet)

  /** Reads a row's start or end, whose day and time may be in two separate columns. */
  function readRowTimestamp(row: Row, role: ColumnRole, cells = sheet.cells(row, role)): Timestamp | undefined {
    let timestamp: Timestamp | undefined
    for (const { column, text } of cells) {
      const read = readTimestamp(text.replace(/\s+/g, ' '), dayFirst)
      if (read.at !== undefined && timestamp) continue
      // The time of "Created" doesn't belong to the day in "Start date".
      if (timestamp?.day && read.day) continue
      sheet.used.add(column)
      const withTime: Timestamp = timestamp?.time
        ? timestamp
        : { ...read, zone: read.zone ?? columnZones.get(column) }
      timestamp = { ...withTime, day: timestamp?.day ?? read.day }
      if (timestamp.at !== undefined || (timestamp.day && timestamp.time)) break
    }
    return timestamp
  }

  function toInstants(row: Row, start: Timestamp, end: Timestamp | undefined): { from: Ms; to?: Ms } {
    const parts = ({ day, time, zone }: Timestamp) => ({
      day,
      time,
      zone: zone ?? start.zone ?? end?.zone ?? rowZone(row),
    })
    const instant = (timestamp: Timestamp, near?: Ms): Ms =>
      timestamp.at ?? readTime(parts(timestamp), clock, { near })
    if (!isTimed(end)) return { from: instant(start) }
    // An end with only a time of day is read together with its start, so that 23:50 to 00:10 crosses midnight.
    const isClockRange = start.time && end.time && !end.day && end.time !== start.time
    if (isClockRange) return readRange(rangeBetween(parts(start), parts(end)), clock)
    const from = instant(start)
    return { from, to: instant(end, from) }
  }

  /** When the incident was detected. Undefined unless a separate column, such as "Detected", has a time after the start. */
  function readDetection(row: Row, start: Timestamp, from: Ms): Ms | undefined {
    const [cell] = sheet.cells(row, 'start').filter(({ column }, rank) => rank > 0 && DETECTED.test(column.name))
    if (!cell) return undefined
    const at = unlessRefused(() => {
      const timestamp = readRowTimestamp(row, 'start', [cell])
      return isTimed(timestamp) ? toInstants(row, ...withYears(row, start, timestamp)).to : undefined
    })
    if (at === undefined)
      sheet.assumptions.add(`I left out the times under ${quoted(cell.column.name)} that I can't read.`)
    if (at === undefined || at <= from) return undefined
    const hasDate = /\d{4}|\p{L}{3}|\//u.test(cell.text)
    // A time of day before the start is read as the next day's, which nobody meant.
    return hasDate || at - from < DAY_MS / 2 ? at : undefined
  }

  const bestFilled = (role: ColumnRole) =>
    withRole(columns, role).find((column) => rows.some((row) => cellText(row, column)))
  const usual = { start: bestFilled('start'), end: bestFilled('end') }

  /** Says which of several ends counts, since a ticket is often closed days after the recovery. */
  function noteEndColumn(row: Row): void {
    const [first, ...others] = sheet.cells(row, 'end').map(({ column }) => column)
    const unused = others.findLast((column) => !sheet.used.has(column))
    if (first && first === usual.end && unused)
      sheet.assumptions.add(`I took ${quoted(first.name)} as the end, not ${quoted(unused.name)}.`)
  }

  /** Says so if another column stands in for an empty start or end, since a ticket's own times are later than the outage's. */
  function noteStandIn(row: Row, role: 'start' | 'end'): void {
    const used = sheet.cells(row, role)[0]?.column
    const best = usual[role]
    if (used && best && used !== best)
      sheet.assumptions.add(`If ${quoted(best.name)} is empty, I took ${quoted(used.name)} as the ${role}.`)
  }

  /** The start in epoch milliseconds, and the time from there to the end if both have a time of day. */
  function readSpan(row: Row, start: Timestamp, end: Timestamp | undefined): { from: Ms; between?: Ms } {
    if (!isTimed(start)) return { from: noonOf(readDay((start as Timestamp).day ?? '', clock), clock) }
    const { from, to } = toInstants(row, start, end)
    if (to === undefined) return { from }
    if (to < from) throw badFile('It ends before it begins.')
    return { from, between: to - from }
  }

  return (row) => {
    const written = readRowTimestamp(row, 'start')
    for (const role of ['start', 'end'] as const) noteStandIn(row, role)
    if (!written || (written.at ?? written.day) === undefined) throw badFile('It has no start date.')
    const [start, end] = withYears(row, written, written.until ?? readRowTimestamp(row, endRole))
    noteEndColumn(row)
    // Nines' own CSV writes " day" after a start whose time of day isn't known.
    const clocked = isTimed(start) && !sheet.cells(row, 'start')[0]?.text.endsWith(' day')
    const { from, between } = readSpan(row, start, end)
    const duration = readDuration(row, between, sheet)
    const length = duration ?? between
    if (length === undefined && (end || !clocked))
      throw badFile('It needs a duration, or a time of day for its start and its end.')
    checkPlausible(row, from, length ?? 0, duration !== between, sheet)
    const detectedAt = clocked ? readDetection(row, start, from) : undefined
    return {
      startsAt: from,
      endsAt: length === undefined ? null : from + length,
      clocked: clocked ? 1 : 0,
      ...(detectedAt !== undefined && { detectedAt }),
    }
  }
}

/** Makes a check for whether a row with a length but no end still runs. It throws an ImportQuestion if the state suggests so. */
export function createRunningCheck(sheet: Sheet): (row: Row) => boolean {
  const state = sheet.columns.find(({ words }) => words === 'status' || words === 'state')
  if (!state || !hasRole(sheet.columns, 'end')) return () => false
  const hasEnd = (row: Row): boolean => sheet.cells(row, 'end').length > 0
  const stateText = (row: Row): string => row.cells[state.index] ?? ''
  const statesOfEnded = new Set(sheet.rows.filter(hasEnd).map(stateText))
  return (row) => {
    const [length] = sheet.cells(row, 'length')
    const text = stateText(row)
    if (!length || !text) return false
    // A state that rows with an end have too doesn't mean that this one still runs.
    const isOver = hasEnd(row) || statesOfEnded.has(text) || OVER.test(text) || UP.test(text)
    if (isOver) return false
    if (!sheet.answers.open)
      throw new ImportQuestion(
        'open',
        `${row.where} has no end, and ${quoted(state.name)} says ${quoted(text)}. Is it still running, or was it over after ${quoted(length.text)}?`,
        { yes: "It's still running", no: 'It was over' },
      )
    sheet.used.add(state)
    return sheet.answers.open === 'yes'
  }
}
