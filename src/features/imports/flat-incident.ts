// An incident as a row of a table has it (exact times and one impact, or several phases), and its conversion to and from the record's.

import { isDeepStrictEqual } from 'node:util'
import { compare, fractionOf, mul, type Ratio, ratio, sum } from '../../lib/math/rational.ts'
import { fieldsOf, type SomeFields } from '../../store/incident-fields.ts'
import type { Counted, Figures, Incident, Phase } from '../../store/record.ts'
import type { Flag, Ms } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { badWhen, MOST_PHASES, type Outage } from '../../values/outage/types.ts'
import type { Clock } from '../../values/types.ts'
import { noonOf, timedPhase } from '../record/phases.ts'
import { EVERYTHING, isOpen, spellOf } from '../record/size.ts'

/** A stretch of an incident with one impact. */
export interface FlatPhase {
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

export const ROW_KIND = { outage: 0, planned: 1, excluded: 2 } as const

/** If it has several phases, it has their first start, last end and worst impact. */
export interface FlatIncident extends FlatPhase, SomeFields {
  /** The id of its SLO. */
  readonly slo: string
  /** Only if there are several. */
  readonly phases?: readonly FlatPhase[] | null | undefined
  /** The same for all incidents of one outage that hit several services. */
  readonly outage?: string | null | undefined
  /** The count of failed events, in digits. */
  readonly failed?: string | null | undefined
  /** Only if its count of failed events doesn't stand for all of it. */
  readonly counted?: Counted | null | undefined
  /** Neither planned work nor an excluded incident spends anything. */
  readonly planned: (typeof ROW_KIND)[keyof typeof ROW_KIND]
  readonly note: string
}

/** The impact as a ratio. For an incident with several phases, it's that of the worst one. */
export function impactAsRatio({ share }: Pick<FlatPhase, 'share'>): Ratio {
  const [part = '1', whole = '1'] = share.split('/')
  return ratio(BigInt(part), BigInt(whole))
}

export const phasesOf = (incident: FlatIncident): readonly FlatPhase[] => incident.phases ?? [incident]

export const worseOf = (a: FlatPhase, b: FlatPhase): FlatPhase =>
  compare(impactAsRatio(b), impactAsRatio(a)) > 0 ? b : a

/** Only the fields of a phase, always in the same shape, so that two can be compared. */
const barePhase = ({ startsAt, endsAt, clocked, share, shareOf = '' }: FlatPhase): FlatPhase => ({
  startsAt,
  endsAt,
  clocked,
  share,
  shareOf: share === '1/1' ? '' : shareOf,
})

export const haveSamePhases = (a: FlatIncident, b: FlatIncident): boolean =>
  isDeepStrictEqual(phasesOf(a).map(barePhase), phasesOf(b).map(barePhase))

export const endOrNever = ({ endsAt }: FlatPhase): Ms => endsAt ?? Number.POSITIVE_INFINITY

/** Throws a Refusal unless these phases, which are in the order of their starts, can be one incident. */
function checkPhases(phases: readonly FlatPhase[]): void {
  if (phases.length === 0 || phases.some((phase) => endOrNever(phase) <= phase.startsAt))
    throw badWhen('That would end before it starts.')
  if (phases.length > MOST_PHASES) throw badWhen(`An incident can have ${MOST_PHASES} phases.`)
  if (phases.length > 1 && phases.some(({ clocked }) => !clocked))
    throw badWhen('Each phase needs a time of day. Tell me when the incident started first.')
  if (phases.some((phase, at) => endOrNever(phase) > (phases[at + 1]?.startsAt ?? endOrNever(phase))))
    throw badWhen('Those phases overlap. Each has to end before the next one starts.')
}

/** The incident with these phases. Neighbours with the same impact become one. Throws a Refusal if they can't be one incident. */
export function withPhases<T extends FlatIncident>(incident: T, unordered: readonly FlatPhase[]): T {
  const sorted = unordered.map(barePhase).sort((a, b) => a.startsAt - b.startsAt)
  checkPhases(sorted)
  const phases: FlatPhase[] = []
  for (const phase of sorted) {
    const last = phases.at(-1)
    const goesOn = last?.endsAt === phase.startsAt && last.share === phase.share && last.shareOf === phase.shareOf
    if (goesOn) phases[phases.length - 1] = { ...last, endsAt: phase.endsAt }
    else phases.push(phase)
  }
  return {
    ...incident,
    ...phases.reduce(worseOf),
    startsAt: (phases[0] as FlatPhase).startsAt,
    endsAt: (phases.at(-1) as FlatPhase).endsAt,
    phases: phases.length > 1 ? phases : null,
  }
}

/** The parts of these phases between two times. */
export const phasesBetween = (phases: readonly FlatPhase[], from: Ms, to: Ms): FlatPhase[] =>
  phases.flatMap((phase) => {
    const startsAt = Math.max(phase.startsAt, from)
    const end = Math.min(endOrNever(phase), to)
    return startsAt < end ? { ...phase, startsAt, endsAt: Number.isFinite(end) ? end : null } : []
  })

/** The time from a phase's start to its end, or to now if it's still running. */
const lengthSoFar = ({ startsAt, endsAt }: FlatPhase, now: Ms): Ms => Math.max(0, (endsAt ?? now) - startsAt)

/** How long an incident took, or has taken so far, without the gaps between its phases. */
export const incidentLength = (incident: FlatIncident, now: Ms): Ms =>
  phasesOf(incident).reduce((total, phase) => total + lengthSoFar(phase, now), 0)

/** The mean impact of the phases, weighted by their lengths, so that length times impact is what the incident spent. */
export function meanImpact(incident: FlatIncident, now: Ms): Ratio {
  const length = incidentLength(incident, now)
  if (!incident.phases || length === 0) return impactAsRatio(incident)
  return sum(incident.phases.map((phase) => mul(impactAsRatio(phase), ratio(lengthSoFar(phase, now), length))))
}

export function outageToPhase({ seconds, percent = 100, of, from, day, running }: Outage, clock: Clock): FlatPhase {
  const length = Math.round(seconds * 1000)
  const impact = { share: fractionOf(percent / 100), ...(of && { shareOf: of }) }
  if (from !== undefined) return { startsAt: from, endsAt: running ? null : from + length, clocked: 1, ...impact }
  const startsAt = noonOf(day === undefined ? todayOf(clock) : Temporal.PlainDate.from(day), clock)
  return { startsAt, endsAt: startsAt + length, clocked: 0, ...impact }
}

/** An incident that was read from a table, with the values that go into its review. */
export interface NewIncident extends FlatIncident {
  readonly cause?: string
  readonly detectedAt?: Ms
}

/** How the record counts an incident, by the `planned` of the flat one. */
const COUNTS = ['yes', 'planned', 'excluded'] as const

function flatPhase(phase: Phase): FlatPhase {
  const { from, to, share, isTimed } = spellOf(phase)
  return {
    startsAt: from,
    endsAt: isOpen(phase) ? null : to,
    clocked: isTimed ? 1 : 0,
    share,
    shareOf: phase.share?.of ?? '',
  }
}

/** Converts an incident of the record to a flat one. It has to be logged, since a flat incident has all its figures. */
export function flatten(incident: Incident): FlatIncident {
  const { slo, note, failed, counted, counts, phases } = incident
  const flatPhases = phases.map(flatPhase)
  const flat: FlatIncident = {
    ...(flatPhases[0] as FlatPhase),
    slo: slo ?? '',
    note,
    ...fieldsOf(incident),
    failed: failed === null ? null : String(failed),
    ...(counted && { counted }),
    planned: COUNTS.indexOf(counts) as FlatIncident['planned'],
  }
  return flatPhases.length > 1 ? withPhases(flat, flatPhases) : flat
}

function recordPhase({ startsAt, endsAt, clocked, share: fraction, shareOf }: FlatPhase, now: Ms): Phase {
  const share = { value: fraction, ...(shareOf && fraction !== EVERYTHING && { of: shareOf }) }
  if (clocked || endsAt === null) return timedPhase(startsAt, endsAt, share, now)
  return { kind: 'untimed', day: startsAt, length: endsAt - startsAt, share }
}

export const figuresOfRow = (row: FlatIncident, now: Ms): Figures => ({
  phases: phasesOf(row).map((phase) => recordPhase(phase, now)),
  failed: row.failed ? Number(row.failed) : null,
  counted: row.counted ?? null,
  counts: COUNTS[row.planned],
})
