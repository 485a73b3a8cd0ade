// Describes what one service has cost in a review of several.

import type { Costs } from '../cost.ts'
import { isRunning } from '../record/review.ts'
import type { ReviewedService } from '../record/services.ts'
import { cardCostText } from './cost-text.ts'

/**
 * Describes a service's cost, such as "Took 42% of the budget. 25 minutes left after it." Returns '' while the service
 * is still down, because the figures would go stale.
 */
export function serviceCostText(service: ReviewedService, all: Costs): string {
  const costs = all.filter(({ slo }) => slo.name === service.name).map((cost) => ({ ...cost, isOneOfSeveral: false }))
  if (costs.length === 0) return 'It has no SLO yet.'
  if (isRunning(service)) return ''
  return costs
    .map((cost) => ('problem' in cost ? 'The budget is unknown right now.' : cardCostText(cost, costs)))
    .join(' ')
}
