// Says how two accounts of an outage relate, and has a named rule for each use that takes them for one.

import type { TimeSpan } from '../../declarations/domain/prometheus.ts'
import type { Clock } from '../../declarations/values.ts'
import { compare } from '../../math/rational.ts'
import type { Ms, Phase } from '../../store/schema.ts'
import type { Incident } from '../../store/slos.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../values/time.ts'
import { incidentLength, timeToRecover } from './ledger.ts'
import { phasesBetween, shareAsRatio, splitIntoPhases, withPhases } from './phases.ts'

/** It's only `assumed` if a second outage would have been told in the same way. */
export type Sameness = 'same' | 'assumed'

/** How far the start that people see at the time may be from the one that they find in the graphs afterwards. */
export const LEEWAY_MS = 30 * 60_000

/** Within this time of an outage, more downtime is a relapse. */
export const RELAPSE_MS = 4 * HOUR_MS

const LENGTH_TOLERANCE_MS = 30_000

type Zoned = Pick<Clock, 'zone'>

/** Whether an incident has a larger share than another at some time. */
export const isWorseThan = (a: Incident, b: Incident): boolean =>
  splitIntoPhases(a).some((one) =>
    splitIntoPhases(b).some((other) => overlap(one, other) && compare(shareAsRatio(one), shareAsRatio(other)) > 0),
  )

export const isSameDay = (a: number, b: number, { zone }: Zoned): boolean =>
  localOf(a, zone).toPlainDate().equals(localOf(b, zone).toPlainDate())

type Stretch = Pick<Phase, 'startsAt' | 'endsAt'>

/** The time between two stretches. It's negative if each began before the other had ended. */
const gapOf = (a: Stretch, b: Stretch): Ms =>
  Math.max(a.startsAt - (b.endsAt ?? Infinity), b.startsAt - (a.endsAt ?? Infinity))

export const overlap = (a: Stretch, b: Stretch, margin = 0): boolean => gapOf(a, b) < margin

/** The time between two spans. It's 0 if they touch or overlap. */
export const gapBetween = (a: TimeSpan, b: TimeSpan): Ms => Math.max(0, a.from - b.to, b.from - a.to)

/** Whether two incidents may be the same one: they're equally long, and start together or, if one has no time of day, on the same day. */
export function isAlike(a: Incident, b: Incident, zone: string): boolean {
  if (a.endsAt === null || b.endsAt === null) return a.endsAt === b.endsAt
  if (Math.abs(a.endsAt - a.startsAt - (b.endsAt - b.startsAt)) >= LENGTH_TOLERANCE_MS) return false
  return a.clocked && b.clocked ? a.startsAt === b.startsAt : isSameDay(a.startsAt, b.startsAt, { zone })
}

/** How one outage relates to another. Without a time of day on both, only their days and lengths can be compared. */
export type Relation = { readonly isAlike: boolean } & (
  | { readonly isTimed: false; readonly isSameDay: boolean }
  | {
      readonly isTimed: true
      /** How much later the first began. It's negative if that was earlier. */
      readonly later: Ms
      /** The time between them. It's negative if one began before the other had ended. */
      readonly gap: Ms
    }
)

export function relate(one: Incident, other: Incident, clock: Zoned): Relation {
  const common = { isAlike: isAlike(one, other, clock.zone) }
  if (one.clocked && other.clocked)
    return { ...common, isTimed: true, later: one.startsAt - other.startsAt, gap: gapOf(one, other) }
  return {
    ...common,
    isTimed: false,
    // Finding a local day is slow, and most rules never ask.
    get isSameDay() {
      return isSameDay(one.startsAt, other.startsAt, clock)
    },
  }
}

/** How long both were down, without their recoveries. */
const sharedTime = (one: Incident, other: Incident, now: Ms): Ms =>
  splitIntoPhases(one)
    .flatMap(({ startsAt, endsAt }) => phasesBetween(splitIntoPhases(other), startsAt, endsAt ?? now))
    .reduce((total, phase) => total + timeToRecover(phase, now), 0)

/** For saving an outage twice, or logging one that is known: they overlap at all, or have the same day and length. */
export function isRepeatOf(one: Incident, other: Incident, clock: Zoned): boolean {
  const relation = relate(one, other, clock)
  return relation.isTimed ? relation.gap < 0 : relation.isAlike
}

/** For telling a logged incident again: it's alike, or starts with one of that one's phases. */
export function isRetellingOf(told: Incident, known: Incident, clock: Zoned): boolean {
  const relation = relate(told, known, clock)
  const startsWithPhase = relation.isTimed && splitIntoPhases(known).some(({ startsAt }) => startsAt === told.startsAt)
  return known.clocked === 1 && (relation.isAlike || startsWithPhase)
}

/** For the figures in a form: they may mean any outage that they touch or resemble, even one without a time of day. */
export const mayMean = (given: Incident, known: Incident, clock: Zoned): boolean =>
  overlap(given, known) || relate(given, known, clock).isAlike

/** For two people who add an outage at once: it has the other's start, or else its day and length. */
export const isAddedTwice = (added: Incident, fresh: Incident, clock: Zoned): boolean =>
  added.clocked ? added.startsAt === fresh.startsAt : relate(added, fresh, clock).isAlike

/** For two accounts from chat without times of day: one is clearly shorter. An unknown length, NaN, differs from none. */
export const differInLength = (one: number, other: number): boolean =>
  Math.min(one, other) < SAME_OUTAGE * Math.max(one, other)

/** For a recount or a relapse: they're within `margin` of each other, or else on one day. */
export function isNear(one: Incident, other: Incident, clock: Zoned, margin = 0): boolean {
  const relation = relate(one, other, clock)
  return relation.isTimed ? relation.gap < margin : relation.isSameDay
}

/** For taking a logged incident in place of an unconfirmed outage: it has most of that one's time, or its day and length. */
export function isLoggedAs(unconfirmed: Incident, logged: Incident, clock: Clock): boolean {
  const relation = relate(unconfirmed, logged, clock)
  if (!relation.isTimed) return relation.isAlike
  const now = clock.now.epochMilliseconds
  return relation.gap <= 0 && sharedTime(unconfirmed, logged, now) >= SAME_OUTAGE * incidentLength(unconfirmed, now)
}

/** For a report from another thread. Undefined if they're apart. Both are on one SLO. */
export function sameness(report: Incident, known: Incident, clock: Clock): Sameness | undefined {
  if (report.planned !== known.planned) return undefined
  const relation = relate(report, known, clock)
  if (!relation.isTimed && !relation.isSameDay) return undefined
  if (!relation.isTimed) return relation.isAlike ? 'same' : 'assumed'
  const { later, gap } = relation
  const startsTogether = Math.abs(later) <= LEEWAY_MS
  if (known.endsAt === null) {
    // Somebody may only have noticed it once it was over.
    const isEarlier = gap > LEEWAY_MS / 2
    return isEarlier || Math.abs(later) > DAY_MS ? undefined : startsTogether ? 'same' : 'assumed'
  }
  if (report.endsAt === null) return startsTogether && gap < 0 ? 'same' : undefined
  const now = clock.now.epochMilliseconds
  const [length, knownLength] = [incidentLength(report, now), incidentLength(known, now)]
  // A few bad minutes in the middle of a long outage don't correct its times.
  const isEpisode =
    2 * length < knownLength && splitIntoPhases(known).every(({ startsAt }) => report.startsAt - startsAt > LEEWAY_MS)
  return !isEpisode && 2 * sharedTime(report, known, now) >= Math.min(length, knownLength) ? 'same' : undefined
}

/** For a burn: the outage overlaps it. A short outage during a slow burn doesn't account for that. */
export function accountsForBurn(outage: Incident, { from, to }: TimeSpan, clock: Clock): boolean {
  const relation = relate(outage, { ...outage, startsAt: from, endsAt: to, clocked: 1, phases: null }, clock)
  const longest = Math.max(RELAPSE_MS, 2 * incidentLength(outage, clock.now.epochMilliseconds))
  return relation.isTimed && relation.gap < 0 && to - from <= longest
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
  const overlapping = others.filter((other) => isRepeatOf(incident, other, clock))
  // Without times of day, a repeat covers all of it.
  if (overlapping.some((other) => !relate(incident, other, clock).isTimed)) return undefined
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
