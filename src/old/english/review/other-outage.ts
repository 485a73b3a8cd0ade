// Tells a whole report of another outage from more about the thread's own. What a message states wins over its thread.

import type { Message } from '../../../core/read/message.ts'
import { CORRECTS } from '../../../sentences/cues.ts'
import { ADDS, TROUBLE } from '../../../values/outage/roles.ts'
import { HOUR_MS } from '../../../values/time.ts'
import type { Review } from '../../declarations/domain/review.ts'
import type { Outage } from '../../declarations/outage.ts'
import { affectedService, dateOf, loggedIncidents, serviceNamed } from '../../features/review/reading.ts'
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

/** Whether an outage is near one of the review's on the clock or, without times, just as long. */
function coincides({ from, seconds }: Outage, { incidents }: Review): boolean {
  return incidents.some(({ startsAt, endsAt, clocked }) => {
    if (endsAt === null) return true
    if (from === undefined || !clocked) return endsAt - startsAt === 1000 * seconds
    return from <= endsAt + HOUR_MS && startsAt <= from + 1000 * seconds + HOUR_MS
  })
}

/** Whether a statement has a service, a length and a day, and nothing ties it to the thread's review. */
export function reportsOtherOutage(message: Message, review: Review): boolean {
  const { names, report, masked, text, mood, asks } = message
  const [name = message.name, otherName] = names
  const [outage, further] = report.outages
  const day = dayNamed(text, review.clock)
  if (!name || otherName || !outage?.seconds || further || !day) return false
  if (asks || mood === 'hypothetical' || mood === 'order' || CORRECTS.test(masked) || !TROUBLE.test(masked))
    return false
  return isApart(outage, name, day, message, review)
}

function isApart(outage: Outage, name: string, day: string, { names, masked }: Message, review: Review): boolean {
  const days = statedDays(review)
  const isWithin = days.some(([from, to]) => from <= day && day <= to)
  if (days.length === 0) return false
  const isOtherSlo = names.length > 0 && !serviceNamed(name, review)
  // "It was also down on Monday" asks for both in one review.
  const adds = ADDS.test(masked)
  if (!isWithin) return isOtherSlo || !adds
  return isOtherSlo && affectedService(review).name !== '' && !adds && !coincides(outage, review)
}
