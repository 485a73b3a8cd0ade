// Builds an incident's phases from stated values, and keeps them in order.

import { isDeepStrictEqual } from 'node:util'
import { fractionOf } from '../../lib/math/rational.ts'
import type { Figures, Impact, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { badWhen, MOST_PHASES, type Outage } from '../../values/outage/types.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { EVERYTHING, isOpen, isRunning, LATE_MS, largerImpact, type Sized, spellOf, startOf } from './size.ts'

/** An outage's impact as it's stored: 30% of users gives `{ value: '3/10', of: 'users' }`. */
export function impactOf({ percent = 100, of }: Pick<Outage, 'percent' | 'of'>): Impact {
  const value = fractionOf(percent / 100)
  return of && value !== EVERYTHING ? { value, of } : { value }
}

/** Builds a phase between two times. Without an end it's running, and `now` is its last sign of trouble. */
export function timedPhase(start: Ms, end: Ms | null, share: Impact | null, now: Ms): TimedPhase {
  if (end !== null) return { kind: 'timed', start, end, ending: 'known', share }
  return { kind: 'timed', start, end: Math.max(start, now), ending: 'none', share }
}

/** Builds a running phase of which nobody has said when it began, or what its impact is. */
export const failingPhase = (firstSign: Ms, now: Ms): TimedPhase => ({
  ...timedPhase(firstSign, null, null, now),
  lacksStart: true,
})

/** The phase with a start that somebody has stated. */
export const startingAt = ({ lacksStart: _, ...phase }: TimedPhase, start: Ms): TimedPhase => ({ ...phase, start })

/** The phase with an end that somebody has stated. */
export const endingAt = ({ firingUntil: _, ...phase }: TimedPhase, end: Ms): TimedPhase => ({
  ...phase,
  end,
  ending: 'known',
})

/**
 * The phase of an unconfirmed outage after somebody has written, at this time, that all is fine. If that's long after its last sign, nobody
 * knows when it ended.
 */
export const afterAllClear = (phase: TimedPhase, at: Ms): TimedPhase =>
  at - phase.end > LATE_MS
    ? { ...endingAt(phase, phase.end), ending: 'unknown' }
    : endingAt(phase, Math.max(at, phase.end))

export const figuresOnly = ({ phases, failed, counts, counted = null }: Figures): Figures => ({
  phases,
  failed,
  counts,
  counted,
})

/** The time that stands for a day. Noon is the same day for colleagues in most other zones. */
export function noonOf(day: Temporal.PlainDate, clock: Clock): Ms {
  const noon = day.toZonedDateTime({ timeZone: clock.zone, plainTime: '12:00' }).epochMilliseconds
  return day.equals(todayOf(clock)) ? Math.min(noon, clock.now.epochMilliseconds) : noon
}

/** The phase for an outage as the readers of values give it. One without a day is today's. */
export function phaseOf(outage: Outage, clock: Clock): Phase {
  const { from, day, running } = outage
  const length = Math.round(outage.seconds * 1000)
  const share = impactOf(outage)
  if (from !== undefined) return timedPhase(from, running ? null : from + length, share, clock.now.epochMilliseconds)
  const date = day === undefined ? todayOf(clock) : Temporal.PlainDate.from(day)
  return { kind: 'untimed', day: noonOf(date, clock), length, share }
}

/** Its end or last sign. An open phase never ends. */
export const endOf = (phase: TimedPhase): Ms => (isOpen(phase) ? Infinity : phase.end)

export function allTimed(phases: readonly Phase[]): readonly TimedPhase[] {
  if (phases.every((phase) => phase.kind === 'timed')) return phases
  throw badWhen('Each phase needs a time of day. Tell me when the incident started first.')
}

/** Whether a phase has no length, or less. One that nobody saw begin or end may be a single moment. */
function endsTooEarly(phase: Phase): boolean {
  if (phase.kind === 'untimed') return phase.length !== null && phase.length <= 0
  if (phase.end !== phase.start) return phase.end < phase.start
  return phase.ending === 'known' && !phase.lacksStart
}

/** Sorts phases, and joins neighbours that have the same impact. Throws a Refusal if they can't be one incident. */
export function inSequence(unsorted: readonly Phase[]): Phase[] {
  if (unsorted.length === 0 || unsorted.some(endsTooEarly)) throw badWhen('That would end before it starts.')
  if (unsorted.length === 1) return [...unsorted]
  const phases: TimedPhase[] = []
  for (const phase of allTimed(unsorted).toSorted((a, b) => a.start - b.start)) {
    const last = phases.at(-1)
    if (last && endOf(last) > phase.start)
      throw badWhen('Those phases overlap. Each has to end before the next one starts.')
    const continuesLast = last?.end === phase.start && isDeepStrictEqual(last.share, phase.share)
    if (continuesLast)
      phases[phases.length - 1] = { ...startingAt(phase, last.start), ...(last.lacksStart && { lacksStart: true }) }
    else phases.push(phase)
  }
  if (phases.length > MOST_PHASES) throw badWhen(`An incident can have ${MOST_PHASES} phases.`)
  return phases
}

/** Cuts phases down to the time between two instants: 14:00–15:00 between 14:30 and 16:00 gives 14:30–15:00. */
export function phasesBetween(phases: readonly TimedPhase[], from: Ms, to: Ms): TimedPhase[] {
  if (from >= to) return []
  return phases
    .filter((phase) => phase.start < to && (phase.start >= from || endOf(phase) > from))
    .map((phase) => (phase.start < from ? { ...startingAt(phase, from), end: Math.max(from, phase.end) } : phase))
    .map((phase) => (endOf(phase) > to ? endingAt(phase, to) : phase))
}

/** Adds a phase, which replaces whatever the others had during its time. */
export const overlaid = (phases: readonly TimedPhase[], phase: TimedPhase): TimedPhase[] => [
  ...phasesBetween(phases, -Infinity, phase.start),
  phase,
  ...phasesBetween(phases, endOf(phase), Infinity),
]

function byImpact(a: TimedPhase, b: TimedPhase): number {
  const impact = spellOf(a).share
  const other = spellOf(b).share
  if (impact === other) return 0
  return largerImpact(impact, other) === impact ? 1 : -1
}

/** The phases of several accounts as one, with the larger impact at each moment. */
export const merged = (phases: readonly Phase[]): Phase[] =>
  inSequence(allTimed(phases).toSorted(byImpact).reduce(overlaid, []))

/** An outage's phases, with an open one ended at its last sign if it has gone quiet. So in `merged` it doesn't swallow a later one. */
export function withQuietEnded(outage: Sized, now: Ms): readonly Phase[] {
  if (isRunning(outage, now)) return outage.phases
  return outage.phases.map((phase) => {
    if (phase.kind === 'untimed' || !isOpen(phase)) return phase
    return { ...phase, ending: 'unknown' }
  })
}

/** An end this far ahead still counts as now, since people round. */
export const LEEWAY_MS = 60_000

/** Throws a Refusal for times that can't be saved. Only planned work may lie ahead. */
export function checkTimes(figures: Pick<Figures, 'phases' | 'counts'>, now: Ms): void {
  const endsAhead = figures.phases.some((phase) => phase.kind === 'timed' && phase.end > now + LEEWAY_MS)
  const startsAhead = figures.phases.some((phase) => startOf({ phases: [phase] }) > now)
  if (figures.counts !== 'planned' && (startsAhead || endsAhead))
    throw badWhen("That's in the future. Log it once it has happened, or call it planned.")
  if (Math.abs(startOf(figures) - now) > 5 * 366 * DAY_MS) throw badWhen("That's more than five years away.")
}
