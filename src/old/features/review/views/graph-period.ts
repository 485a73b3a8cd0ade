// The graph of a period: the share that failed all through it, with its largest burns marked.

import type { OutageGraph } from '../../../../core/pictures/outage-graph.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { plainText } from '../../../../core/replies/plain-text.ts'
import { type Block, bold, compact, type Span, spans } from '../../../../core/reply.ts'
import { percentText, plural } from '../../../../format/numbers.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import type { Burn } from '../../../../prometheus/burns.ts'
import { overlapOf, sumOf } from '../../../../prometheus/steps.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import type { Period } from '../../../../values/budget-period.ts'
import { dateText } from '../../../../values/day.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../../../values/time.ts'
import { clockText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import { tryBreakdown } from '../../slo/breakdown.ts'
import { findingLine } from '../../slo/breakdown-text.ts'
import { loadStatus } from '../../slo/budget-status.ts'
import { tookText } from '../../slo/incident.ts'
import { countsRequests, elapsedSpan, type MeasuredStatus, notableBurns } from '../../slo/measured.ts'
import { countsText } from '../../slo/measured-text.ts'
import { accountsForBurn } from '../../slo/same-outage.ts'
import { type GraphData, graphData, worstOf } from './graph-figures.ts'
import { drawableText, linesOf, MOST_MARKS, placeIn } from './graph-picture.ts'
import { type GraphSlice, loadGraphSlice } from './graph-slice.ts'

export interface PeriodGraph extends GraphData {
  readonly burns: readonly Burn[]
  readonly slice: GraphSlice | undefined
}

/** Over a longer time, the steps of a slice would be too long to show an outage. */
const LONGEST_SLICED_MS = 25 * HOUR_MS
const MOST_TICKS = 5

/** Rejects with NoData. */
export async function loadPeriodGraph(
  slo: SloRow,
  period: Period,
  clock: Clock,
  context: Context,
): Promise<PeriodGraph> {
  const status = (await loadStatus(slo, context, clock, period)) as MeasuredStatus
  const data = graphData(status, elapsedSpan(status))
  const burns = notableBurns(status, status.measured.steps)
  const [only, other] = burns
  const isSliced = only && !other && data.shown.to - data.shown.from <= LONGEST_SLICED_MS
  const found = isSliced
    ? await tryBreakdown(slo, { from: only.from, to: only.to, isOutage: true }, context)
    : undefined
  return { ...data, burns, slice: await loadGraphSlice(found, data, context) }
}

export function periodText({ status, gaps, burns, slice, shown }: PeriodGraph): Span[] {
  const { bad, total } = sumOf(status.measured.steps)
  const counts = `${countsRequests(status) ? '' : 'it had '}${countsText(status, Math.round(bad), Math.round(total))}`
  const gapMs = gaps.reduce((sum, gap) => sum + overlapOf(gap, shown), 0)
  return [
    ...spans(
      bold(`${status.slo.name}, ${status.period.text}.`),
      ` Going by Prometheus, ${counts}${burns[0] ? `, with ${plural(burns.length, 'burn')}` : ''}.`,
      gapMs > 0 && ` It has no data for ${tookText(gapMs)}.`,
    ),
    ...(slice ? spans(' ', ...findingLine(slice.found)) : []),
  ]
}

/** Whole hours, or midnights for a period of several days. */
function ticksOf({ shown: { from, to }, status: { clock } }: GraphData): { at: Ms; text: string }[] {
  const isDays = to - from > 2 * DAY_MS
  const count = Math.ceil((to - from) / (isDays ? DAY_MS : HOUR_MS) / MOST_TICKS)
  const every = isDays ? { days: count } : { hours: [1, 2, 3, 6, 12].find((hours) => hours >= count) ?? 12 }
  const ticks = []
  for (let at = localOf(from, clock.zone).startOfDay(); at.epochMilliseconds <= to; at = at.add(every))
    if (at.epochMilliseconds >= from)
      ticks.push({
        at: at.epochMilliseconds,
        text: (at.hour === 0 ? dateText : clockText)(at.epochMilliseconds, clock.zone),
      })
  return ticks[1] ? ticks : [from, to].map((at) => ({ at, text: clockText(at, clock.zone) }))
}

function burnText(burn: Burn, { status: { incidents, clock }, slice }: PeriodGraph): string {
  const logged = incidents.find((each) => accountsForBurn(each, burn, clock))
  const took = tookText(burn.to - burn.from)
  const size = burn.isInGap
    ? `errors in a gap of ${took}`
    : `${percentText(burn.bad / burn.total)}${slice ? ' of all requests' : ''} for ${took}`
  const start = `${dateText(burn.from, clock.zone)} ${clockText(burn.from, clock.zone)}`
  return compact([`${start}: ${size}`, logged && `(#${logged.number})`]).join(' ')
}

export function periodPicture(graph: PeriodGraph): Block {
  const { status, shown, burns, steps } = graph
  const { slo, clock } = status
  const place = placeIn(shown)
  const largest = burns.toSorted((a, b) => b.bad - a.bad).slice(0, MOST_MARKS)
  const marks = burns
    .filter((burn) => largest.includes(burn))
    .map((burn) => ({ at: place(burn.from), text: burnText(burn, graph) }))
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
