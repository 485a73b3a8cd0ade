// An incident as a row of a table has it: exact times and one impact, or several phases of those.

import { isDeepStrictEqual } from 'node:util'
import { fractionOf } from '../../lib/math/fraction.ts'
import { compare, mul, type Ratio, ratio, sum } from '../../lib/math/rational.ts'
import type { SomeFields } from '../../store/incident-fields.ts'
import type { Counted } from '../../store/record.ts'
import type { Flag, Ms } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { badWhen, MOST_PHASES, type Outage } from '../../values/outage/types.ts'
import { exact } from '../../values/scan/numbers.ts'
import { localOf } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'

/** A stretch of an incident with one impact. */
export interface Phase {
  readonly startsAt: Ms
  /** Null while it is running. */
  readonly endsAt: Ms | null
  /** 0 if only its day and length are known: then `startsAt` is any time of that day, and it overlaps nothing. */
  readonly clocked: Flag
  /** The part of users or requests that it hit, such as '3/10'. */
  readonly share: string
  /** What the share was said to be of; empty if nobody said. */
  readonly shareOf?: '' | 'requests' | 'users' | undefined
}

/** If it has several phases, it has their first start, last end and worst impact. */
export interface FlatIncident extends Phase, SomeFields {
  readonly number: number
  /** The id of its SLO. */
  readonly slo: string
  /** Only if there are several. */
  readonly phases?: readonly Phase[] | null | undefined
  /** The same for all incidents of one outage that hit several services. */
  readonly outage?: string | null | undefined
  /** The count of failed events, in digits. */
  readonly failed?: string | null | undefined
  /** Only if its count of failed events doesn't stand for all of it. */
  readonly counted?: Counted | null | undefined
  /** 1 for planned work, and 2 if it's excluded for another reason. Neither spends anything. */
  readonly planned: Flag | 2
  readonly note: string
}

/** A logged incident, with what it was before each change. */
export interface LoggedRow extends FlatIncident {
  readonly earlier: readonly FlatIncident[]
}

/** The impact as a ratio. For an incident with several phases, it's that of the worst one. */
export function impactAsRatio({ share }: Pick<Phase, 'share'>): Ratio {
  const [part = '1', whole = '1'] = share.split('/')
  return ratio(BigInt(part), BigInt(whole))
}

/** The phases of an incident, at least one. Each has the shape of an incident, so functions that take an incident take a phase too. */
export const splitIntoPhases = <T extends FlatIncident>(incident: T): readonly T[] =>
  incident.phases ? incident.phases.map((phase) => ({ ...incident, ...phase, phases: null })) : [incident]

/** Only the fields of a phase, always in the same shape, so that two can be compared. */
export const barePhase = ({ startsAt, endsAt, clocked, share, shareOf = '' }: Phase): Phase => ({
  startsAt,
  endsAt,
  clocked,
  share,
  shareOf: share === '1/1' ? '' : shareOf,
})

export const haveSamePhases = (a: FlatIncident, b: FlatIncident): boolean =>
  isDeepStrictEqual(splitIntoPhases(a).map(barePhase), splitIntoPhases(b).map(barePhase))

export const endOrNever = ({ endsAt }: Phase): Ms => endsAt ?? Number.POSITIVE_INFINITY

/** Throws a Refusal unless these phases, which are in the order of their starts, can be one incident. */
function checkPhases(phases: readonly Phase[]): void {
  if (phases.length === 0 || phases.some((phase) => endOrNever(phase) <= phase.startsAt))
    throw badWhen('That would end before it starts.')
  if (phases.length > MOST_PHASES) throw badWhen(`An incident can have ${MOST_PHASES} phases.`)
  if (phases.length > 1 && phases.some(({ clocked }) => !clocked))
    throw badWhen('Each phase needs a time of day. Tell me when the incident started first.')
  if (phases.some((phase, at) => endOrNever(phase) > (phases[at + 1]?.startsAt ?? endOrNever(phase))))
    throw badWhen('Those phases overlap. Each has to end before the next one starts.')
}

/** The incident with these phases. Neighbours with the same impact become one. Throws a Refusal if they can't be one incident. */
export function withPhases<T extends FlatIncident>(incident: T, given: readonly Phase[]): T {
  const sorted = given.map(barePhase).sort((a, b) => a.startsAt - b.startsAt)
  checkPhases(sorted)
  const phases: Phase[] = []
  for (const phase of sorted) {
    const last = phases.at(-1)
    const goesOn = last?.endsAt === phase.startsAt && last.share === phase.share && last.shareOf === phase.shareOf
    if (goesOn) phases[phases.length - 1] = { ...last, endsAt: phase.endsAt }
    else phases.push(phase)
  }
  const first = phases[0] as Phase
  const last = phases.at(-1) as Phase
  const worst = phases.reduce((most, each) => (compare(impactAsRatio(each), impactAsRatio(most)) > 0 ? each : most))
  return {
    ...incident,
    ...worst,
    startsAt: first.startsAt,
    endsAt: last.endsAt,
    phases: phases.length > 1 ? phases : null,
  }
}

/** The parts of these phases between two times. */
export const phasesBetween = (phases: readonly Phase[], from: Ms, to: Ms): Phase[] =>
  phases.flatMap((phase) => {
    const startsAt = Math.max(phase.startsAt, from)
    const end = Math.min(endOrNever(phase), to)
    return startsAt < end ? { ...phase, startsAt, endsAt: Number.isFinite(end) ? end : null } : []
  })

/** The time from an incident's first start to its last end, or to now if it's still running. */
export const timeToRecover = ({ startsAt, endsAt }: Phase, now: Ms): Ms => Math.max(0, (endsAt ?? now) - startsAt)

/** How long an incident took, or has taken so far, without the gaps between its phases. */
export const incidentLength = (incident: FlatIncident, now: Ms): Ms =>
  incident.phases?.reduce((total, phase) => total + timeToRecover(phase, now), 0) ?? timeToRecover(incident, now)

/**
 * The mean impact of an incident's phases, weighted by their lengths, so that length times impact is what the incident
 * spent.
 */
export function meanImpact(incident: FlatIncident, now: Ms): Ratio {
  const length = incidentLength(incident, now)
  if (!incident.phases || length === 0) return impactAsRatio(incident)
  return sum(incident.phases.map((phase) => mul(impactAsRatio(phase), ratio(timeToRecover(phase, now), length))))
}

export type IncidentTime = Pick<Phase, 'startsAt' | 'endsAt' | 'clocked'>

export function outageToPhase({ seconds, percent = 100, of, from, day, running }: Outage, clock: Clock): Phase {
  const length = Math.round(seconds * 1000)
  const time: IncidentTime =
    from === undefined
      ? onDay(day === undefined ? todayOf(clock) : Temporal.PlainDate.from(day), length, clock)
      : { startsAt: from, endsAt: running ? null : from + length, clocked: 1 }
  return { ...time, share: fractionOf(percent / 100), ...(of && { shareOf: of }) }
}

/** Converts an incident with one phase to an outage. */
export function incidentToOutage(
  { startsAt, endsAt, clocked, share, shareOf, planned }: FlatIncident,
  clock: Clock,
): Outage {
  const [part = 1, whole = 1] = share.split('/').map(Number)
  return {
    seconds: ((endsAt ?? clock.now.epochMilliseconds) - startsAt) / 1000,
    day: localOf(startsAt, clock.zone).toPlainDate().toString(),
    ...(clocked === 1 && { from: startsAt }),
    ...(part !== whole && { percent: exact((100 * part) / whole) }),
    ...(part !== whole && shareOf && { of: shareOf }),
    ...(endsAt === null && { running: true }),
    ...(planned > 0 && { planned: true }),
  }
}

/** A length without a time of day is placed at noon, which is the same day for colleagues in most other zones. */
export function onDay(day: Temporal.PlainDate, length: Ms, clock: Clock): IncidentTime {
  const noon = day.toZonedDateTime({ timeZone: clock.zone, plainTime: '12:00' }).epochMilliseconds
  const startsAt = day.equals(todayOf(clock)) ? Math.min(noon, clock.now.epochMilliseconds) : noon
  return { startsAt, endsAt: startsAt + length, clocked: 0 }
}
