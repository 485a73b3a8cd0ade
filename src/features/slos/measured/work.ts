// Leaves logged planned work and exclusions out of a connected SLO's steps. It's all pure.

import type { Step } from '../../../core/services/prometheus.ts'
import { toNumber } from '../../../lib/math/rational.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { findBurns, findWorsening } from '../../prometheus/burns.ts'
import { errorRate, touches } from '../../prometheus/counts.ts'
import { impactRatio, sizeOf } from '../../record/size.ts'
import { type Evidence, LAG_MS } from './match.ts'

/** The work's share is only a rough mean, so it takes this much more to be an outage. */
const WORK_LEEWAY = 0.5
/** Trouble that begins later in running work is a new outage. */
const LONGEST_WORK_MS = 4 * HOUR_MS

/** A time that doesn't count. */
interface Work extends TimeSpan {
  /** The largest share of errors that it covers. */
  readonly rate: number
}

type Shown = Pick<Evidence, 'steps' | 'allowedRate'>

/** Somebody may have forgotten to end it, so a running incident only covers the time until a new burn. An excluded one also ends once it gets far worse. */
function coveredUntil({ phases, counts }: Incident, { steps, allowedRate }: Shown): Ms {
  const last = phases.at(-1)
  if (last?.kind !== 'timed' || last.ending !== 'none') return Infinity
  const known = Math.max(last.end + LAG_MS, counts === 'planned' ? last.start + LONGEST_WORK_MS : 0)
  const next = findBurns(steps, allowedRate).find(({ from }) => from > known)
  const worse = counts === 'excluded' ? findWorsening(steps, { from: last.start, to: known }, allowedRate) : undefined
  return Math.min(next?.from ?? Infinity, worse?.from ?? Infinity)
}

export function workIn(incidents: readonly Incident[], shown: Shown, now: Ms): Work[] {
  return incidents
    .filter(({ isLogged, counts }) => isLogged && counts !== 'yes')
    .flatMap((incident) => {
      const until = coveredUntil(incident, shown)
      const spans = sizeOf(incident, now)
        .filter(({ isTimed }) => isTimed)
        .map(({ from, to, share }) => ({
          from,
          to: Math.min(to, until),
          rate: toNumber(impactRatio(share)) + WORK_LEEWAY,
        }))
      if (incident.counts !== 'excluded') return spans
      // An exclusion is about the very errors that had been measured when its outage was reported, whatever their rate.
      const seen = spans.map(({ from, to }) => ({ from, to: Math.min(to, incident.toldAt), rate: Infinity }))
      return [...spans, ...seen.filter(({ from, to }) => from < to)]
    })
}

export function withoutWork(steps: readonly Step[], work: readonly Work[]): readonly Step[] {
  if (work.length === 0) return steps
  return steps.filter((step) => !work.some((each) => touches(step, each) && errorRate(step) <= each.rate))
}
