// What the assistant's commands for one message have come to: the changes made, those that wait, and the replies to show.
// It also picks the context that they run in: the asker's own, or that of the least trusted reader.

import { asAnyReader, confinedFor, isConfined, isOfCompany, type Strangers } from '../../core/access/viewer.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Reply } from '../../core/reply.ts'
import { withFreshReach } from '../../core/run/outsiders.ts'
import type { Model } from '../../core/services/model.ts'
import type { Refusal } from '../../lib/refusal.ts'
import type { Dialogue } from '../dialogue.ts'
import type { Waiting, Write } from './waiting.ts'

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

/** The context in which to plan and list these changes: the asker's own if one of them is beyond what the model may see. */
export const contextFor = (writes: readonly Write[], work: Work): Context =>
  writes.some(({ isForMember }) => isForMember) ? askersContext(work) : work.context

/** Beside guests or another company, the model only gets the channel's record. What needs more goes to this member alone. */
interface Member {
  /** It reads all that they may. */
  readonly context: Context
  readonly strangers: Strangers
}

/** The asker as a member, if guests read along and the model's context therefore reads less than theirs. Otherwise undefined. */
export async function memberBehind(forModel: Context, asked: Context): Promise<Member | undefined> {
  if (!isConfined(forModel.asker) || isConfined(asked.asker) || !(await isOfCompany(asked.asker))) return undefined
  return { context: withFreshReach(asked), strangers: confinedFor(forModel.asker) }
}

/** The library is cached by its array of terms, so the empty one always has to be the same. */
const NO_TERMS = [] as const

/** The context of the least trusted of those who read along. */
export async function forAllReaders(context: Context): Promise<Context> {
  const asker = await asAnyReader(context)
  return asker === context.asker ? context : { ...context, asker, library: context.library.withTerms(NO_TERMS) }
}
