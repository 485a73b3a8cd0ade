// Checks that a member's own words have the values with which a reading lowers an outage.

import { extentOf, hasSize, isExact, isOpen, lacksEnd } from '../../../features/record/size.ts'
import type { Incident, Phase } from '../../../store/record.ts'
import { backingOf, hasCount, isSameValue, type Surroundings, valuesOf } from './backing.ts'
import type { ReadOutage } from './items.ts'
import { sharePhase } from './same-item.ts'

/** A later sign of trouble lowers nothing, so nobody has to have typed its time. */
function withoutLaterSign(phase: Phase, incident: Incident): Phase {
  const isLater = phase.kind === 'timed' && isOpen(phase) && phase.end >= (extentOf(incident).endsAt ?? Infinity)
  return isLater ? { ...phase, end: phase.start } : phase
}

/** Whether members have given each value that the incident lacks. Only a figure that they've typed or put in words replaces an exact one. */
export function areGivenByMembers(found: ReadOutage, incident: Incident, around: Surroundings): boolean {
  const { phases, failed, inWords = [] } = found
  const { zone, now } = around.clock
  const own = found.sources.flatMap(({ ownWords: text, at }) => (text?.trim() ? { author: '', text, at } : []))
  const isVague = !incident.phases.every(isExact) || !hasSize(incident) || lacksEnd(incident, now.epochMilliseconds)
  const old = valuesOf(incident.phases)
  const isGiven = backingOf(own, [...old, ...inWords], around, isVague ? incident.toldAt : Infinity)
  const values = valuesOf(phases.map((phase) => withoutLaterSign(phase, incident)))
  const checks = values.flatMap((value) => (old.some((it) => isSameValue(it, value)) ? [] : isGiven(value)))
  if (failed !== incident.failed) checks.push(hasCount(`${failed}`, own))
  // Leaving out a phase changes no value, and nothing shows that a member meant it.
  const dropsPhase = incident.phases[1] && incident.phases.some((each) => !sharePhase([each], phases, zone))
  return checks.length > 0 && checks.every(Boolean) && !dropsPhase
}
