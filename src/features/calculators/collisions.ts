// The chance of a collision: of two optimistic writes to one record, and of two random ids.

import { z } from 'zod'
import { needed, optional } from '../../core/option.ts'
import { chart } from '../../core/replies/blocks.ts'
import { bold, compact, text } from '../../core/reply.ts'
import { aboutShare, aboutText, durationText, numberText, shareText, spanText } from '../../lib/format/numbers.ts'
import { floor, fromNumber, mul, type Ratio, ratio, toNumber } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import { duration, rate, real, wholeNumber } from '../../values/amount.ts'
import type { ValueKind } from '../../values/kind.ts'
import { inDigits, inTrillions, ofWhole } from '../../values/phrases.ts'
import { namedChoice } from '../../values/simple-kinds.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { isWithin, roughRateText, roughText, withBounds } from './numbers.ts'

// Collisions: how often an optimistic write meets another one on the same record, and how many tries that costs. A writer reads, thinks
// and writes, and starts again if somebody else wrote meanwhile. Under contention most of the work is thrown away.

/**
 * The chance that another write lands between a read and its write: 1 - exp(-λT). The others come independently (a Poisson process) and
 * don't slow down when they collide. Tries follow one another at once, so their number is geometric with mean exp(λT).
 */
const collisionAt = (perSecond: number, seconds: number): number => -Math.expm1(-perSecond * seconds)

/** Past this share tries are mostly thrown away, and a lock is cheaper. */
const TOO_MANY_CONFLICTS = 0.5

export const collisions = calculator({
  name: 'collisions',
  about: 'How often an optimistic write collides, from writes a second on one record and time',
  explains: 'optimistic-locking',
  options: {
    rate: needed(
      withBounds(
        rate({ name: 'rate of writes on the record', sample: '20 writes/s', likely: ['1/s', '20/s', '10/min'] }),
        { least: '0', most: '1e9', says: 'The rate must be from 0 to a billion writes a second.' },
      ),
      'Other writes to the same record: 20 writes/s, 10/min',
      'How often do others write to the same record?',
    ),
    time: needed(
      withBounds(duration({ name: 'time from read to write', sample: '50ms', likely: ['10ms', '50ms', '2m'] }), {
        least: '0',
        most: '31536000',
        says: 'The time from read to write must be at most a year.',
      }),
      'From reading the record to writing it: 50ms, 2m in a form',
      'How long is it from reading the record to writing it?',
    ),
  },
  asked: [
    'how often do optimistic writes collide',
    'optimistic locking conflict rate with 20 writes/s and 50ms',
    'chance of a version conflict at 5 updates/s with 200ms between read and write',
    'how many retries does optimistic locking cost',
    'will optimistic locking work on a hot row',
    'probability that my update loses the race',
    'optimistic or pessimistic lock at 100 writes/s and 20ms',
    'compare and swap failure rate on one key',
    'write conflicts on one record, 30 updates/min, form open for 2m',
    'two people edit the same row, how often do they collide',
    'contention on a single record',
  ],
  examples: [
    '/calc collisions 20 writes/s 50ms',
    '/calc collisions rate=30/h time=2m',
    '/calc collisions 200ms 5 updates/s',
  ],
  answer: {
    perSecond: z.number(),
    seconds: z.number(),
    collision: z.number(),
    attempts: z.number().nullable(),
  },
  run({ rate, time }) {
    const perSecond = toNumber(rate)
    const seconds = toNumber(time)
    const collision = collisionAt(perSecond, seconds)
    const attempts = Math.exp(perSecond * seconds)
    const isCountable = Number.isFinite(attempts)
    const exactText = collision > 0.999 ? 'over 99.9%' : `≈ ${shareText(fromNumber(collision))}`
    const howMany = collision > 0.99 ? 'Over 99%' : `About ${aboutShare(fromNumber(collision))}`
    const rates = [0.25, 0.5, 1, 2, 4].map((times) => perSecond * times)
    const percent = (writes: number): number => collisionAt(writes, seconds) * 100
    return {
      blocks: [
        text(
          bold(collision === 0 ? 'No writes conflict' : `${howMany} of writes conflict`),
          ` at ${roughRateText(perSecond)} on one record, with ${spanText(time)} from read to write.`,
          collision > 0 &&
            `\nA write takes ${isCountable ? roughText(attempts) : 'more than 10^300'} tries on average.`,
          collision >= TOO_MANY_CONFLICTS && ' Consider a lock, a queue or an atomic update.',
        ),
        collision > 0 &&
          chart({
            title: 'Tries that collide, by writes a second',
            shape: 'bar',
            unit: '%',
            labels: rates.map(roughRateText),
            series: [
              { name: 'tries that collide', values: rates.map((writes) => Number(percent(writes).toPrecision(3))) },
            ],
            alt: `At twice the rate, about ${roughText(Math.min(99.9, percent(2 * perSecond)))}% of tries collide.`,
          }),
      ],
      formula: [
        `1 − e^(−λT) = 1 − e^(−${roughRateText(perSecond)} × ${durationText(time)}): ${exactText}`,
        `tries = e^(λT) ≈ ${isCountable ? roughText(attempts) : '> 10^300'}`,
      ],
      assumes: [
        'the rate is for one record, not the whole table',
        'others write independently and at a steady rate, without bursts',
        'a failed write is retried at once, as often as it takes',
      ],
      sources: ['kung-robinson'],
      answer: { perSecond, seconds, collision, attempts: isCountable ? attempts : null },
    }
  },
})

// The chance that two random ids or idempotency keys collide. It grows with the square of their number, so half of the bits are gone
// long before the ids are. Floats will do: there are logarithms in it, and 2^122 needs no more than 16 digits.

/** Up to here the product is taken factor by factor; beyond, the exponential is as exact as a float can tell. */
const SUMMED = 10_000

/**
 * The chance that n values drawn evenly from m have at least two alike: 1 - (1 - 1/m)(1 - 2/m)... for small n, and
 * 1 - exp(-n(n-1) / 2m) for large. expm1 keeps the digits of tiny chances.
 */
export function collision(n: number, m: number): number {
  if (n < 2) return 0
  if (n > m) return 1
  if (n > SUMMED) return -Math.expm1((-(n - 1) / m) * (n / 2))
  let log = 0
  for (let i = 1; i < n; i++) log += Math.log1p(-i / m)
  return -Math.expm1(log)
}

/** How many ids, drawn from `m` possible ones, reach the chance `p` of a collision: about 23 birthdays for 50%. For far fewer than m. */
export const idsFor = (p: number, m: number): number => (1 + Math.sqrt(1 - 8 * m * Math.log1p(-p))) / 2

const EXAMPLE = '/calc ids 1 billion uuid'
const AT_A_RATE = '/calc ids 1000/s 10 years nanoid'

interface Format {
  readonly name: string
  readonly written: string
  readonly bits: number
  /** The other bits are a timestamp, so only ids from the same millisecond can collide. */
  readonly clock?: true
}

/**
 * The random bits are from RFC 9562 for the UUIDs, the ULID specification, and 21 characters of 64 for Nano ID.
 * "uuid v7" goes before "uuid", which is inside it.
 */
export const ID_FORMATS: readonly Format[] = [
  { name: 'UUIDv7', bits: 74, clock: true, written: 'uuid[ -]?v?7s?|uuid version 7|(?:version|v) ?7 uuids?' },
  { name: 'ULID', bits: 80, clock: true, written: 'ulids?' },
  { name: 'Nano ID', bits: 126, written: 'nano ?-?ids?' },
  {
    name: 'UUIDv4',
    bits: 122,
    written: '(?:(?:version|v) ?4 )?(?:uuid(?:[ -]?v?4)?s?|guids?)(?: version 4)?|random uuids?',
  },
]

/** Lets a value be spotted inside a rate, as "nanoids" in "1000 nanoids per second". Its spot is empty, so the rate keeps its text. */
const insideRates = <T>(kind: ValueKind<T>): ValueKind<T> => ({
  ...kind,
  spot: (passage) =>
    (kind.spot?.(passage) ?? []).map((spot) => {
      const whole = passage.quantities.find(
        ({ kind, from, to }) => kind === 'rate' && from < spot.from && to >= spot.to,
      )
      return whole ? { ...spot, from: whole.to, to: whole.to } : spot
    }),
})

export const ids = calculator({
  name: 'ids',
  about: 'Chance that two random ids or idempotency keys are the same, from their count and bits',
  explains: 'idempotency',
  options: {
    format: optional(
      insideRates(namedChoice('format of identifiers', ID_FORMATS, EXAMPLE)),
      'uuid, uuidv7, ulid or nanoid',
    ),
    bits: optional(
      wholeNumber({
        name: 'number of random bits',
        sample: '64',
        least: 1,
        most: 1000,
        before: 'bits',
        after: 'bits?',
        labelledOnly: true,
      }),
      'How many bits of each are random: 64 bits',
    ),
    rate: optional(
      rate({ name: 'rate of new identifiers', sample: '1000/s', likely: ['100/s', '1000/s'] }),
      'How fast you create them: 1000/s',
    ),
    time: optional(duration({ name: 'time', sample: '10 years' }), 'For how long you create them: 10 years'),
    count: optional(
      ofWhole(inTrillions(inDigits(real({ name: 'number of identifiers', sample: '1 billion', most: '1e60' })))),
      'How many identifiers there are: 1 billion',
    ),
  },
  asked: [
    'will two uuids collide',
    'uuid collision probability',
    'chance of a collision with 1 billion uuids',
    'how likely are duplicate ids with 64 random bits',
    'are 64 bits enough for 10 million idempotency keys',
    'idempotency key collision chance',
    'birthday paradox for ids',
    'how many ulids until two are the same',
    'collision odds at 1000 ids/s for 10 years with nanoid',
    'how many random ids can we make before a collision',
    'is a 32 bit random id enough for 100000 rows',
    'we generate that many uuids, chance of a duplicate',
    'will two of them be the same',
  ],
  examples: [EXAMPLE, '/calc ids 10M keys 64 bits', AT_A_RATE, '/calc ids count=1e6 format=ulid'],
  answer: {
    bits: z.number(),
    count: z.number().nullable(),
    collision: z.number().nullable(),
    oneInAMillion: z.number(),
    half: z.number(),
  },
  lacks: ({ bits, format, rate: perSecond, time }) => [
    ...(bits === undefined && format === undefined ? ['bits or format'] : []),
    ...((perSecond === undefined) === (time === undefined) ? [] : ['rate and time']),
  ],
  run({ format, bits: statedBits, rate: perSecond, time, count }) {
    if (statedBits && format)
      throw refusal('too-many', `${format.name} has ${format.bits} random bits. Leave one of the two out.`)
    const n = countIds(count, perSecond, time)
    const bits = statedBits ?? format?.bits
    const askForFormat = 'What kind of id is it, or how many random bits does it have?'
    if (bits === undefined) throw askFor('format', askForFormat, ['uuid', 'uuidv7', 'ulid', 'nanoid'])
    if (n && !isWithin(n, '0', '1e60')) throw outOfRange('The number of identifiers must be from 0 to 10^60.')
    const space = 2 ** bits
    const wholeCount = n && Math.floor(toNumber(n))
    const chance = wholeCount === undefined ? undefined : collision(wholeCount, space)
    const oneInAMillion = idsFor(1e-6, space)
    const half = idsFor(0.5, space)
    const kindOfId = format?.name ?? `${bits} random bits`
    const countedText = n && numberText(ratio(floor(n)))
    const details = compact([
      kindOfId,
      perSecond && time && `${numberText(perSecond)}/s for ${aboutText(time)}`,
      format?.clock && 'if all are from the same millisecond',
    ])
    return {
      blocks: [
        chance === undefined
          ? text(bold(`It takes about ${roughText(half)} ids`), ` (${kindOfId}) for a 50% chance of a collision.`)
          : text(bold(chanceText(chance)), ` among ${countedText} ids (${details.join(', ')}).`),
        text(
          `The chance reaches 1 in a million at about ${roughText(Math.floor(oneInAMillion))} ids, and 1 in a thousand at ${roughText(Math.floor(idsFor(1e-3, space)))}.`,
        ),
      ],
      formula: [
        `space = 2^${bits} ≈ ${roughText(space)}`,
        perSecond && time && `n = ${numberText(perSecond)}/s × ${durationText(time)} = ${countedText}`,
        `p ≈ 1 − e^(−n(n−1) / (2 × 2^${bits}))${chance === undefined ? '' : ` ≈ ${roughText(chance)}`}`,
      ],
      assumes: [
        'the ids are truly random, because cloned machines and seeded generators collide far sooner',
        format?.clock && 'all ids are from the same millisecond, which is the worst case',
        "clients don't reuse keys or derive them from the request",
      ],
      sources: ['uuid'],
      answer: { bits, count: wholeCount, collision: chance, oneInAMillion, half },
    }
  },
})

/** The count, or the rate times the time. Refuses a mix of both ways, and a rate or a time by itself. */
function countIds(
  count: Ratio | undefined,
  perSecond: Ratio | undefined,
  time: Ratio | undefined,
): Ratio | undefined {
  if (count && perSecond) throw refusal('too-many', 'Give me either a count, or a rate and a time.')
  const askForTime = 'For how long do you create ids at that rate?'
  if (perSecond && !time) throw new Refusal('missing', askForTime, AT_A_RATE, ['1 year', '10 years'], 'time')
  if (time && !perSecond)
    throw new Refusal('missing', 'How many ids do you create a second?', AT_A_RATE, ['100/s', '1000/s'], 'rate')
  return perSecond && time ? mul(perSecond, time) : count
}

function chanceText(chance: number): string {
  if (chance > 0.995) return 'A collision is practically certain'
  if (chance === 0) return "There's no chance of a collision"
  const odds = chance < 0.01 ? `1 in ${roughText(1 / chance)}` : aboutShare(fromNumber(chance))
  return `The chance of a collision is about ${odds}`
}
