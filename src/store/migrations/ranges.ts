// The rows of schemas 30 to 36, in which an outage's times and impact were ranges. Only migrations use these.

import type * as Latest from '../record.ts'
import type { Fraction, Origin } from '../record.ts'
import type { InPlace, Ms } from '../schema.ts'

/** The ends of a value that may not be known exactly. An exact value has no width. */
export interface Range<Low, High = Low> {
  readonly low: Low
  readonly high: High
  /** People stated it. Otherwise it's a guess, which never becomes a length or an all-clear. */
  readonly isStated: boolean
  /** Only in a suggestion: the values, as they were typed, that may change this one in a way that nobody has told yet. */
  readonly doubt?: readonly string[]
}

export interface Share extends Range<Fraction> {
  readonly of?: 'users' | 'requests' | undefined
}

export interface TimedPhase {
  readonly kind: 'timed'
  /** From its earliest possible start to the first sign of trouble. */
  readonly start: Range<Ms>
  /** Nobody wrote while it was going on, so a start that isn't stated wasn't reported then either. */
  readonly isUnseen?: true
  /** From the last sign of trouble to the first sign that it's over, if there was one. */
  readonly end: Range<Ms, Ms | null>
  /** People said that it's going on, so it lasts until somebody ends it. */
  readonly isRunning: boolean
  readonly share: Share
}

/** It has no time of day, so it counts on its day and overlaps nothing. */
export interface UntimedPhase {
  readonly kind: 'untimed'
  /** Stands for its day: noon, or the time of its report if that's earlier. */
  readonly day: Ms
  readonly length: Range<Ms, Ms | null>
  /** The times between which it began, if people have hinted at those. They only help to find it in Prometheus. */
  readonly began?: readonly [from: Ms, to: Ms]
  readonly share: Share
}

export type Phase = TimedPhase | UntimedPhase

export interface Figures extends Omit<Latest.Figures, 'phases'> {
  readonly phases: readonly Phase[]
}

export interface Incident extends Omit<Latest.Incident, keyof Figures>, Figures {
  /** A member had decided that deploys go by what's certain of it. */
  readonly isWaived: boolean
}

/** Other figures for an incident. It only suggested the values that differ from its `basis`. */
export interface Suggestion extends InPlace, Figures, Origin {
  readonly id: string
  readonly incident: string
  readonly basis?: Figures | null | undefined
  readonly expiresAt?: Ms | null
}

export interface Hold extends Omit<Latest.Hold, 'reason'> {
  readonly reason: Latest.Hold['reason'] | 'trouble'
}
