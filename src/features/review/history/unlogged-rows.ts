// Shows the channel's unlogged reviews in lists of incidents. The figures and the JSON stay those of the ledger.

import type { Context } from '../../../declarations/context.ts'
import { caveat, ranked, withParts } from '../../../declarations/parts.ts'
import { type Reply, text } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { plural } from '../../../format/numbers.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { type Period, readPeriod } from '../../../values/period.ts'
import { findName } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { isInPeriod, outageText } from '../../slo/pending/impact.ts'
import type { PastOutage } from '../record/channel.ts'
import { onePerReview, openButton, pastOutageLine, referenceTo, settlingButtons } from '../record/channel.ts'
import { figureFields, periodFigures } from './figures.ts'
import { type Filter, passes } from './filter.ts'
import type { PastIncident } from './load-period.ts'

const MOST = { lines: 5, inMenu: 25 }

export function unloggedAmong(all: readonly PastOutage[], period: Period, filter: Filter): PastOutage[] {
  // A filter only looks at the lines, the details and the end.
  const asIncident = ({ incident, lines }: PastOutage) => ({ ...incident, lines }) as unknown as PastIncident
  // Another channel's details are unknown here, and not missing.
  const mayPass = ({ isElsewhere }: PastOutage): boolean => !(isElsewhere && filter.missing)
  return all.filter((each) => isInPeriod(each, period) && mayPass(each) && passes(asIncident(each), filter))
}

/**
 * Adds the unlogged outages, the latest first, with buttons that lead to them.
 * @param leads they answer the question, so they come before the reply's own text
 */
export function withUnloggedList<R extends Reply>(
  reply: R,
  outages: readonly PastOutage[],
  { clock, leads }: { readonly clock: Clock; readonly leads: boolean },
  context: Context,
): R {
  const reviews = onePerReview(outages.filter(({ isElsewhere }) => !isElsewhere))
  const [first, second] = reviews
  if (!outages[0]) return reply
  const lines = outages.slice(0, MOST.lines).map((each) => pastOutageLine(each, clock))
  if (outages.length > MOST.lines) lines.push(`I've left out ${plural(outages.length - MOST.lines, 'earlier one')}.`)
  const opening = reviews.slice(0, MOST.inMenu).map((each) => openButton(each, outageText(each, clock), context))
  const [log, dismiss] = first ? settlingButtons(first, context) : []
  const summary = first && openButton(first, 'Its summary', context)
  // People press the first button, so that's never the one that drops an outage.
  const row = second
    ? { ...ranked('extra', ...opening), menu: 'Open or log one' }
    : ranked(summary || log ? 'first' : 'last', summary, log, dismiss)
  const marked = { ...reply, hasOtherReviews: true }
  if (!leads) return withParts(marked, caveat(lines.join('\n')), row)
  const [head, ...rest] = reply.blocks
  const blocks =
    head?.kind === 'text'
      ? [text(`${lines.join('\n')}\n`, ...head.text), ...rest]
      : [text(lines.join('\n')), ...reply.blocks]
  const listed = reviews.slice(0, MOST.lines).map((each) => ({ incident: referenceTo(each) }))
  const thread = { ...reply.thread, listed, shown: second || outages[0].isElsewhere ? undefined : listed[0] }
  return withParts({ ...marked, blocks, thread }, row)
}

/** The list for a service or a channel that has reviews but no SLO. For any other, it's just `ofDocuments`. */
export async function listWithoutSlo(
  all: readonly PastOutage[],
  { name, period: asked = 'all', ...filter }: Filter & Partial<Record<'name' | 'period', string | undefined>>,
  ofDocuments: Reply | undefined,
  context: Context,
): Promise<Reply | undefined> {
  if (all.length === 0) return ofDocuments
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  const isUnsaved = name !== undefined && !findName(name, slos) && all.some((each) => each.name !== '')
  if (slos[0] && !isUnsaved) return ofDocuments
  const period = await readPeriod(asked, context, clock.zone)
  const outages = unloggedAmong(all, period, filter)
  const figures = figureFields(periodFigures([], period, clock.now.epochMilliseconds))
  const answer = { type: 'incident-list' as const, ...figures, incidents: [] }
  const blocks = outages[0] ? [] : [text(`I know of no such incident ${period.text}.`)]
  return withUnloggedList<Reply>(ofDocuments ?? { blocks, answer }, outages, { clock, leads: !ofDocuments }, context)
}
