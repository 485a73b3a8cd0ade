// Works out what a thread remembers after an answer about a review.

import { sloCall } from '../../../../core/call.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { threadAboutSlo } from '../../slo/incident.ts'
import type { Review } from './review.ts'

/** Returns the thread state that makes this review the topic, so that later budget questions use its outages. */
export function threadAboutReview({ subject, slo, incidents }: Review): Thread {
  const { target, window, told } = subject
  if (slo && subject.slo)
    return { ...threadAboutSlo(slo, sloCall('would', { name: slo.name }), incidents.at(-1)), subject }
  const facts = omitUndefined({ target, window, outages: told.length > 0 ? told : undefined })
  return {
    subject,
    scenario: undefined,
    calculation: undefined,
    about: undefined,
    question: { wanted: 'budget', facts },
  }
}

/**
 * Returns the thread state to save after an answer about a review. An answer about another incident than the thread's
 * own leaves the thread's subject unchanged.
 */
export function threadAfter(review: Review, { thread: { subject } }: Context): Thread {
  if (subject?.review !== undefined && subject.review !== review.key.review) return {}
  if (!hasOutage(subject)) return review.incidents.length > 0 ? threadAboutReview(review) : { subject: review.subject }
  const isSame =
    subject?.review === review.key.review || String(subject?.incidents) === String(review.subject.incidents)
  return isSame ? { subject: review.subject } : {}
}

/** The same if nothing was changed. An outage that is only in people's talk then stays the topic too. */
export function threadAfterQuestion(review: Review, context: Context): Thread {
  const { wasHeard, subject } = context.thread
  const isOfEarlier = wasHeard && !hasOutage(subject) && review.subject.incidents.length > 0
  return isOfEarlier ? {} : threadAfter(review, context)
}

/** Works like that for an answer about the real figures, and also ends a what-if on the same incidents. */
export const threadOfFacts = (review: Review, context: Context): Thread =>
  context.thread.scenario && String(context.thread.subject?.incidents) === String(review.subject.incidents)
    ? threadAboutReview(review)
    : threadAfterQuestion(review, context)
