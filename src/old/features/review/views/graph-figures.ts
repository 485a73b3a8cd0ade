// Reads from Prometheus what an outage's graph shows: the steps around it, its gaps, its peak and its counts.

import type { Clock } from '../../../../core/read/values.ts'
import type { Counts, Step, TimeSpan } from '../../../../core/services/prometheus.ts'
import { floorTo } from '../../../../prometheus/chunks.ts'
import { findDataGaps } from '../../../../prometheus/gaps.ts'
import { STEP_MS } from '../../../../prometheus/indicator.ts'
import { overlapOf, sumOf } from '../../../../prometheus/steps.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import { timeText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Incident } from '../../../store/slos.ts'
import { loadBudgetStatusForPeriod } from '../../slo/budget-status.ts'
import { isMeasured, type MeasuredStatus, measuredImpact } from '../../slo/measured.ts'
import type { MeasuredOutage } from './measured-outage.ts'

export interface GraphData {
  readonly status: MeasuredStatus
  /** The time in the picture, with the steps and the gaps in it. */
  readonly shown: TimeSpan
  readonly steps: readonly Step[]
  readonly gaps: readonly TimeSpan[]
}

export interface GraphFigures extends MeasuredOutage, GraphData {
  /** How much of the outage lies in gaps, and the errors that counters which ran on through those have counted. */
  readonly blindMs: Ms
  readonly badInGaps: number
  /** The worst step, and what was counted outside the gaps. Undefined if the outage has no data at all. */
  readonly seen: (Counts & { readonly peak: Step }) | undefined
}

/** How much calm time is shown on each side, at least. */
const MARGIN_MS = 30 * 60_000

export const shareOfStep = ({ bad, total }: Counts): number => Math.min(1, Math.max(0, bad / total))

const addUp = (all: readonly number[]): number => all.reduce((sum, each) => sum + each, 0)

export const worstOf = <T extends Counts>(steps: readonly T[]): T | undefined =>
  steps.reduce((worst, step) => (worst && shareOfStep(worst) >= shareOfStep(step) ? worst : step), steps[0])

/** A step with `since` holds all that happened in the gap before it, so it has no share of its own. Nor has one without requests. */
const stepsWithShare = ({ measured }: MeasuredStatus): Step[] =>
  measured.steps.filter(({ since, total }) => since === undefined && total > 0)

/** @param isWanted a step that has only begun is drawn if no other is wanted */
export function graphData(status: MeasuredStatus, shown: TimeSpan, isWanted = (_: Step) => true): GraphData {
  const steps = stepsWithShare(status)
  // The step that has only begun may lack a scrape's errors, so its share would look like a recovery or a new peak.
  const whole = steps.filter(({ from, to, hasExactEdges }) => to - from === STEP_MS || hasExactEdges)
  return { status, shown, steps: whole.some(isWanted) ? whole : steps, gaps: findDataGaps(steps, shown) }
}

/** Counted as in every other reply. With much of a spell in a gap, it's the sum of the steps that are there. */
function countsDuring(spell: TimeSpan, steps: readonly Step[], of: Incident, status: MeasuredStatus): Counts {
  const impact = measuredImpact(status, { ...of, startsAt: spell.from, endsAt: spell.to, clocked: 1, phases: null })
  const { bad, total } = impact
    ? { bad: impact.badEvents, total: impact.totalEvents }
    : sumOf(steps.filter((step) => overlapOf(step, spell) > 0))
  return { bad: Math.max(0, Math.round(bad)), total: Math.round(total) }
}

/**
 * Resolves to a sentence that says why, if Prometheus gives nothing for that time.
 * @param waitMs limits the wait for Prometheus
 */
export async function loadGraphFigures(
  measured: MeasuredOutage,
  clock: Clock,
  context: Context,
  waitMs?: number,
): Promise<GraphFigures | string> {
  const now = clock.now.epochMilliseconds
  const { slo, incidents, outage, spells } = measured
  const margin = Math.max(MARGIN_MS, (outage.to - outage.from) / 4)
  const shown = {
    from: floorTo(outage.from - margin, STEP_MS),
    to: Math.min(now, floorTo(outage.to + margin, STEP_MS) + STEP_MS),
  }
  const period: Period = { ...shown, kind: 'rolling', text: `around ${timeText(outage.from, clock)}` }
  const status = await loadBudgetStatusForPeriod(slo, context, clock, period, waitMs)
  if (!isMeasured(status)) return 'problem' in status ? status.problem : ''

  const during = (span: TimeSpan): Ms => addUp(spells.map((spell) => overlapOf(span, spell)))
  const data = graphData(status, shown, (step) => during(step) > 0)
  const peak = worstOf(data.steps.filter((step) => during(step) > 0))
  const steps = stepsWithShare(status)
  const resumed = status.measured.steps.filter(
    ({ since, to }) => since !== undefined && during({ from: since, to }) > 0,
  )
  return {
    ...measured,
    ...data,
    blindMs: addUp(data.gaps.map(during)),
    badInGaps: Math.round(sumOf(resumed).bad),
    seen: peak && { ...sumOf(spells.map((spell) => countsDuring(spell, steps, incidents[0], status))), peak },
  }
}
