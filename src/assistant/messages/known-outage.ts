// Compares an outage of a reading with the record: which incident it is, what people have removed of it, and which stored values stay.

import { isNoCheaper } from '../../features/record/bad-news.ts'
import { startingAt } from '../../features/record/phases.ts'
import { isGuests } from '../../features/record/reader.ts'
import { isOpen, lengthOf, spellOf, startOf } from '../../features/record/size.ts'
import type { Figures, Incident, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { dateOf, MINUTE_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { changedAt, isFromReading, outageOf, type RelevantRecord } from './load-record.ts'
import { hasOnlyDay, lastSourceAt, mayBeAnother, mayShareSlo, type ReadOutage, sharePhase } from './reading/items.ts'
import { percentOf } from './reading/phases.ts'

const SAME_START_MS = 10 * MINUTE_MS

/** Whether two accounts are of one outage: their SLOs or services fit, and they share a phase. One that lost its start or SLO only matches its like. */
export function areSameOutage(one: ReadOutage, other: ReadOutage, { zone }: Clock): boolean {
  if ((one.hasLostSlo || other.hasLostSlo) && one.slo !== other.slo) return false
  const isSloBesideOtherService =
    one.service !== other.service && (one.slo || other.slo) && (one.service ?? other.service)
  if (isSloBesideOtherService) return false
  return (
    mayShareSlo(one, other) && hasOnlyDay(one) === hasOnlyDay(other) && sharePhase(one.phases, other.phases, zone)
  )
}

/** Finds the stored incident for an outage that the model gave: by its id, unless its times speak against that, and else by its SLO and times. */
export function matchOutage(outage: ReadOutage, record: RelevantRecord, clock: Clock): Incident | undefined {
  // What members tell has to count for the whole channel.
  const kept = record.incidents.filter((incident) => !incident.isRemoved && (outage.isForeign || !isGuests(incident)))
  const named = kept.find(({ id }) => id === outage.id)
  if (named && !mayBeAnother(outage, outageOf(named, record, clock), named.toldAt, clock.zone)) return named
  // A second account that only has a part of an outage mustn't replace the first.
  const mayReplace = (incident: Incident): boolean =>
    !isFromReading(incident) ||
    Math.abs(startOf(incident) - startOf(outage)) <= SAME_START_MS ||
    isNoCheaper(incident, outage, clock.now.epochMilliseconds)
  return kept.findLast(
    (incident) => areSameOutage(outageOf(incident, record, clock), outage, clock) && mayReplace(incident),
  )
}

/**
 * What is left of a phase after a removed outage that ended then. Its times were wrong, so that only counts if it goes on for far longer,
 * or if it has no end and people have seen it fail since the removal.
 */
function partAfter(phase: Phase, endedAt: Ms, removedAt: Ms): Phase[] {
  if (phase.kind === 'untimed') return []
  const failsAgain = isOpen(phase) && phase.end > removedAt
  if (!failsAgain && phase.end - endedAt <= Math.max(0, endedAt - phase.start)) return []
  return [phase.start < endedAt ? startingAt(phase, endedAt) : phase]
}

/** Whether an incident is removed for good. If only a reading has withdrawn it, nobody has decided, so a later report brings it back. */
function staysRemoved(incident: Incident, reportedAt: Ms, record: RelevantRecord): boolean {
  if (!incident.isRemoved) return false
  const wasWithdrawn = record.auditEntries.some(
    ({ incident: id, act, purpose }) => id === incident.id && act === 'remove' && purpose === 'reading',
  )
  return !(wasWithdrawn && reportedAt > changedAt(incident, record))
}

/** An outage's figures without the times that people have removed from the record. Undefined if that's all of it. */
export function withoutRemoved(outage: ReadOutage, record: RelevantRecord, clock: Clock): Figures | undefined {
  const { unchecked, ...checked } = outage
  if (unchecked && !withoutRemoved({ ...checked, phases: unchecked }, record, clock)) return undefined
  const removed = record.incidents.filter((incident) => staysRemoved(incident, lastSourceAt(outage), record))
  const removedAt = (incident: Incident): Ms => changedAt(incident, record)
  function endedAt(incident: Incident): Ms {
    if (incident.phases.some(isOpen)) return removedAt(incident)
    return Math.min(incident.endsAt ?? Infinity, removedAt(incident))
  }
  const phases = outage.phases.flatMap((phase) => {
    const part = { ...outage, phases: [phase] }
    const same = removed.filter((incident) => areSameOutage(outageOf(incident, record, clock), part, clock))
    if (same.length === 0) return phase
    return partAfter(phase, Math.max(...same.map(endedAt)), Math.max(...same.map(removedAt)))
  })
  return phases.length > 0 ? { phases, failed: outage.failed, counts: outage.counts } : undefined
}

/** The model writes whole minutes. */
const isSameMinute = (one: Ms, other: Ms): boolean => Math.floor(one / MINUTE_MS) === Math.floor(other / MINUTE_MS)

/** The second phase with the start of the first, and with its mark for a start that nobody has stated. */
function withStartOf({ start, lacksStart }: TimedPhase, { lacksStart: _, ...phase }: TimedPhase): TimedPhase {
  return { ...phase, start, ...(lacksStart && { lacksStart }) }
}

/** Keeps the stored start and end wherever the model gives the same minute. */
function withSameTimes(phase: TimedPhase, known: TimedPhase): TimedPhase {
  const isStartNew = !isSameMinute(phase.start, known.start) || (known.lacksStart && !phase.lacksStart)
  const started = isStartNew ? phase : withStartOf(known, phase)
  if (!isSameMinute(phase.end, known.end)) return started
  return {
    ...started,
    end: known.end,
    ending: phase.ending === 'known' || isOpen(known) ? phase.ending : known.ending,
  }
}

/** Keeps a stored phase's exact times, day and impact wherever the model only repeats them rounded, such as 33.33% for a third. */
function withSameValues(phase: Phase, known: Phase, zone: string): Phase {
  const isSameImpact = phase.share && known.share && percentOf(phase.share) === percentOf(known.share)
  const share = isSameImpact ? known.share : phase.share
  if (phase.kind === 'timed' && known.kind === 'timed') return { ...withSameTimes(phase, known), share }
  if (phase.kind === 'timed' || known.kind === 'timed') return { ...phase, share }
  return { ...phase, share, day: dateOf(phase.day, zone).equals(dateOf(known.day, zone)) ? known.day : phase.day }
}

/** Combines each phase with the stored one in the same position, if there is one. */
function mapPhases(figures: Figures, known: Figures, combine: (phase: Phase, known: Phase) => Phase): Figures {
  const phases = figures.phases.map((phase, nth) => (known.phases[nth] ? combine(phase, known.phases[nth]) : phase))
  return { ...figures, phases }
}

/** A model gives an outage whole, so the values that it only repeats stay exactly as they're stored. */
export const withRepeatsKept = (figures: Figures, known: Figures, zone: string): Figures =>
  mapPhases(figures, known, (phase, old) => withSameValues(phase, old, zone))

/** Keeps the start and end that people have set, if the messages only show trouble between those. A logged, running incident covers any. */
function withConfirmedTimes(phase: TimedPhase, known: TimedPhase, isLogged: boolean): TimedPhase {
  const started = phase.lacksStart && phase.start >= known.start ? withStartOf(known, phase) : phase
  const isCovered =
    (phase.ending !== 'known' && phase.end <= known.end) || (isLogged && isOpen(known) && isOpen(phase))
  const isAllClear = isOpen(known) && !isOpen(phase)
  return isCovered && !isAllClear ? { ...started, end: known.end, ending: known.ending } : started
}

/** Fills what the messages leave vague with the figures that people have set. Their impact isn't carried over to an outage over twice as long. */
export function withConfirmedValues(figures: Figures, known: Figures, { isLogged }: Incident): Figures {
  const merged = mapPhases(figures, known, (phase, old) => {
    if (phase.kind === 'untimed' && phase.length === null) return { ...old, share: phase.share ?? old.share }
    const placed = phase.kind === 'timed' && old.kind === 'timed' ? withConfirmedTimes(phase, old, isLogged) : phase
    const isAsLong = isOpen(old) || lengthOf([spellOf(placed)]) <= 2 * lengthOf([spellOf(old)])
    return placed.share === null && isAsLong ? { ...placed, share: old.share } : placed
  })
  return { ...merged, failed: figures.failed ?? known.failed }
}
