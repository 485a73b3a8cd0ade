// Says in words what a graph shows.

import { bold, compact, type Span, spans } from '../../core/reply.ts'
import { countText, percentText } from '../../lib/format/numbers.ts'
import { clockText, timeText } from '../../values/time-text.ts'
import { lengthText } from '../record/describe.ts'
import { isGauge, objectiveToMeasure } from '../slos/measured/series.ts'
import { findingLine } from './breakdown-text.ts'
import { countedText, failedText } from './counts-text.ts'
import { type GraphFigures, shareOfStep } from './graph-figures.ts'
import type { GraphSlice } from './graph-slice.ts'
import { endText } from './spans.ts'

/** Such as "yesterday 14:02 UTC to 14:32". */
export function whenText({ outage: { from, to }, isRunning, isVague, clock }: GraphFigures): string {
  const start = timeText(from, clock)
  const end = endText({ from, to }, clock)
  if (isVague) return `around its reports, from ${start} to ${isRunning ? 'now' : end}`
  return isRunning ? `since ${start}` : `${start} to ${end}`
}

/** Whether the outage left no trace in the counters. A share of 0% would then say that it didn't happen. */
export const showsNothing = ({ seen, slo }: GraphFigures): boolean =>
  !seen || shareOfStep(seen.peak) <= objectiveToMeasure(slo).allowed

function gapText({ blindMs, badInGaps, seen, slo }: GraphFigures): string {
  if (blindMs === 0) return seen ? '' : 'Prometheus has no data for it yet.'
  const counted = badInGaps > 0 && !isGauge(slo) && `, in which another ${countText(badInGaps)} ${failedText(slo)}`
  const gap = `Prometheus shows a gap for ${seen ? lengthText(blindMs) : 'all'} of it`
  return counted ? `${gap}${counted}.` : `${gap}, and I can't tell what failed then.`
}

/** What Prometheus counted, and what it didn't see. Beside a slice, the peak of all requests would only confuse. */
export function findingText(figures: GraphFigures, withPeak = true): string {
  const { seen, slo, clock, blindMs, isRunning, isVague } = figures
  if (!seen || showsNothing(figures))
    return blindMs > 0 || !seen
      ? gapText(figures)
      : 'Prometheus shows nothing unusual then, so the failure may have been in front of the service.'
  const { bad, total, peak } = seen
  const when = (isVague && ' in that time') || (isRunning ? ' so far' : '')
  const counts = `${countedText(slo, { bad, total })}${when}`
  const worst = `a peak of ${percentText(shareOfStep(peak))} around ${clockText(peak.from, clock.zone)}`
  return compact([`Going by Prometheus, ${counts}${withPeak ? `, with ${worst}` : ''}.`, gapText(figures)]).join(' ')
}

export const outageText = (figures: GraphFigures, slice: GraphSlice | undefined): Span[] => [
  ...spans(bold(`${figures.slo.name}, ${whenText(figures)}.`), ` ${findingText(figures, !slice)}`),
  ...(slice ? spans(' ', ...findingLine(slice.found)) : []),
]
