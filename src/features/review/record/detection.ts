// Works out when an incident was detected, from a time that somebody set or else from the timeline.

import type { Ms, ReviewLine } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { placeMoment } from './facts.ts'
import { incidentDetectedAt, type Review, type ReviewedIncident } from './review.ts'

/** An alert may fire up to this long before users are affected. An earlier one is probably written in another time zone. */
const EARLIEST_WARNING_MS = 3_600_000

/**
 * Returns when an incident was detected. Unless somebody has set that time, the first timeline line that marks a
 * detection supplies it. Returns undefined if the time is unknown.
 */
export function detectedAt(
  review: Pick<Review, 'incidents'> & { readonly lines: readonly Pick<ReviewLine, 'kind' | 'role' | 'happenedAt'>[] },
  incident: Incident & Pick<ReviewedIncident, 'detected'>,
): Ms | undefined {
  if (incident.detected !== undefined) return incident.detected ?? undefined
  const timeline = review.lines.filter(({ kind }) => kind === 'timeline')
  // An incident may have been moved to an earlier day while its timeline stayed. The timeline then has a start line
  // after the incident's end, and detections from that line on are ignored.
  const isLeftBehind = (at: Ms): boolean =>
    timeline.some(
      ({ role, happenedAt: start }) => role === 'start' && start && start > (incident.endsAt ?? start) && start <= at,
    )
  const detections = timeline
    .flatMap(({ role, happenedAt }) => (role === 'detected' && happenedAt) || [])
    .filter(
      (at) => at !== incident.endsAt && !isLeftBehind(at) && incidentDetectedAt(review.incidents, at) === incident,
    )
    .sort((a, b) => a - b)
  const since = (earliest: Ms): Ms | undefined => detections.find((at) => at >= earliest)
  return incident.clocked ? (since(incident.startsAt) ?? since(incident.startsAt - EARLIEST_WARNING_MS)) : undefined
}

/** When an outage was detected that makes no incident yet, for lack of a start or an end. */
export function detectedWithoutIncident({ incidents, facts: [facts] = [] }: Review): Ms | undefined {
  return incidents.length === 0 && facts?.detected ? placeMoment(facts.detected, facts) : undefined
}
