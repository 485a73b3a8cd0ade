// Reads from Prometheus what the graph of an outage or a period shows: its steps, gaps, peak and counts, and the slice that failed.

import type { Context } from '../../core/context.ts'
import type { Counts, Indicator, Slice, SliceStep, SloBreakdown, Step } from '../../core/services/prometheus.ts'
import { addUp } from '../../lib/lists.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/periods/period.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Clock, TimeSpan } from '../../values/types.ts'
import { type Burn, findBurns } from '../prometheus/burns.ts'
import { ignoring, NoData } from '../prometheus/client.ts'
import {
  countsInSpell,
  findDataGaps,
  floorTo,
  overlapOf,
  SCRAPE_MS,
  stepsWithShare,
  sumOf,
} from '../prometheus/counts.ts'
import { parseIndicator, STEP_MS } from '../prometheus/indicator.ts'
import { prometheusOf } from '../prometheus/prometheus.ts'
import type { Reader } from '../record/reader.ts'
import { passedSpan } from '../slos/measured/measure.ts'
import { loadSeries, objectiveToMeasure } from '../slos/measured/series.ts'
import { type SeriesSource, seriesSource } from './claims.ts'
import { loadBurns } from './find.ts'
import { tryBreakdown } from './load-breakdown.ts'
import type { OutageTimes } from './outage.ts'

export interface GraphData {
  readonly slo: SloRow
  readonly clock: Clock
  readonly shown: TimeSpan
  /** All that Prometheus has for that time, and those of them that are drawn. */
  readonly all: readonly Step[]
  readonly steps: readonly Step[]
  readonly gaps: readonly TimeSpan[]
}

export interface GraphFigures extends OutageTimes, GraphData {
  /** How much of the outage lies in gaps, and the errors that counters which ran on through those have counted. */
  readonly blindMs: Ms
  readonly badInGaps: number
  /** The worst step, and what was counted outside the gaps. Undefined if the outage has no data at all. */
  readonly seen: (Counts & { readonly peak: Step }) | undefined
}

/** How much calm time is shown on each side, at least. */
const MARGIN_MS = 30 * 60_000

export const shareOfStep = ({ bad, total }: Counts): number => Math.min(1, Math.max(0, bad / total))

export const worstOf = <T extends Counts>(steps: readonly T[]): T | undefined =>
  steps.reduce((worst, step) => (worst && shareOfStep(worst) >= shareOfStep(step) ? worst : step), steps[0])

/** The time that an outage's picture shows: the outage with some calm time on each side, in whole steps. */
function spanAround({ from, to }: TimeSpan, now: Ms): TimeSpan {
  const margin = Math.max(MARGIN_MS, (to - from) / 4)
  return { from: floorTo(from - margin, STEP_MS), to: Math.min(now, floorTo(to + margin, STEP_MS) + STEP_MS) }
}

export interface GraphSlice {
  readonly found: SloBreakdown
  readonly slice: Slice
  readonly steps: readonly SliceStep[]
}

/** Loads the lines of the slice that failed. Undefined without one, or if Prometheus doesn't give them. One line then shows all. */
export async function loadGraphSlice(
  found: SloBreakdown | undefined,
  { slo, all: measured, shown, gaps }: GraphData,
  context: Pick<Context, 'prometheus'>,
  waitMs?: number,
): Promise<GraphSlice | undefined> {
  if (found?.finding.kind !== 'slice') return undefined
  const { slice } = found.finding
  const sliceSteps = await prometheusOf(context, slo.workspace)
    .sliceSteps(parseIndicator(slo) as Indicator, slice, shown, waitMs)
    .catch(ignoring(NoData))
  if (!sliceSteps) return undefined
  // The step after a gap has all that counters which ran on have counted in it.
  const blind = [...gaps, ...measured.filter(({ since }) => since !== undefined)]
  const steps = sliceSteps.filter((step) => !blind.some((gap) => overlapOf(step, gap) > 0))
  return steps.some((step) => step.inside.bad > 0 && overlapOf(step, found) > 0) ? { found, slice, steps } : undefined
}

export interface PeriodGraph extends GraphData {
  /** Such as "yesterday". */
  readonly when: string
  /** Each with the number of the incident that accounts for it. */
  readonly burns: readonly (Burn & { readonly incident: number | undefined })[]
  readonly slice: GraphSlice | undefined
}

/** Over a longer time, the steps of a slice would be too long to show an outage. */
const LONGEST_SLICED_MS = 25 * HOUR_MS

/** The slice that failed, but only for a short period with one burn. */
async function loadPeriodSlice(
  data: GraphData,
  burns: readonly Burn[],
  source: SeriesSource,
): Promise<GraphSlice | undefined> {
  const [only] = burns
  if (!only || burns.length > 1 || data.shown.to - data.shown.from > LONGEST_SLICED_MS) return undefined
  const found = await tryBreakdown(data.slo, { from: only.from, to: only.to, isOutage: true }, source)
  return loadGraphSlice(found, data, source)
}

/** Loads a span's steps, or a sentence on why there are none. One that has only begun is drawn if no whole one `isWanted`. */
async function loadGraphData(
  slo: SloRow,
  span: TimeSpan,
  isWanted: (step: Step) => boolean,
  reader: Reader,
  waitMs?: number,
): Promise<GraphData | string> {
  const series = await loadSeries(slo, span, reader, waitMs)
  if (series && 'problem' in series) return series.problem
  const inSpan = series?.steps.filter((step) => overlapOf(step, span) > 0) ?? []
  const last = inSpan.at(-1)
  if (!last) return `Prometheus shows no data for ${slo.name} at that time.`
  // A step that has only begun may have no scrape yet, and that's no gap.
  const isUnscraped = inSpan.length > 1 && last.total === 0 && reader.now - last.from < 2 * SCRAPE_MS
  const shown = isUnscraped ? { ...span, to: last.from } : span
  const all = isUnscraped ? inSpan.slice(0, -1) : inSpan
  const drawable = stepsWithShare(all)
  // It may also lack a scrape's errors, so its share would look like a recovery or a new peak.
  const whole = drawable.filter(({ from, to, hasExactEdges }) => to - from === STEP_MS || hasExactEdges)
  const steps = whole.some(isWanted) ? whole : drawable
  return { slo, clock: reader.clock, shown, all, steps, gaps: findDataGaps(drawable, shown) }
}

/** Loads an outage's steps, peak and counts, or a sentence that says why Prometheus gives nothing for that time. */
export async function loadOutageGraph(
  times: OutageTimes,
  reader: Reader,
  waitMs?: number,
): Promise<GraphFigures | string> {
  const { slo, outage, spells } = times
  const timeDown = (span: TimeSpan): Ms => addUp(spells.map((spell) => overlapOf(span, spell)))
  const isInOutage = (span: TimeSpan): boolean => timeDown(span) > 0
  const data = await loadGraphData(slo, spanAround(outage, reader.now), isInOutage, reader, waitMs)
  if (typeof data === 'string') return data
  const peak = worstOf(data.steps.filter(isInOutage))
  const afterGaps = data.all.filter(({ since, to }) => since !== undefined && isInOutage({ from: since, to }))
  return {
    ...times,
    ...data,
    blindMs: addUp(data.gaps.map(timeDown)),
    badInGaps: Math.round(sumOf(afterGaps).bad),
    seen: peak && { ...sumOf(spells.map((spell) => countsInSpell(spell, data.all))), peak },
  }
}

/** When a running outage's errors stopped, if over five healthy minutes with requests have followed. A dead service has none. */
export function calmSince({ slo, outage, all, shown, isRunning }: GraphFigures): Ms | undefined {
  const burn = findBurns(all, objectiveToMeasure(slo).allowed).findLast((each) => overlapOf(each, outage) > 0)
  if (!isRunning || !burn || burn.isInGap || (all.at(-1)?.to ?? 0) - burn.to <= STEP_MS) return undefined
  const answering = all.filter(({ total }) => total > 0)
  return findDataGaps(answering, shown).some(({ to }) => to > burn.to) ? undefined : burn.to
}

/** Loads a period's steps, with the burns that /slo burns lists. Rejects with NoData. */
export async function loadPeriodGraph(slo: SloRow, period: Period, reader: Reader): Promise<PeriodGraph> {
  const data = await loadGraphData(slo, passedSpan(period, reader.now), () => true, reader)
  if (typeof data === 'string') throw new NoData(data)
  const [loaded] = await loadBurns([slo], period, reader)
  const burns =
    typeof loaded === 'object' ? loaded.burns.map((burn) => ({ ...burn, incident: burn.incident?.number })) : []
  return { ...data, when: period.text, burns, slice: await loadPeriodSlice(data, burns, seriesSource(reader)) }
}
