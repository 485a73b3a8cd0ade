// Keeps the stored values of an outage that a reading only repeats, or is vaguer about than people were.

import { isOpen, lengthOf, spellOf } from '../../features/record/size.ts'
import type { Figures, Incident, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dateOf, MINUTE_MS } from '../../values/time.ts'
import { percentOf } from './reading/phases.ts'

/** The model writes whole minutes. */
const isSameMinute = (one: Ms, other: Ms): boolean => Math.floor(one / MINUTE_MS) === Math.floor(other / MINUTE_MS)

function withStartOf({ start, lacksStart }: TimedPhase, { lacksStart: _, ...phase }: TimedPhase): TimedPhase {
  return { ...phase, start, ...(lacksStart && { lacksStart }) }
}

function withSameTimes(phase: TimedPhase, known: TimedPhase): TimedPhase {
  const isStartNew = !isSameMinute(phase.start, known.start) || (known.lacksStart && !phase.lacksStart)
  const started = isStartNew ? phase : withStartOf(known, phase)
  if (!isSameMinute(phase.end, known.end)) return started
  return { ...started, end: known.end, ending: phase.ending === 'known' || isOpen(known) ? phase.ending : known.ending }
}

function withSameValues(phase: Phase, known: Phase, zone: string): Phase {
  const isSameImpact = phase.share && known.share && percentOf(phase.share) === percentOf(known.share)
  const share = isSameImpact ? known.share : phase.share
  if (phase.kind === 'timed' && known.kind === 'timed') return { ...withSameTimes(phase, known), share }
  if (phase.kind === 'timed' || known.kind === 'timed') return { ...phase, share }
  return { ...phase, share, day: dateOf(phase.day, zone).equals(dateOf(known.day, zone)) ? known.day : phase.day }
}

function mapPhases(figures: Figures, known: Figures, combine: (phase: Phase, known: Phase) => Phase): Figures {
  const phases = figures.phases.map((phase, nth) => (known.phases[nth] ? combine(phase, known.phases[nth]) : phase))
  return { ...figures, phases }
}

/** A model gives an outage whole, so the values that it only repeats stay exactly as they're stored. */
export const withRepeatsKept = (figures: Figures, known: Figures, zone: string): Figures =>
  mapPhases(figures, known, (phase, old) => withSameValues(phase, old, zone))

/** A sign of trouble between the times that people have set says nothing against those. A logged incident that is running covers any. */
function withPeoplesTimes(phase: TimedPhase, known: TimedPhase, isLogged: boolean): TimedPhase {
  const started = phase.lacksStart && phase.start >= known.start ? withStartOf(known, phase) : phase
  const isCovered = (phase.ending !== 'known' && phase.end <= known.end) || (isLogged && isOpen(known) && isOpen(phase))
  const isAllClear = isOpen(known) && !isOpen(phase)
  return isCovered && !isAllClear ? { ...started, end: known.end, ending: known.ending } : started
}

/** What people have set stays, wherever the talk is only vaguer. An impact says nothing of a far longer outage. */
export function withPeoples(figures: Figures, known: Figures, { isLogged }: Incident): Figures {
  const merged = mapPhases(figures, known, (phase, old) => {
    if (phase.kind === 'untimed' && phase.length === null) return { ...old, share: phase.share ?? old.share }
    const placed = phase.kind === 'timed' && old.kind === 'timed' ? withPeoplesTimes(phase, old, isLogged) : phase
    const isAsLong = isOpen(old) || lengthOf([spellOf(placed)]) <= 2 * lengthOf([spellOf(old)])
    return placed.share === null && isAsLong ? { ...placed, share: old.share } : placed
  })
  return { ...merged, failed: figures.failed ?? known.failed }
}
