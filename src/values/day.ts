// Resolves the words for a day: "yesterday", "last Friday", "3 Nov", "2 days ago".

import { quoted, Refusal } from '../declarations/refusal.ts'
import type { Clock } from '../declarations/values.ts'
import { capitalized } from '../format/text.ts'
import { MONTH } from './scan/times.ts'

export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
export const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const
export const MONTH_IN = new RegExp(MONTH, 'iu')
/** 1 to 12 for the month that a text names, else 0. */
export const monthOf = (text: string): number =>
  MONTHS.indexOf(capitalized((MONTH_IN.exec(text)?.[0] ?? '').slice(0, 3).toLowerCase())) + 1

export const todayOf = ({ now, zone }: Clock): Temporal.PlainDate => now.toZonedDateTimeISO(zone).toPlainDate()

/** Undefined for a day that no calendar has. */
export function calendarDay(year: number, month: number, day: number): Temporal.PlainDate | undefined {
  try {
    return new Temporal.PlainDate(year, month, day)
  } catch {
    return undefined
  }
}

/** The same for a text that is "2026-11-22" and nothing else. */
export function isoDay(text: string): Temporal.PlainDate | undefined {
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text) ?? []
  return year ? calendarDay(Number(year), Number(month), Number(day)) : undefined
}

/** The day that a text names, the last one that has been; undefined where it names none. */
export function dayOf(text: string, clock: Clock): Temporal.PlainDate | undefined {
  const low = text.toLowerCase()
  const today = todayOf(clock)
  if (/^\d{4}-\d{2}-\d{2}/.test(low)) return isoDay(low.slice(0, 10))
  if (/^\d{1,4} days ago/.test(low)) return today.subtract({ days: Number.parseInt(low, 10) })
  if (/tomorrow/.test(low)) return today.add({ days: 1 })
  if (/day before yesterday/.test(low)) return today.subtract({ days: 2 })
  if (/yesterday|last night/.test(low)) return today.subtract({ days: 1 })
  if (/today|tonight|this (?:morning|afternoon|evening)/.test(low)) return today
  const latest = (...dates: (Temporal.PlainDate | undefined)[]): Temporal.PlainDate | undefined =>
    dates.find((date) => date && Temporal.PlainDate.compare(date, today) <= 0)
  const year = Number(/(?:19|20)\d\d/.exec(low)?.[0])
  const dated = (month: number, day: number): Temporal.PlainDate | undefined =>
    year ? calendarDay(year, month, day) : latest(...[0, 1].map((back) => calendarDay(today.year - back, month, day)))
  const day = Number(/(?<!\d)\d{1,2}(?!\d)/.exec(low)?.[0])
  if (monthOf(low) > 0 && day >= 0) return dated(monthOf(low), day)
  const weekday = DAYS.findIndex((name) => low.replace(/^(?:last|this|on) /, '').startsWith(name)) + 1
  const back = today.dayOfWeek - weekday + 7
  // "Last Friday", said on a Friday, is a week ago.
  if (weekday > 0)
    return today.subtract({ days: /last week/.test(low) ? back : back % 7 || (/^last/.test(low) ? 7 : 0) })
  const [, sign, second] = /^\d{1,2}([./])(\d{1,2})/.exec(low) ?? []
  if (sign) return sign === '.' ? dated(Number(second), day) : dated(day, Number(second))
  if (!/\d(?:st|nd|rd|th)/.test(low)) return undefined
  return latest(...[today, today.subtract({ months: 1 })].map(({ year, month }) => calendarDay(year, month, day)))
}

/**
 * In a story of another week, "Thursday" is the one near the day that it's about. Undefined for any other word than a bare weekday.
 * @param back how many days before that day it may be
 */
export function weekdayNear(
  text: string,
  day: Temporal.PlainDate,
  back: number,
  clock: Clock,
): Temporal.PlainDate | undefined {
  const weekday = DAYS.findIndex((name) => text.toLowerCase().replace(/^on /, '').startsWith(name)) + 1
  if (weekday === 0 || /\d|last/i.test(text)) return undefined
  const near = day.add({ days: ((weekday - day.dayOfWeek + 7 + back) % 7) - back })
  return Temporal.PlainDate.compare(near, todayOf(clock)) > 0 ? dayOf(text, clock) : near
}

/** Throws a Refusal for a day that no calendar has. */
export function readDay(text: string, clock: Clock): Temporal.PlainDate {
  const day = dayOf(text, clock)
  if (day) return day
  throw new Refusal(
    'bad-date',
    `I can't tell which day ${quoted(text)} is.`,
    '/budget 99.9 28d 2026-11-20 14:02-14:49 UTC',
  )
}

/** "3 Nov" */
export function dateText(at: number, zone: string): string {
  const { day, month } = Temporal.Instant.fromEpochMilliseconds(Math.round(at)).toZonedDateTimeISO(zone)
  return `${day} ${MONTHS[month - 1]}`
}
