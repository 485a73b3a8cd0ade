// Words the figures of a budget other than what's left: the uptime, the share used, the burn rate and the pace.

import { aboutShare, achievedText, numberText } from '../../lib/format/numbers.ts'
import { capitalized } from '../../lib/format/text.ts'
import { add, compare, div, most, mul, ONE, type Ratio, ratio, sign, sub, ZERO } from '../../lib/math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { pastDayText } from '../../values/day.ts'
import { countedBetween } from '../../values/hours/counted.ts'
import { soFarText } from '../../values/period-before.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { startOf } from '../record/size.ts'
import { type Budget, isMet, isUntracked, leftAfter, uptimeOf } from './budget.ts'
import { isSettled, lacksFigure, objectiveText } from './budget-text.ts'
import { savedAt, targetAsRatio } from './objective.ts'
import { isCurrent } from './outlook.ts'

export const FIGURES = ['uptime', 'used', 'left', 'burn', 'pace', 'track', 'target'] as const
export type Figure = (typeof FIGURES)[number]

/** A figure that follows what was spent. It's only a bound if the budget leaves out an outage. */
function boundText(budget: Budget, goes: 'up' | 'down', figureOf: (spent: Ratio) => string): string {
  const figure = figureOf(budget.spent.seen)
  return isSettled(budget) ? figure : `${goes === 'up' ? 'at least' : 'at most'} ${figure}`
}

export const uptimeText = (budget: Budget): string =>
  boundText(budget, 'down', (spent) => achievedText(uptimeOf(budget, spent), targetAsRatio(budget.target)))

export const uptimeSentence = (budget: Budget): string =>
  `Uptime ${budget.period.to < budget.now ? 'was' : 'is'} ${uptimeText(budget)}`

const usedText = (budget: Budget): string => boundText(budget, 'up', (spent) => aboutShare(div(spent, budget.allowed)))

const leftShareText = (budget: Budget): string =>
  boundText(budget, 'down', (spent) => aboutShare(most(ZERO, div(leftAfter(budget, spent), budget.allowed))))

/** When the record begins, if that's inside the period. */
function recordStart({ slo, period, incidents }: Budget): Ms | undefined {
  if (slo.indicator) return undefined
  const start = Math.min(savedAt(slo), ...incidents.slice(0, 1).map(startOf))
  return start > period.from ? start : undefined
}

/** Empty if the record covers the whole period. */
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
  const [from, to] = [recordStart(budget) ?? period.from, Math.min(now, period.to)]
  const counted = to - from < DAY_MS ? 0 : countedBetween(from, to, period.schedule)
  return counted > 0 ? ratio(counted, 1000) : undefined
}

function burnText(budget: Budget): string {
  const recorded = recordedSeconds(budget)
  if (!recorded) return 'I need a day on record for a burn rate'
  const allowed = mul(recorded, sub(ONE, targetAsRatio(budget.target)))
  return `The average burn rate is ${boundText(budget, 'up', (spent) => numberText(div(spent, allowed), 2))}`
}

function paceText(budget: Budget): string {
  const { period, now, whole, allowed, spent, target } = budget
  if (!isCurrent(budget)) return `That period ${hasBegun(budget) ? 'is over' : "hasn't begun"}`
  if (isMet(budget) === false) return `You're off track for ${target}%`
  const recorded = recordedSeconds(budget)
  if (!recorded) return 'I need a day on record for a pace'
  const ahead = ratio(countedBetween(now, period.to, period.schedule), 1000)
  const span = period.kind === 'rolling' || budget.measured ? whole : add(recorded, ahead)
  const shareAtEnd = (soFar: Ratio): Ratio => div(mul(div(soFar, recorded), span), allowed)
  const used = `${boundText(budget, 'up', (soFar) => aboutShare(shareAtEnd(soFar)))} of the budget`
  if (compare(shareAtEnd(spent.seen), ONE) > 0) return `At this pace you'll miss ${target}%, with ${used}`
  if (spent.feared && compare(shareAtEnd(spent.feared), ONE) <= 0)
    return `At this pace you'll meet ${target}%, with ${used}`
  return `At this pace you'll use ${used}, so I can't tell whether you'll meet ${target}%`
}

/** A sentence without its full stop. */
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
  a.spent.feared !== undefined && compare(uptimeOf(a, a.spent.feared), uptimeOf(b, b.spent.seen)) > 0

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
