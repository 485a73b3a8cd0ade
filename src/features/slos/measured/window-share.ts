// Gives errors their cost in the window that ended with them, without working out that window's whole budget. It's pure.

import { percentText } from '../../../lib/format/numbers.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import type { Ms } from '../../../store/schema.ts'
import { countedBetween, countedLength } from '../../../values/hours/counted.ts'
import { overlapOf } from '../../prometheus/counts.ts'
import type { Budget } from '../budget.ts'
import { isCalendar, objectiveUntil, periodAt, targetAsRatio, withSchedule } from '../objective.ts'
import { countsRequests, type Measured } from './measure.ts'
import { coveredText } from './text.ts'

export interface WindowShare {
  readonly seconds: number
  readonly share: number
  /** Such as "14% of the budget for the 3 days with data". */
  readonly text: string
}

/**
 * Undefined if that window has no data.
 * @param spent the errors that were counted, and the seconds that are estimated for gaps
 * @param measured has the steps of that whole window
 */
export function shareOfWindow(
  spent: { readonly bad: number; readonly seconds: number },
  end: Ms,
  { slo, now }: Budget,
  measured: Measured,
): WindowShare | undefined {
  const at = Math.round(Math.min(end, now))
  // An outage that ends at midnight doesn't touch the next month.
  const last = Temporal.Instant.fromEpochMilliseconds(isCalendar(slo.window) ? at - 1 : at)
  const window = withSchedule(slo, periodAt(slo, last), now)
  const allowedRate = 1 - toNumber(targetAsRatio(objectiveUntil(slo, window.to, now).target))
  let total = 0
  let coveredMs = 0
  for (const step of measured.counted) {
    const overlap = overlapOf(step, window)
    if (overlap > 0) total += step.total
    coveredMs += overlap
  }
  if (total === 0 || allowedRate === 0) return undefined
  const aheadMs = countedBetween(Math.min(now, window.to), window.to, window.schedule)
  const whole = countsRequests(measured) ? countedLength(window) / 1000 : total + spent.seconds + aheadMs / 1000
  const each = countsRequests(measured) ? (whole * coveredMs) / (coveredMs + aheadMs) / total : 1
  const seconds = spent.bad * each + spent.seconds
  const share = seconds / (allowedRate * whole)
  const coverage = { coveredMs, passedMs: countedLength(window) - aheadMs }
  return { seconds, share, text: `${percentText(share)} of the budget${coveredText({ measured: coverage })}` }
}
