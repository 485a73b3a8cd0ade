// Circuit breaker: how long failures go on before it opens, by a sliding window of calls or of time, as in Resilience4j.
// A window full of earlier successes has to be overwritten first, so a large one on a quiet service protects nobody for minutes.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { bold, text } from '../../core/reply.ts'
import {
  aboutText,
  countText,
  durationText,
  numberText,
  plural,
  shareText,
  spanText,
} from '../../lib/format/numbers.ts'
import { ceil, compare, div, mul, type Ratio, ratio, round } from '../../lib/math/rational.ts'
import { duration, share, wholeNumber } from '../../values/amount.ts'
import { perSecond } from '../../values/rates.ts'
import { refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude, perSecondText } from './numbers.ts'

const LARGEST_WINDOW = 1_000_000
const USUAL_WINDOW = 100

export const breaker = calculator({
  name: 'breaker',
  about: 'How long failures go on before a circuit breaker opens',
  explains: 'circuit-breaker',
  options: {
    rate: needed(
      perSecond({ name: 'rate of calls', sample: '10 rps', likely: ['10 rps', '100 rps', '1000 rps'] }),
      'Calls to the dependency: 10 rps',
      'How many calls a second go through the breaker?',
    ),
    failing: otherwise(
      share({
        name: 'share that fails',
        sample: '100%',
        before: 'failing|fail(?:ure)? rate|error rate',
        after: 'failing|fails?|failed|failures|errors?|tim(?:e|ing) ?outs?|of (?:all |the )?calls fail',
      }),
      '100%',
      'Share of calls that fail from now on: 80% failing, all by default',
    ),
    threshold: otherwise(
      share({
        name: 'threshold',
        sample: '50%',
        usual: () => true,
        before:
          'threshold(?: of)?|(?<!(?:does|will|would) .*)opens?(?: at| from| when| if)?|trips?(?: at| from| when| if)?|(?:breaks?|circuits?) at|failureratethreshold',
        after: 'threshold|to open|to trip',
        labelledOnly: true,
      }),
      '50%',
      'Share of failures at which it opens: 50% threshold',
    ),
    minimum: optional(
      wholeNumber({
        name: 'minimum number of calls',
        sample: '10',
        most: LARGEST_WINDOW,
        before: 'minimum(?: number)?(?: of calls)?|min|at least|minimumnumberofcalls',
        labelledOnly: true,
      }),
      'Calls it needs before it can open: minimum 10',
    ),
    window: optional(
      wholeNumber({
        name: 'window of calls',
        sample: '100',
        most: LARGEST_WINDOW,
        before: 'window(?: of)?|last|over|slidingwindowsize',
        after: 'calls|requests|window|call window',
      }),
      'Calls in its sliding window: 100',
    ),
    span: optional(duration({ name: 'window of time', sample: '60s' }), 'Or the length of that window: 60s window'),
  },
  asked: [
    'how long until the circuit breaker opens',
    'when does the breaker trip',
    'how fast does the circuit breaker open at 10 rps',
    'how many calls fail before the breaker opens',
    'trip time of a circuit breaker',
    'is a window of 100 calls too slow for a quiet service',
    'does the breaker open at 40% failures',
    'how long are users hit before the circuit opens',
    'breaker with a 60 second window',
  ],
  examples: [
    '/calc breaker 10 rps 50% threshold 100 calls',
    '/calc breaker 10 rps 60% failing',
    '/calc breaker 20 rps 60s window 80% failing',
  ],
  answer: {
    perSecond: z.number(),
    threshold: z.number(),
    failing: z.number(),
    windowCalls: z.number().nullable(),
    windowSeconds: z.number().nullable(),
    opens: z.boolean(),
    calls: z.number().nullable(),
    seconds: z.number().nullable(),
    failures: z.number().nullable(),
  },
  run({ rate, threshold, failing, window, span, minimum }) {
    if (window !== undefined && span) throw refusal('too-many', 'Is the window in calls or in time? Leave one out.')
    checkMagnitude({ 'rate of calls': rate, threshold, 'share that fails': failing })
    checkAboveZero({ 'rate of calls': rate, threshold, 'window of time': span })
    const size = window ?? USUAL_WINDOW
    const setup = { rate, threshold, failing, size, span, minimum: minimum ?? size }
    const { blocks, formula, figures } = neverOpens(setup) ?? opensAfter(setup)
    return {
      blocks,
      formula: [formula],
      assumes: [
        'the window is full of successes when the failures begin',
        `failures are spread evenly, and it needs ${plural(setup.minimum, 'call')} to decide`,
        'calls fail at once, so add your timeout if they hang',
        'the rate is what one breaker on one replica sees',
      ],
      sources: ['resilience4j', 'nygard'],
      answer: {
        perSecond: rate,
        threshold,
        failing,
        windowCalls: span ? null : size,
        windowSeconds: span,
        ...figures,
      },
    }
  },
})

/** A breaker and the calls that go through it. Its window lasts `span`, or without that holds `size` calls. */
interface Setup {
  readonly rate: Ratio
  readonly threshold: Ratio
  readonly failing: Ratio
  readonly size: number
  readonly span: Ratio | undefined
  /** The calls that it needs before it decides. */
  readonly minimum: number
}

/** The reply if too few calls fail, or too few fit in the window. Undefined if the breaker opens. */
function neverOpens({ rate, threshold, failing, span, minimum }: Setup) {
  const reply = (reason: string, formula: string) => ({
    blocks: [text(bold('The breaker never opens'), reason)],
    formula,
    figures: { opens: false, calls: null, seconds: null, failures: null },
  })
  if (compare(failing, threshold) < 0)
    return reply(
      `, because ${shareText(failing)} failing stays below the threshold of ${shareText(threshold)}.`,
      `${shareText(failing)} < ${shareText(threshold)}`,
    )
  if (!span) return undefined
  const seen = mul(span, rate)
  if (compare(seen, ratio(minimum)) >= 0) return undefined
  return reply(
    `, because it needs ${countText(minimum)} calls to decide and only sees ${numberText(seen)} in ${spanText(span)} at ${perSecondText(rate)}.`,
    `${spanText(span)} × ${perSecondText(rate)} < ${countText(minimum)}`,
  )
}

/** The reply for a breaker that opens: after how long, and after how many failed calls. */
function opensAfter({ rate, threshold, failing, size, span, minimum }: Setup) {
  // So much of the window has to be new before its failures reach the threshold. A window of calls moves by whole ones.
  const renewed = div(threshold, failing)
  const calls = span ? mul(mul(span, rate), renewed) : ratio(ceil(mul(ratio(size), renewed)))
  const seconds = div(calls, rate)
  const failures = mul(calls, failing)
  // A window that starts empty is judged from the minimum on.
  const afterRestart = Math.min(minimum, size)
  const windowText = span ? spanText(span) : plural(size, 'call')
  const renewedText = `${shareText(threshold)} / ${shareText(failing)}`
  return {
    blocks: [
      text(
        bold(`The breaker opens after ${aboutText(seconds)}`),
        ` and about ${plural(round(failures), 'failed call')}.\nThat's with ${shareText(failing)} failing at ${perSecondText(rate)}, and a threshold of ${shareText(threshold)} over ${windowText}.`,
      ),
      !span &&
        text(
          `Right after a restart it takes ${aboutText(div(ratio(afterRestart), rate))}, because it waits for ${plural(afterRestart, 'call')}.`,
        ),
    ],
    formula: span
      ? `${durationText(span)} × ${renewedText} = ${durationText(seconds)}`
      : `⌈${countText(size)} × ${renewedText}⌉ = ${plural(ceil(calls), 'call')}, at ${perSecondText(rate)} ${durationText(seconds)}`,
    figures: { opens: true, calls: ceil(calls), seconds, failures },
  }
}
