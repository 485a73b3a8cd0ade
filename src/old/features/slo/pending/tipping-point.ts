// Finds the share of failed requests, or the start, at which one vague outage tips a verdict.

import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { incidentLength } from '../../../../imports/flat-incident.ts'
import type { Ms } from '../../../../store/schema.ts'
import { placed } from '../hours/placing.ts'
import { inOrder } from '../ledger.ts'
import { withIncidents } from '../measured.ts'
import { lacksShare, sizeOutage } from '../size.ts'
import { hasEnough, type Verdict } from './verdict.ts'

const MINUTE_MS = 60_000

/** The largest whole number below `limit` that fits, or else 0. Whatever is smaller than a number that fits has to fit too. */
function largestThatFits(limit: number, fits: (value: number) => boolean): number {
  let low = 0
  let high = limit
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (fits(middle)) low = middle
    else high = middle
  }
  return low
}

/** Whether enough budget is left if the verdict's outage has these phases at their most, and all others are at theirs. */
function fitsWith(phases: readonly ToldPhase[], { impact, assessment: { forDeploy }, minimum }: Verdict): boolean {
  const incident = impact?.incident
  if (!forDeploy || !incident?.size) return false
  const others = forDeploy.incidents.filter((each) => each !== incident.size?.most)
  const { size } = sizeOutage(phases, incident, forDeploy.clock.now.epochMilliseconds)
  const most = placed(size.most, size, 'most', forDeploy.period)
  return hasEnough(withIncidents(forDeploy, inOrder([...others, most])), minimum)
}

export interface TippingShare {
  /** A whole number, rounded down. */
  readonly percent: number
  /** The time that it's for: the phases that lack a share, at their longest. */
  readonly length: Ms
}

/**
 * The share up to which the verdict's outage leaves enough budget, at its longest and with all others at their most. Undefined if not
 * even 1% would do.
 */
export function tippingShare(verdict: Verdict, phases: readonly ToldPhase[]): TippingShare | undefined {
  const incident = verdict.impact?.incident
  if (!incident || !phases.some(lacksShare)) return undefined
  const at = (percent: number): ToldPhase[] =>
    phases.map((each) => (lacksShare(each) ? { ...each, percent, shares: undefined } : each))
  // Overlapping outages count once, at the larger share, so the cost isn't linear in the share.
  const percent = largestThatFits(100, (tried) => fitsWith(at(tried), verdict))
  if (percent === 0) return undefined
  const now = verdict.assessment.likely.clock.now.epochMilliseconds
  return { percent, length: incidentLength(sizeOutage(phases.filter(lacksShare), incident, now).size.most, now) }
}

/** The earliest start that leaves enough budget. Undefined unless the outage fits from its first sign on, so that only its start is in the way. */
export function tippingStart(verdict: Verdict, phases: readonly ToldPhase[]): Ms | undefined {
  const [first, ...rest] = phases
  const { earliest, from } = first ?? {}
  if (!earliest || !from) return undefined
  const fits = (minutes: number): boolean =>
    fitsWith([{ ...first, earliest: from - minutes * MINUTE_MS }, ...rest], verdict)
  return fits(0) ? from - MINUTE_MS * largestThatFits(Math.ceil((from - earliest) / MINUTE_MS), fits) : undefined
}
