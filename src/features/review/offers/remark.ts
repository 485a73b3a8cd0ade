// A remark in a review whose values may mean several things, as the offers for them see it.

import type { Call, Choice } from '../../../declarations/call.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { LineKind } from '../../../values/review/kinds.ts'
import type { Review } from '../record/review.ts'

export const MOST_OFFERED = 4
export const MOMENTS = ['start', 'end', 'detected'] as const
export type Moment = (typeof MOMENTS)[number]

/** What a reader takes the remark to be about. */
export type Hint = LineKind | Moment | 'what-if' | 'question'

export interface Remark {
  /** It has its times spelled out, so it's only for reading. What is kept is `typed`. */
  readonly text: string
  readonly typed: string
  readonly hint: Hint
  readonly review: Review
  /** The review's clock and the writer's. */
  readonly clocks: readonly [Clock, Clock]
}

export const isMoment = (hint: Hint): hint is Moment => MOMENTS.some((each) => each === hint)

export const choice = (label: string, call: Call): Choice => ({ label, call })
