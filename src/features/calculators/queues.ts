// Queues: how many requests are in flight (Little's law), and how long a backlog takes to drain.

import { z } from 'zod'
import { needed, optional } from '../../core/option.ts'
import { bold, text } from '../../core/reply.ts'
import { aboutText, countText, durationText, numberText, spanText } from '../../lib/format/numbers.ts'
import { abs, add, ceil, compare, div, mul, type Ratio, ratio, sign, sub, ZERO } from '../../lib/math/rational.ts'
import { duration, rate, real } from '../../values/amount.ts'
import { withSynonyms } from '../../values/phrases.ts'
import { perSecond } from '../../values/rates.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { checkAboveZero, checkMagnitude, perSecondText } from './numbers.ts'

// Little's law, L = λW: concurrency, arrival rate and time in the system, any one from the other two. It holds for any stable system
// in the long run, whatever the distributions, so it checks a capacity claim in one line.

/** Works out the missing one of requests in flight, rate and time, by inside = rate × time. Asks back unless just two are given. */
function solveLittlesLaw({ inside, rate, time }: Readonly<Record<'inside' | 'rate' | 'time', Ratio | undefined>>) {
  if (inside && rate && time)
    throw refusal('too-many', 'I only need two of rate, latency and number in flight. Leave one out.')
  if (rate && time) return { inside: mul(rate, time), perSecond: rate, seconds: time, solved: 'inside' } as const
  if (inside && (time ?? rate)?.n === 0n) throw outOfRange('The rate and the time have to be above 0.')
  if (inside && time) return { inside, perSecond: div(inside, time), seconds: time, solved: 'rate' } as const
  if (inside && rate) return { inside, perSecond: rate, seconds: div(inside, rate), solved: 'time' } as const
  const needsTwo = 'I need two of rate, latency and number in flight.'
  throw rate
    ? askFor('time', `How long does each request take? ${needsTwo}`, ['10ms', '100ms', '1s'])
    : askFor('rate', `How many requests arrive a second? ${needsTwo}`, ['10/s', '100/s', '1000/s'])
}

export const littlesLaw = calculator({
  name: 'littles-law',
  about: 'Requests in flight from rate and latency, or any of the three from the other two',
  explains: 'throughput',
  options: {
    rate: optional(rate({ name: 'rate', sample: '250 rps' }), 'How many arrive: 250 rps, 3000/min'),
    time: optional(duration({ name: 'time inside', sample: '40ms' }), 'How long each stays: 40ms'),
    inside: optional(
      real({
        name: 'number inside',
        sample: '10',
        after: 'in flight|inside|connections|threads|workers|concurrent|slots|requests|at once',
        labelledOnly: true,
      }),
      'How many are inside at once: 10 in flight',
    ),
  },
  lacks: (raw) => (Object.keys(raw).length >= 2 ? [] : ['rate, time or number inside']),
  asked: [
    "little's law",
    'how many requests are in flight',
    'how many connections do we need',
    'how many threads do we need for that rate and latency',
    'how many workers to keep up',
    'what is the concurrency at that rate and latency',
    'what throughput can that many workers do at that latency',
    'how big should the pool be',
    'how long does each request take with that many in flight',
  ],
  examples: [
    '/calc littles-law 250 rps 40ms',
    '/calc littles-law 100 in flight 50ms',
    '/calc littles-law 200 in flight 4000 rps',
  ],
  answer: {
    inside: z.number(),
    perSecond: z.number(),
    seconds: z.number(),
    solved: z.enum(['inside', 'rate', 'time']),
  },
  run(stated) {
    checkMagnitude({ rate: stated.rate, time: stated.time, 'number inside': stated.inside })
    const answer = solveLittlesLaw(stated)
    const { seconds, solved } = answer
    const inside = numberText(answer.inside)
    const rate = perSecondText(answer.perSecond)
    const time = durationText(seconds)
    const answers = {
      inside: text(
        bold(`${inside} in flight`),
        ` on average, if ${rate} arrive and each takes ${spanText(seconds)}.`,
      ),
      rate: text(bold(`Throughput is ${rate}`), ` with ${inside} in flight, if each takes ${spanText(seconds)}.`),
      time: text(bold(`Each takes ${aboutText(seconds)}`), ` on average, with ${inside} in flight at ${rate}.`),
    }
    const formulas = {
      inside: `L = λ × W = ${rate} × ${time} = ${inside}`,
      rate: `λ = L / W = ${inside} / ${time} = ${rate}`,
      time: `W = L / λ = ${inside} / ${rate} = ${time}`,
    }
    return {
      blocks: [answers[solved]],
      formula: [formulas[solved]],
      assumes: ['these are averages under steady load, so peaks need more', 'everything that arrives also leaves'],
      sources: ['little'],
      answer,
    }
  },
})

// How long a backlog takes to drain while more work arrives, and the rate needed to finish in time.

const IN =
  'in|arriv\\w*|incoming|input|produc\\w*|coming in|come in|comes in|publish\\w*|enqueu\\w*|inflow|come|ingest\\w*|receiv\\w*|add(?:s|ing|ed)?|inserts?|submit\\w*'
const OUT =
  'out|drain\\w*|capacity|process\\w*|handl\\w*|consum\\w*|working off|work off|does|do|finish\\w*|outflow|doing|dequeu\\w*|deliver\\w*|appl(?:y|ies)|clear(?:s|ing)?|leav\\w*'
const ITEMS = 'messages|jobs|items|requests|events|tasks|orders|records|rows|mails|emails'

export const drain = calculator({
  name: 'drain',
  about: 'How long a backlog takes to drain while more arrives, or how fast it grows',
  explains: 'load-shedding',
  options: {
    backlog: needed(
      real({
        name: 'backlog',
        sample: '120k',
        likely: ['10k', '120k', '1M'],
        before: 'backlog(?: of)?|queue(?: of)?|lag(?: of)?|behind by|queue depth',
        after: `backlog|queued|waiting|behind|in the queue|in queue|lag|${ITEMS}`,
      }),
      'How many are waiting: 120k',
      'How big is the backlog?',
    ),
    in: needed(
      withSynonyms(
        perSecond({
          name: 'rate of arrival',
          sample: '500/s',
          likely: ['100/s', '500/s', '1000/s'],
          before: IN,
          after: 'in|arriv\\w*|incoming|produced|coming|come in|comes in|new|added|published|enqueued',
        }),
        [[/\bnothing (?:new|(?:is )?(?:coming|arriving))\b|\bno new (?:ones|messages|jobs|items|work)\b/i, '0/s']],
      ),
      'How many arrive: 500/s',
      'How fast do new items arrive?',
    ),
    out: needed(
      perSecond({
        name: 'processing rate',
        sample: '800/s',
        likely: ['150/s', '800/s', '1500/s'],
        before: OUT,
        trails: true,
        after: 'out|drain\\w*|processed|handled|capacity|consumed|worked off|done|finished',
      }),
      'How many you process: 800/s',
      'How fast do you process them?',
    ),
    within: optional(duration({ name: 'deadline', sample: '5m' }), 'A deadline, to see the rate you need: within 5m'),
  },
  asked: [
    'how long until the backlog is gone',
    'how long does the queue take to drain',
    'when will the consumer catch up',
    'how long to work off 120k messages at 800/s with 500/s arriving',
    'time to drain the queue after the outage',
    'will the kafka lag ever go away',
    'drain a backlog of messages',
    'what rate clears the backlog in time',
    'is the queue growing or shrinking',
    'catch-up time after an outage',
  ],
  examples: [
    '/calc drain 120k backlog 500/s in 800/s out',
    '/calc drain backlog 50,000 in 200/s out 250/s within 10m',
    '/calc drain 1M waiting 900/s in 850/s out',
  ],
  answer: {
    backlog: z.number(),
    inPerSecond: z.number(),
    outPerSecond: z.number(),
    growthPerSecond: z.number(),
    seconds: z.number().nullable(),
    withinSeconds: z.number().nullable(),
    outForWithin: z.number().nullable(),
  },
  run({ backlog, in: arrival, out: capacity, within }) {
    checkMagnitude({ backlog, 'rate of arrival': arrival, 'processing rate': capacity })
    checkAboveZero({ deadline: within })
    const growth = sub(arrival, capacity)
    const seconds = timeToDrain(backlog, growth)
    const outForWithin = within && add(arrival, div(backlog, within))
    const inText = perSecondText(arrival)
    const outText = perSecondText(capacity)
    return {
      blocks: [
        text(
          bold(seconds ? `The backlog clears in about ${aboutText(seconds)}` : 'The backlog never clears'),
          `: ${numberText(backlog)} waiting, ${inText} in and ${outText} out.`,
          sign(growth) > 0 && ` It grows by ${perSecondText(growth)}.`,
          outForWithin && deadlineText(within, outForWithin, capacity),
        ),
        sign(backlog) > 0 &&
          sign(capacity) > 0 &&
          text(`An item that arrives now waits about ${aboutText(div(backlog, capacity))}.`),
      ],
      formula: [
        seconds
          ? `backlog / (out − in) = ${numberText(backlog)} / (${outText} − ${inText}) = ${durationText(seconds)}`
          : `in − out = ${inText} − ${outText} = ${perSecondText(growth)}`,
      ],
      assumes: [
        'the rates are steady, and the oldest item goes first',
        'nothing times out and gets retried while it waits',
        "you don't drop old items",
      ],
      sources: ['aws-backlogs'],
      answer: {
        backlog,
        inPerSecond: arrival,
        outPerSecond: capacity,
        growthPerSecond: growth,
        seconds,
        withinSeconds: within,
        outForWithin,
      },
    }
  },
})

/** The seconds until a backlog is gone that grows by `growth` a second, which is negative if it shrinks. Null if it never clears. */
function timeToDrain(backlog: Ratio, growth: Ratio): Ratio | null {
  if (sign(growth) < 0) return div(backlog, abs(growth))
  return sign(growth) === 0 && sign(backlog) === 0 ? ZERO : null
}

function deadlineText(deadline: Ratio, neededRate: Ratio, capacity: Ratio): string {
  const roundedUp = ratio(ceil(mul(neededRate, ratio(100))), 100n)
  const isEnough = compare(capacity, neededRate) >= 0
  return `\nTo clear it in ${spanText(deadline)} you need ${countText(roundedUp)}/s out${isEnough ? ', which you have' : ''}.`
}
