// Counts a quarter of an hour again from raw samples: its steps, its minutes, and the rate at its end.

import type { Counts, Indicator, Minute } from '../../core/services/prometheus.ts'
import type { Ms } from '../../store/schema.ts'
import { MINUTE_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { type Client, NoData, TooLarge } from './client.ts'
import { isBucket, STEP_MS } from './indicator.ts'
import {
  type Counter,
  countersOf,
  largestFirstValueOf,
  MARGIN_MS,
  readSamples,
  type Samples,
  scrapeIntervalOf,
} from './samples.ts'

export type CounterIndicator = Extract<Indicator, { total: string }>

/** Its counts are those of the samples in it, as in any step. Its minutes share out each scrape interval by time. */
interface RecountedStep extends TimeSpan, Counts {
  readonly minutes: readonly Minute[]
  /** From its first sample to its last, if it has any. */
  readonly sampled: TimeSpan | undefined
}

export interface Recount extends TimeSpan {
  /** Empty if the server won't give its samples. */
  readonly steps: readonly RecountedStep[]
  /** In a minute, if it reaches until now. */
  readonly rateNow?: Counts | undefined
  /** It reaches until now, and the steps' own queries could add nothing to its last step. */
  readonly hasWholeLastStep?: boolean
}

const splitSpan = ({ from, to }: TimeSpan, length: Ms): TimeSpan[] =>
  Array.from({ length: Math.ceil((to - from) / length) }, (_, nth) => ({
    from: from + nth * length,
    to: Math.min(to, from + (nth + 1) * length),
  }))

/** A sample at the very end of a step belongs to that step. */
const stepIndex = (at: Ms, span: TimeSpan): number => (at > span.to ? -1 : Math.ceil((at - span.from) / STEP_MS) - 1)

/**
 * Adds up the counters' rises for each step and each minute of a span. A rise goes to the step of its sample, and is
 * spread over its minutes.
 */
function tallyRises(counters: readonly Counter[], span: TimeSpan): { steps: number[]; minutes: number[] } {
  const steps = splitSpan(span, STEP_MS).map(() => 0)
  const minutes = splitSpan(span, MINUTE_MS).map(() => 0)
  for (const { rises } of counters)
    for (const { from, to, count } of rises) {
      const step = stepIndex(to, span)
      if (step >= 0) steps[step] = (steps[step] ?? 0) + count
      const last = Math.min(to, span.to)
      for (let at = Math.max(from, span.from); at < last;) {
        const minute = Math.floor((at - span.from) / MINUTE_MS)
        const until = Math.min(last, span.from + (minute + 1) * MINUTE_MS)
        minutes[minute] = (minutes[minute] ?? 0) + (count * (until - at)) / (to - from)
        at = until
      }
    }
  return { steps, minutes }
}

function sampledSpanByStep({ series }: Samples, span: TimeSpan): (TimeSpan | undefined)[] {
  const spans: { from: Ms; to: Ms }[] = []
  for (const { points } of series)
    for (const [at] of points) {
      const step = stepIndex(at, span)
      if (step < 0) continue
      const sampled = spans[step] ?? { from: at, to: at }
      sampled.from = Math.min(sampled.from, at)
      sampled.to = Math.max(sampled.to, at)
      spans[step] = sampled
    }
  return spans
}

/** The counters' rate in a minute, going by each series' scrapes since a time. A series without any has ended. */
function ratePerMinute(counters: readonly Counter[], since: Ms): number {
  let sum = 0
  for (const { rises } of counters) {
    const latest = rises.filter(({ to }) => to > since)
    const length = (latest.at(-1)?.to ?? 0) - (latest[0]?.from ?? 0)
    if (length > 0) sum += (MINUTE_MS * latest.reduce((all, { count }) => all + count, 0)) / length
  }
  return sum
}

/** With fewer requests in a minute, the share would jump about, so it's taken over five. */
const STEADY_REQUESTS = 100

/** A proxy may only pass on range queries, and a server may refuse to load so many samples. */
const REFUSALS: readonly (number | undefined)[] = [400, 403, 404, 405, 422]
const isRefused = (error: unknown): boolean =>
  error instanceof TooLarge || (error instanceof NoData && REFUSALS.includes(error.status))

/** Whether no series begins or comes back in a step. What those had counted before takes the steps of the whole window. */
function hasOnlyKnownSeries({ series }: Samples, step: TimeSpan): boolean {
  return series.every(({ points }) => {
    const before = points.findLast(([at]) => at <= step.from)
    return before !== undefined && (before === points.at(-1) || before[0] > step.from - STEP_MS)
  })
}

const hasSampleIn = ({ series }: Samples, step: TimeSpan): boolean =>
  series.some(({ points }) => (points.at(-1)?.[0] ?? 0) > step.from)

/** Whether the samples tell all about a step, so that its own queries could add nothing. */
function isFullyKnown(step: TimeSpan, { selector }: CounterIndicator, part: Samples, all: Samples): boolean {
  // Thinned samples end up to five minutes early.
  if (part.thinnedTo || all.thinnedTo) return false
  // A missing series of errors means none. A missing bucket means no data.
  const hasData = hasSampleIn(all, step) && (hasSampleIn(part, step) || !isBucket(selector))
  return hasData && hasOnlyKnownSeries(part, step) && hasOnlyKnownSeries(all, step)
}

/** Counts a span's steps and minutes from the samples of both selectors. One that reaches until now also gets the current rate. */
function recountOf(indicator: CounterIndicator, part: Samples, all: Samples, span: TimeSpan): Recount {
  const mostAtFirst = largestFirstValueOf(all)
  const selectedCounters = countersOf(part, mostAtFirst)
  const allCounters = countersOf(all, mostAtFirst)
  const selected = tallyRises(selectedCounters, span)
  const total = tallyRises(allCounters, span)
  const counts = (selectedCount = 0, total = 0): Counts => ({
    bad: indicator.kind === 'good' ? total - selectedCount : selectedCount,
    total,
  })
  const minutes = splitSpan(span, MINUTE_MS).map((minute, nth) => ({
    ...minute,
    ...counts(selected.minutes[nth], total.minutes[nth]),
  }))
  const sampled = sampledSpanByStep(all, span)
  const steps = splitSpan(span, STEP_MS).map((step, nth) => ({
    ...step,
    ...counts(selected.steps[nth], total.steps[nth]),
    minutes: minutes.filter(({ from }) => from >= step.from && from < step.to),
    sampled: sampled[nth],
  }))
  if (all.to > span.to) return { ...span, steps }
  const rateOver = (length: Ms): Counts =>
    counts(ratePerMinute(selectedCounters, span.to - length), ratePerMinute(allCounters, span.to - length))
  // A scrape may be a little late.
  const latest = rateOver(Math.max(MINUTE_MS, 1.25 * scrapeIntervalOf(all)))
  const rateNow = latest.total < STEADY_REQUESTS ? rateOver(STEP_MS) : latest
  return { ...span, steps, rateNow, hasWholeLastStep: isFullyKnown(steps.at(-1) ?? span, indicator, part, all) }
}

/** Counts a span, which begins with a step, from raw samples. `latest` is the time up to which the server has them all. */
export async function recount(
  client: Client,
  indicator: CounterIndicator,
  span: TimeSpan,
  latest: Ms,
): Promise<Recount> {
  const from = span.to < latest ? span.from : Math.min(span.from, latest - STEP_MS)
  // The scrape after its end has a part of its last minute.
  const read = (selector: string) =>
    readSamples(client, selector, { from, to: Math.min(latest, span.to + MARGIN_MS) })
  try {
    const [part, all] = await Promise.all([read(indicator.selector), read(indicator.total)])
    // Thinning makes samples later, and a share needs both of its counts from the same time.
    const step = Math.max(part.thinnedTo ?? 0, all.thinnedTo ?? 0)
    if (step > 0) return recountOf(indicator, thinned(part, step), thinned(all, step), span)
    return recountOf(indicator, part, all, span)
  } catch (error) {
    if (isRefused(error)) return { ...span, steps: [] }
    throw error
  }
}

/** Keeps each series' last value in every whole step of this length, at the end of that step. */
function thinned(samples: Samples, step: Ms): Samples {
  const series = samples.series.flatMap((original) => {
    const lastByStep = new Map(original.points.map(([at, value]) => [Math.ceil(at / step) * step, value]))
    const points = [...lastByStep].filter(([at]) => at <= samples.to)
    return points[0] ? { ...original, points } : []
  })
  return { ...samples, series }
}
