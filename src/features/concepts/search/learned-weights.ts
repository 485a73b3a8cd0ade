// Learns search weights from the library's own text: multinomial logistic regression over words (stop words too) and word pairs.
//
// The index knows how rare a word is. It does not know that "token" tells one entry of security from another less than it tells security
// from all else. This learns it from the content and nothing else, in the same order every time, so the same content gives the same
// weights. A weight is kept only where the entry says the word itself: what is kept grows with the content and not with its square.
// (Softmax regression by stochastic gradient descent: Bishop 2006, Pattern Recognition and Machine Learning, 4.3.4 and 5.2.4)

import { createRandom, hash } from '../../../lib/math/random.ts'
import { firstThat } from '../../../lib/math/search.ts'
import { type Token, tokens } from '../../../lib/search/words.ts'

/** A line of training text about an entry. */
export interface Lesson {
  /** The number of the entry. */
  readonly key: number
  readonly line: string
  /** How much it counts: 1 for a whole sentence. */
  readonly weight: number
}

/** What was learned, as plain data. */
export interface SearchWeights {
  /** The features by their hashes, in rising order. */
  readonly features: Int32Array
  readonly rarity: Float32Array
  /** Where the weights of each feature begin, and where the last end. */
  readonly starts: Int32Array
  /** The number of the entry that each weight is for. */
  readonly keys: Int32Array
  readonly weights: Float32Array
}

/** How often all lines are gone through. */
const ROUNDS = 4
/** With more lines than these allow, they are gone through less often: a start must not take minutes. */
const MOST_STEPS = 400_000
/** The length of a step, and how it shrinks from round to round. */
const STEP = 2.5
const STEP_SHRINKS = 0.2
/** The right entry has to win by this much, so a line goes on teaching its common words after a rare one has settled it. */
const MARGIN = 4
/** What a pair counts beside a word. */
const PAIR = 0.8
/** A feature of more entries than this is dropped. It doesn't tell them apart, and would take most of the training time. */
const MOST_KEYS = 200
/** An entry of few lines counts for more in each of them, up to so many times. */
const MOST_BALANCE = 5
/** Far above any real score. It keeps e^score finite. */
const MOST_SCORE = 600

/** All short numbers count as the same word. Longer ones stay apart, because they're often error codes. */
const SHORT_NUMBER = /^\d{1,2}$/
const STOP_WORD = hash('!')

/** The lowest bit of a feature tells a pair of words from a single one. */
const pair = (first: number, second: number): number => (Math.imul(first, 0x9e3779b1) ^ second) | 1
const isPair = (feature: number): boolean => (feature & 1) === 1

/**
 * What a line is judged by, hashed: its words, and each two neighbours, both with the stop words ("how long", "go back") and without.
 * The hashes are signed, because V8 handles those without allocating.
 */
function features(line: readonly Token[]): readonly number[] {
  const result = new Set<number>()
  let previous: number | undefined
  let meaningful: number | undefined
  for (const { stem, stop } of line) {
    const word = stem.length <= 2 && SHORT_NUMBER.test(stem) ? '#' : stem
    const hashed = hash(word, stop ? STOP_WORD : undefined)
    result.add(hashed & ~1)
    if (previous !== undefined) result.add(pair(previous, hashed))
    previous = hashed
    if (stop) continue
    if (meaningful !== undefined) result.add(pair(meaningful, hashed))
    meaningful = hashed
  }
  return [...result]
}

/** Learns from the lines of all entries; `count` is how many entries there are. A first start waits for this, hence the plain loops. */
export function learn(lessons: readonly Lesson[], count: number, tokenize = tokens): SearchWeights {
  const featuresByLine = lessons.map(({ line }) => features(tokenize(line)))
  const { find, ...table } = tabulate(lessons, featuresByLine)
  const lines = featuresByLine.map((list) => toVector(list, table.rarity, find))
  const weights = new Float64Array(table.keys.length)
  const correct = createCorrector(table.starts, table.keys, weights, count)
  const balance = classBalanceWeights(lessons, count)
  const random = createRandom('lessons')
  const order = lessons.map((_, at) => at)
  const rounds = Math.max(1, Math.min(ROUNDS, Math.floor(MOST_STEPS / lessons.length)))
  for (let round = 0; round < rounds; round++) {
    const step = STEP / (1 + STEP_SHRINKS * round)
    for (const at of random.order(order)) {
      const lesson = lessons[at]
      const line = lines[at]
      if (lesson && line) correct(line, lesson.key, step, lesson.weight * (balance[lesson.key] ?? 1))
    }
  }
  return { ...table, weights: new Float32Array(weights) }
}

/**
 * Builds the table that training fills: each feature (a word or a pair of words) gets a number, a rarity, and the list of entries
 * whose lines have it. Pairs that occur once and features of too many entries are left out.
 */
function tabulate(lessons: readonly Lesson[], featuresByLine: readonly (readonly number[])[]) {
  const all = new Int32Array(featuresByLine.reduce((sum, { length }) => sum + length, 0))
  let filled = 0
  for (const list of featuresByLine) for (const feature of list) all[filled++] = feature
  all.sort()
  const byFeature = new Map<number, { readonly keys: number[]; readonly lines: number; number: number | undefined }>()
  for (let from = 0, to = 0; from < all.length; from = to) {
    const feature = all[from] ?? 0
    while (all[to] === feature) to++
    // Most pairs occur once, and would only learn their line by heart.
    if (to - from > 1 || !isPair(feature)) byFeature.set(feature, { keys: [], lines: to - from, number: undefined })
  }
  lessons.forEach(({ key }, at) => {
    for (const feature of featuresByLine[at] ?? []) {
      const keys = byFeature.get(feature)?.keys
      if (keys && keys.length <= MOST_KEYS && keys.lastIndexOf(key) < 0) keys.push(key)
    }
  })
  const kept: number[] = []
  const rarity: number[] = []
  const starts = [0]
  const keys: number[] = []
  for (const [feature, known] of byFeature) {
    if (known.keys.length > MOST_KEYS) continue
    known.number = kept.push(feature) - 1
    rarity.push((isPair(feature) ? PAIR : 1) * Math.log(1 + lessons.length / (1 + known.lines)))
    starts.push(keys.push(...known.keys))
  }
  return {
    features: new Int32Array(kept),
    rarity: new Float32Array(rarity),
    starts: new Int32Array(starts),
    keys: new Int32Array(keys),
    find: (feature: number) => byFeature.get(feature)?.number,
  }
}

/** The weight of a line for each entry, so that entries with many lines don't drown out those with few. */
function classBalanceWeights(lessons: readonly Lesson[], count: number): Float64Array {
  const totals = new Float64Array(count)
  for (const { key, weight } of lessons) totals[key] = (totals[key] ?? 0) + weight
  const mean = totals.reduce((sum, each) => sum + each, 0) / count
  return totals.map((each) => Math.min(MOST_BALANCE, Math.sqrt(mean / each)))
}

/**
 * Makes the function that takes one step of gradient descent for a line: the weights of its features move towards its entry and away
 * from the rest. The arrays are in a closure so that V8 can compile the loops against them as constants.
 */
function createCorrector(starts: Int32Array, keys: Int32Array, weights: Float64Array, count: number) {
  const scores = new Float64Array(count)
  // biome-ignore lint/complexity/noExcessiveCognitiveComplexity: as three functions, these loops made training a quarter slower.
  return ({ numbers, values }: FeatureVector, key: number, step: number, weight: number): void => {
    // Score each entry.
    scores.fill(0)
    scores[key] = -MARGIN
    for (let each = 0; each < numbers.length; each++) {
      const number = numbers[each] ?? 0
      const value = values[each] ?? 0
      const to = starts[number + 1] ?? 0
      for (let at = starts[number] ?? 0; at < to; at++) {
        const other = keys[at] ?? 0
        scores[other] = (scores[other] ?? 0) + (weights[at] ?? 0) * value
      }
    }
    // Turn the scores into odds. Divided by their sum, they're the softmax.
    let all = 0
    for (let other = 0; other < count; other++) {
      const score = scores[other] ?? 0
      const odds = score === 0 ? 1 : Math.exp(score > MOST_SCORE ? MOST_SCORE : score)
      scores[other] = odds
      all += odds
    }
    // Move the weights against the gradient, which is the softmax less 1 for the right entry.
    scores[key] = (scores[key] ?? 0) - all
    for (let each = 0; each < numbers.length; each++) {
      const number = numbers[each] ?? 0
      const slope = (step * weight * (values[each] ?? 0)) / all
      const to = starts[number + 1] ?? 0
      for (let at = starts[number] ?? 0; at < to; at++)
        weights[at] = (weights[at] ?? 0) - slope * (scores[keys[at] ?? 0] ?? 0)
    }
  }
}

/** The features of a line that are known, by number, with what each counts: rarer ones more, all of them together one. */
interface FeatureVector {
  readonly numbers: readonly number[]
  readonly values: readonly number[]
}

/** Turns a line's features into a vector of length 1, in which rarer ones count more. Features that training hasn't seen are left out. */
function toVector(
  list: readonly number[],
  rarity: Float32Array,
  find: (feature: number) => number | undefined,
): FeatureVector {
  const numbers: number[] = []
  let squares = 0
  for (const feature of list) {
    const number = find(feature)
    if (number === undefined) continue
    numbers.push(number)
    squares += (rarity[number] ?? 0) ** 2
  }
  const length = Math.sqrt(squares) || 1
  const values: number[] = []
  for (const number of numbers) values.push((rarity[number] ?? 0) / length)
  return { numbers, values }
}

/** Finds a feature's number by binary search. Filling a map with a hundred thousand would take longer than an answer does. */
function createFeatureFinder(sorted: Int32Array): (feature: number) => number | undefined {
  return (feature) => {
    const at = firstThat(0, sorted.length - 1, (nth) => (sorted[nth] ?? 0) >= feature)
    return at !== null && sorted[at] === feature ? at : undefined
  }
}

/** Opens learned weights, to score a line of text against each of `count` entries. */
export function openLearned(learned: SearchWeights, count: number) {
  const { starts, keys, weights } = learned
  const find = createFeatureFinder(learned.features)
  return {
    /** The logarithm, up to a constant, of how much more likely a line is said of each entry, by its number. */
    of(line: readonly Token[]): Float64Array {
      const result = new Float64Array(count)
      const { numbers, values } = toVector(features(line), learned.rarity, find)
      numbers.forEach((number, each) => {
        const value = values[each] ?? 0
        const to = starts[number + 1] ?? 0
        for (let at = starts[number] ?? 0; at < to; at++) {
          const key = keys[at] ?? 0
          result[key] = (result[key] ?? 0) + (weights[at] ?? 0) * value
        }
      })
      return result
    },
  }
}
