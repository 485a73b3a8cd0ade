// Turns fetched chunks into failed and total counts for every five minutes, through restarts, new pods and gaps.

import type { Indicator, Step } from '../../core/services/prometheus.ts'
import type { Ms } from '../../store/schema.ts'
import type { TimeSpan } from '../../values/types.ts'
import { type Chunk, type Chunks, type Edge, type Method, spansOf, unpackEdges } from './chunks.ts'
import { NoData } from './client.ts'
import { isBucket, STEP_MS } from './indicator.ts'
import { looksRenamed } from './samples.ts'

interface Count extends TimeSpan {
  /** NaN without data. */
  readonly value: number
  /** How much of it is from series that came back after a gap. */
  readonly resumed: number
}

/** The edges of one kind by their time, the smallest values first. */
const edgesByTime = (chunks: readonly Chunk[], side: 'ended' | 'began'): Map<Ms, Edge[]> =>
  Map.groupBy(chunks.flatMap(({ edges }) => unpackEdges(edges?.[side])).sort(byValue), ({ at }) => at)
const byValue = (a: Edge, b: Edge): number => a.value - b.value

/**
 * Adds to a step's increase what the series that began in it had already counted at their first sample.
 *
 * @param ended the series that ended in this step or the next. Like `began`, it has the smallest values first.
 * @param lastValues the last value of each series that has ended before
 * @param mostAtFirst the largest first value that a new series can have counted in this step. Larger ones are older.
 */
function withFirstSamples(
  increase: number,
  began: readonly Edge[],
  ended: readonly Edge[],
  lastValues: ReadonlyMap<number, number>,
  mostAtFirst: () => number,
): Pick<Count, 'value' | 'resumed'> {
  let value = increase
  let resumed = 0
  // A deploy can replace thousands of series in one step, so both lists are walked once, in the order of their values.
  let smallerCount = 0
  for (const edge of began) {
    while ((ended[smallerCount]?.value ?? Number.NaN) <= edge.value) smallerCount++
    const lastValue = lastValues.get(edge.series)
    if (lastValue !== undefined && edge.value >= lastValue) resumed += edge.value - lastValue
    else if (lastValue !== undefined) value += edge.value
    else if (edge.value <= mostAtFirst()) {
      const nearest = [ended[smallerCount - 1], ended[smallerCount - 2]]
      const renamed = nearest.find((old) => old && old.series !== edge.series && looksRenamed(edge.value, old.value))
      value += edge.value - (renamed?.value ?? 0)
    }
  }
  return { value: value + resumed, resumed }
}

/** What a selector counted in each step of these chunks. `mostAtFirst` limits a new series' first value in the step of an index. */
function countsOf(chunks: readonly Chunk[], mostAtFirst: (step: number) => number): Count[] {
  const lastValues = new Map<number, number>()
  const counts: Count[] = []
  for (const [nth, chunk] of chunks.entries()) {
    const endedAt = edgesByTime(chunks.slice(nth, nth + 2), 'ended')
    const beganAt = edgesByTime([chunk], 'began')
    // A series may have come back unseen.
    if (!chunk.edges) lastValues.clear()
    chunk.values.forEach((increase, index) => {
      const from = chunk.from + index * STEP_MS
      const to = Math.min(from + STEP_MS, chunk.to)
      for (const edge of endedAt.get(to) ?? []) lastValues.set(edge.series, edge.value)
      const began = beganAt.get(to)
      if (began) {
        const ended = [to, to + STEP_MS].flatMap((at) => endedAt.get(at) ?? []).sort(byValue)
        const count = withFirstSamples(increase || 0, began, ended, lastValues, () => mostAtFirst(counts.length))
        counts.push({ from, to, ...count })
      } else counts.push({ from, to, value: increase, resumed: 0 })
    })
  }
  return counts
}

/** Pairs the counts of the selected series, which are errors or good requests, with those of all requests. */
function counterSteps({ kind, selector }: Indicator, selected: readonly Chunk[], all: readonly Chunk[]): Step[] {
  const increases = all.flatMap(({ values }) => Array.from(values))
  const busiest = increases.reduce((most, value) => (value > most ? value : most), 0)
  const mostAtFirst = (step: number): number => {
    let before = step - 1
    while (Number.isNaN(increases[before])) before--
    // Where the data begins, the counters have been running for an unknown time.
    return before < 0 ? 0 : 2 * busiest * (step - before)
  }
  const selectedCounts = countsOf(selected, mostAtFirst)
  const needsSelected = isBucket(selector)
  const steps: Step[] = []
  countsOf(all, mostAtFirst).forEach(({ from, to, value: total, resumed }, index) => {
    const selectedCount = selectedCounts[index]?.value ?? Number.NaN
    // A missing series of errors means none. A missing bucket doesn't mean that everything was slow.
    if (Number.isNaN(total) || (needsSelected && Number.isNaN(selectedCount))) return
    const previous = steps.at(-1)
    // If more comes back after a gap than the step before it had, the counters ran on, and this step holds the gap's counts.
    const since = previous && previous.to < from && resumed > previous.total ? previous.to : undefined
    const hasResumed = resumed > 0 || (selectedCounts[index]?.resumed ?? 0) > 0
    steps.push({
      from,
      to,
      total,
      bad: kind === 'good' ? total - (selectedCount || 0) : selectedCount || 0,
      since,
      hasResumed,
    })
  })
  return steps
}

function gaugeSteps({ kind }: Indicator, chunks: readonly Chunk[]): Step[] {
  return countsOf(chunks, () => 0).flatMap(({ from, to, value }) => {
    if (value > 1.001) throw new NoData("The gauge in Prometheus has values above 1, so I can't read it as a share.")
    const total = (to - from) / 1000
    return Number.isNaN(value) ? [] : { from, to, total, bad: total * (kind === 'up' ? 1 - value : value) }
  })
}

/** A scrape that is still running could be stored between two queries, and be in only one of them. */
const SCRAPE_TIMEOUT_MS = 10_000

export const settledAt = (askedAt: Ms): Ms => askedAt - SCRAPE_TIMEOUT_MS

/** The steps with samples of all the chunks that a span needs, in order. Rejects with NoData. */
export async function readSteps(
  chunks: Chunks,
  indicator: Indicator,
  span: TimeSpan,
  askedAt: Ms,
  isPolled = false,
): Promise<readonly Step[]> {
  const now = settledAt(askedAt)
  const { kind, selector, total } = indicator
  const selected: Chunk[] = []
  const all: Chunk[] = []
  // One span after the other, so that a failing server gets no more requests, and other SLOs get their turn.
  for (const each of spansOf(span, now).toReversed()) {
    const read = async (into: Chunk[], method: Method, what: string) =>
      into.unshift(await chunks.get(method, what, each, now, isPolled))
    if (total === undefined) await read(selected, 'average', selector)
    else
      await Promise.all([
        read(selected, 'differences', selector),
        read(all, kind === 'good' ? 'differences' : 'increase', total),
      ])
  }
  return total === undefined ? gaugeSteps(indicator, selected) : counterSteps(indicator, selected, all)
}
