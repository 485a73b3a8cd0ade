// Words a budget or a cost that is only known as a range. It gets one figure: its estimate, or else a bound.

import type { SloStatus, Spending } from '../../declarations/domain/budget.ts'
import {
  compare,
  complement,
  div,
  floor,
  magnitude,
  mul,
  type Ratio,
  ratio,
  sign,
  toFixed,
} from '../../math/rational.ts'
import type { Incident } from '../../store/slos.ts'
import { estimateText, twoDigits, wholeEstimate } from './pending/estimate.ts'
import {
  amountRangeText,
  type BudgetRange,
  rangeOf,
  roughAmountText,
  roughCount,
  spentRange,
  unitOf,
  withOnly,
} from './range.ts'

/** The one case of a range that a reply shows. */
export interface ShownCase {
  readonly status: SloStatus
  /** The words that go before what it has spent. */
  readonly hedge: 'an estimated' | 'at least' | 'at most'
  readonly range: BudgetRange
}

/** The hedge of a figure that falls as more is spent, such as the uptime. */
const OPPOSITE = { 'an estimated': 'an estimated', 'at least': 'at most', 'at most': 'at least' } as const

/** Undefined unless the budget counts a vague outage. */
export function shownCase(status: Spending | SloStatus): ShownCase | undefined {
  const range = rangeOf(status)
  if (!range || !('slo' in status)) return undefined
  const estimate = wholeEstimate(status)
  if (estimate) return { status: estimate, hedge: 'an estimated', range }
  if (range.certain.met) return { status: range.worst, hedge: 'at most', range }
  return { status: range.certain, hedge: 'at least', range }
}

/** The same for what these incidents have spent by themselves. */
export const shownCost = (incidents: readonly Incident[], status: SloStatus): ShownCase | undefined =>
  incidents.some(({ size }) => size?.isVague) ? shownCase(withOnly(incidents, status)) : undefined

export const isEstimate = ({ hedge }: ShownCase): boolean => hedge === 'an estimated'

const countOf = (value: Ratio, shown: ShownCase): string => (isEstimate(shown) ? twoDigits(value) : roughCount(value))

/**
 * Such as "an estimated 63 minutes".
 * @param estimated "about" will do in a sentence that has called it an estimate already
 */
export function shownSpentText(shown: ShownCase, estimated = 'an estimated'): string {
  const { status, hedge } = shown
  if (isEstimate(shown)) return `${estimated} ${estimateText(status.spent, status)}`
  return `${hedge} ${roughAmountText(status.spent, status)}`
}

/** The whole range, for the working and for documents. It has a space before it, and is empty without a range. */
export const suggestedRangeText = (shown: ShownCase | undefined): string =>
  shown ? ` Chat suggests that ${amountRangeText(spentRange(shown.range), shown.status)} were spent.` : ''

/** Such as "63 of 45 minutes". The sentence has to have the hedge. */
export function shownPartText(shown: ShownCase): string {
  const { status } = shown
  return `${countOf(mul(status.spent, unitOf(status).perSecond), shown)} of ${roughAmountText(status.budget, status)}`
}

/** As a share of the budget, such as "an estimated 140%". */
export function shownShareText(shown: ShownCase, spent = shown.status.spent): string {
  const { budget } = shown.status
  return sign(budget) === 0 ? 'all' : `${shown.hedge} ${countOf(mul(div(spent, budget), ratio(100)), shown)}%`
}

/** Such as "An estimated 19 minutes left". It only says "Over budget" if that's certain. */
export function shownLeftText(shown: ShownCase): string {
  const { status, hedge, range } = shown
  const { left, spent, met } = status
  // Two digits would turn 445 of 446 minutes into 450.
  const print = isEstimate(shown) && compare(left, spent) < 0 ? estimateText : roughAmountText
  const gap = print(left, status)
  if (!range.certain.met) return `Over budget by ${hedge} ${gap}`
  if (isEstimate(shown)) return `An estimated ${gap} ${met ? 'left' : 'over budget'}`
  return met ? `At least ${gap} left` : 'Possibly over budget'
}

/** Says that an estimate may be on the wrong side of the budget, with a space before it. Empty if it can't be. */
export function otherSideText(shown: ShownCase | undefined): string {
  if (!shown || !isEstimate(shown) || shown.range.worst.met || !shown.range.certain.met) return ''
  return shown.status.met ? ' It may be over budget, though.' : ' It may still be within budget.'
}

/** Such as "an estimated 99.86%", with two digits of the downtime. It rounds down, so a missed target never looks met. */
export function shownUptimeText({ status, hedge }: ShownCase, uptime: Ratio): string {
  const targetPlaces = status.target.split('.')[1]?.length ?? 0
  const downtimePlaces = -1 - (magnitude(complement(uptime)) ?? 0)
  const places = Math.max(targetPlaces, Math.min(downtimePlaces, targetPlaces + 2))
  const steps = 10n ** BigInt(places)
  return `${OPPOSITE[hedge]} ${toFixed(ratio(floor(mul(uptime, ratio(100n * steps))), steps), places)}%`
}
