// The Universal Scalability Law: where more nodes stop helping. Waiting for what's shared flattens the curve (alpha), and keeping
// everybody in agreement bends it down again (beta). All floats, because the coefficients come from a fit.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { chart, sentences } from '../../core/replies/blocks.ts'
import { type Block, bold, text } from '../../core/reply.ts'
import { aboutShare, countText, numberText, plural } from '../../lib/format/numbers.ts'
import { fromNumber, type Ratio, sign, toNumber } from '../../lib/math/rational.ts'
import { type AmountSpec, amount, wholeNumber } from '../../values/amount.ts'
import type { ValueKind } from '../../values/kind.ts'
import type { Quantity } from '../../values/types.ts'
import { outOfRange } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude } from './numbers.ts'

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
