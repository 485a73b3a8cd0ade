// Deletes data: that of a workspace here, and in the other files that of a person, of a channel, and whatever has expired.
//
// None of it is logged or can be undone, so the audit log loses the same words. For example, `store.removePerson('W1', 'U1')` deletes
// that person's answers and messages, and leaves their entries to the team without their id.

import { storedInstallations } from '../queries/credentials.ts'
import { RECORD_TABLES, recordOf } from '../record-rows.ts'
import type { Engine, Ms } from '../schema.ts'
import { type Db, emptyLog, table } from '../table.ts'
import { PLACE_TABLES } from './channel.ts'
import { type Forgotten, forgetPerson, placesOnlyOf } from './person.ts'

const WORKSPACE_TABLES = [
  'installations',
  'cards',
  'people',
  'claims',
  'calls',
  'terms',
  'leases',
  'forgottenPeople',
] as const

/** How many posts are deleted in one transaction, with their answers, so that nobody else waits long. */
const POSTS_AT_ONCE = 5

/** Deletes everything of a workspace. If it is cut short, calling it again deletes the rest. */
export async function removeWorkspace(db: Db, engine: Engine, workspace: string): Promise<void> {
  for (const name of [...PLACE_TABLES, ...WORKSPACE_TABLES]) await table(db, name).remove({ workspace })
  for (const name of RECORD_TABLES) await recordOf(db).deleteFrom(name).where('workspace', '=', workspace).execute()
  for (;;) {
    const ids = (await table(db, 'posts').select({ workspace }).limit(POSTS_AT_ONCE).execute()).map(({ id }) => id)
    if (ids.length === 0) break
    await db.deleteFrom('posts').where('workspace', '=', workspace).where('id', 'in', ids).execute()
  }
  await table(db, 'removals').remove({ workspace })
  await emptyLog(db, engine)
}

export function storedDeletion(db: Db, engine: Engine, keepRemovedMs: Ms) {
  return {
    removeWorkspace: (workspace: string) => removeWorkspace(db, engine, workspace),
    placesOnlyOf: (workspace: string, person: string, current: string) =>
      placesOnlyOf(db, workspace, person, current),
    /** Deletes what is stored about a person, and what the places in `direct`, their direct messages, hold. */
    async removePerson(
      workspace: string,
      person: string,
      direct: readonly string[] = [],
      now: Ms = 0,
    ): Promise<Forgotten> {
      const forgotten = await db.transaction().execute((step) => forgetPerson(step, workspace, person, direct, now))
      await emptyLog(db, engine)
      return forgotten
    },
    /** The app was removed. Its tokens go at once. The rest waits, because people remove and add an app to fix its permissions. */
    async appRemoved(workspace: string, at: Ms): Promise<void> {
      if (keepRemovedMs === 0) return removeWorkspace(db, engine, workspace)
      await db.transaction().execute(async (step) => {
        const deletion = step.deleteFrom('installations').where('workspace', '=', workspace).returning('owner')
        await table(step, 'removals').add({ workspace, owner: null, ...(await deletion.executeTakeFirst()), at })
        await table(step, 'tokens').remove({ workspace })
      })
      await emptyLog(db, engine)
    },
    /** The app is there, so the data of this workspace stays, and that of the workspaces which used its installation. */
    appAdded: (workspace: string): Promise<void> =>
      db.transaction().execute(async (step) => {
        const kept = await step
          .deleteFrom('removals')
          .where((eb) => eb.or({ workspace, owner: workspace }))
          .returningAll()
          .execute()
        for (const removal of kept.filter(({ owner }) => owner === workspace))
          await storedInstallations(step).link(removal.workspace, workspace, removal.at)
      }),
    /** The workspaces whose data waits to be deleted. */
    removedWorkspaces: async (): Promise<string[]> =>
      (await db.selectFrom('removals').select('workspace').execute()).map(({ workspace }) => workspace),
  }
}
