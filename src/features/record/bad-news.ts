// Tells bad news about an incident from good, and keeps it in step with that incident. It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { type Call, sloCall } from '../../core/call.ts'
import type { BadNews, Figures, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { countedAfter, countsAfter } from './coverage.ts'
import { shownRefOf } from './refs.ts'
import { fullSizeOf, isOpen, isRunning, liesWithin, type Sized } from './size.ts'

type Outage = Figures & Sized

/** Whether the new figures spend at least as much at every moment. */
export function isNoCheaper(before: Outage, after: Outage, now: Ms): boolean {
  if (before.counts !== 'yes') return true
  if (after.counts !== 'yes' || (isRunning(before, now) && !isRunning(after, now))) return false
  // A first count replaces the estimate, and may be lower than that. Other times move a count out of a window.
  if (before.failed !== null || after.failed !== null)
    return (after.failed ?? 0) >= (before.failed ?? Infinity) && isDeepStrictEqual(before.phases, after.phases)
  return liesWithin(fullSizeOf(before, now), fullSizeOf(after, now))
}

/** Whether these figures tell of any trouble that the incident lacks. A first count may, since it replaces an estimate. */
export function isWorse(figures: Outage, incident: Incident, now: Ms): boolean {
  if (figures.counts !== 'yes') return false
  if (incident.counts !== 'yes') return countsAfter(incident, figures) === 'yes'
  if ((figures.failed ?? 0) > (incident.failed ?? 0)) return true
  return !liesWithin(fullSizeOf(figures, now), fullSizeOf(incident, now))
}

/** Bad news that was told while its incident was running has no end of its own. */
function withEndOf(incident: Incident, phases: readonly Phase[], now: Ms): readonly Phase[] {
  const last = phases.at(-1)
  const own = incident.phases.at(-1)
  if (last?.kind !== 'timed' || own?.kind !== 'timed' || !isOpen(last)) return phases
  const end = incident.isLogged && isOpen(own) ? now : own.end
  return end < last.end ? phases : phases.with(-1, { ...last, end, ending: own.ending })
}

/** The news with the figures that it would give the incident now. */
export function inStepWith(incident: Incident, news: BadNews, now: Ms): BadNews {
  const figures = { ...news, phases: withEndOf(incident, news.phases, now), failed: news.failed ?? incident.failed }
  return { ...figures, counted: countedAfter(incident, figures, now) }
}

/** The news as the unconfirmed outage that it is. It has its incident's id, number and SLO. */
export function asOutage(news: BadNews, incident: Incident): Incident {
  return { ...incident, ...news, id: incident.id, place: incident.place, isLogged: false }
}

/** Gives an incident other figures, whether those are bad news or good. It remembers the figures that it was shown beside. */
export const updateCall = (incident: Incident, { phases, failed, counts }: Figures): Call =>
  sloCall('take-figures', { incident: shownRefOf(incident), figures: JSON.stringify({ phases, failed, counts }) })

export const dismissCall = ({ id }: BadNews): Call => sloCall('drop-news', { news: id })
