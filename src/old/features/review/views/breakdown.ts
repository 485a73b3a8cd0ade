// /slo breakdown: where an outage failed, by the labels of its SLO's series. Cards, graphs and postmortems get theirs from here too.

import {
  BREAKDOWN_EXAMPLE,
  breakdownJson,
  findLabel,
  labelButtons,
  labelName,
} from '../../../../burns/breakdown-answer.ts'
import { breakdownSpans, findingLine, labelTable } from '../../../../burns/breakdown-text.ts'
import { checkMaySee } from '../../../../burns/claims.ts'
import { findLatestBurn } from '../../../../burns/latest-burn.ts'
import { type AskedSpan, loadBreakdown, tryBreakdown } from '../../../../burns/load-breakdown.ts'
import { checkNotBoth, PERIOD, spanText } from '../../../../burns/spans.ts'
import { readTimes } from '../../../../burns/times.ts'
import { seesSeries } from '../../../../core/access/checks.ts'
import { type Choice, type Raw, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { withoutLinks } from '../../../../core/replies/links.ts'
import { plainText } from '../../../../core/replies/plain-text.ts'
import { type Block, smallText, spans, text } from '../../../../core/reply.ts'
import type { SloBreakdown } from '../../../../core/services/prometheus.ts'
import { parseIndicator } from '../../../../prometheus/indicator.ts'
import { CONNECT_EXAMPLE } from '../../../../prometheus/promql.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { sourceOf } from '../../slo/claims.ts'
import { WHICH } from '../../slo/edit.ts'
import { isUnmatched } from '../../slo/measured.ts'
import { referenceTo } from '../record/channel.ts'
import { findReview, hasOwnReview, optionsToFindReview, type Which } from '../record/find.ts'
import { hasSeveralServices, type Review } from '../record/review.ts'
import { threadOfFacts } from '../record/thread.ts'
import { assumedText } from '../wording/caveats.ts'
import { connectedSlos, findMeasuredOutage, onlyMeasuredSlo } from './measured-outage.ts'

const CARD_WAIT_MS = 4000

/** A review's breakdown, for a reply that is still useful without one. Undefined if there's none that its readers may see. */
export async function reviewBreakdown(
  review: Review,
  context: Context,
  waitMs?: number,
  name?: string,
): Promise<SloBreakdown | undefined> {
  const found = findMeasuredOutage(review, name)
  // What failed at the time of an outage that has no burn was something else.
  if (typeof found === 'string' || found.incidents.some(isUnmatched)) return undefined
  return tryBreakdown(found.slo, { ...found.outage, isOutage: true }, sourceOf(context), waitMs)
}

/** Undefined unless the review has an outage on an SLO that counts requests. */
export function breakdownChoice(review: Review, name?: string): Choice | undefined {
  const found = findMeasuredOutage(review, name)
  if (typeof found === 'string' || !parseIndicator(found.slo)?.total) return undefined
  // A review that isn't stored is found through its thread.
  const isStored = review.subject.review !== undefined && !review.subject.isHeard
  const incident = optionsToFindReview(review).incident ?? (isStored ? referenceTo(review.key) : undefined)
  return { label: 'Where did it fail?', call: sloCall('breakdown', { incident, name: found.slo.name }) }
}

/** For a card, which has no figure that changes by itself. Empty unless an outage that is over has a slice. */
export async function sliceLine(review: Review, context: Context): Promise<Block[]> {
  const outage = findMeasuredOutage(review)
  if (typeof outage === 'string' || outage.isRunning) return []
  const found = await reviewBreakdown(review, context, CARD_WAIT_MS)
  if (found?.finding.kind !== 'slice') return []
  return [
    text(hasSeveralServices(review) && `${outage.slo.name}: `, ...withoutLinks(spans(plainText(findingLine(found))))),
  ]
}

interface Meant {
  readonly slo: SloRow
  readonly span: AskedSpan
  /** The options that mean the same again. */
  readonly raw: Raw
  readonly review?: Review
}

/** Throws a Refusal if no SLO that is meant is connected, since asking for an incident would then lead nowhere. */
async function findLateBurn(name: string | undefined, context: Context): Promise<Meant | undefined> {
  const found = await findLatestBurn(await connectedSlos(name, context), context)
  return found && { ...found, raw: { name: found.slo.name } }
}

async function findMeant(
  { name, incident }: Which,
  period: string | undefined,
  context: Context,
  raw: Raw,
): Promise<Meant> {
  checkNotBoth(incident, period)
  if (period !== undefined) {
    const slo = await onlyMeasuredSlo(name, sloCall('breakdown', raw), context)
    const { from, to } = await readTimes(period, context, await clockOf(context))
    return { slo, span: { from, to, isOutage: false }, raw: { name: slo.name, period } }
  }
  const burn = incident === undefined && !hasOwnReview(context) && (await findLateBurn(name, context))
  if (burn) return burn
  const review = await findReview({ name, incident }, context, sloCall('breakdown', raw))
  const found = findMeasuredOutage(review, name)
  if (typeof found === 'string') throw new Refusal('not-connected', found, CONNECT_EXAMPLE)
  const again = { ...optionsToFindReview(review), name: found.slo.name }
  return { slo: found.slo, span: { ...found.outage, isOutage: true }, raw: again as Raw, review }
}

export const breakdown = subcommand({
  about: 'Where an outage failed: which pods, routes or regions',
  noun: 'the breakdown',
  traits: { readsShared: true },
  hidden: 'askable',
  offers: true,
  forModel: 'never',
  inThread: 'uses-outage',
  options: {
    ...WHICH,
    by: optional(labelName, 'A label to list the values of, such as route'),
    period: PERIOD,
  },
  example: BREAKDOWN_EXAMPLE,
  async run({ by: label, period, ...which }, context, raw): Promise<Reply> {
    const meant = await findMeant(which, period, context, raw)
    const { slo, span, review } = meant
    await checkMaySee(slo, context)
    const found = await loadBreakdown(slo, span, sourceOf(context))
    const by = label === undefined ? undefined : findLabel(label, found)
    const isForAll = await seesSeries(context.asker, slo)
    return {
      blocks: [
        text(...breakdownSpans(found)),
        ...(by ? labelTable(by, found) : []),
        ...(review ? assumedText(review, which, context) : []),
        ...smallText(`That's ${slo.name}, ${spanText(found, await clockOf(context))}.`),
        ...smallText(!isForAll && 'Only you see this, because another company may be reading along.'),
        ...labelButtons(meant.raw, found, by, context),
      ],
      answer: breakdownJson(slo.name, found, by),
      ...(!isForAll && { private: true }),
      ...(review && { thread: threadOfFacts(review, context) }),
    }
  },
})
