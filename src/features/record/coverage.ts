// Works out whether a plan, an exclusion or a count of failed events still covers an outage that has changed. It's all pure.

import { compare, mul, type Ratio, ratio } from '../../lib/math/rational.ts'
import type { Counted, Figures } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { endOf } from './phases.ts'
import {
  impactRatio,
  isOpen,
  largerImpact,
  lengthOf,
  liesWithin,
  mayOverlap,
  NOTHING,
  openSpellOf,
  type Spell,
  spellOf,
  startOf,
} from './size.ts'

type Phases = Pick<Figures, 'phases'>

/** A plan or an exclusion only covers what the incident had. If it gains time, a phase, an impact or failed events, all of it counts again. */
export function countsAfter(before: Figures, after: Pick<Figures, 'phases' | 'failed'>): Figures['counts'] {
  const hasMoreFailed = before.failed !== null && (after.failed ?? 0) > before.failed
  const isWithin = liesWithin(after.phases.map(openSpellOf), before.phases.map(openSpellOf))
  return isWithin && !hasMoreFailed && after.phases.length <= before.phases.length ? before.counts : 'yes'
}

/** How many times it went down. A change of impact goes on from the phase before. */
const onsetsOf = ({ phases }: Phases): number =>
  phases.filter((phase, at) => {
    const previous = phases[at - 1]
    return phase.kind !== 'timed' || previous?.kind !== 'timed' || endOf(previous) < phase.start
  }).length

/** A correction that makes an outage more than this many times as long, or as large, tells of trouble that nobody has counted. */
const MOST_STRETCH = 2

function outgrows(before: Figures, after: Figures): boolean {
  if (before.phases.some(isOpen) || after.phases.some(isOpen)) return true
  const isNewPhase = (phase: Figures['phases'][number]): boolean => !mayOverlap({ phases: [phase] }, before)
  if (onsetsOf(after) > onsetsOf(before) && after.phases.some(isNewPhase)) return true
  return lengthOf(after.phases.map(spellOf)) > MOST_STRETCH * lengthOf(before.phases.map(openSpellOf))
}

const largestImpact = (spells: readonly Spell[]): Ratio =>
  impactRatio(spells.map(({ share }) => share).reduce(largerImpact, NOTHING))

/** Whether the time that was counted now has a far larger impact, so that the count can't have been all of it. */
function outgrowsImpact(before: Figures, after: Figures): boolean {
  const { from, to } = before.counted ?? {
    from: startOf(before),
    to: Math.max(...before.phases.map((phase) => openSpellOf(phase).to)),
  }
  const stated = after.phases.filter(({ share }) => share !== null).map(spellOf)
  const counted = stated.filter((spell) => !spell.isTimed || (spell.from < to && from < spell.to))
  return compare(largestImpact(counted), mul(largestImpact(before.phases.map(openSpellOf)), ratio(MOST_STRETCH))) > 0
}

/** The part of an outage that its count stands for after a change. Null if that's all of it. */
export function countedAfter(before: Figures | null, after: Figures, now: Ms): Counted | null {
  if (after.failed === null) return null
  if (!before && after.counted) return after.counted
  const isRecounted = before?.failed !== after.failed || (before.counted && !after.counted)
  // A count can't include what is still to fail.
  if (isRecounted) return after.phases.some(isOpen) ? { from: startOf(after), to: now } : null
  const from = startOf(before)
  if (outgrowsImpact(before, after)) return { from, to: from }
  if (before.counted || !outgrows(before, after)) return before.counted ?? null
  return { from, to: Math.max(...before.phases.map((phase) => spellOf(phase).to)) }
}
