// Tells the language model how much budget there will be over the next days, since a release is often planned for a later one.

import { overlapOf, sumOf } from '../../features/prometheus/counts.ts'
import { isRunning } from '../../features/record/size.ts'
import { type Budget, leftAfter } from '../../features/slos/budget.ts'
import { leavesAt } from '../../features/slos/budget-json.ts'
import { isSettled } from '../../features/slos/budget-text.ts'
import { balanceAt } from '../../features/slos/figures.ts'
import type { Measured } from '../../features/slos/measured/measure.ts'
import { coveredText } from '../../features/slos/measured/text.ts'
import { notableBurns, troubleOf } from '../../features/slos/measured/trouble.ts'
import { aboutShare } from '../../lib/format/numbers.ts'
import { add, compare, div, mul, type Ratio, ratio, sign } from '../../lib/math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { dayStamp, stamp } from './outage.ts'

const MOST_STEPS = 4

/** The seconds of budget that are left once an outage has left the window. */
interface Step {
  readonly at: Ms
  readonly left: Ratio
}

function loggedSteps(budget: Budget): Step[] {
  const { incidents, period, now } = budget
  const times = incidents.flatMap((each) => (each.counts === 'yes' && leavesAt(each, period, now)) || [])
  return times.sort((a, b) => a - b).map((at) => ({ at, left: balanceAt(budget, at + 1).left }))
}

/** Everyday errors are replaced by new ones as they leave, so only burns give budget back. With a part of the data, the budget still grows. */
function measuredSteps(budget: Budget, { counted, secondsEach }: Measured): Step[] {
  const { period, spent } = budget
  if (coveredText(budget) || troubleOf(budget)) return []
  let left = leftAfter(budget, spent.seen)
  return notableBurns(budget).map((burn) => {
    const { bad } = sumOf(counted.filter((step) => overlapOf(step, burn) > 0))
    left = add(left, mul(ratio(Math.round(bad)), secondsEach))
    return { at: burn.to + period.to - period.from, left }
  })
}

/** Empty while an outage runs or lacks a figure, and if nothing comes back. */
export function comebackLine(budget: Budget, zone: string): string {
  const { measured, incidents, period, allowed, spent, now } = budget
  if (period.kind === 'calendar') return `Nothing comes back before ${dayStamp(period.to, budget.slo.zone)}.`
  const isFailing = !measured && incidents.some((each) => each.counts === 'yes' && isRunning(each, now))
  if (budget.problem || isFailing || !isSettled(budget) || sign(allowed) === 0) return ''
  const today = leftAfter(budget, spent.seen)
  const steps = (measured ? measuredSteps(budget, measured) : loggedSteps(budget))
    .filter(({ at, left }) => at >= now && sign(left) > 0 && compare(left, today) > 0)
    .slice(0, MOST_STEPS)
  const texts = steps.map(({ at, left }) => `${aboutShare(div(left, allowed))} from ${stamp(at, zone)}`)
  return texts[0] ? `For a later release: without a new outage, the budget left is ${texts.join(', ')}.` : ''
}
