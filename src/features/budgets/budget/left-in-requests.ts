// What's left of a budget that counts requests, or time slices that are each good or bad.

import { budgetCall } from '../../../core/call.ts'
import { bold, compact, text } from '../../../core/reply.ts'
import {
  aboutShare,
  achievedText,
  countText,
  plural,
  shareText,
  spanText,
  targetText,
  thousands,
} from '../../../lib/format/numbers.ts'
import {
  compare,
  div,
  equal,
  floor,
  mul,
  type Ratio,
  ratio,
  round,
  toNumber,
  ZERO,
} from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { duration } from '../../../values/amount.ts'
import type { Outages, ParsedOutage } from '../../../values/outages.ts'
import { requestsIn, type Traffic } from '../../../values/rates.ts'
import type { Window } from '../../../values/window.ts'
import type { FailedRequests } from '../downtime.ts'
import { costOfOneFailure, eventBudget, requestsToShow } from '../math/error-budget.ts'
import { NOT_IN_COUNTS } from '../replies/outage-total.ts'
import { balanceLead, DAY_SECONDS, windowName } from '../replies/window.ts'
import {
  alertsToSet,
  type BudgetRequest,
  commonAnswer,
  type Left,
  policyAdvice,
  sameBudget,
  sloOf,
} from './options.ts'
import type { Prior } from './spent.ts'

const EXAMPLE = '/budget 99.9 28d 2M requests a day'

/** "3 bad 5-minute slices": taken before a window or an outage would be. */
export const slice = {
  ...duration({ name: 'slice', sample: '5m', after: 'slices?|time ?slices?|buckets?', labelledOnly: true }),
  example: '/budget 99 30d slice=5m 3 failed',
  early: true,
} as const

/** What stands beside the outages of a budget. */
export interface BudgetExtras {
  readonly excluded?: readonly ParsedOutage[] | undefined
  readonly traffic?: Traffic | undefined
  readonly slice?: Ratio | undefined
  readonly each?: Ratio | undefined
  readonly show?: 'recovery' | undefined
}

/** The window that traffic implies if none is named: "1M a year" means 365 days. Under a week ("2M a day"), it implies none. */
export const windowOfTraffic = ({ unit }: Traffic): Window | undefined =>
  compare(unit, ratio(7 * DAY_SECONDS)) >= 0
    ? { kind: 'rolling', seconds: unit, text: `${toNumber(unit) / DAY_SECONDS}d` }
    : undefined

interface Counts {
  readonly bad: Ratio
  readonly total: Ratio
  readonly noun: 'request' | 'slice'
  /** Sentences on how the total came about, each with a space before it. */
  readonly remarks: string
}

/**
 * The failed and the total requests or slices, or undefined if the outages are counted in time.
 * Throws a Refusal if the total is unknown, or if two totals disagree.
 */
export function countsOf(
  outages: Outages | FailedRequests | undefined,
  window: Window,
  extras: BudgetExtras,
): Counts | undefined {
  const { traffic, slice, excluded } = extras
  if (traffic && slice)
    throw new Refusal('mixed', 'Do you count requests or slices? Give the traffic or the slice, not both.', EXAMPLE)
  if (outages?.basis === 'time') return undefined
  const planned = excluded ? NOT_IN_COUNTS : ''
  const inWindow = totalInWindow(window, extras)
  if (!inWindow) {
    // Without traffic or slices, only a count such as "8300 of 12M" gives the total. A bare number of failures doesn't.
    if (outages?.basis === 'failed') throw outages.refusal.at('outages', '/budget 99.9 8300 of 12M')
    return outages && { noun: 'request', remarks: planned, bad: outages.bad, total: outages.total }
  }
  const { total, noun, source } = inWindow
  const period = windowName(window)
  const bad = outages?.bad ?? ZERO
  if (outages?.basis === 'events' && !equal(outages.total, ratio(total))) {
    const question = `Which total is it: the ${countText(outages.total)} you gave, or ${countText(total)} (${traffic?.text ?? 'slices'} over ${period})? Leave one out.`
    throw new Refusal('mixed', question, EXAMPLE)
  }
  if (compare(bad, ratio(total)) > 0) {
    const message = `${plural(bad.n / bad.d, noun)} can't have failed: there were only ${countText(total)} in ${period}.`
    throw new Refusal('bad-count', message, EXAMPLE)
  }
  return { noun, remarks: ` I counted ${source}.${planned}`, bad, total: ratio(total) }
}

/** Says how many requests failed in `down` seconds, if traffic is even: " At 2M a day, that's about 65,278 failed requests." */
export const failedRequestsText = (traffic: Traffic, window: Window, down: Ratio): string =>
  ` At ${trafficText(traffic)}, that's about ${plural(round(mul(down, div(requestsIn(traffic, window), window.seconds))), 'failed request')}.`

const trafficText = ({ text }: Traffic): string => text.replace(/^\d+/, (digits) => thousands(digits))

/** How many requests or slices a window has, if the traffic or a slice's length was given. */
function totalInWindow(window: Window, { traffic, slice }: BudgetExtras) {
  if (traffic)
    return { total: floor(requestsIn(traffic, window)), noun: 'request', source: trafficText(traffic) } as const
  if (!slice) return undefined
  if (slice.n <= 0n || compare(slice, window.seconds) > 0)
    throw new Refusal('out-of-range', 'A slice has to be longer than zero and fit in the window.', EXAMPLE)
  return { total: floor(div(window.seconds, slice)), noun: 'slice', source: `slices of ${spanText(slice)}` } as const
}

/** Answers what's left of a budget in requests or slices, as for "/budget 99.9 8300 of 12M". `used` is what was spent earlier. */
export function leftInRequests(request: BudgetRequest, counts: Counts, used: Prior | undefined): Left {
  const { target, raw } = request
  const { noun, remarks } = counts
  const bad = floor(counts.bad)
  const total = floor(counts.total)
  if (used?.basis === 'time') {
    const message = 'This budget counts requests, not minutes. Give me a share instead, such as "60% used".'
    throw new Refusal('mixed', message, '/budget 99.9 8300 of 12M 60% used')
  }
  const balance = eventBudget({ target: target.ratio, total, bad, ...(used && { prior: used.used }) })
  const { budget, allowed, remaining, spentRatio, sli, met } = balance
  const answer: Left['answer'] = {
    ...commonAnswer(request, balance),
    basis: 'events',
    budgetEvents: allowed,
    badEvents: bad,
    remainingEvents: remaining,
    totalEvents: total,
    availability: sli,
    met,
  }
  const percent = targetText(target.ratio)
  if (sli === null || met === null)
    return {
      blocks: [text(bold('There were no requests'), `, so your ${percent} SLO is neither met nor missed.`)],
      formula: ['SLI = good / total = 0 / 0'],
      assumes: ['a window without traffic is neither good nor bad'],
      sources: ['workbook-slo'],
      answer,
    }
  // Counts cover the whole window, so its length only matters if the total came from it.
  const slo = (raw.window ?? raw.traffic ?? raw.slice) ? sloOf(request) : `${percent} SLO`
  const gap = met ? plural(remaining, 'failure') : plural(-remaining, noun)
  const figures = { gap, spent: `${countText(bad)} of ${countText(total)} failed`, allowed: countText(allowed) }
  const earlier = used ? ` That includes ${shareText(used.used)} used earlier.` : ''
  const isUntouched = spentRatio?.n === 0n
  const advice = compact([
    !isUntouched && `Your success rate is ${achievedText(sli, target.ratio)}. ${policyAdvice(budget, met)}`,
    lowTrafficWarning(target.ratio, total, allowed, noun),
  ])
  return {
    blocks: [
      isUntouched
        ? text(bold(`${plural(allowed, noun)} can fail`), ` out of ${countText(total)} (${slo}).`, remarks)
        : text(...balanceLead(figures, slo, spentRatio, met, earlier + remarks)),
      advice.length > 0 && text(advice.join('\n')),
    ],
    formula: [
      `budget = ⌊(1 − ${target.text}) × ${countText(total)}⌋ = ${plural(allowed, noun)}`,
      `SLI = 1 − ${countText(bad)} / ${countText(total)} = ${achievedText(sli, target.ratio)}`,
      spentRatio &&
        `used = ${countText(bad)} / ${countText(budget)}${used ? ` + ${shareText(used.used)}` : ''} = ${shareText(spentRatio)}`,
    ],
    assumes: [
      'the total covers the whole window',
      `every ${noun} counts the same`,
      'allowed failures are rounded down',
    ],
    sources: ['workbook-slo', 'workbook-policy'],
    buttons: [
      sameBudget(request, 'Burn rate', budgetCall('burn', { errors: `${bad} of ${total}` })),
      alertsToSet(request),
    ],
    answer,
  }
}

/** Warns that a budget of fewer than ten failures is too small to judge a service by. */
function lowTrafficWarning(target: Ratio, total: bigint, allowed: bigint, noun: string): string | undefined {
  const cost = costOfOneFailure({ target, n: total })
  if (!cost || allowed >= 10n) return undefined
  const effect = allowed === 0n ? 'breaks the SLO' : `uses ${aboutShare(cost)} of the budget`
  return `With so little traffic, one failure ${effect}. You need about ${countText(requestsToShow(target))} good ${noun}s in a row to be 95% sure of ${targetText(target)}.`
}
