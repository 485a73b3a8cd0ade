// Reads a connected SLO's steps from Prometheus.

import type { Indicator, Objective, Origin } from '../../../core/services/prometheus.ts'
import { complement, toNumber } from '../../../lib/math/rational.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { TimeSpan } from '../../../values/types.ts'
import { impossibleText } from '../../prometheus/check.ts'
import { NoData } from '../../prometheus/client.ts'
import { sumOf } from '../../prometheus/counts.ts'
import { parseIndicator } from '../../prometheus/indicator.ts'
import { prometheusOf } from '../../prometheus/prometheus.ts'
import type { Reader } from '../../record/reader.ts'
import { targetAsRatio, windowDays } from '../objective.ts'
import { type Problem, passedSpan, type Series } from './measure.ts'

/** Whether a gauge such as `up` measures the SLO. Its shares are of time or of instances, and say nothing of requests. */
export const isGauge = (slo: SloRow | undefined): boolean =>
  Boolean(slo?.indicator && parseIndicator(slo)?.total === undefined)

/** The allowed share of errors and the window by which burns are read. They're today's for any period, so that a burn has the same counts in all. */
export const objectiveToMeasure = ({ target, window }: SloRow): Objective => ({
  allowed: toNumber(complement(targetAsRatio(target))),
  windowMs: windowDays(window) * DAY_MS,
})

/** How long a reply waits if it's still useful without the budget. A large SLO's read goes on in the background. */
export const BRIEF_WAIT_MS = 4000

const MOST_DAYS_READ = 410

/** Sloth's or Pyrra's own figure can only be set beside ours for the very same target and window. */
const isComparable = ({ target, days }: Origin, slo: SloRow, { from, to }: TimeSpan, now: Ms): boolean =>
  !slo.schedule && target === slo.target && to === now && to - from === days * DAY_MS

async function readSeries(slo: SloRow, span: TimeSpan, { context, now }: Reader, waitMs?: number): Promise<Series> {
  const indicator = parseIndicator(slo) as Indicator
  const prometheus = prometheusOf(context, slo.workspace)
  const passed = passedSpan(span, now)
  if (passed.from > now) throw new NoData("That's in the future, so Prometheus has no data for it.")
  if (passed.to - passed.from > MOST_DAYS_READ * DAY_MS)
    throw new NoData("That's too long to read from Prometheus. Ask for a year or less.")
  const { origin } = indicator
  const [recordedFigure, steps] = await Promise.all([
    origin && isComparable(origin, slo, span, now) ? prometheus.recordedFigure(origin, now) : undefined,
    prometheus.steps(indicator, objectiveToMeasure(slo), passed, now, waitMs),
  ])
  const impossible = impossibleText(sumOf(steps))
  if (impossible) throw new NoData(impossible)
  return { indicator, steps, recordedFigure }
}

/** Reads an SLO's series from Prometheus, or says why there's none. Undefined if the SLO isn't connected. */
export async function loadSeries(
  slo: SloRow,
  span: TimeSpan,
  reader: Reader,
  waitMs?: number,
): Promise<Series | Problem | undefined> {
  if (!slo.indicator) return undefined
  return readSeries(slo, span, reader, waitMs).catch((error: unknown) => {
    if (error instanceof NoData) return { problem: error.message }
    throw error
  })
}
