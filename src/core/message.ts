// A message after it has been taken apart. `sentences/analyse.ts` makes it once, and every intent works from it.

import type { OutageReport } from '../values/outage/types.ts'
import type { ScannedValue } from '../values/types.ts'

/** The kinds of message. From `live` on, each has its entry in `content/help/cannot.yaml`. */
export const SPEECH = [
  'talk',
  'term',
  'numbers',
  'unknown',
  'live',
  'forecast',
  'act',
  'cause',
  'money',
  'messages',
  'team',
  'self',
] as const
export type Speech = (typeof SPEECH)[number]

/** A message, or a part of one. */
export interface Clause {
  readonly text: string
  /** The same with `NAME` in place of the names of saved SLOs. */
  readonly masked: string
  /** The saved SLOs that it names, as they were typed. */
  readonly names: readonly string[]
  readonly values: readonly ScannedValue[]
}

export interface Message extends Clause {
  /** Without what is quoted, in code or a link, since those are somebody else's words. */
  readonly unquotedText: string
  readonly mood: 'question' | 'order' | 'statement' | 'hypothetical'
  /** It has a question in it. "Can you log that?" isn't one. */
  readonly asks: boolean
  /** It asks about earlier incidents, as in "have we seen this before?". */
  readonly asksOfPast: boolean
  /** It asks a colleague to do something. */
  readonly handsOutTask: boolean
  /** Its clauses up to a note, without the questions. */
  readonly clauses: readonly Clause[]
  /** It had a mention that its text doesn't show. */
  readonly hasGaps: boolean
  /** It was typed after /nines, so nobody else has seen it. */
  readonly isCommand: boolean
  /** The SLO targets in it: "99.9", "three nines". */
  readonly targets: readonly ScannedValue[]
  /** A period or window that it names: "this month", "720h". */
  readonly period: string | undefined
  /** The first SLO that it names, or a word that stands where a name would. */
  readonly name: string | undefined
  readonly report: OutageReport
  /** Its thread has a sum that it may go on with. */
  readonly followsSum: boolean
}
