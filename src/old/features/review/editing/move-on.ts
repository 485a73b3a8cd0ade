// Begins another review in a thread, such as a direct chat, which never ends. The earlier one is kept, and the two can be joined.

import { defined, printJson, type Raw, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { ranked, withParts } from '../../../../core/parts.ts'
import { listText } from '../../../../format/text.ts'
import { yesOrNo } from '../../../../values/choice.ts'
import { dateOf } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import { type WaitingEntry, waitingOutages } from '../../../declarations/question-back.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { MOST_EARLIER, type Subject, type Thread } from '../../../declarations/thread.ts'
import { isUnderReview, toldOutageOf } from '../facts/told-outage.ts'
import { removeRow } from '../outages/rows.ts'
import { threadReview } from '../record/load.ts'
import { NO_SUBJECT, type Review } from '../record/review.ts'
import { uncountedLabels } from '../record/waiting.ts'
import { linesReply } from './save-and-reply.ts'
import { clearedThread } from './start-over.ts'

/** A subject whose review can't find the rows of an earlier one. */
export const freshSubject = ({ thread, asker }: Context): Subject => ({
  ...NO_SUBJECT,
  round: Math.max(asker.now.epochMilliseconds, (thread.subject?.round ?? 0) + 1),
})

export function wayBackTo({ subject: { told, toldOfOthers, round, review, ...scope } }: Review): Raw {
  return defined({ review, subject: printJson(scope) })
}

/** The thread's earlier reviews, with this one among them. */
export function withEarlier(review: Review, { earlier = [] }: Thread): Thread['earlier'] {
  const { facts, incident } = toldOutageOf(review)
  const day = facts.day ?? `${dateOf(incident?.startsAt ?? facts.toldAt, facts.zone)}`
  const others = earlier.filter(({ call }) => call.raw.review !== review.key.review)
  return [...others, { day, call: sloCall('go-back', wayBackTo(review)) }].slice(-MOST_EARLIER)
}

export const moveOn = subcommand({
  about: 'Begin a new conversation, and keep the review of this one',
  traits: { picksReview: true, switchesReview: true },
  hidden: 'plumbing',
  changes: true,
  stakes: 'adds',
  options: { guessed: optional(yesOrNo, 'Whether a message only seems to be about another incident') },
  async run({ guessed }, context): Promise<Reply> {
    const { thread } = context
    const review = await threadReview(context)
    const isKept = isUnderReview(review, thread)
    // A logged incident's correction can still be confirmed from the new conversation, and so can what the channel counts.
    const staysOpen = ({ proposal, outage }: WaitingEntry) =>
      (proposal?.call.raw.incident && !proposal.outages) ||
      (outage && (guessed || (!context.asker.direct && (!proposal || proposal.outages))))
    const { waiting, dropped } = Object.groupBy(thread.waiting ?? [], (entry) =>
      staysOpen(entry) ? 'waiting' : 'dropped',
    )
    for (const key of waitingOutages({ waiting: dropped })) await removeRow(key, context)
    const lost = listText(uncountedLabels({ ...thread, waiting: dropped }, context.asker.now))
    const changes = {
      ...clearedThread(thread),
      subject: freshSubject(context),
      waiting,
      earlier: isKept ? withEarlier(review, thread) : thread.earlier,
    }
    const message = guessed
      ? "That's a new review, and I've kept the earlier one."
      : `OK, new conversation.${isKept ? " I've kept the earlier review." : ''}`
    const button = context.answerButton(
      guessed ? 'Same incident' : 'Go back to it',
      sloCall(guessed ? 'same-incident' : 'go-back', wayBackTo(review)),
    )
    return withParts(
      linesReply(`${message}${lost && ` I've dropped ${lost}, which nobody confirmed.`}`, 'none', [], changes, context),
      isKept && { ...ranked('extra', button), isKept },
    )
  },
})
