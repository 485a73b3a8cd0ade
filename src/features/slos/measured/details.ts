// The details of a measured budget in /slo: its chart, how it was worked out, and the buttons that lead on from it.

import { sloCall } from '../../../core/call.ts'
import { type Block, type Button, buttons } from '../../../core/reply.ts'
import { countText, durationText, shareText } from '../../../lib/format/numbers.ts'
import { uncapitalized } from '../../../lib/format/text.ts'
import { div, mul, ratio, sign, sub, toNumber } from '../../../lib/math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { isoText } from '../../../values/time-text.ts'
import { workingBlocks } from '../../budgets/replies/calculation.ts'
import { countedSpan, overlapOf, sumOf } from '../../prometheus/counts.ts'
import { queriesOf } from '../../prometheus/indicator.ts'
import type { Turn } from '../../record/confirmation.ts'
import { type Budget, leftAfter, loggedIn } from '../budget.ts'
import { budgetLine, MOST_STEPS, roundMinutes } from '../budget-line.ts'
import { goesByShare, isSettled, leftText } from '../budget-text.ts'
import { countedTimeAssumed } from '../hours/text.ts'
import { partsIn, spentInGaps } from '../ledger.ts'
import { countsRequests, type Measured, measuredSpells } from './measure.ts'
import { unexplainedGaps } from './text.ts'
import { notableBurns } from './trouble.ts'

interface Drop {
  readonly at: Ms
  readonly seconds: number
  readonly isLabelled: boolean
}

/** The chart's steps down for measured errors: one for each of the largest burns, and one for the other errors of each stretch of `length`. */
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

/** The chart's steps down for outages at times without data, one for each such gap. */
function estimatedDrops(budget: Budget, { gaps }: Measured): Drop[] {
  const { period, sized } = budget
  const spells = measuredSpells([...loggedIn(budget), ...sized], budget)
  return gaps.flatMap((gap) => {
    const [first] = partsIn(spells, [gap])
    return first ? { at: first.from, seconds: toNumber(spentInGaps(spells, [gap], period)), isLabelled: true } : []
  })
}

/**
 * The line sinks with everyday errors, and its burns and outages in gaps are labelled.
 * It begins with the data, since a line over the time before would say that nothing failed then.
 */
export function measuredChart(budget: Budget, measured: Measured, windowSpan: Ms, zone: string): Block {
  const { slo, period } = budget
  const isShare = goesByShare(budget)
  const full = isShare ? 100 : toNumber(budget.allowed) / 60
  const estimated = estimatedDrops(budget, measured)
  const from = Math.max(
    period.from,
    Math.min(measured.steps[0]?.from ?? period.from, ...estimated.map(({ at }) => at)),
  )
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

function formulaOf(budget: Budget, { bad, total, secondsEach }: Measured): string[] {
  const { target, allowed } = budget
  const spent = budget.spent.seen
  if (!goesByShare(budget))
    return [
      `budget = (1 − ${target}%) of the time that is known = ${durationText(allowed)}`,
      `left = ${durationText(allowed)} − ${durationText(spent)} = ${durationText(leftAfter(budget, spent))}`,
    ]
  const estimated = sub(spent, mul(ratio(bad), secondsEach))
  const inGaps = sign(estimated) > 0 ? ` + ${durationText(estimated)} / ${durationText(allowed)}` : ''
  return [
    `spent = ${countText(bad)} / ${countText(total)} / (1 − ${target}%)${inGaps} = ${shareText(div(spent, allowed))}`,
  ]
}

function workingOf(budget: Budget, measured: Measured): Block[] {
  const blocks = workingBlocks({
    formula: formulaOf(budget, measured),
    assumes: [
      countsRequests(measured)
        ? 'I add up these queries at a step of 5 minutes, add what new or returning series counted before they were scraped, and count burns again from raw samples'
        : 'I add up this query at a step of 5 minutes, and all series weigh the same',
      "an incident only counts where there's no data, but a verdict also weighs a logged one that Prometheus doesn't show",
      'planned work is left out',
      ...countedTimeAssumed(budget.period),
    ],
    sources: ['workbook-slo'],
  })
  const queries: Block = { kind: 'code', text: queriesOf(measured.indicator).join('\n') }
  return [...blocks.slice(0, 1), queries, ...blocks.slice(1)]
}

/** Offers to log the longest gap in the data as an outage. There's none while the budget leaves one out, which may lie in that gap and would be logged twice. */
export function logGapButton(budget: Budget, { context, viewer }: Turn): Button | undefined {
  const [gap] = unexplainedGaps(budget)
  if (!gap || budget.slo.place !== viewer.place || !isSettled(budget)) return undefined
  const when = `${isoText(gap.from).slice(0, 19).replace('T', ' ')} UTC for ${Math.round((gap.to - gap.from) / 1000)}s`
  return context.button('Log the gap', sloCall('log', { once: 'yes', name: budget.slo.name, when }))
}

/** The working of a measured budget, with its queries and buttons. Empty unless the SLO is connected. */
export function measuredDetails(budget: Budget, turn: Turn): Block[] {
  if (!budget.measured) return []
  const burns = turn.context.button('What spent it?', sloCall('burns', { name: budget.slo.name }))
  return [...workingOf(budget, budget.measured), ...buttons([logGapButton(budget, turn), burns])]
}
