// An outage together with its place in a text, and the values that it's built from.

import type { Refusal } from '../../lib/refusal.ts'
import type { ScannedValue, TextRange } from '../types.ts'
import type { Outage } from './types.ts'

export interface Impact extends TextRange {
  readonly percent: number
  readonly of?: Outage['of']
}

export interface OutageValues<S extends Impact = Impact> {
  readonly text: string
  /** Lengths, clock ranges and times of day, in order. */
  readonly times: readonly ScannedValue[]
  readonly shares: readonly S[]
  readonly days: readonly ScannedValue[]
  /** They're the list of an option, where a length is another outage unless it repeats the ranges exactly. */
  readonly isList?: true
  /** The text says so, apart from its days. */
  readonly isLastWeek?: boolean
  /** They may be stored, so it matters whether "2:10-2:40" was in the afternoon. */
  readonly isReport?: true
  /** The text says that a start alone is an outage that still runs. */
  readonly isRunning?: boolean
}

export interface PlacedOutage<S extends Impact = Impact> extends TextRange {
  readonly outage: Outage
  /** The values that it was built from. */
  readonly length: ScannedValue | undefined
  readonly share?: S
  /** Why its times can't be placed. Its length is then only a stand-in. */
  readonly problem?: Refusal
}

export const textBetween = (text: string, a: TextRange, b: TextRange): string =>
  text.slice(Math.min(a.to, b.to), Math.max(a.from, b.from))

/** Between two outages, rather than two ways to say one. "Up and down" joins nothing. */
export const JOINS =
  /;|\+|\b(?!(?<=up )and down|(?<=on )and off|(?<=off )and on)(?:and|plus|then|another|again|more|later|also)\b/i
