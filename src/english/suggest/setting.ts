// What the suggestions for a message are made from, and what they're made of.

import type { Choice } from '../../declarations/call.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import type { Review } from '../../features/review/record/review.ts'
import type { MessagePart } from './parts.ts'

/** An action or a task has the parts that say whose it is and when it's due. */
export interface AssignedPart extends MessagePart {
  readonly who?: MessagePart | undefined
  readonly due?: MessagePart | undefined
}

export interface SuggestionContext extends ReaderContext {
  readonly message: Message
  readonly parts: readonly AssignedPart[]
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
