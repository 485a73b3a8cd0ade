// Reads the dates of a timeline in the light of each other: one that has a year or shows the order of day and month speaks for all.

import { daysMeant, monthOf, namesYear, todayOf, withYearNear } from '../day.ts'
import type { Clock } from '../types.ts'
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

/** In days. A review is written within a quarter of its incident. */
const NEAR_NAMED_YEAR = 92
/** A paste's dates are only compared with this many others, so that a long one takes no quadratic time. */
const MOST_COMPARED = 4

/** A number that's further back isn't the year of a timeline. */
const MOST_YEARS_BACK = 10

/** The latest date that a line is on, in this year or else as the last such day. */
function latestDate(entries: readonly TimelineEntry[], today: Day, year: number | '' = ''): Day[] {
  return [...new Set(entries.flatMap(({ stamp, heading }) => stamp.day ?? heading ?? []))]
    .flatMap((each) => (monthOf(each) > 0 ? daysMeant(`${each} ${year}`, today).slice(0, 1) : []))
    .sort(Temporal.PlainDate.compare)
    .slice(-1)
}

/** The days whose year is named, beside them or in the title. */
function namedDays(entries: readonly TimelineEntry[], today: Day): readonly Day[] {
  const named = writtenDates(entries).filter(namesYear)
  const { titleYear = 0 } = entries[0] ?? {}
  if (named[0] || today.year - titleYear > MOST_YEARS_BACK) return named.flatMap((each) => daysMeant(each, today))
  return latestDate(entries, today, titleYear).filter((day) => Temporal.PlainDate.compare(day, today) <= 0)
}

/** The days that each date may mean. One without a year takes it from the others, also across New Year. */
function readingsOf(entries: readonly TimelineEntry[], today: Day): ReadonlyMap<string, readonly Day[]> {
  const dates = writtenDates(entries)
  const named = namedDays(entries, today)
  const [year, otherYear] = new Set(named.map((day) => day.year))
  const isPast = (day: Day): boolean => Temporal.PlainDate.compare(day, today) <= 0
  const inNamedYear = (written: string): string | undefined => {
    const known = [...named.slice(0, MOST_COMPARED), ...named.slice(MOST_COMPARED).slice(-MOST_COMPARED)]
    const near = withYearNear(written, known, NEAR_NAMED_YEAR)
    if (near || year === undefined || otherYear) return near
    return `${written} ${daysMeant(`${written} ${year}`, today).some(isPast) ? year : year - 1}`
  }
  // On 31 December, the "1 Jan" below "31 Dec" is tomorrow, and not a year ago.
  const latest = latestDate(entries, today)
  return new Map(
    dates.map((written) => {
      const dated = year === undefined ? withYearNear(written, latest) : inNamedYear(written)
      const inYear = dated ? daysMeant(dated, today) : []
      return [written, inYear.length > 0 ? inYear : daysMeant(written, today)]
    }),
  )
}

/** Gives the days that a date of these lines may mean, the likeliest first. */
export function dateReader(
  entries: readonly TimelineEntry[],
  { now, zone, near }: Clock & { readonly near?: number | undefined },
): (written: string) => readonly Day[] {
  const today = todayOf({ now, zone })
  const dates = writtenDates(entries)
  const readings = readingsOf(entries, today)
  const atHand =
    near === undefined ? [] : [todayOf({ now: Temporal.Instant.fromEpochMilliseconds(Math.round(near)), zone })]
  const figures = dates.flatMap((each) => (/(?<![\d/-])(\d\d?)[/-](\d\d?)\b/.exec(each) ?? []).slice(1).map(Number))
  // "13/11" has the day first, as has the first of two readings.
  const order = figures.findIndex((figure) => figure > 12) % 2

  return (written) => {
    const days = readings.get(written) ?? []
    const isNumeric = /\d[/-]\d/.test(written)
    if (days.length < 2 || !isNumeric) return days
    // One date with a figure over 12 settles the order for all: 0 is day first, 1 is month first, and -1 is unknown.
    if (order >= 0) return days.slice(order, order + 1)
    // "3/11" beside "4/11" is the day before it, and not a month.
    const others = [...atHand, ...dates.flatMap((each) => (each === written ? [] : (readings.get(each) ?? [])))]
    const isRivalReading = (other: Day): boolean => !atHand.includes(other) && days.some((day) => day.equals(other))
    const fitting = days.filter((day) =>
      others.some((other) => daysApart(day, other) <= NEAR_DAYS && !isRivalReading(other)),
    )
    if (fitting.length === 1) return fitting
    // The date counts for more than its weekday. Of "03/04" and "04/03", the later one that has passed is the likelier.
    const age = (day: Day): number => (day.until(today).days < 0 ? Number.MAX_SAFE_INTEGER : day.until(today).days)
    return days.toSorted((a, b) => age(a) - age(b))
  }
}
