// Decides whether two accounts from different threads tell of one outage.

import type { Clock } from '../../declarations/values.ts'
import { compare } from '../../math/rational.ts'
import type { Phase } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../values/time.ts'
import { incidentLength, timeToRecover } from './ledger.ts'
import { phasesBetween, shareAsRatio, splitIntoPhases, withPhases } from './phases.ts'
import { isAlike } from './read-incidents.ts'

/** It's only `assumed` if a second outage would have been told in the same way. */
export type Sameness = 'same' | 'assumed'

/** How far the start that people see at the time may be from the one that they find in the graphs afterwards. */
export const LEEWAY_MS = 30 * 60_000

/** Within this time of an outage, more downtime is a relapse. */
export const RELAPSE_MS = 4 * HOUR_MS

/** Whether an incident has a larger share than another at some time. */
export const isWorseThan = (a: Incident, b: Incident): boolean =>
  splitIntoPhases(a).some((one) =>
    splitIntoPhases(b).some((other) => overlap(one, other) && compare(shareAsRatio(one), shareAsRatio(other)) > 0),
  )

export const isSameDay = (a: number, b: number, { zone }: Clock): boolean =>
  localOf(a, zone).toPlainDate().equals(localOf(b, zone).toPlainDate())

type Stretch = Pick<Phase, 'startsAt' | 'endsAt'>

export const overlap = (a: Stretch, b: Stretch, margin = 0): boolean =>
  a.startsAt < (b.endsAt ?? Infinity) + margin && b.startsAt < (a.endsAt ?? Infinity) + margin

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

/** An incident counts as the same outage as others if they cover at least this share of its time. */
export const SAME_OUTAGE = 0.8

/** In place of `SAME_OUTAGE`, if even one uncovered second has to count. */
export const FULLY_COVERED = 1

/** The part of an incident that the others don't cover. Undefined if they cover at least the share `same` of its time. */
export function uncoveredPart(
  incident: Incident,
  others: readonly Incident[],
  clock: Clock,
  same = SAME_OUTAGE,
): Incident | undefined {
  const { clocked } = incident
  const overlapping: Incident[] = []
  for (const other of others) {
    if (!clocked || !other.clocked) {
      if (isAlike(incident, other, clock.zone)) return undefined
    } else if (overlap(incident, other)) overlapping.push(other)
  }
  if (overlapping.length === 0) return incident
  let rest: readonly Phase[] = splitIntoPhases(incident)
  for (const taken of overlapping.flatMap(splitIntoPhases))
    rest = [...phasesBetween(rest, 0, taken.startsAt), ...phasesBetween(rest, taken.endsAt ?? Infinity, Infinity)]
  const now = clock.now.epochMilliseconds
  const length = rest.reduce((total, phase) => total + timeToRecover(phase, now), 0)
  if (length <= (1 - same) * incidentLength(incident, now)) return undefined
  const part = withPhases(incident, rest)
  if (!incident.failed) return part
  // What the others haven't counted of its failed events is left, or else its share of the time.
  const taken = overlapping.reduce((total, { failed }) => total + Number(failed ?? Number.NaN), 0)
  const left = Number(incident.failed) - taken
  const failed = left > 0 ? left : Math.ceil((Number(incident.failed) * length) / incidentLength(incident, now))
  return { ...part, failed: `${failed}` }
}
