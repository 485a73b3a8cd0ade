// Searches the channel's unlogged reviews, by words or by an alert's name.

import type { Context } from '../../../declarations/context.ts'
import { caveat, ranked, withParts } from '../../../declarations/parts.ts'
import { bold, type Reply, text } from '../../../declarations/reply.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { SUSPECTS } from '../../../values/review/kinds.ts'
import { hasName } from '../../documents/runbooks.ts'
import { isInPeriod, outageText } from '../../slo/pending/impact.ts'
import type { PastOutage } from '../record/channel.ts'
import {
  loadUnloggedHistory,
  onePerReview,
  openButton,
  pastOutageLine,
  referenceTo,
  settlingButtons,
} from '../record/channel.ts'
import { lineMatcher } from './incident-index.ts'
import { LONGEST_INCIDENT_QUERY, type Scope } from './similar.ts'

export interface UnloggedMatch {
  readonly outage: PastOutage
  /** The line that fits best. */
  readonly text?: string
  readonly isClose: boolean
}

const MOST_FOUND = 3
const UNSEARCHED = ['action', 'detected', ...SUSPECTS]

/** The close ones if there are any, the latest first. `hasShared` adds other channels' reviews, by the lines that they've shared. */
export async function searchUnlogged(
  words: string,
  scope: Scope,
  context: Context,
  hasShared = false,
): Promise<UnloggedMatch[]> {
  const { slos, except, within } = scope
  const others = (await loadUnloggedHistory(context, undefined, hasShared)).filter(
    (each) => each.review !== (except?.key ?? context.thread.subject)?.review && (!within || isInPeriod(each, within)),
  )
  if (others.length === 0) return []
  const match = lineMatcher(words.slice(0, LONGEST_INCIDENT_QUERY), slos, context)
  const found = onePerReview(others).flatMap((outage) => {
    const best = match(outage.lines.filter(({ kind }) => !UNSEARCHED.includes(kind)))
    return best ? { outage, text: best.text, isClose: best.isClose } : []
  })
  const close = found.filter(({ isClose }) => isClose)
  return (close[0] ? close : found).slice(0, MOST_FOUND)
}

/** Those of other threads that have one of an alert's names, each with its cause. */
export async function unloggedNaming(names: readonly string[], context: Context): Promise<UnloggedMatch[]> {
  return onePerReview(await loadUnloggedHistory(context, undefined, true))
    .filter(({ review }) => review !== context.thread.subject?.review)
    .filter(({ lines }) => lines.some((line) => names.some((name) => hasName(line.text, name))))
    .slice(0, MOST_FOUND)
    .map((outage) => ({ outage, isClose: true }))
}

/** Adds the matches to a reply. They're the whole answer if that has no blocks, and otherwise only close ones are worth a line. */
export async function withUnloggedMatches(reply: Reply, found: readonly UnloggedMatch[], context: Context) {
  const [first, second] = found
  if (!first || reply.hasOtherReviews || (reply.blocks[0] && !first.isClose)) return reply
  const clock = await clockOf(context)
  const lines = found.map((each) => pastOutageLine(each.outage, clock, each.text)).join('\n')
  const opening = found.map(({ outage }) => openButton(outage, outageText(outage, clock), context))
  const marked: Reply = { ...reply, hasOtherReviews: true }
  if (reply.blocks[0]) return withParts(marked, caveat(lines), ranked('last', opening[0]))
  const isVerdict = reply.answer.type === 'similar-incidents'
  const blocks = [isVerdict ? text(bold(first.isClose ? 'Yes.' : 'Possibly.'), ` ${lines}`) : text(lines)]
  const row = second ? opening : [...opening, ...settlingButtons(first.outage, context)]
  const listed = found.map(({ outage }) => ({ incident: referenceTo(outage) }))
  const thread = { listed, shown: listed[0] }
  return withParts<Reply>({ ...marked, blocks, thread }, ranked('usual', ...row))
}
