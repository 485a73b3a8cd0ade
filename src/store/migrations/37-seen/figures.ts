// Takes what people saw from an outage whose figures were ranges, and compares two outages by that. It's all pure.
//
// A released migration never changes, so this folder has its own sums and words.

import type { Figures, Impact, Known, Phase, TimedPhase } from '../../record.ts'
import type { Ms } from '../../schema.ts'
import { shareAsNumber } from '../30-record/phases.ts'
import type * as Old from '../ranges.ts'

/** An all-clear that came later after the last sign of trouble doesn't tell when it ended. */
const LATE_MS = 3_600_000
const EVERYTHING = '1/1'

/** Figures with what decides whether people have stated them. */
export type Told = Old.Figures & Partial<Pick<Old.Incident, 'isLogged' | 'toldBy'>>

/** A stated range counts at its high end, and a guess is unknown. */
export function seenShare({ low, high, isStated, of }: Old.Share, { isLogged, toldBy }: Told): Impact | null {
  // Schema 30 took the mark off the impacts that people had given 1.x outside a review.
  const isUnmarked = low === high && toldBy !== 'model'
  const isAnything = low === '0/1' && high === EVERYTHING
  if (!isLogged && (isAnything || !(isStated || isUnmarked))) return null
  return of ? { value: high, of } : { value: high }
}

/** A length without a bound is the least that people saw, even though it isn't marked as stated. */
export function seenLength({ length: { low, high, isStated } }: Old.UntimedPhase, { isLogged }: Told): Ms | null {
  if (high === null) return low || null
  return isStated || isLogged ? high : null
}

/** A guessed end is no all-clear. */
export function seenEnd({ end, isRunning }: Old.TimedPhase, { isLogged }: Told): Pick<TimedPhase, 'end' | 'ending'> {
  const { low, high, isStated } = end
  if (isRunning || !(isStated || isLogged)) return { end: low, ending: 'none' }
  return high !== null && high - low <= LATE_MS ? { end: high, ending: 'known' } : { end: low, ending: 'unknown' }
}

function endBefore(next: Old.Phase | undefined, seen: Pick<TimedPhase, 'end' | 'ending'>): typeof seen {
  if (next?.kind !== 'timed') return seen
  if (seen.end >= next.start.high) return { end: next.start.high, ending: 'known' }
  return seen.ending === 'none' ? { end: seen.end, ending: 'unknown' } : seen
}

function seenPhase(phase: Old.Phase, at: number, told: Told): Phase {
  const share = seenShare(phase.share, told)
  if (phase.kind === 'untimed') return { kind: 'untimed', day: phase.day, length: seenLength(phase, told), share }
  const { end, ending } = endBefore(told.phases[at + 1], seenEnd(phase, told))
  const start = phase.start.high
  if (phase.start.isStated || told.isLogged) return { kind: 'timed', start, end: Math.max(start, end), ending, share }
  // Only a model has put an unseen start at that time of day.
  if (phase.isUnseen && told.phases.length === 1 && !phase.end.isStated && !phase.isRunning)
    return { kind: 'untimed', day: start, length: null, share }
  const firstSign = phase.isUnseen ? end : start
  return { kind: 'timed', start: firstSign, end: Math.max(firstSign, end), ending, share, lacksStart: true }
}

export function toSeen(told: Told): Figures {
  const { phases, failed, counts, counted = null } = told
  return { phases: phases.map((phase, at) => seenPhase(phase, at, told)), failed, counts, counted }
}

const startOf = (phase: Phase): Ms => (phase.kind === 'timed' ? phase.start : phase.day)
const endOf = (phase: Phase): Ms => (phase.kind === 'timed' ? phase.end : phase.day + (phase.length ?? 0))
const isOpen = (phase: Phase): boolean => phase.kind === 'timed' && phase.ending === 'none'
const impactOf = ({ share }: Phase): number => shareAsNumber(share?.value ?? EVERYTHING)

export const lacksLength = ({ phases }: Figures): boolean => phases.every((phase) => startOf(phase) === endOf(phase))

export const extentOf = (phases: readonly Phase[], isLogged: boolean): { startsAt: Ms; endsAt: Ms | null } => ({
  startsAt: Math.min(...phases.map(startOf)),
  endsAt: isLogged && phases.some(isOpen) ? null : Math.max(...phases.map(endOf)),
})

/** Whether each moment of `inner` lies in `outer`, at no larger impact. An outage without a length never ends, nor does a logged one that runs. */
function liesWithin(inner: Figures, outer: Figures, isOuterLogged: boolean): boolean {
  const isEndless = (phase: Phase): boolean => (isOuterLogged ? isOpen(phase) : lacksLength(outer))
  return inner.phases.every((phase) => {
    let covered = startOf(phase)
    for (const other of outer.phases)
      if (other.kind === phase.kind && impactOf(other) >= impactOf(phase) && startOf(other) <= covered)
        covered = Math.max(covered, isEndless(other) ? Infinity : endOf(other))
    return covered >= (lacksLength(inner) ? Infinity : endOf(phase))
  })
}

/** Whether these figures tell of any trouble that the others lack. What that costs depends on the SLO's hours, so a verdict decides. */
export function isWorse(figures: Figures, other: Figures, isOtherLogged = false): boolean {
  if (figures.counts !== 'yes') return false
  if ((figures.failed ?? 0) > (other.failed ?? 0)) return true
  if (!isOtherLogged && lacksLength(figures) && lacksLength(other)) return false
  return !liesWithin(figures, other, isOtherLogged)
}

function isKnownAs({ from, to, share }: Known, phase: Old.Phase): boolean {
  if (share !== phase.share.high) return false
  if (phase.kind === 'timed') return from === phase.start.low && to === phase.end.high
  return from === phase.day && to === (phase.length.high && phase.day + phase.length.high)
}

/** What an override from that time would know of these figures, as far as they've ended. */
export function knownIn({ phases, failed }: Figures, incident: string, overBy: Ms): Known[] {
  return phases
    .filter((phase) => !isOpen(phase))
    .map((phase) => ({
      incident,
      from: startOf(phase),
      to: endOf(phase),
      length: endOf(phase) - startOf(phase),
      share: phase.share?.value ?? EVERYTHING,
      failed,
      isTimed: phase.kind === 'timed',
      overBy,
    }))
}

/** An override knew an outage by its guessed bounds. Without those it counts for more, which mustn't look like new trouble. */
export function knownAfter(known: Known, told: Told): Known {
  const seen = toSeen(told)
  const phase = seen.phases[told.phases.findIndex((each) => isKnownAs(known, each))]
  if (!phase || told.isLogged) return known
  const isEndless = lacksLength(seen) || (isOpen(phase) && known.overBy === undefined)
  return { ...known, share: phase.share?.value ?? EVERYTHING, ...(isEndless && { to: null, length: null }) }
}
