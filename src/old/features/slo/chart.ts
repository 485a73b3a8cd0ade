// The chart of a budget over its window: full at first, and a step down for each incident or burn.

import type { Block } from '../../../core/reply.ts'
import { bareShare, countText, percentText } from '../../../format/numbers.ts'
import { abs, fromNumber, mul, type Ratio, sign, sub, toNumber } from '../../../math/rational.ts'
import { STEP_MS } from '../../../prometheus/indicator.ts'
import { budgetLine, MOST_STEPS, roundMinutes, type Steps } from '../../../slos/budget-line.ts'
import { dateText } from '../../../values/day.ts'
import { amountText, gapText } from './amounts.ts'
import { type SloStatus, secondsSpent } from './ledger.ts'
import { budgetShareSpent, isMeasured, type MeasuredStatus, notableBurns, spentBefore } from './measured.ts'
import { rangeOf } from './range.ts'
import { inWholeEvents } from './whole-events.ts'

/** Converts seconds of budget to the chart's unit, which is minutes or events. */
const inUnits = ({ traffic }: SloStatus, seconds: Ratio): number =>
  traffic ? toNumber(mul(seconds, traffic)) : toNumber(seconds) / 60

/** Builds a step down for each logged incident. `span` is the time that the chart shows, in milliseconds. */
function loggedSteps(status: SloStatus, span: number): Steps {
  const { period, traffic, incidents, budget, clock } = status
  const { zone } = clock
  const now = clock.now.epochMilliseconds
  const full = inUnits(status, budget)
  const counted = incidents.filter(({ planned }) => !planned)
  const size = Math.ceil(counted.length / MOST_STEPS)
  const steps: { at: number; value: number; label: string }[] = []
  let open: typeof counted = []
  for (let first = 0; first < counted.length; first += size) {
    const batch = counted.slice(first, first + size)
    const start = Math.max(batch[0]?.startsAt ?? 0, period.from)
    // Keep the earlier incidents that are still running at `start`, so that overlapping time isn't subtracted twice.
    open = open.filter(({ endsAt }) => (endsAt ?? now) > start)
    const drop = inUnits(
      status,
      sub(secondsSpent([...open, ...batch], period, now, traffic), secondsSpent(open, period, now, traffic)),
    )
    open.push(...batch)
    const value = (steps.at(-1)?.value ?? full) - drop
    if (drop > 0)
      steps.push({
        at: Math.min(1, (start - period.from) / span),
        value,
        label: `${dateText(start, zone)} −${traffic ? countText(roundMinutes(drop)) : `${roundMinutes(drop)} min`}`,
      })
  }
  return steps
}

/** Errors between burns make the line slope. That's drawn as this many small steps without a label. */
const SLOPE_STEPS = 100

/** The steps for an SLO that Prometheus measures, in percent of the budget. */
function measuredSteps(status: MeasuredStatus, span: number): Steps {
  const { period, budget, clock } = status
  const burns = notableBurns(status)
    .toSorted((a, b) => b.bad - a.bad)
    .slice(0, MOST_STEPS)
  return [
    ...Array.from({ length: SLOPE_STEPS }, (_, index) => ({
      time: Math.round(period.from + (span * (index + 1)) / SLOPE_STEPS),
      label: '',
    })),
    ...burns.map(({ to, bad }) => ({
      time: to + STEP_MS,
      label: `${dateText(to, clock.zone)} −${bareShare(fromNumber(budgetShareSpent(status, bad)))}`,
    })),
  ]
    .sort((a, b) => a.time - b.time)
    .map(({ time, label }) => ({
      at: Math.min(1, (time - period.from) / span),
      value: 100 - (100 * toNumber(spentBefore(status, time + 1))) / toNumber(budget),
      label,
    }))
}

export function budgetChart(status: SloStatus): Block[] {
  const { slo, period, budget, spent, left, met, clock, measured } = status
  // One line would show a range as if it were known.
  if (sign(budget) <= 0 || sign(spent) === 0 || rangeOf(status)) return []
  const { zone } = clock
  const span = Math.max(1, Math.min(period.to - 1, clock.now.epochMilliseconds) - period.from)
  const full = measured ? 100 : inUnits(status, budget)
  const steps = isMeasured(status) ? measuredSteps(status, span) : loggedSteps(status, span)
  const amount = (seconds: Ratio): string =>
    measured ? percentText(toNumber(seconds) / toNumber(budget)) : amountText(status, seconds)
  const unit = measured ? '% left' : `${status.traffic ? 'events' : 'minutes'} left`
  const course = `${amount(inWholeEvents(budget, status))} to ${measured ? amount(abs(left)) : gapText(status)}${met ? '' : ' below zero'}`
  return [budgetLine({ name: slo.name, from: period.from, span, zone, unit, full, steps, course })]
}
