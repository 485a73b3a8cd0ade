// k of n, exactly: how often fewer parts are up than are needed, when they fail independently. Everything is counted in whole
// numbers over the product of the denominators and never reduced on the way: a thousand greatest common divisors of numbers
// with thousands of digits would take longer than everything else together.

import { ONE, type Ratio, ZERO } from '../../../lib/math/rational.ts'

/** Subtracts without reducing the fraction. If one denominator divides the other, as it does along a tree, the larger one is kept. */
export function minus(a: Ratio, b: Ratio): Ratio {
  if (a.d === b.d) return { n: a.n - b.n, d: a.d }
  if (b.d % a.d === 0n) return { n: a.n * (b.d / a.d) - b.n, d: b.d }
  if (a.d % b.d === 0n) return { n: a.n - b.n * (a.d / b.d), d: a.d }
  return { n: a.n * b.d - b.n * a.d, d: a.d * b.d }
}
export const plus = (a: Ratio, b: Ratio): Ratio => minus(a, { n: -b.n, d: b.d })
/** Multiplies without reducing the fraction. */
export const times = (a: Ratio, b: Ratio): Ratio => ({ n: a.n * b.n, d: a.d * b.d })

const multiply = (list: readonly bigint[]): bigint => list.reduce((total, one) => total * one, 1n)
const commonDenominator = (downs: readonly Ratio[]): bigint => multiply(downs.map(({ d }) => d))

/**
 * The chance that fewer than `need` parts are up, from the unavailability of each. One of two at 1% gives 0.01%. It counts the parts that
 * are up or those that are down, whichever takes fewer terms.
 */
export function shortfall(need: number, downs: readonly Ratio[]): Ratio {
  const [first] = downs
  if (need <= 0) return ZERO
  if (first === undefined || need > downs.length) return ONE
  if (downs.every(({ n, d }) => n === first.n && d === first.d)) return shortfallOfCopies(need, downs.length, first)
  const whole = commonDenominator(downs)
  return 2 * need <= downs.length
    ? { n: chanceOfFewerUp(need, downs), d: whole }
    : { n: whole - chanceOfFewerUp(downs.length - need + 1, downs.map(complementProbability)), d: whole }
}

/** The chance that fewer than `need` parts are up, as a numerator over the product of the denominators of `downs`. */
function chanceOfFewerUp(need: number, downs: readonly Ratio[]): bigint {
  if (need === 1) return multiply(downs.map(({ n }) => n))
  // The parts in two halves, and every split of "fewer than need" between them: half the work of one long row.
  const sorted = sortedByFrequency(downs)
  const middle = sorted.length >> 1
  const firstHalf = chancesOfEachCount(sorted.slice(0, middle), need - 1)
  const secondHalf = chancesOfEachCount(sorted.slice(middle), need - 1)
  let total = 0n
  let atMost = 0n
  for (let up = 0; up < need; up++) {
    atMost += secondHalf[up] ?? 0n
    total += (firstHalf[need - 1 - up] ?? 0n) * atMost
  }
  return total
}

/** 1 minus a chance, without reducing the fraction. */
const complementProbability = ({ n, d }: Ratio): Ratio => ({ n: d - n, d })

/** The chance that fewer than `need` of `count` equal parts are up: a binomial sum, from whichever end has fewer terms. */
export function shortfallOfCopies(need: number, count: number, down: Ratio): Ratio {
  if (need <= 0) return ZERO
  if (need > count) return ONE
  const whole = down.d ** BigInt(count)
  const up = down.d - down.n
  return 2 * need <= count
    ? { n: binomialSum(need, count, down.n, up), d: whole }
    : { n: whole - binomialSum(count - need + 1, count, up, down.n), d: whole }
}

/** Adds the first `terms` terms of the binomial expansion of (a + b)^count. Two terms with a count of 3 are a³ + 3a²b. */
function binomialSum(terms: number, count: number, a: bigint, b: bigint): bigint {
  if (a === 0n) return terms > count ? b ** BigInt(count) : 0n
  let term = a ** BigInt(count)
  let total = term
  for (let j = 1; j < terms; j++) {
    term = (term * b * BigInt(count - j + 1)) / (a * BigInt(j))
    total += term
  }
  return total
}

const cacheKey = ({ n, d }: Ratio): string => `${n.toString(36)}/${d.toString(36)}`

/** Sorts equal ratios next to each other, the most frequent first: a, b, b becomes b, b, a. */
function sortedByFrequency(downs: readonly Ratio[]): readonly Ratio[] {
  const groups = Map.groupBy(downs, cacheKey)
  return [...groups.values()].sort((a, b) => b.length - a.length).flat()
}

/**
 * The chances that exactly 0, 1, … `most` parts are up, as numerators over the product of the denominators of `downs`.
 * Two parts that are down 1/10 of the time give [1, 18, 81], of 100. Equal parts at the front are counted in one step.
 */
function chancesOfEachCount(downs: readonly Ratio[], most: number): readonly bigint[] {
  const [first] = downs
  if (first === undefined) return [1n]
  const firstOther = downs.findIndex(({ n, d }) => n !== first.n || d !== first.d)
  const copies = firstOther < 0 ? downs.length : firstOther
  const chances = chancesOfCopies(first, copies, most)
  for (const { n: down, d: whole } of downs.slice(copies)) {
    if (chances.length <= most) chances.push(0n)
    // With this part, j are up if it's down and j were up before, or if it's up and j - 1 were.
    for (let j = chances.length - 1; j >= 0; j--)
      chances[j] = (chances[j] ?? 0n) * down + (chances[j - 1] ?? 0n) * (whole - down)
  }
  return chances
}

/** The numerators of the chances that exactly j of equal parts are up, for j from 0 to `most`: C(copies, j) * up^j * down^(copies - j). */
function chancesOfCopies({ n: down, d: whole }: Ratio, copies: number, most: number): bigint[] {
  const length = Math.min(copies, most) + 1
  const chances: bigint[] = []
  let upFactor = 1n
  for (let j = 0; j < length; j++) {
    chances.push(upFactor)
    upFactor = (upFactor * BigInt(copies - j) * (whole - down)) / BigInt(j + 1)
  }
  let downFactor = down ** BigInt(copies - length + 1)
  for (let j = length - 1; j >= 0; j--, downFactor *= down) chances[j] = (chances[j] ?? 0n) * downFactor
  return chances
}

/**
 * For each part, how much the group's unavailability moves with the part's: `P(exactly need - 1 of the others are up)`, the
 * importance of Birnbaum (1969). The group's unavailability is a straight line in that of each part, with this slope.
 */
export function importance(need: number, downs: readonly Ratio[]): readonly Ratio[] {
  if (need <= 0 || need > downs.length) return downs.map(() => ZERO)
  const wholes = productsOfOthers(downs.map(({ d }) => d))
  const exactly =
    2 * need <= downs.length + 1
      ? chancesOfOthersUp(need - 1, downs)
      : chancesOfOthersUp(downs.length - need, downs.map(complementProbability))
  return exactly.map((n, index) => ({ n, d: wholes[index] ?? 1n }))
}

/** For each part, the numerator of the chance that exactly `count` of the other parts are up. Equal parts are only worked out once. */
function chancesOfOthersUp(count: number, downs: readonly Ratio[]): readonly bigint[] {
  if (count === 0) return productsOfOthers(downs.map(({ n }) => n))
  const row = chancesOfEachCount(sortedByFrequency(downs), count + 1)
  const known = new Map<string, bigint>()
  return downs.map((part) =>
    known.getOrInsertComputed(cacheKey(part), () => chanceWithoutPart(row, count, part.n, part.d - part.n)),
  )
}

/** For each number, the product of all the others: [2, 3, 5] gives [15, 10, 6]. */
function productsOfOthers(list: readonly bigint[]): readonly bigint[] {
  const after: bigint[] = [1n]
  for (const one of list.toReversed()) after.push((after.at(-1) ?? 1n) * one)
  let before = 1n
  return list.map((one, index) => {
    const product = before * (after[list.length - 1 - index] ?? 1n)
    before *= one
    return product
  })
}

/**
 * Takes one part out of the chances that 0, 1, 2, … parts are up, and returns the chance that `count` of the others are. The chances are
 * the coefficients of a polynomial, so this is a long division by that part's factor, `down + up * x`.
 */
function chanceWithoutPart(row: readonly bigint[], count: number, down: bigint, up: bigint): bigint {
  if (down === 0n) return (row[count + 1] ?? 0n) / up
  let rest = 0n
  for (let j = 0; j <= count; j++) rest = ((row[j] ?? 0n) - up * rest) / down
  return rest
}
