// Gives a thread the times and shares of an outage whose review is in another channel, and so can't be continued.
//
// The two reviews then overlap, which is what makes them count once, and makes them one when either is logged.

import { printJson, type Raw, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { ranked, withParts } from '../../../declarations/parts.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { editReply } from '../editing/save-and-reply.ts'
import { editsForFacts, toldOutageOf } from '../facts/plan.ts'
import { loadUnloggedHistory } from '../record/channel.ts'
import { changedSince } from '../record/edits.ts'
import { factsOfIncident } from '../record/facts.ts'
import { loadReview } from '../record/load.ts'
import { NO_SUBJECT } from '../record/review.ts'

const REMARK = "That's from another channel's review, and it counts once."

/** Undefined unless these options of `slo continue` name such an outage. */
export async function takeFromOtherChannel({ name, review, start }: Raw, context: Context): Promise<Reply | undefined> {
  const all = review === undefined ? [] : await loadUnloggedHistory(context, name, true)
  const { incident } =
    all.find((each) => each.isElsewhere && each.review === review && `${each.startsAt}` === start) ?? {}
  if (!incident) return undefined
  const own = await loadReview({ ...(context.thread.subject ?? NO_SUBJECT), slo: name }, context)
  if (own.incidents[0]) throw changedSince()
  const edits = editsForFacts(toldOutageOf(own), factsOfIncident(incident, own.clock))
  const reply = await editReply(own, edits, context, { remark: REMARK })
  const apart = sloCall('separate', {
    review: own.key.review,
    subject: printJson({ incidents: [] }),
    undo: reply.thread?.undo && printJson(reply.thread.undo),
  })
  // Whatever this thread says after the end may correct it.
  const thread = { ...reply.thread, settledAt: incident.endsAt ?? undefined }
  return withParts({ ...reply, thread }, ranked('answer', context.answerButton('Different incident', apart)))
}
