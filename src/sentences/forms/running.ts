// Finds the incident that "it's back" or "it's down again" is about.

import { placeOf } from '../../core/asker.ts'
import { type Call, sloCall, withArguments } from '../../core/call.ts'
import { hasNoEnd } from '../../features/incidents/end.ts'
import { mayAnswerHold } from '../../features/record/permissions.ts'
import { incidentsOn, openReader } from '../../features/record/reader.ts'
import { extentOf, isRunning } from '../../features/record/size.ts'
import { usualSlos } from '../../features/slos/choose.ts'
import type { Incident } from '../../store/record.ts'
import { findName, nameKey, oneTeamsSlos } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Scene } from '../message.ts'

/** After a longer quiet, it's a new incident. */
const RELAPSE_MS = 4 * HOUR_MS

/** Without a name, any incident is. "Mia is back" names no service. */
export function isOn({ slo, service }: Incident, name: string | undefined, { slos }: Scene): boolean {
  if (name === undefined) return true
  return slo === null ? nameKey(service ?? '') === nameKey(name) : oneTeamsSlos(name, slos).some(({ id }) => id === slo)
}

/** Those of the last hours on the SLO of this name, or else on the channel's. */
async function recentOn(name: string | undefined, { slos, context }: Scene): Promise<Incident[]> {
  const meant = name === undefined ? usualSlos(slos, placeOf(context.asker)) : oneTeamsSlos(name, slos)
  if (meant.length === 0) return []
  const reader = await openReader(context)
  return incidentsOn(reader, meant, reader.now - RELAPSE_MS, reader.now)
}

export const runningOn = async (name: string | undefined, scene: Scene): Promise<Incident[]> =>
  (await recentOn(name, scene)).filter(isRunning)

/** The review's latest incident, or else the named SLO's, if that has just ended. */
export async function justEnded(name: string | undefined, scene: Scene): Promise<Incident | undefined> {
  const own = scene.review?.incidents.filter((each) => isOn(each, name, scene)) ?? []
  const all = own.length > 0 || name === undefined ? own : await recentOn(name, scene)
  const last = all.findLast(({ phases }) => phases.every(({ kind }) => kind === 'timed'))
  // Nobody has said that it's over, so it may have gone on all the time.
  if (last && own.length === 1 && !isRunning(last) && hasNoEnd(last)) return last
  const endsAt = last && !all.some(isRunning) ? extentOf(last).endsAt : null
  const isOfOneService = new Set(all.map(({ slo, service }) => slo ?? service)).size === 1
  return endsAt !== null && isOfOneService && scene.clock.now.epochMilliseconds - endsAt < RELAPSE_MS ? last : undefined
}

/**
 * The answer that makes an outage of an open question about trouble: the thread's own with all that was told of it, or else a recent one
 * on the SLO of this name.
 */
export async function openTrouble(
  name: string | undefined,
  { slos, thread, context }: Scene,
): Promise<Call | undefined> {
  const slo = name === undefined ? undefined : findName(name, slos)
  const own = thread.openTrouble?.raw.end === undefined ? thread.openTrouble : undefined
  if (!own && !slo) return undefined
  const { queries, workspace, viewer, now } = await openReader(context)
  const holds = (await queries.holds(workspace, now)).filter(
    (each) => each.reason === 'trouble' && mayAnswerHold(each, viewer.place) && (!slo || each.slo === slo.id),
  )
  const isOfName = name === undefined || slo !== undefined || nameKey(own?.raw.service ?? '') === nameKey(name)
  const asked = holds.filter(({ id }) => own?.raw.hold?.split(',').includes(id)).map(({ id }) => id)
  if (own && isOfName && asked.length > 0) return withArguments(own, { hold: asked.join() })
  const recent = slo && holds.findLast(({ since, onlyIn }) => onlyIn === null && now - since < RELAPSE_MS)
  return recent && sloCall('answer-hold', { hold: recent.id, failing: 'yes' })
}
