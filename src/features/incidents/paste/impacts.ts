// Cuts an outage into phases at the times from which on another share failed. It's all pure.

import type { Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { endingAt, impactOf, startingAt } from '../../record/phases.ts'

export interface ImpactFrom {
  readonly at: Ms
  readonly percent: number
}

/** The first impact holds from the start. Undefined unless the outage is one stretch, and each later impact begins inside it. */
export function steppedPhases(phases: readonly Phase[], steps: readonly ImpactFrom[]): TimedPhase[] | undefined {
  const [whole, other] = phases
  if (whole?.kind !== 'timed' || other || steps.length === 0) return undefined
  const cuts = steps.slice(1).map(({ at }) => at)
  const isInside = cuts.every((at, nth) => at > (cuts[nth - 1] ?? whole.start) && at < whole.end)
  if (!isInside) return undefined
  return steps.map(({ at, percent }, nth) => {
    const next = cuts[nth]
    const phase = { ...(nth > 0 ? startingAt(whole, at) : whole), share: impactOf({ percent }) }
    return next === undefined ? phase : endingAt(phase, next)
  })
}
