// The threads that earlier versions stored entries for, without noting whether they're private. They count as private until checked.

import { recordOf } from './record-rows.ts'
import { type Db, HAS_THE_APP, type InPlace, type Ms, type UncheckedThread } from './schema.ts'
import { table } from './table.ts'

async function openToChannel(db: Db, ofThread: InPlace & { readonly privateTo: string }): Promise<void> {
  await table(db, 'reviewCards').update(ofThread, { privateTo: null })
  const { privateTo: thread, ...channel } = ofThread
  await recordOf(db)
    .updateTable('reviews')
    .set({ isPrivate: 0 })
    .where((eb) => eb.and({ ...channel, thread }))
    .execute()
  const lines = recordOf(db)
    .updateTable('lines')
    .where((eb) => eb.and(ofThread))
  await lines.set({ privateTo: null }).where('kind', '<>', 'unsorted').execute()
}

export function storedUncheckedThreads(db: Db) {
  return {
    list: (): Promise<UncheckedThread[]> => db.selectFrom('uncheckedThreads').selectAll().where(HAS_THE_APP).execute(),
    /** Gives a public thread's entries back to its channel. The channel's cards are rendered again, since what they may show has changed. */
    settle: ({ workspace, place, thread }: UncheckedThread, isPrivate: boolean, now: Ms): Promise<void> =>
      db.transaction().execute(async (step) => {
        await table(step, 'uncheckedThreads').remove({ workspace, place, thread })
        if (!isPrivate) await openToChannel(step, { workspace, place, privateTo: thread })
        // A private thread has its own switch for reminders, which starts where the channel's was.
        else if (await table(step, 'muted').find({ workspace, place }))
          await table(step, 'muted').add({ workspace, place: thread })
        const cards = table(step, 'reviewCards').updating({ workspace, place })
        await cards.set({ dueAt: now }).where('ref', 'is not', null).execute()
      }),
  }
}
