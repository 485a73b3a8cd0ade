// Picks the steps that are worth counting again from raw samples, and puts the exact counts and edges in.
//
// A five-minute difference loses what a pod counted before it restarted, and can't say in which minute a burn or a gap began.
// Raw samples can, but a month of them would be far too many.

import { LRUCache } from 'lru-cache'
import type { Indicator, Objective, Step } from '../../core/services/prometheus.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../values/time.ts'
import type { TimeSpan } from '../../values/types.ts'
import { type Burn, findBurns, isSlowBurn } from './burns.ts'
import { type Chunks, FRESH_MS, spansOf } from './chunks.ts'
import { floorTo, overlapOf } from './counts.ts'
import { STEP_MS } from './indicator.ts'
import type { CounterIndicator, Recount } from './recount.ts'
import { readSteps, settledAt } from './steps.ts'

/** With its margins, that's 150,000 samples of 2,000 series that are scraped every 15 seconds. */
const BLOCK_MS = 3 * STEP_MS
/** The limit is for each day, so that a day has the same figures in every period. */
const BLOCKS_A_DAY = 24
/** Of a longer burn, only the edges and the restarts are read. */
const WHOLE_BURN_MS = 3 * HOUR_MS
/** As a share of the window's budget. No list has a burn this small. */
const SMALLEST_BURN = 0.003

function blockStartsOf({ from, to }: TimeSpan): Ms[] {
  const first = floorTo(from, BLOCK_MS)
  return Array.from({ length: Math.ceil((to - first) / BLOCK_MS) }, (_, nth) => first + nth * BLOCK_MS)
}

/** The span in which a burn's edge really lies, since five-minute steps can put it this far off. */
const edgeMargin = (at: Ms): TimeSpan => ({ from: at - STEP_MS, to: at + STEP_MS })

const isRunningAt = ({ to }: Burn, now: Ms): boolean => to > now - STEP_MS

/** The burns that are worth an exact count: the running one first, and then the largest. */
function burnsToRecount(steps: readonly Step[], { allowed, windowMs }: Objective, latest: Ms): Burn[] {
  const isRunning = (burn: Burn): boolean => isRunningAt(burn, latest)
  const cost = ({ from, to, bad, total }: Burn): number => ((bad / total) * (to - from)) / (allowed * windowMs)
  return findBurns(steps, allowed)
    .filter((burn) => isRunning(burn) || cost(burn) >= SMALLEST_BURN)
    .sort((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || b.bad - a.bad)
}

/** The latest steps in which a burn may have begun. Only their samples show how much is failing now. */
function possibleNewBurns(steps: readonly Step[], { allowed }: Objective, latest: Ms): Burn[] {
  const recent = steps.filter((step) => step.to > latest - STEP_MS && isSlowBurn(step, allowed))
  return recent.map((step) => ({ ...step, isInGap: false, isResumed: false }))
}

/** The parts of a burn between its edges in which errors may have been lost. */
async function doubtfulParts(chunks: Chunks, selector: string, burn: Burn, now: Ms): Promise<TimeSpan[]> {
  if (burn.to - burn.from <= WHOLE_BURN_MS) return [burn]
  const parts: TimeSpan[] = []
  for (const span of spansOf(burn, now)) {
    const { values } = await chunks.get('resets', selector, span, now)
    values.forEach((resets, nth) => {
      const from = span.from + nth * STEP_MS
      if (resets > 0) parts.push({ from, to: from + STEP_MS })
    })
  }
  return parts.filter((part) => overlapOf(part, burn) > 0)
}

/** The spans to recount at each gap: the two steps before it, since the last may only repeat an older sample, and the one after. */
function gapEdges(steps: readonly Step[], end: Ms): TimeSpan[] {
  return steps.flatMap((step, nth) => {
    const next = steps[nth + 1]
    if ((next?.from ?? end) <= step.to) return []
    return [{ from: step.from - STEP_MS, to: step.to }, ...(next ? [next] : [])]
  })
}

/** Gives a step the counts of its recount, unless the step knows better. */
function withExactCounts(
  step: Step,
  previous: Step | undefined,
  recount: Recount | undefined,
  indicator: Indicator,
): Step {
  const exact = recount?.steps.find(({ from }) => from === step.from)
  // Only the steps know what a series had counted before a long gap.
  if (!exact || step.hasResumed || previous?.to !== step.from) return step
  const rateNow = step.to === recount?.to ? recount.rateNow : undefined
  // A difference finds more errors if they arrived late, or if a burst of them began a series at a quiet time.
  if (indicator.kind === 'errors' && step.bad > exact.bad + 0.5) return { ...step, rateNow }
  return { ...step, bad: exact.bad, total: Math.max(exact.bad, exact.total), minutes: exact.minutes, rateNow }
}

const nearestMinute = (at: Ms): Ms => Math.round(at / MINUTE_MS) * MINUTE_MS

/** Cuts a step down to the time that was sampled, on each side that has a gap. It keeps a minute at least. */
function trimmedTo(sampled: TimeSpan, step: Step, isAfterGap: boolean, isBeforeGap: boolean): Step {
  const from = isAfterGap
    ? Math.max(step.from, Math.min(nearestMinute(sampled.from), step.to - MINUTE_MS))
    : step.from
  const to = isBeforeGap ? Math.min(step.to, Math.max(nearestMinute(sampled.to), from + MINUTE_MS)) : step.to
  return { ...step, from, to, hasExactEdges: true }
}

/** Drops steps without samples, ends a step before a gap with its last sample, and begins one after a gap with its first. */
function withGapEdges(all: readonly Step[], recountOf: (step: Step) => Recount | undefined, end: Ms): Step[] {
  const sampledOf = (step: Step) => recountOf(step)?.steps.find(({ from }) => from === step.from)?.sampled
  const isEmpty = (step: Step): boolean => step.to - step.from === STEP_MS && sampledOf(step) === undefined
  const steps = all.filter((step) => !(step.minutes && isEmpty(step)))
  const trimmed = steps.map((step, nth) => {
    const isAfterGap = (steps[nth - 1]?.to ?? step.from) < step.from
    const isBeforeGap = step.to < (steps[nth + 1]?.from ?? end)
    const sampled = (isAfterGap || isBeforeGap) && sampledOf(step)
    return sampled ? trimmedTo(sampled, step, isAfterGap, isBeforeGap) : step
  })
  return trimmed.map((step, nth) => (step.since ? { ...step, since: trimmed[nth - 1]?.to } : step))
}

function runningBlock(now: Ms): TimeSpan {
  const to = floorTo(now, FRESH_MS)
  return { from: floorTo(to - 1, BLOCK_MS), to }
}

/**
 * Reads the steps during a running burn. That's recounted anyway, so the recount stands in for the running step's queries.
 * Undefined if those are needed after all, or the burn is over. What it has read is in the cache then.
 */
async function readStepsInBurn(
  chunks: Chunks,
  indicator: CounterIndicator,
  { allowed }: Objective,
  span: TimeSpan,
  askedAt: Ms,
): Promise<readonly Step[] | undefined> {
  const now = settledAt(askedAt)
  const runningFrom = floorTo(now, STEP_MS)
  const [recount, finished] = await Promise.all([
    chunks.recount(indicator, runningBlock(now), now),
    readSteps(chunks, indicator, { ...span, to: runningFrom }, askedAt, true),
  ])
  if (recount.to === runningFrom) return finished
  const running = recount.steps.at(-1)
  if (!running || !recount.hasWholeLastStep || finished.at(-1)?.to !== runningFrom) return undefined
  // The busiest step decides whether a new series' first value is believed.
  if (finished.every(({ total }) => total < running.total)) return undefined
  const { from, to, bad, total } = running
  const steps = [...finished, { from, to, bad, total, hasResumed: false }]
  return findBurns(steps, allowed).some((burn) => isRunningAt(burn, now)) ? steps : undefined
}

/** The blocks to read from raw samples, and the starts of those in which errors may have been lost. */
async function chooseBlocks(
  chunks: Chunks,
  { selector }: Indicator,
  steps: readonly Step[],
  burns: readonly Burn[],
  end: Ms,
  now: Ms,
): Promise<{ blocks: TimeSpan[]; doubtful: Set<Ms> }> {
  const doubtfulSpans: TimeSpan[] = []
  for (const burn of burns) doubtfulSpans.push(...(await doubtfulParts(chunks, selector, burn, now)))
  const edges = burns.flatMap(({ from, to }) => [edgeMargin(to), edgeMargin(from)])
  const blockStarts = new Set([...edges, ...gapEdges(steps, end), ...doubtfulSpans].flatMap(blockStartsOf))
  const blocks = [...Map.groupBy(blockStarts, (from) => floorTo(from, DAY_MS)).values()]
    .flatMap((ofDay) => ofDay.slice(0, BLOCKS_A_DAY))
    .map((from) => ({ from, to: Math.min(from + BLOCK_MS, end) }))
  return {
    blocks: blocks.filter(({ from, to }) => from < to),
    doubtful: new Set(doubtfulSpans.flatMap(blockStartsOf)),
  }
}

/** Puts the exact counts into the steps. One in a doubtful block that couldn't be recounted is marked as rough. */
function withRecounts(
  steps: readonly Step[],
  recounts: ReadonlyMap<Ms, Recount>,
  doubtful: ReadonlySet<Ms>,
  indicator: Indicator,
  end: Ms,
): Step[] {
  const recountOf = ({ from }: Step): Recount | undefined => recounts.get(floorTo(from, BLOCK_MS))
  const counted = steps.map((step, nth) => {
    const recount = recountOf(step)
    const isRough = !recount?.steps[0] && doubtful.has(floorTo(step.from, BLOCK_MS))
    return isRough ? { ...step, isRough } : withExactCounts(step, steps[nth - 1], recount, indicator)
  })
  return withGapEdges(counted, recountOf, end)
}

/** Returns a function that reads the steps with samples that touch a span, in order. That rejects with NoData. */
export function createStepReader(chunks: Chunks) {
  /** When a burn was last seen running. It only decides the order of requests, and which are spared. */
  const lastBurningAt = new LRUCache<string, Ms>({ max: 500 })

  async function findStepsAndBurns(indicator: CounterIndicator, objective: Objective, span: TimeSpan, askedAt: Ms) {
    const now = settledAt(askedAt)
    const key = JSON.stringify([indicator, objective.allowed])
    const reachesNow = span.to >= runningBlock(now).to
    const expectsBurn = reachesNow && now - (lastBurningAt.get(key) ?? 0) < HOUR_MS
    const stepsInBurn = expectsBurn ? await readStepsInBurn(chunks, indicator, objective, span, askedAt) : undefined
    const steps = stepsInBurn ?? (await readSteps(chunks, indicator, span, askedAt))
    const burns = [...burnsToRecount(steps, objective, now), ...possibleNewBurns(steps, objective, now)]
    if (burns.some((burn) => isRunningAt(burn, now))) lastBurningAt.set(key, now)
    else if (reachesNow) lastBurningAt.delete(key)
    return { steps, burns }
  }

  return async (
    indicator: Indicator,
    objective: Objective,
    span: TimeSpan,
    askedAt: Ms,
  ): Promise<readonly Step[]> => {
    const overlapsSpan = (each: TimeSpan): boolean => overlapOf(each, span) > 0
    if (indicator.total === undefined) return (await readSteps(chunks, indicator, span, askedAt)).filter(overlapsSpan)
    const now = settledAt(askedAt)
    const end = spansOf(span, now).at(-1)?.to ?? now
    const { steps, burns } = await findStepsAndBurns(indicator, objective, span, askedAt)
    const { blocks, doubtful } = await chooseBlocks(chunks, indicator, steps, burns, end, now)
    const recounts = new Map<Ms, Recount>()
    // One after the other, as the steps are read.
    for (const block of blocks)
      if (overlapsSpan({ from: block.from - STEP_MS, to: block.to + STEP_MS }))
        recounts.set(block.from, await chunks.recount(indicator, block, now))
    return withRecounts(steps, recounts, doubtful, indicator, end).filter(overlapsSpan)
  }
}
