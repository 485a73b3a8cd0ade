// Reads the dates of a timeline in the light of each other: one that has a year or shows the order of day and month speaks for all.

import type { Clock } from '../../declarations/values.ts'
import { daysMeant, todayOf } from '../day.ts'
import type { TimelineEntry } from './layout.ts'

type Day = Temporal.PlainDate

/** An incident that is this close to the one at hand is that one. */
const NEAR_DAYS = 2

export const writtenDates = (entries: readonly TimelineEntry[]): readonly string[] => [
  ...new Set(
    entries.flatMap(({ stamp, heading }) => [heading, stamp.day, stamp.until?.day].flatMap((day) => day ?? [])),
  ),
]

const daysApart = (a: Day, b: Day): number => Math.abs(a.until(b).days)

/** Gives the days that a date of these lines may mean, the likeliest first. */
export function dateReader(
  entries: readonly TimelineEntry[],
  { now, zone, near }: Clock & { readonly near?: number | undefined },
): (written: string) => readonly Day[] {
  const today = todayOf({ now, zone })
  const dates = writtenDates(entries)
  const [year, otherYear] = new Set(dates.join(' ').match(/\b20\d\d\b/g))
  const readings = new Map(
    dates.map((written) => {
      const inYear = year && !otherYear ? daysMeant(`${written} ${year}`, today) : []
      return [written, inYear.length > 0 ? inYear : daysMeant(written, today)]
    }),
  )
  const atHand =
    near === undefined ? [] : [todayOf({ now: Temporal.Instant.fromEpochMilliseconds(Math.round(near)), zone })]
  const figures = dates.flatMap((each) => (/(?<![\d/-])(\d\d?)[/-](\d\d?)\b/.exec(each) ?? []).slice(1).map(Number))
  // "13/11" has the day first, as has the first of two readings.
  const order = figures.findIndex((figure) => figure > 12) % 2

  return (written) => {
    const days = readings.get(written) ?? []
    if (days.length < 2) return days
    if (order >= 0 && /\d[/-]\d/.test(written)) return days.slice(order, order + 1)
    // "3/11" beside "4/11" is the day before it, and not a month.
    const others = [...atHand, ...dates.flatMap((each) => (each === written ? [] : (readings.get(each) ?? [])))]
    const fitting = days.filter((day) =>
      others.some(
        (other) =>
          daysApart(day, other) <= NEAR_DAYS &&
          (atHand.includes(other) || !days.some((possibleDay) => possibleDay.equals(other))),
      ),
    )
    if (fitting.length === 1 && /\d[/-]\d/.test(written)) return fitting
    // The date counts for more than its weekday. Of "03/04" and "04/03", the later one that has passed is the likelier.
    const age = (day: Day): number => (day.until(today).days < 0 ? Number.MAX_SAFE_INTEGER : day.until(today).days)
    return /\d[/-]\d/.test(written) ? days.toSorted((a, b) => age(a) - age(b)) : days
  }
}
