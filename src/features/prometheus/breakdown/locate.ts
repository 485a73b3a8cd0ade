// Finds the label values that an outage's errors are confined to. It's all pure.
//
// The rule follows Adtributor (Bhagwan et al., NSDI 2014). Whatever it finds is then checked against all the series, since with two faults
// at once it finds only one of them, or none.

import type { Counts, Finding, Slice } from '../../../core/services/prometheus.ts'
import { addUp } from '../../../lib/lists.ts'
import type { Labels } from '../client.ts'
import { errorRate, sumOf } from '../counts.ts'

/** The requests with one set of labels. */
export interface Cell extends Counts {
  readonly labels: Labels
  /** The same shortly before the outage. */
  readonly before: Counts
}

interface Tally extends Counts {
  /** The errors beyond the usual ones. It may be negative. */
  readonly excess: number
}
type RatedCell = Cell & Tally

/** With fewer requests before the outage, a cell takes the usual rate of the whole service. */
const LEAST_REQUESTS = 100
const LEAST_EXCESS = { ofValue: 10, ofOutage: 20, forEven: 100 }
/** A longer list is no place, and a label with a value for each user would make one. */
const MOST_VALUES = 6
/** Everyday errors come in waves, so a rate has to rise by this much to be a fault of its own. */
const SECOND_FAULT_RATE = 0.005
/** The variance of the rates over their squared mean. One of six pods with twice the others' rate gives about this. */
const MOST_SPREAD = 0.1

const excessRate = ({ excess, total }: Tally): number => (total > 0 ? excess / total : 0)
const sumTallies = (all: readonly Tally[]): Tally => ({
  ...sumOf(all),
  excess: addUp(all.map(({ excess }) => excess)),
})
const isUnusual = ({ excess, bad }: Tally): boolean => excess >= LEAST_EXCESS.ofOutage && excess >= bad / 2

const tallyBy = (cells: readonly RatedCell[], keyOf: (labels: Labels) => string): [string, Tally][] =>
  [...Map.groupBy(cells, ({ labels }) => keyOf(labels))].map(([key, group]) => [key, sumTallies(group)])
const tallyByValue = (cells: readonly RatedCell[], label: string): [string, Tally][] =>
  tallyBy(cells, (labels) => labels[label] ?? '')
const talliesOf = (cells: readonly RatedCell[], label: string): Tally[] =>
  tallyByValue(cells, label).map(([, tally]) => tally)

/** The values of a label that hold the excess errors, such as ["/cart"] for `route`. Undefined unless the others were clearly spared. */
function failingValues(cells: readonly RatedCell[], label: string): string[] | undefined {
  const withExcess = tallyByValue(cells, label).filter(([, { excess }]) => excess >= LEAST_EXCESS.ofValue)
  const worstRate = withExcess.reduce((most, [, tally]) => Math.max(most, excessRate(tally)), 0)
  const failing = withExcess.filter(([, tally]) => excessRate(tally) >= worstRate / 4)
  const inside = sumTallies(failing.map(([, tally]) => tally))
  const all = sumTallies(cells)
  const errorsAvoided = (all.total - inside.total) * excessRate(inside)
  const areOthersSpared = errorsAvoided >= Math.max(LEAST_EXCESS.ofOutage, 5 * (all.excess - inside.excess))
  return inside.excess >= 0.9 * all.excess && areOthersSpared ? failing.map(([value]) => value).sort() : undefined
}

function splitBySlice(cells: readonly RatedCell[], slice: Slice): Record<'inside' | 'outside', RatedCell[]> {
  const sets = Object.entries(slice).map(([label, values]) => [label, new Set(values)] as const)
  const { inside = [], outside = [] } = Object.groupBy(cells, ({ labels }) =>
    sets.every(([label, values]) => values.has(labels[label] ?? '')) ? 'inside' : 'outside',
  )
  return { inside, outside }
}

/** Drops each label without which a slice hardly grows, so that a region is named and not its pods. The finest is tried and named first. */
function withoutNeedlessLabels(cells: readonly RatedCell[], slice: Slice): Slice {
  const requestsIn = (candidate: Slice): number => sumOf(splitBySlice(cells, candidate).inside).total
  const valueCounts = new Map(Object.keys(slice).map((label) => [label, tallyByValue(cells, label).length]))
  // Sorting by name first lets `instance`, which is an address, go before `pod`.
  const finestFirst = [...valueCounts.keys()]
    .sort()
    .sort((a, b) => (valueCounts.get(b) ?? 0) - (valueCounts.get(a) ?? 0))
  const mostRequests = 1.1 * requestsIn(slice)
  let kept: Slice = Object.fromEntries(finestFirst.map((label) => [label, slice[label] ?? []]))
  for (const label of finestFirst) {
    const { [label]: _, ...wider } = kept
    if (Object.keys(wider).length > 0 && requestsIn(wider) <= mostRequests) kept = wider
  }
  return kept
}

/** Whether nothing outside a slice failed, and each combination of its values did. */
function explainsOutage(cells: readonly RatedCell[], labels: readonly string[], slice: Slice): boolean {
  const { inside, outside } = splitBySlice(cells, slice)
  const rate = excessRate(sumTallies(inside))
  const others = [sumTallies(outside), ...labels.flatMap((label) => talliesOf(outside, label))]
  const leastFaultRate = Math.min(SECOND_FAULT_RATE, rate / 20)
  if (others.some((tally) => isUnusual(tally) && excessRate(tally) >= leastFaultRate)) return false
  const combinations = tallyBy(inside, (values) => JSON.stringify(Object.keys(slice).map((label) => values[label])))
  const isSpared = ({ total, excess }: Tally): boolean =>
    total * rate >= LEAST_EXCESS.ofOutage && excess < (total * rate) / 10
  return !combinations.some(([, tally]) => isSpared(tally))
}

/** Whether groups fail at different rates, by Pearson's χ². The difference has to be beyond chance, and large enough to matter. */
function isUneven(groups: readonly Tally[]): boolean {
  const all = sumTallies(groups)
  const terms = groups.map(({ bad, total, excess }) => {
    const expected = bad - excess + total * excessRate(all)
    return expected > 0 ? (bad - expected) ** 2 / expected : 0
  })
  const degreesOfFreedom = groups.length - 1
  return addUp(terms) - degreesOfFreedom > Math.max(10 + 5 * Math.sqrt(2 * degreesOfFreedom), MOST_SPREAD * all.bad)
}

function withExcess(cells: readonly Cell[]): RatedCell[] {
  const usual = errorRate(sumOf(cells.map(({ before }) => before)))
  return cells.map((cell) => {
    const rate = cell.before.total < LEAST_REQUESTS ? usual : errorRate(cell.before)
    return { ...cell, excess: cell.bad - cell.total * rate }
  })
}

function findSlice(cells: readonly RatedCell[], labels: readonly string[]): Slice | undefined {
  const failingByLabel = labels.flatMap((label) => {
    const values = failingValues(cells, label)
    return values ? [[label, values] as const] : []
  })
  const slice = withoutNeedlessLabels(cells, Object.fromEntries(failingByLabel))
  const isNamable = failingByLabel.length > 0 && Object.values(slice).every(({ length }) => length <= MOST_VALUES)
  return isNamable && explainsOutage(cells, labels, slice) ? slice : undefined
}

/** Says where an outage's errors were: in a slice such as { route: ["/cart"] } of the labels in `names`, everywhere, or neither. */
export function locate(counted: readonly Cell[], names: readonly string[]): Finding {
  const cells = withExcess(counted.filter(({ total }) => total > 0))
  const all = sumTallies(cells)
  if (!isUnusual(all)) return { kind: all.bad > 0 && all.excess >= all.bad / 2 ? 'few' : 'usual' }
  const labels = names.filter((label) => tallyByValue(cells, label).length > 1)
  if (labels.length === 0) return { kind: 'unlabelled' }
  const slice = findSlice(cells, labels)
  if (slice) return { kind: 'slice', slice, ...sumOf(splitBySlice(cells, slice).inside) }
  const uneven = labels.filter((label) => isUneven(talliesOf(cells, label)))
  // Two faults can even each other out in every single label.
  if (uneven.length > 0 || isUneven(cells)) return { kind: 'uneven', labels: uneven }
  return all.excess < LEAST_EXCESS.forEven ? { kind: 'few' } : { kind: 'even', labels }
}
