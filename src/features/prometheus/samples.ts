// Reads a counter's raw samples, and works out what it counted and when, through restarts, new series and missed scrapes.

import { countText } from '../../lib/format/numbers.ts'
import type { Ms } from '../../store/schema.ts'
import { MINUTE_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { type Client, ignoring, type Labels, type Series, TooLarge } from './client.ts'
import { floorTo, overlapOf } from './counts.ts'
import { inEverySpelling, isBucket, STEP_MS } from './indicator.ts'

/** Prometheus advises against scraping less often than every two minutes, so this much has a sample of each series. */
export const MARGIN_MS = 2 * MINUTE_MS
/** A longer span is counted first, so that no answer is downloaded only to be too large. */
const UNCOUNTED_MS = 25 * MINUTE_MS
/** Each divides an hour, since query frontends round a range to its step. */
const COARSER_MS = [1, 2, 5].map((minutes) => minutes * MINUTE_MS)

export interface SampledSeries extends Series {
  /** Its last value in the hour before, if it has no sample in the margin. It has then missed scrapes, and isn't new. */
  readonly earlier?: number | undefined
}

/** The points begin up to `MARGIN_MS` before the span, so that a series' first rise in it is known. */
export interface Samples extends TimeSpan {
  /** Their labels lack the metric's name, and a bucket's lack `le`. */
  readonly series: readonly SampledSeries[]
  /** Set if there were too many, so that each series only has its last value in every step of this length. */
  readonly thinnedTo?: Ms
}

/** Keys series by their labels without the metric's name. A bucket is one series, however its `le` was spelled. */
function byLabels(all: readonly Series[], selector: string): Map<string, Series> {
  const dropsBound = isBucket(selector)
  const merged = new Map<string, Series>()
  for (const series of all) {
    if (series.points.length === 0) continue
    const labels: Record<string, string> = {}
    for (const name of Object.keys(series.labels).sort())
      if (name !== '__name__' && !(dropsBound && name === 'le')) labels[name] = series.labels[name] ?? ''
    const key = JSON.stringify(labels)
    const twin = merged.get(key)
    const points = twin ? [...new Map([...twin.points, ...series.points])].sort(([a], [b]) => a - b) : series.points
    merged.set(key, { labels, points })
  }
  return merged
}

/** How many samples (with `sum`) or series (with `count`) a selector has in a span. */
export async function countOf(
  client: Client,
  aggregation: 'sum' | 'count',
  selector: string,
  { from, to }: TimeSpan,
) {
  const query = `${aggregation}(count_over_time(${selector}[${Math.ceil((to - from) / 1000)}s]))`
  return (await client.instant(query, to))[0]?.value ?? 0
}

async function readRawIfFew(
  client: Client,
  selector: string,
  span: TimeSpan,
): Promise<readonly Series[] | undefined> {
  const isLong = span.to - span.from > UNCOUNTED_MS
  if (isLong && (await countOf(client, 'sum', selector, span)) > client.limits.samples) return undefined
  return client.samples(selector, span.from, span.to).catch(ignoring(TooLarge))
}

async function readThinned(client: Client, selector: string, span: TimeSpan): Promise<[readonly Series[], Ms]> {
  const series = await countOf(client, 'count', selector, span)
  const step = COARSER_MS.find((each) => series * ((span.to - span.from) / each + 2) <= client.limits.samples)
  if (!step) throw new TooLarge(`${countText(client.limits.samples)} samples`)
  const query = `last_over_time(${selector}[${step / 1000}s])`
  return [await client.range(query, floorTo(span.from, step), floorTo(span.to, step), step), step]
}

/** Reads a span's samples in two to four requests, thinned if need be. Rejects with NoData, a TooLarge if even that's too much. */
export async function readSamples(client: Client, selector: string, { from, to }: TimeSpan): Promise<Samples> {
  const matched = inEverySpelling(selector)
  const withMargin = { from: from - MARGIN_MS, to }
  const raw = await readRawIfFew(client, matched, withMargin)
  const [fetched, thinnedTo] = raw ? [raw] : await readThinned(client, matched, withMargin)
  const all = byLabels(fetched, selector)
  const beginsLate = ({ points }: Series): boolean => (points[0]?.[0] ?? 0) > from
  // With only five minutes, a series that missed a few scrapes would count as new, with all that it ever counted.
  const missedScrapesQuery = `last_over_time(${matched}[1h]) unless last_over_time(${matched}[${MARGIN_MS / 1000}s])`
  const earlier = byLabels(
    all.values().some(beginsLate) ? await client.range(missedScrapesQuery, from, from, 1000) : [],
    selector,
  )
  const series = [...all].map(([key, each]) => ({ ...each, earlier: earlier.get(key)?.points[0]?.[1] }))
  return { from, to, series, ...(thinnedTo && { thinnedTo }) }
}

/** What a series counted from one sample to the next. */
interface Rise extends TimeSpan {
  readonly count: number
}

export interface Counter {
  readonly labels: Labels
  /** In order, and one for each sample that has a known value before it. */
  readonly rises: readonly Rise[]
}

type Point = SampledSeries['points'][number]

const USUAL_SCRAPE_MS = 60_000

export function scrapeIntervalOf({ series }: Samples): Ms {
  const intervals = series
    .flatMap(({ points: [first, second] }) => (first && second ? second[0] - first[0] : []))
    .sort((a, b) => a - b)
  return intervals[Math.floor(intervals.length / 2)] ?? USUAL_SCRAPE_MS
}

/** A counter that fell has restarted, so it counts from zero. What it counted between its last scrape and the restart is lost. */
const countedSince = (before: number, value: number): number => (value < before ? value : value - before)

const riseOf = (from: Ms, before: number, to: Ms, value: number): Rise => ({
  from,
  to,
  count: countedSince(before, value),
})

/** What a series rose by between its samples. It runs for each sample of each verdict in a burn, and `[at, value]` would be slow. */
function risesBetween({ points }: SampledSeries): Rise[] {
  const rises: Rise[] = []
  let before: Point | undefined
  for (const point of points) {
    if (before) rises.push(riseOf(before[0], before[1], point[0], point[1]))
    before = point
  }
  return rises
}

/** The largest first value that a new series can have counted since it began: ten minutes of all requests. */
export function largestFirstValueOf(total: Samples): number {
  let perMs = 0
  for (const { points } of total.series) {
    const length = (points.at(-1)?.[0] ?? 0) - (points[0]?.[0] ?? 0)
    const count = points.reduce((sum, [, value], nth) => sum + countedSince(points[nth - 1]?.[1] ?? value, value), 0)
    if (length > 0) perMs += count / length
  }
  return 2 * STEP_MS * perMs
}

/** Whether a series that began with one value is a renamed one that ended with the other. Small counts would match by chance. */
export const looksRenamed = (began: number, ended: number): boolean =>
  ended >= 50 && began >= ended && began <= ended * 1.02

/** Turns samples into each series' rises. A new one counts from zero, unless it was renamed or begins above `mostAtFirst`. */
export function countersOf(samples: Samples, mostAtFirst: number): Counter[] {
  const interval = scrapeIntervalOf(samples)
  const lastPoints = samples.series
    .flatMap(({ points }) => points.slice(-1))
    .filter(([at]) => at < samples.to - interval)

  function firstRise({ points, earlier }: SampledSeries, next: Rise | undefined): Rise | undefined {
    const [at, value] = points[0] as Point
    if (at <= samples.from) return undefined
    if (earlier !== undefined) return riseOf(samples.from - MARGIN_MS, earlier, at, value)
    // A pod that is really new has counted about as much at its first scrape as at its second.
    const mayBeOlder = value > 3 * (next?.count ?? 0)
    const isPredecessor = ([end, last]: Point): boolean =>
      end < at && at - end <= STEP_MS && looksRenamed(value, last)
    const renamed = mayBeOlder ? lastPoints.find(isPredecessor) : undefined
    if (renamed) return riseOf(...renamed, at, value)
    return value <= mostAtFirst ? { from: at - interval, to: at, count: value } : undefined
  }

  return samples.series.map((series) => {
    const rises = risesBetween(series)
    const first = firstRise(series, rises[0])
    return { labels: series.labels, rises: first ? [first, ...rises] : rises }
  })
}

/** Adds up every rise that touches a span, in full. That suits an outage's errors, since few of them are from outside it. */
export const wholeCount = (rises: readonly Rise[], span: TimeSpan): number =>
  rises.reduce((sum, rise) => (overlapOf(rise, span) > 0 ? sum + rise.count : sum), 0)

/** Adds up each rise by how much of it lies in a span. That suits requests, which come evenly. */
export const proratedCount = (rises: readonly Rise[], span: TimeSpan): number =>
  rises.reduce((sum, rise) => sum + (rise.count * overlapOf(rise, span)) / (rise.to - rise.from), 0)
