// Turns a list of holidays into days. It asks if the order of day and month is unclear, or the year.

import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { calendarDay, daysMeant, MONTHS, weekdayText } from '../../../values/day.ts'
import { badDate, entriesIn, type ListedDays, type WrittenDate } from './holiday-list.ts'

type Day = Temporal.PlainDate

const MOST_HOLIDAYS = 100
/** Longer text is refused unread. */
const LONGEST_LIST = 60 * MOST_HOLIDAYS
/** In December, "1 Jan" is surely the coming one. */
const NEAR_DAYS = 90
const JUST_PASSED_DAYS = 31
const LEAP_YEAR = 2028

const tooMany = (): Refusal => new Refusal('over-limit', `A list can have up to ${MOST_HOLIDAYS} holidays.`)

interface ListedDate extends WrittenDate {
  readonly day: number
  readonly month: number
  readonly year?: number | undefined
}
type Listed = ListedDays<ListedDate>
type Span = readonly [first: Day, last: Day]

const dateText = ({ day, month, year }: Pick<ListedDate, 'day' | 'month' | 'year'>): string =>
  `${day} ${MONTHS[month - 1]} ${year ?? ''}`.trim()
const rangeText = ({ first, last }: ListedDays<Pick<ListedDate, 'day' | 'month' | 'year'>>): string =>
  last && dateText(last) !== dateText(first) ? `${dateText(first)} to ${dateText(last)}` : dateText(first)
const daysFrom = (from: Day, to: Day): number => from.until(to).days

/** The dates that a written one may be: "3/11" is 3 November or 11 March. Throws a Refusal if it's none. */
function readingsOf(date: WrittenDate, today: Day): readonly ListedDate[] {
  const yearless = daysMeant(`${date.text} ${LEAP_YEAR}`, today, 'future')
  const readings = yearless[0]
    ? yearless.map(({ day, month }) => ({ ...date, day, month }))
    : daysMeant(date.text, today, 'future').map(({ day, month, year }) => ({ ...date, day, month, year }))
  if (!readings[0]) throw badDate(`I can't tell which day ${quoted(date.text)} is.`)
  return readings
}

/** Reads all dates with the day first, or all with the month first: beside "25/12", "3/11" is 3 November. It asks if nothing shows the order. */
function inOneOrder(entries: readonly ListedDays[], today: Day): readonly Listed[] {
  const dates = entries.flatMap(({ first, last }) => (last ? [first, last] : [first]))
  const readings = new Map(dates.map((date) => [date, readingsOf(date, today)]))
  const withInFront = (part: 'day' | 'month', date: WrittenDate): ListedDate | undefined =>
    readings
      .get(date)
      ?.find((each) => !/^\d\d?[/-]\d/.test(date.text) || each[part] === Number.parseInt(date.text, 10))
  const orders = (['day', 'month'] as const).filter((part) => dates.every((date) => withInFront(part, date)))
  const [list, other] = orders.map((part) =>
    entries.map(({ first, last }) => ({
      first: withInFront(part, first) as ListedDate,
      last: last && withInFront(part, last),
    })),
  )
  if (!list) throw badDate('Some of those dates have the day first, and some the month. Write them like 2027-05-06.')
  const unclear = [...readings.values()].find(({ length }) => length > 1)
  if (!other || !unclear) return list
  throw badDate(
    `Is ${quoted(unclear[0]?.text ?? '')} ${listText(unclear.map(dateText), 'or')}?`,
    [list, other].map((each) => each.map(rangeText).join(', ')),
  )
}

/** A number by which dates sort within a year: 1224 for 24 December. */
const placeInYear = ({ month, day }: ListedDate): number => 100 * month + day
const runsIntoNextYear = ({ first, last = first }: Listed): boolean => placeInYear(last) < placeInYear(first)
/** The year in which an entry starts, if either end has one: 2027 for "30 Dec to 2 Jan 2028". */
const statedYear = (entry: Listed): number | undefined =>
  entry.first.year ?? (entry.last?.year && entry.last.year - Number(runsIntoNextYear(entry)))

/** An entry's first and last day if it starts in this year. Undefined if there's no such day, as with 29 February in most. */
function spanIn(entry: Listed, year: number): Span | undefined {
  const { first, last = first } = entry
  const from = calendarDay(year, first.month, first.day)
  const to = calendarDay(last.year ?? year + Number(runsIntoNextYear(entry)), last.month, last.day)
  return from && to && [from, to]
}

const fitsWeekdays = ({ first, last }: Listed, span: Span | undefined): boolean =>
  span !== undefined && [first, last].every((date, at) => !date?.weekday || date.weekday === span[at]?.dayOfWeek)

/** The year in which an entry without one next starts. From October on, its weekday may show that it's from next year's list. */
function nextYearOf(entry: Listed, today: Day): number {
  const year = today.year + Number(placeInYear(entry.first) < 100 * today.month + today.day)
  const isLater = entry.first.weekday && today.month > 9 && fitsWeekdays(entry, spanIn(entry, today.year + 1))
  return isLater ? today.year + 1 : year
}

function hasJustPassed(entry: Listed, today: Day): boolean {
  const [passed] = spanIn(entry, nextYearOf(entry, today) - 1) ?? []
  return passed !== undefined && daysFrom(passed, today) > 0 && daysFrom(passed, today) <= JUST_PASSED_DAYS
}

/** Whether a date without a year may well be another than the next such day. */
function hasUnclearYear(entry: Listed, all: readonly Listed[], today: Day): boolean {
  const year = nextYearOf(entry, today)
  const span = spanIn(entry, year)
  // A weekday, as in "Fri 25 Dec", settles it: the year is clear if the date falls on that day.
  if (!span || entry.first.weekday) return !fitsWeekdays(entry, span)
  const stated = all.flatMap((each) => spanIn(each, statedYear(each) ?? Number.NaN) ?? [])
  const fitsStated = stated.some((day) => day.year === year || Math.abs(daysFrom(day, span[0])) <= JUST_PASSED_DAYS)
  // "1 Jan, 25 Dec" is one year's list, also on 20 December.
  const after = all[all.indexOf(entry) + 1]
  const isOfOneYear = after !== undefined && statedYear(after) === undefined && nextYearOf(after, today) < year
  const isPast = year > today.year && (isOfOneYear || daysFrom(today, span[0]) > NEAR_DAYS)
  // If other dates of the list have a year, this one has to fit them. Otherwise it mustn't look like a day that's past.
  return hasJustPassed(entry, today) || (stated.length > 0 ? !fitsStated : isPast)
}

/** The days of each entry, with that year for those that have none. Undefined if a weekday doesn't fit then. */
function spansWith(all: readonly Listed[], yearOf: (entry: Listed) => number): readonly Span[] | undefined {
  const spans = all.map((entry) => spanIn(entry, statedYear(entry) ?? yearOf(entry)))
  return all.every((entry, at) => fitsWeekdays(entry, spans[at])) ? (spans as Span[]) : undefined
}

/** The Refusal for the first entry whose weekday doesn't fit its date, or that isn't a day of its year. */
function wrongWeekday(all: readonly Listed[], today: Day): Refusal {
  const spanOf = (entry: Listed): Span | undefined => spanIn(entry, statedYear(entry) ?? nextYearOf(entry, today))
  const wrong = all.find((entry) => !fitsWeekdays(entry, spanOf(entry))) as Listed
  const span = spanOf(wrong)
  if (!span) return badDate(`Which year is ${quoted(rangeText(wrong))} in?`)
  const [firstDay, lastDay] = span
  const day = fitsWeekdays({ first: wrong.first }, span) ? lastDay : firstDay
  return badDate(`That list has another weekday for ${weekdayText(day, today)}. Check that date, and its year.`)
}

/** The first and last day of each entry. If a year is unclear, it throws a Refusal that offers the list in each year that it may be for. */
function spansOf(all: readonly Listed[], today: Day): readonly Span[] {
  const next = (entry: Listed): number => nextYearOf(entry, today)
  const unclear = all.filter((entry) => statedYear(entry) === undefined && hasUnclearYear(entry, all, today))
  const sure = unclear[0] ? undefined : spansWith(all, next)
  if (sure) return sure
  const years = [
    ...all.flatMap((entry) => statedYear(entry) ?? []),
    today.year,
    ...(today.month > 9 ? [today.year + 1] : []),
  ]
  // The days in question come first, since a button only shows the start of its list.
  const ordered = [...new Set([...unclear, ...all])]
  const justPassed = (entry: Listed): number => next(entry) - Number(hasJustPassed(entry, today))
  const yearRules = [...years.map((year) => () => year), next, justPassed]
  const lists = yearRules.map((yearOf) => spansWith(ordered, yearOf)).filter((spans) => spans !== undefined)
  const readings = lists.map((spans) => spans.map(([first, last]) => rangeText({ first, last })).join(', '))
  if (!unclear[0] || !readings[0]) throw wrongWeekday(all, today)
  const named = listText([...unclear.slice(0, 2).map(rangeText), ...(unclear.length > 2 ? ['the others'] : [])])
  throw badDate(`Which year do you mean for ${named}?`, [...new Set(readings)])
}

/** Reads a list such as "24-25 Dec 2027" as '2027-12-24' and '2027-12-25', in order. Throws a Refusal that names whatever isn't a whole day with a sure date. */
export function readHolidays(given: string, today: Day): readonly string[] {
  if (given.length > LONGEST_LIST) throw tooMany()
  const entries = entriesIn(given)
  if (entries.length > MOST_HOLIDAYS) throw tooMany()
  const listed = inOneOrder(entries, today)
  const days = spansOf(listed, today).flatMap(([first, last], at) => {
    const entry = listed[at] as Listed
    const length = daysFrom(first, last) + 1
    if (length < 1 || (length > MOST_HOLIDAYS && runsIntoNextYear(entry)))
      throw badDate(`${quoted(rangeText(entry))} ends before it starts.`)
    if (length > MOST_HOLIDAYS) throw tooMany()
    return Array.from({ length }, (_, days) => first.add({ days }).toString())
  })
  if (new Set(days).size > MOST_HOLIDAYS) throw tooMany()
  return [...new Set(days)].sort()
}
