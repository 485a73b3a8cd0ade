// What the network costs: how long a transfer takes, and the least latency of a replicated write.

import { z } from 'zod'
import { needed, optional } from '../../core/option.ts'
import { chart, sentences } from '../../core/replies/blocks.ts'
import { bold, text } from '../../core/reply.ts'
import {
  aboutText,
  countText,
  durationText,
  limitText,
  numberText,
  plural,
  spanText,
} from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { compare, div, mul, ONE, type Ratio, ratio, toNumber, ZERO } from '../../lib/math/rational.ts'
import { amounts, bytes, duration, durations, wholeNumber } from '../../values/amount.ts'
import { inDigits } from '../../values/phrases.ts'
import { line } from '../../values/rates.ts'
import { majorityOf } from '../budgets/math/system-edits.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude, isWithin, roughText } from './numbers.ts'

// Transfer: how long bytes take over a line, and how many must be in flight to fill it (the bandwidth-delay product). One connection
// carries at most a window of unacknowledged bytes per round trip, so over a long path the window often sets the rate.

/** Decimal units, as links are sold and networks count. */
const SCALES = [
  ['P', 10n ** 15n],
  ['T', 10n ** 12n],
  ['G', 10n ** 9n],
  ['M', 10n ** 6n],
  ['k', 1000n],
] as const

/** Formats a value with the largest prefix that fits: 12,500,000 and "B" give "12.5 MB". Undefined below a thousand. */
function scaledText(value: Ratio, unit: string): string | undefined {
  const [prefix, size] = SCALES.find(([, size]) => compare(value, ratio(size)) >= 0) ?? []
  return size === undefined ? undefined : `${numberText(div(value, ratio(size)))} ${prefix}${unit}`
}

/** "12.5 MB", "65,535 bytes". 1 MB is 1,000,000 bytes. */
const bytesText = (bytes: Ratio): string =>
  compare(bytes, ratio(100_000)) < 0 ? `${countText(bytes)} bytes` : (scaledText(bytes, 'B') as string)

/** "1 Gbit/s", "5.24 Mbit/s". */
const bitRateText = (bitsPerSecond: Ratio): string =>
  scaledText(bitsPerSecond, 'bit/s') ?? `${numberText(bitsPerSecond)} bit/s`

/** The largest TCP window without the scale option, in bytes: a field of 16 bits (RFC 9293, section 3.1). */
const PLAIN_WINDOW = ratio(65_535)
/** The largest TCP window with it, in bytes: the same field shifted by 14 (RFC 7323, section 2.3). */
const SCALED_WINDOW = ratio(65_535 * 2 ** 14)
const BITS = ratio(8)

const WINDOW = 'window(?: size)?|buffer(?: size)?'

export const transfer = calculator({
  name: 'transfer',
  about: 'How long a copy takes over a network link, and how many bytes in flight fill it',
  explains: 'bandwidth',
  options: {
    bandwidth: needed(
      line({ name: 'bandwidth', sample: '1 Gbit/s', likely: ['1 Gbit/s', '100 Mbit/s', '10 Gbit/s'] }),
      'The speed of the line: 1 Gbit/s, 100 Mbit/s, 20 MB/s',
      "What's the bandwidth?",
    ),
    window: optional(
      bytes({ name: 'window', sample: '65535 bytes', before: WINDOW, labelledOnly: true, after: 'window|buffer' }),
      'Bytes that may be in flight, if limited: window 64 KiB',
    ),
    size: optional(bytes({ name: 'size', sample: '50 GB' }), 'How much you send: 50 GB'),
    rtt: optional(
      duration({
        name: 'round-trip time',
        sample: '80ms',
        before: 'rtt|round[- ]?trips?|ping|latency',
        // Anything longer is a deadline.
        usual: (quantity) => quantity.kind === 'duration' && compare(quantity.seconds, ratio(2)) <= 0,
      }),
      'Round-trip time of the path: 80ms',
    ),
  },
  asked: [
    'how long does it take to transfer that over that line',
    'how long does it take to copy 5 TB over a 1 Gbit/s line',
    'how long to upload the backup at 100 Mbit/s',
    'transfer time for 50 GB at 1 Gbit/s',
    'bandwidth-delay product of that line',
    'bdp of that line',
    'what window fills that line',
    'bdp of a 10 Gbit/s line with 80ms rtt',
    'how many bytes in flight fill the pipe',
    'what tcp window do we need for that bandwidth and round trip time',
    'how large must the socket buffer be',
    'how long to move the data to the other region',
  ],
  examples: [
    '/calc transfer 50 GB 1 Gbit/s 80ms',
    '/calc transfer 10 Gbit/s rtt 100ms',
    '/calc transfer 1 GB 1 Gbit/s 80ms window 65535 bytes',
  ],
  answer: {
    bitsPerSecond: z.number(),
    rttSeconds: z.number().nullable(),
    windowBytes: z.number().nullable(),
    bytes: z.number().nullable(),
    productBytes: z.number().nullable(),
    throughput: z.number(),
    limit: z.enum(['bandwidth', 'window']),
    seconds: z.number().nullable(),
  },
  lacks: ({ size, rtt }) => (size === undefined && rtt === undefined ? ['size or round-trip time'] : []),
  run({ bandwidth, size, rtt, window }) {
    checkMagnitude({ bandwidth, size, window, 'round-trip time': rtt })
    checkAboveZero({ bandwidth, window })
    if (!size && !rtt) throw askFor('size', 'How much data are you sending?', ['1 GB', '50 GB', '1 TB'])
    const product = rtt && div(mul(bandwidth, rtt), BITS)
    /** The bits per second that a window lets through, if that's less than the line does. */
    const limitOf = (most: Ratio): Ratio | undefined =>
      product && compare(most, product) < 0 ? div(mul(most, BITS), rtt) : undefined
    // Without a window of its own it fills the path, because systems of today grow theirs up to a limit.
    const limited = window && limitOf(window)
    const unscaled = !window && limitOf(PLAIN_WINDOW)
    const throughput = limited ?? bandwidth
    const seconds = size && div(mul(size, BITS), throughput)
    const rateText = bitRateText(throughput)
    const linkText = bitRateText(bandwidth)
    const tripText = durationText(rtt ?? ZERO)
    const withoutLimit = rtt ? "doesn't slow it down" : 'may slow it down, depending on the round-trip time'
    const effect = limited ? `limits you to ${rateText}` : withoutLimit
    return {
      blocks: [
        text(
          bold(
            seconds
              ? `${bytesText(size)} takes at least ${limitText(seconds)}`
              : `You need ${bytesText(product ?? ZERO)} in flight`,
          ),
          ` ${size ? 'at' : 'to fill'} ${linkText}${rtt ? ` with a round trip of ${spanText(rtt)}` : ''}.`,
          window && `\nYour window of ${bytesText(window)} ${effect}.`,
        ),
        sentences(
          size && product && `You need ${bytesText(product)} in flight to fill the link.`,
          unscaled && `Without TCP window scaling you'd only get ${bitRateText(unscaled)}.`,
          limitOf(SCALED_WINDOW) &&
            `One connection can't fill it, because a TCP window is at most ${bytesText(SCALED_WINDOW)}.`,
        ),
      ],
      formula: [
        product && `in flight = bandwidth × RTT / 8 = ${linkText} × ${tripText} / 8 = ${bytesText(product)}`,
        limited && `rate = window × 8 / RTT = ${bytesText(window)} × 8 / ${tripText} = ${rateText}`,
        seconds && `time = size × 8 / rate = ${bytesText(size)} × 8 / ${rateText} = ${durationText(seconds)}`,
      ],
      assumes: [
        'one connection has the link to itself',
        'handshakes, slow start, loss and headers come on top',
        !window && 'the window is as large as the path needs',
        '1 GB is 10^9 bytes',
      ],
      sources: ['tcp-window'],
      answer: {
        bitsPerSecond: bandwidth,
        rttSeconds: rtt,
        windowBytes: window,
        bytes: size,
        productBytes: product,
        throughput,
        limit: limited ? ('window' as const) : ('bandwidth' as const),
        seconds,
      },
    }
  },
})

// The minimum latency of a replicated write, from round trips or distances. Light in glass doesn't get faster, so this is the part
// of a latency that no tuning removes.

/** Light in fibre, kilometres per second: two thirds of its speed in a vacuum. */
const FIBRE = ratio(200_000)

/** The shortest round trip in seconds, 1 ms for every 100 km. Cables don't run straight and routers take time, so real ones are longer. */
export const roundTrip = (km: Ratio): Ratio => div(mul(ratio(2), km), FIBRE)

/** The wait until `acks` copies have a write, from the round trips to the others. The leader counts as one, and asks them all at once. */
export const waitFor = (acks: number, others: readonly Ratio[]): Ratio => others.toSorted(compare)[acks - 2] ?? ZERO

const MOST_COPIES = 15

const distances = amounts(
  { name: 'distance', sample: '6000 km', atMost: MOST_COPIES - 1 },
  {
    expects: 'distances such as 6000 km',
    take: (quantity) => (quantity.kind === 'distance' ? quantity.km : undefined),
    units: [' km', ' miles'],
  },
)

export const coordination = calculator({
  name: 'coordination',
  about: 'Minimum latency of a coordinated write, from round trips between regions or distances',
  explains: 'latency-vs-consistency',
  options: {
    trips: optional(
      inDigits(durations({ name: 'round trip', sample: '20ms 80ms', atMost: MOST_COPIES - 1 })),
      'Round trips from the leader to each other copy: 20ms 80ms',
    ),
    km: optional(distances, 'Distances from the leader to each other copy: 6000 km'),
    copies: optional(
      wholeNumber({
        name: 'number of copies',
        sample: '3',
        least: 2,
        most: MOST_COPIES,
        before: 'copies|regions|replicas',
        after: 'copies|regions?|replicas?|sites?|data ?cent(?:er|re)s?|nodes?|zones?|azs?|places',
        labelledOnly: true,
      }),
      'How many copies including the leader, if all are equally far: 3 regions',
    ),
  },
  asked: [
    'how slow is a write over regions at 20ms 80ms',
    'latency floor of a synchronous write across 6000 km',
    'least write latency with regions 20ms and 80ms away',
    'what does strong consistency cost between regions 80ms apart',
    'speed of light latency for 9000 km',
    'how fast can a quorum write be with round trips of 5ms 30ms 90ms',
    'minimum latency of a coordinated write',
    'how many writes can one key take across regions',
    'fastest synchronous write between two cities 6500 km apart',
    'synchronous replication over an ocean, how much latency',
    'cost of consensus between data centers 1500 km apart',
  ],
  examples: [
    '/calc coordination regions at 20ms 80ms',
    '/calc coordination 6000 km',
    '/calc coordination 3 regions 80ms',
    '/calc coordination 5ms 30ms 90ms 120ms',
  ],
  answer: {
    copies: z.number(),
    majority: z.number(),
    byMajoritySeconds: z.number(),
    byAllSeconds: z.number(),
    writesPerKey: z.number().nullable(),
  },
  lacks: ({ trips, km }) => (trips === undefined && km === undefined ? ['round trips'] : []),
  run({ trips = [], km = [], copies: statedCopies }) {
    if (!km.every((distance) => isWithin(distance, '0', '1e6')))
      throw outOfRange('A distance must be at most a million kilometres.')
    const others = tripsToOtherCopies([...trips, ...km.map(roundTrip)].sort(compare), statedCopies)
    const copies = others.length + 1
    if (copies > MOST_COPIES) throw refusal('bad-count', `I can only handle ${MOST_COPIES} copies.`)
    const majority = majorityOf(copies)
    const wait = waitFor(majority, others)
    const byAll = waitFor(copies, others)
    // Writes on one key wait for one another. Packed into one round, more can get through.
    const writesPerKey = wait.n === 0n ? null : div(ONE, wait)
    const perKey = writesPerKey && roughText(toNumber(writesPerKey))
    const firstTrips = others.slice(0, 6).map(durationText).join(', ')
    const ellipsis = others.length > 6 ? ', …' : ''
    const howFar = [...trips.map(spanText), ...km.map((distance) => `${numberText(distance)} km`)]
    const waits = [ZERO, ...others].map((trip) => toNumber(mul(trip, ratio(1000))))
    return {
      blocks: [
        text(
          bold(`Each write takes at least ${aboutText(wait)}`),
          ` to reach ${majority} of ${copies} copies (the others are ${listText(howFar)} from the leader).`,
          perKey && `\nThat limits one key to about ${perKey} writes a second.`,
        ),
        text(
          `Waiting for all copies takes ${aboutText(byAll)}, and stops all writes if one is down. Not waiting risks the last writes if you lose the leader.`,
        ),
        copies > 2 &&
          chart({
            title: 'Write latency by copies waited for',
            shape: 'bar',
            unit: 'ms',
            labels: waits.map((_, at) => `${at + 1} of ${copies}`),
            series: [{ name: 'wait', values: waits.map((ms) => Number(ms.toPrecision(6))) }],
            alt: `The wait grows from 0 ms for the leader alone to ${roughText(waits.at(-1) ?? 0)} ms for all ${copies}.`,
          }),
      ],
      formula: [
        ...km.slice(0, 3).map((one) => `2 × ${numberText(one)} km / 200,000 km/s = ${durationText(roundTrip(one))}`),
        `majority: round trip ${majority - 1} of ${firstTrips}${ellipsis} = ${durationText(wait)}`,
        perKey && `1 / ${durationText(wait)} ≈ ${perKey} writes/s`,
      ],
      assumes: [
        'the client is next to the leader',
        'a write takes one round trip, though two-phase commit or a leaderless protocol can take two',
        km.length > 0 && 'the fibre runs in a straight line, so real latency will be higher',
      ],
      sources: ['abadi'],
      answer: { copies, majority, byMajoritySeconds: wait, byAllSeconds: byAll, writesPerKey },
    }
  },
})

/** One round trip for each copy but the leader. With "3 regions 80ms", both others are 80ms away. */
function tripsToOtherCopies(trips: readonly Ratio[], copies: number | undefined): readonly Ratio[] {
  const [first] = trips
  if (first === undefined)
    throw askFor(
      'trips',
      'How long are the round trips from the leader to the other copies? Distances in km work too.',
      ['20ms 80ms', '2ms 2ms', '80ms 150ms'],
    )
  if (copies === undefined || copies === trips.length + 1) return trips
  if (trips.length === 1) return Array.from({ length: copies - 1 }, () => first)
  // "3 regions at 20ms 50ms 80ms": a client beside none of them, or a number that was miscounted.
  throw refusal(
    'bad-count',
    `With ${plural(copies, 'copy', 'copies')} I need ${plural(copies - 1, 'round trip')} from the leader, but you gave me ${trips.length}.`,
  )
}
