// An outage as people tell it, and a change to one. Questions, typed lines, the ledger and threads all use these, and both are plain JSON.

import { Refusal } from '../../lib/refusal.ts'
import type { ScannedValue, TextRange } from '../types.ts'

export const MOST_PHASES = 20

/** Refuses the times of an outage. */
export const badWhen = (message: string, likely: readonly string[] = []): Refusal =>
  new Refusal('bad-when', message, '/slo log checkout 14:02-14:49', likely, 'when')

export interface Outage {
  /** Nobody has said how many were hit, so counting all is an upper bound. It has the impact that the timeline mentions, if any. */
  readonly openShare?: { readonly percent?: number; readonly of?: 'users' | 'requests' } | undefined
  /** So far, if it's running. */
  readonly seconds: number
  /** Percent of users or requests that it hit; all of them by default. */
  readonly percent?: number
  /** What that share was said to be of. */
  readonly of?: 'users' | 'requests'
  /** When it began, in epoch milliseconds, if a time of day was stated. */
  readonly from?: number
  /** The zone that its times were stated in, if they named one. A later "until 14:55" is in that zone too. */
  readonly zone?: string
  /** "2026-11-22", if its day was stated. */
  readonly day?: string
  /** Its times as they were stated, if they need a question back: the zone is unknown, or the clocks changed. */
  readonly written?: string
  /** How many equal outages these seconds are together. */
  readonly times?: number
  readonly running?: true
  readonly planned?: true
  /** It's a further phase of the outage before it in its list, so both are one incident. */
  readonly continues?: true
}

/** Times stay as they were stated ("14:55"), because their day is that of the outage. */
export interface OutageChange {
  readonly start?: string
  readonly end?: string
  /** A new start that keeps the length. */
  readonly at?: string
  readonly day?: string
  readonly seconds?: number
  /** Seconds by which it ended later, or began later. Both may be negative. */
  readonly endBy?: number
  readonly startBy?: number
  /** 0.5 for "half as long", 0 for "never happened". */
  readonly factor?: number
  readonly percent?: number
  readonly of?: 'users' | 'requests'
  readonly planned?: boolean
}

/** What a text says of outages. */
export interface OutageReport {
  readonly outages: readonly Outage[]
  /** How long the planned part of a partly planned outage was. `outages` only has the rest. */
  readonly plannedSeconds?: number
  /** The same values as a change to an outage that is already known. */
  readonly change: OutageChange
  /** The words that give no value, as they were typed. */
  readonly note: string
  /** Values that are about something else: "the disk was 95% full". */
  readonly aside: readonly string[]
  /** Lengths, shares and days that have no part in the outages, and may well belong to them. */
  readonly doubts: readonly string[]
  /** The question to ask if the values make no whole outage. */
  readonly problem?: Refusal
  /** Each value with its role, and the name of the rule that gave it. */
  readonly roles: readonly { readonly value: ScannedValue; readonly role: string; readonly rule: string }[]
  /** The times and lengths without the other words. */
  readonly when: string
}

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
