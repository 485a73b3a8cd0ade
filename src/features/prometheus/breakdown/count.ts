// Counts errors and requests: of each series during an outage and shortly before it, and of a slice and the rest over time.

import type { BreakdownSpan, Counts, Indicator, Slice, SliceStep } from '../../../core/services/prometheus.ts'
import { countText } from '../../../lib/format/numbers.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Client, ignoring, type Labels, NoData, type Series, TooLarge } from '../client.ts'
import { floorTo, SCRAPE_MS } from '../counts.ts'
import { inEverySpelling, STEP_MS } from '../indicator.ts'
import { countersOf, largestFirstValueOf, proratedCount, readSamples, type Samples, wholeCount } from '../samples.ts'
import { labelText } from '../series.ts'

export interface SeriesCounts {
  readonly labels: Labels
  readonly before: number
  readonly during: number
  /** As errors are counted: with all of the scrapes at a burn's edges. */
  readonly withEdges: number
}

/** The series of the SLO's two selectors. */
export type Counted = Record<'selected' | 'all', readonly SeriesCounts[]>

/** 2,000 series for three days, or 200 for a month. At 15 seconds that's 36 million samples. */
const MOST_SERIES_HOURS = 150_000

/** The hour before an outage, for its usual rate. It ends five minutes early, since an outage may begin before it shows. */
const spanBefore = ({ from }: TimeSpan): TimeSpan => ({ from: from - HOUR_MS, to: from - STEP_MS })

function checkSize(series: number, { from, to }: TimeSpan, { limits }: Client): void {
  if (series > limits.series)
    throw new NoData(
      `That's over ${countText(limits.series)} series, which is more than I break down. Does a label have a value for each user?`,
    )
  const mostHours = Math.floor(MOST_SERIES_HOURS / series)
  if (to - from > mostHours * HOUR_MS)
    throw new NoData(
      `With ${countText(series)} series, I can break down ${countText(mostHours)} hours at most. Ask for a shorter period.`,
    )
}

async function countSamples(client: Client, selector: string, total: string, span: BreakdownSpan, now: Ms) {
  const withMargins = { from: spanBefore(span).from, to: Math.min(now, span.to + STEP_MS) }
  const all = await readSamples(client, total, withMargins)
  const mostAtFirst = largestFirstValueOf(all)
  const countEachSeries = (samples: Samples): SeriesCounts[] =>
    countersOf(samples, mostAtFirst).map(({ labels, rises }) => ({
      labels,
      before: proratedCount(rises, spanBefore(span)),
      during: proratedCount(rises, span),
      withEdges: (span.isWholeBurn ? wholeCount : proratedCount)(rises, span),
    }))
  return { all: countEachSeries(all), selected: countEachSeries(await readSamples(client, selector, withMargins)) }
}

/** PromQL for what each series rose by. `increase` misses a new series' first sample, so it's only for those that restarted. */
function riseQuery(selector: string, lengthMs: Ms): string {
  const matched = inEverySpelling(selector)
  const seconds = Math.ceil(lengthMs / 1000)
  const length = `${seconds}s`
  const last = `last_over_time(${matched}[${length}])`
  const restarted = `resets(${matched}[${seconds + (2 * SCRAPE_MS) / 1000}s]) > 0`
  const rise = `${last} - last_over_time(${matched}[1h] offset ${length})`
  return `(increase(${matched}[${length}]) and ${restarted}) or (${rise} >= 0) or ${last}`
}

/** Has Prometheus add up each series, before a span and during it. That's for a span so long that its edges hardly matter. */
async function countSums(client: Client, selector: string, span: BreakdownSpan, now: Ms): Promise<SeriesCounts[]> {
  async function sumEachSeries(period: TimeSpan) {
    const query = `topk(${client.limits.series + 1}, ${riseQuery(selector, period.to - period.from)})`
    const series = await client.instant(query, period.to)
    checkSize(series.length, period, client)
    return series.map(({ labels: { __name__, le, ...labels }, value }) => ({ labels, value }))
  }
  const to = span.isWholeBurn ? Math.min(now, span.to + SCRAPE_MS) : span.to
  const before = await sumEachSeries(spanBefore(span))
  const during = await sumEachSeries({ ...span, to })
  const shareInSpan = (span.to - span.from) / (to - span.from)
  return [
    ...before.map(({ labels, value }) => ({ labels, before: value, during: 0, withEdges: 0 })),
    ...during.map(({ labels, value }) => ({ labels, before: 0, during: value * shareInSpan, withEdges: value })),
  ]
}

/** Counts each series of both selectors, and may list one more than once. Rejects with NoData, also if there are too many. */
export async function countSeries(
  client: Client,
  selector: string,
  total: string,
  span: BreakdownSpan,
  now: Ms,
): Promise<Counted> {
  const [active] = await client.instant(`count(last_over_time(${inEverySpelling(total)}[5m]))`, span.to)
  const series = active?.value ?? 0
  checkSize(series, span, client)
  // Not even a sample in five minutes would fit, and finding that out would take as long as the sums.
  const isLong = (series * (span.to - span.from + HOUR_MS)) / STEP_MS > client.limits.samples
  const exact = !isLong && (await countSamples(client, selector, total, span, now).catch(ignoring(TooLarge)))
  if (exact) return exact
  const [selected, all] = await Promise.all([
    countSums(client, selector, span, now),
    countSums(client, total, span, now),
  ])
  return { selected, all }
}

const MOST_STEPS = 150
/** Each divides a day, since query frontends round a range to its step. */
const STEP_LENGTHS_MS = [1, 2, 3, 6, 12, 24, 72].map((steps) => steps * STEP_MS)

/** Counts a slice and the rest over time. Errors and requests are read alike, so a restart leaves their share as it was. */
export async function readSliceSteps(
  client: Client,
  { kind, selector, total = selector }: Indicator,
  slice: Slice,
  { from, to }: TimeSpan,
): Promise<SliceStep[]> {
  const length =
    STEP_LENGTHS_MS.find((candidate) => (to - from) / candidate <= MOST_STEPS) ?? (STEP_LENGTHS_MS.at(-1) as Ms)
  const firstEnd = floorTo(from, length) + length
  const lastEnd = floorTo(to, length)
  if (lastEnd < firstEnd) return []
  const sliceLabels = Object.keys(slice).map((label) => (/^\w+$/.test(label) ? label : JSON.stringify(label)))
  // The values are compared here, so that none of them gets into a query.
  const isInside = ({ labels }: Series): boolean =>
    Object.entries(slice).every(([label, values]) => values.includes(labelText(labels[label] ?? '')))

  async function readCounter(counter: string): Promise<(inside: boolean, at: Ms) => number> {
    const sums = new Map<string, number>()
    for (const series of await client.range(
      `sum by (${sliceLabels}) (${riseQuery(counter, length)})`,
      firstEnd,
      lastEnd,
      length,
    )) {
      const inside = isInside(series)
      for (const [at, count] of series.points) sums.set(`${inside} ${at}`, (sums.get(`${inside} ${at}`) ?? 0) + count)
    }
    return (inside, at) => sums.get(`${inside} ${at}`) ?? 0
  }
  const selectedAt = await readCounter(selector)
  const totalAt = await readCounter(total)
  const counts = (inside: boolean, at: Ms): Counts => ({
    bad: kind === 'good' ? totalAt(inside, at) - selectedAt(inside, at) : selectedAt(inside, at),
    total: totalAt(inside, at),
  })
  return Array.from({ length: (lastEnd - firstEnd) / length + 1 }, (_, nth) => {
    const end = firstEnd + nth * length
    return { from: end - length, to: end, inside: counts(true, end), outside: counts(false, end) }
  })
}
