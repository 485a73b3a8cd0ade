// Tells the model that an outage only hit a part of the traffic. Otherwise it tells customers that the service was unavailable.

import { shareText } from '../../../format/numbers.ts'
import { listText } from '../../../format/text.ts'
import { shareAsRatio } from '../../../imports/flat-incident.ts'
import { isGauge } from '../../../slos/measured/series.ts'
import type { Context } from '../../declarations/context.ts'
import { costsOfReview } from '../review/cost/cost.ts'
import { asMeasured } from '../review/cost/impact.ts'
import { byService, type Review } from '../review/record/review.ts'
import { sortedPhases } from '../slo/phases.ts'
import { hasStatedShare } from '../slo/seen.ts'

/** Empty if all of it was down at some point, or nobody knows. A text for outsiders gets no cost, so this has the measured share. */
export async function extentText(record: Review, context: Context): Promise<string> {
  if (record.incidents.length === 0) return ''
  const { incidents } = asMeasured(record, await costsOfReview(record, context))
  const phases = sortedPhases(incidents)
  if (!incidents.every(hasStatedShare) || phases.some(({ share }) => share === '1/1')) return ''
  // A short full outage fills no step, so a probe gives it less than 100%.
  if (byService(record).some(({ slo }) => isGauge(slo)) && phases.some(({ shareOf }) => !shareOf))
    return "Its SLO measures time, so don't give its share as one of requests or users."
  const shares = listText([...new Set(phases.map((each) => shareText(shareAsRatio(each))))])
  const what = phases.every(({ shareOf }) => shareOf === 'requests') ? 'requests' : 'requests or users'
  return `It only hit some ${what} (${shares}), so the service wasn't down or unavailable.`
}
