// Facts as the options of the commands read them: "1 of 3 47m", "60% used", "52 per day".

import { type Arguments, budgetCall, type Call } from '../../core/call.ts'
import type { FactName, Facts, QuestionType } from '../../core/question.ts'
import type { Outage } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { lengthAsTyped } from '../../values/time.ts'

/** One way of asking: the questions and facts that it needs, and the call that answers it. */
export interface CallTemplate {
  /** Questions that it answers, the more usual way first. */
  readonly for: readonly QuestionType[]
  readonly needs: readonly FactName[]
  readonly takes?: readonly FactName[]
  /** What it can't use and yet may be given: it is named under the answer. */
  readonly spares?: readonly FactName[]
  /** Undefined where these facts don't go together after all. */
  call(facts: Required<Facts>): Call | undefined
}

/** A target or the availability of a part, as people type it. */
export const targetOptionText = (value: number | undefined): string =>
  value === undefined ? '' : String(exact(value))
/** Empty for what is missing: its option is left out, and asked for. */
export const percent = (value: number | undefined): string => (value === undefined ? '' : `${exact(value)}%`)
export const count = (value: number): string => String(Math.round(value))
/** The downtime that outages come to: 60 seconds at 50% count as 30. */
export const weightedSeconds = (outages: readonly Outage[]): number =>
  outages.reduce((sum, { seconds, percent: share = 100 }) => sum + (seconds * share) / 100, 0)

/** What was spent before, as the option reads it. */
export function spentBeforeText({ used, unspent, left }: Facts): string | undefined {
  if (unspent !== undefined) return `${percent(unspent)} left`
  if (used !== undefined) return `${percent(used)} used`
  return left === undefined ? undefined : `${lengthAsTyped(left)} left`
}
/** The part of the budget that `bad` percent of failures use: 0.05 at a target of 99.9 gives "50% used". */
export const spentText = (bad: number, target: number): string =>
  `${Number(((100 * bad) / (100 - target)).toPrecision(10))}% used`
export const length = (seconds: number | undefined): string | undefined =>
  seconds === undefined ? undefined : lengthAsTyped(seconds)
/** How long the only outage was, if it hit everybody. */
export const onlyOutageLengthText = (outages: readonly Outage[]): string | undefined =>
  outages.length === 1 && outages[0]?.percent === undefined ? length(outages[0]?.seconds) : undefined
/** The call for what's left of the budget. Undefined if a share of it is to be spent at a target of 100%, which has no budget. */
export function remainingBudgetCall(facts: Partial<Facts>, options: Arguments<'budget', 'left'>): Call | undefined {
  if (facts.target === 100 && options.used?.includes('Infinity')) return undefined
  return budgetCall('left', { target: targetOptionText(facts.target), window: facts.window, ...options })
}

const PERIODS = Object.entries({ second: 1, minute: 60, hour: 3600, day: 86_400, week: 604_800, month: 2_592_000 })
/** A rate a second as text, by the shortest unit in which it's a whole number, such as "52 per day". */
export function trafficOptionText({ rate = 0 }: Facts): string {
  const whole = PERIODS.find(([, size]) => Math.abs(rate * size - Math.round(rate * size)) < 1e-6)
  const [unit, seconds] = whole ?? ['day', 86_400]
  return `${exact(rate * seconds)} per ${unit}`
}
