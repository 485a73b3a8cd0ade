// Decides whether an outage or a Hold counts on an SLO. Every public channel gets the same answer, whoever asks there.

import { OPEN } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { UNNAMED } from '../../store/queries/counting.ts'
import type { Hold, Incident, Origin } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { isCalled, isOfService } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'

/** Who asks, and when. A reader has both. */
interface Standpoint {
  readonly viewer: Viewer
  readonly now: Ms
}

/**
 * Whether an unconfirmed report on an SLO counts for the viewer. One for a thread only counts there. One from the SLO's own channel
 * counts everywhere, as does one from an open channel on an open SLO. Any other counts in its own channel.
 */
export function reaches({ toldIn, thread, audience }: Origin, slo: SloRow, viewer: Viewer): boolean {
  if (audience === 'thread') return viewer.place === toldIn && viewer.thread === thread
  if (audience === 'public' || slo.place === toldIn) return true
  if (slo.shared === OPEN && viewer.open.has(toldIn)) return true
  return viewer.place === toldIn && !viewer.isPrivate
}

/** Whether it was reported here, and this place isn't public. It blocks nobody else then, so it may as well be on any SLO in sight. */
const isReportedInPrivate = (place: string, { place: here, here: channel, isPrivate }: Viewer): boolean =>
  place === here && (isPrivate || channel?.visibility !== 'public')

function lastHeardOf({ toldAt, phases }: Incident): Ms {
  return Math.max(toldAt, ...phases.map((phase) => (phase.kind === 'timed' ? phase.end : 0)))
}

/**
 * Whether an outage without an SLO was saved as one that may be on this SLO of another team. Unless its report named that SLO, this ends
 * a day after it was last heard of.
 */
function isPassedOnTo(incident: Incident, { id }: SloRow, now: Ms): boolean {
  const ids = incident.mayBeOn?.split(' ') ?? []
  const isNamed = ids[0] !== UNNAMED
  return ids.includes(id) && (isNamed || now - lastHeardOf(incident) <= DAY_MS)
}

/** Whether an outage counts on an SLO for this viewer. One without an SLO counts on each that it may be on. */
function outageCountsOn(incident: Incident, slo: SloRow, { viewer, now }: Standpoint): boolean {
  const { toldIn, service, isLogged } = incident
  if (incident.slo === slo.id) return isLogged || reaches(incident, slo, viewer)
  if (incident.slo !== null) return false
  const isOwn = toldIn === slo.place && mayBeOf(service, slo)
  const mayBeAny = service === null && isReportedInPrivate(toldIn, viewer)
  return (isOwn || mayBeAny || isPassedOnTo(incident, slo, now)) && reaches(incident, slo, viewer)
}

const mayBeOf = (service: string | null, slo: SloRow): boolean =>
  service === null || isCalled(slo, service) || isOfService(slo, service)

/** Whether a hold on deploys blocks this SLO for the viewer. One without an SLO blocks all of its channel's. */
function holdCountsOn(hold: Hold, slo: SloRow, viewer: Viewer): boolean {
  const { place, slo: id, onlyIn } = hold
  const isForThread = onlyIn !== null
  if (isForThread && onlyIn !== viewer.thread) return false
  if (id === null) return place === slo.place || isReportedInPrivate(place, viewer)
  return id === slo.id && (isForThread || place === slo.place || place === viewer.place)
}

export const countsOn = (reported: Incident | Hold, slo: SloRow, from: Standpoint): boolean =>
  'phases' in reported ? outageCountsOn(reported, slo, from) : holdCountsOn(reported, slo, from.viewer)

/** Whether an outage also counts in its SLO's own channel. What's reported in a closed place only counts there, until it's logged. */
export const countsAtHome = (incident: Incident, slo: SloRow, { viewer, now }: Standpoint): boolean =>
  countsOn(incident, slo, { viewer: { ...viewer, place: slo.place, thread: undefined, isPrivate: false }, now })

/** Whether a report would count on an SLO if its channel turned out to be public, which the platform hasn't said yet. */
export function waitsOn(reported: Incident | Hold, slo: SloRow, from: Standpoint): boolean {
  if (reported.audience !== 'unknown' || countsOn(reported, slo, from)) return false
  if (!('phases' in reported)) return reported.slo === slo.id
  return countsOn({ ...reported, audience: 'public' }, slo, from)
}

/** Whether it has really happened. A logged one has even if it's excluded, but planned work and a dismissed report are no outages. */
export const isOutage = ({ counts, isLogged }: Incident): boolean =>
  counts === 'yes' || (counts === 'excluded' && isLogged)
