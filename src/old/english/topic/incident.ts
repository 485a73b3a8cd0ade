// Which incident of the thread's review a message points at.

import type { Message } from '../../../core/read/message.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { localOf } from '../../../values/time.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import {
  hasOutage,
  loadReview,
  loggedIncidents,
  type Review,
  type ReviewedIncident,
  unloggedIncidents,
} from '../../features/review/reading.ts'
import { isSameSlo } from './subject.ts'

const HOURS: Readonly<Record<string, readonly [from: number, to: number]>> = {
  morning: [4, 12],
  afternoon: [12, 18],
  evening: [17, 24],
}
export const BY_DAYTIME = /\b(morning|afternoon|evening) (?:one|outage|incident|drop|blip|dip)\b/i

/** "#4", "the second one", "the morning one". Null if it points at one that isn't under review. */
export function pointedAt(text: string, review: Review): ReviewedIncident | undefined | null {
  const { clock } = review
  // Without times of day, outages are counted in the order in which they were told.
  const incidents = review.incidents.every(({ clocked }) => clocked)
    ? review.incidents
    : [...loggedIncidents(review), ...unloggedIncidents(review)]
  const { incident, ordinal } = pointerIn(text)
  // With one logged incident under review, "the first one" counts those of the ledger.
  if (ordinal !== undefined) return ((incidents.length > 1 || incidents[0]?.number === 0) && incidents[ordinal]) || null
  if (incident === 'last' && incidents.length > 1) return incidents.at(-1)
  if (incident !== undefined) return incidents.find(({ number }) => String(number) === incident) ?? null
  const [from = 0, to = 0] = HOURS[BY_DAYTIME.exec(text)?.[1]?.toLowerCase() ?? ''] ?? []
  const [only, other] = incidents.filter(({ startsAt, clocked }) => {
    const { hour } = localOf(startsAt, clock.zone)
    return clocked && hour >= from && hour < to
  })
  return other ? undefined : only
}

/** The thread's review, if the message may be about its incidents. */
export async function reviewFor(message: Message, readerContext: ReaderContext): Promise<Review | undefined> {
  const { subject } = readerContext.thread
  const isOwn = subject?.hasOthers || message.names.every((name) => isSameSlo(name, subject?.slo, readerContext))
  return subject &&
    isReview(readerContext.thread) &&
    hasOutage(subject) &&
    isOwn &&
    message.text.length <= LONGEST_SENTENCE
    ? loadReview(subject, readerContext.context)
    : undefined
}
