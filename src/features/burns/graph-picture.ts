// Builds the picture of an outage from Prometheus' figures and its review's lines.

import type { GraphLine, GraphMark, OutageGraph } from '../../core/pictures/outage-graph.ts'
import { canDraw } from '../../core/pictures/svg.ts'
import { plainText } from '../../core/replies/plain-text.ts'
import type { Block } from '../../core/reply.ts'
import type { Counts } from '../../core/services/prometheus.ts'
import { percentText } from '../../lib/format/numbers.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import { zoneLabel } from '../../lib/format/zone.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { clockText } from '../../values/time-text.ts'
import type { TimeSpan } from '../../values/types.ts'
import { STEP_MS } from '../prometheus/indicator.ts'
import { overlapOf } from '../prometheus/steps.ts'
import { lengthText } from '../record/describe.ts'
import { isGauge } from '../slos/measured/series.ts'
import { sliceText } from './breakdown-text.ts'
import { failedText } from './counts-text.ts'
import { type GraphData, type GraphFigures, shareOfStep, worstOf } from './graph-figures.ts'
import type { GraphSlice } from './graph-slice.ts'
import { outageText, showsNothing } from './graph-text.ts'

export const MOST_MARKS = 6
/** A step is at least two pixels wide. */
const MOST_STEPS = 300
const LONGEST_LINE = 100

export interface Marked {
  readonly at: Ms
  readonly text: string
}

/** Our font has typographic marks, but neither emoji nor every script. */
export function drawableText(text: string): string {
  const bare = oneLine(text.replace(/\p{Extended_Pictographic}|\uFE0F|\u200D/gu, ' ')).trim()
  return canDraw(bare.replace(/[‘’“”–—…→·×°€£]/g, '')) ? bare : ''
}

/** Joins neighbouring steps of a long outage, each group as bad as its worst. No group reaches across a gap. */
function thinned(
  steps: readonly (TimeSpan & Counts)[],
  { from, to }: TimeSpan,
): (TimeSpan & { readonly share: number })[] {
  const groups: (TimeSpan & { share: number })[] = []
  for (const step of steps) {
    const last = groups.at(-1)
    const joins = last?.to === step.from && last.to - last.from < (to - from) / MOST_STEPS
    if (joins) groups[groups.length - 1] = { ...last, to: step.to, share: Math.max(last.share, shareOfStep(step)) }
    else groups.push({ from: step.from, to: step.to, share: shareOfStep(step) })
  }
  return groups
}

function edgeWords({ isRunning, isVague }: GraphFigures): readonly [start: string, end: string] {
  const [start, end] = isVague ? ['from', 'to'] : ['start', 'end']
  return [start, isRunning ? 'now' : end]
}

/** Gives a time its place in the picture. */
export const placeIn =
  ({ from, to }: TimeSpan) =>
  (at: Ms): number =>
    Math.min(1, Math.max(0, (at - from) / (to - from)))

/** @param worst the step to mark as the peak, unless the slice has its own */
export function linesOf(
  { slo, shown, steps, gaps }: GraphData,
  slice: GraphSlice | undefined,
  worst: (TimeSpan & Counts) | undefined,
  peakWord = 'peak',
): Pick<OutageGraph, 'unit' | 'steps' | 'slice' | 'gaps' | 'peak'> {
  const place = placeIn(shown)
  const stretch = ({ from, to }: TimeSpan) => ({ from: place(from), to: place(to) })
  const line = (own: readonly (TimeSpan & Counts)[]): GraphLine =>
    thinned(own, shown).map((step) => ({ ...stretch(step), share: step.share }))
  const sideOf = (side: 'inside' | 'outside') =>
    (slice?.steps ?? []).flatMap(({ from, to, [side]: counts }) => (counts.total > 0 ? { from, to, ...counts } : []))
  const peak = slice ? worstOf(sideOf('inside').filter((step) => overlapOf(step, slice.found) > 0)) : worst
  const length = slice?.steps[0] ? slice.steps[0].to - slice.steps[0].from : STEP_MS
  const what = isGauge(slo) ? 'the time down' : `requests that ${failedText(slo)}`
  return {
    unit: `Share of ${what}, by ${length === STEP_MS ? 'five minutes' : lengthText(length)}`,
    steps: line(slice ? sideOf('inside') : steps),
    slice: slice && { name: drawableText(sliceText(slice.slice)) || 'where it failed', rest: line(sideOf('outside')) },
    gaps: gaps.map(stretch),
    peak: peak && {
      at: place((peak.from + peak.to) / 2),
      share: shareOfStep(peak),
      text: `${peakWord} ${percentText(shareOfStep(peak))}`,
    },
  }
}

/** @param marked the review's lines, in order */
export function outagePicture(
  figures: GraphFigures,
  slice: GraphSlice | undefined,
  marked: readonly Marked[],
  name: string,
): Block {
  const { slo, clock, outage, shown, seen } = figures
  const place = placeIn(shown)
  const day = dateText(outage.from, clock.zone)
  const timeLabel = (at: Ms): string =>
    `${dateText(at, clock.zone) === day ? '' : `${dateText(at, clock.zone)} `}${clockText(at, clock.zone)}`
  const timeMark = (at: Ms, word = ''): GraphMark => ({ at: place(at), text: `${word} ${timeLabel(at)}`.trim() })
  const [start, end] = edgeWords(figures)
  const lines = marked.map(({ at, text }) => ({
    at,
    text: shortened(oneLine(text), LONGEST_LINE),
  }))
  const zone = zoneLabel(clock.zone)
  const peak = seen && !showsNothing(figures) ? seen.peak : undefined
  const overview: OutageGraph = {
    title: `${drawableText(slo.name) || 'Outage'}, ${day} (${zone})`,
    ...linesOf(figures, slice, peak, figures.blindMs > 0 ? 'peak seen' : 'peak'),
    spells: figures.spells.map(({ from, to }) => ({ from: place(from), to: place(to) })),
    edges: [timeMark(outage.from, start), timeMark(outage.to, end)],
    limits: [timeMark(shown.from), timeMark(shown.to)],
    marks: lines.map(({ at, text }) => ({
      at: place(at),
      text: `${timeLabel(at)} ${drawableText(text) || '(see the review)'}`,
    })),
  }
  const alt = [
    `A graph of ${plainText(outageText(figures, slice))}`,
    ...lines.map(({ at, text }) => `${timeLabel(at)}: ${text}`),
  ]
  return { kind: 'picture', name, overview, alt: alt.join('\n') }
}
