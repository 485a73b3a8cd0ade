// Learns the weights of a linear ranker, which picks one of several candidates by a softmax over their scores.

import { toLogs } from '../../src/math/regression.ts'
import { seededRandom, type Trained, type Training } from './train.ts'

export interface Ranking {
  readonly candidates: readonly (readonly number[])[]
  /** The places of the candidates that are right. Any of them will do. */
  readonly right: readonly number[]
}

export interface RankerDataset {
  readonly examples: readonly Ranking[]
  readonly training: Omit<Training, 'classes'>
  readonly ranks: true
}

/** Learns with Adagrad, the same weights each time. It keeps the features that the most examples have. */
export function trainRanker({
  examples,
  training: { least, most, rounds, rate, decay, dropout = 0 },
}: RankerDataset): Trained {
  const counts = new Map<number, number>()
  for (const { candidates } of examples)
    for (const feature of new Set(candidates.flat())) counts.set(feature, (counts.get(feature) ?? 0) + 1)
  const common = [...counts].filter(([, count]) => count >= least).sort((a, b) => b[1] - a[1])
  const rows = new Map(common.slice(0, most).map(([feature], row) => [feature, row]))
  const known = examples.map(({ candidates, right }) => ({
    right,
    candidates: candidates.map((features) => Int32Array.from(features.flatMap((each) => rows.get(each) ?? []))),
  }))
  const [weights, mean, squares] = [
    new Float32Array(rows.size),
    new Float32Array(rows.size),
    new Float32Array(rows.size),
  ]
  const random = seededRandom()
  const averaged = rounds >> 1

  function learnFrom({ candidates, right }: (typeof known)[number]): void {
    // A feature is left out of all candidates or of none, so that they stay comparable.
    const salt = Math.floor(random() * 2 ** 31) | 1
    const kept = candidates.map((each) => each.filter((row) => (Math.imul(row + 1, salt) >>> 0) / 2 ** 32 >= dropout))
    const scores = Float64Array.from(
      kept,
      (each) => each.reduce((sum, row) => sum + (weights[row] as number), 0) / (1 - dropout),
    )
    const chances = toLogs(scores).map(Math.exp)
    const ofRight = right.reduce((sum, at) => sum + (chances[at] as number), Number.MIN_VALUE)
    const gradients = new Map<number, number>()
    for (const [at, chance] of chances.entries()) {
      const error = chance - (right.includes(at) ? chance / ofRight : 0)
      if (Math.abs(error) > 1e-3)
        for (const row of kept[at] ?? []) gradients.set(row, (gradients.get(row) ?? 0) + error)
    }
    for (const [row, error] of gradients) {
      const gradient = error + decay * (weights[row] as number)
      squares[row] = (squares[row] as number) + gradient * gradient
      weights[row] = (weights[row] as number) - (rate * gradient) / Math.sqrt(1 + (squares[row] as number))
    }
  }

  for (let round = 0; round < rounds; round++) {
    const order = known.map((each) => ({ each, key: random() })).sort((a, b) => a.key - b.key)
    for (const { each } of order) learnFrom(each)
    if (round >= rounds - averaged)
      for (const [row, weight] of weights.entries()) mean[row] = (mean[row] as number) + weight / averaged
  }
  return { classes: 1, weights: mean, scale: 1, features: [...rows.keys()], row: (feature) => rows.get(feature) }
}
