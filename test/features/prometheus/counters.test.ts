// What a counter counted, from its raw samples.

import { expect, test } from 'vitest'
import {
  countersOf,
  largestFirstValueOf,
  proratedCount,
  type SampledSeries,
  type Samples,
  wholeCount,
} from '../../../src/features/prometheus/samples.ts'

const MINUTE = 60_000
const SPAN = { from: 0, to: 10 * MINUTE }
/** A value a minute, from this minute on. */
const series = (first: number, values: readonly number[], earlier?: number): SampledSeries => ({
  labels: {},
  points: values.map((value, nth) => [(first + nth) * MINUTE, value]),
  earlier,
})
const samples = (...all: SampledSeries[]): Samples => ({ ...SPAN, series: all })
const counted = (...all: SampledSeries[]): number[] =>
  countersOf(samples(...all), 1000).map(({ rises }) => wholeCount(rises, SPAN))

test.each([
  ['a restart loses nothing that was scraped', [series(0, [5, 105, 205, 90, 190])], [390]],
  ['a new series counts from zero', [series(3, [80, 180])], [180]],
  ["one that has only missed scrapes doesn't", [series(3, [880, 900], 800)], [100]],
  ['nor does one that has counted for too long', [series(3, [5000, 5100])], [100]],
  ['nor one that was renamed', [series(0, [890, 900]), series(2, [910, 920])], [10, 20]],
  ['a new pod may begin where an old one ended', [series(0, [0, 100]), series(2, [101, 200])], [100, 200]],
])('%s', (_, all, expected) => {
  expect(counted(...all)).toEqual(expected)
})

test("a scrape interval at a span's edge counts whole, or for its part", () => {
  const [{ rises = [] } = {}] = countersOf(samples(series(0, [0, 60, 120, 180])), 0)
  const span = { from: 0.5 * MINUTE, to: 2 * MINUTE }
  expect([wholeCount(rises, span), proratedCount(rises, span)]).toEqual([120, 90])
})

test('a first value can be ten minutes of all requests', () => {
  expect(largestFirstValueOf(samples(series(0, [1e6, 1e6 + 30]), series(0, [0, 70, 140])))).toBeCloseTo(1000)
})
