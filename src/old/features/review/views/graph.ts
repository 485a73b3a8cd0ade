// /slo graph: the share that failed around an outage or in a period, from Prometheus. Without that, it's the chart of the budget.

import { graphJson } from '../../../../burns/answers.ts'
import type { GraphFigures } from '../../../../burns/graph-figures.ts'
import { periodReply, periodText } from '../../../../burns/graph-period.ts'
import { loadGraphSlice } from '../../../../burns/graph-slice.ts'
import { outageText } from '../../../../burns/graph-text.ts'
import { checkNotBoth, PERIOD } from '../../../../burns/spans.ts'
import { readTimes } from '../../../../burns/times.ts'
import { sloCall } from '../../../../core/call.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { plainText } from '../../../../core/replies/plain-text.ts'
import { type Block, buttons, text } from '../../../../core/reply.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadSlos, slosMeant } from '../../slo/command-context.ts'
import { WHICH } from '../../slo/edit.ts'
import { findReview, type Which } from '../record/find.ts'
import type { Review } from '../record/review.ts'
import { threadOfFacts } from '../record/thread.ts'
import { assumedText } from '../wording/caveats.ts'
import { breakdownChoice, reviewBreakdown } from './breakdown.ts'
import { loadGraphFigures } from './graph-figures.ts'
import { loadPeriodGraph } from './graph-period.ts'
import { graphPicture } from './graph-picture.ts'
import { findMeasuredOutage, onlyMeasuredSlo } from './measured-outage.ts'
import { withNames } from './with-names.ts'

/** A postmortem is still useful without its picture. */
export const POSTMORTEM_WAIT_MS = 3000
/** And so is a graph without its slice. */
const SLICE_WAIT_MS = 5000

/** The figures of the review's first connected service, or of the named one. Resolves to a sentence that says why there are none. */
async function loadFigures(
  review: Review,
  context: Context,
  name?: string,
  waitMs?: number,
): Promise<GraphFigures | string> {
  const found = findMeasuredOutage(review, name)
  return typeof found === 'string' ? found : loadGraphFigures(found, review.clock, context, waitMs)
}

/** The graph for a postmortem's message. Empty if there's none. */
export async function postmortemGraph(review: Review, context: Context): Promise<Block[]> {
  const figures = await loadFigures(review, context, undefined, POSTMORTEM_WAIT_MS)
  if (typeof figures === 'string') return []
  const found = await reviewBreakdown(review, context, POSTMORTEM_WAIT_MS)
  const slice = await loadGraphSlice(found, figures, context, POSTMORTEM_WAIT_MS)
  return [graphPicture(figures, slice, await withNames(review, context))]
}

/** Undefined if nobody has named an outage, and there's none to graph. */
async function findGraphed(which: Which, context: Context): Promise<Review | undefined> {
  const call = sloCall('graph', { ...which })
  if (which.incident !== undefined) return findReview(which, context, call)
  if (!(await loadSlos(context)).some(({ indicator }) => indicator)) return undefined
  return findReview(which, context, call).catch((error: unknown) => {
    if (error instanceof Refusal && error.code === 'no-incident') return undefined
    throw error
  })
}

/** The budget with its chart, after the reason why an outage that was meant has no graph. */
async function budgetInstead(why: string, name: string | undefined, context: Context): Promise<Reply> {
  // The list of several SLOs has no chart.
  const [only, other] = await slosMeant(name, context)
  const reply = await delegateTo(sloCall('show', { name: other ? name : only?.name }), context)
  return why ? { ...reply, blocks: [text(`${why} Here's the budget instead.`), ...reply.blocks] } : reply
}

async function graphPeriod(name: string | undefined, period: string, context: Context): Promise<Reply> {
  const slo = await onlyMeasuredSlo(name, sloCall('graph', { period }), context)
  const clock = await clockOf(context)
  const drawn = await loadPeriodGraph(slo, await readTimes(period, context, clock), clock, context)
  return {
    ...periodReply(drawn, period, context),
    ...(drawn.slice && { forModel: plainText(periodText({ ...drawn, slice: undefined })) }),
  }
}

export const graph = subcommand({
  about: 'A graph of an outage or a period, from Prometheus',
  noun: 'the graph',
  traits: { draws: true },
  hidden: 'askable',
  offers: true,
  forModel: 'lookup',
  inThread: 'uses-outage',
  options: { ...WHICH, period: PERIOD },
  example: '/slo graph checkout',
  async run({ name, incident, period }, context): Promise<Reply> {
    checkNotBoth(incident, period)
    if (period !== undefined) return graphPeriod(name, period, context)
    const review = await findGraphed({ name, incident }, context)
    if (!review) return budgetInstead('', name, context)
    const figures = await loadFigures(review, context, name)
    if (typeof figures === 'string') return budgetInstead(figures, name ?? review.slo?.name, context)
    const found = await reviewBreakdown(review, context, SLICE_WAIT_MS, name)
    const slice = await loadGraphSlice(found, figures, context, SLICE_WAIT_MS)
    const offer = figures.seen && breakdownChoice(review, name)
    return {
      blocks: [
        ...assumedText(review, { incident }, context),
        text(...outageText(figures, slice)),
        graphPicture(figures, slice, await withNames(review, context)),
        ...buttons([offer && context.button(offer.label, offer.call)]),
      ],
      answer: graphJson(figures, figures.outage, figures.seen, figures.blindMs),
      thread: threadOfFacts(review, context),
      ...(slice && { forModel: plainText(outageText(figures, undefined)) }),
    }
  },
})
