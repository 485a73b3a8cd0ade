// Handles "Log it" and "Update" for an unlogged review, from any thread of its channel.

import { percentText } from '../../../../assistant/talk/reading/phases.ts'
import { type Call, type Choice, callsIn, defined, homeCall, printJson } from '../../../../core/call.ts'
import { needed, optional } from '../../../../core/option.ts'
import { ranked, withParts } from '../../../../core/parts.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { withStore } from '../../../../core/with-store.ts'
import { meanShare } from '../../../../imports/flat-incident.ts'
import { freeText } from '../../../../incidents/options.ts'
import { toNumber } from '../../../../math/rational.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import { checkMember, placeKey, SET_EXAMPLE } from '../../../../slos/choose.ts'
import { targetToPercent } from '../../../../slos/definition.ts'
import { impact, WHOLE_LEDGER } from '../../../../slos/options.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { findName } from '../../../../values/slo-names.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { parseListing } from '../../slo/pending/listing.ts'
import { costsOfReview } from '../cost/cost.ts'
import { asMeasured } from '../cost/impact.ts'
import { logFirst, logOnce, logReview } from '../editing/log-review.ts'
import { planDoubts } from '../outages/doubt-rows.ts'
import { commitRows } from '../outages/review-rows.ts'
import { findListed, loadListed, updateChoices } from '../record/channel.ts'
import { loadReview } from '../record/load.ts'
import { openListed } from './open-outage.ts'
import { tellOtherThreads, writeInOwnThread } from './other-threads.ts'

const REVIEW = needed(freeText, 'The review')

/** The subject with an SLO to log on, or with all it takes to save one. Throws a Refusal that asks for what's missing. */
async function subjectToLog(outage: UnloggedOutage, name: string, given: number | undefined, context: Context) {
  const subject = await openListed(outage, context)
  if (subject.hasOthers) return subject
  const slos = await loadSlos(context)
  const names = slos.map((each) => each.name)
  if (!name) throw new Refusal('missing', "What's the service called?", SET_EXAMPLE, names, 'name')
  const [slo, target] = [findName(name, slos), given ?? subject.target]
  if (slo) return { ...subject, slo: slo.name, service: undefined }
  if (target !== undefined) return { ...subject, slo: undefined, service: name, target }
  const question = `I log incidents under an SLO, and none is saved for ${name}. What's your SLO?`
  throw new Refusal('missing', question, SET_EXAMPLE, ['99.9', '99.95', '99.99'], 'target')
}

/** Undoing a first SLO tells the thread its target again, which here would be the wrong thread. */
const withoutRetelling = (undo: Call): Call =>
  undo.form === 'undo-all'
    ? homeCall('undo-all', { calls: printJson(callsIn(undo.raw.calls ?? '').filter(({ form }) => form !== 'tell')) })
    : undo

/** The share that Prometheus has counted for a reading's outage, which its card shows. */
async function measuredShare(key: string, context: Context): Promise<string | undefined> {
  const [outage, other] = (await loadChannelList(context)).filter((each) => each.key === key)
  if (!outage?.slo?.indicator || !outage.incident?.read || other) return undefined
  if (outage.incident.read.match) return undefined
  const review = await loadListed(outage, context)
  const [measured] = asMeasured(review, await costsOfReview(review, context)).incidents
  const share = measured && toNumber(meanShare(measured, review.clock.now.epochMilliseconds))
  return share && measured !== review.incidents[0] ? `${percentText(100 * share)} of requests` : undefined
}

export const logListed = subcommand({
  about: 'Log the review of another thread',
  hidden: 'plumbing',
  changes: true,
  fields: ['name', 'target'],
  options: {
    review: REVIEW,
    share: optional(impact, 'Share of users, such as 30%'),
    name: optional(logFirst.options.name.kind, 'The service, if the review names none'),
    target: optional(logFirst.options.target.kind, 'Its target, if it has no SLO'),
    when: optional(freeText, 'The one outage to log, if the review has several'),
  },
  async run({ review, name, target, when }, context, { share }): Promise<Reply> {
    const raw = defined({ review, share: share ?? (await measuredShare(review, context)) })
    const log = (within: Context): Promise<Reply> =>
      when ? logOnce.call(defined({ name, when, share, after: WHOLE_LEDGER }), within) : logReview.call(raw, within)
    if (context.thread.subject?.review === review && hasOutage(context.thread.subject)) return log(context)
    const outage = await findListed(review, context)
    const subject = await subjectToLog(outage, name ?? outage.name, target && Number(targetToPercent(target)), context)
    // The usual buttons work on the thread that they're pressed in, so they're left out.
    const { thread, changed, ...reply } = await log({
      ...context,
      thread: { subject },
      subjectWrite: (next) => writeInOwnThread(outage, next, context),
      button: () => undefined,
      answerButton: () => undefined,
    })
    if (thread?.subject) {
      await tellOtherThreads(thread.subject, context)
      await commitRows(await planDoubts(await loadReview(thread.subject, context), context), context)
    }
    const undo = thread?.undo && withoutRetelling(thread.undo)
    const logged: Reply = { ...reply, thread: { undo }, hasOtherReviews: true }
    return withParts(logged, ranked('first', undo && context.button('Undo', undo)))
  },
})

/** Its row is gone once the figures on either side have changed, so an old button can't overwrite anything newer. */
export const updateListed = subcommand({
  about: 'Give an outage the figures that a reading has found since',
  hidden: 'plumbing',
  changes: true,
  options: { review: REVIEW },
  async run({ review }, context): Promise<Reply> {
    await checkMember(context)
    const [{ call }] = updateChoices(await findListed(review, context, true), await clockOf(context)) as [Choice]
    return delegateTo(call, context)
  },
})

/** Runs an Undo. If it takes back the logging of another thread's review, that thread gets the review back, and this one stays as it is. */
export async function undoInOwnThread(
  { raw }: Call,
  context: Context,
  run: (context: Context) => Promise<Reply>,
): Promise<Reply> {
  const { asker, thread } = context
  const key = { ...placeKey(asker), review: raw.review ?? '' }
  const mayUnlog = raw.unlogged && raw.incident && key.review !== thread.subject?.review
  const listed = mayUnlog && (await withStore(context, ({ outages }) => outages.find(key)))
  if (!listed || (listed.thread === asker.conversation?.id && !thread.earlier)) return run(context)
  const { thread: _, ...reply } = await run({ ...context, thread: {} })
  const { subject } = parseListing(listed)
  const write = writeInOwnThread(listed, { slo: undefined, ...subject }, context)
  await withStore(context, ({ reviews }) => reviews.commit({ thread: write }))
  await tellOtherThreads({ ...subject, review: key.review }, context)
  return reply
}
