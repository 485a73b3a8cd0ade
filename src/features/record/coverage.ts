// Works out whether a plan, an exclusion, a count of failed events or a postmortem's waiver still covers an outage that has changed.
// It's all pure.

import { isDeepStrictEqual } from 'node:util'
import { compare, mul, type Ratio, ratio, toNumber } from '../../lib/math/rational.ts'
import type { Counted, Edit, Figures, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { endOf } from './phases.ts'
import {
  impactRatio,
  isOpen,
  isRunning,
  largerImpact,
  lengthOf,
  liesWithin,
  mayOverlap,
  NOTHING,
  openSpellOf,
  type Spell,
  sizeOf,
  spellOf,
  startOf,
} from './size.ts'

/**
 * Whether an incident counts after a change. A plan or an exclusion only covers what it had, so if it gains time, a phase, an impact or
 * failed events, all of it counts again.
 */
export function countsAfter(before: Figures, after: Pick<Figures, 'phases' | 'failed'>): Figures['counts'] {
  if (after.phases.length > before.phases.length) return 'yes'
  if (before.failed !== null && (after.failed ?? 0) > before.failed) return 'yes'
  const isWithin = liesWithin(after.phases.map(openSpellOf), before.phases.map(openSpellOf))
  return isWithin ? before.counts : 'yes'
}

/** How many times a service went down in one outage. A phase that only changes the impact is no new time. */
const onsetsOf = ({ phases }: Figures): number =>
  phases.filter((phase, at) => {
    const previous = phases[at - 1]
    return phase.kind !== 'timed' || previous?.kind !== 'timed' || endOf(previous) < phase.start
  }).length

/** A correction that makes an outage more than this many times as long, or as large, tells of trouble that nobody has counted. */
const MOST_STRETCH = 2

/** Whether it's still running, has gone down once more, or is far longer than when it was counted. */
function outgrowsTime(before: Figures, after: Figures): boolean {
  if (before.phases.some(isOpen) || after.phases.some(isOpen)) return true
  const isNewPhase = (phase: Phase): boolean => !mayOverlap({ phases: [phase] }, before)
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
  const limit = mul(largestImpact(before.phases.map(openSpellOf)), ratio(MOST_STRETCH))
  return compare(largestImpact(counted), limit) > 0
}

/**
 * The part of an outage that its count of failed events stands for after a change. Null if that's all of it. For example, if 100 events
 * were counted for 14:00 to 14:10, and the end then moves to 15:00, it's 14:00 to 14:10.
 */
export function countedAfter(before: Figures | null, after: Figures, now: Ms): Counted | null {
  if (after.failed === null) return null
  if (!before && after.counted) return after.counted
  const isRecounted = before?.failed !== after.failed || (before.counted && !after.counted)
  // A count can't include what is still to fail.
  if (isRecounted) return after.phases.some(isOpen) ? { from: startOf(after), to: now } : null
  const from = startOf(before)
  if (outgrowsImpact(before, after)) return { from, to: from }
  if (before.counted) return before.counted
  if (!outgrowsTime(before, after)) return null
  return { from, to: Math.max(...before.phases.map((phase) => spellOf(phase).to)) }
}

type Versions = Pick<Edit<'incident'>, 'before' | 'after'>

/** The severities that need a postmortem, each with its level. */
export const SEVERE: ReadonlyMap<string | null, number> = new Map(
  ['SEV', 'S', 'P'].flatMap((scale) => [0, 1, 2].map((level) => [`${scale}${level}`, level] as const)),
)

const levelOf = ({ severity }: Incident): number => SEVERE.get(severity) ?? Infinity

/** The values by which a member has decided on a waiver. */
const termsOf = ({ slo, severity, phases, failed }: Incident): unknown[] => [slo, severity, phases, failed]

/** Its time, weighed by its impact. */
const weightOf = (incident: Incident, now: Ms): number =>
  sizeOf(incident, now).reduce((total, { from, to, share }) => total + (to - from) * toNumber(impactRatio(share)), 0)

/**
 * Whether an incident has got worse, or has moved to another SLO, since its postmortem was waived. Nobody knew the size of one that was
 * still running, so its end counts as growth.
 */
export function outgrowsWaiver(before: Incident, after: Incident, now: Ms): boolean {
  if (!before.postmortemWaiver) return false
  if (levelOf(after) < levelOf(before) || after.slo !== before.slo) return true
  if (isRunning(before, now)) return !isRunning(after, now)
  const hasGrown = isRunning(after, now) || weightOf(after, now) > weightOf(before, now)
  return hasGrown || (after.failed ?? 0) > (before.failed ?? 0)
}

/** Whether somebody waives a postmortem or takes that back. A waiver that lapses with other figures is no such decision. */
export function changesWaiver({ before, after }: Versions): boolean {
  if (!before || !after) return false
  const isToggled = Boolean(before.postmortemWaiver) !== Boolean(after.postmortemWaiver)
  return isToggled && isDeepStrictEqual(termsOf(before), termsOf(after))
}

/** Whether an edit ends a postmortem's waiver because the incident has changed, and not because somebody took it back. */
export function lapsesWaiver({ before, after }: Versions): boolean {
  if (!before?.postmortemWaiver || !after) return false
  return !after.postmortemWaiver && !changesWaiver({ before, after })
}
