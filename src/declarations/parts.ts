// The parts that a turn adds to a reply. Each says what it is, and src/replies/layout.ts decides where it goes.

import { type Block, type Button, compact, type Maybe, type Reply, type Span, text } from './reply.ts'

/**
 * - `premise`: what the answer supposes, as a question. It opens the first line.
 * - `answer`: what was asked for.
 * - `caveat`: something that changes the answer, such as a number that wasn't used. No shortening drops it.
 * - `change`: what was stored.
 * - `question`: a question back, and what goes with it.
 * - `note`: small print, such as a source.
 * - `aside`: another matter, which keeps its own buttons.
 */
export type Role = 'premise' | 'answer' | 'caveat' | 'change' | 'question' | 'note' | 'aside'

/**
 * Where a button stands in the row, from left to right.
 * - `retry` and `answer`: it tries again, or answers the question back, and is never cut.
 * - `first` and `last`: it takes the place of a usual one.
 * - `spare`: it only gets the room that is left.
 * - `extra`: it needs no room, like Share.
 */
export type Rank = 'retry' | 'answer' | 'first' | 'usual' | 'spare' | 'last' | 'extra'

export interface TextPart {
  readonly role: Role
  readonly blocks: readonly Block[]
}

export interface ButtonPart {
  readonly rank: Rank
  readonly buttons: readonly Button[]
  /** They're never cut, because nothing else shows what they do. */
  readonly isKept?: true
  /** They're shown as a drop-down list with this label. */
  readonly menu?: string | undefined
}

export type Part = (TextPart | ButtonPart) & {
  /** It was drawn from receipts. Joining replies draws those again, as one. */
  readonly isReceipt?: true
}

declare module './reply.ts' {
  interface Reply {
    readonly parts?: readonly Part[] | undefined
  }
}

const sentencePart =
  (role: Role) =>
  (...words: readonly Maybe<string | Span>[]): Part | undefined =>
    compact(words).length > 0 ? { role, blocks: [text(...words)] } : undefined

/** Each of these is undefined without words. */
export const premise = sentencePart('premise')
export const caveat = sentencePart('caveat')
export const question = sentencePart('question')
export const note = sentencePart('note')

export const aside = (...blocks: readonly Block[]): Part => ({ role: 'aside', blocks })

export const ranked = (rank: Rank, ...row: readonly Maybe<Button>[]): ButtonPart => ({ rank, buttons: compact(row) })

/** Returns the same reply if there's nothing to add. */
export function withParts<R extends Pick<Reply, 'parts'>>(reply: R, ...parts: readonly Maybe<Part>[]): R {
  const added = compact(parts).filter((part) => ('role' in part ? part.blocks : part.buttons).length > 0)
  return added.length > 0 ? { ...reply, parts: [...(reply.parts ?? []), ...added] } : reply
}
