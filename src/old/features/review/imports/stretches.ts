// Turns a timeline's stretches of downtime into incidents of a review.

import type { Details } from '../../../../store/schema.ts'
import { withDuration } from '../../../../values/outage/change.ts'
import type { Share } from '../../../../values/postmortem/stated-share.ts'
import { localOf } from '../../../../values/time.ts'
import type { Stretch } from '../../../../values/timeline/roles.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { outageToIncident } from '../../slo/incident-time.ts'
import type { Edit } from '../record/edits.ts'
import { planEdits } from '../record/planner.ts'
import { type Review, unloggedIncidents } from '../record/review.ts'

export const withStretchTimes = (outage: Outage | undefined, { from, to }: Stretch, zone: string): Outage => ({
  ...withDuration(outage ?? { seconds: 0 }, (to - from) / 1000),
  from,
  day: localOf(from, zone).toPlainDate().toString(),
})

/**
 * Returns the edits that add these stretches as incidents. If the review's only unlogged outage has no times of day,
 * the stretches replace it and keep its share.
 */
export function stretchEdits(
  review: Review,
  stretches: readonly Stretch[],
  zone: string,
  details: Details = {},
  share?: Share,
): Edit[] {
  const [only, ...others] = unloggedIncidents(review)
  const untimed = stretches.length > 0 && others.length === 0 && !only?.clocked ? only : undefined
  const added = stretches.map((stretch) => {
    const outage = { ...withStretchTimes(untimed?.reported?.[0], stretch, zone), ...share }
    const incident = outageToIncident(outage, review.clock)
    // Leave out `reported` if there are details, because it holds no severity or lead and would override the incident's.
    return { outage: { ...incident, ...(Object.keys(details).length > 0 ? details : { reported: [outage] }) } }
  })
  return planEdits(review, ...added, { existing: untimed ? [untimed] : [], outage: null })
}
