// Finds the periods in a sentence that are neither a plain length nor a whole calendar unit, and works out how long they are: "today",
// "the weekend", "since Monday", "the rest of the year", "per sprint".

import { words } from '../../lib/search/words.ts'
import { absoluteWindowName, calendarName, daysOf, periodOf, WHOLE_UNITS } from '../calendar.ts'
import { dayOf, todayOf } from '../day.ts'
import { rangeOfMatch } from '../kind.ts'
import { matchesOf } from '../scan/patterns.ts'
import { scan } from '../scan/scan.ts'
import type { Clock, ScannedValue, TextRange } from '../types.ts'

export interface StatedPeriod extends TextRange {
  readonly kind: 'whole' | 'elapsed' | 'remaining'
  /** Undefined if only the asker knows, as for "tonight". */
  readonly seconds: number | undefined
  /** In epoch milliseconds, for a whole one. */
  readonly ends?: number
}

const PARTS_OF_DAY = ['night', 'tonight', 'overnight', 'morning', 'afternoon', 'evening']
const OF_UNKNOWN_LENGTH = /\b(?:sprint|shift|season|holidays?|christmas|summer|winter|night|cycle)\b/gi
const LEAD_IN = /\b(?:(since|so far)|rest of|remainder of|until) (?:the )?(?:(?:start|beginning|end) of (?:the )?)?$/i

/** The first day of a value, and the first after it. "The month" is this one. */
function daysIn(
  { kind, text, parts = {} }: ScannedValue,
  clock: Clock,
  isAhead: boolean,
): Record<'first' | 'next', Temporal.PlainDate> | undefined {
  if (words(text).some((word) => PARTS_OF_DAY.includes(word))) return undefined
  const today = todayOf(clock)
  if (words(text).includes('weekend')) {
    // The weekend is the one that began on the latest Saturday, which may be today.
    const first = today.subtract({ days: (today.dayOfWeek + 1) % 7 })
    return { first, next: first.add({ days: 2 }) }
  }
  if (kind === 'day') return daysOf(`${dayOf(text.replace(/'s$/, ''), clock, isAhead ? 'future' : 'past')}`)
  const unit = (parts.word ?? parts.unit ?? '').toLowerCase()
  if (kind === 'length' && WHOLE_UNITS.includes(unit)) return daysOf(calendarName(unit, today))
  // Of the other lengths, only "the day" has dates. The empty name makes `daysOf` return undefined.
  if (kind === 'length') return daysOf(unit === 'day' ? `${today}` : '')
  if (parts.which === 'next' && WHOLE_UNITS.includes(unit)) return daysOf(calendarName(unit, today, -1))
  return daysOf(absoluteWindowName(periodOf(parts, clock) ?? '', clock))
}

/** The period that a value states with the words before it: "since Monday" has elapsed, "the rest of the year" remains, "today" is whole. */
function periodAt(value: ScannedValue, text: string, clock: Clock): StatedPeriod | undefined {
  const { kind, to, parts = {} } = value
  if (kind !== 'day' && kind !== 'period' && !(kind === 'length' && parts.word)) return undefined
  const [leadIn = '', since] = LEAD_IN.exec(text.slice(0, value.from)) ?? []
  const from = value.from - leadIn.length
  const isElapsed = since ?? parts.todate ?? parts.td ?? text.startsWith(' so far', to)
  const days = daysIn(value, clock, leadIn !== '' && !since)
  const startOf = (day?: Temporal.PlainDate): number =>
    day?.toZonedDateTime(clock.zone).epochMilliseconds ?? Number.NaN
  const start = startOf(days?.first)
  const end = startOf(days?.next)
  const now = clock.now.epochMilliseconds
  const lasting = (ms: number): number | undefined => (ms >= 60_000 ? 60 * Math.floor(ms / 60_000) : undefined)
  if (isElapsed) return { from, to, kind: 'elapsed', seconds: lasting(now - start) }
  // "Until Friday" may or may not include that day.
  if (leadIn)
    return { from, to, kind: 'remaining', seconds: leadIn.includes(' of ') ? lasting(end - now) : undefined }
  // Without "since", "so far" or "the rest of", "the month" is a window's length and no stated period.
  if (kind === 'length') return undefined
  const seconds = text.slice(0, from).endsWith('long ') ? undefined : lasting(end - start)
  return { from, to, kind: 'whole', seconds, ends: end }
}

export function statedPeriods(text: string, clock: Clock): StatedPeriod[] {
  // People leave out the apostrophe of "yesterday's uptime".
  const known = scan(text.replaceAll('todays', 'today ').replaceAll('yesterdays', 'yesterday ')).flatMap(
    (value) => periodAt(value, text, clock) ?? [],
  )
  const others = matchesOf(text, OF_UNKNOWN_LENGTH)
    .filter(({ index }) => !known.some(({ from, to }) => from <= index && index < to))
    .map((match): StatedPeriod => ({ ...rangeOfMatch(match), kind: 'whole', seconds: undefined }))
  return [...known, ...others]
}
