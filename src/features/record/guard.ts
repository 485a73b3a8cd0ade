// Finds what a change would take off an outage's cost beyond the values that somebody has named. It's all pure.
//
// change.ts asks before it saves such a change. An edit names nothing unless it says so, so a new path can only err by asking.

import type { Edit, Figures, Incident, Named } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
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
} from './size.ts'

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

/** How a timed spell has shrunk in the timed ones that replace it. */
function lostOf(old: Spell, spells: readonly Spell[]): Named[] {
  const start = Math.min(...spells.map(({ from }) => from))
  const rest = { ...old, from: Math.max(old.from, start) }
  const lost = {
    start: old.from < start,
    end: rest.from < rest.to && !liesWithin([atFullImpact(rest)], spells.map(atFullImpact)),
    share: spells.some((spell) => spell.from < old.to && old.from < spell.to && isSmaller(spell, old)),
  }
  return (['start', 'end', 'share'] as const).filter((value) => lost[value])
}

/** Without times of day, only the whole lengths and the impacts can be compared. */
function lostInAll(old: readonly Spell[], spells: readonly Spell[]): Named[] {
  const lost = {
    end: lengthOf(spells) < lengthOf(old),
    share: spells.some((spell) => old.some((each) => isSmaller(spell, each))),
  }
  return (['end', 'share'] as const).filter((value) => lost[value])
}

function loweredPhases(before: Incident, after: Incident, now: Ms): Lowering[] {
  const areTimed = [...before.phases, ...after.phases].every(({ kind }) => kind === 'timed')
  const parts = areTimed ? before.phases.map((phase) => [phase]) : [before.phases]
  const lowered = parts.flatMap((phases, at) => {
    const lostBy = (size: typeof statedOf): Named[] => {
      const old = size(before, now)
      return areTimed ? lostOf(old[at] as Spell, size(after, now)) : lostInAll(old, size(after, now))
    }
    const wasFailing = isRunning({ phases, isLogged: before.isLogged }, now)
    return [
      ...lostBy(statedOf).map((value) => ({ value, wasFailing })),
      ...lostBy(fullSizeOf).map((value) => ({ value, wasFailing, wasUnknown: true })),
    ]
  })
  if (!areTimed && !mayOverlap(before, after)) lowered.push({ value: 'start', wasFailing: false })
  if (isRunning(before, now) && !isRunning(after, now)) lowered.push({ value: 'end', wasFailing: true })
  return lowered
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

/** An incident that would get cheaper without anybody having asked for that. */
interface Unnamed {
  readonly before: Incident
  /** If it's joined with another, that one. */
  readonly after: Incident
}

/** @param kept the incidents that the same change leaves on the record, since a removed one may live on in one of those */
export function findUnnamed(edits: readonly Edit[], now: Ms, kept: readonly Incident[] = []): Unnamed[] {
  return edits.flatMap((edit) => {
    if (edit.kind !== 'incident' || !edit.before) return []
    const { before, named = [] } = edit
    const own = edit.after ?? { ...before, isRemoved: true }
    if (own.isRemoved && named.includes('removal')) return []
    const heir = own.isRemoved && kept.find((each) => each.slo === before.slo && mayOverlap(each, before))
    const after = heir || own
    return loweringsOf(before, after, now).every((each) => isNamed(each, named)) ? [] : { before, after }
  })
}
