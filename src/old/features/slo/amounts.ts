// Words an amount of a budget in its SLO's own unit: time, events, or a share if Prometheus counts requests.
//
// A chat gets round figures. A document gets minutes to one decimal, so that its sums can be checked.

import { z } from 'zod'
import {
  type Amount,
  aboutBalance,
  aboutPart,
  aboutShare,
  aboutText,
  amountsText,
  countText,
  pairText,
  plural,
} from '../../../format/numbers.ts'
import { capitalized } from '../../../format/text.ts'
import {
  abs,
  ceil,
  compare,
  div,
  floor,
  mul,
  type Ratio,
  ratio,
  round,
  sign,
  toFixed,
  toNumber,
} from '../../../math/rational.ts'
import type { Context } from '../../declarations/context.ts'
import type { Spending } from '../../declarations/domain/budget.ts'
import { writerOf } from '../../replies/writer.ts'
import { isUpperBound } from './assumptions.ts'
import { shownBudgetText, shownCase, shownLeftText, shownSpentText } from './estimate-text.ts'
import type { BudgetStatus, SloPeriod, SloStatus } from './ledger.ts'
import { countsRequests } from './measured.ts'
import { roundedLeft } from './range.ts'
import { unplacedOutages } from './unplaced.ts'

export type Precision = 'chat' | 'document'

/** A model's answers show their sums, so the cards and receipts beside them are rounded as those are. */
export const precisionFor = (context: Context): Precision => (writerOf(context) ? 'document' : 'chat')

/** In documents, a budget of fewer seconds than this is given in seconds and not in minutes. */
const SMALL_BUDGET = ratio(180)

const unitFor = (budget: Ratio): [name: string, seconds: number] =>
  compare(budget, SMALL_BUDGET) < 0 ? ['second', 1] : ['minute', 60]

function decimalAmount(seconds: Ratio, budget: Ratio): Amount {
  const [unit, length] = unitFor(budget)
  const count = toFixed(div(abs(seconds), ratio(length)), 1)
  if (count === '0' && sign(seconds) !== 0) return { count: 'less than 0.1', unit: `${unit}s`, isBound: true }
  return { count, unit: `${unit}${count === '1' ? '' : 's'}` }
}

/** Whether a budget in events is partly estimated, because some incident has no count of failed events. */
export const isEstimated = ({ traffic, incidents }: SloPeriod): boolean =>
  traffic !== undefined && incidents.some(({ failed, planned }) => !failed && !planned)

/** Whether what was spent is worded as an upper bound. A figure in events stays an estimate, since the traffic is one too. */
export const isBounded = (status: Spending | SloStatus): boolean =>
  'slo' in status && !status.traffic && isUpperBound(status) && !shownCase(status)

/** What a figure in events assumes while a share is open, with a space before it. A figure in time says "at least" instead. */
export const openShareText = (status: BudgetStatus): string =>
  !('problem' in status) && status.traffic && isUpperBound(status) && !shownCase(status)?.seen
    ? " That's if all requests failed."
    : ''

const isShareOfBudget = (status: SloStatus): boolean =>
  !status.traffic && countsRequests(status) && sign(status.budget) > 0

/**
 * Words an amount of budget without its sign, for a sentence that already names the budget: "12 minutes", "1,200
 * events" or "28%".
 */
export function bareAmountText(status: SloStatus, seconds: Ratio, precision: Precision = 'chat'): string {
  if (status.traffic) return plural(round(mul(abs(seconds), status.traffic)), 'event')
  if (isShareOfBudget(status)) return aboutShare(div(abs(seconds), status.budget))
  return precision === 'document' ? amountsText([decimalAmount(seconds, status.budget)]) : aboutText(seconds)
}

/**
 * Words an amount of budget without its sign: "12 minutes", "1,200 events", or "28% of the budget" if Prometheus counts
 * requests.
 */
export const amountText = (status: SloStatus, seconds: Ratio, precision: Precision = 'chat'): string =>
  `${bareAmountText(status, seconds, precision)}${isShareOfBudget(status) ? ' of the budget' : ''}`

/** How much is left, or by how much the budget is overspent: "12 minutes", "about 1,200 events", "31% of the budget". */
export function gapText(status: Spending | SloStatus, precision: Precision = 'chat'): string {
  const { spent, budget, left, met } = status
  if (!('slo' in status)) return aboutBalance(spent, budget).gap
  if (status.traffic) {
    // Even a fraction of an event too many is over budget.
    const events = plural((met ? floor : ceil)(mul(abs(left), status.traffic)), 'event')
    return isEstimated(status) ? `about ${events}` : events
  }
  if (!countsRequests(status))
    return precision === 'chat' ? aboutBalance(spent, budget).gap : amountText(status, roundedLeft(status), precision)
  return met ? amountText(status, left, precision) : bareAmountText(status, left, precision)
}

/**
 * Words the balance, as in "12 minutes left", "31% of the budget left" or "Over budget by 4 minutes".
 * @param ofWhat follows an amount of time or events that is left, such as " of error budget"
 */
export function leftText(status: Spending | BudgetStatus, precision: Precision = 'chat', ofWhat = ''): string {
  if ('problem' in status) return 'Budget unknown'
  const shown = shownCase(status)
  if (shown) return shownLeftText(shown)
  const gap = gapText(status, precision)
  if (isBounded(status)) return status.met ? `At least ${gap}${ofWhat} left` : `Up to ${gap} over budget`
  if ('slo' in status && unplacedOutages(status)[0])
    return status.met ? `At most ${gap} left` : `Over budget by at least ${gap}`
  if (!status.met) return `Over budget by ${gap}`
  if (!('slo' in status)) return `${gap}${ofWhat} left`
  return `${isEstimated(status) ? capitalized(gap) : gap}${isShareOfBudget(status) ? '' : ofWhat} left`
}

/**
 * Words a part of the budget, as in "60 of 43 minutes". Empty if Prometheus counts requests, because the share is
 * enough then.
 */
export function partText(status: SloStatus, part: Ratio, precision: Precision = 'chat'): string {
  if (countsRequests(status)) return ''
  if (status.traffic) return `${eventCounts(status, part, status.traffic).join(' of ')} events`
  const { budget } = status
  if (precision === 'chat') return aboutPart(part, budget)
  return pairText([decimalAmount(part, budget)], 'of', [decimalAmount(budget, budget)])
}

const eventCounts = ({ budget }: SloStatus, part: Ratio, traffic: Ratio): readonly [part: string, allowed: string] => [
  countText(round(mul(part, traffic))),
  countText(floor(mul(budget, traffic))),
]

/** What was spent and what is allowed, for a sentence that has begun with what's left: "47 spent" and "43". */
export function balanceWords(status: SloStatus): { readonly spent: string; readonly allowed: string } {
  const shown = shownCase(status)
  if (shown) return { spent: `${shownSpentText(shown, 'about')} spent`, allowed: shownBudgetText(shown) }
  if (status.traffic) {
    const [failed, allowed] = eventCounts(status, status.spent, status.traffic)
    return { spent: `${isEstimated(status) ? 'an estimated ' : ''}${failed} failed`, allowed }
  }
  const { spent, allowed } = aboutBalance(status.spent, status.budget)
  return { spent: `${isBounded(status) ? 'at most ' : ''}${spent} spent`, allowed }
}

/**
 * The JSON fields for an SLO that counts events. The fields in seconds then give the same budget as the length of a
 * full outage at the SLO's usual traffic.
 */
export const eventsAnswer = z
  .strictObject({
    basis: z.literal('events'),
    budgetEvents: z.number(),
    badEvents: z.number(),
    remainingEvents: z.number(),
    totalEvents: z.number(),
    /** Set if some incident has no count of failed events, so that its failures were estimated. */
    estimated: z.literal(true),
  })
  .partial()

export function eventFields(status: Spending | BudgetStatus): z.infer<typeof eventsAnswer> {
  if ('problem' in status || !('slo' in status) || !status.traffic) return {}
  const { traffic, period } = status
  const events = (seconds: Ratio): number => toNumber(mul(seconds, traffic))
  return {
    basis: 'events',
    budgetEvents: events(status.budget),
    badEvents: events(status.spent),
    remainingEvents: events(status.left),
    totalEvents: events(ratio(period.to - period.from, 1000)),
    ...(isEstimated(status) && { estimated: true }),
  }
}
