// /slo graph and /slo breakdown: how much failed around an outage or in a period, and where, by what Prometheus shows.

import { seesSeries } from '../../../core/access/rules.ts'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { buttons, type Reply, smallText, text } from '../../../core/reply.ts'
import type { SloBreakdown } from '../../../core/services/prometheus.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { timeText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import {
  BREAKDOWN_EXAMPLE,
  breakdownAnswer,
  breakdownJson,
  breakdownSpans,
  findLabel,
  labelButtons,
  labelName,
  labelTable,
} from '../../burns/breakdown-reply.ts'
import { checkMaySee, seriesSource } from '../../burns/claims.ts'
import { findLatestBurn, readBurnPeriod } from '../../burns/find.ts'
import { graphAnswer, graphJson, outageText, periodReply } from '../../burns/graph.ts'
import { type AskedSpan, loadBreakdown } from '../../burns/load-breakdown.ts'
import { calmSince, type GraphFigures, loadPeriodGraph } from '../../burns/load-graph.ts'
import {
  checkNotBoth,
  connectedSlos,
  type MeasuredOutage,
  NOT_CONNECTED,
  onlyMeasuredSlo,
  PERIOD,
  spanText,
} from '../../burns/outage.ts'
import { CONNECT_EXAMPLE } from '../../prometheus/promql.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader, sloOf, threadReview } from '../../record/reader.ts'
import { slosMeant } from '../../slos/choose.ts'
import { findReview, refOf, WHICH, type Which } from '../find.ts'
import { incidentOrPeriod } from '../typed.ts'
import { breakdownChoice, breakdownOf, graphOf, outageMeant } from './measured.ts'
import { type View, viewOf } from './view.ts'

/** Loads the review whose outage /slo graph means. Undefined if nobody has named one, and there's none to graph. */
async function findGraphed(which: Which, turn: Turn): Promise<View<Turn> | undefined> {
  const isNamed = which.incident !== undefined
  if (!isNamed && !turn.slos.some(({ indicator }) => indicator)) return undefined
  const call = sloCall('graph', { incident: which.incident, name: which.name })
  try {
    return await viewOf(await findReview(which, call, turn), turn)
  } catch (error) {
    if (!isNamed && error instanceof Refusal && error.code === 'no-incident') return undefined
    throw error
  }
}

/** The budget with its chart, after the reason why an outage that was meant has no graph. */
async function budgetInstead(why: string, name: string | undefined, turn: Turn): Promise<Reply> {
  const slos = slosMeant(name, turn)
  // The list of several SLOs has no chart.
  const reply = await delegateTo(sloCall('show', { name: slos.length === 1 ? slos[0]?.name : name }), turn.context)
  return why ? { ...reply, blocks: [text(`${why} Here's the budget instead.`), ...reply.blocks] } : reply
}

function errorsStoppedText(figures: GraphFigures, { incident }: MeasuredOutage): string {
  const since = calmSince(figures)
  if (since === undefined) return ''
  return `\nIts errors stopped ${timeText(since, figures.clock)}, but nobody has ended #${incident.number} yet.`
}

/** Replies with an outage's graph. A string in place of the outage or the graph says why there's none. */
async function outageReply(which: Which, view: View<Turn>, context: Context): Promise<Reply> {
  const { reader, incidents, review } = view
  const outage = await outageMeant(which, view)
  const graph = await graphOf(outage, await breakdownOf(outage, reader), view)
  if (typeof graph === 'string' || typeof outage === 'string') {
    const sloName = which.name ?? (incidents[0] && sloOf(incidents[0], reader)?.name)
    return budgetInstead(String(graph), sloName, reader)
  }
  const { figures, slice, picture } = graph
  const offer = figures.seen && breakdownChoice([outage.incident], reader)
  return {
    blocks: [
      text(...outageText(figures, slice), errorsStoppedText(figures, outage)),
      picture,
      ...buttons([offer && context.button(offer.label, offer.call)]),
    ],
    answer: graphJson(figures, figures.outage, figures.seen, figures.blindMs),
    thread: { review: review.id },
  }
}

export const graph = subcommand({
  about: 'A graph of an outage or a period, from Prometheus',
  assistant: { kind: 'show' },
  hidden: 'askable',
  options: { ...WHICH, period: PERIOD },
  example: '/slo graph checkout',
  job: 'Measure with Prometheus',
  unnamed: (words): Call => sloCall('graph', incidentOrPeriod(words)),
  answers: [graphAnswer],
  async run({ period, ...which }, context): Promise<Reply> {
    checkNotBoth(which.incident, period)
    const turn = await openReader(context)
    if (period !== undefined) {
      const slo = onlyMeasuredSlo(which.name, sloCall('graph', { period }), turn)
      const span = await readBurnPeriod(period, context, turn.clock)
      return periodReply(await loadPeriodGraph(slo, span, turn), period, context)
    }
    const view = await findGraphed(which, turn)
    return view ? outageReply(which, view, context) : budgetInstead('', which.name, turn)
  },
})

/** The SLO and the time that a breakdown is for. */
interface Scope {
  readonly slo: SloRow
  readonly span: AskedSpan
  /** The options that mean the same again. */
  readonly raw: Raw
  readonly clock: Clock
  readonly incident?: Incident
}

async function periodScope(period: string, name: string | undefined, call: Call, turn: Turn): Promise<Scope> {
  const slo = onlyMeasuredSlo(name, call, turn)
  const { from, to } = await readBurnPeriod(period, turn.context, turn.clock)
  return { slo, span: { from, to, isOutage: false }, raw: { name: slo.name, period }, clock: turn.clock }
}

/** The named incident, or else the thread's outage, a burn of the last hours, or the latest incident. */
async function outageScope(which: Which, call: Call, turn: Turn): Promise<Scope> {
  const isUnspecified = which.incident === undefined && !(await threadReview(turn))?.incidents.length
  const burn = isUnspecified && (await findLatestBurn(connectedSlos(which.name, turn), turn.context))
  if (burn) return { ...burn, raw: { name: burn.slo.name }, clock: turn.clock }
  const view = await viewOf(await findReview(which, call, turn), turn)
  const measured = await outageMeant(which, view)
  if (measured === NOT_CONNECTED) throw new Refusal('not-connected', measured, CONNECT_EXAMPLE)
  if (typeof measured === 'string') throw new Refusal('no-incident', measured, '/slo breakdown period=yesterday')
  const { slo, outage, incident } = measured
  return {
    slo,
    span: { ...outage, isOutage: true },
    raw: { incident: refOf(incident) },
    clock: view.reader.clock,
    incident,
  }
}

/** A burn's edges are only known to a scrape or two. */
const SAME_WITHIN_MS = 2 * 60_000

/** Says which SLO and time a breakdown covers. It warns if the burn's times aren't the incident's, since their counts then differ. */
function scopeText({ slo, span, clock, incident }: Scope, breakdown: SloBreakdown): string {
  const scope = `That's ${slo.name}, ${spanText(breakdown, clock)}`
  if (!incident) return `${scope}.`
  const hasSameTimes =
    Math.max(Math.abs(breakdown.from - span.from), Math.abs(breakdown.to - span.to)) <= SAME_WITHIN_MS
  return hasSameTimes
    ? `${scope} (#${incident.number}).`
    : `${scope}. I went by the burn, and #${incident.number} has other times.`
}

export const breakdown = subcommand({
  about: 'Where an outage failed: which pods, routes or regions',
  assistant: { kind: 'read', usage: '[incident=] [by=]' },
  hidden: 'askable',
  options: { ...WHICH, by: optional(labelName, 'A label to list the values of, such as route'), period: PERIOD },
  example: BREAKDOWN_EXAMPLE,
  job: 'Measure with Prometheus',
  unnamed(words): Call {
    const [rest = '', by] = ` ${words.text}`.split(/ by (?=\S+$)/i)
    return sloCall('breakdown', { ...incidentOrPeriod({ ...words, text: rest.trim() }), by })
  },
  answers: [breakdownAnswer],
  async run({ by: label, period, ...which }, context, raw): Promise<Reply> {
    checkNotBoth(which.incident, period)
    const turn = await openReader(context)
    const call = sloCall('breakdown', raw)
    const scope = await (period === undefined
      ? outageScope(which, call, turn)
      : periodScope(period, which.name, call, turn))
    const { slo, span, incident } = scope
    const source = seriesSource(turn)
    await checkMaySee(slo, source)
    const failures = await loadBreakdown(slo, span, source)
    const by = label === undefined ? undefined : findLabel(label, failures)
    const isForAll = await seesSeries(source.asker, source.viewer, slo)
    return {
      blocks: [
        text(...breakdownSpans(failures)),
        ...(by ? labelTable(by, failures) : []),
        ...smallText(scopeText(scope, failures)),
        ...smallText(!isForAll && 'Only you see this, because another company may be reading along.'),
        ...labelButtons(scope.raw, failures, by, context),
      ],
      answer: breakdownJson(slo.name, { ...failures, ...failures.counted }, by),
      ...(!isForAll && { private: true }),
      ...(incident && { thread: { review: incident.review } }),
    }
  },
})
