// The options of /slo set for service hours, maintenance and holidays, and the schedule that they store.

import type { Raw } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { clockOf, zoneBeside } from '../../../values/asker-zone.ts'
import { todayOf } from '../../../values/day.ts'
import { countedLength, type Schedule, type Week } from '../../../values/hours/counted.ts'
import { HOURS_EXAMPLE, readNewSpans, spansText } from '../../../values/hours/spans.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { isCalendar } from '../objective.ts'
import { HOLIDAYS_EXAMPLE } from './holiday-list.ts'
import { readHolidays } from './holidays.ts'
import { allTimeIn, changedSchedule, parseSchedule, spliced, storedSchedule } from './schedule.ts'
import { holidaysText } from './text.ts'

export const NONE = 'none'
const isNone = (text: string): boolean => text.toLowerCase() === NONE

/** The kind of value for weekly times such as "Mon-Fri 8-18". It reads them as they're stored, and "none" as an empty text. */
const weeklySpans = (part: 'hours' | 'maintenance'): ValueKind<string> => ({
  name: 'times',
  expects: 'days and times such as Mon-Fri 08:00-18:00, or none',
  example: HOURS_EXAMPLE,
  takesWords: true,
  read: (text) => (isNone(text) ? '' : spansText(readNewSpans(text, part))),
})

const holidayList: ValueKind<readonly string[]> = {
  name: 'dates',
  expects: 'dates such as 2027-05-06, 2027-05-17, or none',
  example: HOLIDAYS_EXAMPLE,
  takesWords: true,
  // Pinning has put the dates into figures, so the zone no longer matters.
  read: (text, { asker }) => (isNone(text) ? [] : readHolidays(text, todayOf({ ...asker, zone: 'UTC' }))),
  pin: async (text, context) =>
    isNone(text) ? text : readHolidays(text, todayOf(await clockOf(context))).join(', '),
}

export const SCHEDULE_OPTIONS = {
  hours: optional(weeklySpans('hours'), 'Only these count: Mon-Fri 8-18'),
  maintenance: optional(weeklySpans('maintenance'), 'Every week: Sun 2-4, or none'),
  holidays: optional(holidayList, 'Their dates'),
  zone: optional({ ...zoneBeside, example: HOURS_EXAMPLE }, 'Its time zone'),
}

type ScheduleArgs = Args<typeof SCHEDULE_OPTIONS>

export const setsSchedule = ({ hours, maintenance, holidays }: Raw): boolean =>
  Boolean(hours || maintenance || holidays)

/** Whether an SLO's zone matters, so that a colleague in another zone mustn't move it by an edit. */
export const keepsZone = ({ window, schedule }: Pick<SloRow, 'window' | 'schedule'>): boolean =>
  isCalendar(window) || Boolean(schedule)

export const scheduleOf = (slo: SloRow | undefined, zone: string): Schedule => ({
  ...(parseSchedule(slo?.schedule) ?? allTimeIn(zone)),
  zone,
})

/** The zone that is given, or else the SLO's, or else the asker's. Throws a Refusal that asks if it's needed and nobody has given one. */
function zoneOfHours(
  { zone, hours, maintenance, holidays }: ScheduleArgs,
  slo: SloRow | undefined,
  clock: Clock,
): string {
  // A calendar window is in UTC if whoever saved it had no zone.
  const isKnown = slo && keepsZone(slo) && (slo.schedule || slo.zone !== 'UTC' || !clock.isAssumed)
  const known = zone ?? (isKnown ? slo.zone : undefined)
  const needsZone = hours || maintenance || holidays?.length
  if (known || !clock.isAssumed || !needsZone) return known ?? clock.zone
  const likely = ['UTC', 'Europe/Berlin', 'America/New_York']
  throw new Refusal('missing', 'Which time zone is that in?', `${HOURS_EXAMPLE} zone=Europe/Berlin`, likely, 'zone')
}

function checkSomeTimeCounts(schedule: Schedule): void {
  const week = { from: 0, to: 7 * DAY_MS }
  const hasNoTime = (times: Week): boolean =>
    countedLength({ ...week, schedule: { ...allTimeIn('UTC'), weeks: [{ ...times, since: 0 }] } }) === 0
  const message = "That maintenance would cover all the hours, and leave no budget. I've changed nothing."
  if (schedule.weeks.some(hasNoTime)) throw new Refusal('bad-hours', message, HOURS_EXAMPLE)
}

/**
 * The columns that these options change. Throws a Refusal if they can't apply.
 * @param firstDay the change only applies from its midnight on. Without it, it applies to every period that isn't over.
 */
export function scheduleColumns(
  args: ScheduleArgs,
  slo: SloRow | undefined,
  clock: Clock,
  firstDay?: Temporal.PlainDate,
  window = slo?.window ?? '30d',
): Partial<Pick<SloRow, 'schedule' | 'zone'>> {
  const { hours, maintenance, holidays } = args
  if ([hours, maintenance, holidays, args.zone].every((each) => each === undefined)) return {}
  const zone = zoneOfHours(args, slo, clock)
  if (firstDay && slo && keepsZone(slo) && zone !== slo.zone)
    throw new Refusal('bad-when', "A new zone can't begin on a day of its own. Set it without from=.", HOURS_EXAMPLE)
  const before = scheduleOf(slo, zone)
  const since: Ms | undefined = firstDay?.toZonedDateTime(zone).epochMilliseconds
  const after = changedSchedule(before, args, since ?? clock.now.epochMilliseconds)
  const schedule = since === undefined ? after : spliced(before, after, since)
  checkSomeTimeCounts(schedule)
  const stored = storedSchedule(schedule)
  if (args.zone && !keepsZone({ window, schedule: stored }) && !slo?.schedule)
    throw new Refusal('bad-hours', 'A rolling window needs no time zone. Give it together with hours.', HOURS_EXAMPLE)
  return { zone, schedule: stored }
}

/** Such as "the hours Mon-Fri 08:00-18:00 and no holidays". Empty if the options set nothing. */
export function askedText({ hours, maintenance, holidays, zone }: ScheduleArgs): string {
  return listText(
    compact([
      hours !== undefined && (hours ? `the hours ${hours}` : 'no service hours'),
      maintenance !== undefined && (maintenance ? `maintenance ${maintenance}` : 'no maintenance window'),
      holidays && (holidays.length > 0 ? holidaysText(holidays) : 'no holidays'),
      zone && zoneLabel(zone),
    ]),
  )
}
