// Sizes an outage by what people saw, and tells which of its figures are missing. It's all pure.
//
// docs/reference/counting.md has the rules.

import { compare, type Ratio, ratio } from '../../lib/math/rational.ts'
import { cacheRecent } from '../../lib/runtime/recent.ts'
import type { Figures, Fraction, Phase, TimedPhase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'

/** The time and the impact by which a phase counts. */
export interface Spell {
  readonly from: Ms
  readonly to: Ms
  readonly share: Fraction
  /** Otherwise `from` only stands for its day. */
  readonly isTimed: boolean
}

export const NOTHING: Fraction = '0/1'
export const EVERYTHING: Fraction = '1/1'

/** An unconfirmed outage without an end is running for this long after its last sign of trouble. */
const QUIET_MS = 2 * HOUR_MS
/** An alert without a resolve is running for this long after its last sign. */
export const FIRING_MS = DAY_MS
/** An all-clear that comes later than this after the last sign of trouble doesn't tell when it ended. */
export const LATE_MS = HOUR_MS

export const impactRatio = cacheRecent((impact: Fraction): Ratio => {
  const [part = '1', whole = '1'] = impact.split('/')
  return ratio(BigInt(part), BigInt(whole))
})

export const largerImpact = (a: Fraction, b: Fraction): Fraction =>
  compare(impactRatio(a), impactRatio(b)) < 0 ? b : a

export type Sized = Pick<Figures, 'phases'> & { readonly isLogged?: boolean }

/** Whether nobody has said that it's over. */
export const isOpen = (phase: Phase): boolean => phase.kind === 'timed' && phase.ending === 'none'

/** When an unconfirmed outage stops running, unless its last phase gets an end or another sign. */
export const quietAt = ({ end, firingUntil = 0 }: TimedPhase): Ms => Math.max(end + QUIET_MS, firingUntil)

/** A logged incident runs until somebody ends it, and an unconfirmed outage until it has gone quiet. */
export const isRunning = ({ phases, isLogged = false }: Sized, now: Ms): boolean =>
  phases.some((phase) => phase.kind === 'timed' && isOpen(phase) && (isLogged || now < quietAt(phase)))

/** The time and the impact by which a phase counts. It goes to its end or last sign, and an unknown impact is 100%. */
export function spellOf(phase: Phase): Spell {
  const share = phase.share?.value ?? EVERYTHING
  if (phase.kind === 'timed') return { from: phase.start, to: phase.end, share, isTimed: true }
  return { from: phase.day, to: phase.day + (phase.length ?? 0), share, isTimed: false }
}

/** The spells by which an outage counts. A logged one that is running counts up to now. */
export function sizeOf({ phases, isLogged = false }: Sized, now: Ms): Spell[] {
  return phases.map((phase) => {
    const spell = spellOf(phase)
    return isLogged && isOpen(phase) ? { ...spell, to: Math.max(spell.from, now) } : spell
  })
}

/** A phase's spell, which never ends if the phase is open or has no length. That makes comparing two independent of the time. */
export function openSpellOf(phase: Phase): Spell {
  const hasNoLength =
    phase.kind === 'timed' ? phase.ending === 'unknown' && phase.end === phase.start : phase.length === null
  return isOpen(phase) || hasNoLength ? { ...spellOf(phase), to: Infinity } : spellOf(phase)
}

/** How long these spells last in all, without the gaps between them. */
export const lengthOf = (spells: readonly Spell[]): Ms => spells.reduce((total, { from, to }) => total + to - from, 0)

/** Whether people only know of one moment of a phase, or of its day. It isn't so if that moment touches a phase that has a length. */
function isMoment(phase: Phase, phases: readonly Phase[]): boolean {
  const { from: moment, to: end } = spellOf(phase)
  if (moment !== end) return false
  return !phases.map(spellOf).some(({ from, to }) => from < to && from <= moment && moment <= to)
}

/** Whether it has no length, or a relapse that has none. */
export const lacksLength = ({ phases, isLogged = false }: Sized): boolean =>
  !isLogged && phases.some((phase) => isMoment(phase, phases))

/** An outage's spells for a comparison with another's. One that is running, or has no length, never ends. */
export function fullSizeOf({ phases, isLogged = false }: Sized, now: Ms): Spell[] {
  return phases.map((phase) => {
    const isEndless = isRunning({ phases: [phase], isLogged }, now) || (!isLogged && isMoment(phase, phases))
    return isEndless ? { ...spellOf(phase), to: Infinity } : spellOf(phase)
  })
}

/** Whether a phase has no impact, and no count of failed events stands in for that. */
export const lacksImpact = ({ phases, failed }: Pick<Figures, 'phases' | 'failed'>): boolean =>
  failed === null && phases.some(({ share }) => share === null)

/** Whether it has a cost, which takes a length and an impact. */
export const hasSize = (outage: Sized & Pick<Figures, 'failed'>): boolean =>
  !lacksLength(outage) && !lacksImpact(outage)

/** Whether nothing is unknown of a phase's times. An open phase lacks none, since its end is still to come. */
export const hasExactLength = (phase: Phase): boolean =>
  phase.kind === 'timed' ? !phase.lacksStart && phase.ending !== 'unknown' : phase.length !== null

export const isExact = (phase: Phase): boolean => phase.share !== null && hasExactLength(phase)

/** Whether it's over or has gone quiet, and nobody knows when it ended. It may have been longer than it counts. */
export const lacksEnd = (outage: Sized, now: Ms): boolean =>
  outage.phases.some((phase) => phase.kind === 'timed' && phase.ending === 'unknown') ||
  (outage.phases.some(isOpen) && !isRunning(outage, now))

/** Whether people have stated how long it lasted, or since when it's running. */
export const hasKnownLength = (outage: Sized, now: Ms): boolean =>
  outage.phases.every(hasExactLength) && !lacksLength(outage) && !lacksEnd(outage, now)

/** Whether its times are enough to log it. Its first report then stands for its start. */
export const hasTimes = (outage: Sized, now: Ms): boolean =>
  !lacksEnd(outage, now) && outage.phases.every((phase) => isOpen(phase) || !isMoment(phase, outage.phases))

/** Whether it can be logged as it stands. */
export const isComplete = (outage: Sized & Pick<Figures, 'failed'>, now: Ms): boolean =>
  hasTimes(outage, now) && !lacksImpact(outage)

/** The first sign of trouble, or its day. */
export function startOf({ phases: [first] }: Pick<Figures, 'phases'>): Ms {
  return first ? spellOf(first).from : 0
}

/** An outage's start, and its end or last sign. A logged one that is running has no end. */
export function extentOf({ phases, isLogged }: Sized): { readonly startsAt: Ms; readonly endsAt: Ms | null } {
  const spells = phases.map(spellOf)
  return {
    startsAt: Math.min(...spells.map(({ from }) => from)),
    endsAt: isLogged && phases.some(isOpen) ? null : Math.max(...spells.map(({ to }) => to)),
  }
}

/** Whether each moment of `inner` lies in `outer`, at no larger impact. */
export const liesWithin = (inner: readonly Spell[], outer: readonly Spell[]): boolean =>
  inner.every((spell) => isCovered(spell, outer))

/** Whether spells in order cover this one without a gap, at its impact or more. Without a time of day, that takes one as long on its day. */
function isCovered(spell: Spell, spells: readonly Spell[]): boolean {
  const asSevere = spells.filter(
    ({ share, isTimed }) => isTimed === spell.isTimed && largerImpact(share, spell.share) === share,
  )
  if (!spell.isTimed) return asSevere.some(({ from, to }) => from === spell.from && to >= spell.to)
  let coveredUntil = -Infinity
  for (const { from, to } of asSevere) {
    const leavesNoGap = from <= Math.max(coveredUntil, spell.from)
    if (leavesNoGap) coveredUntil = Math.max(coveredUntil, to)
  }
  return coveredUntil >= spell.to
}

/** Where a phase may lie. One that nobody saw end may have gone on until it was quiet. */
function possibleSpan(phase: Phase, isLogged = false): { readonly from: Ms; readonly to: Ms } {
  if (phase.kind === 'untimed') return { from: phase.day - DAY_MS / 2, to: phase.day + DAY_MS / 2 }
  if (phase.ending === 'known') return spellOf(phase)
  return { from: phase.start, to: isLogged ? Infinity : quietAt(phase) }
}

/** Whether two outages may share some time. One without a time of day may, with anything on its day. */
export function mayOverlap(a: Sized, b: Sized): boolean {
  const spans = ({ phases, isLogged }: Sized) => phases.map((phase) => possibleSpan(phase, isLogged))
  return spans(a).some((one) => spans(b).some((other) => one.from < other.to && other.from < one.to))
}
