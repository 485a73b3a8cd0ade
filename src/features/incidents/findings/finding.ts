// What a language model's reading or the small reader has found in people's words. save.ts decides what each becomes.

import { isDeepStrictEqual } from 'node:util'
import type { Choice } from '../../../core/call.ts'
import type { FieldValues } from '../../../store/incident-fields.ts'
import type { Entry, Figures, Incident, Origin, Phase, Review } from '../../../store/record.ts'
import { DAY_MS } from '../../../values/time.ts'
import { isOpen } from '../../record/size.ts'
import type { Affected } from '../log/affected.ts'

/** An outage that the record may not have yet. */
export interface NewOutage {
  readonly kind: 'outage'
  readonly on: Affected
  readonly figures: Figures
  readonly details?: Partial<FieldValues>
  /** A review's id, or any other key, which begins one review for all findings that have it. By default it's the thread's. */
  readonly review?: string | undefined
  /** What a review that it begins has, if that isn't here. */
  readonly begins?: Partial<Review> | undefined
  /** Where it was reported, if that wasn't by the asker and here. */
  readonly origin?: Origin | undefined
  /** The corrections that its report may have meant. They become buttons once there's an incident for them to name. */
  readonly readings?: readonly Choice[]
}

/** Other figures for an incident. `counts` says that it was planned, or is 'excluded' if there was no outage. */
export interface OtherFigures {
  readonly kind: 'figures'
  readonly incident: Incident
  readonly figures: Figures
  /** A member's own message has these values. */
  readonly isBacked: boolean
  /** A sentence for before the question, if its figures don't show what a Yes would do. */
  readonly why?: string | undefined
  /** What else its words may have meant, as buttons beside the question. */
  readonly readings?: readonly Choice[]
  /** A member has given them as an answer, so from then on no reading replaces them. */
  readonly settles?: boolean
  /** Only an incident that a reading may change takes another SLO, and the details that it lacks. */
  readonly on?: Affected
  readonly details?: NewOutage['details']
  readonly origin?: Origin | undefined
}

export interface FoundEntry {
  readonly kind: 'line'
  readonly values: Pick<Entry, 'kind' | 'text'> & Partial<Entry>
  /** The entry that it changes. */
  readonly known?: Entry | undefined
  readonly review?: string | undefined
}

/** What may be an outage. It's only asked about, and never saved. */
export interface Trouble extends Pick<NewOutage, 'on' | 'figures' | 'details' | 'readings'> {
  readonly kind: 'trouble'
  /** Its figures may be this incident's, and no further outage. */
  readonly incident?: Incident
}

export type Finding = NewOutage | OtherFigures | FoundEntry | Trouble

const isKeptOrWasUnknown = <T>(old: T | null, next: T | null): boolean => old === null || isDeepStrictEqual(old, next)

/** Whether the next version of a phase keeps all that was known of it, and at most adds an impact, a length or times. */
function fillsPhase(old: Phase, next: Phase | undefined): boolean {
  if (!next || !isKeptOrWasUnknown(old.share, next.share)) return false
  if (old.kind === 'untimed' && next.kind === 'untimed')
    return old.day === next.day && isKeptOrWasUnknown(old.length, next.length)
  if (old.kind === 'untimed') {
    // Times only fill in a phase that had nothing but a day, and only if they're near that day.
    return next.kind === 'timed' && old.length === null && Math.abs(next.start - old.day) < DAY_MS
  }
  // An all-clear lets deploys go on, so it always asks.
  if (next.kind !== 'timed' || isOpen(old) !== isOpen(next)) return false
  return (old.lacksStart || old.start === next.start) && (old.ending !== 'known' || old.end === next.end)
}

/** Whether new figures only give values that nobody has given yet, such as the impact of an outage that had none. */
export const onlyFills = (old: Figures, next: Figures): boolean =>
  old.phases.length === next.phases.length && old.phases.every((phase, at) => fillsPhase(phase, next.phases[at]))
