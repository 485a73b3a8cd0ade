// A budget with each vague outage at what people saw: the seen length times the stated share, or else nothing.

import { isToldByLength, seenPhase } from '../../../assistant/talk/reading/seen.ts'
import { CLOSE_ENOUGH_MS, type ToldPhase } from '../../../assistant/talk/reading/told-phase.ts'
import type { SloStatus } from '../../declarations/domain/budget.ts'
import type { Incident, Size } from '../../store/slos.ts'
import { isUpperBound } from './assumptions.ts'
import { placed } from './hours/placing.ts'
import { withIncidents } from './measured.ts'
import { atBound } from './range.ts'
import { chatSizeOf, isAssumedFull, seenIncident } from './seen.ts'
import { lacksShare } from './size.ts'

export interface SeenBudget {
  /** These only differ if people gave a range, such as "20 to 40%". */
  readonly low: SloStatus
  readonly high: SloStatus
  /** Every outage has a cost. Otherwise `low` is only a bound, and `high` is the same. */
  readonly isWhole: boolean
  readonly isAssumedFull: boolean
}

export interface ChatOutage {
  readonly incident: Incident
  readonly size: Size
}

/** The vague outages of a budget. Planned work costs nothing, and a count of failed events needs no length or share. */
export function chatOutagesOf({ incidents, slo, traffic, clock }: SloStatus): ChatOutage[] {
  return incidents.flatMap((incident) => {
    if (!(incident.size ?? incident.ranges) || incident.planned || (traffic && incident.failed)) return []
    // Prometheus has the size, unless the outage lies in a gap of its data. Only its times can put it there.
    if (slo.indicator && !(incident.size?.isVague && incident.clocked)) return []
    const size = chatSizeOf(incident, clock.now.epochMilliseconds)
    return size ? { incident, size } : []
  })
}

/** The status with each of these outages replaced. */
export function withSeen(status: SloStatus, outages: readonly ChatOutage[], seen: (size: Size) => Incident): SloStatus {
  const sizes = new Map(outages.map(({ incident, size }) => [incident, size]))
  const incidents = status.incidents.map((each) => {
    const size = sizes.get(each)
    return size ? seen(size) : { ...each, size: undefined }
  })
  return withIncidents(
    status,
    incidents.sort((a, b) => a.startsAt - b.startsAt),
  )
}

/** Whether messages have its times and its share, and the all-clear came so soon after the last sign of trouble that the end is known. */
function isSeenClosely(phase: ToldPhase): boolean {
  const { from, to, lastSign, guessed } = phase
  if (!from || !to || guessed || lacksShare(phase) || isToldByLength(phase)) return false
  return to - (lastSign ?? to) <= CLOSE_ENOUGH_MS
}

/** What is certain if each outage that people saw closely lasted until their all-clear. Undefined if there's no such outage. */
export function closelySeen(status: SloStatus): SloStatus | undefined {
  const outages = chatOutagesOf(status).filter(({ size }) => size.phases.every(isSeenClosely))
  if (outages.length === 0) return undefined
  const seen = new Map(
    outages.map(({ incident, size }) => [incident, placed(seenIncident(size, 'low'), size, 'least', status.period)]),
  )
  const incidents = status.incidents.map((each) => seen.get(each) ?? each).sort((a, b) => a.startsAt - b.startsAt)
  return atBound(withIncidents(status, incidents), 'certain')
}

const hasWholeCost = ({ size }: ChatOutage): boolean =>
  size.phases.map(seenPhase).every(({ length, share, isPartial }) => length && share && !isPartial)

export function seenBudget(status: SloStatus): SeenBudget {
  const outages = chatOutagesOf(status)
  const told = withSeen(status, outages, (size) => placed(seenIncident(size, 'low'), size, 'least', status.period))
  const isWhole = outages.every(hasWholeCost) && !isUpperBound(told)
  const low = atBound(told, 'least')
  return {
    low,
    high: isWhole
      ? withSeen(status, outages, (size) => placed(seenIncident(size, 'high'), size, 'most', status.period))
      : low,
    isWhole,
    isAssumedFull: outages.some(({ size }) => isAssumedFull(size)),
  }
}
