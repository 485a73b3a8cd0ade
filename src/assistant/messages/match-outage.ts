// Finds the incident that an outage of a reading is about, and the part of that outage which people haven't removed.

import { isNoCheaper } from '../../features/record/bad-news.ts'
import { startingAt } from '../../features/record/phases.ts'
import { isGuests } from '../../features/record/reader.ts'
import { isOpen, startOf } from '../../features/record/size.ts'
import type { Figures, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { MINUTE_MS } from '../../values/time.ts'
import type { Clock } from '../../values/types.ts'
import { changedAt, isReadings, outageOf, type RelevantRecord } from './load-record.ts'
import { lastSourceAt, type ReadOutage } from './reading/items.ts'
import { hasOnlyDay, mayBeAnother, mayShareSlo, sharePhase } from './reading/same-item.ts'

const SAME_START_MS = 10 * MINUTE_MS

/** An outage whose start or SLO was lost would otherwise pass for any other of its day or its time. */
export function areSameOutage(one: ReadOutage, other: ReadOutage, { zone }: Clock): boolean {
  if ((one.hasLostSlo || other.hasLostSlo) && one.slo !== other.slo) return false
  if (one.service !== other.service && (one.slo || other.slo) && (one.service ?? other.service)) return false
  return mayShareSlo(one, other) && hasOnlyDay(one) === hasOnlyDay(other) && sharePhase(one.phases, other.phases, zone)
}

/** The one whose id the model gave, unless it may as well be another outage. The record may also have that one under another id. */
export function matchOutage(found: ReadOutage, record: RelevantRecord, clock: Clock): Incident | undefined {
  // What members tell has to count for the whole channel.
  const kept = record.incidents.filter((each) => !each.isRemoved && (found.isForeign || !isGuests(each)))
  const named = kept.find(({ id }) => id === found.id)
  if (named && !mayBeAnother(found, outageOf(named, record, clock), named.toldAt, clock.zone)) return named
  // A second account that only has a part of an outage mustn't replace the first.
  const mayReplace = (incident: Incident): boolean =>
    !isReadings(incident) ||
    Math.abs(startOf(incident) - startOf(found)) <= SAME_START_MS ||
    isNoCheaper(incident, found, clock.now.epochMilliseconds)
  return kept.findLast((each) => areSameOutage(outageOf(each, record, clock), found, clock) && mayReplace(each))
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

/** Undefined if people have removed all of it. */
export function withoutRemoved(found: ReadOutage, record: RelevantRecord, clock: Clock): Figures | undefined {
  const { unchecked, ...checked } = found
  if (unchecked && !withoutRemoved({ ...checked, phases: unchecked }, record, clock)) return undefined
  // A reading that withdraws its own outage isn't a decision, so later messages may bring that back.
  const wasWithdrawn = ({ id }: Incident): boolean =>
    record.auditEntries.some(
      ({ incident, act, purpose }) => incident === id && act === 'remove' && purpose === 'reading',
    )
  const removed = record.incidents.filter(
    (each) => each.isRemoved && !(wasWithdrawn(each) && lastSourceAt(found) > changedAt(each, record)),
  )
  const phases = found.phases.flatMap((phase) => {
    const part = { ...found, phases: [phase] }
    const same = removed.filter((each) => areSameOutage(outageOf(each, record, clock), part, clock))
    const ends = same.map((each) =>
      Math.min(each.phases.some(isOpen) ? Infinity : (each.endsAt ?? Infinity), changedAt(each, record)),
    )
    const removedAt = Math.max(...same.map((each) => changedAt(each, record)))
    return same.length > 0 ? partAfter(phase, Math.max(...ends), removedAt) : phase
  })
  return phases.length > 0 ? { phases, failed: found.failed, counts: found.counts } : undefined
}
