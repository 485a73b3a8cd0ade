// Works out which other teams' SLOs a report bears on. That's fixed when it's saved, so it goes on counting if an SLO or a channel closes.

import { UNNAMED } from '../../store/queries/counting.ts'
import { isIncidentChannel } from '../../store/queries/place-states.ts'
import type { Hold, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { oneTeamsSlos, slosCalled, withSharedNames } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { type Reader, sloOf } from './reader.ts'
import { audienceFor } from './rows.ts'
import { readableBy } from './visible-slos.ts'

/** The SLOs that a member would see here. A guest's reply mustn't depend on them. */
const membersSlos = ({ viewer, slos, storedSlos, now }: Reader): readonly SloRow[] =>
  viewer.readsWorkspace ? slos : readableBy({ ...viewer, readsWorkspace: true }, storedSlos, now)

/** Whether an SLO is another team's, and a report from here counts on it, or will if this channel turns out to be public. */
const isReached = (slo: SloRow, reader: Reader): boolean =>
  slo.place !== reader.viewer.place && ['public', 'unknown'].includes(audienceFor(slo, 'member', reader))

/** A channel that the platform hasn't described may be for incidents too. */
export const mayBeForIncidents = ({ viewer: { here } }: Pick<Reader, 'viewer'>): boolean =>
  here !== undefined && (here.visibility === 'unknown' || isIncidentChannel(here))

/** The other teams' SLOs that these names mean, if there's no doubt about the team. */
function othersCalled(names: readonly string[], reader: Reader): SloRow[] {
  const all = membersSlos(reader)
  return [...new Set(names.flatMap((name) => oneTeamsSlos(name, all)))].filter((slo) => isReached(slo, reader))
}

/** The SLOs that the asker's message names, although they can't see them. */
function namedUnseen(reader: Reader): SloRow[] {
  const { said = '' } = reader.context
  if (reader.viewer.readsWorkspace) return []
  const names = sloNamesIn(said, withSharedNames(membersSlos(reader))).map(({ from, to }) => said.slice(from, to))
  return othersCalled(names, reader)
}

/** The other teams' SLOs that an outage without an SLO blocks. From an incident channel, that's those of its service, or else all. From elsewhere, none. */
export function othersHeld(reader: Reader, service: string | null = null): SloRow[] {
  if (!mayBeForIncidents(reader)) return []
  const all = membersSlos(reader)
  const namesakes = service === null ? [] : slosCalled(service, all)
  return (namesakes.length > 0 ? namesakes : all).filter((slo) => isReached(slo, reader))
}

/**
 * Where a hold on this SLO is stored, for a message that's unread or unsaved. That's the SLO's own channel if a report from here would
 * count there, and otherwise this channel.
 */
export function placedHold(slo: SloRow, reader: Reader): Pick<Hold, 'slo' | 'place' | 'toldIn' | 'audience'> {
  const { place: here } = reader.viewer
  if (!isReached(slo, reader)) return { slo: slo.id, place: here, toldIn: null, audience: null }
  const audience = audienceFor(slo, 'member', reader)
  if (audience === 'unknown') return { slo: slo.id, place: here, toldIn: here, audience }
  return { slo: slo.id, place: slo.place, toldIn: here, audience: null }
}

type Reach = Pick<Incident, 'audience' | 'mayBeOn'>

/**
 * Who counts an outage without an SLO that is reported here: the teams that it names, or else those that `othersHeld` finds. `mayBeOn`
 * has their SLOs' ids, after `UNNAMED` if nobody has named them.
 */
function reachOfUnplaced({ service, objective, audience, mayBeOn }: Incident, reader: Reader): Reach {
  const named = new Set([...othersCalled(service ? [service] : [], reader), ...namedUnseen(reader)])
  const others = named.size > 0 || objective !== null ? [...named] : othersHeld(reader, service)
  // An incident channel may have taken it up, and nobody has said which SLO it's on yet.
  const isStillHeld = objective === null && mayBeOn?.startsWith(UNNAMED)
  if (others.length === 0) return { audience, mayBeOn: isStillHeld ? mayBeOn : null }
  const ids = others.map(({ id }) => id).join(' ')
  return {
    audience: audienceFor(others[0], 'member', reader),
    mayBeOn: named.size > 0 ? ids : `${UNNAMED} ${ids}`,
  }
}

/**
 * Who counts an outage without an SLO once people go on with it in an incident channel. It then blocks other teams too, if it came from
 * an open channel. Undefined if nothing changes.
 */
export function reachIfTakenUp(incident: Incident, reader: Reader): Reach | undefined {
  const { slo, objective, mayBeOn, audience, toldIn, service } = incident
  const { viewer } = reader
  if (incident.isRemoved || incident.counts !== 'yes') return undefined
  const holdsNobody = slo === null && objective === null && !mayBeOn
  const isFromOpenChannel = toldIn !== viewer.place && audience !== 'thread' && viewer.open.has(toldIn)
  if (!holdsNobody || !isFromOpenChannel || viewer.here?.visibility === 'unknown') return undefined
  // Its own channel's SLOs count it already.
  const others = othersHeld(reader, service).filter(({ place }) => place !== toldIn)
  const ids = [UNNAMED, ...others.map(({ id }) => id)]
  return others.length > 0 ? { audience: 'public', mayBeOn: ids.join(' ') } : undefined
}

/**
 * Works out who counts an incident after an edit: its audience, and the other teams' SLOs that it may be on. That only changes if it's
 * new, gets another SLO, service or target, or goes on in an incident channel.
 */
export function reachOf(incident: Incident, before: Incident | null, reader: Reader): Reach {
  const { slo, service, audience, toldIn, mayBeOn = null } = incident
  const takenUp = before && reachIfTakenUp(incident, reader)
  if (takenUp) return takenUp
  const hasSameTarget = (before?.objective === null) === (incident.objective === null)
  // Giving it a target needs no member's Yes, so a guest's lets no team go.
  const isGuestsTarget = incident.objective !== null && reader.viewer.role !== 'member'
  const isOnSame = before?.slo === slo && before.service === service
  // An edit that leaves it on the same SLO and service, such as new times, doesn't change who counts it.
  if (isOnSame && (hasSameTarget || isGuestsTarget)) return { audience, mayBeOn }
  const isReportedHere = toldIn === reader.viewer.place && audience !== 'thread' && !reader.viewer.isPrivate
  if (isReportedHere && slo === null) return reachOfUnplaced(incident, reader)
  // Nobody has said which SLO it's on yet.
  if (slo === null && mayBeOn?.startsWith(UNNAMED)) return { audience, mayBeOn }
  const placedOn = isReportedHere && before ? sloOf(incident, reader) : undefined
  return { audience: placedOn ? audienceFor(placedOn, 'member', reader) : audience, mayBeOn: null }
}
