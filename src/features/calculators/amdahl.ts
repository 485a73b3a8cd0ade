// Amdahl's law: what more workers give. It's the optimist's law, since only the serial part sets a limit.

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
import { real, share, wholeNumber } from '../../values/amount.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { askIfImplied, withSynonyms } from '../../values/phrases.ts'
import type { Quantity } from '../../values/types.ts'
import { askFor, refusal } from '../budgets/replies/calculation.ts'
import { sizeOf, swappedIf } from '../budgets/typed/offers.ts'
import { calculator } from './calculator.ts'
import { checkMagnitude } from './numbers.ts'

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
