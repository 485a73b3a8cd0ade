// What the readers ask of a thread.

import type { Thread } from '../core/thread.ts'

/** The half that the switch turns off keeps its review in the subject. */
interface WithReview {
  readonly review?: string | undefined
  readonly slo?: string | undefined
  readonly incidents?: readonly number[]
}

/** Whether the thread has worked on incidents or lines. One that only calculates with an outage hasn't. */
export function hasRecord({ review, subject }: Thread): boolean {
  const { review: key, slo, incidents = [], told = [] }: WithReview & Partial<Thread['subject']> = subject ?? {}
  return Boolean(review) || key !== undefined || (slo !== undefined && incidents.length + told.length > 0)
}

/** A sum on an outage that is still running is a review too. */
export const isReview = (thread: Thread): boolean =>
  hasRecord(thread) || (thread.subject?.told.some(({ running }) => running) ?? false)
