// Finds the burns in a list of steps: the times when the error budget went much faster than it may.

import type { Counts, Step, TimeSpan } from '../declarations/domain/prometheus.ts'
import type { Ms } from '../store/schema.ts'
import { sumOf } from './steps.ts'

export interface Burn extends TimeSpan, Counts {
  /** It happened at some time in this span, during which nothing was scraped. */
  readonly isInGap: boolean
  /** It's the rest of a slow burn after a sharper one, so nothing began at its start. */
  readonly isResumed: boolean
}

const MINUTE_MS = 60_000
const FAST = { bad: 5, rate: 10 }
/** For the hour around a step. */
const SLOW = { bad: 10, rate: 2 }
const STEPS_AROUND = 6
const JOINED_WITHIN_MS = 30 * MINUTE_MS
/** A burn this long may hide an outage, which fails at least this many times as much as the burn usually does. */
const HIDING = { length: 6 * 60 * MINUTE_MS, rate: 5 }

const reaches = ({ bad, total }: Counts, least: typeof FAST, allowed: number): boolean =>
  // At a target of 90% or less, even a full outage has a burn rate of 10 at most.
  bad >= least.bad && bad >= total * Math.min(0.5, least.rate * allowed)

/** @param allowed the share that may fail, 0.001 for 99.9% */
export const isFastBurn = (counts: Counts, allowed: number): boolean => reaches(counts, FAST, allowed)

/** The indexes of a burn's first and last step. */
interface Run {
  first: number
  last: number
}

/** In the order of their starts, however small. No two overlap. */
export function findBurns(steps: readonly Step[], allowed: number): readonly Burn[] {
  return findRuns(steps, allowed).flatMap(({ first, last }) => {
    const own = steps.slice(first, last + 1)
    return splitAtOutages(own).map((part) => ({
      ...burnOf(own.slice(part.first, part.last + 1), first + part.last === steps.length - 1),
      isResumed: part.isResumed,
    }))
  })
}

function medianRate(steps: readonly Step[]): number {
  const rates = steps.flatMap(({ bad, total }) => (total > 0 ? bad / total : [])).sort((a, b) => a - b)
  return rates[Math.floor(rates.length / 2)] ?? 0
}

/** Searches a long burn again, against its own median rate. Returns the outages in it, and the parts between them. */
function splitAtOutages(steps: readonly Step[]): (Run & Pick<Burn, 'isResumed'>)[] {
  const isLong = (steps.at(-1) as Step).to - (steps[0] as Step).from > HIDING.length
  const usual = isLong ? medianRate(steps) : 0
  const isOutage = ({ first, last }: Run): boolean =>
    steps.slice(first, last + 1).some(({ bad, total }) => bad >= SLOW.bad && bad >= total * HIDING.rate * usual)
  const parts = []
  let next = 0
  for (const outage of usual > 0 ? findRuns(steps, usual).filter(isOutage) : []) {
    if (outage.first > next) parts.push({ first: next, last: outage.first - 1, isResumed: next > 0 })
    parts.push({ ...outage, isResumed: false })
    next = outage.last + 1
  }
  return next < steps.length ? [...parts, { first: next, last: steps.length - 1, isResumed: next > 0 }] : parts
}

function findRuns(steps: readonly Step[], allowed: number): Run[] {
  const isCalm = (step: Step): boolean => step.since === undefined && !isFastBurn(step, allowed)
  const runs: Run[] = []
  steps.forEach((step, at) => {
    if (step.bad <= step.total * allowed) return
    const hour = steps.slice(Math.max(0, at - STEPS_AROUND), at + STEPS_AROUND + 1).filter(isCalm)
    // A fast burn fills only a part of its first and last steps.
    const isEdge = [steps[at - 1], steps[at + 1]].some((next) => next && isFastBurn(next, allowed))
    const slowCounts = isEdge || step.since !== undefined ? step : sumOf(hour)
    if (!isFastBurn(step, allowed) && !reaches(slowCounts, SLOW, allowed)) return
    const run = runs.at(-1)
    if (run && (step.since ?? step.from) - (steps[run.last] as Step).to <= JOINED_WITHIN_MS) run.last = at
    else runs.push({ first: at, last: at })
  })
  return runs
}

/** How long the step at an edge of a burn was healthy, if it failed as much as its neighbour for the rest. In whole minutes. */
function healthyTime(edge: Step, inner: Step | undefined): Ms {
  const part = inner && inner.bad > 0 ? edge.bad / edge.total / (inner.bad / inner.total) : 1
  return part < 1 ? Math.min(4, Math.round(((1 - part) * (edge.to - edge.from)) / MINUTE_MS)) * MINUTE_MS : 0
}

function burnOf(steps: readonly Step[], isRunning: boolean): Omit<Burn, 'isResumed'> {
  const [first, last] = [steps[0], steps.at(-1)] as [Step, Step]
  const before = first.since === undefined ? healthyTime(first, steps[1]) : 0
  const after = isRunning ? 0 : healthyTime(last, steps.at(-2))
  const { bad, total } = sumOf(steps)
  const outside = (first.total * before) / (first.to - first.from) + (last.total * after) / (last.to - last.from)
  return {
    from: first.since ?? first.from + before,
    to: last.to - after,
    bad,
    total: Math.max(bad, total - outside),
    isInGap: first.since !== undefined,
  }
}
