// Formulas for nines, replicas, dependencies and repairs. They work on the unavailability, because a floating-point availability
// loses its digits long before twelve nines.

import {
  add,
  compare,
  complement,
  div,
  magnitude,
  mul,
  pow,
  powerOfTen,
  type Ratio,
  ratio,
  sign,
  sub,
  toNumber,
} from '../../../lib/math/rational.ts'
import { firstThat } from '../../../lib/math/search.ts'
import { shortfallOfCopies } from './quorum.ts'

/** How many nines an unavailability comes to: exactly 3 for 0.001, 3.3 for 0.0005, and Infinity for 0. Tiny ones keep their digits. */
export function ninesOf(unavailability: Ratio): number {
  const power = magnitude(unavailability)
  if (power === undefined) return Number.POSITIVE_INFINITY
  const leading = div(unavailability, powerOfTen(power))
  return 0 - power - Math.log10(toNumber(leading))
}

// How many copies a target takes, if they fail independently.

/** Beyond this the assumption of independence has long stopped meaning anything. */
const MOST_REPLICAS = 1000

interface Replicas {
  readonly count: number
  /** Of the group: `P(fewer than need of count are up)`. */
  readonly unavailability: Ratio
}

/** The fewest copies of a part that reach the target, if `need` of them must be up. Two at 99.95% reach 99.99%. Null if 1,000 don't. */
export function replicasFor(wanted: { target: Ratio; part: Ratio; need?: number }): Replicas | null {
  const need = wanted.need ?? 1
  const allowed = complement(wanted.target)
  const enough = (count: number): boolean =>
    compare(toReplicas({ part: wanted.part, count, need }).unavailability, allowed) <= 0
  const count = firstThat(need, MOST_REPLICAS, enough)
  return count === null ? null : toReplicas({ part: wanted.part, count, need })
}

/** The unavailability of `count` copies of a part (its availability) of which `need`, 1 unless given, must be up. */
export function toReplicas(group: {
  readonly part: Ratio
  readonly count: number
  readonly need?: number
}): Replicas {
  const down = shortfallOfCopies(group.need ?? 1, group.count, complement(group.part))
  return { count: group.count, unavailability: ratio(down.n, down.d) }
}

// The rule of the extra nine: a service is no better than what it cannot do without, so each critical dependency has to be ten
// times better than the service, and even then they take their part of the budget.

interface ExtraNine {
  /** The availability each dependency must give: `1 - (1 - S) / 10`. */
  readonly needed: Ratio
  /** The unavailability all of them cause at that level: `n * (1 - S) / 10`. */
  readonly theirs: Ratio
  /** What is left for the service itself, `(1 - S) - theirs`. Nothing with ten dependencies, below zero with more. */
  readonly leftForService: Ratio
  /** The availability if every dependency were only as good as the target: `S^n`, before any failure of the service. */
  readonly allAtTarget: Ratio
}

/**
 * Works out what's left of a budget if each dependency has one more nine than the target.
 * From Treynor, Dahlin, Rau, Beyer, "The Calculus of Service Availability" (2017): 99.99% allows 53 minutes a year, five
 * dependencies at 99.999% take 26 of them. A dependency counts once, however often and however deep it is used. Their
 * failures are added up as if they never coincided, which is the worst case.
 */
export function extraNine(given: { readonly target: Ratio; readonly dependencies: number }): ExtraNine {
  const allowed = complement(given.target)
  const each = div(allowed, ratio(10n))
  const theirs = mul(each, ratio(given.dependencies))
  return {
    needed: complement(each),
    theirs,
    leftForService: sub(allowed, theirs),
    allAtTarget: pow(given.target, given.dependencies),
  }
}

/** The unavailability that each of `count` equal parts in series may have: `1 − target^(1/count)`. A float, since few roots are rational. */
export const allowedPerLink = (target: Ratio, count: number): number =>
  -Math.expm1(Math.log1p(-toNumber(complement(target))) / count)

// Availability out of how long it works and how long it takes to mend. MTBF is read here as most operators do, as the mean
// uptime between two failures (what a purist calls MTTF); the strict reading counts the repair in.

interface Repaired {
  /** `MTBF / (MTBF + MTTR)`. "The Calculus of Service Availability"; AWS; Atlassian. */
  readonly availability: Ratio
  /** `(MTBF - MTTR) / MTBF`, with MTBF from failure to failure. Null where repairs would take longer than that. */
  readonly strict: Ratio | null
}

/** The availability from an MTBF and an MTTR in the same unit: 1,000 h and 1 h give 99.9001%. Throws a RangeError if both are 0. */
export function availabilityOf(given: { readonly mtbf: Ratio; readonly mttr: Ratio }): Repaired {
  const { mtbf, mttr } = given
  const strict = sign(mtbf) === 0 || compare(mttr, mtbf) > 0 ? null : div(sub(mtbf, mttr), mtbf)
  return { availability: div(mtbf, add(mtbf, mttr)), strict }
}

/** The longest MTTR that keeps the target: `MTBF * (1 - target) / target`. Null for a target of 0, which any repair keeps. */
export const mttrFor = (given: { readonly mtbf: Ratio; readonly target: Ratio }): Ratio | null =>
  sign(given.target) === 0 ? null : div(mul(given.mtbf, complement(given.target)), given.target)

/** The shortest MTBF that keeps the target: `MTTR * target / (1 - target)`. Null for a target of 1, which none keeps. */
export function mtbfFor(given: { readonly mttr: Ratio; readonly target: Ratio }): Ratio | null {
  const allowed = complement(given.target)
  return sign(allowed) === 0 ? null : div(mul(given.mttr, given.target), allowed)
}
