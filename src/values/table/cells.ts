// Reads one cell as a time, a length or a share. Spellings that only occur in files are rewritten first, and the
// parsers for chat messages do the rest.

import { quoted } from '../../lib/refusal.ts'
import { WITHOUT_COLON } from '../clock-time.ts'
import { MONTHS } from '../day.ts'
import { secondsOf } from '../scan/lengths.ts'
import { zoneNamesIn } from '../stamps.ts'
import { DAY_MS } from '../time.ts'
import { leadingPlace } from '../time-zones.ts'
import type { ScannedValue } from '../types.ts'
import { blankOut, isShare, valuesIn } from '../values.ts'
import { badFile, ImportQuestion } from './problems.ts'

/** An instant in epoch milliseconds, or a day and a time as chat's readers take them. `until` ends a range in one cell. */
export interface Timestamp {
  readonly at?: number
  readonly day?: string | undefined
  readonly time?: string | undefined
  readonly zone?: string | undefined
  readonly until?: Timestamp
}

const NUMERIC_DATE = /(?<=^(?:[a-z]{3,9},? )?)(\d\d?)([./-])(\d\d?)(?:\2(\d{4}|\d\d)\b|(?<=\/\d+)(?= |$))/i
export const INSTANT = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|(?<=T.*|:\d\d:.*)[+-]\d\d(?::?\d\d)?)$/

/** Whether the day comes before the month in these cells. Throws an ImportQuestion if it matters and no cell shows it. */
export function isDayFirst(cells: readonly string[]): boolean {
  const dates = cells.flatMap((cell) => {
    const [text = '', first, sign, second] = NUMERIC_DATE.exec(cell) ?? []
    return first === undefined ? [] : [{ text, sign, first: Number(first), second: Number(second) }]
  })
  const dayFirst = dates.find(({ first }) => first > 12)
  const monthFirst = dates.find(({ second }) => second > 12)
  if (dayFirst && monthFirst && dayFirst !== monthFirst)
    throw badFile(
      `${dayFirst.text} has the day first, but ${monthFirst.text} the month. Write all dates the same way.`,
    )
  if (dayFirst || monthFirst) return dayFirst !== undefined
  const unclear = dates.find(({ first, sign, second }) => sign !== '.' && first !== second && first * second > 0)
  if (!unclear) return true
  const day = `${unclear.first} ${MONTHS[unclear.second - 1]}`
  const month = `${unclear.second} ${MONTHS[unclear.first - 1]}`
  const question = `Is ${unclear.text} ${day} or ${month}? I'll read all dates the same way.`
  throw new ImportQuestion('dates', question, { day, month })
}

const twoDigits = (digits: string): string => digits.padStart(2, '0')
/** The day that spreadsheets count from. */
const DAY_ZERO = Date.UTC(1899, 11, 30)

const TIME_OF_CELL = new RegExp(`(?<=^| )${WITHOUT_COLON}(?= [A-Za-z]|$)`)

/** Rewrites the dates that only files have, such as a spreadsheet's serial number, or "12/03/26" to "2026-03-12". */
const normalizeDateCell = (cell: string, dayFirst: boolean): string =>
  cell
    .replace(/^[345]\d{4}([.,]\d+)?$/, (serial, fraction) => {
      const seconds = Math.round((Number(serial.replace(',', '.')) * DAY_MS) / 1000)
      return new Date(DAY_ZERO + seconds * 1000).toISOString().slice(0, fraction ? 19 : 10)
    })
    .replace(NUMERIC_DATE, (_, first, __, second, year) => {
      const [day, month] = dayFirst ? [first, second] : [second, first]
      return year ? `${year.padStart(4, '20')}-${twoDigits(month)}-${twoDigits(day)}` : `${day} ${MONTHS[month - 1]}`
    })
    .replace(/^(\d\d? [a-z]{3}) (\d\d)\b(?![:.])/i, '$1 20$2')
    // "Thu Dec 10 14:02:00 UTC 2026", as `date` prints it.
    .replace(/^(.* \d\d?) (\d\d:\d\d:\d\d(?: [A-Z]+)?) (\d{4})$/, '$1 $3 $2')
    .replace(TIME_OF_CELL, (time) => time.replace(/[.h]/, ':'))
    .replace(/(?<=[+-]\d{4}) \(.*\)$/, '')
    .replace(/ \(([\w/+:-]+)\)$/, ' $1')

/** The values in a cell, or none if it has other words too, so that an unknown time zone isn't silently dropped. */
function valuesFillingCell(cell: string, filler: RegExp): readonly ScannedValue[] {
  const values = cell.length > 100 ? [] : valuesIn(cell)
  return blankOut(cell, values).replace(filler, '').trim() === '' ? values : []
}

/** Reads a cell as an instant, a day, a time of day or a range. Throws a Refusal if the cell can't be read. */
export function readTimestamp(cell: string, dayFirst: boolean): Timestamp {
  const unreadable = () => badFile(`I can't read ${quoted(cell)} as a date or a time.`)
  const isUnixTime = /^1\d{9}(?:\d{3}|\.\d+)?$/.test(cell)
  if (isUnixTime) return { at: Math.round(Number(cell) * (Number(cell) < 1e11 ? 1000 : 1)) }
  const [from = '', to, more] = cell.split(/ ?(?:→|->) ?/)
  if (to && more === undefined) return { ...readTimestamp(from, dayFirst), until: readTimestamp(to, dayFirst) }
  // Nines' own export marks a day without a time: "2026-12-19T11:00:00 day".
  const text = normalizeDateCell(cell.replace(/ day$/, 'Z'), dayFirst)
  if (INSTANT.test(text)) {
    try {
      return { at: Temporal.Instant.from(text).epochMilliseconds }
    } catch {
      throw unreadable()
    }
  }
  // Take a negative offset off first, because the chat parser would read "05:02 -08:00" as a range.
  const [, local, zone] = /^(\S+ .{0,40}:\d\d(?: [AP]M)?) (?:UTC|GMT)?(-[01]\d:?[03]0)$/i.exec(text) ?? []
  if (local) return { ...readTimestamp(local, dayFirst), zone }
  // Most cells look like this, and scanning each would take most of an import's time.
  const plain = /^(?:(\d{4}-\d\d-\d\d)(?:[T ]|$))?(\d\d?:\d\d(?::\d\d)?)?$/.exec(text)
  if (plain) return { day: plain[1], time: plain[2] }
  const timestamp = scanTimestamp(text)
  if (!timestamp) throw unreadable()
  return timestamp
}

/** Reads "12 March at 2pm CET" or "14:02-14:49" with the parser for chat. Undefined unless it's one clear day, time or range. */
function scanTimestamp(text: string): Timestamp | undefined {
  const values = valuesFillingCell(text, /\bat\b|[,~@-]/gi)
  const [day, otherDay] = values.filter(({ kind }) => kind === 'day').map((each) => each.text)
  const [clock, other] = values.filter(({ kind }) => kind !== 'day')
  const { parts = {} } = clock ?? {}
  // "Yesterday" meant another day when the file was written.
  const isRelativeDay = !/\d/.test(day ?? parts.day ?? '0')
  const isAmbiguous = other || otherDay
  if (values.length === 0 || isAmbiguous || isRelativeDay) return undefined
  if (!clock) return { day }
  if (parts.time) return { day: parts.day ?? parts.onDay ?? day, time: parts.time, zone: parts.zone }
  if (!parts.fromTime) return undefined
  const until = { day: parts.toDay, time: parts.toTime, zone: parts.toZone }
  return {
    day: parts.fromDay ?? parts.onDay ?? day,
    time: parts.fromTime,
    zone: parts.fromZone ?? parts.toZone,
    until,
  }
}

/** The time zone that a column's name or a title gives, as it's written: "Start (UTC)", "Start (Berlin)", "All times CET". */
export const findZoneName = (text: string): string | undefined =>
  zoneNamesIn(text.replace(/_(?=utc)|(?<=[a-z])(?=U[Tt])/g, ' '))[0] ??
  leadingPlace(` ${/\(([\p{L} ]+)\)$/u.exec(text)?.[1] ?? ''}`)?.name

/** Parses either notation: "12,5" is 12.5, and "1,234.5" and "1 234,5" are 1234.5. NaN if the cell isn't a number. */
export const parseNumber = (cell: string): number =>
  /^[\d.,][\d.,' ]*(?:e[+-]?\d+)?$/i.test(cell)
    ? Number(cell.replace(/[' ](?=\d{3})|[.,](?=\d{3}[.,])/g, '').replace(',', '.'))
    : Number.NaN

/** A range such as "10-20%" or "5 to 30 min" counts at its high end. Any other cell stays as it is. */
function highEndOf(cell: string): string {
  const [, low, unit, high = '', rest = ''] =
    /^([\d.]+)( ?[%a-z]*?) ?(?:[-–]|to) ?([\d.]+)( ?[%a-z]*)$/i.exec(cell) ?? []
  const isRange = Number(low) < Number(high) && ['', rest.trim()].includes(unit?.trim() ?? '') && rest !== ''
  return isRange ? high + rest : cell
}

/** Each length in seconds that a cell could mean: "1:30" is { hours: 5400, minutes: 90 }. `unit` is the column's. Can throw a Refusal. */
export function readLengths(
  written: string,
  unit: string | undefined,
  hasDecimalPoints: boolean,
): Readonly<Record<string, number>> {
  const cell = highEndOf(written)
  const unitSeconds = unit === undefined ? undefined : secondsOf(unit.replace(/^([hm])\1$/, '$1'))
  const [, days = 0, first, second, third] =
    /^(?:(\d+) days?,? )?(\d+):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?$/.exec(cell) ?? []
  if (first !== undefined) {
    const count = Number(days) * 1440 + Number(first) * 60 + Number(second)
    // "1:30" is only ambiguous if it has no third part and the column's unit doesn't settle it.
    if (unit === 'mm' && third === undefined) return { minutes: count }
    return third !== undefined || unitSeconds === 3600
      ? { hours: count * 60 + Number(third ?? 0) }
      : { hours: count * 60, minutes: count }
  }
  const number = parseNumber(cell)
  if (number === 0) return { none: 0 }
  if (number > 0) {
    // "1.500" may be 1,500 or 1.5, unless the file is known to use decimal points.
    const mayBeThousands = /^[1-9]\d{0,2}[.,]\d{3}$/.test(cell) && !(hasDecimalPoints && cell.includes('.'))
    if (unitSeconds !== undefined)
      return { ...(mayBeThousands && { thousands: number * 1000 * unitSeconds }), decimals: number * unitSeconds }
    if (mayBeThousands)
      throw badFile(`I can't tell how long ${quoted(cell)} is. Add the unit to the name of its column.`)
    return { minutes: number * 60, seconds: number, hours: number * 3600 }
  }
  return { written: readWrittenLength(cell) }
}

/** The seconds of a length with its units, such as "1h 5m". Throws a Refusal for anything else. */
function readWrittenLength(cell: string): number {
  // Each part is read alone, because in chat "1d 2h" is a window and an outage, and "500s" are errors. "PT47M" is ISO 8601.
  const parts = cell
    .replace(/^P(?=T|\d+D)|(?<=^P(?:\d+D)?)T/g, '')
    .toLowerCase()
    .replace(/(?<=\d)s\b/, ' sec')
    .split(/(?<=d|days?),? ?(?=\d)/)
  const values = parts.map((part) => valuesFillingCell(part, /\b(?:about|approx|and)\b|[,.~]/g))
  if (values.some((each) => each.length === 0 || each.some(({ kind }) => kind !== 'length')))
    throw badFile(`I can't read ${quoted(cell)} as a duration.`)
  return values.flat().reduce((sum, { value }) => sum + value, 0)
}

/** Reads "30%", "half", "2 of 3" or "all" as a number up to 1. Undefined for a bare number or any other word. */
export function readImpact(written: string): number | undefined {
  const cell = highEndOf(written)
  if (/^(?:all(?: \w+)?|everyone|everybody|full|total)$/i.test(cell)) return 1
  const percent = parseNumber(cell.replace(/ ?%$/, ''))
  if (!Number.isNaN(percent)) return cell.endsWith('%') ? percent / 100 : undefined
  if (cell.length > 100 || /^[-−]/.test(cell)) return undefined
  const [value, other] = valuesIn(/\d| of /.test(cell) ? cell : `${cell} of users`)
  return value && !other && isShare(value) ? value.value : undefined
}
