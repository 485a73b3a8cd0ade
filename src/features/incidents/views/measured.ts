// What Prometheus adds to the views of a review: where its outage failed, and its graph. Each view is still useful without them.

import { type Choice, sloCall } from '../../../core/call.ts'
import { loadMentionReplacer } from '../../../core/people.ts'
import { withoutLinks } from '../../../core/replies/links.ts'
import { plainText } from '../../../core/replies/plain-text.ts'
import { type Block, spans, text } from '../../../core/reply.ts'
import type { SloBreakdown } from '../../../core/services/prometheus.ts'
import type { Incident } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { dateOf } from '../../../values/time.ts'
import { findingLine } from '../../burns/breakdown-reply.ts'
import { seriesSource } from '../../burns/claims.ts'
import { marksIn, outagePicture } from '../../burns/graph.ts'
import { tryBreakdown } from '../../burns/load-breakdown.ts'
import { type GraphFigures, type GraphSlice, loadGraphSlice, loadOutageGraph } from '../../burns/load-graph.ts'
import { findMeasuredOutage, type MeasuredOutage } from '../../burns/outage.ts'
import type { Turn } from '../../record/confirmation.ts'
import { type Reader, sloOf } from '../../record/reader.ts'
import { sloMeant } from '../../slos/choose.ts'
import { asMeasured } from '../../slos/ledger.ts'
import { isGauge } from '../../slos/measured/series.ts'
import { incidentsNamed, refOf, type Which } from '../find.ts'
import type { View } from './view.ts'

/** How long each of these views waits for Prometheus. */
export const WAIT_MS = 4000

/** The review's outage on an SLO that Prometheus measures, with the times that its costs go by. Otherwise a sentence that says why there's none. */
export function outageOf({ incidents, costs, reader }: View, slo?: SloRow): MeasuredOutage | string {
  const measured = incidents.map((incident) => {
    const lastCost = costs.findLast((cost) => cost.incidents.some(({ id }) => id === incident.id))
    return asMeasured(incident, lastCost?.budget ?? {})
  })
  return findMeasuredOutage(measured, slo, reader)
}

/** The outage that a command means, since a review may have several SLOs. */
export async function outageMeant({ name, incident }: Which, view: View<Turn>): Promise<MeasuredOutage | string> {
  const { reader } = view
  if (name !== undefined) return outageOf(view, sloMeant(name, reader))
  const [named] = incident === undefined ? [] : await incidentsNamed(incident, name, reader)
  return outageOf(view, named && sloOf(named, reader))
}

/**
 * Asks Prometheus where an outage failed. Undefined if it has nothing that the readers may see, or if the outage's times are
 * vague, since what failed then may have been something else.
 */
export async function breakdownOf(
  outage: MeasuredOutage | string,
  reader: Reader,
): Promise<SloBreakdown | undefined> {
  if (typeof outage === 'string' || outage.isVague) return undefined
  return tryBreakdown(outage.slo, { ...outage.outage, isOutage: true }, seriesSource(reader), WAIT_MS)
}

/** The button **Where did it fail?** Undefined unless an incident has a time of day on an SLO that counts requests. */
export function breakdownChoice(incidents: readonly Incident[], reader: Reader): Choice | undefined {
  const outage = findMeasuredOutage(incidents, undefined, reader)
  if (typeof outage === 'string' || isGauge(outage.slo)) return undefined
  return { label: 'Where did it fail?', call: sloCall('breakdown', { incident: refOf(outage.incident) }) }
}

/**
 * A card's line on the one pod, route or region where an outage failed. Empty while it's running, since a card has no figure
 * that changes by itself.
 */
export async function sliceLine(view: View): Promise<Block[]> {
  const outage = outageOf(view)
  if (typeof outage === 'string' || outage.isRunning) return []
  const breakdown = await breakdownOf(outage, view.reader)
  if (breakdown?.finding.kind !== 'slice') return []
  const hasOtherSlos = view.incidents.some(({ slo }) => slo !== outage.slo.id)
  const finding = withoutLinks(spans(plainText(findingLine(breakdown))))
  return [text(hasOtherSlos && `${outage.slo.name}: `, ...finding)]
}

/** Draws the outage's graph, with the timeline's events marked in it. Without a graph, it resolves to a sentence that says why. */
export async function graphOf(
  outage: MeasuredOutage | string,
  breakdown: SloBreakdown | undefined,
  { entries, reader }: View,
  waitMs?: number,
): Promise<{ figures: GraphFigures; slice: GraphSlice | undefined; picture: Block } | string> {
  const figures = typeof outage === 'string' ? outage : await loadOutageGraph(outage, reader, waitMs)
  if (typeof figures === 'string') return figures
  const { context, clock } = reader
  const slice = await loadGraphSlice(breakdown, figures, context, WAIT_MS)
  const marks = marksIn(figures.shown, entries, clock.zone)
  const texts = marks.map((mark) => mark.text)
  const withNames = await loadMentionReplacer(context.asker, texts)
  const named = marks.map((mark) => ({ ...mark, text: withNames(mark.text) }))
  const name = `graph-${dateOf(figures.outage.from, clock.zone)}.png`
  return { figures, slice, picture: outagePicture(figures, slice, named, name) }
}
