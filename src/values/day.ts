// The one reader of days: "yesterday", "last Friday", "3 Nov", "13/11/2026", "in 2 weeks", "end of the month".
//
// "Friday" and "27 Nov" have passed for an outage and lie ahead for a pause, so the caller gives the tense. Words that fit two days,
// such as "3/11", are asked about.

import { capitalized } from '../lib/format/text.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { numberOf } from './scan/numbers.ts'
import { PART_OF_DAY } from './scan/patterns.ts'
import { MONTH, YEAR_IN_WORDS } from './scan/times.ts'
import type { Clock } from './types.ts'

type Day = Temporal.PlainDate

/** A deadline lies in the future too, but "next week" is then its last working day and not its first. */
export type Tense = 'past' | 'future' | 'deadline'

export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
export const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const
export const MONTH_IN = new RegExp(MONTH, 'iu')
/** 1 to 12 for the month that a text names, else 0. */
export const monthOf = (text: string): number =>
  MONTHS.indexOf(capitalized((MONTH_IN.exec(text)?.[0] ?? '').slice(0, 3).toLowerCase())) + 1

export const todayOf = ({ now, zone }: Clock): Day => now.toZonedDateTimeISO(zone).toPlainDate()

/** Undefined for a day that no calendar has. */
export function calendarDay(year: number, month: number, day: number): Day | undefined {
  try {
    return new Temporal.PlainDate(year, month, day)
  } catch {
    return undefined
  }
}

/** The same for a text that is "2026-11-22" and nothing else. */
export function isoDay(text: string): Day | undefined {
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text) ?? []
  return year ? calendarDay(Number(year), Number(month), Number(day)) : undefined
}

export const WEEKDAY =
  '(mon(?:day)?|tue(?:s|sday)?|wed(?:s|nesday)?|thu(?:rs?|rsday)?|fri(?:day)?|sat(?:urday)?|sun(?:day)?)'
const NAMED_MONTH = `(${MONTH})`
const NTH = String.raw`(\d\d?)(?:st|nd|rd|th|\.)?`
const YEAR = String.raw`(?: (\d{4}))?`
const FRIDAY = 5
/** Whoever names a date that passed this recently doesn't mean next year's. */
const DAYS_JUST_PASSED = 30
const DAYS_PLANNED_AHEAD = 90

/** From 1 for Monday. */
const weekdayNumber = (name = ''): number => DAYS.findIndex((each) => name.startsWith(each)) + 1
/** That weekday in the week of `day`, or so many weeks later. */
const inWeek = (day: Day, weekday: number, weeks = 0): Day => day.add({ days: weekday - day.dayOfWeek + 7 * weeks })
const onOrAfter = (day: Day, weekday: number): Day => inWeek(day, weekday, Number(weekday < day.dayOfWeek))
const onOrBefore = (day: Day, weekday: number): Day => inWeek(day, weekday, -Number(weekday > day.dayOfWeek))
const lastOfMonth = (day: Day): Day => day.with({ day: day.daysInMonth })
const isAfter = (a: Day, b: Day): boolean => Temporal.PlainDate.compare(a, b) > 0

interface When {
  readonly today: Day
  readonly tense: Tense
}

/** Without a year, it's the latest such day or the next one. */
function resolveDate({ today, tense }: When, day: number, month: number, year?: string): Day | undefined {
  if (year) return calendarDay(Number(year.padStart(4, '20')), month, day)
  const inYears = (...years: number[]): Day[] => years.flatMap((by) => calendarDay(today.year + by, month, day) ?? [])
  return tense === 'past'
    ? inYears(0, -1).find((each) => !isAfter(each, today))
    : inYears(-1, 0, 1).find((each) => each.until(today).days <= DAYS_JUST_PASSED)
}

/** That day in this month, or in the next one of that name. */
const inComingMonth = ({ today }: When, day: number, month: number, year?: string): Day =>
  new Temporal.PlainDate(Number(year ?? today.year + Number(month < today.month)), month, day)

/** The year that "2025", "last year" or "two years ago" is. NaN for other words. */
export function yearMeant(words: string, today: Day): number {
  const [first = '', unit] = words.toLowerCase().split(' ')
  if (unit === undefined) return Number(first)
  return today.year - ({ next: -1, this: 0, last: 1, a: 1 }[first] ?? numberOf(first))
}

/** The first or the last day of some months that lie ahead. A deadline is at their end, and a pause lasts until their start. */
function edgeOf(first: Day, months: number, { tense }: When, edge: string | undefined): Day {
  const isEnd = edge === undefined ? tense === 'deadline' : edge === 'end'
  return isEnd ? first.add({ months }).subtract({ days: 1 }) : first
}

const MONTHS_IN = { m: 1, q: 3, h: 6, y: 12 } as const
const monthsIn = (unit: string): number => MONTHS_IN[unit.charAt(0) as keyof typeof MONTHS_IN]
const EDGE = '(?:(?:in )?(?:the )?(?:(start|beginning|end) (?:of )?)?(?:the )?)'

function toDuration(count = '', unit = ''): Temporal.Duration | undefined {
  const many = /^an?$/.test(count) ? 1 : numberOf(count)
  return Number.isInteger(many) && many < 10_000 ? Temporal.Duration.from({ [`${unit}s`]: many }) : undefined
}

type Found = Day | undefined
type Spelling = readonly [pattern: RegExp, read: (when: When, ...groups: string[]) => Found | readonly Found[]]
const spelling = (source: string, read: Spelling[1]): Spelling => [new RegExp(`^(?:${source})$`), read]

const IN_ANY_TENSE: readonly Spelling[] = [
  spelling('today|tonight|now|this (?:morning|afternoon|evening)', ({ today }) => today),
  spelling('tomorrow|tmrw?', ({ today }) => today.add({ days: 1 })),
  spelling('day after tomorrow', ({ today }) => today.add({ days: 2 })),
  spelling(`next ${WEEKDAY}|${WEEKDAY} (?:of )?next week`, ({ today }, a, b) =>
    inWeek(today, weekdayNumber(a ?? b), 1),
  ),
  spelling(String.raw`(\d{4})[-/.](\d\d?)[-/.](\d\d?)`, (when, year, month, day) =>
    resolveDate(when, Number(day), Number(month), year),
  ),
  // Jira writes "18/Mar/26".
  spelling(String.raw`${NTH}[ /-](?:of )?${NAMED_MONTH}(?:[ /-](\d{4}|(?<! )\d\d))?`, (when, day, month, year) =>
    resolveDate(when, Number(day), monthOf(month), year),
  ),
  spelling(String.raw`${NAMED_MONTH}\.? (?:the )?${NTH}${YEAR}`, (when, month, day, year) =>
    resolveDate(when, Number(day), monthOf(month), year),
  ),
  // With dots the day comes first. Without the last dot, "3.11" is more likely a version.
  spelling(String.raw`(\d\d?)\.(\d\d?)(?:\.(\d{4})?|(?<=^(?:1[3-9]|[23]\d)\.\d+))${YEAR}`, (when, day, month, a, b) =>
    resolveDate(when, Number(day), Number(month), a ?? b),
  ),
  spelling(
    String.raw`(\d\d?)(?:/|-(?=\d\d?-)|(?<=\d\d)-(?=\d\d))(\d\d?)(?:[ /-](\d{4}|\d\d))?`,
    (when, a, b, year) => [
      resolveDate(when, Number(a), Number(b), year),
      resolveDate(when, Number(b), Number(a), year),
    ],
  ),
  spelling(String.raw`(\d\d?)(?:st|nd|rd|th)`, ({ today, tense }, nth) => {
    const months = [today, today.add({ months: tense === 'past' ? -1 : 1 })]
    const days = months.flatMap(({ year, month }) => calendarDay(year, month, Number(nth)) ?? [])
    return days.find((day) => !(tense === 'past' ? isAfter(day, today) : isAfter(today, day)))
  }),
]

const IN_THE_PAST: readonly Spelling[] = [
  spelling("yesterday|y['’]?day|yest|last night", ({ today }) => today.subtract({ days: 1 })),
  spelling('day before yesterday', ({ today }) => today.subtract({ days: 2 })),
  spelling(String.raw`(\w+) (day|week)s? ago`, ({ today }, count, unit) => {
    const length = toDuration(count, unit)
    return length && today.subtract(length)
  }),
  spelling(`(?:this )?${WEEKDAY}s?`, ({ today }, name) => onOrBefore(today, weekdayNumber(name))),
  // "Last Friday", said on a Friday, is a week ago.
  // Nobody calls yesterday "last Wednesday".
  spelling(`last ${WEEKDAY}s?`, ({ today }, name) => onOrBefore(today.subtract({ days: 2 }), weekdayNumber(name))),
  spelling(`(?:last |this )?${WEEKDAY}s? (?:of )?last week`, ({ today }, name) =>
    inWeek(today, weekdayNumber(name), -1),
  ),
]

const AHEAD: readonly Spelling[] = [
  spelling('eod|end of (?:the )?day', ({ today }) => today),
  // Whoever says "Friday" on a Friday doesn't mean today.
  spelling(WEEKDAY, ({ today }, name) => onOrAfter(today.add({ days: 1 }), weekdayNumber(name))),
  spelling(`(?:this|eod) ${WEEKDAY}`, ({ today }, name) => onOrAfter(today, weekdayNumber(name))),
  spelling(String.raw`(?:in |within |for )?(\w+) (day|week|month)s?`, ({ today }, count, unit) => {
    const length = toDuration(count, unit)
    return length && today.add(length)
  }),
  spelling('(end of )?next week', ({ today, tense }, end) =>
    inWeek(today, end || tense === 'deadline' ? FRIDAY : 1, 1),
  ),
  spelling(`${EDGE}(?:next|new) (month|quarter|year)`, (when, edge, unit) => {
    const { today } = when
    const months = monthsIn(unit)
    return edgeOf(today.with({ day: 1 }).add({ months: months - ((today.month - 1) % months) }), months, when, edge)
  }),
  spelling(`${EDGE}([qh])([1-4])${YEAR}`, (when, edge, unit, nth, year) => {
    const months = monthsIn(unit)
    const last = months * Number(nth)
    if (last > 12) return undefined
    return edgeOf(inComingMonth(when, 1, last, year).subtract({ months: months - 1 }), months, when, edge)
  }),
  spelling(`${EDGE}${NAMED_MONTH}${YEAR}`, (when, edge, month, year) =>
    edgeOf(inComingMonth(when, 1, monthOf(month), year), 1, when, edge),
  ),
  spelling('eow|this week|end of (?:the |this )?week', ({ today }) => onOrAfter(today, FRIDAY)),
  spelling('eo([mqy])|(?:this |end of (?:the |this )?)(month|quarter|year)', ({ today }, letter, unit) => {
    const months = monthsIn(letter ?? unit)
    return lastOfMonth(today.with({ month: Math.ceil(today.month / months) * months }))
  }),
  spelling(String.raw`(?:in )?week (\d\d?)${YEAR}`, ({ today, tense }, nth, year) => {
    // 4 January is always in week 1.
    const mondays = (year ? [Number(year)] : [-1, 0, 1].map((by) => today.year + by))
      .map((each) => inWeek(new Temporal.PlainDate(each, 1, 4), 1, Number(nth) - 1))
      .filter((monday) => monday.weekOfYear === Number(nth))
    const monday = mondays.find((each) => year || each.until(today).days < 7)
    return monday && inWeek(monday, tense === 'deadline' ? FRIDAY : 1)
  }),
  spelling(`(?:mid[ -]|middle of )${NAMED_MONTH}`, (when, month) => inComingMonth(when, 15, monthOf(month))),
  spelling(`first week (?:of|in) ${NAMED_MONTH}`, (when, month) =>
    onOrAfter(inComingMonth(when, 4, monthOf(month)), FRIDAY),
  ),
]

const SPELLINGS = { past: [...IN_ANY_TENSE, ...IN_THE_PAST], ahead: [...IN_ANY_TENSE, ...AHEAD] }

const normalizeDayText = (text: string): string =>
  text
    .toLowerCase()
    .replace(/,|(?<=[a-z])\./g, ' ')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(new RegExp(String.raw`^(?:on )?(?:the )?|['’]s\b|(?<!this|last) (?:${PART_OF_DAY})$`, 'g'), '')

const YEAR_AT_END = new RegExp(String.raw`(?<=\d\w*|${MONTH}) (?:of )?(${YEAR_IN_WORDS}|next year)$`)

/** "9 Nov last year" is "9 Nov 2025". */
const withYearInFigures = (words: string, today: Day): string =>
  words.replace(YEAR_AT_END, (_, year) => ` ${yearMeant(year, today)}`)

function spelledDays(words: string, when: When): readonly Day[] {
  const days = SPELLINGS[when.tense === 'past' ? 'past' : 'ahead'].flatMap(([pattern, read]) => {
    const match = pattern.exec(words)
    return match ? [read(when, ...match.slice(1))].flat() : []
  })
  return days.filter(
    (day, at): day is Day => day !== undefined && !days.slice(0, at).some((each) => each?.equals(day)),
  )
}

const WEEKDAY_AND_DATE = new RegExp(String.raw`^${WEEKDAY} (?:the )?(.*\d.*)$`)

/** Every day that the whole text may mean. There are several for "3/11", and for "Mon 17 Nov" if the 17th isn't a Monday. */
export function daysMeant(text: string, today: Day, tense: Tense = 'past'): readonly Day[] {
  const words = withYearInFigures(normalizeDayText(text), today)
  const [, name, date] = WEEKDAY_AND_DATE.exec(words) ?? []
  const days = spelledDays(date ?? words, { today, tense })
  const fitting = days.filter(({ dayOfWeek }) => name === undefined || dayOfWeek === weekdayNumber(name))
  const [only, other] = days
  if (fitting.length > 0) return fitting
  // Past this line, there's one date and it isn't on the named weekday, so the date, the weekday or the year is a slip.
  if (!only || other) return days
  const weekday = weekdayNumber(name)
  const inOtherYear = (by: number): Day[] =>
    [calendarDay(only.year + by, only.month, only.day)].filter((day): day is Day => day?.dayOfWeek === weekday)
  const mayBeOtherYear = tense === 'past' && !/\d{4}|[-/.]/.test(date ?? '')
  // Planned work lies ahead.
  const [ahead] = mayBeOtherYear ? inOtherYear(1) : []
  if (ahead && today.until(ahead).days <= DAYS_PLANNED_AHEAD) return [ahead]
  // The choices are the date as written, the nearest day with that weekday, and last year's date if the weekday fits it.
  return [only, onOrAfter(only.subtract({ days: 3 }), weekday), ...(mayBeOtherYear ? inOtherYear(-1) : [])]
}

/** The day that the whole text names. Undefined if it names none, or may mean two. */
export function dayOf(text: string, clock: Clock, tense: Tense = 'past'): Day | undefined {
  const [day, other] = daysMeant(text, todayOf(clock), tense)
  return other ? undefined : day
}

/** "Tue 17 Nov", with the year if it isn't that of `today`. It reads back as that day. */
export const weekdayText = (day: Day, today: Day): string =>
  `${capitalized(DAYS[day.dayOfWeek - 1] ?? '')} ${day.day} ${MONTHS[day.month - 1]}${day.year === today.year ? '' : ` ${day.year}`}`

/** The question for words that fit several days. Each is offered with its year. */
export function whichDay(text: string, days: readonly Day[], today: Day, example: string): Refusal {
  const names = days.map((day) => weekdayText(day, today))
  const options = `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`
  const likely = days.map(({ day, month, year }) => `${day} ${MONTHS[month - 1]} ${year}`)
  return new Refusal('bad-date', `Is ${quoted(text)} ${options}?`, example, likely)
}

const EXAMPLE = '/budget 99.9 28d 2026-11-20 14:02-14:49 UTC'

/** Throws a Refusal unless the text names exactly one day. */
export function readDay(text: string, clock: Clock): Day {
  const today = todayOf(clock)
  const days = daysMeant(text, today, 'past')
  if (days.length > 1) throw whichDay(text, days, today, EXAMPLE)
  if (days[0]) return days[0]
  throw new Refusal('bad-date', `I can't tell which day ${quoted(text)} is.`, EXAMPLE)
}

const BARE_WEEKDAY = new RegExp(`^${WEEKDAY}s?$`)

/**
 * In a story of another week, "Thursday" is the one near the day that it's about. Undefined for any other word than a bare weekday.
 * @param back how many days before that day it may be
 */
export function weekdayNear(text: string, day: Day, back: number, clock: Clock): Day | undefined {
  const [, name] = BARE_WEEKDAY.exec(normalizeDayText(text)) ?? []
  if (name === undefined) return undefined
  const near = onOrAfter(day.subtract({ days: back }), weekdayNumber(name))
  return isAfter(near, todayOf(clock)) ? dayOf(text, clock) : near
}

/** In days. Dates that are this close belong to one incident. */
const SAME_INCIDENT = 7

/**
 * Gives a date without a year the one that puts it near a known day: "1 Jan" beside 31 December 2025 is "1 Jan 2026". Undefined if
 * it has a year, isn't a date, or is further than `most` days from all of them.
 */
export function withYearNear(text: string, known: readonly Day[], most = SAME_INCIDENT): string | undefined {
  if (namesYear(text)) return undefined
  const near = known.flatMap((day) =>
    [day.year, day.year + 1, day.year - 1].flatMap((year) =>
      daysMeant(`${text} ${year}`, day).map((each) => ({ year, apart: Math.abs(each.until(day).days) })),
    ),
  )
  const [nearest] = near.filter(({ apart }) => apart <= most).sort((a, b) => a.apart - b.apart)
  return nearest && `${text} ${nearest.year}`
}

/** Whether a date says its year, in figures or in words. */
export const namesYear = (text: string): boolean => /\d{4}/.test(text) || YEAR_AT_END.test(normalizeDayText(text))

/** "3 Nov" */
export function dateText(at: number, zone: string): string {
  const { day, month } = Temporal.Instant.fromEpochMilliseconds(Math.round(at)).toZonedDateTimeISO(zone)
  return `${day} ${MONTHS[month - 1]}`
}

/** "3 Nov", with its year if it would otherwise be read as another day. */
export function pastDayText(at: number, clock: Clock): string {
  const text = dateText(at, clock.zone)
  const day = todayOf({ ...clock, now: Temporal.Instant.fromEpochMilliseconds(Math.round(at)) })
  return dayOf(text, clock)?.equals(day) ? text : `${text} ${day.year}`
}
