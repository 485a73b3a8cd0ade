// Loads the graph of a period.

import { graphData } from '../../../../burns/graph-figures.ts'
import { loadPeriodSlice, type PeriodGraph } from '../../../../burns/graph-period.ts'
import type { Clock } from '../../../../core/read/values.ts'
import type { SloRow } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import type { Context } from '../../../declarations/context.ts'
import { loadStatus } from '../../slo/budget-status.ts'
import { sourceOf } from '../../slo/claims.ts'
import { elapsedSpan, type MeasuredStatus, notableBurns } from '../../slo/measured.ts'
import { accountsForBurn } from '../../slo/same-outage.ts'

/** Rejects with NoData. */
export async function loadPeriodGraph(
  slo: SloRow,
  period: Period,
  clock: Clock,
  context: Context,
): Promise<PeriodGraph> {
  const status = (await loadStatus(slo, context, clock, period)) as MeasuredStatus
  const data = graphData({ slo, clock, shown: elapsedSpan(status), all: status.measured.steps })
  const burns = notableBurns(status, status.measured.steps).map((burn) => ({
    ...burn,
    incident: status.incidents.find((each) => accountsForBurn(each, burn, clock))?.number,
  }))
  return { ...data, when: status.period.text, burns, slice: await loadPeriodSlice(data, burns, sourceOf(context)) }
}
