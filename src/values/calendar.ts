// Parses calendar windows in a time zone: "this month", "November", "Q3", "H2", "2026-11", a week or a year.
// Their length includes clock changes. The name is pinned with its zone first, so that it means the same for everybody.

import { periodName } from '../lib/format/period-name.ts'
import { type Ratio, ratio } from '../lib/math/rational.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { absoluteWindowName, daysOf, partOfYear, periodOf, WHOLE_UNITS } from './calendar-names.ts'
import type { ValueContext } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'
import { scan } from './scan/scan.ts'
import { MONTH } from './scan/times.ts'
import { overlap } from './spots.ts'
import { refuseStrayWords } from './stray-words.ts'
import { zoneNamed } from './time-zones.ts'
import type { ScannedValue, TextRange } from './types.ts'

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
  if (parts.month && !(parts.last ?? parts.year ?? parts.year2)) return undefined
  if (parts.period ?? parts.todate ?? parts.td ?? partOfYear(parts)) return kind === 'period' ? parts : undefined
  const [first = '', unit = ''] = [text.split(' ', 1)[0], parts.unit ?? parts.word].map((word) => word?.toLowerCase())
  const which = { this: 'this', current: 'this', calendar: 'this', last: 'last', previous: 'last', past: 'last' }[first]
  // "The last week of October" isn't last week.
  return which && WHOLE_UNITS.includes(unit) && !whole.startsWith(' of', to) ? { which, unit } : undefined
}

/** The scanner may leave the first word of "calendar quarter" out. */
function withCalendarWord(value: ScannedValue, whole: string): ScannedValue {
  const from = value.from - 'calendar '.length
  const isAfterIt = value.kind === 'length' && from >= 0 && whole.slice(from, value.from).toLowerCase() === 'calendar '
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
