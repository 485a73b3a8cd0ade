// What the assistant's commands for one message have come to: the changes made, those that wait, and the replies to show.

import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import type { Refusal } from '../../lib/refusal.ts'
import type { Dialogue } from '../dialogue.ts'
import type { Member } from '../member.ts'
import type { Waiting, Write } from './waiting.ts'

/** One message that the model works on. */
interface Assignment {
  readonly message: string
  readonly model: Model
  readonly dialogue: Dialogue
  /** With `asking`, every change waits, whoever has written what. A `draft` has no commands. */
  readonly mode: 'message' | 'asking' | 'draft'
  /** The asker's context, with what the changes so far have done to the thread. */
  context: Context
  readonly member?: Member | undefined
}

/** An assignment, with what its commands have come to. */
export interface Work extends Assignment {
  readonly confirmations: Reply[]
  waiting: Waiting
  /** The replies that people get. */
  readonly shown: Reply[]
  /** The lookups that have answered. */
  readonly lookups: Call[]
  /** The long replies that the model has read. */
  pages: Call[]
  readonly drafts: Call[]
  /** An order for a draft was refused in the last round that had commands. */
  lacksDraft: boolean
  /** The writes that were refused, unless a later round has tried again. */
  failed: { readonly line: string; readonly refusal: Refusal }[]
}

export const startWork = (assignment: Assignment): Work => ({
  ...assignment,
  confirmations: [],
  waiting: [],
  shown: [],
  lookups: [],
  pages: [],
  drafts: [],
  lacksDraft: false,
  failed: [],
})

export const changeCount = ({ confirmations, waiting }: Work): number => confirmations.length + waiting.length

/** The asker's own context, which may read more than the model's. */
export const askersContext = ({ context, member }: Work): Context =>
  member ? { ...member.context, thread: context.thread } : context

/** The context in which these writes can be planned and listed. */
export const contextFor = (writes: readonly Write[], work: Work): Context =>
  writes.some(({ isForMember }) => isForMember) ? askersContext(work) : work.context
