// A channel's data as a whole: which workspace it's stored under, and deleting or moving it with the channel.

import { deleteDocumentCopies } from './document-copies.ts'
import { moveRecord, removeRecordOf, shareIfOpen } from './record-places.ts'
import { emptyLog } from './removed-text.ts'
import type { Db, Engine } from './schema.ts'
import { table } from './table.ts'

/** The tables whose rows belong to a channel, but for posts and their answers. Schedules come first, so that a deletion stops new posts. */
export const PLACE_TABLES = [
  'schedules',
  'weeklyPosts',
  'places',
  'sharing',
  'watches',
  'watchCursors',
  'watchStops',
  'missedTalk',
  'pastReadings',
  'tokens',
  'alerts',
  'policies',
  'trackers',
  'threads',
  'messages',
  'reports',
  'slos',
  'breakdowns',
  'reviewCards',
  'uncheckedThreads',
  'muted',
  'uploads',
  'documents',
  'homes',
] as const

export function storedPlaces(db: Db, engine: Engine) {
  /**
   * The workspace that a channel of several workspaces is stored under: the one that has its SLOs or its schedule, or else the first
   * that asked. If earlier versions stored it under several, each of those keeps its own.
   * @param isSibling whether another workspace uses the same installation
   */
  async function home(workspace: string, place: string, isSibling: (other: string) => boolean): Promise<string> {
    for (const name of ['slos', 'schedules', 'homes'] as const) {
      const owners = db.selectFrom(name).select('workspace').distinct().where('place', '=', place)
      const rows = await owners.orderBy('workspace').execute()
      const found = rows.map((row) => row.workspace).filter((each) => each === workspace || isSibling(each))
      if (found[0] !== undefined) return name !== 'homes' && found.includes(workspace) ? workspace : found[0]
    }
    await table(db, 'homes').add({ workspace, place })
    return home(workspace, place, isSibling)
  }

  return {
    home,
    /** Deletes everything of a channel or a private thread, but for what it has shared or published, and its figures on others' SLOs. */
    async remove(workspace: string, place: string): Promise<void> {
      // This comes first, so that it still knows that the channel was open if the rest is cut short and done again.
      await db.transaction().execute((step) => shareIfOpen(step, workspace, place))
      // An incident channel's watch stays until the next tick, which ends it and holds deploys over any unread messages.
      const isForAll = await table(db, 'watches').update({ workspace, place, isForAll: 1 }, { name: '', sweptAt: 0 })
      const kept = isForAll ? ['documents', 'watches', 'watchCursors', 'missedTalk'] : ['documents']
      for (const name of [...PLACE_TABLES, 'posts'] as const)
        if (!kept.includes(name)) await table(db, name).remove({ workspace, place })
      await table(db, 'documents').remove({ workspace, place, isPublished: 0 })
      await table(db, 'documents').remove({ workspace, privateTo: place, isPublished: 0 })
      await table(db, 'messages').remove({ workspace, room: place })
      await table(db, 'watches').update({ workspace, orderedIn: place }, { orderedIn: '' })
      await table(db, 'pastReadings').remove({ workspace, orderedIn: place })
      // A thread that hasn't been checked may turn out to have been public.
      const isUnchecked = (await table(db, 'uncheckedThreads').find({ workspace, thread: place })) !== undefined
      await db.transaction().execute((step) => removeRecordOf(step, workspace, place, isUnchecked))
      if (!isUnchecked) await table(db, 'reviewCards').remove({ workspace, privateTo: place })
      await table(db, 'cards').remove({ workspace, kind: 'place', owner: place })
      await deleteDocumentCopies(db, workspace)
      await emptyLog(db, engine)
    },
    /** The bot has left a channel, or the channel is gone. Its daily question ends, and its watch looks again. */
    async leave(workspace: string, place: string): Promise<void> {
      await table(db, 'schedules').remove({ workspace, place })
      await table(db, 'watches').update({ workspace, place }, { sweptAt: 0 })
    },
    /** The channel has a new id. All or nothing. */
    move: (workspace: string, place: string, to: string): Promise<void> =>
      db.transaction().execute(async (step) => {
        for (const name of ['homes', 'places', 'sharing'] as const)
          if (await table(step, name).find({ workspace, place }))
            await table(step, name).remove({ workspace, place: to })
        for (const name of [...PLACE_TABLES, 'posts', 'answers'] as const)
          await table(step, name).update({ workspace, place }, { place: to })
        await table(step, 'documents').update({ workspace, incidentPlace: place }, { incidentPlace: to })
        for (const name of ['watches', 'pastReadings'] as const)
          await table(step, name).update({ workspace, orderedIn: place }, { orderedIn: to })
        await moveRecord(step, workspace, place, to)
        await table(step, 'messages').update({ workspace, room: place }, { room: to })
        await table(step, 'cards').update({ workspace, kind: 'place', owner: place }, { owner: to })
      }),
  }
}
