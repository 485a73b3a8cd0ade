// Reads the period that a question about the record names, and finds the period before it for a comparison.

import { aboutText } from '../../lib/format/numbers.ts'
import { ratio, toNumber } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { calendarName, readCalendar, WHOLE_UNITS } from '../calendar.ts'
import { dateText, pastDayText, readDay, todayOf } from '../day.ts'
import type { ValueContext } from '../kind.ts'
import { localOf } from '../time.ts'
import { valuesIn } from '../values.ts'
import { window as windowKind } from '../window.ts'
import { readQualifiedPeriod } from './part.ts'
import { BEFORE_LAST, daysInMonths, isAllTime, type Period, refusalOfNext } from './period.ts'
import { readSpan, splitSpan } from './span.ts'

/** Throws a Refusal for what isn't a period. Days and calendar periods are those of `zone`. */
export async function readPeriod(text: string, context: ValueContext, zone: string): Promise<Period> {
  const { now } = context.asker
  const to = now.epochMilliseconds
  const tooEarly = refusalOfNext(text)
  if (tooEarly) throw tooEarly
  if (isAllTime(text)) return { from: 0, to, kind: 'rolling', text: 'so far' }
  const qualified = await readQualifiedPeriod(text, { now: to, zone }, (base) => readPeriod(base, context, zone))
  if (qualified) return qualified
  if (/^since /i.test(text)) {
    const { from } = await readPeriod(text.slice(6), context, zone)
    return { from, to, kind: 'rolling', text: `since ${pastDayText(from, { now, zone })}` }
  }
  if (text.toLowerCase().endsWith(BEFORE_LAST)) {
    const unit = text.slice(0, -BEFORE_LAST.length).toLowerCase().split(' ').at(-1) ?? ''
    if (WHOLE_UNITS.includes(unit)) return readPeriod(calendarName(unit, todayOf({ now, zone }), 2), context, zone)
  }
  const span = splitSpan(text)
  if (span) return readSpan(span, zone, (part) => readPeriod(part, context, zone))
  const [first, ...others] = valuesIn(text)
  if (first?.kind === 'day' && others.length === 0) {
    const start = readDay(first.text, { now, zone }).toZonedDateTime(zone)
    return /last night/i.test(text) ? nightAfter(start) : wholeDay(start, now)
  }
  return readWindow(text, context, zone)
}

function wholeDay(start: Temporal.ZonedDateTime, now: Temporal.Instant): Period {
  const from = start.epochMilliseconds
  const to = start.add({ days: 1 }).epochMilliseconds
  return { from, to, kind: 'calendar', text: `on ${pastDayText(from, { now, zone: start.timeZoneId })}` }
}

/** From noon of the day that begins at `start` until 8 the next morning. */
const nightAfter = (start: Temporal.ZonedDateTime): Period => ({
  from: start.add({ hours: 12 }).epochMilliseconds,
  to: start.add({ days: 1, hours: 8 }).epochMilliseconds,
  kind: 'calendar',
  text: 'last night',
})

/** A period that could also be an SLO's window: "October", "2026", "30d" or "3 months". */
async function readWindow(text: string, context: ValueContext, zone: string): Promise<Period> {
  const inZone = { ...context, zones: { get: async () => zone } }
  // Alone, "May" would be a verb and "2026" a number.
  const named = text
    .replace(/^(?:may|march)$/i, 'in $&')
    .replace(/^20\d\d$/, `$&@${zone}`)
    .replace(/^calendar /i, 'this ')
  const found = windowKind.read((await windowKind.pin?.(named, inZone)) ?? named, context)
  if (found.kind === 'calendar')
    return { from: found.from, to: found.to, kind: 'calendar', text: `in ${found.name}`, name: found.name }
  const months = toNumber(found.seconds) / (30 * 86_400)
  const isInMonths = Number.isInteger(months) && text.toLowerCase().includes('mo')
  const seconds = isInMonths ? ratio(daysInMonths(months) * 86_400) : found.seconds
  const to = context.asker.now.epochMilliseconds
  const from = to - Math.round(toNumber(seconds) * 1000)
  return { from, to, kind: 'rolling', text: `in the last ${aboutText(seconds)}` }
}

const UNITS = ['week', 'month', 'quarter', 'half', 'year'] as const

/** The week, month, quarter, half or year that holds an instant, or the one so many before it. */
export function calendarAround(at: Ms, unit: string, zone: string, back: number) {
  return readCalendar(`${calendarName(unit, localOf(at, zone).toPlainDate(), back)}@${zone}`)
}

/** Returns the unit if the period is a whole week, month, quarter, half or year in this zone, and otherwise undefined. */
export const calendarUnit = ({ from, to }: Period, zone: string): (typeof UNITS)[number] | undefined =>
  UNITS.find((unit) => {
    const whole = calendarAround(from, unit, zone, 0)
    return whole?.from === from && whole.to === to
  })

/**
 * Returns the period to compare with, such as the previous month or day, or an equally long stretch before a rolling
 * period. Throws a Refusal for "all".
 */
export function periodBefore(period: Period, zone: string): Period {
  if (period.from === 0)
    throw new Refusal(
      'bad-window',
      'Which period should I compare with the one before?',
      '/slo incidents this month compare=yes',
      ['this month', 'this quarter', '30d'],
      'period',
    )
  const unit = calendarUnit(period, zone)
  const whole = unit && calendarAround(period.from, unit, zone, 1)
  if (whole) return { from: whole.from, to: whole.to, kind: 'calendar', text: `in ${whole.name}`, name: whole.name }
  if (period.kind === 'rolling') {
    const from = 2 * period.from - period.to
    const text = `from ${dateText(from, zone)} to ${dateText(period.from, zone)}`
    // It's marked as a calendar period so that it leaves out its last instant, which belongs to the later period.
    return { from, to: period.from, kind: 'calendar', text }
  }
  const dayBefore = (at: Ms): Ms => localOf(at, zone).subtract({ days: 1 }).epochMilliseconds
  return { from: dayBefore(period.from), to: dayBefore(period.to), kind: 'calendar', text: 'a day earlier' }
}

/** Names a period and adds "so far" if it hasn't ended, as in "in December 2026 so far". */
export const soFarText = ({ text, to }: Period, now: Ms): string => (to > now ? `${text} so far` : text)
