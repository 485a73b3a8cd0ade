// Parses calendar windows in a time zone: "this month", "November", "Q3", "H2", "2026-11", a week or a year.
// Their length includes clock changes. The name is pinned with its zone first, so that it means the same for everybody.

import { periodName } from '../lib/format/time-names.ts'
import { type Ratio, ratio } from '../lib/math/rational.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { calendarDay, dayOf, MONTH_IN, monthOf, todayOf, yearMeant } from './day.ts'
import { overlap, type ValueContext } from './kind.ts'
import { secondsOf } from './scan/lengths.ts'
import { matchesOf } from './scan/patterns.ts'
import { scan } from './scan/scan.ts'
import { MONTH } from './scan/times.ts'
import { zoneNamed } from './time-zones.ts'
import type { Clock, ScannedValue, TextRange } from './types.ts'
import { refuseStrayWords } from './unused.ts'

/** `from` and `to` in epoch milliseconds; `name` as it is called: "November 2026". */
export interface CalendarWindow {
  readonly kind: 'calendar'
  readonly seconds: Ratio
  readonly from: number
  readonly to: number
  readonly name: string
  readonly zone: string
  /** Nobody has stated the zone, so that it is UTC for want of another. */
  readonly assumed?: true
  readonly text: string
}

/**
 * What only an option takes for a calendar window: a name with its zone, and a month that stands alone. "may" and "march" are
 * months only where they can't be verbs.
 */
const IN_OPTION = new RegExp(
  [
    String.raw`(?<![\p{L}\d/-])(?<period>\d{4}(?:-(?:[QH]\d|W?\d\d))?)@(?<zone>[\w+/-]+\??)`,
    String.raw`(?<![\p{L}\d-])(?<month>(?!may\b|march\b|mar\b)(?:${MONTH})|(?<=(?:in|for|during|of|over|all) )(?:may|march)|(?<=^|\d[%hm]? )(?:may|march)(?= \d|$))(?![\p{L}])(?: (?<year>\d{4})(?![\d.,%])|(?! \d{1,2}(?:st|nd|rd|th|(?![\p{L}\d.,:%]))))`,
  ].join('|'),
  'giu',
)

type Parts = NonNullable<ScannedValue['parts']>
type Named = TextRange & { readonly parts: Parts }

/** The parts of a scanned value as `periodOf` takes them, if it can only be a period of the calendar. */
function calendarParts({ kind, text, to, parts = {} }: ScannedValue, whole: string): Parts | undefined {
  // A month's name only counts with a year or a word such as "last", because "may" and "march" are verbs too.
  if (parts.month && !(parts.last ?? parts.year ?? parts.year2)) return undefined
  if (parts.period ?? parts.todate ?? parts.td ?? partOfYear(parts)) return kind === 'period' ? parts : undefined
  const first = text.split(' ', 1)[0]?.toLowerCase() ?? ''
  const unit = (parts.unit ?? parts.word ?? '').toLowerCase()
  const which = { this: 'this', current: 'this', calendar: 'this', last: 'last', previous: 'last', past: 'last' }[
    first
  ]
  // "The last week of October" isn't last week.
  return which && WHOLE_UNITS.includes(unit) && !whole.startsWith(' of', to) ? { which, unit } : undefined
}

/** The scanner may leave the first word of "calendar quarter" out. */
function withCalendarWord(value: ScannedValue, whole: string): ScannedValue {
  const from = value.from - 'calendar '.length
  const isAfterIt =
    value.kind === 'length' && from >= 0 && whole.slice(from, value.from).toLowerCase() === 'calendar '
  return isAfterIt ? { ...value, from, text: whole.slice(from, value.to) } : value
}

/** The calendar windows of a text, in order. */
export function calendarWindowsIn(text: string): Named[] {
  const scanned = scan(text).flatMap((found): Named[] => {
    const value = withCalendarWord(found, text)
    const parts = calendarParts(value, text)
    // The "q1" of "rabbit-q1" is a part of that name.
    const isInWord = /[\p{L}\d][/-]?$/u.test(text.slice(Math.max(0, value.from - 2), value.from))
    if (!parts || isInWord || text[value.to] === '@') return []
    return [{ from: value.from - (parts.last?.length ?? 0), to: value.to, parts }]
  })
  const others = matchesOf(text, IN_OPTION)
    .map(({ 0: said, index, groups = {} }): Named => ({ from: index, to: index + said.length, parts: groups }))
    .filter((each) => !scanned.some((other) => overlap(each, other)))
  return [...scanned, ...others].sort((a, b) => a.from - b.from)
}

/** What a zone is called that nobody has stated. */
const ASSUMED = 'UTC?'

/** "this month" -> "2026-11@Europe/Berlin": the same window whenever and by whomever it is read. Other windows stay as they are. */
export async function pinCalendar(text: string, context: ValueContext): Promise<string> {
  const [found] = PINNED.test(text.trim()) ? [] : calendarWindowsIn(text)
  if (!found) return text
  refuseStrayWords(text, [found], 'in for during over all whole calendar month so far')
  const zone = found.parts.zone ?? (await context.zones.get()) ?? ASSUMED
  const clock = { now: context.asker.now, zone: found.parts.zone ? 'UTC' : zone.replace('?', '') }
  const period = periodOf(found.parts, clock)
  if (period === undefined) return text
  const name = absoluteWindowName(period, clock)
  if (daysOf(name)) return `${name}@${zone}`
  throw new Refusal('bad-window', `The calendar has no ${periodName(name) ?? quoted(text)}.`, '/nines help')
}

const PINNED = /^(\d{4}(?:-(?:Q[1-4]|H[12]|W\d\d|\d\d(?:-\d\d)?))?)@([\w+:/-]+)(\?)?$/

/** The window of what `pinCalendar` wrote; undefined for what no calendar has. */
export function readCalendar(text: string): CalendarWindow | undefined {
  const [, period = '', zoneText = '', assumed] = PINNED.exec(text) ?? []
  const days = daysOf(period)
  const zone = days && (/^[+-](?:[01]\d|2[0-3]):[0-5]\d$/.test(zoneText) ? zoneText : zoneNamed(zoneText))
  if (!days || zone === undefined) return undefined
  const from = days.first.toZonedDateTime(zone).epochMilliseconds
  const to = days.next.toZonedDateTime(zone).epochMilliseconds
  const seconds = ratio(to - from, 1000)
  return { kind: 'calendar', seconds, from, to, name: days.name, zone, ...(assumed && { assumed: true }), text }
}

// The names of periods, as the options read them: "2026-11", "2026-Q3", "2026-W46", "this month".

export const WHOLE_UNITS = ['week', 'month', 'quarter', 'year']

const MONTHS_IN: Readonly<Record<string, number>> = { month: 1, quarter: 3, half: 6 }

/** The week, month, quarter, half or year that holds a day, or the one so many before it. */
export function calendarName(unit: string, day: Temporal.PlainDate, back = 0): string {
  const months = MONTHS_IN[unit] ?? 12
  const date = day.subtract(unit === 'week' ? { weeks: back } : { months: back * months })
  if (unit === 'week') return `${date.yearOfWeek}-W${String(date.weekOfYear).padStart(2, '0')}`
  if (unit === 'month') return date.toPlainYearMonth().toString()
  return months === 12
    ? String(date.year)
    : `${date.year}-${unit === 'half' ? 'H' : 'Q'}${Math.ceil(date.month / months)}`
}

/** "This month" by its name. Any other window stays as it is. */
export function absoluteWindowName(window: string, clock: Clock): string {
  const [, which, unit] = /^(this|last) (\w+)$/.exec(window) ?? []
  return unit === undefined ? window : calendarName(unit, todayOf(clock), which === 'last' ? 1 : 0)
}

const UNITS: Readonly<Record<string, string>> = { w: 'week', m: 'month', q: 'quarter', y: 'year' }

/** What follows the year in the name of a scanned month, quarter, half or week: "11", "Q3", "H2", "W46". */
function partOfYear({ month, quarter, half, week, nth }: Parts): string | undefined {
  if (month !== undefined) return String(monthOf(month)).padStart(2, '0')
  if (week !== undefined) return `W${week.padStart(2, '0')}`
  if (nth !== undefined) return `Q${['first', 'second', 'third', 'fourth'].indexOf(nth.toLowerCase()) + 1}`
  return quarter ? `Q${quarter}` : half && `H${half}`
}

const LEADS_PERIOD = /(?:\b(?:in|for|during|over|of|by|since|last|this|through|and|to|vs|with|than)|\d|['’]s) $/i
const FOLLOWS_PERIOD =
  /^(?! [a-z])|^ (?:budget|error|slo|sla|report|downtime|uptime|availability|incidents|outages|so|and|vs|to|in|of|for|with|at|last|this|we|go|look|compare)\b/i

/** "Our H2 database" and "node h1 was down" name a thing, and no half of a year. */
export const namesThing = ({ text, from, to }: ScannedValue, whole: string): boolean =>
  /^h[12]$/i.test(text) &&
  !LEADS_PERIOD.test(whole.slice(0, from).slice(-10)) &&
  !FOLLOWS_PERIOD.test(whole.slice(to))

/** A week 53 comes at least this often. */
const YEARS_BETWEEN_LONG_ONES = 7

/** Without a year it's the latest that has begun, and after "last" the latest that is over. */
function inItsYear(part: string, { year, year2, last }: Parts, today: Temporal.PlainDate): string {
  const said = year2 ?? year
  if (said !== undefined) return `${yearMeant(said, today)}-${part}`
  // Week 1 may begin in December.
  const names = Array.from({ length: YEARS_BETWEEN_LONG_ONES + 2 }, (_, back) => `${today.year + 1 - back}-${part}`)
  const hasCome = (days: Days | undefined): boolean =>
    days !== undefined && Temporal.PlainDate.compare(last ? days.next : days.first, today) <= 0
  return names.find((name) => hasCome(daysOf(name))) ?? `${today.year}-${part}`
}

/** The window that a scanned period means. Undefined if it can't be a window. */
export function periodOf(parts: Parts, clock: Clock): string | undefined {
  if (parts.period !== undefined) return parts.period.toUpperCase()
  const part = partOfYear(parts)
  if (part !== undefined) return inItsYear(part, parts, todayOf(clock))
  if (parts.to !== undefined) {
    const last = dayOf(parts.to, clock)
    // A range of days becomes its length. A start that is only a number takes the month of the end.
    const first = dayOf(parts.from ?? `${parts.first} ${MONTH_IN.exec(parts.to)?.[0]}`, clock)
    const days = first && last ? first.until(last).days + 1 : 0
    return days > 0 ? `${days}d` : undefined
  }
  const letter = (parts.unit ?? parts.todate ?? parts.td)?.charAt(0).toLowerCase()
  const which = parts.which?.toLowerCase()
  if (letter === undefined || which === 'next') return undefined
  const unit = UNITS[letter]
  if (unit === undefined) return `1${letter}`
  // "That" and "past" give a rolling window here. Parts from `calendarParts` have "last" in place of "past".
  if (which === 'that' || which === 'past') return `${DAYS_OF[unit]}d`
  return `${which === 'last' || which === 'previous' ? 'last' : 'this'} ${unit}`
}

const DAYS_OF: Readonly<Record<string, number>> = { week: 7, month: 30, quarter: 90, year: 365 }

interface Days {
  readonly first: Temporal.PlainDate
  /** The first day after it. */
  readonly next: Temporal.PlainDate
  /** "November 2026" */
  readonly name: string
}

/** The days of "2026", "2026-H2", "2026-Q3", "2026-11", "2026-W46" or "2026-11-03". Undefined for what no calendar has. */
export function daysOf(period: string): Days | undefined {
  const [, year, letter, nth, week, month, day] =
    /^(\d{4})(?:-(?:([QH])(\d)|W(\d\d)|(\d\d)(?:-(\d\d))?))?$/.exec(period) ?? []
  if (!year) return undefined
  const months = letter === 'H' ? 6 : 3
  const first = calendarDay(Number(year), nth ? months * (Number(nth) - 1) + 1 : Number(month ?? 1), Number(day ?? 1))
  if (!first) return undefined
  if (week) {
    // The week that holds 4 January is the first.
    const fourth = first.with({ day: 4 })
    const monday = fourth.add({ days: 7 * (Number(week) - 1) + 1 - fourth.dayOfWeek })
    const name = `week ${Number(week)} of ${year}`
    return monday.weekOfYear === Number(week) ? { first: monday, next: monday.add({ weeks: 1 }), name } : undefined
  }
  const lasting = (length: Temporal.DurationLike, name: string): Days => ({ first, next: first.add(length), name })
  if (nth) return lasting({ months }, `${letter}${nth} ${year}`)
  if (day) return lasting({ days: 1 }, `the day of ${first.toLocaleString('en-GB', { dateStyle: 'long' })}`)
  if (month) return lasting({ months: 1 }, first.toLocaleString('en', { month: 'long', year: 'numeric' }))
  return lasting({ years: 1 }, `${year}`)
}

/** Seconds of a window's text, calendar ones by their usual length. */
export function windowSeconds(text: string): number {
  const word = /^(?:this|last) (\w+)$/.exec(text)?.[1]
  if (word !== undefined) return (DAYS_OF[word] ?? 30) * 86_400
  const [period = ''] = text.split('@')
  const days = /[-@]/.test(text) && daysOf(period)
  if (days) return days.first.until(days.next).days * 86_400
  return [...period.matchAll(/([\d.]+)([smhd])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * secondsOf(unit),
    0,
  )
}

/** Whether a day ("2026-11-22") lies in a window. */
export function isInWindow(day: string, window: string, clock: Clock): boolean {
  const date = Temporal.PlainDate.from(day)
  const name = absoluteWindowName(window, clock).replace(/@.*/, '')
  if (!/^\d{4}(?:-|$)/.test(name)) return date.until(todayOf(clock)).days * 86_400 <= windowSeconds(window)
  return name === day || [...Object.values(UNITS), 'half'].some((unit) => calendarName(unit, date) === name)
}
