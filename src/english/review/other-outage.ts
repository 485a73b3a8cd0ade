// Tells a whole report of another outage from more about the thread's own. What a message states wins over its thread.

import type { Review } from '../../declarations/domain/review.ts'
import type { Message } from '../../declarations/message.ts'
import { dateOf, loggedIncidents, serviceNamed } from '../../features/review/reading.ts'
import { ADDS, TROUBLE } from '../../values/outage/roles.ts'
import { CORRECTS } from '../topic/subject.ts'
import { dayNamed } from './begin.ts'

/** The first and the last day of each of a review's outages. Empty if their day was only assumed. */
function statedDays(review: Review): (readonly [from: string, to: string])[] {
  const { incidents, clock, facts } = review
  if (review.hasGuessedTimes) return []
  if (facts && !facts.some(({ day }) => day) && loggedIncidents(review).length === 0) return []
  const dayOf = (at: number): string => `${dateOf(at, clock.zone)}`
  return incidents.map(({ startsAt, endsAt, clocked }) => [
    dayOf(startsAt),
    dayOf(clocked ? (endsAt ?? clock.now.epochMilliseconds) : startsAt),
  ])
}

/** Whether a statement has a saved SLO, a length and a day, and the thread's review isn't of that day. */
export function reportsOtherOutage(message: Message, review: Review): boolean {
  const {
    names: [name, otherName],
    report,
    masked,
    text,
    mood,
    asks,
  } = message
  const [outage, further] = report.outages
  const day = dayNamed(text, review.clock)
  if (!name || otherName || !outage?.seconds || further || !day) return false
  if (asks || mood === 'hypothetical' || mood === 'order' || CORRECTS.test(masked) || !TROUBLE.test(masked))
    return false
  const days = statedDays(review)
  const isWithin = days.some(([from, to]) => from <= day && day <= to)
  if (days.length === 0 || isWithin) return false
  // "It was also down on Monday" asks for both in one review.
  return !serviceNamed(name, review) || !ADDS.test(masked)
}
