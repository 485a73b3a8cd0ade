// Availability, MTBF and MTTR: any one from the other two, or all three from the failures in a period.

import { z } from 'zod'
import { optional } from '../../../core/option.ts'
import { bold, text } from '../../../core/reply.ts'
import {
  aboutText,
  availabilityText,
  durationText,
  limitText,
  plural,
  spanText,
  targetText,
} from '../../../lib/format/numbers.ts'
import { ceil, compare, complement, div, type Ratio, ratio, sub } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { duration, wholeNumber } from '../../../values/amount.ts'
import { pinCalendar, readCalendar } from '../../../values/calendar.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { targetKind } from '../../../values/target.ts'
import { availabilityOf, mtbfFor, mttrFor } from '../math/availability.ts'
import { askFor, calculation, outOfRange, type ResultOf } from '../replies/calculation.ts'
import { ninesOrNull, ninesText, threadWithResult } from './downtime-table.ts'

/** Lets a kind of duration also read a calendar period as its length: "November" is 30 days. */
const orCalendar = (kind: ValueKind<Ratio>): ValueKind<Ratio> => ({
  ...kind,
  pin: pinCalendar,
  read: (text, context) => readCalendar(text)?.seconds ?? kind.read(text, context),
})

const answer = z.strictObject({
  type: z.literal('repair'),
  mtbfSeconds: z.number(),
  mttrSeconds: z.number(),
  availability: z.number(),
  nines: z.number().nullable(),
})
const mttrAnswer = z.strictObject({ type: z.literal('mttr'), mttrSeconds: z.number() })

export const repair = calculation({
  about: 'Availability from MTBF and MTTR, or the MTTR or MTBF that a target needs',
  explains: 'mtbf',
  example: '/availability repair mtbf 1000h mttr 1h',
  options: {
    mtbf: optional(
      duration({
        name: 'MTBF',
        sample: '1000h',
        before:
          'mtbf|mttf|between failures|(?:fails?|failing|breaks?|crash(?:es)?|failures?|outages?|incidents?|dies|goes down) (?:about |roughly |once )*(?:every|each|per)|once(?: (?:every|in|per|a))?|time between failures',
        after: 'mtbf|between failures|uptime between',
        labelledOnly: true,
      }),
      'Mean uptime between failures: mtbf 1000h',
    ),
    mttr: optional(
      duration({
        name: 'MTTR',
        sample: '1h',
        before:
          'mttr|repairs?|to (?:repair|fix|recover|restore)|fix(?:es|ing)?|recover(?:y|s|ing)?|restor(?:e|es|ing)|takes?(?: us)?|took|back up (?:in|within|after)|resolved? (?:in|within)',
        after: 'mttr|to (?:repair|fix|recover|restore|resolve|mend)|repairs?|recovery',
        labelledOnly: true,
      }),
      'Mean time to repair: mttr 1h',
    ),
    target: optional(targetKind('target'), 'The SLO you want: for 99.95'),
    down: optional(
      duration({
        name: 'downtime',
        sample: '2h',
        after: 'down|of downtime|downtime|outage',
        before: 'down|downtime',
        labelledOnly: true,
      }),
      'Downtime in a period: 2h down',
    ),
    failures: optional(
      wholeNumber({
        name: 'failures',
        sample: '2',
        most: 1_000_000,
        after: 'failures?|outages?|incidents?|times|crashes|breakdowns',
        labelledOnly: true,
      }),
      'Failures in that period: 2 failures',
    ),
    period: optional(
      orCalendar(
        duration({
          name: 'period',
          sample: '30d',
          before: 'in|over|during|within|period|per|last|past|the',
          labelledOnly: true,
        }),
      ),
      'The period, to get the MTBF too: in 24h, November',
    ),
  },
  lacks: ({ mtbf, mttr, target, down, failures }) => {
    const two = [mtbf, mttr, target].filter((each) => each !== undefined).length >= 2
    return two || (down && failures) ? [] : ['mtbf or mttr']
  },
  answers: [answer, mttrAnswer],
  run({ mtbf, mttr, target, down, failures, period }) {
    if (mtbf && mttr) return fromMeans(mtbf, mttr, target?.ratio)
    if (target && mtbf) return longestRepair(target.ratio, mtbf)
    if (target && mttr) return shortestUptime(target.ratio, mttr)
    if (down && failures)
      return period ? fromPeriod(period, down, failures, target?.ratio) : meanRepair(down, failures)
    const two = 'I need two of MTBF, MTTR and SLO.'
    throw mtbf
      ? askFor('mttr', `How long does a repair take? ${two}`, ['30m', '1h', '4h'])
      : askFor('mtbf', `How long does it run between failures? ${two}`, ['7d', '30d', '1000h'])
  },
})

type Repair = ResultOf<typeof answer>

const ASSUMES = ['MTBF is the mean uptime between failures (strictly, that is MTTF)', 'these are long-run averages']
const SOURCES = ['calculus', 'aws-beyond'] as const

const commonResult = (mtbf: Ratio, mttr: Ratio, availability: Ratio): Omit<Repair, 'blocks' | 'formula'> => ({
  assumes: ASSUMES,
  sources: SOURCES,
  thread: threadWithResult(availability, 'estimate'),
  answer: { type: 'repair', mtbfSeconds: mtbf, mttrSeconds: mttr, availability, nines: ninesOrNull(availability) },
})

const verdict = (availability: Ratio, target: Ratio | undefined): string | undefined =>
  target && ` That ${compare(availability, target) >= 0 ? 'meets' : 'misses'} ${targetText(target)}.`

/** Answers with the availability that an MTBF and an MTTR give, and whether it meets the target if there is one. */
function fromMeans(mtbf: Ratio, mttr: Ratio, target: Ratio | undefined): Repair {
  if (mtbf.n === 0n && mttr.n === 0n) throw outOfRange("MTBF and MTTR can't both be zero.")
  const { availability, strict } = availabilityOf({ mtbf, mttr })
  const up = spanText(mtbf)
  const down = spanText(mttr)
  const shown = availabilityText(availability)
  return {
    ...commonResult(mtbf, mttr, availability),
    blocks: [
      text(
        bold(`${shown} available`),
        ` with ${up} between failures and ${down} to repair (${ninesText(complement(availability))}).`,
        verdict(availability, target),
      ),
    ],
    formula: [
      `A = MTBF / (MTBF + MTTR) = ${up} / (${up} + ${down}) = ${shown}`,
      strict && `if MTBF is counted from failure to failure: (MTBF − MTTR) / MTBF = ${availabilityText(strict)}`,
    ],
  }
}

const unreachable = (slo: string, time: string): Refusal =>
  outOfRange(`No MTBF reaches ${slo} with repairs of ${time}.`)

/** Answers with the longest MTTR that still reaches a target at this MTBF. */
function longestRepair(target: Ratio, mtbf: Ratio): Repair {
  const slo = targetText(target)
  const up = spanText(mtbf)
  const mttr = mttrFor({ mtbf, target })
  if (!mttr) throw unreachable(slo, up)
  const lead = bold(`You need an MTTR of at most ${limitText(mttr)}`)
  return {
    ...commonResult(mtbf, mttr, target),
    blocks: [text(lead, ` to reach ${slo} with ${up} between failures.`)],
    formula: [`MTTR = MTBF × (1 − A) / A = ${up} × (1 − A) / A with A = ${slo}: ${durationText(mttr)}`],
  }
}

/** Answers with the shortest MTBF that still reaches a target at this MTTR. */
function shortestUptime(target: Ratio, mttr: Ratio): Repair {
  const slo = targetText(target)
  const down = spanText(mttr)
  const mtbf = mtbfFor({ mttr, target })
  if (!mtbf) throw unreachable(slo, down)
  const lead = bold(`You need an MTBF of at least ${limitText(mtbf, ceil)}`)
  return {
    ...commonResult(mtbf, mttr, target),
    blocks: [text(lead, ` to reach ${slo} if a repair takes ${down}.`)],
    formula: [`MTBF = MTTR × A / (1 − A) = ${down} × A / (1 − A) with A = ${slo}: ${durationText(mtbf)}`],
  }
}

function meanRepair(down: Ratio, failures: number): ResultOf<typeof mttrAnswer> {
  const mttr = div(down, ratio(failures))
  return {
    blocks: [
      text(
        bold(`MTTR ${aboutText(mttr)}`),
        `: ${plural(failures, 'failure')} and ${spanText(down)} down. Give me the period to get the MTBF too.`,
      ),
    ],
    formula: [`MTTR = ${spanText(down)} / ${failures} = ${durationText(mttr)}`],
    assumes: ['each failure lasted until it was repaired'],
    sources: SOURCES,
    answer: { type: 'mttr', mttrSeconds: mttr },
  }
}

/** Answers with MTBF and MTTR from a period's failures: 2 failures and 2 hours down in 24 hours give 11 hours and 1 hour (Atlassian). */
function fromPeriod(period: Ratio, down: Ratio, failures: number, target: Ratio | undefined): Repair {
  if (compare(down, period) > 0 || period.n === 0n) {
    const message = `${spanText(down)} of downtime doesn't fit in ${spanText(period)}.`
    throw new Refusal('too-long', message, '/availability repair 2h down in 24h with 2 failures')
  }
  const up = sub(period, down)
  const mtbf = div(up, ratio(failures))
  const mttr = div(down, ratio(failures))
  const availability = div(up, period)
  return {
    ...commonResult(mtbf, mttr, availability),
    blocks: [
      text(
        bold(`MTBF ${aboutText(mtbf)}, MTTR ${aboutText(mttr)}`),
        `: ${plural(failures, 'failure')} and ${spanText(down)} down in ${spanText(period)}. That's ${availabilityText(availability)} available.`,
        verdict(availability, target),
      ),
    ],
    formula: [
      `MTBF = (${spanText(period)} − ${spanText(down)}) / ${failures} = ${durationText(mtbf)}`,
      `MTTR = ${spanText(down)} / ${failures} = ${durationText(mttr)}`,
    ],
    assumes: [...ASSUMES, failures < 30 && `a mean of ${plural(failures, 'failure')} is too rough to show a trend`],
  }
}
