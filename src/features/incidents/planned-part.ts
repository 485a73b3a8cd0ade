// Marks a part of an incident as planned, or as unplanned. An incident is one or the other as a whole, so that part becomes its own.

import type { Edit, Incident, TimedPhase } from '../../store/record.ts'
import { badWhen } from '../../values/outage/report.ts'
import type { Turn } from '../record/confirmation.ts'
import { allTimed, checkTimes, endOf, phasesBetween } from '../record/phases.ts'
import { added, newId, newIncident } from '../record/rows.ts'
import { hasExactLength } from '../record/size.ts'
import { type NewValues, phaseIndex, readPhaseList } from './corrected-phases.ts'
import { revise } from './figure-edits.ts'
import { namesPhase } from './option-words.ts'

type Values = NewValues & { readonly planned?: 'yes' | 'no' | undefined }

const OF_PART = ['incident', 'name', 'nth', 'phase', 'planned']

/** The phase of this number, or the stretch of these times. A stretch keeps the impacts that the incident has then. */
function partOf(phase: string, phases: readonly TimedPhase[], { clock }: Turn): readonly TimedPhase[] {
  if (namesPhase(phase)) return [phases[phaseIndex(phase, phases)] as TimedPhase]
  const stated = allTimed(readPhaseList(phase, undefined, clock, phases[0]?.start))
  const inside = stated.flatMap((each) => phasesBetween(phases, each.start, endOf(each)))
  return inside.length > 0 ? inside : stated
}

const without = (phases: readonly TimedPhase[], part: TimedPhase): TimedPhase[] => [
  ...phasesBetween(phases, -Infinity, part.start),
  ...phasesBetween(phases, endOf(part), Infinity),
]

/** Undefined unless the values give one part of the incident another state than the rest has. */
export async function plannedPartEdits(values: Values, incident: Incident, turn: Turn): Promise<Edit[] | undefined> {
  const { phase, planned } = values
  const counts = planned === 'yes' ? 'planned' : 'yes'
  const isOtherState = planned !== undefined && (counts === 'planned') !== (incident.counts === 'planned')
  if (!isOtherState || phase === undefined || phase === 'all') return undefined
  if (namesPhase(phase) && incident.phases.length === 1) return undefined
  const phases = allTimed(incident.phases)
  if (!phases.every(hasExactLength)) throw badWhen('Tell me when all of it started and ended first.')
  const part = partOf(phase, phases, turn)
  const rest = part.reduce(without, [...phases])
  if (rest.length === 0) return undefined
  const hasMore = Object.entries(values).some(([name, value]) => value !== undefined && !OF_PART.includes(name))
  if (hasMore) throw badWhen("I've changed nothing. Mark that part first, and then change its other values.")
  checkTimes({ phases: part, counts }, turn.now)
  const own = { ...incident, id: newId(), number: 0, phases: part, failed: null, counted: null, counts } as const
  return [...(await revise(incident, { phases: rest }, turn)), added('incident', newIncident(own, turn))]
}
