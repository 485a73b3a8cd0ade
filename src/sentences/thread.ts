// What the readers ask of a thread: whether it's a review, and which SLO it's about.

import type { ReaderContext } from '../core/context.ts'
import type { Message } from '../core/message.ts'
import type { Subject, Thread } from '../core/thread.ts'

/** Whether a thread is about any outage, on the record or only in a sum. */
export const hasOutage = (subject: Subject | undefined): boolean =>
  !!subject && (subject.incidents?.length ?? 0) + subject.told.length > 0

/** Whether the thread is about an outage on a saved SLO. */
export const hasOutageOnSlo = (subject: Subject | undefined): boolean =>
  subject?.slo !== undefined && hasOutage(subject)

/** Whether the thread has worked on incidents or entries. One that only calculates with an outage hasn't. */
export const hasRecord = ({ subject }: Thread): boolean => subject?.review !== undefined || hasOutageOnSlo(subject)

/** Whether the thread is a review. A sum on an outage that is still running counts as one too. */
export const isReview = (thread: Thread): boolean =>
  hasRecord(thread) || !!thread.subject?.told.some(({ running }) => running)

/** The SLO under review, or else the one that was last spoken of. */
export function threadSlo({ subject, about }: Thread): string | undefined {
  if (hasOutageOnSlo(subject)) return subject?.slo
  return about?.form === 'forget' ? undefined : about?.raw.name
}

/** The thread works with a target that somebody typed, and not with a saved one. */
export const hasOwnTarget = ({ names }: Message, { question }: Thread): boolean =>
  names.length === 0 && question?.facts.target !== undefined && !question.isSaved

/** The SLO that a question is about. Undefined without a saved SLO or in a thread with its own target, where it's a calculation. */
export function sloAskedAbout(
  service: string | undefined,
  { slos, thread }: ReaderContext,
): { name: string | undefined } | undefined {
  const [first, second] = slos
  const isCalculation = thread.question && !thread.question.isSaved && !service
  if (!first || isCalculation) return undefined
  return { name: service ?? threadSlo(thread) ?? (second ? undefined : first.name) }
}

/** In a thread about something else, "the answer" and "that question" are about that. */
export const isAwayFromQuiz = ({ answered = 'quiz' }: Thread): boolean => !answered.startsWith('quiz')
