// Arithmetic on steps: their sums, their gaps, and what they counted during spans whose edges may lie inside a step. It's all pure.

import { compact } from '../../core/reply.ts'
import type { Counts, Step } from '../../core/services/prometheus.ts'
import { addUp } from '../../lib/lists.ts'
import type { Ms } from '../../store/schema.ts'
import { countedBetween } from '../../values/hours/counted.ts'
import type { Period } from '../../values/periods/period.ts'
import type { TimeSpan } from '../../values/types.ts'

export function sumOf(steps: readonly Counts[]): Counts {
  let bad = 0
  let total = 0
  for (const step of steps) {
    bad += step.bad
    total += step.total
  }
  return { bad, total }
}

export const overlapOf = (a: TimeSpan, b: TimeSpan): Ms =>
  Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from))

export const floorTo = (at: Ms, unit: Ms): Ms => Math.floor(at / unit) * unit

export const errorRate = ({ bad, total }: Counts): number => (total > 0 ? bad / total : 0)

/** A scrape interval spreads a sharp edge, which gives the minute outside it up to a third of the next one's rate. */
export const SPILLOVER = 0.45

/** An error only shows up at the next scrape, so an incident's errors may appear this long after its end. */
export const SCRAPE_MS = 60_000
/** The time that a step's counts are from. The first step after missed scrapes has all that was counted meanwhile. */
export const countedSpan = ({ since, from, to }: Step): TimeSpan => ({ from: since ?? from, to })

/** The spans of time for which Prometheus has no data: before the first step, between two, and after the last. */
export function findDataGaps(steps: readonly Step[], { from, to }: TimeSpan): readonly TimeSpan[] {
  const gaps = steps.map((step, at) => ({ from: steps[at - 1]?.to ?? from, to: countedSpan(step).from }))
  return [...gaps, { from: steps.at(-1)?.to ?? from, to }].filter((gap) => gap.to - gap.from > SCRAPE_MS)
}

/**
 * Returns the gaps in the data, each widened by the step on either side, because such a step has data for only part of
 * its time. A step that saw the outage still counts as data, and so does one that ends exactly at the gap.
 */
export function blindSpans(steps: readonly Step[], elapsed: TimeSpan): readonly TimeSpan[] {
  const edges = new Set(findDataGaps(steps, elapsed).flatMap(({ from, to }) => [from, to]))
  const bordersGap = ({ from, to }: Step): boolean => edges.has(from) || edges.has(to)
  const sawOutage = ({ bad, total }: Step): boolean => bad > total / 100
  const reliable = steps.filter((step) => step.hasExactEdges || sawOutage(step) || !bordersGap(step))
  return findDataGaps(reliable, elapsed)
}

/** Whether a step may have errors of a span, which can show up to a scrape after its end. */
export const touches = (step: TimeSpan, { from, to }: TimeSpan): boolean =>
  from < to && overlapOf(step, { from, to: to + SCRAPE_MS }) > 0
export const overlapShare = (step: TimeSpan, span: TimeSpan): number => overlapOf(step, span) / (step.to - step.from)

const shareWithin = (step: TimeSpan, spans: readonly TimeSpan[]): number =>
  Math.min(1, addUp(spans.map((span) => overlapShare(step, span))))

/** The steps in the hours that an SLO counts. A step across an edge of those goes with its larger part. */
export const inCountedTime = (steps: readonly Step[], { schedule }: Period): readonly Step[] =>
  schedule ? steps.filter(({ from, to }) => 2 * countedBetween(from, to, schedule) >= to - from) : steps

/**
 * The part of a step's errors and requests that belongs to these spans, both over the same time. If trouble begins or ends in the step,
 * that's all of the trouble, since people's times are less exact than the counters. If it goes on beyond, it's the spans' own time.
 */
function countsInStep(step: Step, neighbours: readonly Step[], spans: readonly TimeSpan[]): Counts {
  const share = shareWithin(step, spans)
  if (step.since !== undefined) return step
  if (share === 1) return step.minutes ? sumOf(step.minutes) : step
  const rate = errorRate(step)
  const isInside = (other: Step): boolean => spans.some((span) => overlapOf(other, span) > 0)
  const innerRate = Math.max(0, ...neighbours.filter(isInside).map(errorRate))
  const outerRate = Math.max(0, ...neighbours.filter((other) => !isInside(other)).map(middleRate))
  const continuesBeyond = rate > 0 && outerRate >= rate / 2
  if (step.minutes) return countsInMinutes(step, neighbours, spans, continuesBeyond)
  if (continuesBeyond) return { bad: step.bad * share, total: step.total * share }
  const failingShare = innerRate >= rate / 2 && rate > 0 ? Math.min(1, rate / innerRate) : 0
  return { bad: step.bad, total: step.total * Math.max(share, failingShare) }
}

/** A step's error rate without its first and last minute, which may only have the errors of a scrape across its edge. */
const middleRate = (step: Step): number => errorRate(step.minutes?.[2] ? sumOf(step.minutes.slice(1, -1)) : step)

/** A step's errors and requests in these spans, by its minutes. Unless the trouble `goesOn` beyond them, they get all its errors. */
function countsInMinutes(
  step: Step,
  neighbours: readonly Step[],
  spans: readonly TimeSpan[],
  goesOn: boolean,
): Counts {
  const shareOf = (minute: TimeSpan): number => shareWithin(minute, spans)
  const minutes = step.minutes ?? []
  if (goesOn)
    return sumOf(
      minutes.map((minute) => ({ bad: minute.bad * shareOf(minute), total: minute.total * shareOf(minute) })),
    )
  const nearbyMinutes = neighbours.flatMap((other) => other.minutes?.filter((minute) => shareOf(minute) > 0) ?? [])
  const peak = Math.max(...[...minutes, ...nearbyMinutes].map(errorRate))
  const isFailing = (minute: Counts): boolean => peak > 0 && errorRate(minute) >= SPILLOVER * peak
  return {
    bad: sumOf(minutes).bad,
    total: addUp(minutes.map((minute) => minute.total * (isFailing(minute) ? 1 : shareOf(minute)))),
  }
}

/** The errors that a scrape interval has spread into the last minute of the step before a span. */
function countsJustBefore(step: Step, next: Step | undefined, spans: readonly TimeSpan[]): Counts | [] {
  const last = step.minutes?.at(-1)
  const first = next?.minutes?.[0]
  if (!last || !first || !spans.some((span) => overlapOf(first, span) > 0)) return []
  return errorRate(last) < SPILLOVER * errorRate(first) ? { bad: last.bad, total: 0 } : []
}

export function countsDuring(steps: readonly Step[], spans: readonly TimeSpan[]): Counts {
  return sumOf(
    steps.flatMap((step, at) =>
      spans.some((span) => touches(countedSpan(step), span))
        ? countsInStep(step, compact([steps[at - 1], steps[at + 1]]), spans)
        : countsJustBefore(step, steps[at + 1], spans),
    ),
  )
}

/** The steps with an error rate of their own: those with requests, unless they hold all that happened in a gap before them. */
export const stepsWithShare = (all: readonly Step[]): Step[] =>
  all.filter(({ since, total }) => since === undefined && total > 0)

/** The whole errors and requests of a stretch of an outage. With much of it in a gap, it's the sum of the steps that are there. */
export function countsInSpell(spell: TimeSpan, all: readonly Step[]): Counts {
  const scraped = all.filter(({ since }) => since === undefined)
  const scrapedMs = addUp(scraped.map((step) => overlapOf(step, spell)))
  const { bad, total } =
    scrapedMs >= 0.8 * (spell.to - spell.from)
      ? countsDuring(scraped, [spell])
      : sumOf(stepsWithShare(all).filter((step) => overlapOf(step, spell) > 0))
  const failed = Math.max(0, Math.round(bad))
  return { bad: failed, total: Math.max(failed, Math.round(total)) }
}
