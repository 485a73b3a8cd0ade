// Amdahl's law: how much faster more workers make it, and the limit that the serial part sets.
// It's the optimist's law. What workers cost one another is in universal-scalability.ts.

import { z } from 'zod'
import { optional } from '../../core/option.ts'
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
  ONE,
  type Ratio,
  ratio,
  sign,
  sub,
  toNumber,
} from '../../lib/math/rational.ts'
import { share, wholeNumber } from '../../values/amount.ts'
import { askIfImplied, withSynonyms } from '../../values/phrases.ts'
import { askFor, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { sensible } from './checks.ts'
import { speedUpKind } from './options/scaling.ts'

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
  readingsOf: swappedIf('parallel', 'serial', ({ parallel, serial }) => serial === undefined && sizeOf(parallel) < 0.5),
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
  run({ serial, parallel, workers, wanted }) {
    if (serial && parallel)
      throw refusal('too-many', 'The serial and the parallel share say the same thing. Leave one out.', 'parallel')
    const p = serial ? complement(serial) : parallel
    if (!p) throw askFor('parallel', 'How much of the work can run in parallel?', ['95%', '90%', '99%', '50%'])
    sensible({ share: p, 'speed-up': wanted })
    const limit = speedLimit(p)
    const faster = workers === undefined ? undefined : speedUp(p, workers)
    const enough = wanted && workersFor(p, wanted)
    const powers = Array.from({ length: 11 }, (_, i) => 2 ** i)
    const [s, ps] = [shareText(complement(p)), shareText(p)]
    return {
      blocks: [
        answerText(p, workers, wanted),
        sentences(
          faster && `Each worker is ${aboutShare(div(faster, ratio(workers ?? 1)))} efficient.`,
          limit &&
            toNumber(limit) > 2 &&
            `You get halfway to the limit with ${plural(workersFor(p, div(limit, ratio(2))) ?? 1n, 'worker')}.`,
        ),
        chart({
          title: 'Speed-up by workers',
          shape: 'line',
          unit: 'times',
          labels: powers.map(countText),
          series: [{ name: `${ps} parallel`, values: powers.map((n) => toNumber(speedUp(p, n))) }],
          alt: `The speed-up with 1,024 workers is ${numberText(speedUp(p, 1024))}. ${limitSentence(limit)}`,
        }),
      ],
      formula: [
        faster && `1 / (${s} + ${ps} / ${countText(workers ?? 1)}) = ${numberText(faster)}`,
        limit ? `limit = 1 / ${s} = ${numberText(limit)}` : 'speed-up = workers',
      ],
      assumes: [
        'the total work stays the same and is spread evenly',
        "workers don't slow each other down (the usl calculator covers that)",
      ],
      sources: ['amdahl'],
      answer: { parallel: p, workers, speedUp: faster, limit, wanted, workersForWanted: enough },
    }
  },
})

const limitSentence = (limit: Ratio | null): string =>
  limit ? `You'll never get past ${numberText(limit)} times.` : "There's no upper limit."

/** Leads with the speed-up of the given workers, or else the workers for the wanted speed-up, or else the limit. */
function answerText(parallel: Ratio, workers: number | undefined, wanted: Ratio | undefined): Block {
  const limit = speedLimit(parallel)
  const ceiling = limitSentence(limit)
  const given = `if ${shareText(parallel)} of the work is parallel.`
  const times = wanted && `${numberText(wanted)} times`
  const enough = wanted && workersFor(parallel, wanted)
  const needs = enough ? `need ${plural(enough, 'worker')}` : undefined
  if (workers !== undefined)
    return text(
      bold(`${numberText(speedUp(parallel, workers))} times as fast`),
      ` with ${plural(workers, 'worker')} ${given} ${ceiling}`,
      times && (needs ? ` For ${times} you ${needs}.` : ` No number of workers gets you to ${times}.`),
    )
  if (needs) return text(bold(`You ${needs}`), ` to go ${times} as fast ${given} ${ceiling}`)
  if (times)
    return text(
      bold('No number of workers'),
      ` makes it ${times} as fast, because ${shareText(complement(parallel))} of the work is serial. ${ceiling}`,
    )
  return text(bold(limit ? `Never more than ${numberText(limit)} times as fast` : 'No limit'), ` ${given}`)
}
