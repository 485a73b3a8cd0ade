// Which time counts for an SLO: its service hours, less its maintenance windows and holidays. With the hours "Mon-Fri 08:00-18:00",
// an outage on a Saturday spends nothing. This file does the counting, and spans.ts reads and writes such hours.
//
// An instant counts by what the zone's clocks show then. So a window loses the hour that summer time skips, and has the repeated one twice.

import type { Ms } from '../../store/schema.ts'
import { DAYS } from '../day.ts'
import { DAY_MS, localOf, MINUTE_MS } from '../time.ts'
import type { TimeSpan } from '../types.ts'
import { readSpans } from './spans.ts'

export interface Schedule {
  /** Its times and days go by the clocks of this zone. */
  readonly zone: string
  /** The earliest first. The first is since 0, and each holds until the next. */
  readonly weeks: readonly Week[]
  /** Such as '2027-05-06', in order. */
  readonly holidays: readonly string[]
}

/** What each week looks like from a time on. Both lists are as `spansText` writes them. */
export interface Week {
  readonly since: Ms
  /** Without them, the whole week counts. */
  readonly hours?: string | undefined
  readonly maintenance?: string | undefined
}

/** A stretch of time, such as a period. Without a schedule, all of it counts. */
export interface Scheduled extends TimeSpan {
  readonly schedule?: Schedule | undefined
}

const WEEK_MS = 7 * DAY_MS
/** 1970 began on a Thursday. */
const FIRST_MONDAY = -3 * DAY_MS

/** Sorts spans, cuts them to `within`, and joins those that touch. */
function joined(spans: readonly TimeSpan[], within: TimeSpan): TimeSpan[] {
  const all: TimeSpan[] = []
  for (const span of spans.toSorted((a, b) => a.from - b.from)) {
    const from = Math.max(span.from, within.from)
    const to = Math.min(span.to, within.to)
    const last = all.at(-1)
    if (from >= to) continue
    if (last && from <= last.to) all[all.length - 1] = { from: last.from, to: Math.max(last.to, to) }
    else all.push({ from, to })
  }
  return all
}

/** The time of `within` that no span covers. */
function gapsBetween(spans: readonly TimeSpan[], within: TimeSpan): TimeSpan[] {
  const all = joined(spans, within)
  return [...all, undefined]
    .map((span, at) => ({ from: all[at - 1]?.to ?? within.from, to: span?.from ?? within.to }))
    .filter(({ from, to }) => from < to)
}

/** A stretch in which neither the clocks nor the weekly times change. `offset` is how far the clocks are ahead of UTC. */
interface Stretch extends TimeSpan {
  readonly offset: Ms
  readonly week: Week
}

function* stretchesIn({ zone, weeks }: Schedule, within: TimeSpan): Generator<Stretch> {
  let { from } = within
  while (from < within.to) {
    const local = Temporal.Instant.fromEpochMilliseconds(from).toZonedDateTimeISO(zone)
    const nth = weeks.findLastIndex(({ since }, at) => at === 0 || since <= from)
    const clocksChange = local.getTimeZoneTransition('next')?.epochMilliseconds ?? Infinity
    const to = Math.min(within.to, clocksChange, weeks[nth + 1]?.since ?? Infinity)
    yield { from, to, offset: local.offsetNanoseconds / 1e6, week: weeks[nth] as Week }
    from = to
  }
}

/** Each time that a weekly list comes round in a stretch. */
function occurrences(list: string | undefined, stretch: Stretch): TimeSpan[] {
  const inWeek = (list ? readSpans(list) : []).flatMap(({ days, from, to }) =>
    days.map((day) => ({ midnight: DAYS.indexOf(day) * DAY_MS, from: from * MINUTE_MS, to: to * MINUTE_MS })),
  )
  const all: TimeSpan[] = []
  const origin = FIRST_MONDAY - stretch.offset
  // Sunday's span may reach into the next week.
  const first = origin + Math.floor((stretch.from - DAY_MS - origin) / WEEK_MS) * WEEK_MS
  for (let monday = first; monday < stretch.to; monday += WEEK_MS)
    for (const { midnight, from, to } of inWeek)
      all.push({ from: monday + midnight + from, to: monday + midnight + to })
  return joined(all, stretch)
}

function uncountedIn(stretch: Stretch, holidays: Schedule['holidays']): TimeSpan[] {
  const { hours, maintenance } = stretch.week
  const closed = hours ? gapsBetween(occurrences(hours, stretch), stretch) : []
  const days = holidays.map((day) => Date.parse(day) - stretch.offset).map((from) => ({ from, to: from + DAY_MS }))
  return joined([...closed, ...occurrences(maintenance, stretch), ...days], stretch)
}

/** The counted time of a period, in order. */
export function countedSpans({ from, to, schedule }: Scheduled): TimeSpan[] {
  const within = { from, to }
  if (!schedule) return from < to ? [within] : []
  const uncounted = [...stretchesIn(schedule, within)].flatMap((stretch) => uncountedIn(stretch, schedule.holidays))
  return gapsBetween(uncounted, within)
}

/** Counted spans are worked out for this long at a time, and kept. */
const BLOCK_MS = 13 * WEEK_MS
const MOST_BLOCKS = 16

/** A block's counted spans, each with the counted time before it. */
type Block = readonly (TimeSpan & { readonly before: Ms })[]

const blocks = new WeakMap<Schedule, Map<number, Block>>()

function blockOf(schedule: Schedule, nth: number): Block {
  const known = blocks.get(schedule) ?? new Map<number, Block>()
  const kept = known.get(nth)
  if (kept) return kept
  let total = 0
  const block = countedSpans({ from: nth * BLOCK_MS, to: (nth + 1) * BLOCK_MS, schedule }).map(({ from, to }) => {
    total += to - from
    return { from, to, before: total - (to - from) }
  })
  if (known.size >= MOST_BLOCKS) known.clear()
  blocks.set(schedule, known.set(nth, block))
  return block
}

/** The last span that begins before an instant. A budget asks this for each incident, so it's a binary search. */
function spanBefore(block: Block, at: Ms): Block[number] | undefined {
  let low = 0
  let high = block.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((block[middle] as TimeSpan).from < at) low = middle + 1
    else high = middle
  }
  return low > 0 ? block[low - 1] : undefined
}

const countedUntil = (at: Ms, span: Block[number] | undefined): Ms =>
  span ? span.before + Math.min(at, span.to) - span.from : 0

/** How much of the time from `from` to `to` counts. 0 if `to` comes first. */
export function countedBetween(from: Ms, to: Ms, schedule: Schedule | undefined): Ms {
  if (!schedule || to <= from) return Math.max(0, to - from)
  let total = 0
  for (let nth = Math.floor(from / BLOCK_MS); nth * BLOCK_MS < to; nth++) {
    const block = blockOf(schedule, nth)
    const last = spanBefore(block, to)
    const first = last && last.from < from ? last : spanBefore(block, from)
    total += countedUntil(to, last) - countedUntil(from, first)
  }
  return total
}

/**
 * Whether a length without a time of day surely lies outside counted time. `at` stands for its day, and is noon for whoever reported it,
 * so neither that day nor the one in the schedule's zone may count.
 */
export function isOnDayOff(at: Ms, length: Ms, schedule: Schedule | undefined): boolean {
  if (!schedule || countedBetween(at - DAY_MS / 2, at - DAY_MS / 2 + Math.max(DAY_MS, length), schedule) > 0)
    return false
  const day = localOf(at, schedule.zone).startOfDay()
  return countedBetween(day.epochMilliseconds, day.add({ days: 1 }).epochMilliseconds, schedule) === 0
}

/** The length of a period, as its budget takes it. */
export const countedLength = ({ from, to, schedule }: Scheduled): Ms => countedBetween(from, to, schedule)

/** When this much of a period's counted time has passed. The period's end if it has less. */
export function whenCounted(length: Ms, period: Scheduled): Ms {
  let left = length
  for (const { from, to } of countedSpans(period)) {
    if (left <= to - from) return from + left
    left -= to - from
  }
  return period.to
}

/** The parts of a period that lie in maintenance windows, in order. */
export function maintenanceIn(period: Scheduled): TimeSpan[] {
  const stretches = period.schedule ? [...stretchesIn(period.schedule, period)] : []
  return joined(
    stretches.flatMap((each) => occurrences(each.week.maintenance, each)),
    period,
  )
}

/** Whether a stretch of time lies wholly in one maintenance window. One without a length goes by its start. */
export function isInMaintenance({ from, to, schedule }: Scheduled): boolean {
  const whole = { from, to: Math.max(to, from + 1), schedule }
  const [window] = maintenanceIn(whole)
  return window?.from === from && window.to === whole.to
}
