// What the picker makes of the messages that people wrote to each other: an outage's values with their quotes, and a heading for each line.

import type { Clock } from '../../../declarations/values.ts'
import type { Ms, ReviewLine } from '../../../store/schema.ts'
import type { LineKind } from '../../../values/review/kinds.ts'
import type { Item } from './message-quotes.ts'

export interface HeardTime {
  readonly at: Ms
  /** False if it's only the time at which the message was written. */
  readonly isTyped: boolean
  readonly source: Item
  readonly chance: number
}

export interface HeardShare {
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

/** Each list has the likeliest first. */
export interface Heard {
  /** The chance that the thread tells of an outage of the team's own service. */
  readonly chance: number
  /** The message that sounds most like trouble, if any does. */
  readonly report: Item | undefined
  /** The last message that reports trouble, and the last that says that it's down again or still. */
  readonly lastReport: Item | undefined
  readonly downAgain: Item | undefined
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

declare module '../../../declarations/context.ts' {
  interface Context {
    /**
     * The picker, which the bot hands in because no feature imports the reader.
     * @param start when the outage began, if that's known
     */
    readonly pick: (items: readonly Item[], clock: Clock, start?: Ms) => Promise<Heard>
  }
}
