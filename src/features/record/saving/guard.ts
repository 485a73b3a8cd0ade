// Finds what a change would take off an outage's cost beyond the values that somebody has named. It's all pure.
//
// change.ts asks before it saves such a change. An edit names nothing unless it says so, so a new path can only err by asking.

import { compact } from '../../../core/reply.ts'
import type { Edit, Figures, Incident, Named } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import {
  EVERYTHING,
  fullSizeOf,
  isRunning,
  largerImpact,
  lengthOf,
  liesWithin,
  mayOverlap,
  NOTHING,
  openSpellOf,
  type Spell,
  spellOf,
} from '../size.ts'

/** For a change whose question has shown all of an incident's figures. */
export const ALL_FIGURES: readonly Named[] = ['start', 'end', 'share', 'failed', 'counts']

/** One value by which an outage gets cheaper. */
interface Lowering {
  readonly value: Named
  /** Nobody had stated that value, so it only counted for a verdict. */
  readonly wasUnknown?: boolean
  /** It's of a phase that is still failing. */
  readonly wasFailing?: boolean
}

/** What people have stated of each phase. A running one has no end here, so that the time of a comparison doesn't matter. */
function statedOf({ phases, isLogged }: Incident, now: Ms): Spell[] {
  return phases.map((phase) => {
    const spell = isRunning({ phases: [phase], isLogged }, now) ? openSpellOf(phase) : spellOf(phase)
    return phase.share ? spell : { ...spell, share: NOTHING }
  })
}

const isSmaller = (a: Spell, b: Spell): boolean => largerImpact(a.share, b.share) !== a.share
const atFullImpact = (spell: Spell): Spell => ({ ...spell, share: EVERYTHING })

/** The values by which a timed spell has shrunk in the timed ones that replace it. */
function lostOf(old: Spell, spells: readonly Spell[]): Named[] {
  const start = Math.min(...spells.map(({ from }) => from))
  const remainder = { ...old, from: Math.max(old.from, start) }
  const overlapping = spells.filter(({ from, to }) => from < old.to && old.from < to)
  return compact<Named>([
    old.from < start && 'start',
    remainder.from < remainder.to && !liesWithin([atFullImpact(remainder)], spells.map(atFullImpact)) && 'end',
    overlapping.some((spell) => isSmaller(spell, old)) && 'share',
  ])
}

/** The same without times of day, when only the whole lengths and the impacts can be compared. */
function lostInAll(old: readonly Spell[], spells: readonly Spell[]): Named[] {
  const hasSmallerImpact = spells.some((spell) => old.some((oldSpell) => isSmaller(spell, oldSpell)))
  return compact<Named>([lengthOf(spells) < lengthOf(old) && 'end', hasSmallerImpact && 'share'])
}

/** Compares each earlier phase with the later ones, first by what people have stated, and then by what a verdict assumes. */
function loweredTimed(before: Incident, after: Incident, now: Ms): Lowering[] {
  return before.phases.flatMap((phase, at) => {
    const wasFailing = isRunning({ phases: [phase], isLogged: before.isLogged }, now)
    const stated = lostOf(statedOf(before, now)[at] as Spell, statedOf(after, now))
    const assumed = lostOf(fullSizeOf(before, now)[at] as Spell, fullSizeOf(after, now))
    return asLowerings(stated, assumed, wasFailing)
  })
}

/** The same for the outage as a whole, if a phase has no time of day. Moving it to another day lowers its start. */
function loweredUntimed(before: Incident, after: Incident, now: Ms): Lowering[] {
  const stated = lostInAll(statedOf(before, now), statedOf(after, now))
  const assumed = lostInAll(fullSizeOf(before, now), fullSizeOf(after, now))
  const lowered = asLowerings(stated, assumed, isRunning(before, now))
  return mayOverlap(before, after) ? lowered : [...lowered, { value: 'start' }]
}

const asLowerings = (stated: readonly Named[], assumed: readonly Named[], wasFailing: boolean): Lowering[] => [
  ...stated.map((value) => ({ value, wasFailing })),
  ...assumed.map((value) => ({ value, wasFailing, wasUnknown: true })),
]

function loweredPhases(before: Incident, after: Incident, now: Ms): Lowering[] {
  const areTimed = [...before.phases, ...after.phases].every(({ kind }) => kind === 'timed')
  const lowered = areTimed ? loweredTimed(before, after, now) : loweredUntimed(before, after, now)
  const hasEnded = isRunning(before, now) && !isRunning(after, now)
  return hasEnded ? [...lowered, { value: 'end', wasFailing: true }] : lowered
}

/** A first count replaces the estimate, and may be lower than that. So may one that now stands for more of the outage. */
function lowersCount(before: Figures, after: Figures): boolean {
  if (before.failed === null) return after.failed !== null
  return (after.failed ?? -1) < before.failed || Boolean(before.counted && !after.counted)
}

function loweringsOf(before: Incident, after: Incident, now: Ms): Lowering[] {
  if (before.isRemoved || before.counts !== 'yes') return []
  if (after.isRemoved) return [{ value: 'removal' }]
  if (after.counts !== 'yes') return [{ value: 'counts' }]
  const lowered = before.phases === after.phases ? [] : loweredPhases(before, after, now)
  if (lowersCount(before, after)) lowered.push({ value: 'failed' })
  if (before.slo !== null && after.slo !== before.slo) lowered.push({ value: 'slo' })
  return lowered
}

function isNamed({ value, wasUnknown, wasFailing }: Lowering, named: readonly Named[]): boolean {
  if (named.includes(value) || (wasUnknown && named.includes('unknown'))) return true
  return Boolean(wasFailing && named.includes('running') && (wasUnknown || value === 'end'))
}

/**
 * Finds the incidents that would get cheaper without anybody having asked for that, such as one that loses 10 minutes by an edit which
 * only names its impact.
 * @param kept the incidents that the same change leaves on the record. If a removed one lives on in one of those, that's its `after`.
 */
export function findUnnamed(edits: readonly Edit[], now: Ms, kept: readonly Incident[] = []) {
  return edits.flatMap((edit) => {
    if (edit.kind !== 'incident' || !edit.before) return []
    const { before, named = [] } = edit
    const edited = edit.after ?? { ...before, isRemoved: true }
    if (edited.isRemoved && named.includes('removal')) return []
    const heir = edited.isRemoved && kept.find((other) => other.slo === before.slo && mayOverlap(other, before))
    const after = heir || edited
    const areAllNamed = loweringsOf(before, after, now).every((lowering) => isNamed(lowering, named))
    return areAllNamed ? [] : { before, after }
  })
}
