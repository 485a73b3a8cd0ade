// Describes an incident, in words and as JSON. Every reply uses these, so that an incident has the same figures everywhere.

import { z } from 'zod'
import { compact } from '../../core/reply.ts'
import { aboutText, plural, shareText } from '../../lib/format/numbers.ts'
import { mul, ratio, sum, toNumber } from '../../lib/math/rational.ts'
import { filledFields, mapFields } from '../../store/incident-fields.ts'
import type { Counted, Figures, Impact, Incident, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dayText, localOf } from '../../values/time.ts'
import { clockText, isoText, timeText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { type Reader, sloOf } from './reader.ts'
import {
  EVERYTHING,
  hasExactLength,
  hasTimes,
  impactRatio,
  isExact,
  isOpen,
  isRunning,
  lacksEnd,
  lacksImpact,
  lacksLength,
  lengthOf,
  openSpellOf,
  type Sized,
  type Spell,
  sizeOf,
  startOf,
} from './size.ts'

export const incidentFields = z.strictObject({
  id: z.number(),
  name: z.string(),
  from: z.string().optional(),
  to: z.string().optional(),
  seconds: z.number(),
  share: z.number(),
  planned: z.literal(true).optional(),
  excluded: z.literal(true).optional(),
  running: z.literal(true).optional(),
  unconfirmed: z.literal(true).optional(),
  /** A figure is missing, so `seconds` goes up to its last sign, and an unknown `share` is 1. */
  vague: z.literal(true).optional(),
  note: z.string(),
  phases: z.array(z.strictObject({ from: z.string(), to: z.string().optional(), share: z.number() })).optional(),
  ...mapFields(() => z.string().optional()),
  failed: z.number().optional(),
  /** The time that `failed` stands for, if the rest is estimated. */
  countedIn: z.string().optional(),
})
export type IncidentJson = z.infer<typeof incidentFields>

/** Its SLO's name here, or else its service. Empty if nobody has said what it hit. */
export const serviceOf = (incident: Incident, reader: Reader): string =>
  sloOf(incident, reader)?.name ?? incident.service ?? ''

/** Such as "#3 on checkout". */
export function incidentName(incident: Incident, reader: Reader): string {
  const service = serviceOf(incident, reader)
  return `${incident.number > 0 ? `#${incident.number}` : 'the outage'}${service && ` on ${service}`}`
}

/** An outage's mean impact, weighted by its phases' lengths: 10 minutes at 100% and 10 at 50% give 0.75. */
function meanImpact(spells: readonly Spell[]): number {
  const length = lengthOf(spells)
  if (spells.length === 1 || length === 0) return toNumber(impactRatio(spells[0]?.share ?? EVERYTHING))
  return toNumber(sum(spells.map(({ from, to, share }) => mul(impactRatio(share), ratio(to - from, length)))))
}

/** An ISO 8601 interval. */
export const countedInText = ({ from, to }: Counted): string => `${isoText(from)}/${isoText(to)}`

export function incidentJson(incident: Incident, name: string, now: Ms): IncidentJson {
  const { number, counts, note, failed, isLogged } = incident
  const spells = sizeOf(incident, now)
  const running = isRunning(incident, now)
  const phases = spells.flatMap(({ from, to, share, isTimed }, at) => {
    if (!isTimed) return []
    const hasEnded = !running || at < spells.length - 1
    return { from: isoText(from), ...(hasEnded && { to: isoText(to) }), share: toNumber(impactRatio(share)) }
  })
  const first = phases[0]
  const last = phases.at(-1)
  return {
    id: number,
    name,
    ...(first && { from: first.from }),
    ...(last?.to && { to: last.to }),
    seconds: lengthOf(spells) / 1000,
    share: meanImpact(spells),
    ...(counts === 'planned' && { planned: true }),
    ...(counts === 'excluded' && { excluded: true }),
    ...(running && { running }),
    ...(!isLogged && { unconfirmed: true }),
    ...((!incident.phases.every(isExact) || lacksEnd(incident, now)) && { vague: true }),
    note,
    ...(first && { phases }),
    ...filledFields(incident),
    ...(failed !== null && { failed }),
    ...(incident.counted && { countedIn: countedInText(incident.counted) }),
  }
}

export const lengthText = (length: Ms): string => aboutText(ratio(Math.round(length), 1000))

/** Such as "30% of users" or "an unknown percentage". */
export function phaseImpactText(impact: Impact | null): string {
  if (!impact) return 'an unknown percentage'
  const percentage = shareText(impactRatio(impact.value))
  return impact.of ? `${percentage} of ${impact.of}` : percentage
}

/** Such as "at 30% of users". */
export const atImpactText = (impact: Impact | null): string =>
  impact ? `at ${phaseImpactText(impact)}` : 'with unknown impact'

const MOST_IMPACTS = 4

/** Such as "30% of users" or "100%, then 20% affected". Empty for a full outage. */
function extentText({ phases }: Pick<Figures, 'phases'>): string {
  if (phases.every(({ share }) => share?.value === EVERYTHING)) return ''
  if (phases.every(({ share }) => share === null)) return 'impact unknown'
  const impacts = phases.map(({ share }) => phaseImpactText(share)).filter((each, at, all) => each !== all[at - 1])
  if (impacts.length > MOST_IMPACTS) return 'varying impact'
  return `${impacts.join(', then ')}${phases.some(({ share }) => share?.of) ? '' : ' affected'}`
}

/** Such as "47 minutes", "at least 20 minutes" or "an unknown length". */
export function durationText(outage: Sized, now: Ms): string {
  if (lacksLength(outage)) return 'an unknown length'
  const seen = lengthText(lengthOf(sizeOf(outage, now)))
  return outage.phases.every(hasExactLength) && !lacksEnd(outage, now) ? seen : `at least ${seen}`
}

/** Such as "100 failed events", or "100 failed events until 16:05 and the rest estimated". Empty without a count. */
export function countedText({ phases, failed, counted }: Figures, clock: Clock): string {
  if (failed === null) return ''
  const events = plural(failed, 'failed event')
  if (!counted) return events
  if (counted.from === counted.to) return `${events} and the rest estimated`
  const beganEarlier = startOf({ phases }) < counted.from
  const from = beganEarlier ? ` from ${clockText(counted.from, clock.zone)}` : ''
  const goesOn = phases.some((phase) => openSpellOf(phase).to > counted.to)
  const until = goesOn ? ` until ${clockText(counted.to, clock.zone)}` : ''
  return from || until ? `${events}${from}${until} and the rest estimated` : events
}

/** Such as "47 minutes, yesterday 14:02, 30% of users". */
export function figuresText(figures: Figures & Sized, clock: Clock): string {
  const now = clock.now.epochMilliseconds
  const { phases, counts } = figures
  const [first] = phases
  const time = first?.kind === 'timed' ? timeText(first.start, clock) : dayText(startOf(figures), clock)
  const start = first?.kind === 'timed' && first.lacksStart ? `${time} or earlier` : time
  const inPhases = phases.length > 1 ? ` in ${phases.length} phases` : ''
  const times = isRunning(figures, now)
    ? [`down since ${start}${inPhases}`]
    : [durationText(figures, now) + inPhases, start]
  return compact([...times, extentText(figures), countedText(figures, clock), counts !== 'yes' && counts]).join(', ')
}

/** Such as "end 08:42 → 08:47, impact 30% → 50%". Empty if both phases read the same. */
function phaseDifferenceText(old: TimedPhase, next: TimedPhase, showsLastSign: boolean, clock: Clock): string {
  const time = (at: Ms): string =>
    dayText(at, clock) === dayText(old.start, clock) ? clockText(at, clock.zone) : timeText(at, clock)
  const endText = ({ end, ending }: TimedPhase): string =>
    ({ known: time(end), unknown: 'unknown', none: 'running' })[ending]
  const impactText = ({ share }: TimedPhase): string => (share ? phaseImpactText(share) : 'unknown')
  const change = (label: string, from: string, to: string) => from !== to && `${label} ${from} → ${to}`
  const changes = compact([
    change('start', time(old.start), time(next.start)),
    change('end', endText(old), endText(next)),
    change('impact', impactText(old), impactText(next)),
  ])
  if (changes.length > 0) return changes.join(', ')
  return showsLastSign && old.end !== next.end ? `last sign ${time(old.end)} → ${time(next.end)}` : ''
}

/** Such as "end 08:42 → 08:47". If more than one timed phase has changed, it gives all of both figures. */
export function differenceText(before: Figures & Sized, after: Figures, clock: Clock): string {
  const whole = `${figuresText(before, clock)} → ${figuresText(after, clock)}`
  const [old] = before.phases
  const [next] = after.phases
  if (before.phases.length > 1 || after.phases.length > 1) return whole
  if (before.counts !== after.counts || before.failed !== after.failed) return whole
  if (old?.kind !== 'timed' || next?.kind !== 'timed') return whole
  return phaseDifferenceText(old, next, !before.isLogged, clock) || whole
}

/** What a change does to an incident, with both figures, to follow "Should I". */
export function revisionText(before: Incident, after: Incident, reader: Reader): string {
  const name = incidentName(before, reader)
  const was = figuresText(before, reader.clock)
  if (after.isRemoved) return `remove ${name} (${was})`
  const isMoved = after.slo !== before.slo || after.service !== before.service
  const moved = isMoved ? `, as ${incidentName({ ...after, number: 0 }, reader)}` : ''
  const next = figuresText(after, reader.clock)
  if (next === was && !isMoved) return `change ${name} (${was})`
  return `change ${name} from ${was} to ${next}${moved}`
}

/** Such as "19:02–23:20 at 100%" or "since 01:00 at 10%". */
export function phaseText(phase: Phase, clock: Clock): string {
  const impact = ` ${atImpactText(phase.share)}`
  if (phase.kind === 'untimed') return `${durationText({ phases: [phase] }, 0)}${impact}`
  const from = clockText(phase.start, clock.zone)
  if (isOpen(phase)) return `since ${from}${impact}`
  if (phase.ending === 'unknown') return `from ${from}${impact}`
  const isNextDay = localOf(phase.end, clock.zone).day !== localOf(phase.start, clock.zone).day
  const to = isNextDay ? timeText(phase.end, clock) : clockText(phase.end, clock.zone)
  return `${from}–${to}${impact}`
}

/** Asks for what an unconfirmed outage lacks. Undefined if it has all its figures. */
export function questionOn(incident: Incident, now: Ms): string | undefined {
  if (incident.slo === null) return 'Which service was it?'
  if (isRunning(incident, now)) return 'Is it over?'
  const lacksTimes = !hasTimes(incident, now)
  if (!lacksImpact(incident)) return lacksTimes ? 'How long did it last?' : undefined
  if (lacksTimes) return 'How long did it last, and what percentage of requests failed?'
  return 'What percentage of requests failed?'
}

/** A row of a list, such as "#3 on checkout: 47 minutes, yesterday 14:02, unconfirmed – database failover". */
export function incidentLine(incident: Incident, reader: Reader, { withService = true } = {}): string {
  const name = withService ? incidentName(incident, reader) : `#${incident.number}`
  const marks = compact([incident.severity, !incident.isLogged && 'unconfirmed'])
  return `${name}: ${[figuresText(incident, reader.clock), ...marks].join(', ')}${incident.note && ` – ${incident.note}`}`
}
