// What an SLO promised at a time: its target, window, traffic and hours. A period that is over keeps those that it had.

import { decimal, div, type Ratio, ratio } from '../../lib/math/rational.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { calendarName, readCalendar } from '../../values/calendar.ts'
import { todayOf } from '../../values/day.ts'
import { countedLength } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import { DAY_MS } from '../../values/time.ts'
import { parseSchedule } from './hours/schedule.ts'

/** What an SLO promised at a time. */
interface Objective {
  readonly target: string
  readonly window: string
  readonly zone: string
  readonly traffic?: string | null | undefined
  readonly schedule?: string | null | undefined
  readonly since: Ms
}

/** A window or a traffic that is replaced within this time was a mistake, such as 30 days for a calendar month, and never applies. */
const SLIP_MS = 3_600_000

/** Every version of the SLO's objective, the oldest first and today's last. */
const objectiveHistory = cachePerObject((slo: SloRow): readonly Objective[] => {
  const all = [...(JSON.parse(slo.history) as Objective[]), slo]
  const isSlip = ({ window, since }: Objective, at: number): boolean =>
    window !== all[at - 1]?.window &&
    all.slice(at + 1).some((next) => next.window !== window && next.since - since < SLIP_MS)
  return all.filter((objective, at) => !isSlip(objective, at))
})

/** The objective that applied at a time. A window that ended before a change keeps the old objective. */
export function objectiveAt(slo: SloRow, at: Ms): Objective {
  const versions = objectiveHistory(slo)
  return versions.findLast(({ since }) => since < at) ?? versions[0] ?? slo
}

/** The objective for a period that ends at `end`. One that isn't over yet has today's objective. */
export const objectiveUntil = (slo: SloRow, end: Ms, now: Ms): Objective => (end < now ? objectiveAt(slo, end) : slo)

/**
 * Returns the events a second in a period, if the SLO counts events and isn't connected. A traffic figure that was
 * corrected right away never applies, and the first figure also applies to the time before it was given.
 */
export function periodTraffic(slo: SloRow, { from, to, kind }: Period, now: Ms): Ratio | undefined {
  if (!slo.traffic || slo.indicator) return undefined
  const withTraffic = to < now ? objectiveHistory(slo).filter(({ traffic }) => traffic) : []
  const lasting = withTraffic.filter(({ since }, at) => (withTraffic[at + 1]?.since ?? Infinity) - since >= SLIP_MS)
  const then = lasting.findLast(({ since }) => since < to) ?? lasting[0]
  return eventsPerSecond(then?.traffic ?? slo.traffic, kind === 'calendar' ? (to - from) / 1000 : undefined)
}

export const hasHadSchedule = ({ schedule, history }: SloRow): boolean =>
  Boolean(schedule) || history.includes('"schedule":"')

/**
 * The period with the schedule that applies to it. Every budget's period comes through here.
 *
 * A period that is over keeps the schedule that it ended with. A rolling one is only over once its end has left the window, so that a
 * change covers all the outages that still count. What was set in an SLO's first hour holds from its beginning.
 */
export function withSchedule(slo: SloRow, { schedule: _, ...period }: Period, now: Ms): Period {
  if (!hasHadSchedule(slo) || (slo.traffic && !slo.indicator)) return period
  const overAt = period.kind === 'rolling' ? 2 * period.to - period.from : period.to
  const objective = overAt < now ? objectiveUntil(slo, Math.max(overAt, savedAt(slo) + SLIP_MS), now) : slo
  const schedule = parseSchedule(objective.schedule)
  return schedule ? { ...period, schedule } : period
}

/** The seconds that a period's budget is a share of. */
export const countedSeconds = (period: Period): Ratio => ratio(countedLength(period), 1000)

export const isCalendar = (window: string): boolean => /^(?:week|month|quarter|year)$/.test(window)

/** The window as a period is typed: "30d", "this month". */
export const windowAsTyped = ({ window }: Pick<Objective, 'window'>): string =>
  isCalendar(window) ? `this ${window}` : window

/** Returns the days in a window such as "30d". A calendar window gets its usual length. */
export const windowDays = (window: string): number =>
  ({ week: 7, month: 30, quarter: 90, year: 365 })[window] ?? Number.parseInt(window, 10)

/** The window of an SLO at a moment. */
export function periodAt({ window, zone }: Pick<Objective, 'window' | 'zone'>, now: Temporal.Instant): Period {
  const calendar = isCalendar(window)
    ? readCalendar(`${calendarName(window, todayOf({ now, zone }))}@${zone}`)
    : undefined
  if (calendar) return { from: calendar.from, to: calendar.to, kind: 'calendar', text: `in ${calendar.name}` }
  const to = now.epochMilliseconds
  const days = windowDays(window)
  return { from: to - days * DAY_MS, to, kind: 'rolling', text: `over ${days} ${days === 1 ? 'day' : 'days'}` }
}

/** Converts a target in percent to a ratio, such as '99.9' to 0.999. */
export const targetAsRatio = (percent: string): Ratio => div(decimal(percent), ratio(100))

/** A rolling period includes its last instant, so that what is logged right now is in it. */
export const exclusiveEnd = ({ to, kind }: Period): Ms => (kind === 'rolling' ? to + 1 : to)

/** When the SLO was first saved. */
export const savedAt = (slo: SloRow): Ms => objectiveAt(slo, 0).since

const DAY = 86_400
/** The units of a traffic in seconds, the shortest first. */
export const TRAFFIC_UNITS = {
  second: 1,
  minute: 60,
  hour: 3600,
  day: DAY,
  week: 7 * DAY,
  month: 30 * DAY,
  year: 365 * DAY,
}

/** Events a second. "10M a month" is 10M in any calendar month, whatever its length. */
export function eventsPerSecond(stored: string, calendarSeconds?: number): Ratio {
  const [count = '0', , name] = stored.split(' ')
  const unit = TRAFFIC_UNITS[name as keyof typeof TRAFFIC_UNITS]
  const isThatPeriod =
    calendarSeconds !== undefined && unit >= TRAFFIC_UNITS.month && Math.abs(calendarSeconds - unit) <= 3 * DAY
  return div(decimal(count), ratio(isThatPeriod ? calendarSeconds : unit))
}
