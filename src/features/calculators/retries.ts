// Retry amplification: how many calls reach the bottom layer when every layer retries. Each layer multiplies the tries of the one
// above, so the load grows the most just when the bottom is least able to take it.

import { z } from 'zod'
import { optional, otherwise } from '../../core/option.ts'
import { chart, sentences } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import { aboutShare, countText, numberText, plural, shareText } from '../../lib/format/numbers.ts'
import { add, mul, ONE, pow, type Ratio, ratio, ZERO } from '../../lib/math/rational.ts'
import { rate, share, wholeNumber } from '../../values/amount.ts'
import { askIfImplied } from '../../values/phrases.ts'
import { askFor, refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { checkMagnitude, perSecondText } from './numbers.ts'

/** At most this many layers: their tries are multiplied. */
const DEEPEST = 20

/** The calls of one request if nothing succeeds. Three retries at each of three layers make 64 (SRE Book, ch. 22). */
export const mostCalls = (retries: number, layers: number): bigint => BigInt(1 + retries) ** BigInt(layers)

/**
 * The mean calls of a request that's tried at most `attempts` times, and the share for which every try fails. Tries fail
 * independently. Layers that all retry behave as one with `mostCalls` attempts.
 */
export function expectedCalls(failure: Ratio, attempts: number): { readonly calls: Ratio; readonly failed: Ratio } {
  let calls = ZERO
  // From the inside out: 1 + p * (1 + p * (1 + ...)).
  for (let i = 0; i < attempts; i++) calls = add(ONE, mul(failure, calls))
  return { calls, failed: pow(failure, attempts) }
}

/** The mean is only worked out up to so many tries; beyond, it differs from the worst case by nothing that matters. */
const MEAN_UP_TO = 1000
const LAYERS = 'layers?|hops?|tiers?|levels?|(?:micro)?services?|proxies|deep'
const SEVERAL =
  /\b(?:every(?:body|one|where|thing)|(?:each|every|per) (?:layer|hop|tier|level|service)|(?:each|all|both) (?:re)?tr\w+|and (?:the )?\w+ (?:each|all|both)|chain|stack\w*|nested|layers|hops|tiers|levels|services)\b/i

const layerCount = wholeNumber({
  name: 'number of layers',
  sample: '3',
  likely: ['2', '3', '4'],
  most: DEEPEST,
  before: 'layers|depth|chain of|levels|hops',
  after: LAYERS,
})

export const retries = calculator({
  name: 'retries',
  about: 'How many calls one request becomes when every layer retries, at most and on average',
  explains: 'retry',
  options: {
    attempts: optional(
      wholeNumber({
        name: 'number of attempts',
        sample: '4',
        least: 1,
        before: 'attempts|tries|max_?attempts',
        after: 'attempts|tries',
        labelledOnly: true,
      }),
      'Total tries, including the first: 4 attempts',
    ),
    retries: optional(
      wholeNumber({
        name: 'number of retries',
        sample: '3',
        least: 0,
        before: 'retries|retry|retrying|again|retried|resends?|repeat\\w*',
        after: 'retries|retry|re-?tries|repeats|times again|times each|times',
      }),
      'Retries of each layer after the first try: 3 retries',
    ),
    layers: otherwise(
      askIfImplied(layerCount, SEVERAL, 'How many layers retry?'),
      '1',
      'How many layers above the bottom retry: 3 layers',
    ),
    inner: optional(
      wholeNumber({
        name: 'attempts of the inner layer',
        sample: '3',
        least: 1,
        most: 100,
        before: 'inner',
        labelledOnly: true,
      }),
      'Attempts of one more layer below these, such as an SDK: inner=3',
    ),
    failure: optional(
      share({
        name: 'share of tries that fail',
        sample: '20%',
        before: 'fail\\w*|errors?',
        after: 'fail\\w*|errors?|time out',
        usual: ({ kind }) => kind !== 'of',
      }),
      'Share of tries that fail, to see the average: 20% fail',
    ),
    load: optional(rate({ name: 'load', sample: '1000 rps' }), 'Requests that come in at the top: 1000 rps'),
  },
  asked: [
    'work out the retry amplification',
    'how many calls do retries cause',
    'how much load do 3 retries at 3 layers make',
    'what does a retry storm do to the database',
    'each layer retries three times, how many calls reach the bottom',
    'by how much do retries multiply the traffic',
    'worst case load with 4 attempts in every service',
    'extra load from retries at 20% failures',
    'retries over several layers',
    'amplification from retries in every tier',
  ],
  lacks: ({ attempts, retries }) => (attempts === undefined && retries === undefined ? ['retries'] : []),
  examples: [
    '/calc retries 3 retries 3 layers',
    '/calc retries 4 attempts 2 layers 1000 rps',
    '/calc retries 2 retries 10% fail',
  ],
  answer: {
    retries: z.number(),
    layers: z.number(),
    mostCalls: z.number(),
    failure: z.number().nullable(),
    meanCalls: z.number().nullable(),
    failed: z.number().nullable(),
    worstPerSecond: z.number().nullable(),
  },
  run({ attempts, retries, layers, inner, failure, load }) {
    if (attempts && retries !== undefined)
      throw refusal(
        'too-many',
        'Attempts and retries say the same thing: 4 attempts are 3 retries. Leave one out.',
        'retries',
      )
    const perLayer = attempts ? attempts - 1 : retries
    if (perLayer === undefined) throw askFor('retries', 'How many times does each layer retry?', ['3', '2', '1'])
    checkMagnitude({ load, 'share of tries that fail': failure })
    const most = mostCalls(perLayer, layers) * BigInt(inner ?? 1)
    const mean = failure && most <= BigInt(MEAN_UP_TO) ? expectedCalls(failure, Number(most)) : undefined
    const worst = load && mul(load, ratio(most))
    const where = layers > 1 ? `each of ${layers} layers` : 'one layer'
    const below = inner ? ` and ${plural(inner - 1, 'retry', 'retries')} below` : ''
    const depths = Array.from({ length: Math.min(6, layers) }, (_, i) => i + 1)
    return {
      blocks: [
        text(
          bold(`One request can become ${plural(most, 'call')}`),
          ` with ${plural(perLayer, 'retry', 'retries')} at ${where}${below}, if every try fails.`,
          worst && ` That turns ${numberText(load)}/s into ${numberText(worst)}/s.`,
          failure && meanText(failure, mean?.calls, load),
        ),
        sentences(
          mean && `Even with retries, ${aboutShare(mean.failed)} of requests fail.`,
          layers > 1 && `If only one layer retried, it would be ${plural(perLayer + 1, 'call')} at most.`,
        ),
        layers > 1 &&
          perLayer > 0 &&
          !inner &&
          chart({
            title: 'Calls at the bottom by layers that retry',
            shape: 'bar',
            unit: 'calls',
            labels: depths.map((n) => plural(n, 'layer')),
            series: [{ name: 'calls', values: depths.map((n) => Number(mostCalls(perLayer, n))) }],
            alt: `Each layer multiplies by ${countText(perLayer + 1)}: ${countText(most)} calls after ${plural(layers, 'layer')}.`,
          }),
      ],
      formula: [`(1 + ${perLayer})^${layers}${inner ? ` × ${inner}` : ''} = ${countText(most)}`],
      assumes: [
        'every layer retries whatever fails, without a budget or a breaker',
        mean && 'tries fail independently, but in an outage you get the worst case',
        'a backoff only delays these calls',
      ],
      sources: ['sre-cascading'],
      answer: {
        retries: perLayer,
        layers,
        mostCalls: most,
        failure,
        meanCalls: mean?.calls,
        failed: mean?.failed,
        worstPerSecond: worst,
      },
    }
  },
})

/** Gives the average calls, or says why there's no average. */
function meanText(failure: Ratio, meanCalls: Ratio | undefined, load: Ratio | undefined): string {
  if (!meanCalls)
    return `\nI ignored the ${shareText(failure)}, because I only work out averages up to ${countText(MEAN_UP_TO)} tries.`
  const meanLoad = load ? ` (${perSecondText(mul(load, meanCalls))})` : ''
  return `\nIf ${shareText(failure)} of tries fail, it's ${numberText(meanCalls)} calls on average${meanLoad}.`
}
