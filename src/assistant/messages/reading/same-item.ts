// Tells whether two accounts are of the same outage, and whether one that a model has written can be the one whose id it has.

import { lacksLength, spellOf } from '../../../features/record/size.ts'
import type { Phase, TimedPhase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateOf, MINUTE_MS } from '../../../values/time.ts'
import type { ReadOutage } from './items.ts'

/** An outage whose end nobody has stated mustn't swallow the next one, so it only covers this long after its last sign. */
const WITHOUT_END_MS = 30 * MINUTE_MS
/** Two lengths on one day are the same outage's if the shorter is at least this part of the longer. */
const SAME_LENGTH = 0.8

const reachOf = ({ end, ending }: TimedPhase): Ms => (ending === 'known' ? end : end + WITHOUT_END_MS)

const areOnOneDay = (one: Phase, other: Phase, zone: string): boolean =>
  dateOf(spellOf(one).from, zone).equals(dateOf(spellOf(other).from, zone))

/** For taking a finding as a correction. A single moment may only be when somebody told of it, so that goes by its day too. */
function mayTouch(one: Phase, other: Phase, zone: string): boolean {
  if (one.kind === 'untimed' || other.kind === 'untimed') return areOnOneDay(one, other, zone)
  const hasMoment = one.start === one.end || other.start === other.end
  return (one.start <= reachOf(other) && other.start <= reachOf(one)) || (hasMoment && areOnOneDay(one, other, zone))
}

/** Both were seen at once. Without a time of day, that's the same day and much the same length, if both have one. */
function isSamePhase(one: Phase, other: Phase, zone: string): boolean {
  if (one.kind === 'timed' && other.kind === 'timed')
    return one.start === other.start || (one.start < reachOf(other) && other.start < reachOf(one))
  const lengths = [one, other].map(spellOf).map(({ from, to }) => to - from)
  const shorter = Math.min(...lengths)
  return areOnOneDay(one, other, zone) && (shorter === 0 || shorter >= SAME_LENGTH * Math.max(...lengths))
}

/** One phase in common makes two outages the same. */
export const sharePhase = (ones: readonly Phase[], others: readonly Phase[], zone: string): boolean =>
  ones.some((one) => others.some((other) => isSamePhase(one, other, zone)))

/** An unknown SLO may be any. */
export const mayShareSlo = (one: ReadOutage, other: ReadOutage): boolean =>
  one.slo === other.slo || !one.slo || !other.slo

export const hasOnlyDay = ({ phases }: ReadOutage): boolean => phases[0]?.kind === 'untimed' && lacksLength({ phases })

/**
 * Whether a finding with an outage's id may be a second outage just as well as a correction.
 * @param toldAt when people told of the known one
 */
export function mayBeAnother(finding: ReadOutage, known: ReadOutage, toldAt: Ms, zone: string): boolean {
  if (finding.isWithdrawn || known.isWithdrawn) return false
  if (finding.hasLostTime && hasOnlyDay(finding) && !hasOnlyDay(known)) return true
  const [first] = finding.phases
  if (lacksLength(known) && first?.kind === 'timed' && first.start > toldAt + WITHOUT_END_MS) return true
  const timesOf = ({ phases }: ReadOutage): string =>
    `${phases.map(spellOf).flatMap(({ from, to }) => [from, to].map((at) => Math.floor(at / MINUTE_MS)))}`
  if (!mayShareSlo(finding, known) && timesOf(finding) !== timesOf(known)) return true
  return !finding.phases.some((one) => known.phases.some((other) => mayTouch(one, other, zone)))
}
