// Fan-out: a request that waits for many calls is as slow as the slowest, so a rare slow call becomes a common slow request.
// The calls are taken as independent. If they're slow together, the whole is slow less often than this.

import { z } from 'zod'
import { needed } from '../../core/option.ts'
import { chart, sentences } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import { aboutShare, countText, plural, shareText } from '../../lib/format/numbers.ts'
import { capitalized } from '../../lib/format/text.ts'
import { compare, complement, decimal, pow, type Ratio, ratio, toNumber } from '../../lib/math/rational.ts'
import { firstThat } from '../../lib/math/search.ts'
import { Refusal } from '../../lib/refusal.ts'
import { share, wholeNumber } from '../../values/amount.ts'
import { type Spot, spotOfMatch, type ValueKind } from '../../values/kind.ts'
import { readNumber } from '../../values/scan/numbers.ts'
import { calculator } from './calculator.ts'

/** The widest fan-out that is answered exactly. */
export const WIDEST = 10_000
const CHARTED_CALLS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, WIDEST]

/** The share of requests that meet at least one slow call: 1 - (1 - p)^n. Dean and Barroso, "The Tail at Scale", 2013. */
export const anySlow = (slow: Ratio, calls: number): Ratio => complement(pow(complement(slow), calls))

/** The share of single calls that may be slow, if only `overall` of the requests may be: about 0.02% for 1% and 50 calls. */
export const leafFor = (overall: Ratio, calls: number): number => -Math.expm1(Math.log1p(-toNumber(overall)) / calls)

/** The fewest calls that make more than `overall` of the requests slow. Null if WIDEST calls don't. */
export const callsFor = (slow: Ratio, overall: Ratio): number | null =>
  firstThat(1, WIDEST, (calls) => compare(anySlow(slow, calls), overall) > 0)

/** `anySlow` as a float, which is all that a chart can show. */
const anySlowAsFloat = (slow: Ratio, calls: number): number => -Math.expm1(calls * Math.log1p(-toNumber(slow)))

/** "p99", "p999", "p99.9"; two digits at least, as p5 is nobody's slow end. */
const PERCENTILE = /(?<![\p{L}\p{N}_])p(\d{2})(?:\.?(\d{1,4}))?(?![\p{L}\p{N}_])/iu
/** "one in 1000" */
const ONE_IN =
  /(?<![\p{L}\p{N}.,])(?:one|an?|1) (?:in|out of) (?:every )?(\d{1,3}(?:,\d{3})+|\d{1,9}|ten|a hundred|a thousand)(?![\p{L}\p{N}%]|[.,]\d)/iu
/** Its powers go into the ten thousands, where more digits would only be digits. */
const FINEST = 10n ** 6n

const bareShare = share({ name: 'share of slow calls', sample: '1%', likely: ['1%', '0.1%', '5%'] })

const slowShare: ValueKind<Ratio> = {
  ...bareShare,
  expects: 'a share such as 1%, 1 of 100 or p99',
  read(text, context) {
    const value = shareOfPercentile(text) ?? bareShare.read(text, context)
    const tooFine = 'The share of slow calls has more than 6 decimals. I need a share such as 0.1%.'
    if (value.d > FINEST) throw new Refusal('out-of-range', tooFine, '/nines help')
    return value
  },
  spot(passage): readonly Spot[] {
    const match = ONE_IN.exec(passage.text)
    if (match) return spotOfMatch(match)
    const spots = bareShare.spot?.(passage) ?? []
    const name = PERCENTILE.exec(passage.text)
    // "Are 63% slow with 100 calls at p99?": a share that disagrees with the percentile is left over, and so asked about.
    const tail = name && passage.origin === 'sentence' && shareOfPercentile(name[0])
    const disagrees =
      tail &&
      passage.quantities.some((quantity) => quantity.kind === 'percent' && compare(quantity.share, tail) !== 0)
    return spots.length > 0 && !disagrees ? spots : spotOfMatch(name)
  },
}

/** "p99" and "one in 100" both leave a share of 1%. Undefined for any other text. */
function shareOfPercentile(text: string): Ratio | undefined {
  const percentile = PERCENTILE.exec(text)
  if (percentile?.[0] === text.trim()) return complement(decimal(`0.${percentile[1]}${percentile[2] ?? ''}`))
  const one = ONE_IN.exec(text)
  if (one?.[0] !== text.trim()) return undefined
  const whole = readNumber(one[1] ?? '')
  return whole?.n ? ratio(1, whole.n) : undefined
}

export const fanOut = calculator({
  name: 'fan-out',
  about: 'How many requests are slow when each one waits for many calls',
  explains: 'tail-latency',
  options: {
    slow: needed(
      slowShare,
      'Share of single calls that are slow: 1%, 1 of 100 or p99',
      'What share of single calls is slow?',
    ),
    calls: needed(
      wholeNumber({
        name: 'number of calls',
        sample: '50',
        likely: ['10', '50', '100'],
        most: WIDEST,
        before: 'n|calls|fan-?out(?: of| to)?|fan(?:s|ning|ned)? out(?: to)?',
        after:
          'calls|leaves|servers|shards|services|requests|sub-?requests|backends|parts|nodes|hosts|machines|dependencies|downstreams?|way|queries|lookups|partitions|workers',
      }),
      'How many calls each request waits for: 50',
      'How many calls does each request wait for?',
    ),
  },
  asked: [
    'p99 with a fanout of so many servers',
    'fan-out',
    'how many requests are slow with a fan-out of that many calls',
    'what does a fan-out do to the tail latency',
    'one percent of calls are slow and every request waits for fifty of them',
    'chance that at least one call is slow',
    'how often is a page slow when it waits for 100 services',
    'how many pages are slow when each makes that many backend calls',
    'what p99 do the backends need if a request calls 20 of them',
    'tail at scale with that many leaves',
    'we query all shards in parallel, how many requests hit a slow one',
  ],
  examples: [
    '/calc fan-out 1% slow 50 calls',
    '/calc fan-out p99 100 servers',
    '/calc fan-out 1 of 10000 slow, 2000 leaves',
  ],
  answer: {
    slow: z.number(),
    calls: z.number(),
    anySlow: z.number(),
    leafFor1Percent: z.number(),
    callsForHalf: z.number().nullable(),
  },
  run({ slow, calls }) {
    const slowRequests = anySlow(slow, calls)
    const leafFor1Percent = leafFor(ratio(1, 100), calls)
    const callsForHalf = callsFor(slow, ratio(1, 2))
    const usualPoints = CHARTED_CALLS.filter((n) => n <= Math.max(100, calls))
    const points = [...new Set([...usualPoints, calls])].sort((a, b) => a - b)
    return {
      blocks: [
        text(
          bold(`${capitalized(aboutShare(slowRequests))} of requests are slow`),
          ` if each waits for ${plural(calls, 'call')} and ${shareText(slow)} of calls are slow.`,
        ),
        sentences(
          `To keep slow requests to 1%, only about 1 call in ${countText(Math.floor(1 / leafFor1Percent))} can be slow.`,
          callsForHalf !== null && `At ${plural(callsForHalf, 'call')}, over half of your requests are slow.`,
        ),
        calls > 1 &&
          chart({
            title: 'Slow requests by number of calls',
            shape: 'line',
            unit: '%',
            labels: points.map(countText),
            series: [{ name: 'slow requests', values: points.map((n) => 100 * anySlowAsFloat(slow, n)) }],
            alt: `Slow requests rise from ${shareText(slow)} with one call to ${shareText(slowRequests)} with ${countText(calls)}.`,
          }),
      ],
      formula: [`1 − (1 − ${shareText(slow)})^${calls} = ${shareText(slowRequests)}`],
      assumes: ['calls are slow independently of each other', 'a request waits for every call'],
      sources: ['tail-at-scale'],
      answer: { slow, calls, anySlow: slowRequests, leafFor1Percent, callsForHalf },
    }
  },
})
