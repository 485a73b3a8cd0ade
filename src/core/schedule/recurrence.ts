// Works out when a recurring post is due, from its time of day, time zone and weekdays.
//
// Every post belongs to a local date, and a date has at most one post. The instant is worked out anew from the wall clock for each
// date, so 09:00 stays 09:00 when the clocks change. A time that a date skips moves on by the length of the gap; a time that occurs
// twice means the first one (Temporal's `compatible`, after RFC 5545). A date that a zone left out altogether, as Samoa did with
// 30 December 2011, has no post.

import { listText } from '../../lib/format/text.ts'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import type { ScheduleRow } from '../../store/schema-quiz.ts'
import { type Day, dayOf, readDays } from '../../values/schedule.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'

export interface Recurrence {
  /** Local time, HH:MM from 00:00 to 23:59. */
  readonly time: string
  /** An IANA name. */
  readonly zone: string
  /** At least one. */
  readonly days: readonly Day[]
}

export interface Occurrence {
  /** The local date that the post belongs to: 2026-11-22. */
  readonly date: string
  readonly at: Temporal.Instant
}

/** Days to look ahead: a weekly post whose next date was left out by the zone is two weeks away. */
const HORIZON = 16

/** The recurrence of a stored schedule; undefined if its days can't be read. */
export function recurrenceOf({ time, zone, days }: ScheduleRow): Recurrence | undefined {
  const weekdays = readDays(days)
  return weekdays && { time, zone, days: weekdays }
}

/**
 * When the post of a local date is due; undefined if that date has none, by its weekday or because the zone left it out.
 * Throws a RangeError for an invalid time, zone or date.
 */
export function instantOn(recurrence: Recurrence, date: Temporal.PlainDate | string): Temporal.Instant | undefined {
  const day = Temporal.PlainDate.from(date)
  if (!recurrence.days.includes(dayOf(day))) return undefined
  // Temporal disambiguates as `compatible` here.
  const local = day.toZonedDateTime({ timeZone: recurrence.zone, plainTime: recurrence.time })
  // A gap can move the time past midnight although the date exists: then the day starts late, but it starts on this date.
  const dateExists = local.day === day.day || day.toZonedDateTime(recurrence.zone).day === day.day
  return dateExists ? local.toInstant() : undefined
}

/** The first occurrence strictly after an instant. Throws a RangeError for a recurrence without days. */
export function nextOccurrence(recurrence: Recurrence, after: Temporal.Instant): Occurrence {
  // A gap may have moved the post of the day before past midnight.
  const from = after.toZonedDateTimeISO(recurrence.zone).toPlainDate().subtract({ days: 1 })
  for (let ahead = 0; ahead <= HORIZON; ahead++) {
    const date = from.add({ days: ahead })
    const at = instantOn(recurrence, date)
    if (at && Temporal.Instant.compare(at, after) > 0) return { date: date.toString(), at }
  }
  throw new RangeError('a recurrence has at least one day')
}

/** The same in epoch milliseconds, as the store has them. */
export function nextAfter(recurrence: Recurrence, after: Ms): { readonly date: string; readonly at: Ms } {
  const { date, at } = nextOccurrence(recurrence, Temporal.Instant.fromEpochMilliseconds(after))
  return { date, at: at.epochMilliseconds }
}

/** "Mon 23 Nov". */
export const dateText = (date: Temporal.PlainDate | string): string =>
  Temporal.PlainDate.from(date)
    .toLocaleString('en-GB', { weekday: 'short', day: 'numeric', month: 'short' })
    .replace(',', '')

/** A sentence to append to the question before a change. */
export const nextDatesText = (next: readonly Occurrence[]): string =>
  next.length === 0 ? '' : ` Next: ${listText(next.map(({ date }) => dateText(date)))}.`

export type PostTime = Pick<WeeklyRow, 'day' | 'time' | 'zone'>

/** When a weekly or monthly post is due, and how late it may be. */
export interface Rhythm {
  /** The first post strictly after a time, with its local date. */
  next(schedule: PostTime, after: Ms): { readonly date: string; readonly at: Ms }
  /** A post that is later than this is skipped. */
  readonly maxLate: Ms
  /** A post that is further away was scheduled while the clock was ahead. */
  readonly maxAhead: Ms
  /** Two due times that are at most this far apart belong to the same post. */
  readonly samePostWithin: Ms
}

export const weeklyRecurrence = ({ day, time, zone }: PostTime): Recurrence => ({
  time,
  zone,
  days: readDays(day) ?? [],
})

export const WEEKLY: Rhythm = {
  next: (schedule, after) => nextAfter(weeklyRecurrence(schedule), after),
  maxLate: 12 * HOUR_MS,
  // A week, plus room for daylight saving time.
  maxAhead: 7 * DAY_MS + 3 * HOUR_MS,
  samePostWithin: 0,
}
