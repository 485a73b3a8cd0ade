// The credit that an SLA pays for a month, by the tier that availability fell below.

import { z } from 'zod'
import { calcCall, type Raw } from '../../core/call.ts'
import { optional, otherwise } from '../../core/option.ts'
import { table } from '../../core/replies/blocks.ts'
import { bold, type Span, text } from '../../core/reply.ts'
import {
  aboutText,
  achievedText,
  countText,
  durationText,
  shareText,
  spanText,
  targetText,
} from '../../lib/format/numbers.ts'
import { compare, complement, div, equal, mul, ONE, type Ratio, ratio, sub, sum } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import { duration } from '../../values/amount.ts'
import type { ValueKind } from '../../values/kind.ts'
import type { ParsedOutage } from '../../values/outages.ts'
import { onlyIfMentioned } from '../../values/phrases.ts'
import { targetKind } from '../../values/target.ts'
import type { Window } from '../../values/window.ts'
import { downtimes } from '../budgets/downtime.ts'
import { credit as creditOf, steppedCredit, type Tier } from '../budgets/math/error-budget.ts'
import { askFor, outOfRange, refusal } from '../budgets/replies/calculation.ts'
import { countedText, monthOf, totalDowntime } from '../budgets/replies/outage-total.ts'
import { windowName } from '../budgets/replies/window.ts'
import { calculator } from './calculator.ts'
import { checkMagnitude } from './numbers.ts'
import { billingPeriod, type CreditSteps, creditSteps, isPartOfMonth, money, tiers } from './sla-terms.ts'

/** Words that show that a sentence is about a credit. */
const SUBJECT =
  /\d\s?% back\b|\b(?:credits?|payouts?|refund\w*|(?:pays?|gets?|got|money) back|under (?:the|our|their) sla|reimburs\w*|compensat\w*|owes?|(?:slas?|contract|agreement|provider|vendor)\b[^.?!]*\b(?:pays?|gives?|grants?))\b/i

const CLAIMED = 'the credit is claimed, and none of the downtime was planned maintenance'
const LONGEST_MONTH = ratio(32 * 86_400)

const { read, expects, example } = duration({ name: 'counted time', sample: '210h' })
/** It's only ever given by name, so that it takes no length of a sentence. */
const countedTime: ValueKind<Ratio> = { name: 'hours', read, expects, example }

const anyAvailability = targetKind('availability')
/** The 90 of "down 90-95 minutes" begins a range, and isn't the month's availability. */
const monthsAvailability: typeof anyAvailability = {
  ...anyAvailability,
  spot: (passage) =>
    anyAvailability.spot?.(passage).filter(({ to }) => !/^[-–]\d/.test(passage.text.slice(to))) ?? [],
}

/** Shortens the month to its service hours, if the SLA only counts those. */
function withCountedTime(month: Window, seconds = month.seconds): Window {
  if (compare(seconds, month.seconds) > 0)
    throw outOfRange(`${aboutText(seconds)} don't fit in ${spanText(month.seconds)}.`)
  return { ...month, seconds }
}

/** Asks whether the 210 hours of "3h down in 210 hours" are all that the SLA counts, or only a part of the month. */
function whichTimeCounts({ seconds, text: counted }: Window, raw: Raw): Refusal {
  const length = spanText(seconds)
  const question = `That's less than a month. Does the SLA only count ${length}, or the whole month?`
  return new Refusal('which', question, '/calc sla-credit 3h counted=210h').offering([
    { label: `Only ${length}`, call: calcCall('sla-credit', { ...raw, month: undefined, counted }) },
    { label: 'All 30 days', call: calcCall('sla-credit', { ...raw, month: '30d' }) },
  ])
}

/** A month that is only given as a length ends with the last outage, whenever that was. */
const billingWindow = (month: Window, downtime: readonly ParsedOutage[]): Window =>
  month.kind === 'calendar' ? month : { ...month, ends: Math.max(0, ...downtime.map(({ to }) => to ?? 0)) }

export const slaCredit = calculator({
  name: 'sla-credit',
  about: 'What an SLA pays back for a month, from its tiers and the downtime or the availability',
  explains: 'sla',
  options: {
    tiers: otherwise(
      onlyIfMentioned(tiers, SUBJECT),
      'three-nines',
      'Tiers as 99.9:10 99:25, "10% below 99.9", or three-nines, four-nines, one-instance',
    ),
    per: optional(
      onlyIfMentioned(creditSteps, SUBJECT),
      'Instead of tiers, a credit that grows: 5% per 30m, max 30%',
    ),
    month: otherwise(
      onlyIfMentioned(billingPeriod, SUBJECT),
      '30d',
      'The billing month or quarter: November, "last month", 31d, Q3 (30 days by default)',
    ),
    bill: optional(onlyIfMentioned(money, SUBJECT), 'The monthly bill, to see the credit in money: bill 4000'),
    downtime: optional(
      onlyIfMentioned(downtimes, SUBJECT),
      'How long it was down in the month: 50m, 9:37-13:54, or several',
    ),
    availability: optional(onlyIfMentioned(monthsAvailability, SUBJECT), 'Or the availability of the month: 99.5%'),
    counted: optional(countedTime, 'Its service hours in all: 210h'),
  },
  asked: [
    'sla credit',
    'what credit do we get for that downtime',
    'how much money back for 50 minutes of downtime',
    'which service credit applies at 99.5% availability',
    'do we get an sla credit this month',
    'how much does the sla pay back',
    'credit tier for this month',
    'does 43 minutes of downtime earn a credit',
    'how long must it be down before the provider pays',
    'refund for the outage under the sla',
    'our provider was down, what do we get back under the sla',
    'our sla pays that much below the target',
    'what do we owe customers under the sla at that availability',
    'the contract gives a service credit when uptime drops below',
    'what credit does the contract give us',
    'what should the payout be',
    'so much back if uptime is under that, how much back',
  ],
  examples: [
    '/calc sla-credit 99.9:10 99:25 95:100 down 50m',
    '/calc sla-credit 98.7% four-nines bill 4000',
    '/calc sla-credit 7h30m 31d',
    '/calc sla-credit 5% per 30m, down 3h',
  ],
  answer: {
    availability: z.number(),
    windowSeconds: z.number(),
    downSeconds: z.number(),
    creditRatio: z.number(),
    credit: z.number().nullable(),
    tiers: z.array(z.strictObject({ below: z.number(), credit: z.number(), downSeconds: z.number() })),
  },
  async run(
    { tiers: { list, name }, month: billed, counted: hours, bill, downtime, availability, per },
    context,
    raw,
  ) {
    if (isPartOfMonth(billed)) throw whichTimeCounts(billed, raw)
    const month = withCountedTime(billed, hours)
    checkOneGiven(downtime, availability)
    const counted = downtime && countDowntime(downtime, billed, context.asker.now)
    checkMagnitude({ bill, availability: availability?.ratio, downtime: counted?.down })
    const down = counted?.down ?? mul(complement(availability?.ratio ?? ONE), month.seconds)
    if (compare(down, month.seconds) > 0)
      throw outOfRange(`${aboutText(down)} of downtime doesn't fit in ${spanText(month.seconds)}.`)
    if (per && name === undefined)
      throw refusal('mixed', 'Does the credit grow with the downtime, or does it go by tiers? Leave one out.')
    const reached = complement(div(down, month.seconds))
    const claim = { month, bill, down, reached, leftOut: counted?.leftOut ?? '' }
    if (per) return creditBySteps(claim, per)
    const zone = month.kind === 'calendar' ? month.zone : undefined
    const outagesText =
      downtime && countedText(downtime, { overlapped: false, clipped: false }, zone ?? (await context.zones.get()))
    return creditByTiers(claim, list, name, outagesText)
  },
})

function checkOneGiven(downtime: object | undefined, availability: object | undefined): void {
  if (downtime && availability)
    throw refusal('too-many', 'The downtime and the availability say the same thing. Leave one out.', 'downtime')
  if (!downtime && !availability)
    throw askFor('downtime', 'How long was it down that month?', ['50m', '4h', '8h', '2d'])
}

/** The downtime in the billing period, and a sentence on what was left out. Refuses outages that are all outside it. */
function countDowntime(outages: readonly ParsedOutage[], month: Window, now: Temporal.Instant) {
  const { down } = totalDowntime(outages, billingWindow(month, outages), now)
  const outside = sub(sum(outages.map(({ seconds, impact }) => mul(seconds, impact))), down)
  if (outside.n <= 0n) return { down, leftOut: '' }
  if (down.n !== 0n) return { down, leftOut: ` I left out ${spanText(outside)} outside that period or overlapping.` }
  const { name, zone } = month.kind === 'calendar' ? month : { name: 'that time', zone: 'UTC' }
  const likely = outages.slice(0, 1).map((outage) => monthOf(outage, zone))
  throw refusal('out-of-range', `None of that downtime is in ${name}. Which month is billed?`, 'month', likely)
}

/** The billing period that a credit is claimed for. */
interface Claim {
  readonly month: Window
  readonly bill: Ratio | undefined
  readonly down: Ratio
  /** The availability. */
  readonly reached: Ratio
  /** A sentence on downtime that wasn't counted, or nothing. */
  readonly leftOut: string
}

/** "The credit is 10% of the bill (400 of 4,000)", or "No credit". */
function headline({ bill }: Claim, credit: Ratio): Span {
  if (credit.n === 0n) return bold('No credit')
  const inMoney = bill ? ` (${countText(mul(bill, credit))} of ${countText(bill)})` : ''
  return bold(`The credit is ${shareText(credit)} of the bill${inMoney}`)
}

const figures = ({ month, bill, down, reached }: Claim, credit: Ratio) => ({
  availability: reached,
  windowSeconds: month.seconds,
  downSeconds: down,
  creditRatio: credit,
  credit: bill && mul(bill, credit),
})

/** The reply for a credit that grows with the downtime: "5% per 30m". */
function creditBySteps(claim: Claim, steps: CreditSteps) {
  const { month, down, leftOut } = claim
  const { full, begun } = steppedCredit({ ...steps, down })
  const perStep = shareText(steps.credit)
  const step = spanText(steps.step)
  const cap = shareText(steps.cap ?? ONE)
  return {
    blocks: [
      text(
        headline(claim, full),
        ` for ${spanText(down)} down, at ${perStep} for each full ${step}${steps.cap ? `, up to ${cap}` : ''}.`,
        compare(begun, full) > 0 && ` It's ${shareText(begun)} if your contract counts a started ${step} too.`,
        leftOut,
      ),
    ],
    formula: [`min(⌊${durationText(down)} / ${step}⌋ × ${perStep}, ${cap}) = ${shareText(full)}`],
    assumes: [
      'credits start with the first minute, so if some downtime is free, give me only the rest',
      'you never get more than the whole bill back',
      `the billing period is ${windowName(month)}`,
      CLAIMED,
    ],
    sources: ['aws-sla'] as const,
    answer: { ...figures(claim, full), tiers: [] },
  }
}

/**
 * The reply for a credit by tiers.
 *
 * @param example the name of the tiers, if they're one of our examples
 * @param outagesText how the outages were counted. Undefined if the availability was given instead.
 */
function creditByTiers(
  claim: Claim,
  tiers: readonly Tier[],
  example: string | undefined,
  outagesText: string | undefined,
) {
  const { month, down, reached, leftOut } = claim
  const credit = creditOf({ tiers, availability: reached })
  const limits = tiers.map((tier) => ({ ...tier, downSeconds: mul(complement(tier.below), month.seconds) }))
  const missed = limits.findLast(({ below }) => compare(reached, below) < 0)
  // The reply names the lowest tier that was missed, or the highest tier if none was.
  const deciding = missed ?? limits[0]
  const edge = limits.find(({ below }) => equal(below, reached))
  const reachedText = deciding ? achievedText(reached, deciding.below) : shareText(reached)
  const subject =
    outagesText === undefined
      ? reachedText
      : `${spanText(down)} down in ${windowName(month)} is ${reachedText}, which`
  const tierName = deciding ? `the ${targetText(deciding.below)} tier` : 'any tier'
  const length = spanText(month.seconds)
  const period = month.kind === 'calendar' ? `${month.name} (${length})` : length
  return {
    blocks: [
      text(
        headline(claim, credit),
        `: ${subject} ${missed ? 'is' : "isn't"} below ${tierName}.`,
        example && '\nI used example tiers, so check your contract.',
        outagesText,
        leftOut,
        edge && missed && ` Exactly ${targetText(edge.below)} doesn't trigger the next tier.`,
      ),
      table({
        caption: 'Tiers of the agreement',
        head: ['Below', 'Down for more than', 'Credit', 'Reached'],
        rows: limits.map((tier) => [
          targetText(tier.below),
          durationText(tier.downSeconds),
          shareText(tier.credit),
          compare(reached, tier.below) < 0 ? 'yes' : 'no',
        ]),
      }),
    ],
    formula: [`availability = 1 − ${durationText(down)} / ${length} = ${reachedText}`],
    assumes: [
      compare(month.seconds, LONGEST_MONTH) > 0
        ? `the billing period is ${period}, so use the tiers for a quarter`
        : `the billing month is ${period}`,
      example && `the tiers are my “${example}” example`,
      'only the lowest tier you fall below pays',
      CLAIMED,
    ],
    sources: ['aws-sla'] as const,
    answer: { ...figures(claim, credit), tiers: limits },
  }
}
