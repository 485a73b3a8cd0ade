// The chart of a measured budget over its window. It sinks with everyday errors, and its burns and outages in gaps are labelled.

import type { Block } from '../../../core/reply.ts'
import { uncapitalized } from '../../../lib/format/text.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { countedSpan, overlapOf, sumOf } from '../../prometheus/counts.ts'
import { type Spell, sizeOf } from '../../record/size.ts'
import type { Budget } from '../budget.ts'
import { budgetLine, MOST_STEPS, roundMinutes } from '../budget-line.ts'
import { goesByShare, leftText } from '../budget-text.ts'
import { asMeasured, partsIn, spentInGaps } from '../ledger.ts'
import type { Measured } from './measure.ts'
import { notableBurns } from './trouble.ts'

interface Drop {
  readonly at: Ms
  readonly seconds: number
  readonly isLabelled: boolean
}

/** One for each of the largest burns, and one for the other errors of each stretch of `length`. */
function countedDrops(budget: Budget, { counted, secondsEach }: Measured, length: Ms): Drop[] {
  const burns = notableBurns(budget)
    .sort((a, b) => b.bad - a.bad)
    .slice(0, MOST_STEPS)
  const groups = Map.groupBy(
    counted,
    (step) => burns.find((burn) => overlapOf(countedSpan(step), burn) > 0) ?? Math.floor(step.from / length),
  )
  return [...groups].map(([key, steps]) => ({
    at: typeof key === 'number' ? (steps.at(-1)?.to ?? 0) : key.from,
    seconds: sumOf(steps).bad * toNumber(secondsEach),
    isLabelled: typeof key !== 'number',
  }))
}

function estimatedDrops({ period }: Budget, { gaps }: Measured, spells: readonly Spell[]): Drop[] {
  return gaps.flatMap((gap) => {
    const [first] = partsIn(spells, [gap])
    return first ? { at: first.from, seconds: toNumber(spentInGaps(spells, [gap], period)), isLabelled: true } : []
  })
}

/** It begins with the data, since a line over the time before would say that nothing failed then. */
export function measuredChart(budget: Budget, measured: Measured, windowSpan: Ms, zone: string): Block {
  const { slo, period, incidents, now } = budget
  const isShare = goesByShare(budget)
  const full = isShare ? 100 : toNumber(budget.allowed) / 60
  const counted = [...incidents.filter(({ isLogged, counts }) => isLogged && counts === 'yes'), ...budget.sized]
  const estimated = estimatedDrops(
    budget,
    measured,
    counted.flatMap((each) => sizeOf(asMeasured(each, budget), now)),
  )
  const from = Math.max(period.from, Math.min(measured.steps[0]?.from ?? period.from, ...estimated.map(({ at }) => at)))
  const span = Math.max(1, period.from + windowSpan - from)
  const drops = [...countedDrops(budget, measured, span / MOST_STEPS), ...estimated].filter(
    ({ seconds }) => seconds > 0,
  )
  let value = full
  const steps = drops
    .sort((a, b) => a.at - b.at)
    .map(({ at, seconds, isLabelled }) => {
      const drop = (seconds * full) / toNumber(budget.allowed)
      value -= drop
      const label = isLabelled ? `${dateText(at, zone)} −${roundMinutes(drop)}${isShare ? '%' : ' min'}` : ''
      return { at: Math.max(0, Math.min(1, (at - from) / span)), value, label }
    })
  const course = `full to ${uncapitalized(leftText(budget, budget.spent.seen))}`
  const unit = isShare ? '% left' : 'minutes left'
  return budgetLine({ name: slo.name, from, span, zone, unit, full, steps, course })
}
