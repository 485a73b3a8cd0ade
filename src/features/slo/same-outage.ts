// Decides whether two accounts from different threads tell of one outage.

import type { Clock } from '../../declarations/values.ts'
import type { Incident } from '../../store/slos.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { incidentLength } from './ledger.ts'
import { isAlike } from './log-incident.ts'
import { phasesBetween, splitIntoPhases } from './phases.ts'

/** It's only `assumed` if a second outage would have been told in the same way. */
export type Sameness = 'same' | 'assumed'

/** How far the start that people see at the time may be from the one that they find in the graphs afterwards. */
export const LEEWAY_MS = 30 * 60_000

export const isSameDay = (a: number, b: number, { zone }: Clock): boolean =>
  localOf(a, zone).toPlainDate().equals(localOf(b, zone).toPlainDate())

/** Undefined if they're apart. Both are on one SLO. */
export function sameness(report: Incident, known: Incident, clock: Clock): Sameness | undefined {
  if (report.planned !== known.planned) return undefined
  if (!report.clocked || !known.clocked) {
    if (!isSameDay(report.startsAt, known.startsAt, clock)) return undefined
    return isAlike(report, known, clock.zone) ? 'same' : 'assumed'
  }
  const later = report.startsAt - known.startsAt
  const startsTogether = Math.abs(later) <= LEEWAY_MS
  if (known.endsAt === null) {
    // Somebody may only have noticed it once it was over.
    const isEarlier = (report.endsAt ?? Infinity) < known.startsAt - LEEWAY_MS / 2
    return isEarlier || Math.abs(later) > DAY_MS ? undefined : startsTogether ? 'same' : 'assumed'
  }
  if (report.endsAt === null) return startsTogether && report.startsAt < known.endsAt ? 'same' : undefined
  const now = clock.now.epochMilliseconds
  const phases = splitIntoPhases(known)
  const overlap = splitIntoPhases(report)
    .flatMap(({ startsAt, endsAt }) => phasesBetween(phases, startsAt, endsAt ?? now))
    .reduce((total, { startsAt, endsAt }) => total + (endsAt ?? now) - startsAt, 0)
  const [length, knownLength] = [incidentLength(report, now), incidentLength(known, now)]
  // A few bad minutes in the middle of a long outage don't correct its times.
  const isEpisode = 2 * length < knownLength && phases.every(({ startsAt }) => report.startsAt - startsAt > LEEWAY_MS)
  return !isEpisode && 2 * overlap >= Math.min(length, knownLength) ? 'same' : undefined
}

/** Whether they start and end at the same times of day, on whatever days. */
export function haveSameClockTimes(a: Incident, b: Incident, { zone }: Clock): boolean {
  const times = ({ startsAt, endsAt }: Incident): string =>
    [startsAt, endsAt ?? 0].map((at) => localOf(at, zone).toPlainTime().toString({ smallestUnit: 'minute' })).join()
  return Boolean(a.clocked && b.clocked && a.endsAt && b.endsAt) && times(a) === times(b)
}
