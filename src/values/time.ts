// Resolves clock times into instants: "14:02-14:49 UTC", "last night 11:10", "10 minutes ago". Every route uses this one resolver.
//
// Without a day a time is the latest that has passed, and without a zone it's in the asker's. If a clock change repeats it, or
// it may as well be this afternoon, we ask.

import { quoted, Refusal } from '../lib/refusal.ts'
import type { Ms } from '../store/schema.ts'
import { atMinutes, mayBePm, minutesOf, startBefore, timeOfDayText } from './clock-time.ts'
import { dateText, dayOf, namesYear, readDay, todayOf, weekdayNear, withYearNear } from './day.ts'
import { exact } from './scan/numbers.ts'
import { isLocal, readZone, seasonOf } from './time-zones.ts'
import type { Clock, ScannedValue } from './types.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 3_600_000
export const DAY_MS = 24 * HOUR_MS
const EXAMPLE = '/budget 99.9 28d 14:02-14:49 UTC'
/** Hours that an outage may run into the next day without a date. Beyond that, its ends are more likely the wrong way round. */
const LONGEST_NIGHT = 18
/** The same for an end that is taken for the afternoon, as in "9:00-5:00". */
const LONGEST_AFTERNOON = 9

/** In epoch milliseconds. */
export interface Range {
  readonly from: number
  readonly to: number
}

type Parts = NonNullable<ScannedValue['parts']>

/** What is known of a time besides its own words. */
interface Hints {
  /** A day that was named elsewhere. */
  readonly day?: string | undefined
  /** Without a date, the time is the one nearest to this instant. */
  readonly near?: number | undefined
  /** It can't be before that instant. */
  readonly isAfter?: true
  /** Only a length is wanted, which is the same in the morning and in the afternoon. */
  readonly isForLength?: boolean | undefined
}

/** A zone, and the half of its year if it was named by an abbreviation. */
interface Zone {
  readonly zone: string
  readonly season?: 'winter' | 'summer' | undefined
}

/** What the clocks of a zone showed. */
interface Local extends Zone {
  readonly time: Temporal.PlainDateTime
}

/** A little less than Temporal can hold. An absurd length from a real start ends beyond it. */
const FARTHEST_MS = 8e15

function refuseBeyondCalendar(milliseconds: number): void {
  if (Math.abs(milliseconds) > FARTHEST_MS)
    throw new Refusal('bad-when', "That's too long to fit on a calendar.", '/budget 99.9 30d 14:02-14:49')
}

/** Throws a Refusal for a time that no calendar has. */
export function localOf(at: number, zone: string): Temporal.ZonedDateTime {
  refuseBeyondCalendar(at)
  return Temporal.Instant.fromEpochMilliseconds(Math.round(at)).toZonedDateTimeISO(zone)
}

function zoneBy(name: string | undefined, clock: Clock): Zone {
  const zone = readZone(name, clock.zone) ?? clock.zone
  return { zone, season: seasonOf(name, zone) }
}

function onDay(day: Temporal.PlainDate, time: string): Temporal.PlainDateTime {
  const minutes = minutesOf(time)
  if (minutes >= 0) return atMinutes(day, minutes)
  throw new Refusal('bad-range', `I can't read ${quoted(time)} as a time.`, EXAMPLE)
}

/** Near enough to tell which day is meant, even if the clocks changed. */
const approximateTime = ({ time, zone }: Local): number => time.toZonedDateTime(zone).epochMilliseconds

function localTime(written: string, where: Zone, clock: Clock, hints: Hints): Local {
  if (hints.day === undefined) return nearestTime(written, where, clock, hints)
  const { day, near, isAfter } = hints
  const { zone } = where
  const dayClock = clock.isAssumed ? { ...clock, zone } : clock
  const nearDate = near === undefined ? undefined : localOf(near, zone).toPlainDate()
  const weekday = nearDate && weekdayNear(day, nearDate, isAfter ? 0 : 3, dayClock)
  const date = nearDate && dayOf(withYearNear(day, [nearDate]) ?? '', dayClock)
  const time = onDay(weekday ?? date ?? readDay(day, dayClock), written)
  return { ...where, time: time.add({ hours: hoursImplied(day, written, time.hour) }) }
}

/** The hours that a part of the day adds to a time: 12 for "last night 11:10", and 24 for "Tuesday night 2:00", which is on Wednesday. */
export function hoursImplied(day: string, written: string, hour: number): number {
  const isLate = /night/i.test(day) ? hour >= 7 : /afternoon|evening/i.test(day) && hour < 12
  if (isLate && mayBePm(written)) return 12
  const isNextDay = /last night/i.test(day) ? hour < 12 : /day night/i.test(day) && hour < 7
  return isNextDay ? 24 : 0
}

export function amOrPm(time: string): Refusal {
  const message = `Is ${quoted(time)} in the morning or in the ${minutesOf(time) % 720 < 360 ? 'afternoon' : 'evening'}?`
  return new Refusal('ambiguous-time', message, EXAMPLE, [`${time}am`, `${time}pm`])
}

/** The text with a reading in place of the part that was asked about. The "2:00" of "22:00" isn't that part. */
export const withReading = (text: string, part: string, reading: string): string =>
  text.replace(
    new RegExp(`(?<!\\d:?)${RegExp.escape(part)}(?!\\d)|(?!\\d)${RegExp.escape(part)}`, 'g'),
    () => reading,
  )

/** A time without a day. Throws a Refusal that asks if it may as well be this afternoon. */
function nearestTime(written: string, where: Zone, clock: Clock, { near, isForLength }: Hints): Local {
  const { zone } = where
  const now = clock.now.epochMilliseconds
  const around = near ?? now
  const time = onDay(localOf(around, zone).toPlainDate(), written)
  const [best] = [0, -24, 24, ...(mayBePm(written) && time.hour < 10 ? [12] : [])]
    .map((hours) => ({ hours, at: approximateTime({ time: time.add({ hours }), zone }) }))
    // A few minutes ahead is a slip, and not yesterday.
    .filter(
      ({ hours, at }) =>
        at <= Math.max(now, around) + HOUR_MS / 6 && (hours !== 12 || Math.abs(at - around) < 3 * HOUR_MS),
    )
    .sort((a, b) => Math.abs(a.at - around) - Math.abs(b.at - around))
  if (best?.hours === 12 && near === undefined && !isForLength) throw amOrPm(written)
  return { ...where, time: time.add({ hours: best?.hours ?? 0 }) }
}

const localTimeText = (time: Temporal.PlainDateTime): string =>
  timeOfDayText(time.hour * 60 + time.minute + time.second / 60)

/** Two instants if the clocks went back over the time, and no abbreviation says which. Throws a Refusal if they skipped it. */
function instantsOf({ time, zone, season }: Local): readonly number[] {
  const earlier = time.toZonedDateTime(zone, { disambiguation: 'earlier' })
  if (!earlier.toPlainDateTime().equals(time))
    throw new Refusal(
      'no-such-time',
      `I can't use that time, because the clocks in ${zone} skipped ${localTimeText(time)} that day.`,
      EXAMPLE,
    )
  const later = time.toZonedDateTime(zone, { disambiguation: 'later' })
  if (season) return [(season === 'summer' ? earlier : later).epochMilliseconds]
  return [...new Set([earlier.epochMilliseconds, later.epochMilliseconds])]
}

function withOffset(at: number, { time, zone }: Local): string {
  return `${time.toPlainDate()} ${localTimeText(time)} ${localOf(at, zone).offset.slice(0, 6)}`
}

function happenedTwice(all: readonly Local[], likely: readonly string[]): Refusal {
  const twice = all.filter((each) => instantsOf(each).length > 1)
  const times = [...new Set(twice.map(({ time }) => localTimeText(time)))].join(' and ')
  const { time, zone } = twice[0] as Local
  return new Refusal(
    'ambiguous-time',
    `${times} happened twice on ${time.toPlainDate()} in ${zone}, when the clocks went back. Which do you mean?`,
    EXAMPLE,
    likely,
  )
}

/** One time, in epoch milliseconds. Throws a Refusal for one that didn't happen exactly once. */
export function readTime({ ago, time = '', zone, day, onDay }: Parts, clock: Clock, hints: Hints = {}): number {
  if (ago !== undefined) {
    if (Number(ago) * 1000 < 3650 * DAY_MS) return clock.now.epochMilliseconds - Math.round(Number(ago) * 1000)
    throw new Refusal('bad-range', 'How long ago was that, exactly?', EXAMPLE)
  }
  const local = localTime(time, zoneBy(zone, clock), clock, { ...hints, day: day ?? onDay ?? hints.day })
  const instants = instantsOf(local)
  if (instants.length === 1) return instants[0] as number
  const likely = instants.map((at) => withOffset(at, local))
  throw happenedTwice([local], likely)
}

/** The day, zone or time among these that a question back is about. Its `likely` are then readings of only that part. */
export const partAskedAbout = ({ message }: Refusal, parts: readonly (string | undefined)[]): string | undefined =>
  parts.map((part) => part?.trim()).find((part) => part && message.includes(quoted(part)))

/** The time that is the whole of an option. A question back offers each answer as that option's value. */
export function readTimeOption(
  { text, parts = {} }: ScannedValue,
  option: string,
  clock: Clock,
  hints: Hints,
): number {
  try {
    return readTime(parts, clock, hints)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const part = partAskedAbout(error, Object.values(parts)) ?? text
    throw error.suggesting((reading) => text.replace(part, reading)).at(option)
  }
}

const isRepeated = ({ time, zone }: Local): boolean => instantsOf({ time, zone }).length > 1

/** The first time after the start that the clock shows this. */
function endAfter(start: Local, written: string, where: Zone): Local {
  const from = approximateTime(start)
  const same = { ...where, time: onDay(localOf(from, where.zone).toPlainDate(), written) }
  // Before and after the clocks go back, 02:50 to 02:10 is 20 minutes.
  if (approximateTime(same) > from || [start, same].every(isRepeated)) return same
  const later = (hours: number, most: number): Local | undefined => {
    const end = { ...where, time: same.time.add({ hours }) }
    return approximateTime(end) > from && approximateTime(end) - from <= most * HOUR_MS ? end : undefined
  }
  return (mayBePm(written) ? later(12, LONGEST_AFTERNOON) : undefined) ?? later(24, LONGEST_NIGHT) ?? same
}

/** In "31 Dec 23:45 to 1 Jan 2026 00:25", the end's year says which 31 December it was. */
function withYearOfEnd(first: string | undefined, last: string | undefined, clock: Clock): string | undefined {
  const end = first && last && namesYear(last) ? dayOf(last, clock) : undefined
  return first && end ? (dayOf(withYearNear(first, [end]) ?? '', clock)?.toString() ?? first) : first
}

/** Throws a Refusal for a range that ends before it begins, or whose ends didn't happen exactly once. */
export function readRange(parts: Parts, clock: Clock, hints: Hints = {}): Range {
  if (parts.stamp !== undefined) return readPinned(parts)
  const { fromTime = '', toTime = '', fromZone, toZone } = parts
  if ([fromTime, toTime].some((each) => Number.isNaN(minutesOf(each))))
    throw new Refusal('bad-range', `I can't read the times in ${quoted(`${fromTime}-${toTime}`)}.`, EXAMPLE)
  const first = parts.fromDay ?? parts.fromOnDay
  const last = parts.toDay ?? parts.toOnDay
  const time = startBefore(fromTime, toTime)
  // A day behind the range holds for both ends, unless the start has its own.
  const day = withYearOfEnd(first, last, clock) ?? parts.toOnDay ?? parts.onDay ?? hints.day
  const stated = localTime(time, zoneBy(fromZone ?? toZone, clock), clock, { ...hints, day })
  // "23:40 to 00:20 today" only ends today.
  const isOvernight =
    first === undefined && day?.toLowerCase() === 'today' && stated.time.hour >= 12 && minutesOf(toTime) < 360
  const start =
    isOvernight && approximateTime(stated) > clock.now.epochMilliseconds
      ? { ...stated, time: stated.time.subtract({ days: 1 }) }
      : stated
  const zone = zoneBy(toZone ?? fromZone, clock)
  const endDay = first === undefined ? parts.toDay : (last ?? parts.onDay)
  const end =
    endDay === undefined
      ? endAfter(start, toTime, zone)
      : localTime(toTime, zone, clock, { day: endDay, near: approximateTime(start), isAfter: true })
  // When the clocks go back, a local time happens twice, so there may be several ranges.
  const ranges = instantsOf(start).flatMap((from) => instantsOf(end).flatMap((to) => (from < to ? { from, to } : [])))
  if (ranges.length > 1)
    throw happenedTwice(
      [start, end],
      ranges.map(({ from, to }) => `${withOffset(from, start)} to ${withOffset(to, end)}`),
    )
  if (ranges[0]) return ranges[0]
  throw new Refusal(
    'bad-range',
    `${quoted(`${fromTime}-${toTime}`)} ends before it begins. Put the start first, or add dates if it ran into the next day.`,
    EXAMPLE,
  )
}

/** A start and an end that stand apart, as one range. */
export const rangeBetween = (start: Parts, end: Parts): Parts => ({
  fromTime: start.time,
  fromZone: start.zone,
  fromDay: start.day ?? start.onDay,
  toTime: end.time,
  toZone: end.zone,
  toDay: end.day,
  toOnDay: end.onDay,
})

/**
 * Throws a Refusal that asks about an hour without am or pm, if that makes a difference of 12 hours to a range: "2:00-14:30" may be half
 * an hour, and "20:00-9:00" a whole night.
 */
export function refuseBareHour(start: string, end: string, { from, to }: Range): void {
  const hours = (to - from) / HOUR_MS
  // "10:00-22:30" is just how the 24-hour clock writes that.
  const isBareStart = mayBePm(startBefore(start, end)) && minutesOf(start) < 600
  if (isBareStart && hours > 12 && minutesOf(end) - minutesOf(start) > 720 && hours < 24) throw amOrPm(start)
  // "2:50-2:45pm" is rather a slip than nearly 12 hours.
  if (mayBePm(start) && startBefore(start, end) !== start && hours > 11 && hours < 12) throw amOrPm(start)
  const hoursUntilPm = (minutesOf(end) + 720 - minutesOf(start)) / 60
  const tookPm = mayBePm(end) && minutesOf(end) < 720 && Math.abs(hours - hoursUntilPm) < 0.01
  // In "20:00-9:00", the end was read as 21:00, but the next morning is as likely.
  if (tookPm && Number.parseInt(start, 10) > 12 && hours + 12 <= LONGEST_NIGHT) throw amOrPm(end)
}

/** A time without a day that follows an instant, read like the end of a range. It's before that instant if no later one is likely. */
export function readTimeAfter(from: number, { time = '', zone }: Parts, clock: Clock): number {
  const start = { zone: 'UTC', time: localOf(from, 'UTC').toPlainDateTime() }
  const end = endAfter(start, time, zoneBy(zone, clock))
  return readTime({ day: end.time.toPlainDate().toString(), time: localTimeText(end.time), zone }, clock)
}

/** Whether a value means the same instant in every zone. */
export const isAbsolute = ({ kind, parts = {} }: ScannedValue): boolean =>
  (kind !== 'time' && kind !== 'range') ||
  !isLocal(parts.ago ?? parts.stamp ?? parts.zone ?? parts.fromZone ?? parts.toZone ?? '')

/** "20261122T130200Z" */
export const stampOf = (at: number): string =>
  Temporal.Instant.fromEpochMilliseconds(at).toString({ smallestUnit: 'second' }).replace(/[-:]/g, '')

/** "20261122T1302Z/2820s", which is short enough for a button. */
export const pinRange = ({ from, to }: Range): string =>
  `${stampOf(from).replace(/00Z$/, 'Z')}/${Math.round((to - from) / 1000)}s`

function readPinned({ stamp = '', length = '' }: Parts): Range {
  try {
    const from = Temporal.Instant.from(stamp)
    return { from: from.epochMilliseconds, to: from.add({ seconds: Number(length) }).epochMilliseconds }
  } catch {
    throw new Refusal('bad-range', `I can't read ${quoted(`${stamp}/${length}s`)}.`, EXAMPLE)
  }
}

/** "2026-11-22 14:02", without its zone. */
export function dateTimeText(at: number, zone: string): string {
  const time = localOf(at, zone).toPlainDateTime()
  return `${time.toPlainDate()} ${localTimeText(time)}`
}

/** "2026-11-22 14:02-14:49 UTC", as `readRange` reads it. */
export function rangeText({ from, to }: Range, zone = 'UTC', suffix = ` ${zone}`): string {
  const start = dateTimeText(from, zone)
  const end = dateTimeText(to, zone)
  return `${start}${start.slice(0, 10) === end.slice(0, 10) ? `-${end.slice(11)}` : ` to ${end}`}${suffix}`
}

const UNITS: readonly (readonly [string, number])[] = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
  ['s', 1],
]

/** "47m", "1h30m", "30d": a length as the options read it. */
export function lengthAsTyped(seconds: number): string {
  let rest = seconds
  let out = ''
  for (const [unit, size] of UNITS) {
    const count = unit === 's' ? exact(rest) : Math.floor(rest / size + 1e-9)
    if (count > 0) out += `${count < 1e-6 ? count.toFixed(12) : count}${unit}`
    rest -= count * size
  }
  return out || '0s'
}

/** Which command is meant doesn't depend on when it is asked, only its dates do. */
export const ANY_TIME: Clock = { now: Temporal.Instant.fromEpochMilliseconds(0), zone: 'UTC', isAssumed: true }

/** Writes a day, such as "yesterday", "3 Nov" or "3 Nov 2025". */
export function dayText(at: Ms, clock: Clock): string {
  const day = localOf(at, clock.zone).toPlainDate()
  const today = todayOf(clock)
  const near = ['yesterday', 'today', 'tomorrow'][today.until(day).days + 1]
  return near ?? `${dateText(at, clock.zone)}${day.year === today.year ? '' : ` ${day.year}`}`
}

export const dateOf = (at: Ms, zone: string): Temporal.PlainDate => localOf(at, zone).toPlainDate()

/** The day of a time in a zone, such as "2026-11-03". */
export const isoDayOf = (at: number, zone: string): string => localOf(at, zone).toPlainDate().toString()
