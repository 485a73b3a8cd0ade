// Pasted latency samples: their percentiles, and whether they meet a latency SLO.

import { z } from 'zod'
import { needed, otherwise } from '../../core/option.ts'
import { table } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import {
  achievedText,
  countText,
  durationText,
  numberText,
  plural,
  shareText,
  spanText,
  targetText,
} from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import {
  ceil,
  compare,
  complement,
  decimal,
  div,
  floor,
  mul,
  neg,
  ONE,
  type Ratio,
  ratio,
  sum,
  toFixed,
  ZERO,
} from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { duration } from '../../values/amount.ts'
import { type Spot, spotOfMatch, type ValueKind, type ValueSource } from '../../values/kind.ts'
import { labelMatcher } from '../../values/labelled-values.ts'
import { askIfImplied } from '../../values/phrases.ts'
import { unitOf } from '../../values/scan/lengths.ts'
import { matchesOf } from '../../values/scan/patterns.ts'
import { type Target, target } from '../../values/target.ts'
import { outOfRange } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'

interface Samples {
  readonly values: readonly Ratio[]
  /** Whether they are seconds: a unit was written. Without one they are plain numbers. */
  readonly timed: boolean
}

const NUMBER = String.raw`\d+(?:\.\d+)?(?:e-?\d{1,2}(?![\p{L}\d]))?`
const UNIT = 'ns|[µμu]s|ms|secs?|seconds?|s|mins?|minutes?|m|hours?|hrs?|h'
const TOKEN = String.raw`(?<![\p{L}\p{N}_.%:/-])[-−]?(?:(?:${NUMBER}(?:${UNIT})(?=[\d\P{L}]|$))+|${NUMBER}(?: (?:${UNIT})(?!\p{L}))?)(?![\p{L}\p{N}_%:/-]|\.\d| ?%)`
const EACH_SAMPLE = new RegExp(TOKEN, 'giu')
const PARTS = new RegExp(`(${NUMBER}) ?(${UNIT})?`, 'giu')
/** Three in a row are a list whatever is said around them. */
const SAMPLE_LIST = new RegExp(String.raw`${TOKEN}(?:[\s,;]+(?:and\s+)?${TOKEN}){2,}`, 'iu')
const LONGEST_SAMPLE = 24
const MOST_SAMPLES = 2000

const secondsOf = (unit: string): Ratio => unitOf(unit) ?? ratio(1)

const EXPECTS = 'measured values such as "12ms 15ms 210ms" or "12, 15, 210"'

/**
 * A kind for pasted samples, among which "120,340,95" is three values and "1.2s 800ms" is two.
 * `bare` is the unit of a number that has none, in seconds. Without it, such numbers stay plain numbers.
 */
function samples(name: string, bare?: Ratio): ValueKind<Samples> {
  return {
    name,
    expects: EXPECTS,
    example: '/nines help',
    rest: true,
    read: (text) => readSamples(text, name, bare),
    spot: ({ text, sure }): Spot[] => (sure ? [] : spotOfMatch(SAMPLE_LIST.exec(text))),
  }
}

/** Parses pasted values such as "12ms 15ms 1.2s". `name` is what a refusal calls them, and `bare` is the unit of a number without one. */
function readSamples(text: string, name: string, bare: Ratio | undefined): Samples {
  const refuse = (code: string, why: string): never => {
    throw new Refusal(code, `${why} I need ${EXPECTS}.`, '/nines help')
  }
  const written = text.match(EACH_SAMPLE) ?? []
  if (written.length === 0) refuse('bad-list', `I can't find any ${name} in ${quoted(text)}.`)
  if (written.length > MOST_SAMPLES)
    refuse('bad-list', `That's ${written.length} values, and my limit is ${MOST_SAMPLES}.`)
  const unreadable = /(?<![\p{L}\p{N}_])[-−]?\d\S*/u.exec(text.replace(EACH_SAMPLE, ' '))
  if (unreadable) refuse('unreadable', `I can't read ${quoted(unreadable[0])}.`)
  const tooLong = written.find((sample) => sample.length > LONGEST_SAMPLE)
  if (tooLong !== undefined) refuse('unreadable', `${quoted(tooLong)} has too many digits.`)
  const unit = sharedUnit(written) ?? bare
  const hasUnits = written.some(hasUnit)
  const unitless = written.find((sample) => !hasUnit(sample))
  if (hasUnits && unitless && !unit) refuse('no-unit', `${quoted(unitless)} has no unit, but the others do.`)
  return { values: written.map((sample) => sampleValue(sample, unit)), timed: hasUnits || bare !== undefined }
}

const hasUnit = (sample: string): boolean => /[\p{L}]+$/u.test(sample.replace(/e-?\d+$/i, ''))

/** In "12 15 210 ms", the one unit at the end is that of all. Returns it in seconds. */
function sharedUnit(written: readonly string[]): Ratio | undefined {
  if (written.findIndex(hasUnit) !== written.length - 1) return undefined
  return secondsOf(/\p{L}+$/u.exec(written.at(-1) ?? '')?.[0] ?? 's')
}

/** Adds up the parts of a sample such as "1m30s". A number without a unit counts in `bare`. */
function sampleValue(text: string, bare: Ratio = ratio(1)): Ratio {
  const total = sum(
    matchesOf(text, PARTS).map(([, count = '0', unit]) => mul(decimal(count), unit ? secondsOf(unit) : bare)),
  )
  return /^[-−]/.test(text) ? neg(total) : total
}

// Percentiles of pasted samples by the nearest-rank rule: each is one of the samples, so nothing is invented between two of them.
// With few samples a high percentile is only the maximum under another name, and the answer says so.

interface Percentile {
  readonly share: Ratio
  readonly value: Ratio
  /** The place of the value among the sorted samples, from 1. */
  readonly rank: number
  readonly isMaximum: boolean
  /** The fewest samples that tell this percentile from the maximum: 2 for p50, 100 for p99. */
  readonly needs: bigint
}

/** The percentile of sorted samples by nearest rank: p90 of ten samples is the ninth (Hyndman and Fan 1996, definition 1). */
export function percentileOf(sorted: readonly Ratio[], share: Ratio): Percentile {
  const rank = Number(ceil(mul(share, ratio(sorted.length))))
  const needs = ceil(div(ONE, complement(share)))
  return { share, value: sorted[rank - 1] ?? ZERO, rank, isMaximum: rank === sorted.length, needs }
}

const percentileName = (share: Ratio): string => `p${toFixed(mul(share, ratio(100)), 2)}`

export const percentiles = calculator({
  name: 'percentiles',
  about: 'p50, p90, p95, p99 and p99.9 of pasted numbers, and whether you have enough samples',
  explains: 'percentiles',
  options: {
    samples: needed(
      samples('samples'),
      'Measured values: 12ms 15ms 210ms, or 12, 15, 210',
      'What values did you measure?',
    ),
  },
  asked: [
    'percentiles of these numbers',
    'what is the p99 of these response times',
    'p95 of this list',
    'median of these values',
    'work out the percentiles of my measurements',
    'what are p50 p95 and p99 of these latencies',
    'calculate the 95th percentile',
    'nearest rank percentile of a list',
  ],
  examples: [
    '/calc percentiles 12ms 15ms 11ms 210ms 14ms 13ms 16ms 12ms 18ms 95ms',
    '/calc percentiles 120, 95, 310, 88, 102',
    '/calc percentiles 1.2s 800ms 300ms 450ms',
  ],
  answer: {
    unit: z.enum(['seconds', 'none']),
    n: z.number(),
    min: z.number(),
    max: z.number(),
    mean: z.number(),
    percentiles: z.array(
      z.strictObject({
        share: z.number(),
        value: z.number(),
        rank: z.number(),
        isMaximum: z.boolean(),
        needs: z.number(),
      }),
    ),
  },
  run({ samples: { values, timed } }) {
    const sorted = values.toSorted(compare)
    const n = sorted.length
    const extremes = { min: sorted[0] ?? ZERO, mean: div(sum(sorted), ratio(n)), max: sorted.at(-1) ?? ZERO }
    const percentileAt = (share: string): Percentile => percentileOf(sorted, decimal(share))
    const percentiles = ['0.5', '0.9', '0.95', '0.99', '0.999'].map(percentileAt)
    const valueText = (value: Ratio): string => (timed ? durationText(value) : numberText(value, 4))
    const tooHigh = percentiles.filter(({ isMaximum }) => isMaximum).map(({ share }) => percentileName(share))
    const unit: 'seconds' | 'none' = timed ? 'seconds' : 'none'
    const p99 = percentileAt('0.99')
    return {
      blocks: [
        text(
          bold(
            `p50 ${valueText(percentileAt('0.5').value)}, p95 ${valueText(percentileAt('0.95').value)}, p99 ${valueText(p99.value)}`,
          ),
          ` from ${plural(n, 'sample')}.`,
          tooHigh.length > 0 &&
            `\nThat's too few for ${listText(tooHigh)}, so ${tooHigh.length === 1 ? "it's" : "they're"} just the maximum.`,
        ),
        table({
          caption: `Percentiles of ${plural(n, 'sample')}`,
          head: ['', 'Value', 'Rank', 'Samples needed'],
          rows: [
            ...percentiles.map(({ share, value, rank, needs, isMaximum }) => [
              percentileName(share),
              valueText(value),
              `${countText(rank)} of ${countText(n)}`,
              `${countText(needs)}${isMaximum ? ', too few here' : ''}`,
            ]),
            ...Object.entries(extremes).map(([name, value]) => [name, valueText(value), '', '']),
          ],
        }),
      ],
      formula: [`rank = ⌈p × n⌉: ⌈0.99 × ${n}⌉ = ${p99.rank}, value ${valueText(p99.value)}`],
      assumes: [
        'each percentile is one of the samples (nearest rank), so tools that interpolate will differ',
        "these are all the samples, because you can't average percentiles across hosts",
        !timed && 'all numbers have the same unit',
      ],
      sources: ['hyndman-fan'],
      answer: { unit, n, ...extremes, percentiles },
    }
  },
})

// A latency objective over pasted samples: the share that was fast enough, against the share that was promised. Counts against a
// threshold can be added up over hosts and days, and percentiles can't, so this is the form in which a latency SLO is kept.

const bareThreshold = duration({ name: 'threshold', sample: '300ms', likely: ['300ms', '100ms', '1s'] })
const thresholdLabel = labelMatcher({
  before: 'under|below|threshold|within|faster than|quicker than|at most|less than|<=?|≤|max(?:imum)?|limit|up to',
})
const BARE = /^\d{1,9}(?:\.\d{1,6})?$/

/** Like the target, it needs a word or a sign to stand out from the samples: "under 300ms". */
const threshold: ValueKind<Ratio> = {
  ...bareThreshold,
  expects: 'a threshold such as "under 300ms"',
  // Response times without a unit are milliseconds, and so is what they are held against.
  read: (text, context) =>
    BARE.test(text.trim())
      ? mul(bareThreshold.read(`${text.trim()}s`, context), ratio(1, 1000))
      : bareThreshold.read(text, context),
  spot(passage: ValueSource): Spot[] {
    const times = passage.quantities.filter(({ kind }) => kind === 'duration' || kind === 'number')
    const labelled = times.find((quantity) => thresholdLabel(passage, quantity))
    if (labelled) return [labelled]
    if (passage.sure) return []
    // In a sentence it stands apart from the samples.
    const run = passage.origin === 'sentence' ? SAMPLE_LIST.exec(passage.text) : null
    const isSample = (from: number): boolean => run !== null && from >= run.index && from < run.index + run[0].length
    const first = times.find(({ kind, from }) => kind === 'duration' && !isSample(from))
    return first ? [first] : []
  },
}

const targetLabel = labelMatcher({ before: 'target|slo|objective|goal' })

const writtenTarget: ValueKind<Target> = {
  ...target,
  spot: (passage: ValueSource) =>
    target.spot?.({
      ...passage,
      quantities: passage.quantities.filter(
        (quantity) =>
          quantity.kind === 'percent' ||
          quantity.kind === 'nines' ||
          (quantity.kind === 'number' && targetLabel(passage, quantity)),
      ),
    }) ?? [],
}

const HALF = ratio(1, 2)
/** Beside samples a percentage from a half up is the share that is asked for: "is 80% below 150 ms". */
const percentFast: ValueKind<Target> = {
  ...writtenTarget,
  spot(passage) {
    const spots = writtenTarget.spot?.(passage) ?? []
    if (spots.length > 0 || passage.sure) return spots
    const share = passage.quantities.find(
      (quantity) => quantity.kind === 'percent' && compare(quantity.share, HALF) >= 0,
    )
    return share ? [share] : []
  },
}

export const latencySlo = calculator({
  name: 'latency-slo',
  about: 'Which share of pasted response times was under a threshold, and whether the target is met',
  explains: 'sli',
  options: {
    threshold: needed(threshold, 'How fast is fast enough: under 300ms', "What's your latency threshold?"),
    samples: needed(
      samples('response times', ratio(1, 1000)),
      'Response times: 120ms 250ms, or bare numbers in ms',
      'What response times did you measure?',
    ),
    target: otherwise(
      askIfImplied(
        percentFast,
        /\b(?:\d+|nine) (?:in|out of) (?:\d+|ten)\b|\bp\d\d|\bmedian\b/i,
        'What share has to be fast enough?',
      ),
      '99%',
      'Share that must be fast enough, 99% by default',
    ),
  },
  asked: [
    'latency slo',
    'did we meet the latency slo with these response times',
    'what share of these requests was under 300ms',
    'how many of these are faster than 300ms',
    'is 99% under 300ms met by these samples',
    'check the latency objective against these measurements',
    'are these latencies within the threshold',
    'what percentage of requests was below the threshold',
    'is 80% of these latencies below 150 ms',
  ],
  examples: [
    '/calc latency-slo under 300ms target 90%: 120 250 310 90 280 130 240 150 170 200',
    '/calc latency-slo 99% under 1s: 800ms 1.2s 300ms 450ms',
    '/calc latency-slo below 200ms: 120, 95, 310, 88',
  ],
  answer: {
    thresholdSeconds: z.number(),
    target: z.number(),
    n: z.number(),
    good: z.number(),
    slow: z.number(),
    share: z.number(),
    met: z.boolean(),
    allowedSlow: z.number(),
  },
  run({ threshold: limit, samples: { values }, target: { ratio: target } }) {
    // Some logs write -1 for a request that never finished, and that one isn't fast.
    if (values.some((value) => value.n < 0n))
      throw outOfRange("A response time can't be negative. Give me the timeout for a request that failed.")
    const n = values.length
    // As in the `le` bucket of a histogram, a sample that equals the threshold is good.
    const good = values.filter((value) => compare(value, limit) <= 0).length
    const share = ratio(good, n)
    const met = compare(share, target) >= 0
    const allowedSlow = floor(mul(complement(target), ratio(n)))
    const wanted = targetText(target)
    return {
      blocks: [
        text(
          bold(`You ${met ? 'met' : 'missed'} the ${wanted} target`),
          `: ${countText(good)} of ${plural(n, 'request')} (${achievedText(share, target)}) finished within ${spanText(limit)}.`,
        ),
        text(
          allowedSlow === 0n
            ? 'With so few samples, a single slow request misses the target.'
            : `You can afford ${plural(allowedSlow, 'slow request')} and had ${countText(n - good)}.`,
        ),
      ],
      formula: [
        `share = ${good} / ${n} = ${shareText(share)}`,
        `allowed = ⌊(1 − ${wanted}) × ${n}⌋ = ${allowedSlow}`,
      ],
      assumes: ['a request at exactly the threshold is fast enough', 'numbers without a unit are milliseconds'],
      sources: ['workbook-slo'],
      answer: { thresholdSeconds: limit, target, n, good, slow: n - good, share, met, allowedSlow },
    }
  },
})
