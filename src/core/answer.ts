// The machine-readable half of a reply. Each command declares the fields of its answers as a schema.

import type { AnswerType } from './known-names.ts'

/** The fields that the bot reads or adds, whichever command made the answer. */
export interface Answer {
  readonly type: AnswerType
  /** A refusal's reason, its sentence, and a line that works. */
  readonly code?: string | undefined
  readonly message?: string | undefined
  readonly example?: string | undefined
  /** The answer in a language model's words. */
  readonly words?: string | undefined
  readonly documents?: readonly object[] | number | undefined
  /** The facts of a review that has no incident yet. */
  readonly facts?: object | undefined
  /** Its figures are those of a what-if. */
  readonly hypothetical?: boolean | undefined
}
