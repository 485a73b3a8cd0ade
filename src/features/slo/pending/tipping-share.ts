// Finds the share of failed requests at which one vague outage tips a verdict.

import type { ToldPhase } from '../../../store/slos.ts'
import { inOrder } from '../cost.ts'
import { withIncidents } from '../measured.ts'
import { sizeOutage } from '../size.ts'
import { hasEnough, type Verdict } from './verdict.ts'

/** Whether nobody has stated one figure for a phase's share. */
export const lacksShare = ({ percent, isEstimate }: ToldPhase): boolean => percent === undefined || isEstimate === true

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

/**
 * The percentage up to which the verdict's outage leaves enough budget, at its longest and with all others at their most. It's rounded
 * down to two digits, and holds for the phases that lack a share. Undefined if not even 0.1% would do.
 */
export function tippingShare({ impact, assessment: { forDeploy }, minimum }: Verdict): number | undefined {
  const incident = impact?.incident
  const size = incident?.size
  if (!forDeploy || !size?.phases.some(lacksShare)) return undefined
  const others = forDeploy.incidents.filter((each) => each !== size.most)
  const now = forDeploy.clock.now.epochMilliseconds
  // Overlapping outages count once, at the larger share, so the cost isn't linear in the share.
  const perMille = largestThatFits(1000, (tried) => {
    const phases = size.phases.map((each) =>
      lacksShare(each) ? { ...each, percent: tried / 10, shares: undefined } : each,
    )
    const { most } = sizeOutage(phases, incident, now).size
    return hasEnough(withIncidents(forDeploy, inOrder([...others, most])), minimum)
  })
  if (perMille === 0) return undefined
  return perMille < 100 ? perMille / 10 : Math.floor(perMille / 10)
}
