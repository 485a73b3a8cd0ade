// Finds the burns in a list of steps: the times when the error budget went much faster than it may.

import type { Counts, Minute, Step } from '../../core/services/prometheus.ts'
import type { Ms } from '../../store/schema.ts'
import { MINUTE_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { errorRate, overlapOf, SPILLOVER, sumOf } from './counts.ts'

export interface Burn extends TimeSpan, Counts {
  /** It happened at some time in this span, during which nothing was scraped. */
  readonly isInGap: boolean
  /** It's the rest of a slow burn after a sharper one, so nothing began at its start. */
  readonly isResumed: boolean
}

const FAST = { bad: 5, rate: 10 }
/** The rate is a little under 6, so that none which is shown as 6 gets a yes. */
export const HOLDING = { bad: 5, rate: 5.95 }
/** For the hour around a step. */
const SLOW = { bad: 10, rate: 2 }
const STEPS_AROUND = 6
const JOINED_WITHIN_MS = 30 * MINUTE_MS
/** A burn this long may hide an outage, which fails at least this many times as much as the burn usually does. */
const HIDING = { length: 6 * 60 * MINUTE_MS, rate: 5 }

/** Whether there are enough errors, at a high enough burn rate, for a threshold such as `FAST`. */
const meetsThreshold = ({ bad, total }: Counts, least: typeof FAST, allowed: number): boolean =>
  // At a target of 90% or less, even a full outage has a burn rate of 10 at most.
  bad >= least.bad && bad >= total * Math.min(0.5, least.rate * allowed)

export const isFastBurn = (counts: Counts, allowed: number): boolean => meetsThreshold(counts, FAST, allowed)

export const isSlowBurn = (counts: Counts, allowed: number): boolean => meetsThreshold(counts, SLOW, allowed)

/** Whether errors come fast enough to hold deploys, whatever is left of the budget. */
export const holdsDeploys = (counts: Counts, allowed: number): boolean => meetsThreshold(counts, HOLDING, allowed)

/** The indexes of a burn's first and last step. */
interface Run {
  first: number
  last: number
}

/** Finds all burns, however small, in the order of their starts. No two overlap. `allowed` is 0.001 for an SLO of 99.9%. */
export function findBurns(steps: readonly Step[], allowed: number): readonly Burn[] {
  const burns = findRuns(steps, allowed).flatMap(({ first, last }) =>
    splitAtOutages(steps.slice(first, last + 1)).map((part) => ({
      ...burnOf(steps, { first: first + part.first, last: first + part.last }, allowed),
      isResumed: part.isResumed,
    })),
  )
  // An outage may begin in the last minute of the slow burn's step before it.
  return burns.map((burn, nth) => ({ ...burn, to: Math.min(burn.to, burns[nth + 1]?.from ?? burn.to) }))
}

function medianRate(steps: readonly Step[]): number {
  const rates = steps.flatMap(({ bad, total }) => (total > 0 ? bad / total : [])).sort((a, b) => a - b)
  return rates[Math.floor(rates.length / 2)] ?? 0
}

/** Searches a long burn again, against its own median rate. Returns the outages in it, and the parts between them. */
function splitAtOutages(steps: readonly Step[]): (Run & Pick<Burn, 'isResumed'>)[] {
  const isLong = (steps.at(-1) as Step).to - (steps[0] as Step).from > HIDING.length
  const usualRate = isLong ? medianRate(steps) : 0
  const isOutage = ({ first, last }: Run): boolean =>
    steps.slice(first, last + 1).some(({ bad, total }) => bad >= SLOW.bad && bad >= total * HIDING.rate * usualRate)
  const parts = []
  let next = 0
  for (const outage of usualRate > 0 ? findRuns(steps, usualRate).filter(isOutage) : []) {
    if (outage.first > next) parts.push({ first: next, last: outage.first - 1, isResumed: next > 0 })
    parts.push({ ...outage, isResumed: false })
    next = outage.last + 1
  }
  return next < steps.length ? [...parts, { first: next, last: steps.length - 1, isResumed: next > 0 }] : parts
}

/** Says for each step whether it's a part of a burn: a fast one by itself, or a slow one with the hour around it. */
function burningSteps(steps: readonly Step[], allowed: number): boolean[] {
  const isCalm = (step: Step): boolean => step.since === undefined && !isFastBurn(step, allowed)
  const burning = steps.map((step, at) => {
    if (step.bad <= step.total * allowed) return false
    const hour = steps.slice(Math.max(0, at - STEPS_AROUND), at + STEPS_AROUND + 1).filter(isCalm)
    // A fast burn fills only a part of its first and last steps.
    const isEdge = [steps[at - 1], steps[at + 1]].some((next) => next && isFastBurn(next, allowed))
    const countsAlone = isEdge || step.since !== undefined
    return isFastBurn(step, allowed) || isSlowBurn(countsAlone ? step : sumOf(hour), allowed)
  })
  // The hour around a slow burn's edge is half healthy, and more while the burn is young. So there each step counts by itself.
  function extendBurn(from: number, to: number): void {
    if (!burning[from]) return
    const inner = steps[from] as Step
    const step = steps[to] as Step
    const touches = inner.to === step.from || step.to === inner.from
    if (touches && step.bad > step.total * allowed && isSlowBurn(step, allowed)) burning[to] = true
  }
  for (let at = 1; at < steps.length; at++) extendBurn(at - 1, at)
  for (let at = steps.length - 1; at > 0; at--) extendBurn(at, at - 1)
  return burning
}

/** Joins the burning steps that are at most half an hour apart. */
function findRuns(steps: readonly Step[], allowed: number): Run[] {
  const burning = burningSteps(steps, allowed)
  const runs: Run[] = []
  for (const [at, step] of steps.entries()) {
    if (!burning[at]) continue
    const run = runs.at(-1)
    if (run && (step.since ?? step.from) - (steps[run.last] as Step).to <= JOINED_WITHIN_MS) run.last = at
    else runs.push({ first: at, last: at })
  }
  return runs
}

/** How long the step at an edge of a burn was healthy, if it failed as much as its neighbour for the rest. In whole minutes. */
function healthyTime(edge: Step, neighbour: Step | undefined): Ms {
  const failingShare = neighbour && neighbour.bad > 0 ? edge.bad / edge.total / (neighbour.bad / neighbour.total) : 1
  const minutes = (edge.to - edge.from) / MINUTE_MS
  const mostMinutes = Math.ceil(minutes) - 1
  return failingShare < 1 ? Math.min(mostMinutes, Math.round((1 - failingShare) * minutes)) * MINUTE_MS : 0
}

/** The outermost minute of a burn. `minutes` run from the outside in, and the first `outerCount` lie outside the burn's steps. */
function edgeMinute(minutes: readonly Minute[], outerCount: number, usualRate: number): Minute | undefined {
  const rates = minutes.map(errorRate)
  const peak = Math.max(...rates.slice(outerCount))
  let at = rates.findIndex((rate, nth) => nth >= outerCount && rate >= peak / 2)
  while ((rates[at - 1] ?? 0) > Math.max(usualRate, peak / 20)) at--
  const isOnlySpillover = (rates[at] ?? 0) < SPILLOVER * (rates[at + 1] ?? 0)
  return minutes[isOnlySpillover ? at + 1 : at]
}

const minutesOf = (step: Step | undefined): readonly Minute[] =>
  step?.minutes?.filter(({ from, to }) => from >= step.from && to <= step.to) ?? []

/** The highest error rate that's still usual next to a burn, given the step outside it. */
const calmRate = (outside: Step | undefined, allowed: number): number =>
  SLOW.rate * Math.max(allowed, outside ? errorRate(outside) : 0)

/** When a burn began: to the minute if its first step has been recounted, and otherwise by how much of that step failed. */
function burnStart(steps: readonly Step[], { first, last }: Run, allowed: number): Ms {
  const before = steps[first - 1]
  const edge = steps[first] as Step
  const inner = first < last ? steps[first + 1] : undefined
  if (!edge.minutes) return edge.since ?? edge.from + healthyTime(edge, inner)
  // Errors only show at the next scrape, which may be in the next step.
  const outer = minutesOf(before).slice(-2)
  const minutes = [...outer, ...minutesOf(edge), ...minutesOf(inner).slice(0, 1)]
  return edgeMinute(minutes, outer.length, calmRate(before, allowed))?.from ?? edge.from
}

/** When a burn ended, like `burnStart`. One that's still running ends with the latest step. */
function burnEnd(steps: readonly Step[], { first, last }: Run, allowed: number, start: Ms): Ms {
  const edge = steps[last] as Step
  const latest = steps.at(-1) as Step
  // A step that has only begun may have no scrape yet.
  const isUnscraped = latest.rateNow && latest.total === 0
  const isLatest = edge === latest || (steps[last + 1] === latest && isUnscraped)
  const { rateNow = { bad: 0, total: 0 } } = latest
  const hasStopped = errorRate(rateNow) <= allowed && rateNow.total * errorRate(edge) >= SLOW.bad
  if (isLatest && !hasStopped) return latest.to
  if (!edge.minutes) return edge.to - healthyTime(edge, first < last ? steps[last - 1] : undefined)
  const minutes = [...minutesOf(steps[last - 1]).slice(-1), ...minutesOf(edge)].filter(({ from }) => from >= start)
  return edgeMinute(minutes.toReversed(), 0, calmRate(steps[last + 1], allowed))?.to ?? edge.to
}

function requestsIn(step: Step, span: TimeSpan): number {
  // A step that ends at a gap has all of its requests before that.
  const parts = step.minutes && !step.hasExactEdges ? step.minutes : [step]
  return parts.reduce((sum, part) => sum + (part.total * overlapOf(part, span)) / (part.to - part.from), 0)
}

/** The burn of a run of steps. It has all of their errors, but only the requests between its edges. */
function burnOf(steps: readonly Step[], run: Run, allowed: number): Omit<Burn, 'isResumed'> {
  const from = burnStart(steps, run, allowed)
  const span = { from, to: burnEnd(steps, run, allowed, from) }
  const { bad } = sumOf(steps.slice(run.first, run.last + 1))
  const total = steps
    .slice(Math.max(0, run.first - 1), run.last + 1)
    .reduce((sum, step) => sum + requestsIn(step, span), 0)
  return { ...span, bad, total: Math.max(bad, total), isInGap: steps[run.first]?.since !== undefined }
}

/** Errors are far worse once their rate is this many times as high, or this much higher. */
const FAR_WORSE = { times: 3, by: 0.5 }

/** The first step after a stretch of time that holds deploys, and fails far more than any step in that stretch. */
export function findWorsening(steps: readonly Step[], known: TimeSpan, allowed: number): Step | undefined {
  const rates = steps.filter(({ from, to }) => to > known.from && from < known.to).map(errorRate)
  const worstRate = rates.reduce((a, b) => Math.max(a, b), 0)
  const farWorseRate = Math.min(worstRate * FAR_WORSE.times, worstRate + FAR_WORSE.by)
  return steps.find((step) => step.from >= known.to && errorRate(step) > farWorseRate && holdsDeploys(step, allowed))
}

/** The largest few, in their original order. */
export function largestBurns<T>(burns: readonly T[], most: number, sizeOf: (burn: T) => number): T[] {
  const largest = burns.toSorted((a, b) => sizeOf(b) - sizeOf(a)).slice(0, most)
  return burns.filter((burn) => largest.includes(burn))
}
