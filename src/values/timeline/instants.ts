// Turns the timestamps of a timeline into instants: newest first, past midnight, with a date or a zone that is stated only once.

import { atMinutes, mayBePm, minutesOf, startBefore } from '../clock-time.ts'
import { weekdayNear } from '../day.ts'
import type { Stamp } from '../stamps.ts'
import { DAY_MS, HOUR_MS, localOf } from '../time.ts'
import { seasonOf, zoneFor } from '../time-zones.ts'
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

const HALF_DAY_MINUTES = 720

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
function nextAfter(earliest: number, stamp: Stamp, where: Zone, mayBe12HourClock: boolean): number {
  const day = dateAt(earliest, where.zone)
  const halfDays = mayBe12HourClock && mayBePm(stamp.time) ? [-1, 0, 1, 2] : [0, 2]
  const instants = halfDays.map((count) => instantOf(day, startMinutes(stamp) + count * HALF_DAY_MINUTES, where))
  return instants.find((at) => at >= earliest) ?? earliest
}

const startMinutes = ({ time, until }: Stamp): number => minutesOf(startBefore(time, until?.time))

interface Dated extends TimelineEntry {
  readonly index: number
  readonly date: Temporal.PlainDate | undefined
}

/** Whether the times mostly go down. The end at which the recovery stands votes too, which settles short ones around midnight. */
function isNewestFirst(entries: readonly Dated[]): boolean {
  if (entries.length < 2) return false
  const steps = entries.slice(1).map((entry, at) => {
    const before = entries[at] as Dated
    const days = entry.date && before.date ? Temporal.PlainDate.compare(entry.date, before.date) : 0
    if (entry.stamp.zoneName !== before.stamp.zoneName && entry.stamp.zoneName && before.stamp.zoneName) return days
    return days || Math.sign(startMinutes(entry.stamp) - startMinutes(before.stamp))
  })
  const recoveryVotes = (entry?: TimelineEntry): number => (entry && cuesOf(entry.text).end > END.better ? 2 : 0)
  return steps.reduce((sum, step) => sum + step, recoveryVotes(entries.at(-1)) - recoveryVotes(entries[0])) < 0
}

/** Whether an entry has no date of its own, but stands under one. Its "Tuesday" is then near that date. */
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
    if (Number.isNaN(startMinutes(stamp) + startMinutes(stamp.until ?? stamp)) || (written && !date)) return []
    // If the line's date came from elsewhere, its own day is cleared, so that it isn't taken for a new day later.
    const usesItsDay = weekday !== undefined || written === stamp.day
    return [{ ...entry, stamp: usesItsDay ? stamp : { ...stamp, day: undefined }, date, index }]
  })
}

/** How many days the lines must move back: to end by the first dated line, or else to be near the incident or end by now. */
function daysTooLate(lines: readonly TimedLine[], firstDated: number, { now, near }: TimelineContext): number {
  const atOf = (index: number): number => lines.at(index)?.at ?? now.epochMilliseconds
  if (firstDated === 0) return 0
  if (firstDated > 0) return Math.ceil((atOf(firstDated - 1) - atOf(firstDated)) / DAY_MS)
  if (near !== undefined) return Math.round((atOf(0) - near) / DAY_MS)
  return Math.ceil((atOf(-1) - now.epochMilliseconds - HOUR_MS / 6) / DAY_MS)
}

/** The lines in the order in which they happened. Those with a time or a date that doesn't exist are left out. */
export function placeInTime({ entries }: Pick<Layout, 'entries'>, context: TimelineContext): readonly TimedLine[] {
  const setting = { ...context, zone: zoneFor(context.zoneName, context.zone) }
  const zoneOf = ({ zoneName = context.zoneName }: Stamp): Zone => zoneBy(zoneName, context.zone)
  const readDate = dateReader(entries, setting)
  const dated = withDates(entries, setting, readDate)
  const { listed = [], recalled = [] } = Object.groupBy(dated, (entry) => (entry.isRecalled ? 'recalled' : 'listed'))
  const ordered = isNewestFirst(listed) ? listed.toReversed() : listed
  const mayBe12HourClock = !entries.some(({ stamp }) => /^(?:0|1[3-9]|2\d)[\d:]+$/.test(stamp.time))

  const lineAt = (at: number, { stamp, text, isReport, isRecalled, index }: Dated): TimedLine => {
    const { until } = stamp
    const line = { at: at + (stamp.later ?? 0) * 1000, text, isReport, isRecalled, entry: index }
    if (!until) return line
    const day = until.day === undefined || until.day === stamp.day ? undefined : readDate(until.day)[0]
    const endZone = zoneOf(until.zoneName ? until : stamp)
    return {
      ...line,
      until: day ? instantOf(day, minutesOf(until.time), endZone) : nextAfter(at, until, endZone, mayBe12HourClock),
    }
  }
  /** A timeline that opens with "2:05" goes with an outage at 14:05. */
  function isAfternoon(stamp: Stamp): boolean {
    const { near } = setting
    const isBareHour = mayBe12HourClock && mayBePm(stamp.time) && startMinutes(stamp) < HALF_DAY_MINUTES
    if (near === undefined || entries.length < 2 || !isBareHour) return false
    const zone = zoneOf(stamp)
    const asPm = instantOf(dateAt(near, zone.zone), startMinutes(stamp) + HALF_DAY_MINUTES, zone)
    return Math.abs(asPm - near) < SLIP_MS / 2
  }
  /** The instant of an entry, from that of the entry before it. */
  function instantAfter(last: number, previous: Dated, { stamp, heading, date, isNextDay }: Dated): number {
    const zone = zoneOf(stamp)
    // A line of an earlier day doesn't take those below it along.
    const isBehind = date && previous.stamp.day && Temporal.PlainDate.compare(dateAt(last, zone.zone), date) < 0
    const isNewDay = date && (stamp.day !== undefined || heading !== previous.heading || isBehind)
    if (isNewDay) return instantOf(date, startMinutes(stamp), zone)
    if (isNextDay) return instantOf(dateAt(last, zone.zone).add({ days: 1 }), startMinutes(stamp), zone)
    return nextAfter(last - (mayBe12HourClock ? SLIP_MS / 2 : SLIP_MS), stamp, zone, mayBe12HourClock)
  }
  function placeFrom(firstDay: Temporal.PlainDate): TimedLine[] {
    let last = 0
    return ordered.map((entry, index) => {
      const { stamp, date = firstDay } = entry
      const previous = ordered[index - 1]
      if (previous) last = instantAfter(last, previous, entry)
      else last = instantOf(date, startMinutes(stamp) + (isAfternoon(stamp) ? HALF_DAY_MINUTES : 0), zoneOf(stamp))
      return lineAt(last, entry)
    })
  }

  // The lines are placed from a guess at the first day, and placed again if that guess is off by whole days.
  const firstDated = ordered.findIndex(({ date }) => date)
  const guess = ordered[firstDated]?.date ?? dateAt(setting.near ?? setting.now.epochMilliseconds, setting.zone)
  const lines = placeFrom(guess)
  const late = daysTooLate(lines, firstDated, setting)
  const placed = late === 0 ? lines : placeFrom(guess.subtract({ days: late }))
  // A time that is recalled lies around the first line, unless it has a date.
  const [first] = placed
  const recalledLines = recalled.flatMap((entry) => {
    if (!first) return []
    const { stamp, date } = entry
    if (date && stamp.day) return lineAt(instantOf(date, startMinutes(stamp), zoneOf(stamp)), entry)
    const earliest = first.at - (mayBe12HourClock ? SLIP_MS : 2 * SLIP_MS)
    return lineAt(nextAfter(earliest, stamp, zoneOf(stamp), mayBe12HourClock), entry)
  })
  const ambiguousZone = ({ entry = 0 }: TimedLine, edge: 'at' | 'until'): string | undefined => {
    const { stamp } = entries[entry] as TimelineEntry
    const name = (edge === 'until' ? stamp.until?.zoneName : undefined) ?? stamp.zoneName ?? context.zoneName
    const zone = zoneFor(name, context.zone)
    // "T+5" is a length, which no clock changes.
    return stamp.later || seasonOf(name, zone) ? undefined : zone
  }
  return withSecondPass([...recalledLines, ...placed], ambiguousZone, context.secondPassFrom).toSorted(
    (a, b) => a.at - b.at,
  )
}

/** How much later the clocks showed the same time again, in milliseconds. 0 if they didn't. */
export const repeatsAfter = (at: number, zone: string): number =>
  localOf(at, zone).toPlainDateTime().toZonedDateTime(zone, { disambiguation: 'later' }).epochMilliseconds - at

/**
 * Moves the times that came after the clocks went back. If nothing says which those are, it lists the open ones in `twice`.
 * @param lines in the order in which they were written, each at the first instant that shows its time
 * @param zoneOf the zone of a line's time, or undefined if its name says which offset is meant, as "CEST" does
 * @param secondPassFrom times from this instant on are the second ones
 */
function withSecondPass(
  lines: readonly TimedLine[],
  zoneOf: (line: TimedLine, edge: 'at' | 'until') => string | undefined,
  secondPassFrom: number | undefined,
): readonly TimedLine[] {
  const repeated = lines.flatMap((line) =>
    (['at', 'until'] as const).flatMap((edge) => {
      const at = line[edge]
      const zone = zoneOf(line, edge)
      const by = at !== undefined && zone ? repeatsAfter(at, zone) : 0
      return at !== undefined && by > 0 ? { line, edge, at, by } : []
    }),
  )
  // "02:50" and then "02:10" show where the change was.
  const listed = repeated.filter(({ line }) => !line.isRecalled)
  const turn = listed.findIndex(({ at }, nth) => at < (listed[nth - 1]?.at ?? at))
  const isLate = ({ at }: { at: number }): boolean => at >= (secondPassFrom ?? Number.POSITIVE_INFINITY)
  const secondPass = new Set(turn > 0 ? listed.slice(turn) : repeated.filter(isLate))
  const isOpen = turn < 0 && secondPassFrom === undefined
  const byLine = Map.groupBy(repeated, ({ line }) => line)
  return lines.map((line) => {
    const lineEntries = byLine.get(line)
    if (!lineEntries) return line
    const moved = lineEntries.filter((each) => secondPass.has(each)).map(({ edge, at, by }) => [edge, at + by])
    return { ...line, ...Object.fromEntries(moved), ...(isOpen && { twice: lineEntries.map(({ at }) => at) }) }
  })
}
