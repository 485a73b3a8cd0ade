// What to do with a schedule that is due: which post to claim, which to skip, and when the schedule is due next.
//
// `planDue` is pure and never throws: it runs inside the transaction that takes the due schedules, where a single bad schedule would
// block all others for ever.

import { instantOn, nextAfter, type Recurrence, recurrenceOf } from '../../../core/schedule/recurrence.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Post, ScheduleRow } from '../../../store/schema-quiz.ts'
import { DAY_MS, dateOf, HOUR_MS } from '../../../values/time.ts'
import type { SchedulePlan } from '../queries/schedules.ts'

/** If the bot was down, a post may be this late; after that it is skipped. */
const MAX_LATE = 2 * HOUR_MS
/** Missed days are recorded as far back as this, since one statement takes only so many rows. */
const MAX_BACK = 14 * DAY_MS
/** If the rules of a zone changed since `nextAt` was worked out, the post may have moved by this much. */
const MAX_ZONE_SHIFT = 3 * HOUR_MS

/**
 * Plans a due schedule at `now`. The latest occurrence whose time has come is claimed for `replica`, or skipped if it is more than two
 * hours late; earlier ones are skipped. During a pause nothing is posted, and nothing from the pause is posted after it.
 */
export function planDue(schedule: ScheduleRow, now: Ms, replica: string): SchedulePlan {
  try {
    const recurrence = recurrenceOf(schedule)
    return recurrence ? planPosts(schedule, recurrence, now, replica) : pauseUnreadable(`days "${schedule.days}"`)
  } catch (error) {
    return pauseUnreadable((error as Error).message)
  }
}

const pauseUnreadable = (what: string): SchedulePlan => ({
  nextAt: null,
  pausedReason: `The schedule can't be read: ${what}`,
  posts: [],
})

function planPosts(schedule: ScheduleRow, recurrence: Recurrence, now: Ms, replica: string): SchedulePlan {
  const { nextAt, pausedReason, pausedUntil } = schedule
  if (isPaused(schedule, now))
    return { nextAt: pausedUntil === null ? null : nextAfter(recurrence, pausedUntil - 1).at, posts: [] }
  const pauseEndedAt = pausedReason !== null && pausedUntil !== null && pausedUntil <= now ? pausedUntil : undefined

  const posts: SchedulePlan['posts'][number][] = []
  const earliest = Math.max((nextAt ?? now) - MAX_ZONE_SHIFT, now - MAX_BACK, pauseEndedAt ?? 0)
  let current = nextAfter(recurrence, earliest - 1)
  while (current.at <= now) {
    const next = nextAfter(recurrence, current.at)
    const isLatest = next.at > now
    const post = { key: current.date, dueAt: current.at, claimedBy: replica, claimedAt: now }
    posts.push(
      isLatest && !isLate(current.at, now)
        ? { ...post, state: 'claimed' }
        : { ...post, state: 'skipped', reason: 'missed' },
    )
    current = next
  }
  return { nextAt: current.at, posts, ...(pauseEndedAt !== undefined && { pausedReason: null, pausedUntil: null }) }
}

export const isPaused = ({ pausedReason, pausedFrom, pausedUntil }: ScheduleRow, at: Ms): boolean =>
  pausedReason !== null && (pausedFrom ?? at) <= at && (pausedUntil === null || at < pausedUntil)

/** Whether a post is over two hours late, and so mustn't go out any more. */
export const isLate = (dueAt: Ms, now: Ms): boolean => now > dueAt + MAX_LATE

/** The key of a daily post is its local date; posts that somebody asked for have other keys. */
export const isDaily = ({ key }: Pick<Post, 'key'>): boolean => /^\d{4}-\d\d-\d\d$/.test(key)

export const mondayOf = ({ key }: Pick<Post, 'key'>): Temporal.PlainDate => {
  const date = Temporal.PlainDate.from(key)
  return date.subtract({ days: date.dayOfWeek - 1 })
}

/** When a post closes: at the schedule's closing time, or else after a day, but not before the next daily one. Never throws. */
export function revealTime(post: Pick<Post, 'key' | 'dueAt'>, schedule: ScheduleRow | undefined): Ms {
  const afterADay = post.dueAt + DAY_MS
  if (!schedule || !isDaily(post)) return afterADay
  try {
    const { revealTime: plainTime, zone: timeZone } = schedule
    const closing = plainTime && Temporal.PlainDate.from(post.key).toZonedDateTime({ timeZone, plainTime })
    if (closing && closing.epochMilliseconds > post.dueAt) return closing.epochMilliseconds
    const recurrence = recurrenceOf(schedule)
    return recurrence ? Math.max(afterADay, nextAfter(recurrence, post.dueAt).at) : afterADay
  } catch {
    return afterADay
  }
}

/** Why a post that was never sent must not be sent; undefined if it may. `others` are the posts of the place. */
export function reasonToSkip(
  post: Post,
  schedule: ScheduleRow | undefined,
  others: readonly Post[],
  now: Ms,
): 'schedule-gone' | 'late' | 'same-day' | undefined {
  if (!isDaily(post)) return undefined
  if (!schedule) return 'schedule-gone'
  if (isLate(post.dueAt, now)) return 'late'
  return findSameDayPost(post, schedule, others) === 'posted' ? 'same-day' : undefined
}

/** Whether another daily post went out, or may have, on this one's local date. A change of zone can give one morning two dates. */
export function findSameDayPost(
  post: Post,
  schedule: ScheduleRow,
  others: readonly Post[],
): 'posted' | 'maybe-posted' | undefined {
  const recurrence = recurrenceOf(schedule)
  const clashing = others.filter((other) => {
    const wasSent = other.state !== 'skipped' && (other.sendingAt !== null || other.postedAt !== null)
    if (other.id === post.id || !isDaily(other) || !wasSent) return false
    if (dateOf(other.dueAt, schedule.zone).toString() !== post.key) return false
    // One that the schedule itself gives for another date is no clash: it was only late, or moved by a gap in the clock.
    return !recurrence || instantOn(recurrence, other.key)?.epochMilliseconds !== other.dueAt
  })
  if (clashing.length === 0) return undefined
  return clashing.some(({ state }) => state !== 'claimed' && state !== 'due') ? 'posted' : 'maybe-posted'
}
