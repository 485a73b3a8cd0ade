// Reads from Prometheus what an outage's graph shows: the steps around it, its gaps, its peak and its counts.

import { type GraphFigures, graphFigures, spanAround } from '../../../../burns/graph-figures.ts'
import type { Clock } from '../../../../core/read/values.ts'
import type { Period } from '../../../../values/budget-period.ts'
import { timeText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import { loadBudgetStatusForPeriod } from '../../slo/budget-status.ts'
import { isMeasured } from '../../slo/measured.ts'
import type { MeasuredOutage } from './measured-outage.ts'

/**
 * Resolves to a sentence that says why, if Prometheus gives nothing for that time.
 * @param waitMs limits the wait for Prometheus
 */
export async function loadGraphFigures(
  measured: MeasuredOutage,
  clock: Clock,
  context: Context,
  waitMs?: number,
): Promise<GraphFigures | string> {
  const now = clock.now.epochMilliseconds
  const { slo, outage } = measured
  const shown = spanAround(outage, now)
  const period: Period = { ...shown, kind: 'rolling', text: `around ${timeText(outage.from, clock)}` }
  const status = await loadBudgetStatusForPeriod(slo, context, clock, period, waitMs)
  if (!isMeasured(status)) return 'problem' in status ? status.problem : ''
  return graphFigures(measured, { slo, clock, shown, all: status.measured.steps })
}
