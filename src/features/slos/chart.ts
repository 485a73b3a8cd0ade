// The chart of a budget over its window: full at first, and a step down for each incident.

import type { Block } from '../../core/reply.ts'
import { countText } from '../../lib/format/numbers.ts'
import { mul, type Ratio, sign, sum, toNumber } from '../../lib/math/rational.ts'
import { dateText } from '../../values/day.ts'
import { startOf } from '../record/size.ts'
import { accountOf, type Budget, leftAfter } from './budget.ts'
import { budgetLine, MOST_STEPS, roundMinutes, type Steps } from './budget-line.ts'
import { amountText, balanceParts, isSettled } from './budget-text.ts'
import { costsOf } from './ledger.ts'
import { measuredChart } from './measured/chart.ts'

/** Converts seconds of budget to the chart's unit, which is minutes or events. */
const inUnits = ({ traffic }: Budget, seconds: Ratio): number =>
  traffic ? toNumber(mul(seconds, traffic)) : toNumber(seconds) / 60

/** Each step takes off what its incidents add to all before them, so that overlapping time isn't subtracted twice. */
function stepsOf(budget: Budget, span: number, zone: string): Steps {
  const { period, traffic, now } = budget
  const counted = budget.incidents.filter(({ counts }) => counts === 'yes')
  const costAt = costsOf(
    counted.map((each) => accountOf(each, now)),
    budget,
  )
  const size = Math.ceil(counted.length / MOST_STEPS)
  const steps: Steps[number][] = []
  let value = inUnits(budget, budget.allowed)
  for (let first = 0; first < counted.length; first += size) {
    const batch = counted.slice(first, first + size)
    const drop = inUnits(budget, sum(batch.map((_, nth) => costAt(first + nth))))
    if (drop <= 0) continue
    value -= drop
    const start = Math.max(Math.min(...batch.map(startOf)), period.from)
    const amount = traffic ? countText(roundMinutes(drop)) : `${roundMinutes(drop)} min`
    steps.push({ at: Math.min(1, (start - period.from) / span), value, label: `${dateText(start, zone)} −${amount}` })
  }
  return steps
}

/** Empty if nothing was spent. One that leaves out an outage has none either, since one line would show it as known. */
export function budgetChart(budget: Budget, zone: string): Block[] {
  const { slo, period, allowed, traffic, now } = budget
  const { seen: spent } = budget.spent
  if (sign(allowed) <= 0 || sign(spent) === 0 || !isSettled(budget)) return []
  const span = Math.max(1, Math.min(period.to - 1, now) - period.from)
  if (budget.measured) return [measuredChart(budget, budget.measured, span, zone)]
  const below = sign(leftAfter(budget, spent)) < 0 ? ' below zero' : ''
  const line = budgetLine({
    name: slo.name,
    from: period.from,
    span,
    zone,
    unit: traffic ? 'events left' : 'minutes left',
    full: inUnits(budget, allowed),
    steps: stepsOf(budget, span, zone),
    course: `${amountText(budget, allowed)} to ${balanceParts(budget, spent).gap}${below}`,
  })
  return [line]
}
