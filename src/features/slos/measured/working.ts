// Shows how a measured budget was worked out, with its queries and the buttons that lead on from it.

import { sloCall } from '../../../core/call.ts'
import { type Block, type Button, buttons } from '../../../core/reply.ts'
import { countText, durationText, shareText } from '../../../lib/format/numbers.ts'
import { div, mul, ratio, sign, sub } from '../../../lib/math/rational.ts'
import { isoText } from '../../../values/time-text.ts'
import { workingBlocks } from '../../budgets/replies/calculation.ts'
import { queriesOf } from '../../prometheus/indicator.ts'
import type { Turn } from '../../record/confirmation.ts'
import { type Budget, leftAfter } from '../budget.ts'
import { goesByShare, isSettled } from '../budget-text.ts'
import { countedTimeAssumed } from '../hours/text.ts'
import { countsRequests, type Measured } from './measure.ts'
import { unexplainedGaps } from './text.ts'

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

/** An outage that the budget leaves out may lie in the gap, and would then be logged twice. */
export function logGapButton(budget: Budget, { context, viewer }: Turn): Button | undefined {
  const [gap] = unexplainedGaps(budget)
  if (!gap || budget.slo.place !== viewer.place || !isSettled(budget)) return undefined
  const when = `${isoText(gap.from).slice(0, 19).replace('T', ' ')} UTC for ${Math.round((gap.to - gap.from) / 1000)}s`
  return context.button('Log the gap', sloCall('log', { once: 'yes', name: budget.slo.name, when }))
}

/** Empty unless the SLO is connected. */
export function measuredDetails(budget: Budget, turn: Turn): Block[] {
  if (!budget.measured) return []
  const burns = turn.context.button('What spent it?', sloCall('burns', { name: budget.slo.name }))
  return [...workingOf(budget, budget.measured), ...buttons([logGapButton(budget, turn), burns])]
}
