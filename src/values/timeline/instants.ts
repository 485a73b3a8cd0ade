// Turns the timestamps of a timeline into instants: newest first, past midnight, with a date or a zone that is stated only once.

import { atMinutes, mayBePm, minutesOf, startBefore } from '../clock-time.ts'
import { weekdayNear } from '../day.ts'
import type { Stamp } from '../stamps.ts'
import { DAY_MS, HOUR_MS } from '../time.ts'
import { seasonOf, zoneFor } from '../time-zones.ts'
import { withSecondPass } from './clock-changes.ts'
import { cuesOf, END } from './cues.ts'
import { dateReader } from './dates.ts'
import type { Layout, TimelineEntry } from './layout.ts'

/** Times are in epoch milliseconds. */
export interface TimedLine {
  readonly at: number
  readonly until?: number
  readonly text: string
  /** Its index among the layout's entries. */
  readonly entry?: number | undefined
  /** It's a message of a chat. */
  readonly isReport?: boolean | undefined
  /** Another line tells of it in hindsight: "failing since 13:50". */
  readonly isRecalled?: boolean | undefined
  /** Its instants that may as well be an hour later, because the clocks went back. */
  readonly twice?: readonly number[]
}

export interface TimelineContext {
  readonly now: Temporal.Instant
  /** The asker's. */
  readonly zone: string
  /** The zone that the timeline names for all its times, as it's written. */
  readonly zoneName?: string | undefined
  /** A timeline without a date is on the day nearest to this instant. By default it's the latest that has passed. */
  readonly near?: number | undefined
  /** In the hour that repeats, times from this instant on are those after the clocks went back. */
  readonly secondPassFrom?: number | undefined
}

/** A line that is earlier than the one before it by less than this is out of order, and not on the next day. */
const SLIP_MS = 6 * HOUR_MS

const dateAt = (at: number, zone: string): Temporal.PlainDate =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate()

/** A zone, and which of its offsets is meant in the hour that repeats. */
interface Zone {
  readonly zone: string
  readonly disambiguation: 'later' | 'compatible'
}

function zoneBy(name: string | undefined, askerZone: string): Zone {
  const zone = zoneFor(name, askerZone)
  return { zone, disambiguation: seasonOf(name, zone) === 'winter' ? 'later' : 'compatible' }
}

const instantOf = (day: Temporal.PlainDate, minutes: number, { zone, disambiguation }: Zone): number =>
  atMinutes(day, minutes).toZonedDateTime(zone, { disambiguation }).epochMilliseconds

/** The first instant that a clock shows this time, from `earliest` on. "1:10" after "12:50" is in the afternoon. */
function nextAfter(earliest: number, stamp: Stamp, where: Zone, hasPm: boolean): number {
  const day = dateAt(earliest, where.zone)
  const shifts = hasPm && mayBePm(stamp.time) ? [-720, 0, 720, 1440] : [0, 1440]
  return shifts.map((more) => instantOf(day, startOf(stamp) + more, where)).find((at) => at >= earliest) ?? earliest
}

const startOf = ({ time, until }: Stamp): number => minutesOf(startBefore(time, until?.time))

interface Dated extends TimelineEntry {
  readonly index: number
  readonly date: Temporal.PlainDate | undefined
}

/** Each step between two lines votes. So does the end at which the recovery stands, which settles short timelines around midnight. */
function isNewestFirst(entries: readonly Dated[]): boolean {
  if (entries.length < 2) return false
  const steps = entries.slice(1).map((entry, at) => {
    const before = entries[at] as Dated
    const days = entry.date && before.date ? Temporal.PlainDate.compare(entry.date, before.date) : 0
    if (entry.stamp.zoneName !== before.stamp.zoneName && entry.stamp.zoneName && before.stamp.zoneName) return days
    return days || Math.sign(startOf(entry.stamp) - startOf(before.stamp))
  })
  const ends = (entry?: TimelineEntry): number => (entry && cuesOf(entry.text).end > END.better ? 2 : 0)
  return steps.reduce((sum, step) => sum + step, ends(entries.at(-1)) - ends(entries[0])) < 0
}

/** Under a heading with a date, a line's "Tuesday" is the one near that date, and not last Tuesday. */
const isUnderDate = ({ stamp, heading }: TimelineEntry): boolean =>
  /\d/.test(heading ?? '') && !/\d/.test(stamp.day ?? '')

/** The words for an entry's day, from its own timestamp or from its heading. */
function writtenDay(entry: TimelineEntry, hasYesterday: boolean): string | undefined {
  const day = isUnderDate(entry) ? entry.heading : (entry.stamp.day ?? entry.heading)
  // A chat's "Today" may have been copied before midnight.
  return /^today$/i.test(day ?? '') && entry.isReport && !hasYesterday ? undefined : day
}

/** After "Tuesday last week", a bare "Wednesday" is in that week too. */
function inSameWeek(
  date: Temporal.PlainDate,
  written: string,
  previous: Temporal.PlainDate | undefined,
): Temporal.PlainDate {
  if (!previous || /[\d ]|^(?:to|y)/i.test(written)) return date
  return date.subtract({ weeks: Math.max(0, Math.floor(previous.until(date).days / 7)) })
}

/** Gives each entry the date that it names, if any. Leaves out those with a time or a date that doesn't exist. */
function withDates(
  entries: readonly TimelineEntry[],
  setting: TimelineContext,
  readDate: ReturnType<typeof dateReader>,
): Dated[] {
  const hasYesterday = entries.some(({ stamp, heading }) => /yesterday/i.test(`${heading} ${stamp.day}`))
  // A whole paste may be about another incident than the one at hand.
  const around = setting.near === undefined || entries[1] ? undefined : dateAt(setting.near, setting.zone)
  let previous: Temporal.PlainDate | undefined

  /** The date of a line's weekday, if there's a date to count from. */
  function findWeekday(
    entry: TimelineEntry,
    headingDate: Temporal.PlainDate | undefined,
  ): Temporal.PlainDate | undefined {
    const weekday = entry.stamp.day ?? ''
    if (!isUnderDate(entry)) return around && weekdayNear(weekday, around, 3, setting)
    // A heading's date is rarely before the first line's, and the lines go on from there.
    if (previous) return weekdayNear(weekday, previous, 2, setting)
    return headingDate && weekdayNear(weekday, headingDate, 5, setting)
  }

  return entries.flatMap((entry, index): Dated[] => {
    const { stamp } = entry
    const written = writtenDay(entry, hasYesterday)
    const read = written === undefined ? undefined : readDate(written)[0]
    const weekday = findWeekday(entry, read)
    const date = weekday ?? (read && inSameWeek(read, written ?? '', previous))
    previous = date ?? previous
    if (Number.isNaN(startOf(stamp) + startOf(stamp.until ?? stamp)) || (written && !date)) return []
    const usesItsDay = weekday !== undefined || written === stamp.day
    return [{ ...entry, stamp: usesItsDay ? stamp : { ...stamp, day: undefined }, date, index }]
  })
}

/** The lines in the order in which they happened. Those with a time or a date that doesn't exist are left out. */
export function placeInTime({ entries }: Pick<Layout, 'entries'>, given: TimelineContext): readonly TimedLine[] {
  const setting = { ...given, zone: zoneFor(given.zoneName, given.zone) }
  const zoneOf = ({ zoneName = given.zoneName }: Stamp): Zone => zoneBy(zoneName, given.zone)
  const readDate = dateReader(entries, setting)
  const dated = withDates(entries, setting, readDate)
  const { listed = [], recalled = [] } = Object.groupBy(dated, (entry) => (entry.isRecalled ? 'recalled' : 'listed'))
  const ordered = isNewestFirst(listed) ? listed.toReversed() : listed
  const hasPm = !entries.some(({ stamp }) => /^(?:0|1[3-9]|2\d)[\d:]+$/.test(stamp.time))

  const lineAt = (at: number, { stamp, text, isReport, isRecalled, index }: Dated): TimedLine => {
    const { until } = stamp
    const line = { at: at + (stamp.later ?? 0) * 1000, text, isReport, isRecalled, entry: index }
    if (!until) return line
    const day = until.day === undefined || until.day === stamp.day ? undefined : readDate(until.day)[0]
    const endZone = zoneOf(until.zoneName ? until : stamp)
    return {
      ...line,
      until: day ? instantOf(day, minutesOf(until.time), endZone) : nextAfter(at, until, endZone, hasPm),
    }
  }
  /** A timeline that opens with "2:05" goes with an outage at 14:05. */
  function isAfternoon(stamp: Stamp): boolean {
    const [{ near }, zone] = [setting, zoneOf(stamp)]
    if (near === undefined || !entries[1] || !hasPm || !mayBePm(stamp.time) || startOf(stamp) >= 720) return false
    return Math.abs(instantOf(dateAt(near, zone.zone), startOf(stamp) + 720, zone) - near) < SLIP_MS / 2
  }
  const walk = (firstDay: Temporal.PlainDate): TimedLine[] => {
    let last: number | undefined
    return ordered.map((entry, index) => {
      const { stamp, heading, date } = entry
      const zone = zoneOf(stamp)
      // A line of an earlier day doesn't take those below it along.
      const isBehind =
        date && ordered[index - 1]?.stamp.day && Temporal.PlainDate.compare(dateAt(last ?? 0, zone.zone), date) < 0
      const isNewDay = date && (stamp.day !== undefined || heading !== ordered[index - 1]?.heading || isBehind)
      last =
        last === undefined || isNewDay
          ? instantOf(date ?? firstDay, startOf(stamp) + (index === 0 && isAfternoon(stamp) ? 720 : 0), zone)
          : entry.isNextDay
            ? instantOf(dateAt(last, zone.zone).add({ days: 1 }), startOf(stamp), zone)
            : nextAfter(last - (hasPm ? SLIP_MS / 2 : SLIP_MS), stamp, zone, hasPm)
      return lineAt(last, entry)
    })
  }

  // Lines before the first date end by that date, and a timeline without any ends by now.
  const now = setting.now.epochMilliseconds
  const known = ordered.findIndex(({ date }) => date)
  const guess = ordered[known]?.date ?? dateAt(setting.near ?? now, setting.zone)
  const lines = walk(guess)
  const atOf = (index: number): number => lines.at(index)?.at ?? now
  const late =
    known > 0
      ? Math.ceil((atOf(known - 1) - atOf(known)) / DAY_MS)
      : setting.near === undefined
        ? Math.ceil((atOf(-1) - now - HOUR_MS / 6) / DAY_MS)
        : Math.round((atOf(0) - setting.near) / DAY_MS)
  const placed = known === 0 || late === 0 ? lines : walk(guess.subtract({ days: late }))
  // A time that is recalled lies around the first line, unless it has a date.
  const [first] = placed
  const added = recalled.flatMap((entry) => {
    const { stamp, date } = entry
    const zone = zoneOf(stamp)
    if (!first) return []
    const at =
      date && stamp.day
        ? instantOf(date, startOf(stamp), zone)
        : nextAfter(first.at - (hasPm ? SLIP_MS : 2 * SLIP_MS), stamp, zone, hasPm)
    return lineAt(at, entry)
  })
  const openZone = ({ entry = 0 }: TimedLine, edge: 'at' | 'until'): string | undefined => {
    const { stamp } = entries[entry] as TimelineEntry
    const name = (edge === 'until' ? stamp.until?.zoneName : undefined) ?? stamp.zoneName ?? given.zoneName
    const zone = zoneFor(name, given.zone)
    // "T+5" is a length, which no clock changes.
    return stamp.later || seasonOf(name, zone) ? undefined : zone
  }
  return withSecondPass([...added, ...placed], openZone, given.secondPassFrom).toSorted((a, b) => a.at - b.at)
}
