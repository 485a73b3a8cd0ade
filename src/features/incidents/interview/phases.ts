// Puts the answers on an outage's day, times and impact into its phases. Whatever nobody has said stays open, and it's all pure.

import type { Assumed } from '../../../core/thread.ts'
import type { Figures, Impact, Phase, TimedPhase, UntimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateOf, localOf } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { endingAt, noonOf, startingAt } from '../../record/phases.ts'
import { lacksEnd, type Sized, startOf } from '../../record/size.ts'
import { retimed } from '../corrected-phases.ts'

type Phases = Pick<Figures, 'phases'>

export interface StatedFigures {
  readonly day?: Temporal.PlainDate | undefined
  readonly half?: 'am' | 'pm' | undefined
  readonly start?: Ms | undefined
  readonly end?: Ms | undefined
  readonly length?: Ms | undefined
  readonly share?: Impact | undefined
}

/** An outage of which only the day is known. */
export const phaseOnDay = (day: Temporal.PlainDate, clock: Clock): UntimedPhase => ({
  kind: 'untimed',
  day: noonOf(day, clock),
  length: null,
  share: null,
})

export const hasStart = ({ phases: [first] }: Phases): boolean => first?.kind === 'timed' && !first.lacksStart

/** An outage without times of day has an end once it has a length, and a running one needs none yet. */
export const hasEnd = (outage: Sized, now: Ms): boolean =>
  !lacksEnd(outage, now) && outage.phases.every((phase) => phase.kind === 'timed' || phase.length !== null)

/** The outage's day, am or pm, and impacts, in the form in which a thread remembers that they were only assumed. */
export const assumable = (outage: Phases, { zone }: Clock): Required<Assumed> => ({
  day: dateOf(startOf(outage), zone).toString(),
  half: localOf(startOf(outage), zone).hour < 12 ? 'am' : 'pm',
  share: outage.phases.map(({ share }) => share?.value).join(),
})

/** Returns a function that shifts a time of the outage to the stated day, and by 12 hours if the other half of the day was stated. */
export function moveTo({ day, half }: StatedFigures, outage: Phases, clock: Clock): (at: Ms) => Ms {
  const days = day ? dateOf(startOf(outage), clock.zone).until(day).days : 0
  const isOtherHalf = half !== undefined && half !== assumable(outage, clock).half
  const hours = isOtherHalf ? { am: -12, pm: 12 }[half] : 0
  return (at) => localOf(at, clock.zone).add({ days }).add({ hours }).epochMilliseconds
}

/** Sets a phase's start or end. An edge that nobody has stated gives way to one that somebody has. */
function withEdges(phase: TimedPhase, start: Ms | undefined, end: Ms | undefined): TimedPhase {
  const started = start === undefined ? phase : startingAt(phase, start)
  const ended = end === undefined ? started : endingAt(started, end)
  return {
    ...ended,
    start: ended.lacksStart ? Math.min(ended.start, ended.end) : ended.start,
    end: ended.ending === 'known' ? ended.end : Math.max(ended.start, ended.end),
  }
}

type Times = Pick<StatedFigures, 'start' | 'end' | 'length'>

/** The times of a phase that somebody has stated, without those that only stand in for an unknown one. */
function statedTimes(phase: Phase): Times {
  if (phase.kind !== 'timed') return { length: phase.length ?? undefined }
  return { start: phase.lacksStart ? undefined : phase.start, end: phase.ending === 'known' ? phase.end : undefined }
}

/** Two of its start, its end and its length give the third. */
function completedTimes(known: Times, stated: Times): Times {
  const { start = known.start, end = known.end, length = known.length } = stated
  if (length === undefined) return { start, end }
  if (start !== undefined) return { start, end: stated.end ?? start + length, length }
  return { start: end === undefined ? undefined : end - length, end, length }
}

/** Puts stated times into a phase. One that only had a day becomes timed once it has a start or an end. */
function withTimes(phase: Phase, stated: StatedFigures): Phase {
  const { start, end, length } = completedTimes(statedTimes(phase), stated)
  if (phase.kind === 'timed') return withEdges(phase, start, end)
  const edge = start ?? end
  if (edge === undefined) return length === undefined ? phase : { ...phase, length }
  const { share } = phase
  return withEdges({ kind: 'timed', start: edge, lacksStart: true, end: edge, ending: 'unknown', share }, start, end)
}

/**
 * Puts the stated figures into an outage's phases. The start goes to the first, the end to the last, and a length only to a
 * single one. An impact goes to those that lack one, or else to all.
 */
export function answeredPhases(outage: Phases, stated: StatedFigures, clock: Clock): Phase[] {
  const { phases } = outage
  const move = moveTo(stated, outage, clock)
  const someLackImpact = phases.some(({ share }) => share === null)
  function onStatedDay(phase: Phase): Phase {
    if (phase.kind === 'timed') return retimed(phase, move)
    return { ...phase, day: stated.day ? noonOf(stated.day, clock) : phase.day }
  }
  return phases.map((old, at) => {
    const start = at === 0 ? stated.start : undefined
    const end = at === phases.length - 1 ? stated.end : undefined
    const length = phases.length === 1 ? stated.length : undefined
    const phase = withTimes(onStatedDay(old), { start, end, length })
    const keepsImpact = someLackImpact && phase.share !== null
    return stated.share && !keepsImpact ? { ...phase, share: stated.share } : phase
  })
}
