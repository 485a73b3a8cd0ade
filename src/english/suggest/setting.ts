// What the suggestions for a message are made from, and what they're made of.

import type { Choice } from '../../declarations/call.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { Review } from '../../features/review/record/review.ts'
import type { Part } from './parts.ts'

/** An action or a task has the parts that say whose it is and when it's due. */
export interface Assigned extends Part {
  readonly who?: Part | undefined
  readonly due?: Part | undefined
}

export interface Setting extends ReaderContext {
  readonly message: Message
  readonly parts: readonly Assigned[]
  readonly review: Review
}

/** The likeliest call for a part. `label` is for its button, and `said` tells all that it does. */
export interface Step extends Choice {
  readonly said: string
  readonly others: readonly Choice[]
}

/** The first choice, with the others behind it. */
export const stepOf = ([first, ...others]: readonly Choice[]): Step | undefined =>
  first && { ...first, said: first.label, others }
