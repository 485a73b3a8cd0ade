// Works out when a budget runs out or comes back, if nothing else happens. It's all pure.

import { mul, type Ratio, ratio, sign, sub } from '../../lib/math/rational.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { clockText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { isRunning } from '../record/size.ts'
import { accountOf, type Budget, leftAfter } from './budget.ts'
import { leavesAt } from './budget-json.ts'
import { amountText, isSettled } from './budget-text.ts'
import { asMeasured, spentBy } from './ledger.ts'
import type { Measured } from './measured/measure.ts'
import { measuredRecoveryText, rightNowText } from './measured/outlook.ts'
import { countedSeconds, targetAsRatio } from './objective.ts'

const counted = ({ incidents }: Budget): Incident[] => incidents.filter(({ counts }) => counts === 'yes')

const hasRunning = (budget: Budget): boolean => counted(budget).some((each) => isRunning(each, budget.now))

/** A rolling window moves along, and whatever is running goes on. */
export function balanceAt(budget: Budget, at: Ms): { readonly spent: Ratio; readonly left: Ratio } {
  const { period: today, traffic, target } = budget
  const period = today.kind === 'rolling' ? { ...today, from: today.from + at - today.to, to: at } : today
  const accounts = counted(budget).map((each) => accountOf({ ...each, isLogged: isRunning(each, budget.now) }, at))
  const spent = spentBy(accounts, { period, traffic })
  return { spent, left: sub(budgetOf(targetAsRatio(target), countedSeconds(period)), spent) }
}

const STEPS = 30

/** The first second at which something holds. It goes by steps first, since a balance may rise and fall. */
function firstTime(from: Ms, to: Ms, holds: (at: Ms) => boolean): Ms | undefined {
  const steps = Array.from({ length: STEPS }, (_, at) => from + Math.ceil(((to - from) * (at + 1)) / STEPS))
  const found = steps.findIndex(holds)
  if (found < 0) return undefined
  let [low, high] = [steps[found - 1] ?? from, steps[found] as Ms]
  while (high - low > 1000) {
    const middle = Math.floor((low + high) / 2)
    if (holds(middle)) high = middle
    else low = middle
  }
  return high
}

export const isCurrent = ({ period, now }: Budget): boolean => period.from <= now && now <= period.to

/** When the window holds nothing of today any more. */
const horizonOf = ({ period, now }: Budget): Ms =>
  period.kind === 'rolling' ? now + period.to - period.from : period.to

export function runsOutText(budget: Budget, { zone }: Clock): string {
  const { now, spent, traffic } = budget
  // A count says nothing of how fast events are failing now.
  const goesByCount =
    traffic !== undefined && counted(budget).some((each) => isRunning(each, now) && each.failed !== null)
  if (goesByCount || sign(leftAfter(budget, spent.seen)) <= 0) return ''
  const at = firstTime(now, horizonOf(budget), (then) => sign(balanceAt(budget, then).left) <= 0)
  if (at === undefined) return ''
  const day = dateText(at, zone) === dateText(now, zone) ? '' : ` on ${dateText(at, zone)}`
  return `If the outage goes on, the budget runs out at about ${clockText(at, zone)}${day}.`
}

function comesBackText(budget: Budget, { zone }: Clock): string {
  const { now, period, spent } = budget
  if (sign(leftAfter(budget, spent.seen)) < 0) {
    const at = firstTime(now, horizonOf(budget), (then) => sign(balanceAt(budget, then).left) >= 0)
    return at === undefined ? '' : `You're back within the SLO on ${dateText(at, zone)}, if nothing else happens.`
  }
  const times = counted(budget).flatMap((each) => leavesAt(each, period, now) ?? [])
  // An incident without a time of day still counts at the moment that stands for its day.
  const gainAt = (at: Ms): Ratio => sub(spent.seen, balanceAt(budget, at + 1).spent)
  const at = times.sort((a, b) => a - b).find((each) => each >= now && sign(gainAt(each)) > 0)
  return at === undefined ? '' : `You get ${amountText(budget, gainAt(at))} back on ${dateText(at, zone)}.`
}

function measuredOutlookText(budget: Budget, measured: Measured, clock: Clock): string {
  const isOver = isSettled(budget) && sign(leftAfter(budget, budget.spent.seen)) < 0
  const hasRecovery = isOver && !hasRunning(budget)
  return rightNowText(budget, clock) || (hasRecovery ? measuredRecoveryText(budget, measured, clock) : '')
}

/** What happens next to a budget. Empty if its period is over, nothing is spent, or an outage lacks a figure. */
export function outlookText(budget: Budget, clock: Clock): string {
  if (!isCurrent(budget) || budget.problem) return ''
  if (budget.measured) return measuredOutlookText(budget, budget.measured, clock)
  if (!isSettled(budget)) return ''
  if (hasRunning(budget)) return runsOutText(budget, clock)
  if (sign(budget.spent.seen) === 0) return ''
  if (budget.period.kind === 'rolling') return comesBackText(budget, clock)
  return `You get a new budget on ${dateText(budget.period.to, budget.slo.zone)}.`
}

/** Like `outlookText`, for somebody who has asked for it. So it says why there's no day, and when all is back. */
export function recoveryText(budget: Budget, clock: Clock): string {
  const { now, period } = budget
  if (!isCurrent(budget)) return "That period isn't running, so no budget comes back in it."
  if (counted(budget).some((each) => isRunning(asMeasured(each, budget), now)))
    return `I can't tell until the outage is over. ${outlookText(budget, clock)}`.trim()
  if (!isSettled(budget)) return "I can't tell without knowing the outages' sizes."
  if (sign(budget.spent.seen) === 0) return 'You have the whole budget already.'
  if (budget.measured) return measuredRecoveryText(budget, budget.measured, clock)
  const next = outlookText(budget, clock)
  if (period.kind === 'calendar') return next
  const at = firstTime(now, horizonOf(budget) + 1, (then) => sign(balanceAt(budget, then).spent) === 0)
  return at === undefined ? next : `${next} You have the whole budget back on ${dateText(at, clock.zone)}.`
}

/** Like `outlookText`. Being back within the SLO isn't enough for a deploy if a policy has a minimum, so it says when that's left. */
export function outlookUnder(minimum: number | null, budget: Budget, clock: Clock): string {
  const outlook = outlookText(budget, clock)
  if (!minimum || !outlook || budget.period.kind !== 'rolling') return outlook
  const isOver = sign(leftAfter(budget, budget.spent.seen)) < 0
  const back = minimumBackText(budget, minimum, clock)
  if (back) return `${outlook} ${back}`
  return isOver ? `${outlook} A deploy needs ${minimum}% of the budget left.` : outlook
}

/** When a policy's minimum is left again. Empty if it is today, or if no day can be told. */
export function minimumBackText(budget: Budget, minimum: number, { zone }: Clock): string {
  const { now, period, allowed, measured } = budget
  const isKnown = isCurrent(budget) && isSettled(budget) && !measured && !hasRunning(budget)
  const hasMinimum = (at: Ms): boolean => sign(sub(balanceAt(budget, at).left, mul(allowed, ratio(minimum, 100)))) >= 0
  if (!isKnown || period.kind !== 'rolling' || hasMinimum(now)) return ''
  const at = firstTime(now, horizonOf(budget) + 1, hasMinimum)
  return at === undefined ? '' : `You have the ${minimum}% that a deploy needs again on ${dateText(at, zone)}.`
}
