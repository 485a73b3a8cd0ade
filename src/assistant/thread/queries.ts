// The messages that people sent to Nines in a thread, each with its public reply. They're only kept for a language model.

import { sql } from 'kysely'
import { THREAD_RETENTION_MS } from '../../store/queries/threads.ts'
import type { KeptMessage, Ms } from '../../store/schema.ts'
import { type Db, table } from '../../store/table.ts'

/** A message is only read in the room where it was written, so whoever sees an answer could read all that it rests on. */
export type MessagesKey = Pick<KeptMessage, 'workspace' | 'place' | 'room' | 'thread'>
type MessageKey = Pick<KeptMessage, 'workspace' | 'room' | 'id'>

export function storedMessages(db: Db) {
  const messages = table(db, 'messages', 'room', 'id')
  return {
    /** Adds a message behind the thread's others. If it's there already, it only gets its reply. */
    async keep(message: Omit<KeptMessage, 'nth'>): Promise<void> {
      const { workspace, room, thread, reply } = message
      const nth = sql<number>`(select coalesce(max(nth), 0) + 1 from messages
        where workspace = ${workspace} and room = ${room} and thread = ${thread})`
      await messages.put({ ...message, nth }, { reply })
    },
    /** A message that isn't kept stays that way. */
    async edit(key: MessageKey, changed: Partial<Pick<KeptMessage, 'text' | 'isTrusted' | 'reply'>>): Promise<void> {
      await messages.update(key, changed)
    },
    /** The thread's first message and up to `most` of its latest, the oldest first. */
    async latest(key: MessagesKey, most: number, at: Ms): Promise<KeptMessage[]> {
      const kept = messages.select(key).where('at', '>=', at - THREAD_RETENTION_MS)
      const last = (await kept.orderBy('nth', 'desc').orderBy('at', 'desc').limit(most).execute()).reverse()
      const first = last.length < most ? undefined : await kept.orderBy('nth').executeTakeFirst()
      return first && first.id !== last[0]?.id ? [first, ...last] : last
    },
    /** Removes a message, and its thread's later replies, which may repeat it. */
    async forget(key: MessageKey): Promise<void> {
      const message = await messages.find(key)
      if (!message) return
      const { workspace, room, thread, nth } = message
      await messages.updating({ workspace, room, thread }).set({ reply: '' }).where('nth', '>', nth).execute()
      await messages.remove(key)
    },
    async remove(key: MessagesKey): Promise<void> {
      await messages.remove(key)
    },
  }
}
