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

/**
 * An incident's spells as people have stated them, so an unknown impact is none. A running one never ends, so that the time of a
 * comparison doesn't matter.
 */
function statedSpells({ phases, isLogged }: Incident, now: Ms): Spell[] {
  return phases.map((phase) => {
    const spell = isRunning({ phases: [phase], isLogged }, now) ? openSpellOf(phase) : spellOf(phase)
    return phase.share ? spell : { ...spell, share: NOTHING }
  })
}

const isSmaller = (a: Spell, b: Spell): boolean => largerImpact(a.share, b.share) !== a.share
const atFullImpact = (spell: Spell): Spell => ({ ...spell, share: EVERYTHING })

/**
 * Which of its start, its end and its impact a timed spell loses in the spells that replace it. From 14:00–15:00 to 14:00–14:30, that's
 * its end.
 */
function shrunkValues(old: Spell, spells: readonly Spell[]): Named[] {
  const start = Math.min(...spells.map(({ from }) => from))
  const remainder = { ...old, from: Math.max(old.from, start) }
  const overlapping = spells.filter(({ from, to }) => from < old.to && old.from < to)
  return compact<Named>([
    old.from < start && 'start',
    remainder.from < remainder.to && !liesWithin([atFullImpact(remainder)], spells.map(atFullImpact)) && 'end',
    overlapping.some((spell) => isSmaller(spell, old)) && 'share',
  ])
}

/** Like `shrunkValues` without times of day, when only the whole lengths and the impacts can be compared. */
function shrunkTotals(old: readonly Spell[], spells: readonly Spell[]): Named[] {
  const hasSmallerImpact = spells.some((spell) => old.some((oldSpell) => isSmaller(spell, oldSpell)))
  return compact<Named>([lengthOf(spells) < lengthOf(old) && 'end', hasSmallerImpact && 'share'])
}

/** Compares each earlier phase with the later ones, first by what people have stated, and then by what a verdict assumes. */
function loweredTimed(before: Incident, after: Incident, now: Ms): Lowering[] {
  return before.phases.flatMap((phase, at) => {
    const wasFailing = isRunning({ phases: [phase], isLogged: before.isLogged }, now)
    const stated = shrunkValues(statedSpells(before, now)[at] as Spell, statedSpells(after, now))
    const assumed = shrunkValues(fullSizeOf(before, now)[at] as Spell, fullSizeOf(after, now))
    return asLowerings(stated, assumed, wasFailing)
  })
}

/** Like `loweredTimed` for the outage as a whole, if a phase has no time of day. Moving it to another day lowers its start. */
function loweredUntimed(before: Incident, after: Incident, now: Ms): Lowering[] {
  const stated = shrunkTotals(statedSpells(before, now), statedSpells(after, now))
  const assumed = shrunkTotals(fullSizeOf(before, now), fullSizeOf(after, now))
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

/**
 * Whether a count of failed events may make an outage cheaper: it's lower, it's the first and so replaces the estimate, or it now stands
 * for more of the outage.
 */
function lowersCount(before: Figures, after: Figures): boolean {
  if (before.failed === null) return after.failed !== null
  return (after.failed ?? -1) < before.failed || Boolean(before.counted && !after.counted)
}

/** All the ways in which an edit makes a counted incident cheaper, such as an earlier end or a removal. */
function loweringsOf(before: Incident, after: Incident, now: Ms): Lowering[] {
  if (before.isRemoved || before.counts !== 'yes') return []
  if (after.isRemoved) return [{ value: 'removal' }]
  if (after.counts !== 'yes') return [{ value: 'counts' }]
  const lowered = before.phases === after.phases ? [] : loweredPhases(before, after, now)
  if (lowersCount(before, after)) lowered.push({ value: 'failed' })
  if (before.slo !== null && after.slo !== before.slo) lowered.push({ value: 'slo' })
  return lowered
}

/** Whether somebody has asked for this lowering. `unknown` allows any value that nobody had stated, and `running` allows an end. */
function isNamed({ value, wasUnknown, wasFailing }: Lowering, named: readonly Named[]): boolean {
  if (named.includes(value)) return true
  if (wasUnknown && named.includes('unknown')) return true
  if (!wasFailing || !named.includes('running')) return false
  return wasUnknown === true || value === 'end'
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
