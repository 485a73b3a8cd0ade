// Finds the incident that "it's back" or "it's down again" is about.

import { hasNoEnd } from '../../incidents/edit.ts'
import { incidentsOn, openReader } from '../../record/reader.ts'
import { extentOf, isRunning } from '../../record/size.ts'
import { slosMeant } from '../../slos/meant.ts'
import type { Incident } from '../../store/record.ts'
import { findName, nameKey } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Scene } from '../message.ts'

/** After a longer quiet, it's a new incident. */
const RELAPSE_MS = 4 * HOUR_MS

/** Without a name, any incident is. "Mia is back" names no service. */
export function isOn({ slo, service }: Incident, name: string | undefined, { slos }: Scene): boolean {
  if (name === undefined) return true
  return slo === null ? nameKey(service ?? '') === nameKey(name) : findName(name, slos)?.id === slo
}

/** Those of the last hours on the SLO of this name, or else on the channel's. */
async function recentOn(name: string | undefined, { slos, context }: Scene): Promise<Incident[]> {
  if (slos.length === 0 || (name !== undefined && !findName(name, slos))) return []
  const reader = await openReader(context)
  return incidentsOn(reader, slosMeant(name, reader), reader.now - RELAPSE_MS, reader.now)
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
