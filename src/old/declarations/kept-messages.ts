// Loads the messages of a thread that are kept for the language model, and says under which key.

import type { MessagesKey } from '../../assistant/thread/queries.ts'
import { maskSecrets } from '../../format/secrets.ts'
import { unlessSlow } from '../../store/attempt.ts'
import type { KeptMessage } from '../../store/schema.ts'
import { turnSources } from '../../store/turn-reads.ts'
import type { Context } from './context.ts'

const STORE_TIMEOUT_MS = 1800

/** Undefined outside a conversation. */
export function messagesKey({ asker, thread }: Pick<Context, 'asker' | 'thread'>): MessagesKey | undefined {
  const { workspace, place: room, channel: place = room, conversation } = asker
  if (!conversation) return undefined
  return { workspace, place, room, thread: thread.firstConversation ?? conversation.before ?? conversation.id }
}

const RESTS_ON_SHARED = 'Rests on shared reviews: '

/** Ties a reply to what other teams shared with its turn, since it may repeat any of that. */
export function tiedToSharing(reply: string): string {
  const { shared } = turnSources()
  return reply && shared ? `${RESTS_ON_SHARED}${shared}\n${reply}` : reply
}

/** The words of a kept reply, unless the running turn can't read the same shared reviews. */
export function ifStillShared(reply: string): string {
  if (!reply.startsWith(RESTS_ON_SHARED)) return reply
  const [digest, ...words] = reply.slice(RESTS_ON_SHARED.length).split('\n')
  return digest === turnSources().shared ? words.join('\n') : "(An answer from reviews that can't be read now.)"
}

/** This many short messages, with their replies, fill a context of 32,000 tokens. */
export const MOST_KEPT = 400
/** The thread's stored messages to Nines, without the one that is being answered. Throws if the store fails. */
export async function keptMessages(context: Context): Promise<readonly KeptMessage[]> {
  const { asker, model } = context
  const key = model?.keepsMessages ? messagesKey(context) : undefined
  if (!key) return []
  const all = await unlessSlow(
    STORE_TIMEOUT_MS,
    context.store().then(({ messages }) => messages.latest(key, MOST_KEPT, asker.now.epochMilliseconds)),
  )
  // Version 1.7 kept secrets.
  return all.flatMap((each) => (each.id === asker.messageId ? [] : { ...each, text: maskSecrets(each.text) }))
}
