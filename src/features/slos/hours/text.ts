// Words an SLO's service hours, maintenance windows and holidays.

import { compact } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { countedLength, type Schedule, type Scheduled, type Week } from '../../../values/hours/counted.ts'
import type { Period } from '../../../values/periods/period.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { dayAt, weekAt } from './schedule.ts'

const MOST_NAMED = 4

export function holidaysText(holidays: readonly string[]): string {
  if (holidays.length > MOST_NAMED) return plural(holidays.length, 'holiday')
  const days = listText(holidays.map((day) => dateText(Date.parse(day), 'UTC')))
  return `the ${holidays.length > 1 ? 'holidays' : 'holiday'} on ${days}`
}

export const weekText = ({ hours = 'all hours', maintenance }: Omit<Week, 'since'>): string =>
  maintenance ? `${hours} except ${maintenance}` : hours

/** Such as "Mon-Fri 08:00-18:00 except Wed 12:00-13:00 (Berlin time), without the holiday on 6 May". `to` may be Infinity. */
export function scheduleText(schedule: Schedule, from: Ms, to: Ms): string {
  const { zone, weeks, holidays } = partsIn(schedule, from, to)
  const dated = weeks.map((week, at) => (at > 0 ? `from ${dateText(week.since, zone)} ` : '') + weekText(week))
  const without = holidays.length > 0 ? `, without ${holidaysText(holidays)}` : ''
  return `${dated.join(', and ')} (${zoneLabel(zone)})${without}`
}

/** Follows a period's name, as in "in May 2027, in service hours". Empty if all of the period counts. */
export function limitText(period: Period): string {
  const limit = limitIn(period)
  return limit ? `, ${limit}` : ''
}

export const hoursText = (length: Ms): string => plural(Number((length / HOUR_MS).toFixed(2)), 'hour')

/** Such as "portal counts 210 hours in May 2027: Mon-Fri 08:00-18:00 (Berlin time)." Empty if all of the period counts. */
export function countedTimeText(name: string, period: Period): string {
  const { from, to, schedule } = period
  if (!schedule || !limitIn(period)) return ''
  return `${name} counts ${hoursText(countedLength(period))} ${period.text}: ${scheduleText(schedule, from, to)}.`
}

/** For the assumptions of a working. */
export const countedTimeAssumed = ({ from, to, schedule }: Period): string[] =>
  schedule ? [`only this time counts: ${scheduleText(schedule, from, to)}`] : []

/** The parts of a schedule that bear on a stretch of time. */
function partsIn(schedule: Schedule, from: Ms, to: Ms): Schedule {
  const first = dayAt(from, schedule)
  const last = to === Infinity ? '9999' : dayAt(Math.max(from, to - 1), schedule)
  return {
    zone: schedule.zone,
    weeks: [weekAt(schedule, from), ...schedule.weeks.filter(({ since }) => from < since && since < to)],
    holidays: schedule.holidays.filter((day) => first <= day && day <= last),
  }
}

/** Such as "in service hours" or "outside maintenance". Undefined if all of a stretch counts. */
function limitIn({ from, to, schedule }: Scheduled): string | undefined {
  if (!schedule) return undefined
  const { weeks, holidays } = partsIn(schedule, from, to)
  if (weeks.some(({ hours }) => hours)) return 'in service hours'
  const hasMaintenance = weeks.some(({ maintenance }) => maintenance)
  const outside = compact([hasMaintenance && 'maintenance', holidays.length > 0 && 'holidays'])
  return outside.length > 0 ? `outside ${listText(outside)}` : undefined
}

/** Says that something which can't go by an SLO's schedule doesn't, with a space before it. Empty if none has one. */
export function allHoursText(subject: string, slos: readonly SloRow[]): string {
  const names = slos.filter(({ schedule }) => schedule).map(({ name }) => name)
  return names.length > 0
    ? ` ${subject} every hour, without the service hours, maintenance and holidays of ${listText(names)}.`
    : ''
}
