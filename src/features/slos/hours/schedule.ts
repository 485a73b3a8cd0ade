// Stores and changes an SLO's schedule: the service hours, maintenance and holidays that decide which time counts.
//
// "/slo set portal 99.5 hours=Mon-Fri 8-18" is stored as { zone, weeks: [{ since: 0, hours: 'Mon-Fri 08:00-18:00' }], holidays: [] }.
// A change from some day on adds a week with that `since`.

import { Refusal } from '../../../lib/refusal.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Schedule, Week } from '../../../values/hours/counted.ts'
import { isoDayOf } from '../../../values/time.ts'

/** The same text gives the same object, whose counted time is then only worked out once. */
const parsed = cacheRecent((stored): Schedule => JSON.parse(stored), 64)

export const parseSchedule = (stored: string | null | undefined): Schedule | undefined =>
  stored ? parsed(stored) : undefined

const limitsTime = ({ weeks, holidays }: Schedule): boolean =>
  holidays.length > 0 || weeks.some(({ hours, maintenance }) => hours ?? maintenance)

/** Null if all time counts. */
export const storedSchedule = (schedule: Schedule): string | null =>
  limitsTime(schedule) ? JSON.stringify(schedule) : null

export const allTimeIn = (zone: string): Schedule => ({ zone, weeks: [{ since: 0 }], holidays: [] })

export const weekAt = ({ weeks }: Schedule, at: Ms): Week =>
  weeks.findLast(({ since }) => since <= at) ?? { since: 0 }

export const dayAt = (at: Ms, { zone }: Schedule): string => isoDayOf(at, zone)

/** New lists. An empty one removes that part, and a missing one keeps it. */
interface ScheduleChange {
  readonly hours?: string | undefined
  readonly maintenance?: string | undefined
  readonly holidays?: readonly string[] | undefined
}

const MOST_WEEKS = 50
const MOST_KEPT_HOLIDAYS = 500

/** Builds a schedule without the weeks that only repeat the one before. Throws a Refusal if it has too many weeks or holidays. */
function tidied(zone: string, all: readonly Week[], holidays: readonly string[]): Schedule {
  const isChange = ({ hours, maintenance }: Week, at: number): boolean =>
    at === 0 || hours !== all[at - 1]?.hours || maintenance !== all[at - 1]?.maintenance
  const weeks = all.filter(isChange).map(({ since, hours, maintenance }) => ({ since, hours, maintenance }))
  if (weeks.length > MOST_WEEKS)
    throw new Refusal('over-limit', `I can keep ${MOST_WEEKS} dated changes of hours. Set them once without a date.`)
  if (holidays.length > MOST_KEPT_HOLIDAYS)
    throw new Refusal('over-limit', `I can keep ${MOST_KEPT_HOLIDAYS} holidays. Clear them with holidays=none first.`)
  return { zone, weeks, holidays }
}

/** Replaces the hours or the maintenance that is in force at `now`, and all before it. A change that is to begin later stays. */
function withList(schedule: Schedule, part: 'hours' | 'maintenance', list: string | undefined, now: Ms): Schedule {
  if (list === undefined) return schedule
  const current = weekAt(schedule, now)[part]
  const next = schedule.weeks.find((week) => week.since > now && week[part] !== current)?.since ?? Infinity
  const weeks = schedule.weeks.map((week) => (week.since < next ? { ...week, [part]: list || undefined } : week))
  return { ...schedule, weeks }
}

/** Applies new hours, maintenance and holidays. A new list of holidays keeps the past ones, and an empty one keeps none. */
export function changedSchedule(schedule: Schedule, change: ScheduleChange, now: Ms): Schedule {
  const { hours, maintenance, holidays: given } = change
  const { weeks } = withList(withList(schedule, 'hours', hours, now), 'maintenance', maintenance, now)
  const today = dayAt(now, schedule)
  const past = given?.length ? schedule.holidays.filter((day) => day < today) : []
  return tidied(schedule.zone, weeks, given ? [...new Set([...past, ...given])].sort() : schedule.holidays)
}

/** One schedule until an instant, and the other from then on. A holiday goes by its day. */
export function spliced(before: Schedule, after: Schedule, at: Ms): Schedule {
  const day = dayAt(at, after)
  return tidied(
    after.zone,
    [
      ...before.weeks.filter(({ since }) => since < at),
      { ...weekAt(after, at), since: at },
      ...after.weeks.filter(({ since }) => since > at),
    ],
    [...before.holidays.filter((each) => each < day), ...after.holidays.filter((each) => each >= day)],
  )
}
