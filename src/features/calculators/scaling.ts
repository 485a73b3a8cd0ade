// What more workers or nodes give: Amdahl's law and the Universal Scalability Law.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { chart, sentences } from '../../core/replies/blocks.ts'
import { type Block, bold, text } from '../../core/reply.ts'
import { aboutShare, countText, numberText, plural, shareText } from '../../lib/format/numbers.ts'
import {
  add,
  ceil,
  compare,
  complement,
  div,
  equal,
  fromNumber,
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  toNumber,
} from '../../lib/math/rational.ts'
import { type AmountSpec, amount, real, share, wholeNumber } from '../../values/amount.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { askIfImplied, withSynonyms } from '../../values/phrases.ts'
import type { Quantity } from '../../values/types.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude } from './numbers.ts'

// Amdahl's law is the optimist's law: only the serial part sets a limit, and workers cost one another nothing.

const TIMES = /^(?:[- ]fold| times)\b/i
const speedUpNumber = real({ name: 'speed-up', sample: '10x', least: '0.01', most: '1e9' })

/** Spots a quantity that is a speed-up: "10x", "10-fold", or the 10 of "a speed-up of 10". */
function spotSpeedUp({ kind, from, to }: Quantity, text: string): Spot[] {
  const end = to + (TIMES.exec(text.slice(to))?.[0].length ?? 0)
  const isNamed =
    /speed-?up (?:of|to|is) $/i.test(text.slice(0, from)) ||
    (text[from - 1] !== '=' && /^ (?:faster|speed-?up(?! (?:of|to|is) ))/i.test(text.slice(to)))
  const isSpeedUp = kind === 'times' || (kind === 'number' && (end > to || isNamed))
  return isSpeedUp ? [{ from, to: end, text: text.slice(from, end) }] : []
}

const speedUpKind: ValueKind<Ratio> = {
  ...speedUpNumber,
  expects: 'a speed-up such as 10x',
  read: (text, context) => speedUpNumber.read(text.trim().replace(/\s?(?:[x×]|times|-?fold)$/i, ''), context),
  spot: ({ text, quantities }) => quantities.flatMap((quantity) => spotSpeedUp(quantity, text)).slice(0, 1),
}

/** The speed-up of n workers over one, if the share p of the work can be spread: 1 / ((1 - p) + p / n). Amdahl 1967. */
export const speedUp = (parallel: Ratio, workers: number): Ratio =>
  div(ONE, add(complement(parallel), div(parallel, ratio(workers))))

/** The speed-up that no number of workers reaches: 1 / (1 - p). Null if everything is parallel. */
export const speedLimit = (parallel: Ratio): Ratio | null =>
  equal(parallel, ONE) ? null : div(ONE, complement(parallel))

/** The fewest workers with at least the wanted speed-up, or null if none reach it. */
export function workersFor(parallel: Ratio, wanted: Ratio): bigint | null {
  if (compare(wanted, ONE) <= 0) return 1n
  const room = sub(div(ONE, wanted), complement(parallel))
  return sign(room) <= 0 ? null : ceil(div(parallel, room))
}

const MOST_WORKERS = 1_000_000_000
const CHARTED_WORKERS = Array.from({ length: 11 }, (_, i) => 2 ** i)

export const amdahl = calculator({
  name: 'amdahl',
  about: "How much faster more workers make it, and the limit of the serial part (Amdahl's law)",
  explains: 'horizontal-scaling',
  options: {
    serial: optional(
      share({
        name: 'serial share',
        sample: '5%',
        before: 'serial|sequential|serialized|serialised',
        after:
          "single[- ]threaded|serial|sequential|serialized|serialised|(?:can(?:no|['’ ])?t|not|non|\\w+n['’]t)[ -](?:be |run in )?(?:split|spread|parallel\\w*)",
        labelledOnly: true,
      }),
      'Share of the work that one worker must do alone: 5% serial',
    ),
    parallel: optional(
      share({
        name: 'parallel share',
        sample: '95%',
        usual: ({ text }) => /^(?:0?\.[5-9]|[5-9]\d)/.test(text),
        before: 'parallel|parallel share|p',
        after: 'parallel|parallelizable|parallelisable|parallelized|parallelised|can be (?:split|spread)',
      }),
      'Share of the work that can be spread: 95% parallel',
    ),
    wanted: optional(
      withSynonyms(speedUpKind, [[/\bdouble the speed|\btwice as fast/i, '2x']]),
      'How many times as fast it should get: 10x',
    ),
    workers: optional(
      askIfImplied(
        wholeNumber({
          name: 'number of workers',
          sample: '8',
          most: MOST_WORKERS,
          usual: () => true,
          before: 'n|workers|cores|cpus|threads|nodes|with|on',
          after: 'workers|cores?|cpus?|threads?|nodes|processors?|machines|servers|replicas|instances',
        }),
        /\s-[a-z]\d/,
        'How many workers are there?',
      ),
      'How many workers: 8',
    ),
  },
  readingsOf: swappedIf(
    'parallel',
    'serial',
    ({ parallel, serial }) => serial === undefined && sizeOf(parallel) < 0.5,
  ),
  asked: [
    "amdahl's law",
    'amdahl',
    'how much faster does it get with 16 cores if 95% is parallel',
    'what speedup do we get from more workers',
    'what speedup do that many threads give when a part is sequential',
    'how many workers for a 10x speedup with 95% parallel',
    'what is the most speedup with 5% serial work',
    'does doubling the cores double the throughput',
    'is it worth adding more threads when a part is serial',
    'speedup limit of the serial part',
    'what speedup do that many cores give us',
  ],
  examples: ['/calc amdahl 95% parallel 8 workers', '/calc amdahl 5% serial 10x', '/calc amdahl 90% parallel'],
  answer: {
    parallel: z.number(),
    workers: z.number().nullable(),
    speedUp: z.number().nullable(),
    limit: z.number().nullable(),
    wanted: z.number().nullable(),
    workersForWanted: z.number().nullable(),
  },
  run({ serial, parallel: statedParallel, workers, wanted }) {
    if (serial && statedParallel)
      throw refusal('too-many', 'The serial and the parallel share say the same thing. Leave one out.', 'parallel')
    const parallel = serial ? complement(serial) : statedParallel
    if (!parallel) throw askFor('parallel', 'How much of the work can run in parallel?', ['95%', '90%', '99%', '50%'])
    checkMagnitude({ share: parallel, 'speed-up': wanted })
    const limit = speedLimit(parallel)
    const reached = workers === undefined ? undefined : speedUp(parallel, workers)
    const workersForWanted = wanted && workersFor(parallel, wanted)
    const serialText = shareText(complement(parallel))
    return {
      blocks: [
        speedUpText(parallel, workers, wanted),
        sentences(
          reached && `Each worker is ${aboutShare(div(reached, ratio(workers ?? 1)))} efficient.`,
          limit &&
            toNumber(limit) > 2 &&
            `You get halfway to the limit with ${plural(workersFor(parallel, div(limit, ratio(2))) ?? 1n, 'worker')}.`,
        ),
        chart({
          title: 'Speed-up by workers',
          shape: 'line',
          unit: 'times',
          labels: CHARTED_WORKERS.map(countText),
          series: [
            {
              name: `${shareText(parallel)} parallel`,
              values: CHARTED_WORKERS.map((n) => toNumber(speedUp(parallel, n))),
            },
          ],
          alt: `The speed-up with 1,024 workers is ${numberText(speedUp(parallel, 1024))}. ${limitSentence(limit)}`,
        }),
      ],
      formula: [
        reached &&
          `1 / (${serialText} + ${shareText(parallel)} / ${countText(workers ?? 1)}) = ${numberText(reached)}`,
        limit ? `limit = 1 / ${serialText} = ${numberText(limit)}` : 'speed-up = workers',
      ],
      assumes: [
        'the total work stays the same and is spread evenly',
        "workers don't slow each other down (the usl calculator covers that)",
      ],
      sources: ['amdahl'],
      answer: { parallel, workers, speedUp: reached, limit, wanted, workersForWanted },
    }
  },
})

const limitSentence = (limit: Ratio | null): string =>
  limit ? `You'll never get past ${numberText(limit)} times.` : "There's no upper limit."

/** Leads with the speed-up of the given workers, or else the workers for the wanted speed-up, or else the limit. */
function speedUpText(parallel: Ratio, workers: number | undefined, wanted: Ratio | undefined): Block {
  const limit = speedLimit(parallel)
  const ceiling = limitSentence(limit)
  const premise = `if ${shareText(parallel)} of the work is parallel.`
  const times = wanted && `${numberText(wanted)} times`
  const enough = wanted && workersFor(parallel, wanted)
  const needs = enough ? `need ${plural(enough, 'worker')}` : undefined
  if (workers !== undefined)
    return text(
      bold(`${numberText(speedUp(parallel, workers))} times as fast`),
      ` with ${plural(workers, 'worker')} ${premise} ${ceiling}`,
      times && (needs ? ` For ${times} you ${needs}.` : ` No number of workers gets you to ${times}.`),
    )
  if (needs) return text(bold(`You ${needs}`), ` to go ${times} as fast ${premise} ${ceiling}`)
  if (times)
    return text(
      bold('No number of workers'),
      ` makes it ${times} as fast, because ${shareText(complement(parallel))} of the work is serial. ${ceiling}`,
    )
  return text(bold(limit ? `Never more than ${numberText(limit)} times as fast` : 'No limit'), ` ${premise}`)
}

// The Universal Scalability Law: where more nodes stop helping. Waiting for what's shared flattens the curve (alpha), and keeping
// everybody in agreement bends it down again (beta). All floats, because the coefficients come from a fit.

/** A coefficient may be written as a number, a rate or a percentage. */
function coefficientOf(quantity: Quantity): Ratio | undefined {
  if (quantity.kind === 'number') return quantity.value
  if (quantity.kind === 'rate') return quantity.perSecond
  return quantity.kind === 'percent' ? quantity.share : undefined
}

/** A kind for alpha, beta or gamma, which can't be negative. In a sentence it needs its name, because any number could be one. */
const coefficient = (spec: AmountSpec): ValueKind<Ratio> =>
  amount(
    { ...spec, usual: () => false },
    {
      expects: `a number such as ${spec.sample}`,
      take: coefficientOf,
      fault: (value) => (sign(value) < 0 ? 'is negative.' : undefined),
    },
  )

interface Usl {
  readonly alpha: number
  readonly beta: number
  /** The throughput of one node, in any unit. */
  readonly gamma: number
}

/** The throughput of `n` nodes, where alpha is their contention and beta their cost of agreeing (Gunther 2007). Beta 0 is Amdahl's law. */
export const throughput = ({ alpha, beta, gamma }: Usl, n: number): number =>
  (gamma * n) / (1 + alpha * (n - 1) + beta * n * (n - 1))

/** Where the curve is highest, and the better whole number of nodes beside that. Null for beta = 0, where it never falls. */
export function peakLoad(law: Usl): { at: number; nodes: number; throughput: number } | null {
  if (law.beta === 0) return null
  const at = Math.max(1, Math.sqrt((1 - law.alpha) / law.beta))
  const below = Math.floor(at)
  const above = Math.ceil(at)
  const nodes = throughput(law, above) > throughput(law, below) ? above : below
  return { at, nodes, throughput: throughput(law, nodes) }
}

const POINTS = 16
const WIDEST_CHART = 1_000_000

export const usl = calculator({
  name: 'usl',
  about: 'Throughput by nodes, and the peak past which more nodes do less (Universal Scalability Law)',
  explains: 'horizontal-scaling',
  options: {
    alpha: needed(
      coefficient({
        name: 'alpha',
        sample: '0.05',
        likely: ['0.05', '0.01', '0.1'],
        before: 'alpha|α|contention|sigma|σ|serial',
      }),
      'Contention: share of the work that waits for something shared: 0.05',
      "What's alpha, the contention?",
    ),
    beta: needed(
      coefficient({
        name: 'beta',
        sample: '0.0005',
        likely: ['0.0005', '0.0001', '0.001'],
        before: 'beta|β|coherency|coherence|crosstalk|kappa|κ',
      }),
      'Coherency: cost of each pair of nodes agreeing: 0.0005',
      "What's beta, the coherency cost?",
    ),
    gamma: otherwise(
      coefficient({
        name: 'gamma',
        sample: '1000',
        before: 'gamma|γ|lambda|λ|one node(?: does)?|single node',
        after: 'each|(?:per|on one|on a single) node',
      }),
      '1',
      'Throughput of one node: 1000 (1 by default, which gives speed-ups)',
    ),
    nodes: optional(
      wholeNumber({
        name: 'number of nodes',
        sample: '32',
        most: WIDEST_CHART,
        before: 'n|nodes|with|on|for|at',
        after: 'nodes|workers|cores?|cpus?|threads|servers|machines|replicas|instances',
        labelledOnly: true,
      }),
      'The number of nodes to look at: 32 nodes',
    ),
  },
  asked: [
    'universal scalability law',
    'usl',
    'at how many nodes does throughput peak',
    'when do more nodes make it slower',
    'scalability peak from alpha and beta',
    'contention and coherency coefficients',
    'throughput of 32 nodes with alpha 0.05 and beta 0.0005',
    'how many nodes are worth having',
    'gunther scalability curve',
    'negative returns from adding nodes',
  ],
  examples: [
    '/calc usl alpha=0.05 beta=0.0005 gamma=1000',
    '/calc usl alpha 3% beta 0.0001 64 nodes',
    '/calc usl 0.1 0',
  ],
  answer: {
    alpha: z.number(),
    beta: z.number(),
    gamma: z.number(),
    peakNodes: z.number().nullable(),
    peakThroughput: z.number().nullable(),
    ceiling: z.number().nullable(),
    nodes: z.number().nullable(),
    throughput: z.number().nullable(),
  },
  run({ alpha, beta, gamma, nodes }) {
    checkMagnitude({ alpha, beta, gamma })
    checkAboveZero({ gamma })
    const law: Usl = { alpha: toNumber(alpha), beta: toNumber(beta), gamma: toNumber(gamma) }
    if (law.alpha > 1) throw outOfRange(`Alpha has to be between 0 and 1, so ${numberText(alpha)} won't work.`)
    const peak = peakLoad(law)
    const ceiling = !peak && law.alpha > 0 ? law.gamma / law.alpha : null
    const reached = nodes === undefined ? undefined : throughput(law, nodes)
    const isSpeedUp = law.gamma === 1
    const throughputText = (value: number): string =>
      `about ${numberText(value)}${isSpeedUp ? ' times one node' : ''}`
    const withoutPeak = ceiling ? `levels off at ${throughputText(ceiling)}` : 'grows without limit'
    return {
      blocks: [
        text(
          bold(`Throughput ${peak ? `peaks at ${plural(peak.nodes, 'node')}` : withoutPeak}`),
          peak && `, at ${throughputText(peak.throughput)}`,
          ` (alpha ${numberText(alpha)}, beta ${numberText(beta)}${isSpeedUp ? '' : `, ${numberText(gamma)} for one node`}).`,
          reached !== undefined && `\nWith ${plural(nodes ?? 0, 'node')} you get ${throughputText(reached)}.`,
        ),
        peak && aroundPeakText(law, peak.nodes),
        throughputChart(law, describeCurve(law, peak?.nodes, ceiling), nodes),
      ],
      formula: [
        `X(n) = γ n / (1 + α (n − 1) + β n (n − 1)), α = ${numberText(alpha)}, β = ${numberText(beta)}, γ = ${numberText(gamma)}`,
        peak && `peak = √((1 − α) / β) ≈ ${numberText(peak.at)} nodes`,
      ],
      assumes: [
        'the coefficients come from a fit to measured throughput, not from a guess',
        'you stay near the cluster sizes you measured',
      ],
      sources: ['gunther'],
      answer: {
        ...law,
        peakNodes: peak?.nodes,
        peakThroughput: peak?.throughput,
        ceiling,
        nodes,
        throughput: reached,
      },
    }
  },
})

/** Says what half and twice the nodes of the peak give. */
function aroundPeakText(law: Usl, peakNodes: number): Block | undefined {
  const ofPeak = (nodes: number): string =>
    aboutShare(fromNumber(throughput(law, nodes) / throughput(law, peakNodes)))
  return sentences(
    peakNodes > 3 && `Half as many nodes already give you ${ofPeak(Math.round(peakNodes / 2))} of the peak.`,
    `With twice as many, you drop to ${ofPeak(peakNodes * 2)}.`,
  )
}

/** The curve's shape in words, and how many nodes a chart needs to show that shape. */
function describeCurve({ alpha }: Usl, peakNodes: number | undefined, ceiling: number | null) {
  if (peakNodes !== undefined)
    return {
      width: 2 * peakNodes,
      alt: `The peak is at ${countText(peakNodes)} nodes, and more nodes make it slower.`,
    }
  if (ceiling) return { width: Math.ceil(9 / alpha), alt: `The curve nears ${numberText(ceiling)} and never falls.` }
  return { width: 64, alt: 'The curve is a straight line: each node adds as much as the first.' }
}

function throughputChart(law: Usl, curve: { width: number; alt: string }, nodes = 0): Block {
  const upTo = Math.min(WIDEST_CHART, Math.max(POINTS, nodes, curve.width))
  const points = Array.from({ length: POINTS }, (_, i) => Math.round(1 + (i * (upTo - 1)) / (POINTS - 1)))
  return chart({
    title: 'Throughput by nodes',
    shape: 'line',
    unit: law.gamma === 1 ? 'times one node' : 'throughput',
    labels: points.map(countText),
    series: [{ name: 'throughput', values: points.map((n) => throughput(law, n)) }],
    alt: curve.alt,
  })
}
