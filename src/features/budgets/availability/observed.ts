// The availability you had, from downtime in a period or from failed requests.

import { z } from 'zod'
import { availabilityCall, budgetCall, type Raw } from '../../../core/call.ts'
import { optional, otherwise } from '../../../core/option.ts'
import { bold, compact, text } from '../../../core/reply.ts'
import {
  aboutText,
  availabilityText,
  countText,
  durationText,
  shareText,
  spanText,
  USUAL_TARGETS,
} from '../../../lib/format/numbers.ts'
import { compare, complement, decimal, div, ONE, type Ratio, sub, toNumber } from '../../../lib/math/rational.ts'
import { duration } from '../../../values/amount.ts'
import { type Outages, outages, type ParsedOutage } from '../../../values/outages.ts'
import { byName } from '../../../values/phrases.ts'
import { endingAt, type Window, window } from '../../../values/window.ts'
import { excluded } from '../downtime.ts'
import { askFor, calculation, type ResultOf, refusal } from '../replies/calculation.ts'
import { allOutside, countedText, endOf, monthOf, totalDowntime, zoneNotes } from '../replies/outage-total.ts'
import { countPlanned, NOT_IN_COUNTS, plannedText, withoutPlanned } from '../replies/planned-work.ts'
import { overText, windowClause } from '../replies/window.ts'
import { keeping, ninesOrNull, ninesText } from './downtime-table.ts'

/** "That meets 99.5% but misses 99.9%." */
function targetsMetText(availability: Ratio): string {
  const isMet = (percent: string): boolean => compare(availability, decimal(`${percent}e-2`)) >= 0
  const [meets, misses] = [USUAL_TARGETS.findLast(isMet), USUAL_TARGETS.find((each) => !isMet(each))]
  return `\nThat ${compact([meets && `meets ${meets}%`, misses && `misses ${misses}%`]).join(' but ')}.`
}

function downtimeOf(reported: Outages | undefined, up: Ratio | undefined, { seconds }: Window, raw: Raw): Outages {
  if (reported && up) throw refusal('mixed', 'Give me the time up or the time down, not both.')
  if (reported) return reported
  if (!up) throw askFor('outages', 'How long was it down?', outages.likely)
  if (raw.window === undefined || compare(up, seconds) > 0)
    throw askFor('window', `${spanText(up)} up in what period?`, ['7d', '30d', '90d'])
  return { basis: 'time', list: [{ seconds: sub(seconds, up), impact: ONE }] }
}

/** A window of one day beside outages on another day means that day. */
function onItsDay(over: Window, list: readonly ParsedOutage[]): Window {
  const [first, last] = [Math.min(...list.map(({ from = 0 }) => from)), Math.max(...list.map(({ to = 0 }) => to))]
  const isOneDay = over.kind === 'rolling' && over.ends === undefined && toNumber(over.seconds) === 86_400
  return isOneDay && last > 0 && last - first <= 86_400_000 ? { ...over, ends: Math.ceil(last / 1000) * 1000 } : over
}

const answers = [
  z.strictObject({
    type: z.literal('downtime'),
    windowSeconds: z.number(),
    downSeconds: z.number(),
    availability: z.number(),
    nines: z.number().nullable(),
  }),
  z.strictObject({
    type: z.literal('success'),
    bad: z.number(),
    total: z.number(),
    ratio: z.number().nullable(),
    /** The same, under the name that it has in every other answer. */
    availability: z.number().nullable(),
    nines: z.number().nullable(),
  }),
]

export const observed = calculation({
  about: 'What availability you had, from downtime or failed requests',
  explains: 'sli',
  example: '/availability 43m in 30d',
  options: {
    outages: optional(outages, 'Downtime: 43m, 14:02-14:49, "30% for 20m"; or requests: 8300 of 12M, 9990 of 10k good'),
    window: otherwise(window, '30d', "The period: 30d, this month, or 1d for the outage's last day"),
    excluded: optional(
      excluded,
      "Planned work besides the outages (2h), or its times, in which they don't count (02:00-04:00)",
    ),
    up: optional(
      byName(duration({ name: 'time up', sample: '167h' })),
      'Instead of outages, how long it was up in the window: 167h',
    ),
  },
  lacks: (raw) => (raw.outages || raw.up ? [] : ['outages']),
  answers,
  async run(
    { outages: reported, window: given, excluded: planned, up },
    context,
    raw,
  ): Promise<ResultOf<(typeof answers)[number]>> {
    const had = downtimeOf(reported, up, given, raw)
    if (had.basis === 'events') {
      const { bad, total } = had
      const sli = total.n === 0n ? null : complement(div(bad, total))
      return {
        blocks: [
          sli
            ? text(
                bold(`${availabilityText(sli)} succeeded`),
                `: ${countText(bad)} of ${countText(total)} failed (${ninesText(complement(sli))}).${targetsMetText(sli)}${planned ? NOT_IN_COUNTS : ''}`,
              )
            : text(bold('There were no requests'), ", so there's no success rate."),
        ],
        formula: [
          sli ? `1 − ${countText(bad)} / ${countText(total)} = ${availabilityText(sli)}` : 'SLI = good / total = 0 / 0',
        ],
        assumes: ['every request counts the same'],
        sources: ['workbook-slo'],
        thread: keeping(sli, 'measurement'),
        answer: { type: 'success' as const, bad, total, ratio: sli, availability: sli, nines: sli && ninesOrNull(sli) },
      }
    }
    const over = onItsDay(given, had.list)
    const clocked = had.list.some(({ from }) => from !== undefined)
    // As /budget does: what a rolling window was when this was asked, whenever its button is pressed.
    const pinnedRaw =
      clocked && over.kind === 'rolling' ? { ...raw, window: endingAt(over.text, endOf(over, context.asker.now)) } : raw
    const again = availabilityCall('observed', pinnedRaw)
    const zone = clocked ? await context.zones.get() : undefined
    const unplanned = withoutPlanned(had.list, planned)
    const counting = totalDowntime(unplanned, over, context.asker.now)
    const outside = allOutside(unplanned, over, counting, zone)
    const [first] = unplanned
    // "100% available" would be true of the window, and wrong for whoever asks.
    if (outside && first)
      throw refusal('outside-window', `${outside} Which window do you mean?`, 'window', [monthOf(first, zone ?? 'UTC')])
    const { down, notes } = counting
    if (compare(down, over.seconds) > 0)
      throw refusal('too-long', `${aboutText(down)} of downtime doesn't fit in ${spanText(over.seconds)}.`)
    const missing = div(down, over.seconds)
    const availability = complement(missing)
    return {
      blocks: [
        text(
          bold(`${availabilityText(availability)} available`),
          `: ${down.d === 1n ? spanText(down) : aboutText(down)} down${raw.window === undefined ? ',' : ''} ${overText(over, raw)} (${ninesText(missing)}).${targetsMetText(availability)}${countedText(had.list, counting, zone)}${plannedText(planned)}`,
        ),
      ],
      formula: [
        `1 − ${durationText(down)} / ${spanText(over.seconds)} = ${availabilityText(availability)}, down ${shareText(missing)} of the time`,
      ],
      assumes: [windowClause(over, raw), ...notes, ...zoneNotes(had.list, zone)],
      sources: ['sre-risk'],
      buttons: [
        countPlanned(context, again),
        !up && context.button('Budget left at 99.9%', budgetCall('left', { ...pinnedRaw, target: '99.9' })),
      ],
      thread: keeping(availability, 'measurement'),
      answer: {
        type: 'downtime' as const,
        windowSeconds: over.seconds,
        downSeconds: down,
        availability,
        nines: ninesOrNull(availability),
      },
      ...(pinnedRaw !== raw && { again }),
    }
  },
})
