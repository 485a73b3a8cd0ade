// Words a budget's figures other than what's left: the uptime, the burn rate, the pace, and when it runs out or comes back. It's all pure.

import { aboutShare, achievedText, numberText } from '../../lib/format/numbers.ts'
import { capitalized } from '../../lib/format/text.ts'
import { add, compare, div, most, mul, ONE, type Ratio, ratio, sign, sub, ZERO } from '../../lib/math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText, pastDayText } from '../../values/day.ts'
import { countedBetween } from '../../values/hours/counted.ts'
import { soFarText } from '../../values/periods/read.ts'
import { DAY_MS } from '../../values/time.ts'
import { clockText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { budgetOf } from '../budgets/math/error-budget.ts'
import { isRunning, startOf } from '../record/size.ts'
import { accountOf, type Budget, countedIn, isMet, isUntracked, leftAfter, uptimeOf } from './budget.ts'
import { leavesAt } from './budget-json.ts'
import { amountText, isSettled, lacksFigure, objectiveText } from './budget-text.ts'
import { asMeasured, spentBy } from './ledger.ts'
import type { Measured } from './measured/measure.ts'
import { measuredRecoveryText, rightNowText } from './measured/outlook.ts'
import { countedSeconds, savedAt, targetAsRatio } from './objective.ts'

export const FIGURES = ['uptime', 'used', 'left', 'burn', 'pace', 'track', 'target'] as const
export type Figure = (typeof FIGURES)[number]

/** Words a figure that follows from what was spent. If the budget leaves out an outage it's only a bound, as in "at most 99.95%". */
function boundText(budget: Budget, bound: 'at least' | 'at most', figureOf: (spent: Ratio) => string): string {
  const figure = figureOf(budget.spent.seen)
  return isSettled(budget) ? figure : `${bound} ${figure}`
}

export const uptimeText = (budget: Budget): string =>
  boundText(budget, 'at most', (spent) => achievedText(uptimeOf(budget, spent), targetAsRatio(budget.target)))

export const uptimeSentence = (budget: Budget): string =>
  `Uptime ${budget.period.to < budget.now ? 'was' : 'is'} ${uptimeText(budget)}`

const usedText = (budget: Budget): string =>
  boundText(budget, 'at least', (spent) => aboutShare(div(spent, budget.allowed)))

const leftShareText = (budget: Budget): string =>
  boundText(budget, 'at most', (spent) => aboutShare(most(ZERO, div(leftAfter(budget, spent), budget.allowed))))

/** When the record begins, if that's inside the period. */
function recordStart({ slo, period, incidents }: Budget): Ms | undefined {
  if (slo.indicator) return undefined
  const start = Math.min(savedAt(slo), ...incidents.slice(0, 1).map(startOf))
  return start > period.from ? start : undefined
}

/** Warns that the record begins inside the period, so that outages may be missing. Empty if it covers all of it. */
export function youngRecordText(budget: Budget, clock: Clock): string {
  const start = recordStart(budget)
  return start === undefined
    ? ''
    : `My record begins on ${pastDayText(start, clock)}, so earlier outages may be missing.`
}

export const hasBegun = ({ period, now }: Budget): boolean => period.from <= now

/** The counted seconds of the period that the record covers. Undefined if that's under a day, which gives no pace. */
function recordedSeconds(budget: Budget): Ratio | undefined {
  const { period, now } = budget
  // A measured budget is a pace already.
  if (budget.measured) return budget.whole
  const from = recordStart(budget) ?? period.from
  const to = Math.min(now, period.to)
  const counted = to - from < DAY_MS ? 0 : countedBetween(from, to, period.schedule)
  return counted > 0 ? ratio(counted, 1000) : undefined
}

function burnText(budget: Budget): string {
  const recorded = recordedSeconds(budget)
  if (!recorded) return 'I need a day on record for a burn rate'
  const allowed = mul(recorded, sub(ONE, targetAsRatio(budget.target)))
  return `The average burn rate is ${boundText(budget, 'at least', (spent) => numberText(div(spent, allowed), 2))}`
}

/** Projects the spending so far over the whole period: "At this pace you'll meet 99.9%, with 60% of the budget". */
function paceText(budget: Budget): string {
  const { period, now, whole, allowed, spent, target } = budget
  if (!isCurrent(budget)) return `That period ${hasBegun(budget) ? 'is over' : "hasn't begun"}`
  if (isMet(budget) === false) return `You're off track for ${target}%`
  const recorded = recordedSeconds(budget)
  if (!recorded) return 'I need a day on record for a pace'
  const ahead = ratio(countedBetween(now, period.to, period.schedule), 1000)
  const span = period.kind === 'rolling' || budget.measured ? whole : add(recorded, ahead)
  const shareAtEnd = (soFar: Ratio): Ratio => div(mul(div(soFar, recorded), span), allowed)
  const used = `${boundText(budget, 'at least', (soFar) => aboutShare(shareAtEnd(soFar)))} of the budget`
  if (compare(shareAtEnd(spent.seen), ONE) > 0) return `At this pace you'll miss ${target}%, with ${used}`
  if (spent.withUnconfirmed && compare(shareAtEnd(spent.withUnconfirmed), ONE) <= 0)
    return `At this pace you'll meet ${target}%, with ${used}`
  return `At this pace you'll use ${used}, so I can't tell whether you'll meet ${target}%`
}

/** A sentence without its full stop, such as "31% of the budget is used". */
export function figureText(budget: Budget, figure: Figure): string {
  if (figure === 'target') return `The target is ${objectiveText(budget)}`
  if (!hasBegun(budget)) return "That period hasn't begun"
  if (budget.problem) return budget.slo.indicator ? 'I have no figures from Prometheus' : 'It has no budget then'
  if (lacksFigure(budget)) return "I can't tell yet"
  if (figure === 'uptime') return `${uptimeSentence(budget)} ${soFarText(budget.period, budget.now)}`
  if (sign(budget.allowed) === 0) return 'This SLO has no budget'
  if (figure === 'used') return `${capitalized(usedText(budget))} of the budget is used`
  if (figure === 'left') return `${capitalized(leftShareText(budget))} of the budget is left`
  return figure === 'burn' ? burnText(budget) : paceText(budget)
}

export const untrackedText = ({ period, slo }: Budget, clock: Clock): string =>
  `I have no record ${period.text}, because you only saved ${slo.name} on ${pastDayText(savedAt(slo), clock)}.`

/** Whether the first period is better, whatever its unconfirmed outages cost. */
const beats = (a: Budget, b: Budget): boolean =>
  a.spent.withUnconfirmed !== undefined &&
  compare(uptimeOf(a, a.spent.withUnconfirmed), uptimeOf(b, b.spent.seen)) > 0

/** Sets a period's uptime beside another's. */
export function comparedText(budget: Budget, other: Budget, clock: Clock): string {
  if (isUntracked(other)) return untrackedText(other, clock)
  if (other.problem) return `I can't compare. ${other.problem}`
  if (!hasBegun(other) || !hasBegun(budget)) return "I can't compare with a period that hasn't begun."
  const then = `${uptimeText(other)} ${soFarText(other.period, other.now)}`
  const caveat = recordStart(budget) === undefined ? youngRecordText(other, clock) : ''
  const sentence = (lead: string): string => `${lead} ${then}. ${caveat}`.trim()
  if (beats(budget, other)) return sentence("That's better than")
  if (beats(other, budget)) return sentence("That's worse than")
  return sentence(isSettled(budget) && isSettled(other) ? "That's the same as" : "I can't tell whether that beats")
}

const hasRunning = (budget: Budget): boolean => countedIn(budget).some((each) => isRunning(each, budget.now))

/** What will be spent and left at a later time. A rolling window moves along, and whatever is running goes on. */
export function balanceAt(budget: Budget, at: Ms): { readonly spent: Ratio; readonly left: Ratio } {
  const { period: today, traffic, target } = budget
  const period = today.kind === 'rolling' ? { ...today, from: today.from + at - today.to, to: at } : today
  const accounts = countedIn(budget).map((each) => accountOf({ ...each, isLogged: isRunning(each, budget.now) }, at))
  const spent = spentBy(accounts, { period, traffic })
  return { spent, left: sub(budgetOf(targetAsRatio(target), countedSeconds(period)), spent) }
}

const STEPS = 30

/** Finds when a condition first holds, to the second. It tries 30 even steps and then bisects, since a balance may rise and fall. */
function firstTime(from: Ms, to: Ms, holds: (at: Ms) => boolean): Ms | undefined {
  const steps = Array.from({ length: STEPS }, (_, at) => from + Math.ceil(((to - from) * (at + 1)) / STEPS))
  const found = steps.findIndex(holds)
  if (found < 0) return undefined
  let low = steps[found - 1] ?? from
  let high = steps[found] as Ms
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

/** Says when a running outage will have used up the budget. Empty if it's gone already, or that can't be told. */
export function runsOutText(budget: Budget, { zone }: Clock): string {
  const { now, spent, traffic } = budget
  // A count says nothing of how fast events are failing now.
  const goesByCount =
    traffic !== undefined && countedIn(budget).some((each) => isRunning(each, now) && each.failed !== null)
  if (goesByCount || sign(leftAfter(budget, spent.seen)) <= 0) return ''
  const at = firstTime(now, horizonOf(budget), (then) => sign(balanceAt(budget, then).left) <= 0)
  if (at === undefined) return ''
  const day = dateText(at, zone) === dateText(now, zone) ? '' : ` on ${dateText(at, zone)}`
  return `If the outage goes on, the budget runs out at about ${clockText(at, zone)}${day}.`
}

/** Says when an overspent rolling budget is within the SLO again, or else when the next incident leaves its window. */
function comesBackText(budget: Budget, { zone }: Clock): string {
  const { now, period, spent } = budget
  if (sign(leftAfter(budget, spent.seen)) < 0) {
    const at = firstTime(now, horizonOf(budget), (then) => sign(balanceAt(budget, then).left) >= 0)
    return at === undefined ? '' : `You're back within the SLO on ${dateText(at, zone)}, if nothing else happens.`
  }
  const times = countedIn(budget).flatMap((each) => leavesAt(each, period, now) ?? [])
  // An incident without a time of day still counts at the moment that stands for its day.
  const gainAt = (at: Ms): Ratio => sub(spent.seen, balanceAt(budget, at + 1).spent)
  const at = times.sort((a, b) => a - b).find((each) => each >= now && sign(gainAt(each)) > 0)
  return at === undefined ? '' : `You get ${amountText(budget, gainAt(at))} back on ${dateText(at, zone)}.`
}

/** Says what's wrong with a measured SLO right now, or else when its overspent budget comes back. Empty if neither applies. */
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

/** Answers "when do we get budget back?": when the next part and when all of it returns, or why no day can be told. */
export function recoveryText(budget: Budget, clock: Clock): string {
  const { now, period } = budget
  if (!isCurrent(budget)) return "That period isn't running, so no budget comes back in it."
  if (countedIn(budget).some((each) => isRunning(asMeasured(each, budget), now)))
    return `I can't tell until the outage is over. ${outlookText(budget, clock)}`.trim()
  if (!isSettled(budget)) return "I can't tell without knowing the outages' sizes."
  if (sign(budget.spent.seen) === 0) return 'You have the whole budget already.'
  if (budget.measured) return measuredRecoveryText(budget, budget.measured, clock)
  const next = outlookText(budget, clock)
  if (period.kind === 'calendar') return next
  const at = firstTime(now, horizonOf(budget) + 1, (then) => sign(balanceAt(budget, then).spent) === 0)
  return at === undefined ? next : `${next} You have the whole budget back on ${dateText(at, clock.zone)}.`
}

/** Says what happens next to a budget, and when a policy's minimum is left again, since being within the SLO isn't enough for a deploy then. */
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
  const needed = mul(allowed, ratio(minimum, 100))
  const hasMinimum = (at: Ms): boolean => compare(balanceAt(budget, at).left, needed) >= 0
  if (!isKnown || period.kind !== 'rolling' || hasMinimum(now)) return ''
  const at = firstTime(now, horizonOf(budget) + 1, hasMinimum)
  return at === undefined ? '' : `You have the ${minimum}% that a deploy needs again on ${dateText(at, zone)}.`
}
