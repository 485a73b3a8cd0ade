// /slo graph: the share that failed around an outage or in a period, from Prometheus. Without that, it's the chart of the budget.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { buttons, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { timeText } from '../../../values/time-text.ts'
import { graphAnswer, graphJson } from '../../burns/answers.ts'
import type { GraphFigures } from '../../burns/graph-figures.ts'
import { periodReply } from '../../burns/graph-period.ts'
import { outageText } from '../../burns/graph-text.ts'
import { calmSince, loadPeriodGraph } from '../../burns/load-graph.ts'
import { type MeasuredOutage, onlyMeasuredSlo } from '../../burns/outage.ts'
import { checkNotBoth, PERIOD } from '../../burns/spans.ts'
import { readTimes } from '../../burns/times.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader, sloOf } from '../../record/reader.ts'
import { slosMeant } from '../../slos/choose.ts'
import { findReview, WHICH, type Which } from '../find.ts'
import { incidentOrPeriod } from '../typed.ts'
import { breakdownChoice, breakdownOf, graphOf, outageMeant } from './measured.ts'
import { type View, viewOf } from './view.ts'

/** Undefined if nobody has named an outage, and there's none to graph. */
async function findGraphed(which: Which, turn: Turn): Promise<View<Turn> | undefined> {
  const isNamed = which.incident !== undefined
  if (!isNamed && !turn.slos.some(({ indicator }) => indicator)) return undefined
  try {
    return await viewOf(
      await findReview(which, sloCall('graph', { incident: which.incident, name: which.name }), turn),
      turn,
    )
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

function calmText(figures: GraphFigures, { incident }: MeasuredOutage): string {
  const since = calmSince(figures)
  if (since === undefined) return ''
  return `\nIts errors stopped ${timeText(since, figures.clock)}, but nobody has ended #${incident.number} yet.`
}

async function outageReply(which: Which, view: View<Turn>, context: Context): Promise<Reply> {
  const { reader, incidents, review } = view
  const outage = await outageMeant(which, view)
  const graph = await graphOf(outage, await breakdownOf(outage, reader), view)
  if (typeof graph === 'string' || typeof outage === 'string')
    return budgetInstead(String(graph), which.name ?? (incidents[0] && sloOf(incidents[0], reader)?.name), reader)
  const { figures, slice, picture } = graph
  const offer = figures.seen && breakdownChoice([outage.incident], reader)
  return {
    blocks: [
      text(...outageText(figures, slice), calmText(figures, outage)),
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
      return periodReply(
        await loadPeriodGraph(slo, await readTimes(period, context, turn.clock), turn),
        period,
        context,
      )
    }
    const view = await findGraphed(which, turn)
    return view ? outageReply(which, view, context) : budgetInstead('', which.name, turn)
  },
})
