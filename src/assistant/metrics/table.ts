// Chooses the times of a model's query to Prometheus, and prints its result as a small table.

import { compact } from '../../core/reply.ts'
import type { QueryRange, QueryResult } from '../../core/services/prometheus.ts'
import { readDuration } from '../../features/prometheus/promql.ts'
import { labelText } from '../../features/prometheus/series.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, dateTimeText, localOf } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { estimateLinesTokens } from '../size.ts'

export const MOST_SHOWN = { series: 20, points: 30 }
const MOST_LABELS = 10
const STEPS_MS = [1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440].map((minutes) => minutes * 60_000)

type Series = QueryResult['series'][number]

/** Reads "now", "now-1h", an ISO time or "14:00". Throws a RangeError or gives NaN for anything else. */
function parseTime(written: string, { now, zone }: Clock): Ms {
  const ago = /^(?:now)? ?- ?(\w+)$/.exec(written)?.[1]
  if (written === 'now' || ago) return now.epochMilliseconds - (ago ? (readDuration(ago) ?? Number.NaN) : 0)
  if (/\d:\d\d.*(?:Z|[+-]\d\d:?\d\d)$/.test(written)) return Temporal.Instant.from(written).epochMilliseconds
  if (/^\d{4}-/.test(written)) return Temporal.PlainDateTime.from(written).toZonedDateTime(zone).epochMilliseconds
  const today = localOf(now.epochMilliseconds, zone).withPlainTime(written.replace(/^\d:/, '0$&'))
  // A time that is only just ahead is a rounded "now", and not yesterday's.
  const isAhead = today.epochMilliseconds > now.epochMilliseconds + DAY_MS / 24
  return (isAhead ? today.subtract({ days: 1 }) : today).epochMilliseconds
}

const badTime = (message: string): Refusal => new Refusal('bad-range', message)

function readTime(written: string, clock: Clock): Ms {
  try {
    const at = parseTime(written, clock)
    if (at > 0) return at
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
  }
  throw badTime(`${quoted(written)} isn't a time. Write 2026-11-16 19:02, now or now-1h.`)
}

/** Reads a query's times. They end at `to`, or now at the latest, and the step is widened until the points fit. Throws a Refusal. */
export function readRange(raw: { from?: string; to?: string; step?: string }, clock: Clock): QueryRange {
  const to = Math.min(readTime(raw.to ?? 'now', clock), clock.now.epochMilliseconds)
  const span = raw.from ? to - readTime(raw.from, clock) : 0
  if (span < 0) throw badTime('from has to be before to, and before now.')
  const wanted = readDuration(raw.step ?? '') ?? 0
  const fits = (step: Ms): boolean => step > 0 && span / step < MOST_SHOWN.points
  const inDays = DAY_MS * Math.ceil(span / DAY_MS / (MOST_SHOWN.points - 1))
  const step = wanted >= 1000 && fits(wanted) ? Math.min(wanted, 365 * DAY_MS) : (STEPS_MS.find(fits) ?? inDays)
  return { from: to - Math.floor(span / step) * step, to, step }
}

/** Three digits, but more near 1 and 100, where the small rest is what matters: 99.97% isn't 100%. */
function rounded(value: number): number {
  const gap = [1, 100].map((whole) => 1 - value / whole).find((distance) => distance > 0 && distance < 0.01)
  if (gap) return Number(value.toPrecision(Math.min(15, 1 - Math.floor(Math.log10(gap)))))
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3))
}

/** A label's value in quotes, which keep it from passing for a row or a message. */
export const valueText = (value: string): string => JSON.stringify(labelText(value))

function labelsText(labels: Series['labels'], names: readonly string[]): string {
  const own = names.filter((name) => name in labels)
  const texts = own.slice(0, MOST_LABELS).map((name) => `${labelText(name)}=${valueText(labels[name] ?? '')}`)
  return compact([...texts, own.length > MOST_LABELS && '…']).join(',')
}

function timeTexts(times: readonly Ms[], step: Ms, zone: string): string[] {
  const stamps = times.map((at) => dateTimeText(step < 60_000 ? at : at - (at % 60_000), zone))
  return stamps.map((stamp, at) => (stamps[at - 1]?.startsWith(stamp.slice(0, 10)) ? stamp.slice(11) : stamp))
}

interface MetricTable {
  readonly text: string
  /** The series that it shows. */
  readonly series: readonly Series[]
  readonly times: readonly string[]
  readonly values: readonly number[]
}

/** Prints some of `all` series as a table. Each time has its own row, since a model miscounts along a row of 30 values. */
function tableOf(
  series: readonly Series[],
  all: readonly Series[],
  { from, to, step }: QueryRange,
  zone: string,
): MetricTable {
  const names = [...new Set(series.flatMap(({ labels }) => Object.keys(labels)))]
  const firstLabels = series[0]?.labels ?? {}
  const shared = names.filter((name) => all.every(({ labels }) => labels[name] === firstLabels[name]))
  const differing = names.filter((name) => !shared.includes(name))
  const heads = series.map(({ labels }) => labelsText(labels, differing) || 'value')
  const instants = Array.from({ length: (to - from) / step + 1 }, (_, nth) => from + nth * step)
  const times = timeTexts(instants, step, zone)
  const columns = series.map(({ points }) => new Map(points.map(([at, value]) => [at, rounded(value)])))
  const cellsAt = (at: Ms, nth: number) => [times[nth], ...columns.map((column) => column.get(at) ?? '-')]
  const rows =
    from === to
      ? [`At ${times[0]}:`, ...heads.map((head, nth) => `${head}: ${columns[nth]?.get(to) ?? '-'}`)]
      : [['time', ...heads], ...instants.map(cellsAt)].map((cells) => cells.join(' | '))
  const hasBlank = columns.some(({ size }) => size < instants.length)
  const text = compact([
    series.length < all.length && `Cut: these are only the ${series.length} highest of ${all.length} series.`,
    shared[0] && `All have ${labelsText(firstLabels, shared)}.`,
    ...rows,
    hasBlank && '"-" is no value, which may be no series or no traffic.',
  ]).join('\n')
  return { text, series, times, values: columns.flatMap((each) => [...each.values()]) }
}

const peakOf = ({ points }: Series): number => Math.max(-1, ...points.map(([, value]) => Math.abs(value)))

const boundOf = ({ labels }: Series): number => Number(labels.le?.replace('Inf', 'Infinity'))

/** Sorts a histogram's buckets by their bounds, and leaves any other series as they are. */
const inBucketOrder = (series: readonly Series[]): readonly Series[] =>
  series.map(boundOf).some(Number.isNaN) ? series : series.toSorted((a, b) => boundOf(a) - boundOf(b) || 0)

/** The highest series, as many as fit into `room` tokens. A row is never cut, since the latest values come last. */
export function printTable(all: readonly Series[], range: QueryRange, zone: string, room: number): MetricTable {
  const highest = all.map((series) => ({ series, peak: peakOf(series) })).sort((a, b) => b.peak - a.peak)
  for (let count = Math.min(all.length, MOST_SHOWN.series); count > 0; count--) {
    const table = tableOf(inBucketOrder(highest.slice(0, count).map(({ series }) => series)), all, range, zone)
    if (estimateLinesTokens([table.text]) <= room) return table
  }
  const text = all[0]
    ? "That doesn't fit here. Ask for fewer points, or fewer queries at once."
    : 'No series matches at that time.'
  return { text, series: [], times: [], values: [] }
}

/** The times of a series' peaks. A bump in the lower half of its range is noise. */
function peakTimes(points: Series['points']): Ms[] {
  const values = points.map(([, value]) => value)
  const middle = (Math.min(...values) + Math.max(...values)) / 2
  return points.flatMap(([at, value], nth) => {
    const isPeak = value > (values[nth - 1] ?? Infinity) && value >= (values[nth + 1] ?? Infinity)
    return isPeak && value > middle ? at : []
  })
}

/** How often a series peaks, which a model reads off its table without a sum. Empty unless the gaps differ by one step at most. */
export function cycleOf(points: Series['points'], step: Ms): Ms[] {
  const peaks = peakTimes(points)
  const gaps = peaks.slice(1).map((at, nth) => at - (peaks[nth] as Ms))
  return gaps.length > 1 && Math.max(...gaps) - Math.min(...gaps) <= step ? [...new Set(gaps)] : []
}
