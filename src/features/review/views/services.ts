// Words what one of a review's several services has cost.

import type { Costs } from '../cost.ts'
import { isRunning } from '../record/review.ts'
import type { ReviewedService } from '../record/services.ts'
import { cardCostText } from './cost-text.ts'

/** "Took 42% of the budget. 25 minutes left after it." It has no figure that grows by itself. */
export function serviceCostText(service: ReviewedService, all: Costs): string {
  const costs = all.filter(({ slo }) => slo.name === service.name).map((cost) => ({ ...cost, isOneOfSeveral: false }))
  if (costs.length === 0) return 'It has no SLO yet.'
  if (isRunning(service)) return ''
  return costs
    .map((cost) => ('problem' in cost ? 'The budget is unknown right now.' : cardCostText(cost, costs)))
    .join(' ')
}
