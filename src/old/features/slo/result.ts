// Whether an SLO met its target in a period, with the figures that a report and its picture give for that. No verdict goes by it.

import { WIDE_END_MS } from '../../../assistant/talk/reading/told-phase.ts'
import { abs, compare, equal, mul, type Ratio, ratio, sign } from '../../../math/rational.ts'
import type { BudgetStatus, SloStatus } from '../../declarations/domain/budget.ts'
import type { Size } from '../../store/slos.ts'
import { bareAmountText } from './amounts.ts'
import { isUntracked } from './ledger.ts'
import { countsRequests, isPace, overWholePeriod } from './measured.ts'
import { estimateBudget, twoDigits, wholeEstimate } from './pending/estimate.ts'
import { assessmentOf, holdsEitherWay } from './pending/verdict.ts'
import { amountRangeText, atBound, isNarrow, percentRangeText, type SecondsRange, unitOf } from './range.ts'
import { inWholeEvents } from './whole-events.ts'

/** The worst comes first. It's `open` if the range spans the budget and no estimate decides it, and `off-track` if only the pace so far misses. */
export const RESULT_LABELS = {
  missed: 'Missed',
  'probably-missed': 'Probably missed',
  'off-track': 'Off track',
  close: 'Too close to call',
  open: "Can't tell",
  'probably-met': 'Probably met',
  met: 'Met',
  unknown: 'No data',
  untracked: 'No record',
} as const

export type SloResult = keyof typeof RESULT_LABELS

export const RESULTS = Object.keys(RESULT_LABELS) as SloResult[]

/** An estimate within this share of the budget may well be on the wrong side of it. */
const TOO_CLOSE = ratio(1, 4)

const isClose = ({ left, budget }: SloStatus): boolean => compare(abs(left), mul(budget, TOO_CLOSE)) <= 0

/** Whether a doubt, such as a correction that waits, may take much off the outages that count. */
function mayBeLess(status: SloStatus): boolean {
  const { best, likely } = assessmentOf(status)
  return !isNarrow([best.spent, atBound(likely, 'least').spent], status)
}

function mayBeMore(status: SloStatus): boolean {
  const { worst, likely } = assessmentOf(status)
  return !worst || !isNarrow([atBound(likely, 'most').spent, worst.spent], status)
}

/** An estimate only covers the size of outages, so there's none while anything else is in doubt. */
export function estimateOf(status: SloStatus): SloStatus | undefined {
  return mayBeLess(status) || mayBeMore(status) ? undefined : wholeEstimate(assessmentOf(status).likely)
}

/** An end that nobody has hinted at is too weak a ground for good news. So is a start that nobody saw, and that may be hours earlier. */
function hasBlindEdge({ ending, phases: [first] }: Size): boolean {
  const { from = 0, earliest = from, guessed } = first ?? {}
  return ending !== 'over' || (guessed?.includes('from') === true && from - earliest > WIDE_END_MS)
}

function estimatedResult(status: SloStatus): SloResult {
  const { best, likely } = assessmentOf(status)
  if (!best.met) return 'probably-missed'
  // Outages without an estimate can only add to this one.
  const partial = estimateBudget(likely).status
  if (!partial.met && !isClose(partial) && !mayBeLess(status)) return 'probably-missed'
  const estimate = estimateOf(status)
  if (!estimate) return 'open'
  if (isClose(estimate)) return 'close'
  return likely.incidents.some(({ size }) => size && hasBlindEdge(size)) ? 'open' : 'probably-met'
}

/** For a pace that misses the target. More traffic than so far would make a budget in requests larger. */
function resultOfPace(status: SloStatus): SloResult {
  const whole = overWholePeriod(assessmentOf(status).certain)
  if (whole.met) return 'off-track'
  return countsRequests(status) && isClose(whole) ? 'probably-missed' : 'missed'
}

export function resultOf(status: BudgetStatus): SloResult {
  if ('problem' in status) return 'unknown'
  const holds = holdsEitherWay(assessmentOf(status))
  if (holds === false && isPace(status)) return resultOfPace(status)
  // Only a whole period's budget can be missed, so a pace in doubt has no estimate of that.
  if (holds === undefined && isPace(status)) return 'open'
  if (holds === undefined) return estimatedResult(status)
  if (isUntracked(status)) return 'untracked'
  return holds ? 'met' : 'missed'
}

export interface ShownResult {
  readonly result: SloResult
  readonly label: string
}

export function shownResult(status: BudgetStatus): ShownResult {
  const result = resultOf(status)
  const isRunning = status.period.to > status.clock.now.epochMilliseconds
  return { result, label: result === 'met' && isRunning ? 'Met so far' : RESULT_LABELS[result] }
}

/** Those with the same result keep their order. */
export function inOrderOfResults(statuses: readonly BudgetStatus[]): BudgetStatus[] {
  const groups = Map.groupBy(statuses, resultOf)
  return RESULTS.flatMap((result) => groups.get(result) ?? [])
}

export function isExact(status: SloStatus): boolean {
  const { best, worst } = assessmentOf(status)
  return worst !== undefined && equal(best.spent, worst.spent)
}

export interface Usage {
  /** Such as "47", "about 63 (22 to 130)", "22 to 130" or "at least 22". */
  readonly used: string
  readonly allowed: string
  /** Such as "minute". Empty if both are shares of the budget, because Prometheus counts requests. */
  readonly unit: string
}

const isInShares = (status: SloStatus): boolean => !status.traffic && countsRequests(status) && sign(status.budget) > 0

const withoutUnit = (amount: string): string => amount.replace(/ [a-z]+$/, '')

const exactCount = (seconds: Ratio, status: SloStatus): string =>
  withoutUnit(bareAmountText(status, seconds, 'document'))

const rangeCount = (range: SecondsRange, status: SloStatus): string =>
  isInShares(status) ? percentRangeText(range, status) : withoutUnit(amountRangeText(range, status))

/** The least, the estimate and the most that is spent, each against the budget of the whole period. */
export function spendingOf(status: SloStatus) {
  const { best, worst } = assessmentOf(status)
  const estimate = estimateOf(status)
  return {
    best: overWholePeriod(best),
    estimate: estimate && overWholePeriod(estimate),
    worst: worst && overWholePeriod(worst),
  }
}

function usedText(given: SloStatus): string {
  const { best, estimate, worst } = spendingOf(given)
  const status = overWholePeriod(given)
  if (!worst) return sign(best.spent) > 0 ? `at least ${rangeCount([best.spent, best.spent], status)}` : 'unknown'
  if (isExact(given)) return exactCount(best.spent, status)
  const range: SecondsRange = [best.spent, worst.spent]
  const bounds = rangeCount(range, status)
  if (!estimate || isInShares(status) || bounds.startsWith('about')) return bounds
  return `about ${twoDigits(mul(estimate.spent, unitOf(status).perSecond))} (${bounds})`
}

export function usageOf(status: SloStatus): Usage {
  const whole = overWholePeriod(status)
  return {
    used: usedText(status),
    allowed: exactCount(inWholeEvents(whole.budget, whole), whole),
    unit: isInShares(whole) ? '' : unitOf(whole).name,
  }
}
