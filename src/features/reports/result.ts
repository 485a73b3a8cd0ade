// Says whether an SLO met its target in a period. It's all pure, and no deploy's verdict goes by it.

import { compare, mul, type Ratio, ratio, sign } from '../../lib/math/rational.ts'
import { type Budget, computeBudget, isMet, isUntracked, leftAfter } from '../slos/budget.ts'
import { goesByShare } from '../slos/budget-text.ts'

/** The worst comes first. */
export const LABELS = {
  missed: 'Missed',
  'off-track': 'Off track',
  open: "Can't tell",
  met: 'Met',
  unmeasured: 'No data',
  untracked: 'No record',
} as const
export type Result = keyof typeof LABELS

export const rankOf = (result: Result): number => Object.keys(LABELS).indexOf(result)

export const mayBeMissed = (result: Result): boolean => rankOf(result) < rankOf('met')

export const isOver = (budget: Pick<Budget, 'allowed'>, spent: Ratio): boolean => sign(leftAfter(budget, spent)) < 0

/** More traffic than so far may make a budget of requests this much larger. */
const MOST_GROWTH = ratio(5, 4)

/** Whether a running period is only overspent by what Prometheus has measured so far. The rest of it may make up for that. */
function isOffTrack(budget: Budget): boolean {
  if (!budget.measured || budget.period.to <= budget.now) return false
  const soFar = computeBudget({ ...budget, withTimeToCome: false })
  const whole = computeBudget({ ...budget, withTimeToCome: true })
  const most = goesByShare(whole) ? mul(whole.allowed, MOST_GROWTH) : whole.allowed
  return isMet(soFar) === false && compare(whole.spent.seen, most) <= 0
}

export function resultOf(budget: Budget): Result {
  if (budget.problem) return 'unmeasured'
  if (isUntracked(budget)) return 'untracked'
  if (isOffTrack(budget)) return 'off-track'
  const met = isMet(budget)
  if (met === false) return 'missed'
  // A lapsed finding no longer holds deploys, but it may have been this SLO's.
  return met && !budget.lapsed.some(({ counts }) => counts === 'yes') ? 'met' : 'open'
}
