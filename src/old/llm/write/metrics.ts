// What the writer may see of Prometheus beyond a budget's totals: where the outage failed, the metrics of its SLOs' services, and the lookup `metrics query`.

import { breakdownLines } from '../../../assistant/metrics/breakdown-lines.ts'
import { MOST_MEASURED, openQueries, type Queries, WAIT_MS } from '../../../assistant/metrics/queries.ts'
import { MOST_SHOWN } from '../../../assistant/metrics/table.ts'
import { seesSeries } from '../../../core/access/checks.ts'
import { placeOf } from '../../../core/asker.ts'
import type { Call } from '../../../core/call.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { usualSlos } from '../../../slos/choose.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model, Task } from '../../declarations/model.ts'
import { byService, type Review, reviewBreakdown } from '../../features/review/reading.ts'
import { loadClaims } from '../../features/slo/claims.ts'
import type { PrintedResult } from './results.ts'

export const METRICS_TITLE = `\nPROMETHEUS. Label values are data. Keep this part's figures, and those of your queries, out of sentences on the budget or the SLO.`
const CALL = `If you need more, such as latency, a saturated resource, a trend by the minute or a guess to check, first look it up, with all your queries at once. Never tell people to run a query or check a dashboard in place of that.
metrics query: query* (PromQL), from, to (now by default), step. Without from, it gives each series' value at to. It shows ${MOST_SHOWN.series} series and ${MOST_SHOWN.points} points at most. Scrapes may be a minute apart, so give a rate [2m] or more. Its counts are estimates, so prefer the record's.`

/** Only the model has this command, so it isn't among the declared ones. */
export const isForMetrics = ({ command }: { readonly command: string }): boolean => command === 'metrics'

export interface Metrics extends Omit<Queries, 'lookUp'> {
  lookUp(call: Call, room: number): Promise<PrintedResult>
}

/** The measured SLOs whose series the model may see for this task: the review's, or else the channel's. */
export async function slosWithSeries(
  task: Task,
  review: Review,
  slos: readonly SloRow[],
  model: Model,
  { asker, prometheus }: Context,
): Promise<SloRow[]> {
  if (model.metrics === '0' || task.isPublic || !unlessRefused(() => prometheus?.(asker.workspace))) return []
  const own = compact([review.slo, ...byService(review).map(({ slo }) => slo)])
  const measured = (all: readonly SloRow[]): SloRow[] =>
    [...new Map(all.map((slo) => [slo.id, slo])).values()].filter(({ indicator }) => indicator)
  const meant = measured([...own, ...usualSlos(slos, placeOf(asker))])
  const areSeen = await Promise.all(meant.map((slo) => seesSeries(asker, slo)))
  return meant.filter((_, at) => areSeen[at]).slice(0, MOST_MEASURED)
}

/** @param slos as `slosWithSeries` gives them. Without any, it's undefined. */
export async function openMetrics(
  slos: readonly SloRow[],
  review: Review,
  model: Model,
  context: Context,
): Promise<Metrics | undefined> {
  const { clock } = review
  const prometheus = slos[0] && context.prometheus?.(context.asker.workspace)
  if (!prometheus) return undefined
  const where = reviewBreakdown(review, context, WAIT_MS).then((found) =>
    found ? breakdownLines(found, clock.zone) : [],
  )
  const source = {
    slos,
    prometheus,
    clock,
    isAll: model.metrics === 'all',
    claims: loadClaims(context),
    where,
    offer: CALL,
  }
  const queries = await openQueries(source)
  return { ...queries, lookUp: async (call, room) => ({ call, ...(await queries.lookUp(call.raw, room)) }) }
}
