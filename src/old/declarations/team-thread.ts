// Tells a team's thread from other conversations, and whether its talk has got ahead of its record.

import { asAnyReader } from '../../core/access/viewer.ts'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { Context } from './context.ts'
import type { Reply } from './reply.ts'
import { isReview } from './thread.ts'

type InThread = Pick<Context, 'asker' | 'overhears' | 'thread'>

/** What people wrote to each other here, the oldest first. Empty if Nines may not read it, or couldn't. */
export const loadTalk = async ({ asker, overhears }: InThread): Promise<readonly ThreadMessage[]> =>
  (overhears && !asker.direct && (await asker.recent?.())?.messages) || []

/** It has a review, or other people's messages that Nines may read. */
export const isTeamThread = async (context: InThread): Promise<boolean> =>
  isReview(context.thread) || (await loadTalk(context)).length > 0

/** Nothing has been said here that the message could be about. */
export const opensConversation = async (context: InThread): Promise<boolean> =>
  !context.thread.calls && !context.thread.term && !context.asker.repliedTo && !(await isTeamThread(context))

/** When the last of these messages was written or edited, or 0. */
export const lastChange = (talk: readonly ThreadMessage[]): number =>
  Math.max(0, ...talk.map(({ at, editedAt = at }) => editedAt))

/** Whether somebody has written to the others since the last Keep, form or reading, so that the record may be out of date. */
export async function hasNewTalk(context: InThread): Promise<boolean> {
  const { settledAt = 0, caughtUp = 0, read } = context.thread
  return lastChange(await loadTalk(context)) > Math.max(settledAt, caughtUp, read?.until ?? 0)
}

/** For an Undo of an outage's figures, after which the record lacks what the talk says again. */
export function withTalkUnsettled(reply: Reply, { thread }: InThread): Reply {
  if (!thread.settledAt && !thread.caughtUp) return reply
  return { ...reply, thread: { ...reply.thread, settledAt: 0, caughtUp: 0 } }
}

/** For a model's words that rest on another thread. Nothing here would notice if one of its messages were deleted. */
export const asNotKept = (reply: Reply): Reply => ({
  ...reply,
  remembered: "(A text from another thread's messages, which isn't kept.)",
})

/** The library is cached by its array of terms, so the empty array always has to be the same one. */
const NO_TERMS = [] as const

/**
 * Returns the context in which to load what goes to the model, whose words may repeat any of it. If people of another company read
 * along, the context is limited to what they may read.
 */
export async function forAllReaders(context: Context): Promise<Context> {
  const { asker, library } = context
  const reader = await asAnyReader(asker)
  return reader === asker ? context : { ...context, asker: reader, library: library.withTerms(NO_TERMS) }
}
