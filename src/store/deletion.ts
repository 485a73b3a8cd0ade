// Deletes everything stored about a person or a workspace, at once or some days after the app is removed.

import { type Forgotten, forgetPerson, placesOnlyOf } from './forget-person.ts'
import { storedInstallations } from './installations.ts'
import { PLACE_TABLES } from './places.ts'
import { RECORD_TABLES, recordOf } from './record-rows.ts'
import { emptyLog } from './removed-text.ts'
import type { Db, Engine, Ms } from './schema.ts'
import { table } from './table.ts'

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

export function storedDeletion(db: Db, engine: Engine, keepRemovedMs: Ms) {
  /** Deletes everything of a workspace. If it is cut short, calling it again deletes the rest. */
  async function removeWorkspace(workspace: string): Promise<void> {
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

  return {
    removeWorkspace,
    /** The places where this person has stored something, and nobody else has. `current` counts too, unless somebody else has. */
    placesOnlyOf: (workspace: string, person: string, current: string) => placesOnlyOf(db, workspace, person, current),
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
      if (keepRemovedMs === 0) return removeWorkspace(workspace)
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
        for (const each of kept.filter(({ owner }) => owner === workspace))
          await storedInstallations(step).link(each.workspace, workspace, each.at)
      }),
    /** The workspaces whose data waits to be deleted. */
    removedWorkspaces: async (): Promise<string[]> =>
      (await db.selectFrom('removals').select('workspace').execute()).map(({ workspace }) => workspace),
    /** Deletes up to `limit` workspaces that removed the app before `before`. Resolves to how many it deleted. */
    async deleteRemovedBefore(before: Ms, limit: number): Promise<number> {
      const due = await db.selectFrom('removals').select('workspace').where('at', '<', before).limit(limit).execute()
      for (const { workspace } of due) await removeWorkspace(workspace)
      return due.length
    },
  }
}
