// What the built-in reader finds in messages that people wrote to each other: an outage's values with their quotes, and a review's lines.

import type { Item } from '../../../assistant/talk/reading/message-items.ts'
import type { Ratio } from '../../../math/rational.ts'
import type { LineKind } from '../../../store/line-groups.ts'
import type { Ms, ReviewLine } from '../../../store/schema.ts'
import type { LineToKeep } from '../../../values/review/line-to-keep.ts'

/** Each list has the likeliest first. */
export interface Heard {
  /** The chance that the thread tells of an outage of the team's own service. */
  readonly chance: number
  /** The message that sounds most like trouble, if any does. */
  readonly report: Item | undefined
  /** The last message that reports trouble, and the last that says that it's down again or still. */
  readonly lastReport: Item | undefined
  readonly downAgain: Item | undefined
  /** The last message in which a person says that something is broken right now. */
  readonly downNow: Item | undefined
  /** What people report in a thread that is too short for `chance` to be trusted. */
  readonly plainReports: readonly Item[]
  readonly stated: readonly StatedValue[]
  readonly starts: readonly HeardTime[]
  readonly ends: readonly HeardTime[]
  /** False if it's likelier that none of `ends` is one. */
  readonly hasEnd: boolean
  /** When an alert fired again, each with the time at which it had resolved. */
  readonly relapses: readonly (HeardTime & { readonly resolvedAt: Ms })[]
  readonly shares: readonly HeardShare[]
  /** The first share may be the part that was fine. The second is then its rest. */
  readonly mayBeReversed: boolean
  /** When the outage's first alert fired. */
  readonly detected: Ms | undefined
  /** A message that tells of a relapse or a changed share. The picker can't work those out. */
  readonly phases: Item | undefined
  readonly objective: { readonly target: number; readonly window?: string | undefined } | undefined
  readonly lines: readonly HeardLine[]
}

export interface HeardTime {
  readonly at: Ms
  /** False if it's only the time at which the message was written. */
  readonly isTyped: boolean
  readonly source: Item
  readonly chance: number
}

/** A value that its own message gives a role, as in "it started at 12:10". A length as the start is how much earlier it began. */
export interface StatedValue {
  readonly role: 'start' | 'end' | 'relapse' | 'length' | 'share'
  readonly value:
    | { readonly kind: 'time'; readonly minutes: number; readonly mayBePm: boolean; readonly zone?: string }
    | { readonly kind: 'length'; readonly seconds: number }
    | { readonly kind: 'share'; readonly share: Ratio }
  readonly source: Item
}

interface HeardShare {
  readonly percent: number
  /** Missing for "everybody", if nobody has said so. */
  readonly source?: Item | undefined
}

export interface HeardLine {
  readonly source: Item
  readonly kind: LineKind
  /** When it happened, if it tells of a moment of the outage. */
  readonly happenedAt: Ms | null
  /** The follow-ups that an action's message holds. */
  readonly actions?: readonly Pick<ReviewLine, 'text' | 'owner' | 'due'>[]
}

export interface Statement extends LineToKeep {
  readonly isSure: boolean
}
