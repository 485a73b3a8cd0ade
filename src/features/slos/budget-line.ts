// Draws what's left of a budget over its window, as a line that steps down.

import { chart } from '../../core/replies/blocks.ts'
import type { Block, ChartData } from '../../core/reply.ts'
import { countText } from '../../lib/format/numbers.ts'
import { cut } from '../../lib/format/text.ts'
import { mul, type Ratio, sign, sum, toNumber } from '../../lib/math/rational.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { DAY_MS } from '../../values/time.ts'
import { clockText } from '../../values/time-text.ts'
import { startOf } from '../record/size.ts'
import { accountOf, type Budget, countedIn, leftAfter } from './budget.ts'
import { amountText, balanceParts } from './budget-text.ts'
import { costsOf } from './ledger.ts'

/** A platform that draws charts itself takes 20 points at most. */
const POINTS = 20
/** With more incidents than this, neighbouring ones share a step. */
export const MOST_STEPS = 40

export const roundMinutes = (minutes: number): number => Number(minutes.toFixed(Math.abs(minutes) < 10 ? 1 : 0))

type Steps = NonNullable<ChartData['stepped']>['steps']

interface BudgetLine {
  /** A target that isn't saved has none. */
  readonly name: string
  readonly from: Ms
  readonly span: Ms
  readonly zone: string
  readonly unit: string
  /** The whole budget, in that unit. */
  readonly full: number
  readonly steps: Steps
  /** Its start and its end in words, such as "43 minutes to 4 minutes below zero". */
  readonly course: string
}

/** The index of the chart's first point that shows a step. */
const pointAfter = ({ at }: Steps[number]): number => Math.max(1, Math.ceil(at * (POINTS - 1)))

/** Draws the budget that is left as a line. The chart has the exact steps, and 20 points for a platform that draws it itself. */
export function budgetLine({ name, from, span, zone, unit, full, steps, course }: BudgetLine): Block {
  const withTime = (time: Ms): string => `${dateText(time, zone)} ${clockText(time, zone)}`
  // Dates alone would repeat.
  const axisText = (time: Ms): string => (span <= 2 * DAY_MS ? withTime(time) : dateText(time, zone))
  /** A point has the label of the step that leads to it, or the sum of several, or else its date. */
  function pointAt(index: number): { value: number; label: string } {
    const at = index / (POINTS - 1)
    const time = from + span * at
    const date = span < POINTS * DAY_MS ? withTime(time) : dateText(time, zone)
    const value = index === 0 ? full : (steps.findLast((step) => step.at <= at)?.value ?? full)
    const [first, second] = steps.filter((step) => step.label !== '' && pointAfter(step) === index)
    if (!first || !second) return { value: roundMinutes(value), label: first?.label ?? date }
    const before = steps.findLast((step) => step.at < first.at)?.value ?? full
    return { value: roundMinutes(value), label: `${date} −${roundMinutes(before - value)}` }
  }
  const points = Array.from({ length: POINTS }, (_, index) => pointAt(index))
  const ofSlo = name && ` of ${name}`
  return chart({
    title: cut(`Error budget${ofSlo}`, 50),
    shape: 'line',
    unit,
    labels: points.map(({ label }) => label),
    series: [{ name: 'budget left', values: points.map(({ value }) => value) }],
    stepped: { axis: [0, 0.5, 1].map((at) => axisText(from + span * at)), start: full, steps },
    alt: `The budget${ofSlo} went from ${course}.`,
  })
}

/** Converts seconds of budget to the chart's unit, which is minutes or events. */
const inUnits = ({ traffic }: Budget, seconds: Ratio): number =>
  traffic ? toNumber(mul(seconds, traffic)) : toNumber(seconds) / 60

/** The chart's steps down, one for each incident or batch of them. Each only takes off what it adds to those before, so an overlap counts once. */
function stepsOf(budget: Budget, span: number, zone: string): Steps {
  const { period, traffic, now } = budget
  const counted = countedIn(budget)
  const accounts = counted.map((each) => accountOf(each, now))
  const costAt = costsOf(accounts, budget)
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

/** The chart of a budget that goes by incidents: full at first, and a step down for each. */
export function incidentsChart(budget: Budget, span: Ms, zone: string): Block {
  const { slo, period, allowed, traffic, spent } = budget
  const below = sign(leftAfter(budget, spent.seen)) < 0 ? ' below zero' : ''
  return budgetLine({
    name: slo.name,
    from: period.from,
    span,
    zone,
    unit: traffic ? 'events left' : 'minutes left',
    full: inUnits(budget, allowed),
    steps: stepsOf(budget, span, zone),
    course: `${amountText(budget, allowed)} to ${balanceParts(budget, spent.seen).gap}${below}`,
  })
}
