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

export const overlapOf = (a: TimeSpan, b: TimeSpan): Ms => Math.max(0, Math.min(a.to, b.to) - Math.max(a.from, b.from))

export const floorTo = (at: Ms, unit: Ms): Ms => Math.floor(at / unit) * unit

export const errorRate = ({ bad, total }: Counts): number => (total > 0 ? bad / total : 0)

/** A scrape interval spreads a sharp edge, which gives the minute outside it up to a third of the next one's rate. */
export const SPREAD = 0.45

/** An error only shows up at the next scrape, so an incident's errors may appear this long after its end. */
export const SCRAPE_MS = 60_000
/** The first step after missed scrapes has all that was counted meanwhile. */
export const countedSpan = ({ since, from, to }: Step): TimeSpan => ({ from: since ?? from, to })

/** The spans of time for which Prometheus has no data. */
export function findDataGaps(steps: readonly Step[], { from, to }: TimeSpan): readonly TimeSpan[] {
  return [...steps, undefined]
    .map((step, at) => ({ from: steps[at - 1]?.to ?? from, to: step?.since ?? step?.from ?? to }))
    .filter((gap) => gap.to - gap.from > SCRAPE_MS)
}

/**
 * Returns the gaps in the data, each widened by the step on either side, because such a step has data for only part of
 * its time. A step that saw the outage still counts as data, and so does one that ends exactly at the gap.
 */
export function blindSpans(steps: readonly Step[], elapsed: TimeSpan): readonly TimeSpan[] {
  const edges = new Set(findDataGaps(steps, elapsed).flatMap(({ from, to }) => [from, to]))
  return findDataGaps(
    steps.filter(
      ({ from, to, bad, total, hasExactEdges }) =>
        hasExactEdges || bad > total / 100 || !(edges.has(from) || edges.has(to)),
    ),
    elapsed,
  )
}

export const touches = (step: TimeSpan, { from, to }: TimeSpan): boolean =>
  from < to && overlapOf(step, { from, to: to + SCRAPE_MS }) > 0
export const overlapShare = (step: TimeSpan, span: TimeSpan): number => overlapOf(step, span) / (step.to - step.from)

const shareWithin = (step: TimeSpan, spans: readonly TimeSpan[]): number =>
  Math.min(1, addUp(spans.map((span) => overlapShare(step, span))))

/** A step across an edge of counted time goes with its larger part. */
export const inCountedTime = (steps: readonly Step[], { schedule }: Period): readonly Step[] =>
  schedule ? steps.filter(({ from, to }) => 2 * countedBetween(from, to, schedule) >= to - from) : steps

/**
 * The part of a step's errors and requests that belongs to these spans, both over the same time. If trouble begins or ends in the step,
 * that's all of the trouble, since people's times are less exact than the counters. If it goes on beyond, it's the spans' own time.
 * @param around the steps before and after it
 */
function countsInStep(step: Step, around: readonly Step[], spans: readonly TimeSpan[]): Counts {
  const part = shareWithin(step, spans)
  if (step.since !== undefined) return step
  if (part === 1) return step.minutes ? sumOf(step.minutes) : step
  const rate = errorRate(step)
  const isInside = (other: Step): boolean => spans.some((span) => overlapOf(other, span) > 0)
  const inner = Math.max(0, ...around.filter(isInside).map(errorRate))
  const outer = Math.max(0, ...around.filter((other) => !isInside(other)).map(middleRate))
  const goesOn = rate > 0 && outer >= rate / 2
  if (step.minutes) return countsInMinutes(step, around, spans, goesOn)
  if (goesOn) return { bad: step.bad * part, total: step.total * part }
  const failing = inner >= rate / 2 && rate > 0 ? Math.min(1, rate / inner) : 0
  return { bad: step.bad, total: step.total * Math.max(part, failing) }
}

/** A step's first and last minute may only have the errors of a scrape across its edge. */
const middleRate = (step: Step): number => errorRate(step.minutes?.[2] ? sumOf(step.minutes.slice(1, -1)) : step)

/** Like `countsInStep`, for a step whose minutes show when the trouble was. */
function countsInMinutes(step: Step, around: readonly Step[], spans: readonly TimeSpan[], goesOn: boolean): Counts {
  const partOf = (minute: TimeSpan): number => shareWithin(minute, spans)
  const minutes = step.minutes ?? []
  if (goesOn) return sumOf(minutes.map((each) => ({ bad: each.bad * partOf(each), total: each.total * partOf(each) })))
  const near = around.flatMap((other) => other.minutes?.filter((each) => partOf(each) > 0) ?? [])
  const peak = Math.max(...[...minutes, ...near].map(errorRate))
  const isFailing = (minute: Counts): boolean => peak > 0 && errorRate(minute) >= SPREAD * peak
  return {
    bad: sumOf(minutes).bad,
    total: addUp(minutes.map((each) => each.total * (isFailing(each) ? 1 : partOf(each)))),
  }
}

/** The errors that a scrape interval has spread into the last minute of the step before a span. */
function countsJustBefore(step: Step, next: Step | undefined, spans: readonly TimeSpan[]): Counts | [] {
  const last = step.minutes?.at(-1)
  const first = next?.minutes?.[0]
  if (!last || !first || !spans.some((span) => overlapOf(first, span) > 0)) return []
  return errorRate(last) < SPREAD * errorRate(first) ? { bad: last.bad, total: 0 } : []
}

/** What these steps counted during some spans of time. */
export function countsDuring(steps: readonly Step[], spans: readonly TimeSpan[]): Counts {
  return sumOf(
    steps.flatMap((step, at) =>
      spans.some((span) => touches(countedSpan(step), span))
        ? countsInStep(step, compact([steps[at - 1], steps[at + 1]]), spans)
        : countsJustBefore(step, steps[at + 1], spans),
    ),
  )
}

/** A step with `since` holds all that happened in the gap before it, so it has no share of its own. Nor has one without requests. */
export const stepsWithShare = (all: readonly Step[]): Step[] =>
  all.filter(({ since, total }) => since === undefined && total > 0)

/** Counted as in every other reply. With much of a spell in a gap, it's the sum of the steps that are there. */
export function countsInSpell(spell: TimeSpan, all: readonly Step[]): Counts {
  const scraped = all.filter(({ since }) => since === undefined)
  const seen = addUp(scraped.map((step) => overlapOf(step, spell)))
  const { bad, total } =
    seen >= 0.8 * (spell.to - spell.from)
      ? countsDuring(scraped, [spell])
      : sumOf(stepsWithShare(all).filter((step) => overlapOf(step, spell) > 0))
  const failed = Math.max(0, Math.round(bad))
  return { bad: failed, total: Math.max(failed, Math.round(total)) }
}
