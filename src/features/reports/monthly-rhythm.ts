// When the monthly report is due, and how late it may be.

import type { PostTime, Rhythm } from '../../core/schedule/recurrence.ts'
import type { Ms, WeeklyRow } from '../../store/schema.ts'
import { DAY_MS, localOf } from '../../values/time.ts'

/** On the 1st of each month. */
export const MONTHLY: Rhythm = {
  next({ time, zone }, after) {
    const on = (date: Temporal.PlainDate): ReturnType<Rhythm['next']> => ({
      date: date.toString(),
      at: date.toZonedDateTime({ timeZone: zone, plainTime: time }).epochMilliseconds,
    })
    const first = localOf(after, zone).toPlainDate().with({ day: 1 })
    return on(first).at > after ? on(first) : on(first.add({ months: 1 }))
  },
  // A post on a month that has ended doesn't go stale overnight.
  maxLate: 7 * DAY_MS,
  // A schedule may move to another time zone, whose clock differs by up to 26 hours.
  maxAhead: 33 * DAY_MS,
  samePostWithin: 2 * DAY_MS,
}

/** When the next report is due. On the 1st, a change of the zone neither skips that day's report nor repeats it. */
export function nextReportAt(schedule: PostTime, before: WeeklyRow | undefined, now: Ms): Ms {
  const { next, samePostWithin } = MONTHLY
  const { at } = next(schedule, Math.min(now, (before?.nextAt ?? Number.POSITIVE_INFINITY) - samePostWithin))
  return before && Math.abs(at - before.sentAt) <= samePostWithin ? next(schedule, at).at : at
}
