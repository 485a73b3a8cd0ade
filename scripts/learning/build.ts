// Builds a weights file from its training data, with a digest that tells when the file is stale.
//
// The digest hashes the numbers that training reads and no source text, so a refactoring doesn't change it.

import { createHash, type Hash } from 'node:crypto'
import { type LinearModel, weigh } from '../../src/lib/math/regression.ts'
import { unpackModels } from '../../src/lib/runtime/weights.ts'
import { packWeights } from './pack.ts'
import { type Dataset, type Judged, learnJudge, train } from './train.ts'

/** A judge must learn from lines that its models haven't seen, so each of this many folds is held out once. */
export const FOLDS = 4

interface JudgeData {
  readonly rounds: number
  /** Each line's fold. */
  readonly folds: readonly number[]
  /** What the judge learns from: each line, read by models that are trained on the other folds. */
  heldOut(): Judged[]
  /** Each line, read by the given models. The digest uses these, because they need no training. */
  examples(models: readonly LinearModel[]): Judged[]
}

export interface TrainingData {
  /** One for each model in the file. */
  readonly datasets: readonly Dataset[]
  /** Of the classes, if the code has no list of them. */
  readonly names?: readonly string[]
  readonly judge?: JudgeData
}

/** Leaves out the names of fields, so that they can be renamed. */
function hashValues(hash: Hash, value: unknown): void {
  if (typeof value !== 'object' || value === null) {
    hash.update(`${value},`)
    return
  }
  const items = value instanceof Set ? [...value] : Object.values(value)
  hash.update(`[${items.length}]`)
  if (items.every((item) => typeof item === 'number')) hash.update(new Float64Array(items))
  else for (const item of items) hashValues(hash, item)
}

/** How many examples and features a trial run has. That's few enough features to need pruning. */
const TRIAL_SIZE = 200

const shrink = (dataset: Dataset): Dataset => ({
  ...dataset,
  examples: dataset.examples.slice(0, TRIAL_SIZE),
  training: { ...dataset.training, most: TRIAL_SIZE },
})

/** Hashes all feature vectors, labels and settings. The result of a small trial run stands for the trainers' code. */
function digestOf({ datasets, names, judge }: TrainingData, models: readonly LinearModel[]): string {
  const hash = createHash('sha256')
  hashValues(hash, [datasets, names])
  hash.update(packWeights(datasets.map(shrink).map(train), { digest: '', judge: [] }))
  if (judge) {
    const examples = judge.examples(models)
    hashValues(hash, [examples, judge.folds, learnJudge(examples.slice(0, TRIAL_SIZE), judge.rounds)])
  }
  return hash.digest('hex').slice(0, 16)
}

/** It prints how well the held-out lines are read. */
function trainJudge({ heldOut, rounds }: JudgeData): number[] {
  const examples = heldOut()
  const weights = learnJudge(examples, rounds)
  const picks = examples
    .map(({ readings, right }) => ({ right, pick: weigh(weights, readings).findIndex((chance) => chance > 0.5) }))
    .filter(({ pick }) => pick >= 0)
  const wrong = picks.filter(({ pick, right }) => pick !== right).length
  console.log(
    `Of ${examples.length} held-out lines, ${picks.length - wrong} get the right reading and ${wrong} another.`,
  )
  return weights
}

/** The same data always gives the same bytes. */
export function buildWeights(data: TrainingData): Uint8Array {
  const models = data.datasets.map(train)
  const head = {
    digest: '',
    judge: data.judge ? trainJudge(data.judge) : [],
    ...(data.names && { names: data.names }),
  }
  // Packing rounds the weights, and `isStale` only has the rounded ones.
  const rounded = unpackModels(packWeights(models, head)).models
  return packWeights(models, { ...head, digest: digestOf(data, rounded) })
}

export function isStale(file: Uint8Array, data: TrainingData): boolean {
  const { head, models } = unpackModels(file)
  return head.digest !== digestOf(data, models)
}
