// The words, the picture and the JSON of a graph.
//
// An outage's graph marks the entries of its review, and a period's its largest burns.

import { z } from 'zod'
import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { GraphLine, GraphMark, OutageGraph } from '../../core/pictures/outage-graph.ts'
import { canDraw } from '../../core/pictures/svg.ts'
import { plainText } from '../../core/replies/plain-text.ts'
import { type Block, bold, buttons, compact, type Reply, type Span, spans, text } from '../../core/reply.ts'
import type { Counts } from '../../core/services/prometheus.ts'
import { countText, percentText, plural } from '../../lib/format/numbers.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { addUp } from '../../lib/lists.ts'
import type { Entry } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../values/time.ts'
import { clockText, isoText, timeText } from '../../values/time-text.ts'
import type { TimeSpan } from '../../values/types.ts'
import { largestBurns } from '../prometheus/burns.ts'
import { overlapOf, sumOf } from '../prometheus/counts.ts'
import { STEP_MS } from '../prometheus/indicator.ts'
import { lengthText } from '../record/describe.ts'
import { entryTitle, REMEDIES } from '../record/entry-kinds.ts'
import { isGauge, objectiveToMeasure } from '../slos/measured/series.ts'
import { findingLine, sliceText } from './breakdown-reply.ts'
import {
  type GraphData,
  type GraphFigures,
  type GraphSlice,
  type PeriodGraph,
  shareOfStep,
  worstOf,
} from './load-graph.ts'
import { countedText, endText, failedText } from './outage.ts'

/** Such as "yesterday 14:02 UTC to 14:32". */
function whenText({ outage: { from, to }, isRunning, isVague, clock }: GraphFigures): string {
  const start = timeText(from, clock)
  const end = endText({ from, to }, clock)
  if (isVague) return `around its reports, from ${start} to ${isRunning ? 'now' : end}`
  return isRunning ? `since ${start}` : `${start} to ${end}`
}

/** Whether the outage left no trace in the counters. A share of 0% would then say that it didn't happen. */
const showsNothing = ({ seen, slo }: GraphFigures): boolean =>
  !seen || shareOfStep(seen.peak) <= objectiveToMeasure(slo).allowed

/** Says how much of an outage Prometheus didn't see. Empty if it saw all of it. */
function gapText({ blindMs, badInGaps, seen, slo }: GraphFigures): string {
  if (blindMs === 0) return seen ? '' : 'Prometheus has no data for it yet.'
  const gap = `Prometheus shows a gap for ${seen ? lengthText(blindMs) : 'all'} of it`
  if (badInGaps > 0 && !isGauge(slo)) return `${gap}, in which another ${countText(badInGaps)} ${failedText(slo)}.`
  return `${gap}, and I can't tell what failed then.`
}

/** What Prometheus counted, and what it didn't see. Beside a slice, the peak of all requests would only confuse. */
function findingText(figures: GraphFigures, withPeak: boolean): string {
  const { seen, slo, clock, blindMs, isRunning, isVague } = figures
  if (!seen || (showsNothing(figures) && blindMs > 0)) return gapText(figures)
  if (showsNothing(figures))
    return 'Prometheus shows nothing unusual then, so the failure may have been in front of the service.'
  const soFar = isRunning ? ' so far' : ''
  const when = isVague ? ' in that time' : soFar
  const peak = withPeak
    ? `, with a peak of ${percentText(shareOfStep(seen.peak))} around ${clockText(seen.peak.from, clock.zone)}`
    : ''
  return compact([`Going by Prometheus, ${countedText(slo, seen)}${when}${peak}.`, gapText(figures)]).join(' ')
}

export const outageText = (figures: GraphFigures, slice: GraphSlice | undefined): Span[] => [
  ...spans(bold(`${figures.slo.name}, ${whenText(figures)}.`), ` ${findingText(figures, !slice)}`),
  ...(slice ? spans(' ', ...findingLine(slice.found)) : []),
]

const MOST_MARKS = 6
/** A step is at least two pixels wide. */
const MOST_STEPS = 300
const LONGEST_LINE = 100

interface Marked {
  readonly at: Ms
  readonly text: string
}

/** A text without its emoji, or empty if our font can't draw it. That has typographic marks, but not every script. */
function drawableText(text: string): string {
  const bare = oneLine(text.replace(/\p{Extended_Pictographic}|\uFE0F|\u200D/gu, ' ')).trim()
  return canDraw(bare.replace(/[‘’“”–—…→·×°€£]/g, '')) ? bare : ''
}

/** Joins neighbouring steps of a long outage, each group as bad as its worst. No group reaches across a gap. */
function thinned(steps: readonly (TimeSpan & Counts)[], { from, to }: TimeSpan) {
  const groups: (TimeSpan & { share: number })[] = []
  for (const step of steps) {
    const last = groups.at(-1)
    const joins = last?.to === step.from && last.to - last.from < (to - from) / MOST_STEPS
    if (joins) groups[groups.length - 1] = { ...last, to: step.to, share: Math.max(last.share, shareOfStep(step)) }
    else groups.push({ from: step.from, to: step.to, share: shareOfStep(step) })
  }
  return groups
}

/** Gives a time its place across the picture, from 0 to 1. */
const placeIn =
  ({ from, to }: TimeSpan) =>
  (at: Ms): number =>
    Math.min(1, Math.max(0, (at - from) / (to - from)))

/** The lines, gaps and peak of a picture. With a slice, that has its own line and peak, and otherwise `worst` is the peak. */
function linesOf(
  { slo, shown, steps, gaps }: GraphData,
  slice: GraphSlice | undefined,
  worst: (TimeSpan & Counts) | undefined,
  peakWord = 'peak',
): Pick<OutageGraph, 'unit' | 'steps' | 'slice' | 'gaps' | 'peak'> {
  const place = placeIn(shown)
  const placeSpan = ({ from, to }: TimeSpan) => ({ from: place(from), to: place(to) })
  const line = (counted: readonly (TimeSpan & Counts)[]): GraphLine =>
    thinned(counted, shown).map((step) => ({ ...placeSpan(step), share: step.share }))
  const sideOf = (side: 'inside' | 'outside') =>
    (slice?.steps ?? []).flatMap(({ from, to, [side]: counts }) => (counts.total > 0 ? { from, to, ...counts } : []))
  const peak = slice ? worstOf(sideOf('inside').filter((step) => overlapOf(step, slice.found) > 0)) : worst
  const stepLength = slice?.steps[0] ? slice.steps[0].to - slice.steps[0].from : STEP_MS
  const measure = isGauge(slo) ? 'the time down' : `requests that ${failedText(slo)}`
  return {
    unit: `Share of ${measure}, by ${stepLength === STEP_MS ? 'five minutes' : lengthText(stepLength)}`,
    steps: line(slice ? sideOf('inside') : steps),
    slice: slice && {
      name: drawableText(sliceText(slice.slice)) || 'where it failed',
      rest: line(sideOf('outside')),
    },
    gaps: gaps.map(placeSpan),
    peak: peak && {
      at: place((peak.from + peak.to) / 2),
      share: shareOfStep(peak),
      text: `${peakWord} ${percentText(shareOfStep(peak))}`,
    },
  }
}

/** Draws an outage, with the review's entries in `marked`, which are in order. */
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
  const [start, end] = figures.isVague ? ['from', 'to'] : ['start', 'end']
  const lines = marked.map(({ at, text }) => ({ at, text: shortened(oneLine(text), LONGEST_LINE) }))
  const peak = seen && !showsNothing(figures) ? seen.peak : undefined
  const overview: OutageGraph = {
    title: `${drawableText(slo.name) || 'Outage'}, ${day} (${zoneLabel(clock.zone)})`,
    ...linesOf(figures, slice, peak, figures.blindMs > 0 ? 'peak seen' : 'peak'),
    spells: figures.spells.map(({ from, to }) => ({ from: place(from), to: place(to) })),
    edges: [timeMark(outage.from, start), timeMark(outage.to, figures.isRunning ? 'now' : end)],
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

/** A time of day without a zone or a "pm" after it. */
const BARE_TIME = /(?<![\d:])([01]?\d|2[0-3]):([0-5]\d)(?![\d:]|\s*(?:[ap]\.?m\b|[A-Z]{2}|[+-]\d))/g

/** When an entry happened. For a typed one, that's the only time in its words, if the picture shows a day at most. */
function timeOfEntry(
  { happenedAt, text }: Pick<Entry, 'happenedAt' | 'text'>,
  { from, to }: TimeSpan,
  zone: string,
): Ms | undefined {
  if (happenedAt !== null) return happenedAt
  const [time, other] = text.matchAll(BARE_TIME)
  if (!time || other || to - from > DAY_MS) return undefined
  const sameDay = localOf(from, zone).withPlainTime({ hour: Number(time[1]), minute: Number(time[2]) })
  return (sameDay.epochMilliseconds < from ? sameDay.add({ days: 1 }) : sameDay).epochMilliseconds
}

const isFix = ({ kind }: Entry): boolean => kind !== 'tried' && REMEDIES.includes(kind)

/** Ranks an entry for a mark: trigger and fix first. The plot shows the start and the end anyway, so their entries come last. */
function importance(entry: Entry): number {
  if (entry.kind === 'trigger' || isFix(entry)) return 4
  if (entry.kind === 'tried') return 3
  if (entry.role === 'start' || entry.role === 'end') return 0
  return entry.role || entry.kind !== 'timeline' ? 2 : 1
}

/** An entry's mark. Its time is printed before it, so "rolled back at 14:10" becomes "rolled back". */
function markOf(entry: Entry, at: Ms, zone: string): Marked {
  const time = clockText(at, zone)
  const words = entry.text.replace(new RegExp(`^(?:at )?${time},? | at ${time}$`), '')
  return { at, text: entry.kind === 'timeline' ? words : `${entryTitle(entry.kind)}: ${words}` }
}

/** The most important entries whose times lie in the picture, in order. */
export function marksIn(shown: TimeSpan, entries: readonly Entry[], zone: string): Marked[] {
  const timed = entries.flatMap((entry) => {
    const isTriggerOrRemedy = entry.kind === 'trigger' || REMEDIES.includes(entry.kind)
    const at = isTriggerOrRemedy ? timeOfEntry(entry, shown, zone) : entry.happenedAt
    return typeof at === 'number' && at >= shown.from && at <= shown.to ? { entry, at } : []
  })
  return timed
    .sort((a, b) => importance(b.entry) - importance(a.entry))
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.at - b.at)
    .map(({ entry, at }) => markOf(entry, at, zone))
}

const MOST_TICKS = 5

const gapLength = ({ gaps, shown }: GraphData): Ms => addUp(gaps.map((gap) => overlapOf(gap, shown)))

function periodText(graph: PeriodGraph): Span[] {
  const { slo, when, all, burns, slice } = graph
  const counts = countedText(slo, sumOf(all))
  const gapMs = gapLength(graph)
  return [
    ...spans(
      bold(`${slo.name}, ${when}.`),
      ` Going by Prometheus, ${counts}${burns[0] ? `, with ${plural(burns.length, 'burn')}` : ''}.`,
      gapMs > 0 && ` It has no data for ${lengthText(gapMs)}.`,
    ),
    ...(slice ? spans(' ', ...findingLine(slice.found)) : []),
  ]
}

/** The labels of the time axis: whole hours, or midnights for a period of several days. */
function ticksOf({ shown: { from, to }, clock }: GraphData): { at: Ms; text: string }[] {
  const isDays = to - from > 2 * DAY_MS
  const unitsPerTick = Math.ceil((to - from) / (isDays ? DAY_MS : HOUR_MS) / MOST_TICKS)
  const interval = isDays
    ? { days: unitsPerTick }
    : { hours: [1, 2, 3, 6, 12].find((hours) => hours >= unitsPerTick) ?? 12 }
  const ticks = []
  for (let time = localOf(from, clock.zone).startOfDay(); time.epochMilliseconds <= to; time = time.add(interval)) {
    const at = time.epochMilliseconds
    if (at >= from) ticks.push({ at, text: (time.hour === 0 ? dateText : clockText)(at, clock.zone) })
  }
  return ticks[1] ? ticks : [from, to].map((at) => ({ at, text: clockText(at, clock.zone) }))
}

function burnText(burn: PeriodGraph['burns'][number], { clock, slice }: PeriodGraph): string {
  const took = lengthText(burn.to - burn.from)
  const size = burn.isInGap
    ? `errors in a gap of ${took}`
    : `${percentText(burn.bad / burn.total)}${slice ? ' of all requests' : ''} for ${took}`
  const start = `${dateText(burn.from, clock.zone)} ${clockText(burn.from, clock.zone)}`
  return compact([`${start}: ${size}`, burn.incident !== undefined && `(#${burn.incident})`]).join(' ')
}

function periodPicture(graph: PeriodGraph): Block {
  const { slo, clock, shown, burns, steps } = graph
  const place = placeIn(shown)
  const largest = largestBurns(burns, MOST_MARKS, ({ bad }) => bad)
  const marks = largest.map((burn) => ({ at: place(burn.from), text: burnText(burn, graph) }))
  const days = [...new Set([shown.from, shown.to - 1].map((at) => dateText(at, clock.zone)))].join(' to ')
  const overview: OutageGraph = {
    title: `${drawableText(slo.name) || 'Errors'}, ${days} (${zoneLabel(clock.zone)})`,
    ...linesOf(graph, graph.slice, burns[0] && worstOf(steps)),
    spells: [],
    edges: [],
    limits: ticksOf(graph).map(({ at, text }) => ({ at: place(at), text })),
    marks,
  }
  const alt = [`A graph of ${plainText(periodText(graph))}`, ...marks.map(({ text }) => text)].join('\n')
  return { kind: 'picture', name: `graph-${localOf(shown.from, clock.zone).toPlainDate()}.png`, overview, alt }
}

/** The graph of a period. `period` is as it was typed, for the button that lists its burns. */
export function periodReply(
  graph: PeriodGraph,
  period: string,
  context: Pick<Context, 'button'>,
): Reply<GraphAnswer> {
  const { slo, all, shown, steps, burns } = graph
  const peak = worstOf(steps)
  return {
    blocks: [
      text(...periodText(graph)),
      periodPicture(graph),
      ...buttons([
        burns.length > 0 && context.button('List the burns', sloCall('burns', { name: slo.name, period: period })),
      ]),
    ],
    answer: graphJson(graph, shown, peak && { ...sumOf(all), peak }, gapLength(graph)),
  }
}

export const graphAnswer = z.strictObject({
  type: z.literal('outage-graph'),
  name: z.string(),
  /** The outage's start and end, all the time in which it may have run, or the period. */
  from: z.string(),
  to: z.string(),
  /** The share that failed in its worst five minutes. Like the counts, it's null if the whole outage lies in a gap. */
  peakRatio: z.number().nullable(),
  badEvents: z.number().nullable(),
  totalEvents: z.number().nullable(),
  gapSeconds: z.number(),
})

export type GraphAnswer = z.infer<typeof graphAnswer>

export function graphJson(
  { slo }: GraphData,
  span: TimeSpan,
  seen: GraphFigures['seen'],
  blindMs: number,
): GraphAnswer {
  return {
    type: 'outage-graph',
    name: slo.name,
    from: isoText(span.from),
    to: isoText(span.to),
    peakRatio: seen ? shareOfStep(seen.peak) : null,
    badEvents: seen ? Math.round(seen.bad) : null,
    totalEvents: seen ? Math.round(seen.total) : null,
    gapSeconds: blindMs / 1000,
  }
}
