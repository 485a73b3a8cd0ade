// How fast a measured SLO's running burn spends its budget right now, going by the last scrapes.

import type { Counts } from '../../../core/services/prometheus.ts'
import { percentText } from '../../../format/numbers.ts'
import { type Ratio, toNumber } from '../../../math/rational.ts'
import { type Burn, errorRate } from '../../../prometheus/burns.ts'
import { isBucket, STEP_MS } from '../../../prometheus/indicator.ts'
import { shortTimeText } from '../../../values/time-text.ts'
import type { SloStatus } from '../../declarations/domain/budget.ts'
import {
  allowedErrorRate,
  budgetShareSpent,
  countsRequests,
  isMeasured,
  type MeasuredStatus,
  notableBurns,
} from './measured.ts'

export interface RunningBurn {
  readonly burn: Burn
  /** What's counted in a minute. */
  readonly rate: Counts
}

/** Undefined unless a burn reaches into the last five minutes of a period that is running, and counts. */
export function runningBurn(status: MeasuredStatus): RunningBurn | undefined {
  const { measured, period, clock } = status
  const now = clock.now.epochMilliseconds
  const last = measured.counted.at(-1)
  if (period.to < now || !last || last !== measured.steps.at(-1) || now - last.to > STEP_MS) return undefined
  // A gauge's step is a mean of its samples, so it needs no recount.
  const rate = countsRequests(status) ? last.rateNow : { bad: 60 * errorRate(last), total: 60 }
  const burn = rate && rate.total > 0 ? notableBurns(status, undefined, 0).at(-1) : undefined
  return rate && burn && burn.to > now - STEP_MS ? { burn, rate } : undefined
}

/** The seconds of a window's budget that go in a second. */
export function spendingRate(status: MeasuredStatus, { rate }: RunningBurn, budget: Ratio): number {
  const { measured, period } = status
  const allowed = allowedErrorRate(status)
  // Until data leaves a rolling window, each request adds to its budget.
  const isGrowing = period.kind === 'rolling' && (measured.steps[0]?.from ?? 0) > period.from + STEP_MS
  const bad = rate.bad > allowed * rate.total ? rate.bad - (isGrowing ? allowed * rate.total : 0) : 0
  return (budgetShareSpent(status, bad) * toNumber(budget)) / 60
}

/** Sets the rate now beside the burn's average, with a space before it. */
export function rateNowText(status: MeasuredStatus, { burn, rate }: RunningBurn): string {
  const [latest, mean] = [rate, burn].map((counts) => percentText(Math.min(1, Math.max(0, errorRate(counts)))))
  const average = burn.isInGap ? '' : `, against ${mean} on average since ${shortTimeText(burn.from, status.clock)}`
  const failing = isBucket(status.measured.indicator.selector) ? 'too slow' : 'failing'
  return ` ${latest} ${countsRequests(status) ? `of requests are ${failing}` : 'is down'} now${average}.`
}

/** The running burn's rate, as a multiple of what the SLO allows. 0 without one. */
export function burnRateNow(status: SloStatus): number {
  const running = isMeasured(status) && runningBurn(status)
  return running ? errorRate(running.rate) / allowedErrorRate(status) : 0
}

/** Names a burn that still goes faster than the SLO allows, with a space before it. Empty if there's none. */
export function stillBurningText(status: SloStatus): string {
  const rate = burnRateNow(status)
  if (rate <= 1) return ''
  return ` ${status.slo.name} is still burning its budget, at ${Number(rate.toFixed(1))} times the rate that its SLO allows.`
}
