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
const tallyOf = (all: readonly Tally[]): Tally => ({ ...sumOf(all), excess: addUp(all.map(({ excess }) => excess)) })
const isUnusual = ({ excess, bad }: Tally): boolean => excess >= LEAST_EXCESS.ofOutage && excess >= bad / 2

const groupedBy = (cells: readonly RatedCell[], key: (labels: Labels) => string): [string, Tally][] =>
  [...Map.groupBy(cells, ({ labels }) => key(labels))].map(([value, own]) => [value, tallyOf(own)])
const valuesOf = (cells: readonly RatedCell[], label: string): [string, Tally][] =>
  groupedBy(cells, (labels) => labels[label] ?? '')
const talliesOf = (cells: readonly RatedCell[], label: string): Tally[] => valuesOf(cells, label).map(([, own]) => own)

/** The values of a label that hold the excess, if its other values were clearly spared. */
function hotValues(cells: readonly RatedCell[], label: string): string[] | undefined {
  const values = valuesOf(cells, label)
  const failing = values.filter(([, { excess }]) => excess >= LEAST_EXCESS.ofValue)
  const worst = failing.reduce((most, [, own]) => Math.max(most, excessRate(own)), 0)
  const hot = failing.filter(([, own]) => excessRate(own) >= worst / 4)
  const inside = tallyOf(hot.map(([, own]) => own))
  const all = tallyOf(cells)
  const spared = (all.total - inside.total) * excessRate(inside)
  const holdsExcess =
    inside.excess >= 0.9 * all.excess && spared >= Math.max(LEAST_EXCESS.ofOutage, 5 * (all.excess - inside.excess))
  return holdsExcess ? hot.map(([value]) => value).sort() : undefined
}

function split(cells: readonly RatedCell[], slice: Slice): Record<'inside' | 'outside', RatedCell[]> {
  const sets = Object.entries(slice).map(([label, values]) => [label, new Set(values)] as const)
  const { inside = [], outside = [] } = Object.groupBy(cells, ({ labels }) =>
    sets.every(([label, values]) => values.has(labels[label] ?? '')) ? 'inside' : 'outside',
  )
  return { inside, outside }
}

/** A region is named, and not its pods. So each label goes if the slice hardly grows without it. The finest is tried and named first. */
function simplified(cells: readonly RatedCell[], slice: Slice): Slice {
  const requestsIn = (each: Slice): number => sumOf(split(cells, each).inside).total
  const sizes = new Map(Object.keys(slice).map((label) => [label, valuesOf(cells, label).length]))
  // Sorting by name first lets `instance`, which is an address, go before `pod`.
  const finestFirst = [...sizes.keys()].sort().sort((a, b) => (sizes.get(b) ?? 0) - (sizes.get(a) ?? 0))
  const most = 1.1 * requestsIn(slice)
  return finestFirst.reduce(
    (kept, label) => {
      const { [label]: _, ...others } = kept
      return Object.keys(others).length > 0 && requestsIn(others) <= most ? others : kept
    },
    Object.fromEntries(finestFirst.map((label) => [label, slice[label] ?? []])),
  )
}

/** Whether nothing else failed, and each combination of the slice's values did. */
function explainsAll(cells: readonly RatedCell[], labels: readonly string[], slice: Slice): boolean {
  const { inside, outside } = split(cells, slice)
  const rate = excessRate(tallyOf(inside))
  const others = [tallyOf(outside), ...labels.flatMap((label) => talliesOf(outside, label))]
  const isFault = (each: Tally): boolean =>
    isUnusual(each) && excessRate(each) >= Math.min(SECOND_FAULT_RATE, rate / 20)
  const combinations = groupedBy(inside, (own) => JSON.stringify(Object.keys(slice).map((label) => own[label])))
  const isSpared = ({ total, excess }: Tally): boolean =>
    total * rate >= LEAST_EXCESS.ofOutage && excess < (total * rate) / 10
  return !others.some(isFault) && !combinations.some(([, own]) => isSpared(own))
}

/** Pearson's χ² against one rate for all. It has to be beyond chance, and large enough to matter. */
function isUneven(groups: readonly Tally[]): boolean {
  const all = tallyOf(groups)
  const terms = groups.map(({ bad, total, excess }) => {
    const expected = bad - excess + total * excessRate(all)
    return expected > 0 ? (bad - expected) ** 2 / expected : 0
  })
  const freedom = groups.length - 1
  return addUp(terms) - freedom > Math.max(10 + 5 * Math.sqrt(2 * freedom), MOST_SPREAD * all.bad)
}

function withExcess(cells: readonly Cell[]): RatedCell[] {
  const usual = errorRate(sumOf(cells.map(({ before }) => before)))
  return cells.map((cell) => {
    const rate = cell.before.total < LEAST_REQUESTS ? usual : errorRate(cell.before)
    return { ...cell, excess: cell.bad - cell.total * rate }
  })
}

function findSlice(cells: readonly RatedCell[], labels: readonly string[]): Slice | undefined {
  const hot = labels.flatMap((label) => {
    const values = hotValues(cells, label)
    return values ? [[label, values] as const] : []
  })
  const slice = simplified(cells, Object.fromEntries(hot))
  const isNamable = hot.length > 0 && Object.values(slice).every(({ length }) => length <= MOST_VALUES)
  return isNamable && explainsAll(cells, labels, slice) ? slice : undefined
}

/** @param names the labels that may be a part of a slice */
export function locate(counted: readonly Cell[], names: readonly string[]): Finding {
  const cells = withExcess(counted.filter(({ total }) => total > 0))
  const all = tallyOf(cells)
  if (!isUnusual(all)) return { kind: all.bad > 0 && all.excess >= all.bad / 2 ? 'few' : 'usual' }
  const labels = names.filter((label) => valuesOf(cells, label).length > 1)
  if (labels.length === 0) return { kind: 'unlabelled' }
  const slice = findSlice(cells, labels)
  if (slice) return { kind: 'slice', slice, ...sumOf(split(cells, slice).inside) }
  const uneven = labels.filter((label) => isUneven(talliesOf(cells, label)))
  // Two faults can even each other out in every single label.
  if (uneven.length > 0 || isUneven(cells)) return { kind: 'uneven', labels: uneven }
  return all.excess < LEAST_EXCESS.forEven ? { kind: 'few' } : { kind: 'even', labels }
}
