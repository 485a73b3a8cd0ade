// A channel's daily question. This file loads and saves its schedule, and the others here have the subcommands that change it.
//
// "/quiz daily 09:00 weekdays" on a Friday evening saves those settings, and lists Monday to Wednesday as the next dates.
// `nextAt` of the stored schedule, which makes it due, is worked out here. It never falls on a date that has had its post.

import { nextOccurrence, type Occurrence, type Recurrence, recurrenceOf } from '../../../core/schedule/recurrence.ts'
import type { InPlace, Ms } from '../../../store/schema.ts'
import type { ScheduleRow } from '../../../store/schema-quiz.ts'
import { isDaily, revealTime } from '../posting/due.ts'
import type { QuizStore } from '../store.ts'

/** `from` is set while the pause is still ahead, `until` if it ends by itself, and `reason` if nobody asked for it. */
interface Pause {
  readonly from?: Temporal.Instant | undefined
  readonly until?: Temporal.Instant | undefined
  readonly reason?: string | undefined
}

export interface ScheduleSettings extends Recurrence {
  /** Empty means all topics. */
  readonly topics: readonly string[]
  readonly level: ScheduleRow['level']
  /** When a question closes on its own day, later than `time`. Without it, it's open until the next one. */
  readonly revealTime?: string | undefined
  readonly pause: Pause | undefined
  /** Empty once that person had their data deleted. */
  readonly setBy: string
}

export interface DailySchedule extends ScheduleSettings {
  /** The next posts; fewer or none before a pause without an end. */
  readonly next: readonly Occurrence[]
}

const LISTED_DATES = 3
const MAX_DATES = 100
/** The stored reason of a pause or a skip that somebody asked for. */
const ASKED = 'asked'

export async function getSchedule(
  store: QuizStore,
  place: InPlace,
  now: Temporal.Instant,
): Promise<DailySchedule | undefined> {
  const row = await store.schedules.get(place.workspace, place.place)
  const recurrence = row && recurrenceOf(row)
  if (!recurrence) return undefined
  const settings = {
    ...recurrence,
    topics: topicsOf(row),
    level: row.level,
    revealTime: row.revealTime ?? undefined,
    setBy: row.setBy,
    pause: pauseOf(row, now.epochMilliseconds),
  }
  return { ...settings, next: await nextDates(store, place, settings, now) }
}

/** The pause that is on or ahead. Undefined if there's none, or if it's over. */
function pauseOf({ pausedReason, pausedFrom, pausedUntil }: ScheduleRow, now: Ms): Pause | undefined {
  if (pausedReason === null || (pausedUntil !== null && pausedUntil <= now)) return undefined
  const ifAhead = (at: Ms | null) =>
    at !== null && at > now ? Temporal.Instant.fromEpochMilliseconds(at) : undefined
  const reason = pausedReason === ASKED ? undefined : pausedReason
  return { from: ifAhead(pausedFrom), until: ifAhead(pausedUntil), reason }
}

/** Creates or replaces the schedule, and works out when it's next due. */
export async function saveSchedule(
  store: QuizStore,
  { workspace, place }: InPlace,
  input: ScheduleSettings,
  now: Temporal.Instant,
): Promise<DailySchedule> {
  const { time, zone, days, topics, level, pause, setBy } = input
  const next = await nextDates(store, { workspace, place }, input, now)
  const old = await store.schedules.get(workspace, place)
  const row: ScheduleRow = {
    workspace,
    place,
    setBy,
    time,
    zone,
    days: days.join(','),
    topics: topics.join(','),
    level,
    revealTime: input.revealTime ?? null,
    pausedReason: pause ? (pause.reason ?? ASKED) : null,
    pausedFrom: pause?.from?.epochMilliseconds ?? null,
    pausedUntil: pause?.until?.epochMilliseconds ?? null,
    failures: 0,
    nextAt: next[0]?.at.epochMilliseconds ?? null,
    createdAt: now.epochMilliseconds,
    updatedAt: now.epochMilliseconds,
  }
  await store.schedules.put(row)
  if (old && old.revealTime !== row.revealTime) await moveClosing(store, row)
  return { ...input, next }
}

/** Gives the open question a schedule's new closing time too, unless that would close it at once. */
async function moveClosing({ posts }: QuizStore, schedule: ScheduleRow): Promise<void> {
  const { workspace, place, updatedAt: now } = schedule
  for (const post of (await posts.ofPlace(workspace, place, { state: 'posted' })).filter(isDaily)) {
    const revealAt = revealTime(post, schedule)
    if (revealAt > now) await posts.updateIf(workspace, post.id, { state: 'posted' }, { revealAt })
  }
}

/** The next post, or that of `day`. Undefined if there's none to come. */
export async function findPost(
  store: QuizStore,
  place: InPlace,
  schedule: DailySchedule,
  day: Temporal.PlainDate | undefined,
): Promise<Occurrence | undefined> {
  const [first] = schedule.next
  if (!day || !first) return first
  const [post] = await nextDates(
    store,
    place,
    schedule,
    justBefore(day.toZonedDateTime(schedule.zone).toInstant()),
    1,
  )
  return post && post.date >= first.date && day.equals(post.date) ? post : undefined
}

/** Marks the date of a post as done, however the schedule changes later. */
export async function skipPost(
  store: QuizStore,
  { workspace, place }: InPlace,
  schedule: DailySchedule,
  { date, at }: Occurrence,
  now: Temporal.Instant,
): Promise<DailySchedule> {
  await store.posts.claim({
    workspace,
    place,
    key: date,
    dueAt: at.epochMilliseconds,
    state: 'skipped',
    reason: ASKED,
    claimedBy: '',
    claimedAt: now.epochMilliseconds,
  })
  const next = await nextDates(store, { workspace, place }, schedule, now)
  const nextAt = next[0]?.at.epochMilliseconds ?? null
  await store.schedules.update(workspace, place, { nextAt }, now.epochMilliseconds)
  return { ...schedule, next }
}

/** Frees a date that somebody has skipped, unless its time has passed. Save the schedule afterwards, so that it's due then. */
export async function unskipPost(
  { posts }: QuizStore,
  { workspace, place }: InPlace,
  date: string,
  now: Temporal.Instant,
): Promise<boolean> {
  const ahead = await posts.ofPlace(workspace, place, { state: 'skipped', since: now.epochMilliseconds })
  const post = ahead.find(({ key, reason }) => key === date && reason === ASKED)
  return post !== undefined && posts.removeSkipped(workspace, post.id)
}

/** The topics of a stored schedule; empty means all. */
export const topicsOf = ({ topics }: Pick<ScheduleRow, 'topics'>): readonly string[] =>
  topics.split(/[\s,;]+/).filter((topic) => topic !== '')

/** The next dates after an instant that have had no post and lie in no pause. */
export async function nextDates(
  { posts }: QuizStore,
  { workspace, place }: InPlace,
  schedule: ScheduleSettings,
  after: Temporal.Instant,
  count = LISTED_DATES,
): Promise<readonly Occurrence[]> {
  const { pause } = schedule
  const dates: Occurrence[] = []
  let next = nextOccurrence(schedule, after)
  for (let tried = 0; dates.length < count && tried < MAX_DATES; tried++) {
    const hasPauseBegun = pause && Temporal.Instant.compare(next.at, pause.from ?? next.at) >= 0
    if (hasPauseBegun) {
      if (!pause.until) break
      if (Temporal.Instant.compare(next.at, pause.until) < 0) next = nextOccurrence(schedule, justBefore(pause.until))
    }
    if (!(await posts.exists(workspace, place, next.date))) dates.push(next)
    next = nextOccurrence(schedule, next.at)
  }
  return dates
}

const justBefore = (instant: Temporal.Instant): Temporal.Instant => instant.subtract({ milliseconds: 1 })
