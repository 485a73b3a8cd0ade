// An outage as people tell it, and a change to one. Questions, typed lines, the ledger and threads all use these, and both are plain JSON.

import { Refusal } from '../../lib/refusal.ts'
import type { ScannedValue } from '../types.ts'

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
