// What a typed line is read as: a call to make, or a question back.

import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { type Call, type Choice, homeCall } from '../call.ts'
import type { Message } from '../message.ts'
import { offersOf } from '../refusals.ts'
import { caveat, type Part, type Reply } from '../reply.ts'
import type { Thread } from '../thread.ts'

/** One way to understand a line: a call to make, or a question back. */
export interface Candidate {
  readonly call: Call
  /** A question to ask instead of making the call. */
  readonly ask?: Refusal
  /** A line that shows the usage. It's named if the call is refused, because its first word may have been meant as a subcommand. */
  readonly usage?: string
  /** The message's numbers that the call doesn't use. */
  readonly unread?: readonly string[]
  /** The unused numbers that the asker wants checked. */
  readonly claims?: readonly ClaimedFigure[]
  /** What the thread remembers of it, such as the sum that a follow-up may change. */
  readonly next?: Thread
  /** The name of the saved SLO that a sum takes figures from. Its reply may not say so. */
  readonly usedSlo?: string
  /** The call without that SLO's balance, which is how the thread remembers it. */
  readonly withoutBalance?: Call
  /** What the answer takes from earlier messages, in words. */
  readonly carried?: readonly string[]
  /** Sentences that say what an unsure message was taken for. */
  readonly readings?: readonly string[]
  /** Says how the window was worked out from the message. A saved SLO's window never replaces such a one. */
  readonly windowNote?: string
  /** A part of the message that the call leaves undone, and the button that does it. */
  readonly also?: Choice & { readonly question: string }
  /** The message asks for what is otherwise behind **Show the working**. */
  readonly wantsWorking?: true
  /** The message is certainly a request, even if it sounds like small talk. */
  readonly isCertain?: true
  /** The plain words that it was read from. */
  readonly message?: Message
  /** Adds what the reading has to say to the reply, which has been shortened by then. */
  readonly finish?: (reply: Reply) => Reply
}

/** Turns a refusal into a candidate that asks its question, and keeps what was understood for the answer. */
export function questionCandidate(ask: Refusal): Candidate {
  const { choices, understood } = offersOf(ask)
  const { call = choices[0]?.call ?? homeCall('unsure'), question } = understood ?? {}
  return { call, ask, ...(question && { next: { question } }) }
}

/** Runs `read`. If it throws a Refusal, returns a candidate that asks that question. */
export async function orQuestionBack<C extends Candidate>(
  read: () => C | undefined | Promise<C | undefined>,
): Promise<C | Candidate | undefined> {
  try {
    return await read()
  } catch (error) {
    if (error instanceof Refusal) return questionCandidate(error)
    throw error
  }
}

export const WHICH_ONE = 'Which one do you mean?'

/** A figure that the asker wants checked against a field of the answer, as in "is 43 minutes right?". */
export interface ClaimedFigure {
  readonly text: string
  readonly field: string
  readonly value: number
  /** How far it may be off by rounding alone. */
  readonly rounding: number
  /** A goal only has to be reached. An open question ("who's right?") gets no yes or no. */
  readonly asks: 'yes or no' | 'open' | 'goal'
}

/** Names the words and numbers that a call hasn't used. */
export const ignoredCaveat = (unread: readonly string[]): Part | undefined =>
  caveat(unread.length > 0 && `I ignored ${listText(unread.map((word) => quoted(word)))}.`)
