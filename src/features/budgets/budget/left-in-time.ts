// What's left of an error budget after outages, and when the time comes back.

import { budgetCall, type Call, homeCall, type Raw, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Block, type Button, bold, type Maybe, plain, type Span, spans, text } from '../../../core/reply.ts'
import {
  aboutBalance,
  aboutText,
  achievedText,
  durationText,
  limitText,
  plural,
  shareText,
  spanText,
} from '../../../lib/format/numbers.ts'
import {
  compare,
  complement,
  div,
  equal,
  floor,
  fromNumber,
  most,
  mul,
  ONE,
  type Ratio,
  sub,
  ZERO,
} from '../../../lib/math/rational.ts'
import type { ParsedOutage } from '../../../values/outages.ts'
import { scan } from '../../../values/scan/scan.ts'
import { endingAt, type Window } from '../../../values/window.ts'
import { budgetOf, type TimeBudget, timeBudget, type WeightedDowntime } from '../math/error-budget.ts'
import { comesBack, type Piece } from '../math/outages.ts'
import { refusal } from '../replies/calculation.ts'
import {
  allOutside,
  countedText,
  countPlanned,
  endOf,
  hasClockTime,
  isPartial,
  type OutageTotal,
  plannedText,
  shorterWindowWarning,
  totalDowntime,
  withoutPlanned,
  zoneNotes,
} from '../replies/outage-total.ts'
import { balanceLead, windowButtons, windowClause, windowName } from '../replies/window.ts'
import { budgetChart } from './chart.ts'
import { type BudgetExtras, failedRequestsText } from './left-in-requests.ts'
import {
  answerInTime,
  type BudgetRequest,
  type Left,
  noBudget,
  percentInBrackets,
  policyAdvice,
  sameBudget,
  sloOf,
} from './options.ts'
import type { Prior } from './spent.ts'

/** The outages that were given, and what they come to in the window. */
interface Tally {
  readonly list: readonly ParsedOutage[]
  /** What was used of the budget before them. */
  readonly used: Prior | undefined
  readonly zone: string | undefined
  readonly total: OutageTotal
  /** Why none of them counts, if all are outside the window. */
  readonly outside: string | undefined
  readonly balance: TimeBudget
}

/** Answers what's left of a budget after outages, as for "/budget 99.9 30d 47m". `used` is what was spent earlier. */
export async function leftInTime(
  request: BudgetRequest,
  list: readonly ParsedOutage[],
  used: Prior | undefined,
  extras: BudgetExtras,
): Promise<Left> {
  const { target, window, context, raw } = request
  const { now } = context.asker
  const zone = context.thread.subject?.zone ?? (await context.zones.get())
  const unplanned = withoutPlanned(list, extras.excluded)
  const total = totalDowntime(unplanned, window, now)
  const outside = allOutside(unplanned, window, total, zone)
  const { down, counted, pieces, notes } = total
  if (compare(down, window.seconds) > 0)
    throw refusal(
      'too-long',
      `${aboutText(down)} of downtime doesn't fit in a window of ${spanText(window.seconds)}.`,
    )
  const budget = budgetOf(target.ratio, window.seconds)
  const prior = used ? priorShare(used, budget) : ZERO
  const balance = timeBudget({ target: target.ratio, window: window.seconds, outages: counted, prior })
  const earlier = used ? ` + ${shareText(prior)} of the budget` : ''
  return {
    blocks: [
      ...balanceBlocks(request, { list, used, zone, total, outside, balance }, extras),
      !isUntouched(balance) && budgetFacts(balance, window),
      budget.n > 0n && list.length > 0 && budgetChart({ window, counted, pieces, whole: budget, before: prior, now }),
    ],
    formula: [
      `budget = (1 − ${target.text}) × ${spanText(window.seconds)} = ${durationText(budget)}`,
      `used = duration × impact = ${counted.map(formulaOf).join(' + ') || '0s'}${earlier} = ${durationText(balance.spent)}`,
    ],
    assumes: [
      windowClause(window, raw),
      ...(list.length > 0 ? notes : ['there were no outages']),
      ...zoneNotes(list, zone),
    ],
    sources: ['workbook-slo', list.some(isPartial) && 'calculus', 'workbook-policy'],
    answer: answerInTime(request, balance),
    ...followUps(request, list, zone),
  }
}

const isUntouched = ({ spent, budget }: TimeBudget): boolean => spent.n === 0n && budget.n > 0n

/** Words the balance: the full budget if none is spent, or else what's left. An answer to `each=` or `show=recovery` comes first. */
function balanceBlocks(request: BudgetRequest, tally: Tally, extras: BudgetExtras): Block[] {
  const { target, window } = request
  const { list, used, total, outside, balance } = tally
  const { budget, spent, spentRatio, availability, met } = balance
  const rounded = aboutBalance(spent, budget)
  const slo = sloOf(request)
  const remarks = remarksText(request, tally, extras)
  const wanted = wantedFirst(window, tally, extras)
  if (isUntouched(balance)) {
    const full = `Your error budget is ${limitText(budget)}`
    if (wanted) return [text(...wanted, `\n${full}`, ` (${slo}).`, remarks)]
    return [text(bold(full), ` (${slo}).`, !outside && " I haven't counted any downtime.", remarks)]
  }
  if (wanted) {
    const standing = met ? `You have ${rounded.gap} left` : `You're over budget by ${rounded.gap}`
    return [text(...wanted, `\n${standing}`, ` (${slo}).`, remarks)]
  }
  const spentText = `${rounded.spent} ${used || list.some(isPartial) ? 'used' : 'down'}`
  const worst = total.counted.map(({ seconds, impact }) => mul(seconds, impact)).reduce(most, ZERO)
  return [
    text(...balanceLead({ ...rounded, spent: spentText }, slo, spentRatio, met, remarks)),
    text(
      `Your availability is ${achievedText(availability, target.ratio)}.`,
      ...(window.kind === 'rolling' && list.length > 0 ? [' ', ...recoveryText(window, total.pieces)] : []),
      `\n${policyAdvice(budget, met, worst)}`,
    ),
  ]
}

/** How many outages of some length still fit, or when the time comes back, if either was asked. */
function wantedFirst(window: Window, tally: Tally, { each, show }: BudgetExtras): Maybe<(Span | string)[]> {
  const { total, balance } = tally
  if (each) return [bold(affordableOutagesText(balance.remaining, each, isUntouched(balance))), '.']
  return show && !isUntouched(balance) && recoveryText(window, total.pieces)
}

/** The sentences after the balance, each with a space before it: what was counted, planned work, and failed requests. */
function remarksText(request: BudgetRequest, tally: Tally, { excluded, traffic }: BudgetExtras): string {
  const { target, window, raw } = request
  const { list, used, zone, total, outside } = tally
  const { budget, spent, met } = tally.balance
  const earlier = used ? [priorText(used, budget)] : []
  return [
    outside
      ? ` I counted no downtime, because ${outside}`
      : countedText(list, total, zone, earlier) || readingText(raw.outages),
    plannedText(excluded),
    met ? shorterWindowWarning(target.ratio, window.seconds, spent, excluded) : '',
    traffic && spent.n > 0n ? failedRequestsText(traffic, window, spent) : '',
  ].join('')
}

const budgetFacts = (
  { budget, spent, spentRatio, remaining, remainingRatio }: TimeBudget,
  window: Window,
): Block => ({
  kind: 'facts',
  facts: [
    { label: 'Budget', value: spans(`${durationText(budget)} in ${windowName(window)}`) },
    { label: 'Used', value: spans(`${durationText(spent)}${percentInBrackets(spentRatio)}`) },
    { label: 'Left', value: spans(`${durationText(remaining)}${percentInBrackets(remainingRatio)}`) },
  ],
})

/**
 * Returns the buttons, and the call that repeats this answer. An outage with clock times drops out of a rolling window as time passes, so
 * these calls pin the window to where it ends now.
 */
function followUps(
  request: BudgetRequest,
  list: readonly ParsedOutage[],
  zone: string | undefined,
): Pick<Left, 'buttons' | 'again'> {
  const { window, context, raw } = request
  const { now } = context.asker
  const hasClockTimes = list.some(hasClockTime)
  const end = window.kind === 'rolling' ? endOf(window, now) : now.epochMilliseconds
  const pin = (length: string): string => (hasClockTimes ? endingAt(length, end) : length)
  const isPinned = window.kind === 'rolling' && hasClockTimes
  const options: Raw = isPinned ? { ...raw, window: pin(window.text) } : raw
  const again = budgetCall('left', options)
  const needsZone = zone === undefined && (hasClockTimes || window.kind === 'calendar')
  return {
    buttons: [
      countPlanned(context, again),
      needsZone && context.button('Set time zone', homeCall('zone')),
      otherImpact(context, again, list),
      ...windowButtons(context, again, window, zone ?? 'UTC', pin).toReversed(),
      sameBudget(request, 'Alerts to set', budgetCall('alerts', { window: options.window && window.text })),
    ],
    ...(isPinned && { again }),
  }
}

const formulaOf = ({ seconds, impact }: WeightedDowntime): string =>
  isPartial({ impact }) ? `${durationText(seconds)} × ${shareText(impact)}` : durationText(seconds)

const priorText = (used: Prior, budget: Ratio): string =>
  used.basis === 'share'
    ? `${shareText(used.used)} used earlier`
    : `${aboutText(sub(budget, used.left))} used earlier (you had ${spanText(used.left)} left)`

/** The share of the budget that was used earlier, from "60% used" or "10m left". */
function priorShare(used: Prior, budget: Ratio): Ratio {
  if (used.basis === 'share') return used.used
  if (budget.n === 0n) throw noBudget()
  return complement(div(used.left, budget))
}

/** "You can afford 3 more outages of 5 minutes", from the seconds of budget that remain and the seconds of each outage. */
function affordableOutagesText(remaining: Ratio, each: Ratio, isFirst: boolean): string {
  const count = floor(div(remaining, each))
  return count > 0n
    ? `You can afford ${plural(count, isFirst ? 'outage' : 'more outage')} of ${spanText(each)}`
    : `You can't afford ${isFirst ? 'an' : 'another'} outage of ${spanText(each)}`
}

/** Says how "30x 47m" or "6h 3m" was read, since each counts as one length and the total alone would hide that. */
function readingText(outages = ''): string {
  const [first, second, third] = scan(outages)
  if (first?.kind === 'number' && second?.kind === 'length' && !third)
    return ` I counted ${plural(first.value, 'outage')} of ${spanText(fromNumber(second.value))}.`
  const isOneLengthInTwoWords = first?.kind === 'length' && !second && /^\d+[a-z] \d/.test(outages)
  return isOneLengthInTwoWords ? ` I counted one outage of ${spanText(fromNumber(first.value))}.` : ''
}

/** Says when budget comes back: when a calendar window resets, or when each of the first three outages leaves a rolling one. */
function recoveryText(window: Window, pieces: readonly Piece[]): Span[] {
  if (window.kind === 'calendar') return [plain('The budget resets on '), { kind: 'time', at: window.to }, plain('.')]
  const back = comesBack(pieces, window.seconds).slice(0, 3)
  if (back.length === 0) return [plain(`You get the time back ${spanText(window.seconds)} after each outage.`)]
  return [
    ...back.flatMap(({ to, weighted }, at): Span[] => [
      plain(`${at > 0 ? ', and' : 'You get'} ${aboutText(weighted)} back by `),
      { kind: 'time', at: Number(to) },
    ]),
    plain('.'),
  ]
}

const LEADING_IMPACT = /^\S*(?:%|\/\d+)\s+|^(?:\S+ )?(?:half|third|quarter|\d+ of \d+)\s+/i

/** A button for the same call with half of the users affected, or with all of them, if it has a single outage. */
function otherImpact(context: Context, call: Call, [only, ...others]: readonly ParsedOutage[]): Button | undefined {
  if (!only || others.length > 0) return undefined
  const typed = call.raw.outages ?? ''
  if (equal(only.impact, ONE))
    return context.button('Only half affected?', withArguments(call, { outages: `50% ${typed}` }))
  return context.button('Everyone affected?', withArguments(call, { outages: typed.replace(LEADING_IMPACT, '') }))
}
