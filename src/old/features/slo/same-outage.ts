// Says how two accounts of an outage relate, and has a named rule for each use that takes them for one.

import { SAME_OUTAGE } from '../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../core/read/values.ts'
import type { TimeSpan } from '../../../core/services/prometheus.ts'
import {
  incidentLength,
  phasesBetween,
  shareAsRatio,
  splitIntoPhases,
  timeToRecover,
  withPhases,
} from '../../../imports/flat-incident.ts'
import { compare } from '../../../math/rational.ts'
import type { Ms, Phase } from '../../../store/schema.ts'
import { DAY_MS, HOUR_MS, localOf } from '../../../values/time.ts'
import type { Incident } from '../../store/slos.ts'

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
    splitIntoPhases(b).some(
      (other) => sharesTimeWith(one, other) && compare(shareAsRatio(one), shareAsRatio(other)) > 0,
    ),
  )

export const isSameDay = (a: number, b: number, { zone }: Zoned): boolean =>
  localOf(a, zone).toPlainDate().equals(localOf(b, zone).toPlainDate())

/** The time between two spans. It's 0 if they touch or overlap. */
export const gapBetween = (a: TimeSpan, b: TimeSpan): Ms => Math.max(0, a.from - b.to, b.from - a.to)

/** An outage, or one of its phases. It's running without an end, and has a time of day unless `clocked` is 0. */
export type Account = Pick<Phase, 'startsAt' | 'endsAt'> & Partial<Pick<Phase, 'clocked'>>

export interface Relation {
  /** Both have a time of day. Otherwise one only stands somewhere on its day, so `later` and `gap` say little. */
  readonly isTimed: boolean
  /** How much later the first began. It's negative if that was earlier. */
  readonly later: Ms
  /** The time between them. It's negative if each began before the other had ended. */
  readonly gap: Ms
  /** Finding a local day is slow, and most rules never ask. */
  isSameDay(clock: Zoned): boolean
  /** They're equally long, and start together or, if one has no time of day, on the same day. */
  isAlike(clock: Zoned): boolean
}

/** How one outage relates to another. Every rule for taking two as one goes by this. */
export function relate(one: Account, other: Account): Relation {
  const isTimed = one.clocked !== 0 && other.clocked !== 0
  const later = one.startsAt - other.startsAt
  return {
    isTimed,
    later,
    gap: Math.max(one.startsAt - (other.endsAt ?? Infinity), other.startsAt - (one.endsAt ?? Infinity)),
    isSameDay: (clock) => isSameDay(one.startsAt, other.startsAt, clock),
    isAlike(clock) {
      if (one.endsAt === null || other.endsAt === null) return one.endsAt === other.endsAt
      if (Math.abs(one.endsAt - other.endsAt - later) >= LENGTH_TOLERANCE_MS) return false
      return isTimed ? later === 0 : isSameDay(one.startsAt, other.startsAt, clock)
    },
  }
}

/** For finding the same figures again after they were logged, moved, offered or supposed. */
export const isCopyOf = (one: Account, other: Account, clock: Zoned): boolean => relate(one, other).isAlike(clock)

/** For what one account passes on to another, such as a share, an exclusion or a review's lines: any time in common is enough. */
export const sharesTimeWith = (one: Account, other: Account): boolean => relate(one, other).gap < 0

/** For taking an incident's end as that of an outage which was still running at this time. People give an end to the minute. */
export const lastedUntil = ({ endsAt }: Account, at: Ms): boolean => (endsAt ?? Infinity) >= at - (at % 60_000)

/** For a span that is no outage itself, such as a gap in the data or the time that a correction names. */
export function isDuring(outage: Account, { from, to }: { readonly from: Ms; readonly to: Ms | null }): boolean {
  return relate(outage, { startsAt: from, endsAt: to }).gap < 0
}

/** For the audit log: an edit has put an outage at another time, and hasn't only corrected its edges. */
export const isMovedFrom = (after: Account, before: Account): boolean => relate(after, before).gap >= HOUR_MS

/** For a guest's log: it's close enough to a vague outage that it could come to stand for it. */
export const mayStandFor = (logged: Account, vague: Account): boolean => relate(logged, vague).gap < DAY_MS

/** How long both were down, without their recoveries. */
const sharedTime = (one: Incident, other: Incident, now: Ms): Ms =>
  splitIntoPhases(one)
    .flatMap(({ startsAt, endsAt }) => phasesBetween(splitIntoPhases(other), startsAt, endsAt ?? now))
    .reduce((total, phase) => total + timeToRecover(phase, now), 0)

/** For saving an outage twice, or logging one that is known: they overlap at all, or have the same day and length. */
export function isRepeatOf(one: Incident, other: Incident, clock: Zoned): boolean {
  const relation = relate(one, other)
  return relation.isTimed ? relation.gap < 0 : relation.isAlike(clock)
}

/** For telling a logged incident again: it's alike, or starts with one of that one's phases. */
export function isRetellingOf(told: Incident, known: Incident, clock: Zoned): boolean {
  const relation = relate(told, known)
  const startsWithPhase = relation.isTimed && splitIntoPhases(known).some(({ startsAt }) => startsAt === told.startsAt)
  return known.clocked === 1 && (relation.isAlike(clock) || startsWithPhase)
}

/** For the figures in a form: they may mean any outage that they touch or resemble, even one without a time of day. */
export const mayMean = (given: Incident, known: Incident, clock: Zoned): boolean =>
  sharesTimeWith(given, known) || isCopyOf(given, known, clock)

/** For two people who add an outage at once: it has the other's start, or else its day and length. */
export const isAddedTwice = (added: Incident, fresh: Incident, clock: Zoned): boolean =>
  added.clocked ? added.startsAt === fresh.startsAt : isCopyOf(added, fresh, clock)

/** For a recount or a relapse: they're within `margin` of each other, or else on one day. */
export function isNear(one: Incident, other: Incident, clock: Zoned, margin = 0): boolean {
  const relation = relate(one, other)
  return relation.isTimed ? relation.gap < margin : relation.isSameDay(clock)
}

/** For taking a logged incident in place of an unconfirmed outage: it has most of that one's time, or its day and length. */
export function isLoggedAs(unconfirmed: Incident, logged: Incident, clock: Clock): boolean {
  const relation = relate(unconfirmed, logged)
  if (!relation.isTimed) return relation.isAlike(clock)
  const now = clock.now.epochMilliseconds
  return relation.gap <= 0 && sharedTime(unconfirmed, logged, now) >= SAME_OUTAGE * incidentLength(unconfirmed, now)
}

/** For a report from another thread. Undefined if they're apart. Both are on one SLO. */
export function sameness(report: Incident, known: Incident, clock: Clock): Sameness | undefined {
  if (report.planned !== known.planned) return undefined
  const relation = relate(report, known)
  if (!relation.isTimed && !relation.isSameDay(clock)) return undefined
  if (!relation.isTimed) return relation.isAlike(clock) ? 'same' : 'assumed'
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
  const relation = relate(outage, { startsAt: from, endsAt: to })
  const longest = Math.max(RELAPSE_MS, 2 * incidentLength(outage, clock.now.epochMilliseconds))
  return relation.isTimed && relation.gap < 0 && to - from <= longest
}

/** Whether they start and end at the same times of day, on whatever days. */
export function haveSameClockTimes(a: Incident, b: Incident, { zone }: Clock): boolean {
  const times = ({ startsAt, endsAt }: Incident): string =>
    [startsAt, endsAt ?? 0].map((at) => localOf(at, zone).toPlainTime().toString({ smallestUnit: 'minute' })).join()
  return Boolean(a.clocked && b.clocked && a.endsAt && b.endsAt) && times(a) === times(b)
}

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
  if (overlapping.some((other) => !relate(incident, other).isTimed)) return undefined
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
