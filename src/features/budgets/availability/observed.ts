// The availability you had, from downtime in a period or from failed requests.

import { z } from 'zod'
import { availabilityCall, budgetCall, type Raw } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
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
import { DAY_MS } from '../../../values/time.ts'
import { endingAt, type Window, window } from '../../../values/window.ts'
import { excludedOption } from '../downtime.ts'
import { askFor, calculation, type ResultOf, refusal } from '../replies/calculation.ts'
import {
  allOutside,
  countedText,
  countPlanned,
  endOf,
  hasClockTime,
  monthOf,
  NOT_IN_COUNTS,
  plannedText,
  totalDowntime,
  withoutPlanned,
  zoneNotes,
} from '../replies/outage-total.ts'
import { DAY_SECONDS, overText, windowClause } from '../replies/window.ts'
import { ninesOrNull, ninesText, threadWithResult } from './downtime-table.ts'

/** Names the usual targets on both sides of an availability: 99.7% gives "That meets 99.5% but misses 99.9%." */
function targetsMetText(availability: Ratio): string {
  const isMet = (percent: string): boolean => compare(availability, decimal(`${percent}e-2`)) >= 0
  const meets = USUAL_TARGETS.findLast(isMet)
  const misses = USUAL_TARGETS.find((percent) => !isMet(percent))
  return `\nThat ${compact([meets && `meets ${meets}%`, misses && `misses ${misses}%`]).join(' but ')}.`
}

/** The outages that were given, or one outage for the part of the window that wasn't up. */
function downtimeOf(reported: Outages | undefined, up: Ratio | undefined, { seconds }: Window, raw: Raw): Outages {
  if (reported && up) throw refusal('mixed', 'Give me the time up or the time down, not both.')
  if (reported) return reported
  if (!up) throw askFor('outages', 'How long was it down?', outages.likely)
  if (raw.window === undefined || compare(up, seconds) > 0)
    throw askFor('window', `${spanText(up)} up in what period?`, ['7d', '30d', '90d'])
  return { basis: 'time', list: [{ seconds: sub(seconds, up), impact: ONE }] }
}

/** Moves a window of "1d" to end with the last outage, if all lie within 24 hours. So "3 Nov 14:00-15:00 in 1d" is about that day. */
function onItsDay(window: Window, list: readonly ParsedOutage[]): Window {
  const first = Math.min(...list.map(({ from = 0 }) => from))
  const last = Math.max(...list.map(({ to = 0 }) => to))
  const isOneDay = window.kind === 'rolling' && window.ends === undefined && toNumber(window.seconds) === DAY_SECONDS
  return isOneDay && last > 0 && last - first <= DAY_MS ? { ...window, ends: Math.ceil(last / 1000) * 1000 } : window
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
    outages: optional(
      outages,
      'Downtime: 43m, 14:02-14:49, "30% for 20m"; or requests: 8300 of 12M, 9990 of 10k good',
    ),
    window: otherwise(window, '30d', "The period: 30d, this month, or 1d for the outage's last day"),
    excluded: excludedOption,
    up: optional(
      byName(duration({ name: 'time up', sample: '167h' })),
      'Instead of outages, how long it was up in the window: 167h',
    ),
  },
  lacks: (raw) => (raw.outages || raw.up ? [] : ['outages']),
  answers,
  run({ outages, window, excluded, up }, context, raw): Observed | Promise<Observed> {
    const downtime = downtimeOf(outages, up, window, raw)
    if (downtime.basis === 'events') return fromRequests(downtime.bad, downtime.total, excluded !== undefined)
    const { list } = downtime
    return fromOutages({ list, planned: excluded, window: onItsDay(window, list), up }, context, raw)
  },
})

type Observed = ResultOf<(typeof answers)[number]>

/** Answers with the success rate, from the number of failed requests and the total. */
function fromRequests(bad: Ratio, total: Ratio, hasPlannedWork: boolean): Observed {
  const sli = total.n === 0n ? null : complement(div(bad, total))
  return {
    blocks: [
      sli
        ? text(
            bold(`${availabilityText(sli)} succeeded`),
            `: ${countText(bad)} of ${countText(total)} failed (${ninesText(complement(sli))}).${targetsMetText(sli)}${hasPlannedWork ? NOT_IN_COUNTS : ''}`,
          )
        : text(bold('There were no requests'), ", so there's no success rate."),
    ],
    formula: [
      sli ? `1 − ${countText(bad)} / ${countText(total)} = ${availabilityText(sli)}` : 'SLI = good / total = 0 / 0',
    ],
    assumes: ['every request counts the same'],
    sources: ['workbook-slo'],
    thread: threadWithResult(sli, 'measurement'),
    answer: { type: 'success', bad, total, ratio: sli, availability: sli, nines: sli && ninesOrNull(sli) },
  }
}

interface Downtime {
  readonly list: readonly ParsedOutage[]
  readonly planned: readonly ParsedOutage[] | undefined
  readonly window: Window
  readonly up: Ratio | undefined
}

/** Answers with the availability that outages leave in a window, without planned work. Refuses outages that don't fit in it. */
async function fromOutages({ list, planned, window, up }: Downtime, context: Context, raw: Raw): Promise<Observed> {
  const hasClockTimes = list.some(hasClockTime)
  // A rolling window is pinned to where it ends now, so that a later press of a button counts the same outages.
  const pinnedRaw =
    hasClockTimes && window.kind === 'rolling'
      ? { ...raw, window: endingAt(window.text, endOf(window, context.asker.now)) }
      : raw
  const again = availabilityCall('observed', pinnedRaw)
  const zone = hasClockTimes ? await context.zones.get() : undefined
  const unplanned = withoutPlanned(list, planned)
  const total = totalDowntime(unplanned, window, context.asker.now)
  const outside = allOutside(unplanned, window, total, zone)
  const [first] = unplanned
  // "100% available" would be true of the window, and wrong for whoever asks.
  if (outside && first)
    throw refusal('outside-window', `${outside} Which window do you mean?`, 'window', [monthOf(first, zone ?? 'UTC')])
  const { down, notes } = total
  if (compare(down, window.seconds) > 0)
    throw refusal('too-long', `${aboutText(down)} of downtime doesn't fit in ${spanText(window.seconds)}.`)
  const missing = div(down, window.seconds)
  const availability = complement(missing)
  const downText = down.d === 1n ? spanText(down) : aboutText(down)
  const comma = raw.window === undefined ? ',' : ''
  const remarks = targetsMetText(availability) + countedText(list, total, zone) + plannedText(planned)
  return {
    blocks: [
      text(
        bold(`${availabilityText(availability)} available`),
        `: ${downText} down${comma} ${overText(window, raw)} (${ninesText(missing)}).${remarks}`,
      ),
    ],
    formula: [
      `1 − ${durationText(down)} / ${spanText(window.seconds)} = ${availabilityText(availability)}, down ${shareText(missing)} of the time`,
    ],
    assumes: [windowClause(window, raw), ...notes, ...zoneNotes(list, zone)],
    sources: ['sre-risk'],
    buttons: [
      countPlanned(context, again),
      !up && context.button('Budget left at 99.9%', budgetCall('left', { ...pinnedRaw, target: '99.9' })),
    ],
    thread: threadWithResult(availability, 'measurement'),
    answer: {
      type: 'downtime',
      windowSeconds: window.seconds,
      downSeconds: down,
      availability,
      nines: ninesOrNull(availability),
    },
    ...(pinnedRaw !== raw && { again }),
  }
}
