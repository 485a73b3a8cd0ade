// Builds the picture of an outage from Prometheus' figures and its review's lines, and says the same in words.

import type { GraphLine, GraphMark, OutageGraph } from '../../../../core/pictures/outage-graph.ts'
import { canDraw } from '../../../../core/pictures/svg.ts'
import { plainText } from '../../../../core/replies/plain-text.ts'
import { type Block, bold, compact, type Span, spans } from '../../../../core/reply.ts'
import type { Counts, TimeSpan } from '../../../../core/services/prometheus.ts'
import { countText, percentText } from '../../../../format/numbers.ts'
import { capitalized, oneLine, shortened } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { STEP_MS } from '../../../../prometheus/indicator.ts'
import { overlapOf } from '../../../../prometheus/steps.ts'
import type { Ms, ReviewLine } from '../../../../store/schema.ts'
import { sharedWords } from '../../../../values/best-matches.ts'
import { dateText } from '../../../../values/day.ts'
import { REMEDIES } from '../../../../values/review/kinds.ts'
import { DAY_MS, localOf } from '../../../../values/time.ts'
import { clockText, timeText } from '../../../../values/time-text.ts'
import { findingLine, sliceText } from '../../slo/breakdown-text.ts'
import { tookText } from '../../slo/incident.ts'
import { allowedErrorRate, countsRequests } from '../../slo/measured.ts'
import { countsText, failedText } from '../../slo/measured-text.ts'
import { titleOfLine } from '../record/cause-and-fix.ts'
import { linesOfKind, type Review } from '../record/review.ts'
import { type TimelineEvent, timelineItems } from '../timeline/events.ts'
import { type GraphData, type GraphFigures, shareOfStep, worstOf } from './graph-figures.ts'
import type { GraphSlice } from './graph-slice.ts'
import { endText } from './measured-outage.ts'
import { fileName } from './postmortem-parts.ts'

export const MOST_MARKS = 6
/** A step is at least two pixels wide. */
const MOST_STEPS = 300
const LONGEST_LINE = 100

const FIX_LABEL = 'fix:'

/** The plot shows the start and the end anyway, so their lines come last. */
function importance({ role, line, text }: TimelineEvent): number {
  // A fix that was typed with its time is kept as a line of the timeline.
  if (text.toLowerCase().startsWith(FIX_LABEL)) return 3
  if (role === 'start' || role === 'end') return 0
  return role || line?.kind !== 'timeline' ? 2 : 1
}

interface Marked {
  readonly at: Ms
  readonly text: string
}

/** A time of day without a zone or a "pm" after it. */
const BARE_TIME = /(?<![\d:])([01]?\d|2[0-3]):([0-5]\d)(?![\d:]|\s*(?:[ap]\.?m\b|[A-Z]{2}|[+-]\d))/g

/** A typed line only has its time in its words. That's taken if it's their only one, and the picture has it once. */
function timeOfLine({ happenedAt, text }: ReviewLine, { from, to }: TimeSpan, zone: string): Ms | undefined {
  if (happenedAt !== null) return happenedAt
  const [time, other] = text.matchAll(BARE_TIME)
  if (!time || other || to - from > DAY_MS) return undefined
  const sameDay = localOf(from, zone).withPlainTime({ hour: Number(time[1]), minute: Number(time[2]) })
  return (sameDay.epochMilliseconds < from ? sameDay.add({ days: 1 }) : sameDay).epochMilliseconds
}

/** What set it off and what people did come first. The review only has the lines that may be read where it's asked for. */
function linesIn(shown: TimeSpan, review: Review): Marked[] {
  const { zone } = review.clock
  const turns = linesOfKind(review, 'trigger', ...REMEDIES).flatMap((line) => {
    const at = timeOfLine(line, shown, zone)
    return at === undefined ? [] : { at, line }
  })
  const isTurn = ({ line, at, text }: TimelineEvent): boolean =>
    turns.some((turn) => turn.line.id === line?.id || (turn.at === at && sharedWords(turn.line.text, text) > 0))
  const others = timelineItems(review).flatMap(({ event }) => (event.line && !isTurn(event) ? event : []))
  // Of many tries, the last ones would otherwise push the fix out.
  const isTry = ({ line }: (typeof turns)[number]): number => Number(line.kind === 'tried')
  const wordsOf = (at: Ms, { text }: ReviewLine): string =>
    text.replace(new RegExp(`^(?:at )?${clockText(at, zone)},? | at ${clockText(at, zone)}$`), '')
  return [
    ...turns
      .toSorted((a, b) => isTry(a) - isTry(b))
      .map(({ at, line }) => ({ at, text: `${titleOfLine(line, review)}: ${wordsOf(at, line)}` })),
    ...others.sort((a, b) => importance(b) - importance(a)),
  ]
    .filter(({ at }) => at >= shown.from && at <= shown.to)
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.at - b.at)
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

/** Such as "yesterday 14:02 UTC to 14:32". */
export function whenText({ outage: { from, to }, isRunning, isVague, status: { clock } }: GraphFigures): string {
  const start = timeText(from, clock)
  const end = endText({ from, to }, clock)
  if (isVague) return `some time between ${start} and ${isRunning ? 'now' : end}`
  return isRunning ? `since ${start}` : `${start} to ${end}`
}

/** Whether the outage left no trace in the counters. A share of 0% would then say that it didn't happen. */
const showsNothing = ({ seen, status }: GraphFigures): boolean =>
  !seen || shareOfStep(seen.peak) <= allowedErrorRate(status)

function gapText({ blindMs, badInGaps, seen, status }: GraphFigures): string {
  if (blindMs === 0) return seen ? '' : 'Prometheus has no data for it yet.'
  const counted =
    badInGaps > 0 && countsRequests(status) && `, in which another ${countText(badInGaps)} ${failedText(status)}`
  const gap = `Prometheus shows a gap for ${seen ? tookText(blindMs) : 'all'} of it`
  return counted ? `${gap}${counted}.` : `${gap}, and I can't tell what failed then.`
}

/** What Prometheus counted, and what it didn't see. Beside a slice, the peak of all requests would only confuse. */
export function findingText(figures: GraphFigures, withPeak = true): string {
  const { seen, status, blindMs, isRunning, isVague } = figures
  if (!seen || showsNothing(figures))
    return blindMs > 0 || !seen
      ? gapText(figures)
      : 'Prometheus shows nothing unusual then, so the failure may have been in front of the service.'
  const { bad, total, peak } = seen
  const when = (isVague && ' in all that time') || (isRunning ? ' so far' : '')
  const counts = `${countsRequests(status) ? '' : 'it had '}${countsText(status, bad, total)}${when}`
  const worst = `a peak of ${percentText(shareOfStep(peak))} around ${clockText(peak.from, status.clock.zone)}`
  return compact([`Going by Prometheus, ${counts}${withPeak ? `, with ${worst}` : ''}.`, gapText(figures)]).join(' ')
}

function edgeWords({ isRunning, isVague }: GraphFigures): readonly [start: string, end: string] {
  const [start, end] = isVague ? ['earliest', 'latest'] : ['start', 'end']
  return [start, isRunning ? 'now' : end]
}

export const outageText = (figures: GraphFigures, slice: GraphSlice | undefined): Span[] => [
  ...spans(bold(`${figures.status.slo.name}, ${whenText(figures)}.`), ` ${findingText(figures, !slice)}`),
  ...(slice ? spans(' ', ...findingLine(slice.found)) : []),
]

/** Gives a time its place in the picture. */
export const placeIn =
  ({ from, to }: TimeSpan) =>
  (at: Ms): number =>
    Math.min(1, Math.max(0, (at - from) / (to - from)))

/** @param worst the step to mark as the peak, unless the slice has its own */
export function linesOf(
  { status, shown, steps, gaps }: GraphData,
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
  const what = countsRequests(status) ? `requests that ${failedText(status)}` : 'the time down'
  return {
    unit: `Share of ${what}, by ${length === STEP_MS ? 'five minutes' : tookText(length)}`,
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

/** @param review has people's names in place of their mentions */
export function graphPicture(figures: GraphFigures, slice: GraphSlice | undefined, review: Review): Block {
  const { status, outage, shown, seen } = figures
  const { slo, clock } = status
  const place = placeIn(shown)
  const day = dateText(outage.from, clock.zone)
  const timeLabel = (at: Ms): string =>
    `${dateText(at, clock.zone) === day ? '' : `${dateText(at, clock.zone)} `}${clockText(at, clock.zone)}`
  const timeMark = (at: Ms, word = ''): GraphMark => ({ at: place(at), text: `${word} ${timeLabel(at)}`.trim() })
  const [start, end] = edgeWords(figures)
  const lines = linesIn(shown, review).map(({ at, text }) => ({
    at,
    text: shortened(oneLine(text.startsWith(FIX_LABEL) ? capitalized(text) : text), LONGEST_LINE),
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
  return { kind: 'picture', name: fileName(review, 'graph').replace(/\.md$/, '.png'), overview, alt: alt.join('\n') }
}
