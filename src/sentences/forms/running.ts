// Finds the incident that "it's back" or "it's down again" is about.

import { placeOf } from '../../core/asker.ts'
import type { Call } from '../../core/call.ts'
import { hasNoEnd } from '../../features/incidents/end.ts'
import { incidentsOn, openReader } from '../../features/record/reader.ts'
import { extentOf, isRunning } from '../../features/record/size.ts'
import { isAnsweredBy, openTrouble, troubleCall } from '../../features/slos/asked-trouble.ts'
import { usualSlos } from '../../features/slos/choose.ts'
import type { Incident } from '../../store/record.ts'
import { isOfService, nameKey, oneTeamsSlos } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Scene } from '../message.ts'

/** After a longer quiet, it's a new incident. */
const RELAPSE_MS = 4 * HOUR_MS

/** Whether an incident is on the SLO or service of this name. Without a name any incident is, but "Mia is back" fits none. */
export function isOnService({ slo, service }: Incident, name: string | undefined, { slos }: Scene): boolean {
  if (name === undefined) return true
  return slo === null
    ? nameKey(service ?? '') === nameKey(name)
    : oneTeamsSlos(name, slos).some(({ id }) => id === slo)
}

/** The incidents of the last hours on the SLO of this name, or else on the channel's SLOs. */
async function recentOn(name: string | undefined, { slos, context }: Scene): Promise<Incident[]> {
  const meant = name === undefined ? usualSlos(slos, placeOf(context.asker)) : oneTeamsSlos(name, slos)
  if (meant.length === 0) return []
  const reader = await openReader(context)
  return incidentsOn(reader, meant, reader.now - RELAPSE_MS, reader.now)
}

export const runningOn = async (name: string | undefined, scene: Scene): Promise<Incident[]> =>
  (await recentOn(name, scene)).filter((incident) => isRunning(incident, scene.clock.now.epochMilliseconds))

/** The incident that "it's down again" is about: the review's latest, or else the named SLO's, if that has just ended. */
export async function justEndedIncident(name: string | undefined, scene: Scene): Promise<Incident | undefined> {
  const now = scene.clock.now.epochMilliseconds
  const inReview = scene.review?.incidents.filter((incident) => isOnService(incident, name, scene)) ?? []
  const incidents = inReview.length > 0 || name === undefined ? inReview : await recentOn(name, scene)
  const last = incidents.findLast(({ phases }) => phases.every(({ kind }) => kind === 'timed'))
  if (!last || incidents.some((incident) => isRunning(incident, now))) return undefined
  // Nobody has said that it's over, so it may have gone on all the time.
  if (inReview.length === 1 && hasNoEnd(last)) return last
  const { endsAt } = extentOf(last)
  // With several services among them, "it" could be any of those.
  const isOfOneService = new Set(incidents.map(({ slo, service }) => slo ?? service)).size === 1
  return endsAt !== null && isOfOneService && now - endsAt < RELAPSE_MS ? last : undefined
}

/** The call that answers Nines' open question "is it failing?" with yes. Undefined if none is open, or it's about another service. */
export async function yesToTrouble(name: string | undefined, scene: Scene): Promise<Call | undefined> {
  const trouble = openTrouble(scene.thread, scene.clock.now.epochMilliseconds)
  if (!trouble || (await recentOn(name, scene)).some((incident) => isAnsweredBy(trouble, incident))) return undefined
  const { slos: askedIds, service } = trouble
  if (name === undefined || nameKey(service ?? '') === nameKey(name)) return troubleCall(trouble)
  const named = oneTeamsSlos(name, scene.slos).filter((slo) =>
    askedIds.length > 0 ? askedIds.includes(slo.id) : service === null || isOfService(slo, service),
  )
  return named.length === 1 ? troubleCall({ ...trouble, slos: named.map(({ id }) => id) }) : undefined
}
