// Finds what's wrong with a connected SLO right now, whatever is left of its budget. It's all pure.

import { compact } from '../../../core/reply.ts'
import type { Counts } from '../../../core/services/prometheus.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { maintenanceIn } from '../../../values/hours/counted.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { type Burn, findBurns, findWorsening, HOLDING, holdsDeploys, isFastBurn } from '../../prometheus/burns.ts'
import { errorRate, findDataGaps, sumOf } from '../../prometheus/counts.ts'
import { STEP_MS } from '../../prometheus/indicator.ts'
import type { Budget } from '../budget.ts'
import { countsRequests, type Measured, withoutWork, workIn } from './measure.ts'

export type Trouble =
  /** At a rate of 6 or more. */
  | { readonly kind: 'burning' }
  /** That may be a broken scrape as well as a dead service. */
  | { readonly kind: 'silent'; readonly lacks: 'data' | 'requests'; readonly since: Ms }

/** What was wrong in the last step before a time: no data, no requests, or a fast burn. */
function troubleAt(at: Ms, measured: Measured, { period, incidents, now }: Budget): Trouble | undefined {
  const steps = measured.steps.filter(({ from }) => from < at)
  const stopped = findDataGaps(steps, { from: period.from, to: at }).find(({ to }) => to === at)
  if (stopped) return { kind: 'silent', lacks: 'data', since: stopped.from }
  const latest = steps.filter(({ to }) => to > at - STEP_MS)
  // A dead service gets no requests and so counts no errors, which would look healthy.
  const before = steps.slice(0, steps.findLastIndex(({ total }) => total > 0) + 1)
  // The first step may be empty because the data begins in it.
  const isNeverIdle = before.slice(1).every(({ total }) => total > 0)
  if (sumOf(latest).total === 0 && isNeverIdle)
    return { kind: 'silent', lacks: 'requests', since: before.at(-1)?.to ?? at }
  const counted = withoutWork(latest, workIn(incidents, measured, now))
  // The last steps are still half healthy while a burn is young.
  const recent = compact([sumOf(counted), counted.at(-1)?.rateNow])
  return recent.some((counts) => holdsDeploys(counts, measured.allowedRate)) ? { kind: 'burning' } : undefined
}

/** What's wrong with a connected SLO right now: a fast burn, or silence. Undefined if nothing is, or its period isn't running. */
export function troubleOf(budget: Budget): Trouble | undefined {
  // With little traffic, only the whole burn has enough errors to be believed.
  return latestTrouble(budget) ?? (burnRateNow(budget) >= HOLDING.rate ? { kind: 'burning' } : undefined)
}

/** What's wrong in the last step, unless a maintenance window explains it. */
function latestTrouble(budget: Budget): Trouble | undefined {
  const { measured, period, now } = budget
  if (!measured || period.to < now) return undefined
  const trouble = troubleAt(now, measured, budget)
  if (!trouble) return undefined
  const window = maintenanceIn({ ...period, from: now - 7 * DAY_MS, to: now }).find(({ to }) => to === now)
  // Trouble in a maintenance window only counts if it was there before.
  return window && !troubleAt(window.from, measured, budget) ? undefined : trouble
}

/** As a share of the budget. */
export const SMALLEST_BURN = 0.01

/** The burns that took at least `SMALLEST_BURN`, in order. */
export function notableBurns({ measured, allowed }: Budget): Burn[] {
  if (!measured) return []
  return measured.burns.filter(({ bad }) => bad * toNumber(measured.secondsEach) >= SMALLEST_BURN * toNumber(allowed))
}

export interface RunningBurn {
  readonly burn: Burn
  /** What's counted in a minute, going by the last scrapes. */
  readonly rate: Counts
}

/** The burn that is going on, with its latest rate. Undefined unless one reaches into the last five minutes of a running period, and counts. */
export function runningBurnOf({ measured, period, now }: Budget): RunningBurn | undefined {
  const last = measured?.counted.at(-1)
  if (!measured || !last || period.to < now) return undefined
  const isUpToDate = last === measured.steps.at(-1) && now - last.to <= STEP_MS
  if (!isUpToDate) return undefined
  // A gauge's step is a mean of its samples, so it needs no recount.
  const rate = countsRequests(measured) ? last.rateNow : { bad: 60 * errorRate(last), total: 60 }
  const burn = measured.burns.at(-1)
  return rate && rate.total > 0 && burn && burn.to > now - STEP_MS ? { burn, rate } : undefined
}

/** How many times faster than its SLO allows the budget is burning right now, or 0 without a running burn. */
export function burnRateNow(budget: Budget): number {
  const running = runningBurnOf(budget)
  return running && budget.measured ? errorRate(running.rate) / budget.measured.allowedRate : 0
}

/** Whether Prometheus has gone silent or begun to burn since a time. A burn that was going on is new once it turns into a fast one, or gets far worse. */
export function hasTroubleSince(budget: Budget, since: Ms): boolean {
  const { measured, problem } = budget
  if (!measured) return problem !== undefined
  const trouble = troubleOf(budget)
  if (trouble?.kind === 'silent' && trouble.since > since) return true
  // A young burn may not fill a step yet, and outside service hours no step counts.
  if (trouble?.kind === 'burning') {
    const burn = findBurns(measured.steps, measured.allowedRate).at(-1)
    // The last scrape is always a little older than an override that has just been made.
    if (!burn || burn.from > since || burn.to < Math.min(since, budget.now - STEP_MS)) return true
  }
  // The step in which it was decided is still half healthy if the burn was young, so the next one is known too.
  if (findWorsening(measured.counted, { from: since - HOUR_MS, to: since + STEP_MS }, measured.allowedRate))
    return true
  const steps = measured.counted.filter(({ to }) => to > since - STEP_MS)
  return [holdsDeploys, isFastBurn].some((reaches) => {
    const burning = steps.map((step) => reaches(step, measured.allowedRate))
    return steps.some(({ from }, at) => from >= since && burning[at] && !burning[at - 1])
  })
}
