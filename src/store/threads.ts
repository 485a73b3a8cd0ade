// Stores what each thread remembers between messages, as one row of JSON.

import { type RawBuilder, sql } from 'kysely'
import { prepared } from './prepared.ts'
import type { Db, InPlace, Ms } from './schema.ts'
import { table } from './table.ts'

/** Thirty days after the last message that changed it. */
export const THREAD_RETENTION_MS = 30 * 86_400_000

/** Where a message stands. A thread is known in its own place and workspace alone. */
export type ThreadKey = InPlace & { readonly thread: string }

export function storedThreads(db: Db) {
  const threads = table(db, 'threads', 'place', 'thread')
  /** Replaces the row if it passes a test against one more value. */
  const putIf = (test: (value: string | Ms) => RawBuilder<boolean>) =>
    prepared(db, (workspace: string, place: string, thread: string, question: string, at: Ms, value: string | Ms) =>
      threads.putting({ workspace, place, thread, question, at }, { question, at }, test(value)).returning('at'),
    )
  const replace = putIf((before) => sql`threads.question = ${before}`)
  const begin = putIf((oldest) => sql`threads.at < ${oldest}`)
  const byKey = prepared(db, (workspace: string, place: string, thread: string) =>
    threads.select({ workspace, place, thread }),
  )
  return {
    /** The thread as JSON, which is in the column `question`. Undefined if there's none, or it has expired. */
    async find({ workspace, place, thread }: ThreadKey, at: Ms): Promise<string | undefined> {
      const [row] = await byKey(workspace, place, thread)
      return row && row.at >= at - THREAD_RETENTION_MS ? row.question : undefined
    },
    /** The threads of a channel that may work on a review. Their subject has to be checked. */
    naming: ({ workspace, place }: InPlace, review: string): Promise<{ thread: string; question: string }[]> =>
      threads.select({ workspace, place }).where('question', 'like', `%"review":"${review}"%`).execute(),
    /** Stores the thread's JSON, whatever was there. */
    async keep({ workspace, place, thread }: ThreadKey, question: string, at: Ms): Promise<void> {
      await threads.put({ workspace, place, thread, question, at }, { question, at })
    },
    /**
     * Stores the thread's JSON only if it's still `before`, and says whether it did. Undefined stands for a missing or
     * expired row.
     */
    async swap(
      { workspace, place, thread }: ThreadKey,
      before: string | undefined,
      question: string,
      at: Ms,
    ): Promise<boolean> {
      const row = [workspace, place, thread, question, at] as const
      const written = await (before === undefined ? begin(...row, at - THREAD_RETENTION_MS) : replace(...row, before))
      return written.length > 0
    },
  }
}
