// Error budgets in time and in events: 99.9% over 30 days allows 43m12s. Like all of math/, it's pure and uses exact ratios.
// An overspent budget stays negative, because people ask how far over they are.
// Shares run from 0 to 1, times are exact seconds, and windows are longer than zero.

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

/** `(1 - S) * W`, in the unit of the window. SRE Workbook, ch. 2. */
export const budgetOf = (target: Ratio, window: Ratio): Ratio => mul(complement(target), window)

/**
 * Budget `(1 - S) * W`; spent `sum(seconds * impact)`, after the weights of "The Calculus of Service Availability" (an outage
 * of one shard in five is a fifth of an outage). `prior` is the share of the budget that was gone before: it counts as spent.
 * Exactly on budget is met. Throws a RangeError for an empty window.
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

/** The share of the budget of n events that one failure takes: `1 / ((1 - S) * n)`. Null without a budget. */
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

/** `errors / (1 - S)`. Null for a target of 1, which leaves nothing to burn. */
export function burnRate(errorRatio: Ratio, target: Ratio): Ratio | null {
  const allowed = complement(target)
  return sign(allowed) === 0 ? null : div(errorRatio, allowed)
}

/** The burn rate of a full outage, `1 / (1 - S)`: no alert above it can ever fire. Null for a target of 1. */
export const maximumBurn = (target: Ratio): Ratio | null => burnRate(ONE, target)

/** The share of the window's budget that goes at this burn rate: `burn * over / W`. */
export const shareSpent = (burn: Ratio, over: Ratio, window: Ratio): Ratio => div(mul(burn, over), window)

/** The burn rate that takes this share of the budget in that time: `share * W / over`. Throws a RangeError for no time. */
export const burnForShare = (share: Ratio, over: Ratio, window: Ratio): Ratio => div(mul(share, window), over)

/**
 * Seconds until the budget is gone at this burn rate: `R * W / burn`, with R the share of it that is left (1 unless given).
 * 0 where it is gone already, whatever the burn rate; null where it never goes, at a burn rate of 0 or less.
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

/** A credit for each full step of downtime, at most the whole bill. `begun` also counts the step that is not full. */
export function steppedCredit(given: { credit: Ratio; step: Ratio; down: Ratio; cap?: Ratio }) {
  const steps = div(given.down, given.step)
  const worth = (count: bigint): Ratio => least(mul(given.credit, ratio(count)), least(given.cap ?? ONE, ONE))
  return { full: worth(floor(steps)), begun: worth(ceil(steps)) }
}
