// The chart of a measured budget over its window. It sinks with everyday errors, and its larger drops are labelled.

import type { Block } from '../../core/reply.ts'
import { uncapitalized } from '../../format/text.ts'
import { toNumber } from '../../math/rational.ts'
import { sumOf } from '../../prometheus/steps.ts'
import { sizeOf } from '../../record/size.ts'
import { dateText } from '../../values/day.ts'
import type { Budget } from '../budget.ts'
import { budgetLine, MOST_STEPS, roundMinutes, type Steps } from '../budget-line.ts'
import { goesByShare, leftText } from '../budget-text.ts'
import { asMeasured, partsIn, spentInGaps } from '../ledger.ts'
import type { Measured } from './measure.ts'

/** As a share of the budget. */
const SMALLEST_LABELLED = 0.05

export function measuredChart(budget: Budget, measured: Measured, span: number, zone: string): Block {
  const { slo, period, incidents, now } = budget
  const isShare = goesByShare(budget)
  const full = isShare ? 100 : toNumber(budget.allowed) / 60
  const unitsEach = full / toNumber(budget.allowed)
  const counted = incidents.filter(({ counts }) => counts === 'yes')
  const spells = counted.flatMap((each) => sizeOf(asMeasured(each, budget), 'seen', now))
  const edgeAt = (nth: number): number => period.from + Math.round((span * nth) / MOST_STEPS)
  const sliceOf = (time: number): number => Math.max(0, Math.floor(((time - period.from) * MOST_STEPS) / span))
  const bySlice = Map.groupBy(measured.counted, ({ from }) => Math.min(MOST_STEPS - 1, sliceOf(from)))
  const steps: Steps[number][] = []
  let value = full
  for (let nth = 0; nth < MOST_STEPS; nth++) {
    const inSlice = partsIn(spells, [{ from: edgeAt(nth), to: edgeAt(nth + 1) }])
    const byCounters = sumOf(bySlice.get(nth) ?? []).bad * toNumber(measured.secondsEach)
    const drop = unitsEach * (byCounters + toNumber(spentInGaps(inSlice, measured.gaps, period)))
    if (drop <= 0) continue
    value -= drop
    const worst = bySlice.get(nth)?.reduce((a, b) => (b.bad > a.bad ? b : a))
    const when = partsIn(inSlice, measured.gaps)[0]?.from ?? worst?.from ?? edgeAt(nth)
    const label = `${dateText(when, zone)} −${roundMinutes(drop)}${isShare ? '%' : ' min'}`
    steps.push({
      at: Math.max(0, Math.min(1, (when - period.from) / span)),
      value,
      label: drop < SMALLEST_LABELLED * full ? '' : label,
    })
  }
  const course = `full to ${uncapitalized(leftText(budget, budget.spent.least))}`
  const unit = isShare ? '% left' : 'minutes left'
  return budgetLine({ name: slo.name, from: period.from, span, zone, unit, full, steps, course })
}
