// Whether a review's balances leave out other unlogged reviews. A card says no more than that, since it isn't redrawn when they go.

import type { Context } from '../../../declarations/context.ts'
import { unloggedEffect, unloggedText } from '../../slo/unlogged-budget.ts'
import { loadWithOtherChannels } from '../../slo/unlogged-reviews.ts'
import type { Review } from '../record/review.ts'
import { type Costs, knownCosts } from './cost.ts'

export async function leavesOutOthers({ key }: Review, costs: Costs, context: Context): Promise<boolean> {
  if (costs.length === 0) return false
  const others = (await loadWithOtherChannels(context)).filter(({ review }) => review !== key.review)
  return unloggedText(knownCosts(costs).map(({ window }) => unloggedEffect(window, others))) !== ''
}
