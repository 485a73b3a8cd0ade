// Counts errors and requests: of each series during an outage and shortly before it, and of a slice and the rest over time.

import type { BreakdownSpan, Counts, Indicator, Slice, SliceStep } from '../../../core/services/prometheus.ts'
import { countText } from '../../../lib/format/numbers.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { type Client, ignoring, type Labels, NoData, type Series, TooLarge } from '../client.ts'
import { floorTo, SCRAPE_MS } from '../counts.ts'
import { inEverySpelling, STEP_MS } from '../indicator.ts'
import { countersOf, mostAtFirstOf, proratedCount, readSamples, type Samples, wholeCount } from '../samples.ts'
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

/** It ends early, since an outage may begin before it shows. */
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

async function fromSamples(client: Client, selector: string, total: string, span: BreakdownSpan, now: Ms) {
  const sampled = { from: spanBefore(span).from, to: Math.min(now, span.to + STEP_MS) }
  const all = await readSamples(client, total, sampled)
  const mostAtFirst = mostAtFirstOf(all)
  const counts = (samples: Samples): SeriesCounts[] =>
    countersOf(samples, mostAtFirst).map(({ labels, rises }) => ({
      labels,
      before: proratedCount(rises, spanBefore(span)),
      during: proratedCount(rises, span),
      withEdges: (span.isWholeBurn ? wholeCount : proratedCount)(rises, span),
    }))
  return { all: counts(all), selected: counts(await readSamples(client, selector, sampled)) }
}

/** One sum for each series. `increase` misses a new series' first sample, so it's only for those that restarted. */
function sumQuery(selector: string, lengthMs: Ms): string {
  const matched = inEverySpelling(selector)
  const seconds = Math.ceil(lengthMs / 1000)
  const length = `${seconds}s`
  const last = `last_over_time(${matched}[${length}])`
  const restarted = `resets(${matched}[${seconds + (2 * SCRAPE_MS) / 1000}s]) > 0`
  const rise = `${last} - last_over_time(${matched}[1h] offset ${length})`
  return `(increase(${matched}[${length}]) and ${restarted}) or (${rise} >= 0) or ${last}`
}

/** For a span so long that its edges hardly matter. */
async function fromSums(client: Client, selector: string, span: BreakdownSpan, now: Ms): Promise<SeriesCounts[]> {
  async function sums(each: TimeSpan) {
    const query = `topk(${client.limits.series + 1}, ${sumQuery(selector, each.to - each.from)})`
    const found = await client.instant(query, each.to)
    checkSize(found.length, each, client)
    return found.map(({ labels: { __name__, le, ...labels }, value }) => ({ labels, value }))
  }
  const to = span.isWholeBurn ? Math.min(now, span.to + SCRAPE_MS) : span.to
  const before = await sums(spanBefore(span))
  const during = await sums({ ...span, to })
  const part = (span.to - span.from) / (to - span.from)
  return [
    ...before.map(({ labels, value }) => ({ labels, before: value, during: 0, withEdges: 0 })),
    ...during.map(({ labels, value }) => ({ labels, before: 0, during: value * part, withEdges: value })),
  ]
}

/** A series may be listed more than once. Rejects with NoData, also if there are too many for that long. */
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
  const sampled = !isLong && (await fromSamples(client, selector, total, span, now).catch(ignoring(TooLarge)))
  if (sampled) return sampled
  const [selected, all] = await Promise.all([fromSums(client, selector, span, now), fromSums(client, total, span, now)])
  return { selected, all }
}

const MOST_STEPS = 150
/** Each divides a day, since query frontends round a range to its step. */
const LENGTHS_MS = [1, 2, 3, 6, 12, 24, 72].map((steps) => steps * STEP_MS)

/** Errors and requests are read the same way, so what a restart loses of both leaves their share as it was. */
export async function readSliceSteps(
  client: Client,
  { kind, selector, total = selector }: Indicator,
  slice: Slice,
  { from, to }: TimeSpan,
): Promise<SliceStep[]> {
  const length = LENGTHS_MS.find((each) => (to - from) / each <= MOST_STEPS) ?? (LENGTHS_MS.at(-1) as Ms)
  const first = floorTo(from, length) + length
  const last = floorTo(to, length)
  if (last < first) return []
  const by = Object.keys(slice).map((label) => (/^\w+$/.test(label) ? label : JSON.stringify(label)))
  // The values are compared here, so that none of them gets into a query.
  const isInside = ({ labels }: Series): boolean =>
    Object.entries(slice).every(([label, values]) => values.includes(labelText(labels[label] ?? '')))

  async function read(counter: string): Promise<(inside: boolean, at: Ms) => number> {
    const sums = new Map<string, number>()
    for (const series of await client.range(`sum by (${by}) (${sumQuery(counter, length)})`, first, last, length)) {
      const inside = isInside(series)
      for (const [at, count] of series.points) sums.set(`${inside} ${at}`, (sums.get(`${inside} ${at}`) ?? 0) + count)
    }
    return (inside, at) => sums.get(`${inside} ${at}`) ?? 0
  }
  const selected = await read(selector)
  const all = await read(total)
  const counts = (inside: boolean, at: Ms): Counts => ({
    bad: kind === 'good' ? all(inside, at) - selected(inside, at) : selected(inside, at),
    total: all(inside, at),
  })
  return Array.from({ length: (last - first) / length + 1 }, (_, nth) => {
    const end = first + nth * length
    return { from: end - length, to: end, inside: counts(true, end), outside: counts(false, end) }
  })
}
