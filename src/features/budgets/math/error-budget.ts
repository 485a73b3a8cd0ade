// Error budgets in time and in events: 99.9% over 30 days allows 43m12s. Like all of math/, it's pure and uses exact ratios.
// An overspent budget stays negative, because people ask how far over they are.
// In formulas, S is the target and W the window. Shares run from 0 to 1, times are exact seconds, and windows are longer than zero.

import {
  add,
  ceil,
  compare,
  complement,
  div,
  floor,
  least,
  mul,
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  sum,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'

/** A stretch of trouble. Stretches given together do not overlap: `mergeOutages` sees to that. */
export interface WeightedDowntime {
  readonly seconds: Ratio
  /** The share of the traffic that failed, 0 to 1. */
  readonly impact: Ratio
  /** When it began, in milliseconds since 1970. */
  readonly from?: bigint
}

export interface TimeBudget {
  readonly budget: Ratio
  readonly spent: Ratio
  /** Below zero where more was spent than there was. */
  readonly remaining: Ratio
  /** Share of the budget; null where there is no budget at all (a target of 1). */
  readonly spentRatio: Ratio | null
  readonly remainingRatio: Ratio | null
  /** The SLI: 1 - spent / window. Not cut off at 0 when more is said to be spent than the window is long. */
  readonly availability: Ratio
  readonly met: boolean
}

/** The error budget, in the unit of the window: 99.9% of 30 days allows 43m12s (SRE Workbook, ch. 2). */
export const budgetOf = (target: Ratio, window: Ratio): Ratio => mul(complement(target), window)

/**
 * What outages leave of a budget in seconds. Each counts by its impact, so one that hit a fifth of the users is a fifth of an outage
 * ("The Calculus of Service Availability"). `prior` is the share that was spent before. Exactly on budget is met. An empty window throws.
 */
export function timeBudget(given: {
  readonly target: Ratio
  readonly window: Ratio
  readonly outages: readonly WeightedDowntime[]
  readonly prior?: Ratio
}): TimeBudget {
  const budget = budgetOf(given.target, given.window)
  const down = sum(given.outages.map(({ seconds, impact }) => mul(seconds, impact)))
  const spent = add(down, mul(given.prior ?? ZERO, budget))
  const remaining = sub(budget, spent)
  return {
    budget,
    spent,
    remaining,
    spentRatio: share(spent, budget),
    remainingRatio: share(remaining, budget),
    availability: complement(div(spent, given.window)),
    met: sign(remaining) >= 0,
  }
}

interface EventBudget {
  /** `(1 - S) * N`, exactly. */
  readonly budget: Ratio
  /** Whole events: the budget, floored. */
  readonly allowed: bigint
  readonly bad: bigint
  /** How many more may fail: allowed - bad, and less what was spent before. Below zero when overspent. */
  readonly remaining: bigint
  /** Of the exact budget, not of the floored one. Null without a budget: a target of 1, or no events. */
  readonly spentRatio: Ratio | null
  readonly remainingRatio: Ratio | null
  /** Share of good events; null where there were none to judge by. */
  readonly sli: Ratio | null
  readonly met: boolean | null
}

/**
 * The budget in events, `(1 - S) * N`: 36,632.53 allows 36,632, a part of a request cannot fail. SRE Workbook, ch. 2, table
 * 2-4. `bad` is at most `total`. `prior`, the share of the budget that was gone before, counts as failed events in every
 * figure but `bad`. Without events nothing is known: ratios, `sli` and `met` are null, and nothing is spent.
 */
export function eventBudget(given: { target: Ratio; total: bigint; bad: bigint; prior?: Ratio }): EventBudget {
  const { target, total, bad } = given
  const budget = budgetOf(target, ratio(total))
  const spent = add(ratio(bad), mul(given.prior ?? ZERO, budget))
  const remaining = sub(budget, spent)
  return {
    budget,
    allowed: floor(budget),
    bad,
    remaining: floor(remaining),
    spentRatio: share(spent, budget),
    remainingRatio: share(remaining, budget),
    sli: total === 0n ? null : complement(div(spent, ratio(total))),
    met: total === 0n ? null : sign(remaining) >= 0,
  }
}

const share = (part: Ratio, whole: Ratio): Ratio | null => (sign(whole) === 0 ? null : div(part, whole))

/** The share of the budget that one failure among `n` events takes: half, at 99.9% of 2,000. Null without a budget. */
export const costOfOneFailure = (given: { readonly target: Ratio; readonly n: bigint }): Ratio | null =>
  share(ONE, budgetOf(given.target, ratio(given.n)))

/**
 * How many requests in a row must go well before the target is shown at that confidence: `ln(1 - confidence) / ln(S)`, up to
 * a whole number. It is the zero-failure case of the binomial test; 99.9% at 95% takes 2,995. Infinity for a target of 1.
 */
export function requestsToShow(target: Ratio, confidence = 0.95): number {
  const allowed = complement(target)
  if (sign(allowed) === 0) return Number.POSITIVE_INFINITY
  if (compare(allowed, ONE) >= 0) return 1
  // log1p keeps the digits of a small allowance, which 1 - S would lose.
  const exact = Math.log1p(-confidence) / Math.log1p(-toNumber(allowed))
  const nearest = Math.round(exact)
  return Math.abs(exact - nearest) <= exact * 4 * Number.EPSILON ? nearest : Math.ceil(exact)
}

// Burn rate: how many times faster than evenly the budget goes. At 1 it lasts exactly the window. SRE Workbook, ch. 5.

/** How many times the allowed error rate this one is: 1.4% errors at 99.9% are 14. Null for a target of 1, which allows none. */
export function burnRate(errorRatio: Ratio, target: Ratio): Ratio | null {
  const allowed = complement(target)
  return sign(allowed) === 0 ? null : div(errorRatio, allowed)
}

/** The burn rate of a full outage, `1 / (1 - S)`: no alert above it can ever fire. Null for a target of 1. */
export const maximumBurn = (target: Ratio): Ratio | null => burnRate(ONE, target)

/** The share of a window's budget that a burn rate uses in `over` seconds: 14.4 for an hour uses 2% of 30 days' budget. */
export const shareSpent = (burn: Ratio, over: Ratio, window: Ratio): Ratio => div(mul(burn, over), window)

/** The burn rate that uses a share of the budget in `over` seconds: 2% of 30 days' budget in an hour is 14.4. Throws for no time. */
export const burnForShare = (share: Ratio, over: Ratio, window: Ratio): Ratio => div(mul(share, window), over)

/**
 * The seconds until the `remaining` share of a budget, by default all, is gone at a burn rate. 0 if it's gone already, null if nothing
 * burns.
 */
export function exhaustion(given: { window: Ratio; burn: Ratio; remaining?: Ratio }): Ratio | null {
  const remaining = given.remaining ?? ONE
  if (sign(remaining) <= 0) return ZERO
  return sign(given.burn) <= 0 ? null : div(mul(remaining, given.window), given.burn)
}

// What a service level agreement pays back.

/** Below this availability, this share of the bill. */
export interface Tier {
  readonly below: Ratio
  readonly credit: Ratio
}

/**
 * The credit of the lowest tier that the availability is below, in whatever order they are given; 0 above all of them.
 * Strictly below, as contracts say it: exactly 99.9% earns nothing where credits start "below 99.9%" (AWS Compute SLA).
 */
export function credit(given: { readonly tiers: readonly Tier[]; readonly availability: Ratio }): Ratio {
  const missed = given.tiers.filter(({ below }) => compare(given.availability, below) < 0)
  return missed.sort((a, b) => compare(a.below, b.below))[0]?.credit ?? ZERO
}

/** The credit for downtime that's paid in steps, up to a cap: at 5% per 30m, 70m earn 10% for `full` steps and 15% for `begun` ones. */
export function steppedCredit(given: { credit: Ratio; step: Ratio; down: Ratio; cap?: Ratio }) {
  const steps = div(given.down, given.step)
  const worth = (count: bigint): Ratio => least(mul(given.credit, ratio(count)), least(given.cap ?? ONE, ONE))
  return { full: worth(floor(steps)), begun: worth(ceil(steps)) }
}
