// Stores what each thread remembers between messages, as one row of JSON, and which threads haven't been checked for being private.
//
// This folder has the queries that several features share. Each file's are bound to a database with `use`, as in `store.use(storedThreads)`.

import { type RawBuilder, sql } from 'kysely'
import { recordOf } from '../record-rows.ts'
import { DAY_MS, type InPlace, type Ms, type UncheckedThread } from '../schema.ts'
import { type Db, HAS_THE_APP, prepared, table } from '../table.ts'

/** Thirty days after the last message that changed it. */
export const THREAD_RETENTION_MS = 30 * DAY_MS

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

async function openToChannel(db: Db, { workspace, place, thread }: UncheckedThread): Promise<void> {
  const ofThread = { workspace, place, privateTo: thread }
  await table(db, 'reviewCards').update(ofThread, { privateTo: null })
  await recordOf(db)
    .updateTable('reviews')
    .set({ isPrivate: 0 })
    .where((eb) => eb.and({ workspace, place, thread }))
    .execute()
  await recordOf(db)
    .updateTable('lines')
    .set({ privateTo: null })
    .where((eb) => eb.and(ofThread))
    .where('kind', '<>', 'unsorted')
    .execute()
}

/** The threads that earlier versions stored entries for, without noting whether they're private. They count as private until checked. */
export function storedUncheckedThreads(db: Db) {
  return {
    list: (): Promise<UncheckedThread[]> =>
      db.selectFrom('uncheckedThreads').selectAll().where(HAS_THE_APP).execute(),
    /** Gives a public thread's entries back to its channel. The channel's cards are rendered again, since what they may show has changed. */
    settle: ({ workspace, place, thread }: UncheckedThread, isPrivate: boolean, now: Ms): Promise<void> =>
      db.transaction().execute(async (step) => {
        await table(step, 'uncheckedThreads').remove({ workspace, place, thread })
        if (!isPrivate) await openToChannel(step, { workspace, place, thread })
        // A private thread has its own switch for reminders, which starts where the channel's was.
        else if (await table(step, 'muted').find({ workspace, place }))
          await table(step, 'muted').add({ workspace, place: thread })
        const cards = table(step, 'reviewCards').updating({ workspace, place })
        await cards.set({ dueAt: now }).where('ref', 'is not', null).execute()
      }),
  }
}
