// Merges overlapping outages and clips them to a window, so that no minute is charged to the budget twice.

import {
  add,
  ceil,
  compare,
  div,
  equal,
  most,
  mul,
  type Ratio,
  ratio,
  sum,
  ZERO,
} from '../../../lib/math/rational.ts'

/** Milliseconds since 1970. */
export interface TimeRange {
  readonly from: bigint
  readonly to: bigint
}
interface TimedOutage extends TimeRange {
  /** The share of the traffic that failed, 0 to 1. */
  readonly impact: Ratio
}
export interface Piece extends TimedOutage {
  readonly seconds: Ratio
}
interface Merged {
  /** In order of time, apart from one another, ready for `timeBudget`. */
  readonly pieces: readonly Piece[]
  /** `sum(seconds * impact)`. */
  readonly weightedSeconds: Ratio
  /** Whether two of the outages share time inside the window. */
  readonly overlapped: boolean
  /** Whether any of an outage lies outside the window. */
  readonly clipped: boolean
}

/**
 * Clips to the window (from inclusive, to exclusive) and takes, at every instant, the largest impact of the outages that are
 * on: full ones become their union, and the sum never exceeds the clock. Touching pieces of the same impact become one; an
 * outage of no length leaves none. Throws a RangeError for an outage that ends before it begins.
 */
export function mergeOutages(list: readonly TimedOutage[], window?: TimeRange): Merged {
  if (list.some(({ from, to }) => to < from)) throw new RangeError('an outage ends before it begins')
  const inside = window === undefined ? list : list.map((outage) => clip(outage, window))
  const lasting = inside.filter(({ from, to }) => from < to)
  const edges = [...new Set(lasting.flatMap(({ from, to }) => [from, to]))].sort((a, b) => Number(a - b))

  const startingAt = Map.groupBy(lasting, ({ from }) => from)
  const pieces: Piece[] = []
  let overlapped = false
  let active: TimedOutage[] = []
  for (const [index, from] of edges.entries()) {
    active = [...active.filter((outage) => outage.to > from), ...(startingAt.get(from) ?? [])]
    const to = edges[index + 1]
    if (to === undefined || active.length === 0) continue
    overlapped ||= active.length > 1
    const impact = active.map((outage) => outage.impact).reduce(most)
    const previous = pieces.at(-1)
    const extendsPrevious = previous?.to === from && equal(previous.impact, impact)
    if (extendsPrevious) pieces.pop()
    pieces.push(piece({ from: extendsPrevious ? previous.from : from, to, impact }))
  }
  return {
    pieces,
    weightedSeconds: sum(pieces.map(({ seconds, impact }) => mul(seconds, impact))),
    overlapped,
    clipped: inside.some((outage, index) => outage.from !== list[index]?.from || outage.to !== list[index]?.to),
  }
}

const piece = (outage: TimedOutage): Piece => ({ ...outage, seconds: ratio(outage.to - outage.from, 1000n) })

/** The part of an outage that lies in the window. If none does, the result ends before it begins. */
function clip(outage: TimedOutage, window: TimeRange): TimedOutage {
  const from = outage.from > window.from ? outage.from : window.from
  const to = outage.to < window.to ? outage.to : window.to
  return { ...outage, from, to }
}

/** When each outage starts and finishes leaving a rolling window of so many seconds, and the seconds of budget that this gives back. */
export function comesBack(
  pieces: readonly Piece[],
  window: Ratio,
): readonly (TimeRange & { readonly weighted: Ratio })[] {
  const shift = ceil(mul(window, ratio(1000n)))
  return pieces.map(({ from, to, seconds, impact }) => ({
    from: from + shift,
    to: to + shift,
    weighted: mul(seconds, impact),
  }))
}

// Incident lengths in a few figures. Mean and median together, because one long night moves the mean and not the median; and
// neither shows a trend in a short list (Davidovič, "Incident Metrics in SRE", 2021).

export interface Summary {
  readonly n: number
  readonly mean: Ratio
  /** Of an even number of them, the middle of the two in the middle. */
  readonly median: Ratio
  /** Nearest rank: the ceil(0.9 n)-th of the sorted list, so always one that happened. */
  readonly p90: Ratio
  readonly min: Ratio
  readonly max: Ratio
  readonly sum: Ratio
}

/** The mean, median, p90, extremes and sum of some values. Null if there are none. */
export function summary(list: readonly Ratio[]): Summary | null {
  const n = list.length
  if (n === 0) return null
  const sorted = list.toSorted(compare)
  const at = (index: number): Ratio => sorted[index] ?? ZERO
  const total = sum(list)
  return {
    n,
    mean: div(total, ratio(n)),
    median: div(add(at((n - 1) >> 1), at(n >> 1)), ratio(2n)),
    p90: at(Math.ceil((9 * n) / 10) - 1),
    min: at(0),
    max: at(n - 1),
    sum: total,
  }
}
