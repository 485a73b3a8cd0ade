// The availability of a system of parts, its bounds, and which part to improve. Every group is "need of n": a series needs all of
// its parts, and plain redundancy needs one. Failures are seldom independent, so an answer goes with `bounds` or `commonCause`:
// three copies at 99.9% are nine nines in theory only (Treynor, Dahlin, Rau, Beyer, "The Calculus of Service Availability", 2017).

import {
  bits,
  compare,
  complement,
  div,
  least,
  mul,
  ONE,
  type Ratio,
  ratio,
  sub,
  sum,
  ZERO,
} from '../../../lib/math/rational.ts'
import { importance, minus, plus, shortfall, shortfallOfCopies, times } from './quorum.ts'

export interface Leaf {
  readonly kind: 'part'
  readonly name?: string
  readonly availability: Ratio
}

export type SystemPart =
  | Leaf
  | { readonly kind: 'series'; readonly parts: readonly SystemPart[] }
  | { readonly kind: 'choose'; readonly need: number; readonly of: readonly SystemPart[] }
  | { readonly kind: 'repeat'; readonly need: number; readonly times: number; readonly part: SystemPart }

/** What to make of a leaf, of a group of different parts, and of one part many times over. */
interface Fold<T> {
  leaf(leaf: Leaf): T
  group(need: number, children: readonly T[]): T
  repeat(need: number, times: number, child: T): T
}

/** Reduces a system to one value, from the leaves up. */
export function fold<T>(part: SystemPart, on: Fold<T>): T {
  if (part.kind === 'part') return on.leaf(part)
  if (part.kind === 'repeat') return on.repeat(part.need, part.times, fold(part.part, on))
  const children = part.kind === 'series' ? part.parts : part.of
  const need = part.kind === 'series' ? children.length : part.need
  return on.group(
    need,
    children.map((child) => fold(child, on)),
  )
}

/**
 * A system's 1 - A, exactly, if its parts fail independently. In a row `1 - prod(A)`, side by side `prod(1 - A)`, k of n by summing over how many are up (AWS,
 * "Availability and Beyond"; Azure Well-Architected). A group of nothing that needs nothing is always up; one that needs more
 * parts than it has never is. The work grows with the number of single parts.
 */
export function unavailability(part: SystemPart): Ratio {
  const down = fold<Ratio>(part, {
    leaf: ({ availability }) => complement(availability),
    group: shortfall,
    repeat: shortfallOfCopies,
  })
  return ratio(down.n, down.d)
}

/**
 * Copies share power, code and configuration, so some failures take them all at once (the beta-factor model).
 * This is the unavailability where a share `shared` (beta, 0 to 1) of it is common to each redundant group:
 * `Q = beta * q + independent((1 - beta) * q)` (Fleming, 1975; NUREG/CR-4780), at most 1. Two parts at 99% and 10% shared
 * make 99.89%, not 99.99%. A group that needs all its parts has no redundancy to lose and stays as it is.
 *
 * Of unequal parts, the common failure takes beta times the smallest unavailability and each part keeps the rest of its own:
 * the same model for equal ones, the largest share that every part can have, and each part stays as available as was said.
 *
 * Exact for small trees. A group whose denominator passes 256 bits is rounded to 128, some 38 digits: the model is an estimate,
 * and its denominators would go into those of every neighbour.
 */
export function commonCause(part: SystemPart, shared: Ratio): Ratio {
  const down = fold<Ratio>(part, {
    leaf: ({ availability }) => complement(availability),
    group: (need, downs) => limitPrecision(groupUnavailability(need, downs, shared)),
    repeat(need, count, down) {
      if (need <= 0 || need >= count) return limitPrecision(shortfallOfCopies(need, count, down))
      return limitPrecision(
        cappedSum(mul(shared, down), shortfallOfCopies(need, count, mul(complement(shared), down))),
      )
    },
  })
  return ratio(down.n, down.d)
}

/** The unavailability of a group of unequal parts, if the share `shared` of failures hits them all. That only matters with redundancy. */
function groupUnavailability(need: number, downs: readonly Ratio[], shared: Ratio): Ratio {
  if (need <= 0 || need >= downs.length) return shortfall(need, downs)
  const common = mul(shared, downs.reduce(least, ONE))
  const independent = downs.map((down) => sub(down, common))
  return cappedSum(common, shortfall(need, independent))
}

const cappedSum = (common: Ratio, independent: Ratio): Ratio => least(ONE, plus(common, independent))

/** Rounds a ratio to 128 bits once its denominator has passed 256. */
function limitPrecision(down: Ratio): Ratio {
  if (down.n === 0n || bits(down.d) <= 256) return down
  const shift = BigInt(128 + bits(down.d) - bits(down.n))
  return { n: (down.n << shift) / down.d, d: 1n << shift }
}

interface Bounds {
  readonly lower: Ratio
  readonly upper: Ratio
}

/**
 * Bounds a system's availability where it's unknown whether its parts fail together.
 * It takes the tightest bounds of each group, from the leaves up. A row: at worst the failures never coincide, `1 - sum(1 - A)`, at
 * best they all do, `min(A)` (Mahoney, "Sense and Availability": 80% and 95% give 75 to 80%). Side by side: `max(A)` to
 * `sum(A)`. k of n in between, after Rueger (1978). A group's bounds rise with its parts', so those of a tree hold as well,
 * but need not be the tightest.
 */
export function bounds(part: SystemPart): Bounds {
  return fold<Bounds>(part, {
    leaf: ({ availability }) => ({ lower: availability, upper: availability }),
    group(need, children) {
      const downs = children.map(({ lower }) => complement(lower))
      const ups = children.map(({ upper }) => upper)
      // Fewer than `need` are up when at least n - need + 1 are down: the same bound, on the other side.
      return {
        lower: complement(boundForAtLeast(children.length - need + 1, downs)),
        upper: boundForAtLeast(need, ups),
      }
    },
    repeat(need, times, { lower, upper }) {
      if (need <= 0) return { lower: ONE, upper: ONE }
      if (need > times) return { lower: ZERO, upper: ZERO }
      const copies = ratio(times)
      const tooMany = ratio(times - need + 1)
      return {
        lower: complement(least(ONE, div(mul(complement(lower), copies), tooMany))),
        upper: least(ONE, div(mul(upper, copies), ratio(need))),
      }
    },
  })
}

/**
 * An upper bound for the chance that at least `k` of some events happen, however they depend on each other. If k happen, then k - j
 * happen even without the j likeliest. So each j gives the bound (sum of the other chances) / (k - j), and this takes the lowest.
 */
function boundForAtLeast(k: number, chances: readonly Ratio[]): Ratio {
  if (k <= 0) return ONE
  if (k > chances.length) return ZERO
  const rising = chances.toSorted(compare)
  let rest = sum(rising)
  let lowest = ONE
  for (let j = 0; j < k; j++) {
    lowest = least(lowest, div(rest, ratio(k - j)))
    rest = sub(rest, rising[rising.length - 1 - j] ?? ZERO)
  }
  return lowest
}

/** One leaf as it is written: all the copies of a repeated part are one position, and improve together. */
export interface Contribution {
  /** The index of the child at each level, from the root; a repeated part is child 0. */
  readonly path: readonly number[]
  readonly name?: string
  readonly availability: Ratio
  /** What the unavailability of the whole falls by if this part never fails. */
  readonly perfect: Ratio
  /** What it falls by if this part is down half as much. */
  readonly halved: Ratio
}

/** A part with its unavailability, which the walk down needs at every level. */
type Node = { readonly down: Ratio } & (
  | { readonly kind: 'leaf'; readonly leaf: Leaf }
  | { readonly kind: 'group'; readonly need: number; readonly children: readonly Node[] }
  | { readonly kind: 'repeat'; readonly need: number; readonly count: number; readonly child: Node }
)

/**
 * How improving a node improves the whole system. If its unavailability falls by x, that of the nearest repeated part above it (or of
 * the whole system) falls by `slope` times x. `gain` turns that fall into the fall of the whole system.
 */
interface Above {
  readonly slope: Ratio
  readonly gain: (fall: Ratio) => Ratio
}

/**
 * What the whole would gain if a leaf never failed, or failed half as much,
 * for every leaf in the order they are written. Without repetition the unavailability of the whole is a straight line in
 * that of each leaf (Birnbaum, 1969), so half the failures gain half as much. Copies that improve together bend the line:
 * there the group is computed again.
 */
export function contributions(part: SystemPart): readonly Contribution[] {
  const list: Contribution[] = []
  collectContributions(evaluateTree(part), [], { slope: ONE, gain: (fall) => fall }, list)
  return list
}

const downsOf = (nodes: readonly Node[]): Ratio[] => nodes.map(({ down }) => down)

/** Copies a system's tree, with the unavailability of each node added. */
const evaluateTree = (part: SystemPart): Node =>
  fold<Node>(part, {
    leaf: (leaf) => ({ kind: 'leaf', leaf, down: complement(leaf.availability) }),
    group: (need, children) => ({ kind: 'group', need, children, down: shortfall(need, downsOf(children)) }),
    repeat: (need, count, child) => ({
      kind: 'repeat',
      need,
      count,
      child,
      down: shortfallOfCopies(need, count, child.down),
    }),
  })

/** Walks down from a node, and adds to `list` what improving each leaf would gain the whole system. */
function collectContributions(node: Node, path: readonly number[], above: Above, list: Contribution[]): void {
  if (node.kind === 'leaf') {
    const fall = times(above.slope, node.down)
    const perfect = above.gain(fall)
    const halved = above.gain({ n: fall.n, d: fall.d * 2n })
    list.push({
      path,
      ...(node.leaf.name === undefined ? {} : { name: node.leaf.name }),
      availability: node.leaf.availability,
      perfect: ratio(perfect.n, perfect.d),
      halved: ratio(halved.n, halved.d),
    })
  } else if (node.kind === 'group') {
    const slopes = importance(node.need, downsOf(node.children))
    for (const [index, child] of node.children.entries()) {
      const slope = times(above.slope, slopes[index] ?? ZERO)
      collectContributions(child, [...path, index], { ...above, slope }, list)
    }
  } else {
    const gain = (fall: Ratio): Ratio => {
      const improved = shortfallOfCopies(node.need, node.count, minus(node.child.down, fall))
      return above.gain(times(above.slope, minus(node.down, improved)))
    }
    collectContributions(node.child, [...path, 0], { slope: ONE, gain }, list)
  }
}
