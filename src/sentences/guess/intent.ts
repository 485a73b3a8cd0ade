// What the reader is made of: intents that propose a call for a message, and rules that check the one that won.

import type { Call } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'

/**
 * The order in which intents are heard. Only a plain message may write at once: an answer, a paste, a labelled line or a plain form. A
 * result goes on from the last sum's figure or system, a follow-up depends on the last answer, and a guess comes from the learned
 * models, which have something to say about any message.
 */
export const STAGES = [
  'plain',
  'result',
  'label',
  'term',
  'follow-up',
  'write',
  'question',
  'ledger',
  'guess',
] as const

/** Something that people can want in plain words. */
export interface Intent<R = ReaderContext, C = Candidate> {
  readonly stage: (typeof STAGES)[number]
  /** Undefined if the message wants something else. A value that can't be read may throw its Refusal. */
  propose(message: Message, readerContext: R): C | undefined | Promise<C | undefined>
}

/** Checks the candidate that won, and may put another in its place. */
export interface Rule<R = ReaderContext, C = Candidate> {
  /** The stages whose candidates it sees. `typed` is a command. */
  readonly after: readonly (Intent['stage'] | 'typed')[]
  /** Undefined leaves the candidate alone. */
  apply(candidate: C, message: Message, readerContext: R): C | undefined | Promise<C | undefined>
}

/** Proposes the call that `read` finds in a sentence. A longer message is a story. */
export const proposerOf =
  <R>(read: (message: Message, readerContext: R) => Call | Promise<Call> | undefined): Intent<R>['propose'] =>
  async (message, readerContext) => {
    const call = message.text.length <= LONGEST_SENTENCE && (await read(message, readerContext))
    return call ? { call } : undefined
  }
