// Adds up outages, leaves out planned work, and says what was counted. Outages with clock times are clipped to the window, and overlaps count once.

import type { Call } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Button, compact } from '../../../core/reply.ts'
import { countText, durationText, numberText, plural, shareText, spanText } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { zoneName } from '../../../lib/format/time-names.ts'
import { add, compare, mul, ONE, type Ratio, ratio, sign, sub, sum, toNumber } from '../../../lib/math/rational.ts'
import { dateText } from '../../../values/day.ts'
import type { ParsedOutage } from '../../../values/outages.ts'
import { isoDayOf, localOf } from '../../../values/time.ts'
import type { Window } from '../../../values/window.ts'
import { budgetOf } from '../math/error-budget.ts'
import { mergeOutages, type Piece, type TimeRange } from '../math/outages.ts'

export interface OutageTotal {
  /** Seconds, weighted by impact. */
  readonly down: Ratio
  /** As they count, those on a clock first. */
  readonly counted: readonly (Pick<ParsedOutage, 'seconds' | 'impact'> & Partial<TimeRange>)[]
  readonly pieces: readonly Piece[]
  readonly overlapped: boolean
  readonly clipped: boolean
  /** What was assumed of them, each a clause. */
  readonly notes: readonly string[]
}

/** When a window ends, in epoch milliseconds. A rolling window without an end of its own ends now, rounded down to the second. */
export const endOf = (window: Window, now: Temporal.Instant): number =>
  window.kind === 'calendar' ? window.to : (window.ends ?? Math.floor(now.epochMilliseconds / 1000) * 1000)

export const isPartial = ({ impact }: Pick<ParsedOutage, 'impact'>): boolean => compare(impact, ONE) < 0
export const hasClockTime = ({ from }: ParsedOutage): boolean => from !== undefined

/** The outages whose times are known, as ranges that can be merged. */
const onClock = (list: readonly ParsedOutage[]): (TimeRange & { readonly impact: Ratio })[] =>
  list.flatMap(({ from, to, impact }) =>
    from === undefined || to === undefined ? [] : [{ from: BigInt(from), to: BigInt(to), impact }],
  )

/**
 * Adds up the outages that lie in a window, each weighted by its impact. Clock times have become instants by now, and are merged and
 * clipped. An outage that is only a length counts in full, unless its day is outside the window.
 */
export function totalDowntime(list: readonly ParsedOutage[], window: Window, now: Temporal.Instant): OutageTotal {
  const clocked = onClock(list)
  const to = endOf(window, now)
  const span = window.kind === 'calendar' ? window : { from: to - toNumber(window.seconds) * 1000, to }
  const range = { from: BigInt(Math.round(span.from)), to: BigInt(Math.round(span.to)) }
  // What lies in the future of a rolling window has been planned, so it isn't clipped.
  const clips = window.kind === 'calendar' || clocked.every(({ to }) => to <= range.to)
  const merged = mergeOutages(clocked, clips ? range : undefined)
  const zone = window.kind === 'calendar' ? window.zone : 'UTC'
  const dayAt = (at: number): string => isoDayOf(at, zone)
  const withoutTimes = list.filter(({ from }) => from === undefined)
  // A rolling window doesn't know the zone of the day, so it keeps one that seems to be tomorrow.
  const isInWindow = (day: string): boolean =>
    day >= dayAt(span.from) && (window.kind === 'rolling' || day <= dayAt(span.to - 1))
  const untimed = withoutTimes.filter(({ day }) => !day || isInWindow(day))
  const clipped = merged.clipped || untimed.length < withoutTimes.length
  const isMixed = untimed.length > 0 && untimed.length < list.length
  return {
    down: add(merged.weightedSeconds, sum(untimed.map(({ seconds, impact }) => mul(seconds, impact)))),
    counted: [...merged.pieces, ...untimed.map(({ seconds, impact }) => ({ seconds, impact }))],
    pieces: merged.pieces,
    overlapped: merged.overlapped,
    clipped,
    notes: compact([
      list.some(isPartial) ? 'a partial outage counts by its share of users or requests' : 'everyone was affected',
      merged.overlapped && 'overlapping outages count once, at the larger impact',
      clipped && "time outside the window doesn't count",
      isMixed && "outages without a start time don't overlap the others",
    ]),
  }
}

/** The calendar month in which an outage began, written as a window: "2026-11@Europe/Berlin". */
export const monthOf = ({ from = 0 }: ParsedOutage, zone: string): string =>
  `${localOf(from, zone).toPlainDate().toPlainYearMonth().toString()}@${zone}`

/** Says "3 May 2025 isn't in the last 30 days." if all outages have clock times and none lies in the window. Otherwise undefined. */
export function allOutside(
  list: readonly ParsedOutage[],
  window: Window,
  { pieces }: OutageTotal,
  zone = 'UTC',
): string | undefined {
  const [first] = list
  const isClocked = list.every(({ from, seconds }) => from !== undefined && seconds.n > 0n)
  if (pieces.length > 0 || !first || !isClocked) return undefined
  const day = localOf(first.from ?? 0, zone).toPlainDate()
  const period = window.kind === 'calendar' ? window.name : `the last ${spanText(window.seconds)}`
  return `${day.toLocaleString('en-GB', { day: 'numeric', month: 'long', year: 'numeric' })} isn't in ${period}.`
}

/** So many different outages are named one by one. */
const MOST_NAMED = 6

/** Formats a range of epoch milliseconds in a zone: "20 Nov 14:02–14:49", or "20 Nov 23:30 to 21 Nov 00:15". */
function clockText(from: number, to: number, zone: string): string {
  const begins = localOf(from, zone)
  const ends = localOf(to, zone)
  // If the clocks changed in between, the offsets explain why the length isn't the difference.
  const time = (each: Temporal.ZonedDateTime): string =>
    each.toPlainTime().toString({ smallestUnit: each.second === 0 ? 'minute' : 'second' }) +
    (begins.offset === ends.offset ? '' : ` ${each.offset}`)
  const sameDay = begins.toPlainDate().equals(ends.toPlainDate())
  return `${dateText(from, zone)} ${time(begins)}${sameDay ? '–' : ` to ${dateText(to, zone)} `}${time(ends)}`
}
/**
 * " I counted 47 minutes at 30% impact and 2 × 12 minutes.", so that people can catch a misreading. Empty for a single full outage without
 * clock times, because the total says it all.
 *
 * @param alsoCounted what was counted beside the outages
 */
export function countedText(
  list: readonly ParsedOutage[],
  { overlapped, clipped }: Pick<OutageTotal, 'overlapped' | 'clipped'>,
  zone = 'UTC',
  alsoCounted: readonly string[] = [],
): string {
  const hasPartial = list.some(isPartial)
  const isPlain = !hasPartial && !list.some(hasClockTime)
  if (list.length <= 1 && isPlain && alsoCounted.length === 0 && !clipped) return ''
  const groups = [
    ...Map.groupBy(list, ({ from, seconds, impact }) => `${from} ${toNumber(seconds)} ${toNumber(impact)}`).values(),
  ]
  const named = groups.slice(0, MOST_NAMED).map((group) => equalOutagesText(group, zone, hasPartial))
  const others = groups.slice(MOST_NAMED).flat().length
  return [
    ` I counted ${listText([...named, ...(others > 0 ? [plural(others, 'more outage')] : []), ...alsoCounted])}.`,
    overlapped ? ' Overlaps count once.' : '',
    clipped ? ' I left out the time outside the window.' : '',
  ].join('')
}

/** "2 × 12 minutes at 30% impact". Beside partial outages, a full one is said to be "in full". */
function equalOutagesText(group: readonly ParsedOutage[], zone: string, hasPartial: boolean): string {
  const { from, to, seconds, impact } = group[0] as ParsedOutage
  const when =
    from === undefined || to === undefined ? spanText(seconds) : `${clockText(from, to, zone)} ${zoneName(zone)}`
  const outages = group.length > 1 ? `${countText(group.length)} × ${when}` : when
  if (isPartial({ impact })) return `${outages} at ${numberText(mul(impact, ratio(100)), 4)}% impact`
  return hasPartial ? `${outages} in full` : outages
}

/** The assumption behind clock times of somebody whose time zone is unknown. */
export const zoneNotes = (list: readonly ParsedOutage[], zone: string | undefined): string[] =>
  zone === undefined && list.some(hasClockTime) ? ["times are in UTC, because I don't know your time zone"] : []

/** "30% for 47m" or "47m". */
export const outageText = ({ seconds, impact }: Pick<ParsedOutage, 'seconds' | 'impact'>): string =>
  compare(impact, ONE) < 0 ? `${shareText(impact)} for ${durationText(seconds)}` : durationText(seconds)

/** The outages without what lies inside planned work. Only what is on a clock on both sides can overlap. */
export function withoutPlanned(
  list: readonly ParsedOutage[],
  planned: readonly ParsedOutage[] = [],
): readonly ParsedOutage[] {
  return planned.reduce((outagesLeft, work) => outagesLeft.flatMap((each) => partsOutsideWork(each, work)), list)
}

/** The parts of an outage that lie before and after a stretch of planned work. */
function partsOutsideWork(outage: ParsedOutage, work: ParsedOutage): readonly ParsedOutage[] {
  const { from, to, impact } = outage
  if (from === undefined || to === undefined || work.from === undefined || work.to === undefined) return [outage]
  if (work.to <= from || work.from >= to) return [outage]
  return [
    { from, to: Math.min(to, work.from) },
    { from: Math.max(from, work.to), to },
  ].flatMap((part) => (part.from < part.to ? [{ ...part, impact, seconds: ratio(part.to - part.from, 1000) }] : []))
}

/** How long the planned work was; what overlaps on a clock counts once. */
function plannedLength(planned: readonly ParsedOutage[]): Ratio {
  const clocked = onClock(planned).map((each) => ({ ...each, impact: ONE }))
  const untimed = planned.flatMap(({ from, seconds }) => (from === undefined ? [seconds] : []))
  return sum([mergeOutages(clocked).weightedSeconds, ...untimed])
}

/** Planned time can't be subtracted from a count of requests. */
export const NOT_IN_COUNTS = ' The planned work changes nothing here, since you gave me requests and not time.'

/** " I left out 45 minutes of planned work." Empty without planned work. */
export const plannedText = (planned: readonly ParsedOutage[] | undefined): string =>
  planned?.length ? ` I left out ${spanText(plannedLength(planned))} of planned work.` : ''

/** Warns if an SLO that's met would be missed under an agreement that takes planned work out of the window too. */
export function shorterWindowWarning(
  target: Ratio,
  window: Ratio,
  spent: Ratio,
  planned: readonly ParsedOutage[] = [],
): string {
  if (planned.length === 0) return ''
  const shorter = sub(window, plannedLength(planned))
  const isMissed = sign(shorter) > 0 && compare(spent, budgetOf(target, shorter)) > 0
  return isMissed ? " You've missed the SLO if it takes that time out of the window too." : ''
}

/** A button that repeats a call with its planned work counted as an outage. Undefined if it has none. */
export const countPlanned = (context: Context, { command, form, raw }: Call): Button | undefined => {
  const { excluded, ...rest } = raw
  const outages = [rest.outages, excluded].filter((each) => each !== undefined && each !== '').join(';')
  return excluded ? context.button('Count the planned work', { command, form, raw: { ...rest, outages } }) : undefined
}
