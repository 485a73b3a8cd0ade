// Backoff: the waits before each retry, and how long they are together. Full jitter draws each wait evenly between nothing and its
// ceiling, which spreads clients that failed together and halves the mean wait.

import { z } from 'zod'
import { type Call, type Choice, calcCall, type Raw } from '../../core/call.ts'
import { needed, type Options, optional, otherwise } from '../../core/option.ts'
import { chart, table } from '../../core/replies/blocks.ts'
import { type Block, bold, text } from '../../core/reply.ts'
import {
  aboutText,
  countText,
  durationText,
  limitText,
  numberText,
  plural,
  spanText,
} from '../../lib/format/numbers.ts'
import { ceil, div, equal, least, mul, type Ratio, ratio, sum, toNumber } from '../../lib/math/rational.ts'
import { duration, HUNDRED_YEARS, real, wholeNumber } from '../../values/amount.ts'
import { askIfImplied, withSynonyms } from '../../values/phrases.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero } from './numbers.ts'

/** The ceiling of each wait: min(cap, base * factor^i), i from 0. Brooker, "Exponential Backoff and Jitter", 2015. */
export function backoffWaits(base: Ratio, factor: Ratio, cap: Ratio, retries: number): Ratio[] {
  const waits: Ratio[] = []
  // Cut at every step, so that many retries don't raise anything to a large power.
  for (let wait = least(cap, base); waits.length < retries; wait = least(cap, mul(wait, factor))) waits.push(wait)
  return waits
}

const meanJitteredWait = (ceiling: Ratio): Ratio => div(ceiling, ratio(2))

const MOST_RETRIES = 100
const MOST_ROWS = 8
const MOST_BARS = 16
/** The cap if none is given, which is past any wait that anybody means. */
const NO_CAP = HUNDRED_YEARS
const ASK_CAP = "Without a cap, the last wait is over a hundred years. What's the longest wait?"
const CAP =
  'cap(?:ped)?(?: at| of)?|max(?:imum)?(?: delay| wait| interval)?|up to|limit|at most|(?:no|never(?: wait\\w*)?) (?:more|longer) than|until|to|ceiling'

/** A first wait of "1m 30s" may also mean a cap of 1m and a base of 30s. Returns that reading. */
function asCapAndBase(raw: Raw): Choice | undefined {
  const [, cap, base] = /^([\d.]+ ?[a-z]+) ([\d.]+ ?[a-z]+)$/i.exec(raw.base ?? '') ?? []
  if (!cap || !base || raw.cap) return undefined
  return { label: `Base ${base}, cap ${cap}`, call: calcCall('backoff', { ...raw, base, cap }) }
}

const capOrBase = swappedIf('cap', 'base', ({ base, cap }) => sizeOf(base) > sizeOf(cap))

/** The readings to choose from if the values are unclear: "10s 100ms" as a cap and a base, or a base that's above its cap. */
function readingsOf(call: Call, values: string, options: Options): Choice[] {
  const otherReading = asCapAndBase(call.raw)
  // Hardly anybody writes 10.1 seconds as "10s 100ms".
  if (otherReading && sizeOf(otherReading.call.raw.base) < 1)
    return [otherReading, { label: `Base ${call.raw.base}, no cap`, call }]
  return capOrBase(call, values, options)
}

export const backoff = calculator({
  name: 'backoff',
  about: 'How long exponential backoff with full jitter waits, on average and at most',
  explains: 'backoff',
  options: {
    base: needed(
      duration({
        name: 'first wait',
        sample: '100ms',
        usual: () => true,
        likely: ['100ms', '200ms', '1s'],
        before:
          'base(?: delay)?|initial(?: delay| interval)?|first(?: wait| delay)?|start(?:s|ing)?(?: at| with)?|from|min(?:imum)?',
        after: 'base|initial|first|doubling|doubled|at first',
      }),
      'The longest first wait: 100ms',
      'How long is the first wait?',
    ),
    cap: optional(
      askIfImplied(
        duration({ name: 'cap', sample: '10s', before: CAP, after: 'cap|max(?:imum)?|at most|limit|ceiling' }),
        /\.\.\d/,
        "What's the longest wait?",
      ),
      'No wait is longer: cap 10s',
    ),
    factor: otherwise(
      withSynonyms(
        real({
          name: 'factor',
          usual: ({ kind, text }) => kind === 'times' && /^[x×]/i.test(text),
          sample: '2',
          least: '1',
          most: '1000',
          before: 'factor|multiplier|times|exponent|grow(?:s|ing)',
          after: 'factor|multiplier',
          labelledOnly: true,
        }),
        [
          [/\btripl(?:e[sd]?|ing)\b/i, '3'],
          [/\bquadrupl(?:e[sd]?|ing)\b/i, '4'],
        ],
      ),
      '2',
      'By how much each wait grows: factor 2',
    ),
    attempts: optional(
      wholeNumber({
        name: 'number of attempts',
        sample: '5',
        least: 1,
        most: MOST_RETRIES + 1,
        before: 'attempts|tries|max_?attempts',
        after: 'attempts|tries',
        labelledOnly: true,
      }),
      'Total tries, including the first: 5 attempts',
    ),
    retries: optional(
      askIfImplied(
        wholeNumber({
          name: 'number of retries',
          sample: '6',
          most: MOST_RETRIES,
          before: 'retries|retry|retrying',
          after: 'retries|re-?tries|waits|times|repeats|backoffs|restarts|polls|reconnects',
        }),
        /\b(?:\d+|six|seven|eigh|nin|ten)th\b/i,
        'How many retries are there?',
      ),
      'How many retries: 6 (5 by default)',
    ),
  },
  readingsOf,
  asked: [
    'exponential backoff schedule',
    'backoff with full jitter',
    'how long do 5 retries wait in total',
    'what are the delays of exponential backoff from 100ms capped at 10s',
    'how long does a client wait before it gives up',
    'expected and worst wait of backoff with jitter',
    'retry delays with base 100ms and cap 10s',
    'table of backoff delays',
    'how long is the fifth wait when it doubles from 200ms',
  ],
  examples: [
    '/calc backoff 100ms cap 10s 6 retries',
    '/calc backoff base 1s max 1m 5 attempts',
    '/calc backoff 200ms factor 3 cap 30s 8 retries',
  ],
  answer: {
    baseSeconds: z.number(),
    capSeconds: z.number().nullable(),
    factor: z.number(),
    retries: z.number(),
    waits: z.array(z.strictObject({ retry: z.number(), longestSeconds: z.number(), expectedSeconds: z.number() })),
    longestSeconds: z.number(),
    expectedSeconds: z.number(),
  },
  run({ base, cap, factor, attempts, retries }, context, raw) {
    checkAboveZero({ 'first wait': base, cap })
    if (attempts !== undefined && retries !== undefined)
      throw refusal('too-many', 'Attempts and retries say the same thing: 5 attempts are 4 retries. Leave one out.')
    if (1000n % factor.d !== 0n) throw outOfRange('The factor can have at most 3 decimals.')
    if (base.d > 10n ** 12n || (cap && cap.d > 10n ** 12n))
      throw outOfRange('The waits have too many decimals. Round them.')
    const count = retries ?? (attempts === undefined ? 5 : attempts - 1)
    const waits = backoffWaits(base, factor, cap ?? NO_CAP, count)
    const last = waits.at(-1) ?? base
    if (!cap && equal(last, NO_CAP)) throw askFor('cap', ASK_CAP, ['30s', '1m', '1h'])
    const total = sum(waits)
    const otherReading = asCapAndBase(raw)
    const capText = cap ? `capped at ${spanText(cap)}` : 'with no cap'
    const growth = numberText(factor, 4)
    return {
      blocks: [
        text(
          bold(`You wait up to ${limitText(total, ceil)} in total`),
          `, or ${aboutText(meanJitteredWait(total))} on average with full jitter.\n`,
          `That's ${plural(count, 'retry', 'retries')}, starting at ${spanText(base)} and growing ${growth}× each time, ${capText}.`,
        ),
        count > 0 && waitsTable(waits),
        count > 2 &&
          waitsChart(
            waits,
            `The waits grow by ${growth} from ${durationText(base)} to ${durationText(last)} at most.`,
          ),
      ],
      formula: [
        `wait before retry i ≤ min(${cap ? durationText(cap) : 'no cap'}, ${durationText(base)} × ${growth}^(i − 1)); average = half`,
        `longest total = ${durationText(total)}`,
      ],
      assumes: [
        'with full jitter, each wait is random between 0 and its maximum',
        "the time the calls themselves take isn't included",
        !cap && "there's no cap, though you should set one",
      ],
      sources: ['aws-backoff'],
      buttons: [otherReading && context.button(otherReading.label, otherReading.call)],
      answer: {
        baseSeconds: base,
        capSeconds: cap,
        factor,
        retries: count,
        waits: waits.map((wait, at) => ({
          retry: at + 1,
          longestSeconds: wait,
          expectedSeconds: meanJitteredWait(wait),
        })),
        longestSeconds: total,
        expectedSeconds: meanJitteredWait(total),
      },
    }
  },
})

const waitsTable = (waits: readonly Ratio[]): Block =>
  table({
    caption: waits.length > MOST_ROWS ? `The first ${MOST_ROWS} of ${countText(waits.length)} waits` : 'The waits',
    head: ['Before retry', 'On average', 'At most'],
    rows: waits
      .slice(0, MOST_ROWS)
      .map((wait, at) => [`${at + 1}`, durationText(meanJitteredWait(wait)), durationText(wait)]),
  })

function waitsChart(waits: readonly Ratio[], alt: string): Block {
  const bars = waits.slice(0, MOST_BARS)
  return chart({
    title: 'Wait before each retry',
    shape: 'bar',
    unit: 's',
    labels: bars.map((_, at) => `${at + 1}`),
    series: [
      { name: 'at most', values: bars.map(toNumber) },
      { name: 'on average', values: bars.map(meanJitteredWait).map(toNumber) },
    ],
    alt,
  })
}
