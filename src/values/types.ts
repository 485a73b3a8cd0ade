// The values that a text can hold, each with its place in it: as the scanner finds them, and as options take them.

import type { Ratio } from '../lib/math/rational.ts'
import type { Ms } from '../store/schema.ts'

/** A part of a text. `from` is included and `to` isn't. */
export interface TextRange {
  readonly from: number
  readonly to: number
}

/** When somebody asks, and by which zone their times are read. */
export interface Clock {
  readonly now: Temporal.Instant
  /** IANA name. */
  readonly zone: string
  /** Nobody has stated the zone, so UTC stands in for it. */
  readonly isAssumed?: true
  /** It's the zone that the thread's times were stated in, which may not be the asker's. */
  readonly isOfThread?: true
}

export type ScannedKind =
  /** 0.999 for "99.9%" and "three nines" */
  | 'percent'
  | 'nines'
  /** "a third of users" */
  | 'part'
  | 'number'
  /** Seconds; "a month" and "monthly" too. */
  | 'length'
  /** From a time to a time. `value` is NaN. */
  | 'range'
  /** One time of day. */
  | 'time'
  /** A day, or a word for when it was. */
  | 'day'
  /** "this month", "Q3", "November": a period of the calendar. */
  | 'period'
  /** So many a second. */
  | 'rate'
  | 'money'
  /** "14.4x", "twice" */
  | 'times'
  | 'bytes'
  /** Bits a second. */
  | 'bandwidth'
  /** Kilometres. */
  | 'distance'

export interface ScannedValue extends TextRange {
  readonly kind: ScannedKind
  readonly text: string
  /** Exactly what is written. Times, dates and versions have none. */
  readonly amount?: Ratio
  /** What it most likely means in a sentence; NaN without an amount. */
  readonly value: number
  /** Named parts of a range, a time, a day or a period, as they were written. */
  readonly parts?: Readonly<Record<string, string | undefined>>
}

type Amount =
  | { readonly kind: 'duration'; readonly seconds: Ratio }
  | { readonly kind: 'percent'; readonly share: Ratio }
  | { readonly kind: 'fraction'; readonly share: Ratio }
  | { readonly kind: 'nines'; readonly nines: Ratio }
  | { readonly kind: 'number'; readonly value: Ratio; readonly digits: string }
  /** "8,300 of 12M": both counts. */
  | { readonly kind: 'of'; readonly part: Ratio; readonly whole: Ratio }
  /** "10% below 99.9": what an agreement pays back, and below which availability. */
  | { readonly kind: 'tier'; readonly below: Ratio; readonly credit: Ratio }
  | { readonly kind: 'rate'; readonly perSecond: Ratio }
  | { readonly kind: 'bytes'; readonly bytes: Ratio }
  | { readonly kind: 'bandwidth'; readonly bitsPerSecond: Ratio }
  | { readonly kind: 'distance'; readonly km: Ratio }
  | { readonly kind: 'times'; readonly count: Ratio }
  /** A clock range as it was written; which instants it means depends on the day and the zone. */
  | { readonly kind: 'clock' }
  | { readonly kind: 'time' }
  /** "1:30" without a unit: hours and minutes, or minutes and seconds. */
  | { readonly kind: 'colon' }

export type AmountInText = Amount & TextRange
export type Quantity = AmountInText & { readonly text: string }

export interface TimeSpan {
  readonly from: Ms
  readonly to: Ms
}
