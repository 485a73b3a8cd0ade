// Schedules of daily questions. Taking a due schedule sets its next time and claims its post in one transaction, so that a crash leaves
// either a schedule that is still due, or a claimed post.

import { sql } from 'kysely'
import type { Engine, Ms } from '../../../store/schema.ts'
import type { Post, ScheduleRow } from '../../../store/schema-quiz.ts'
import { type Db, HAS_THE_APP, table } from '../../../store/table.ts'
import { insertPosts, type NewPost, postId } from './posts.ts'

export interface SchedulePlan {
  /** Must be later than now, or null; otherwise the schedule is due again at once. */
  readonly nextAt: Ms | null
  readonly pausedReason?: string | null
  readonly pausedUntil?: Ms | null
  readonly failures?: number
  /** To insert as claimed, or as skipped with a reason. A post whose key the place already has stays as it is. */
  readonly posts: readonly Omit<NewPost, 'workspace' | 'place'>[]
}

interface DueSchedule {
  /** As it was before the plan. */
  readonly schedule: ScheduleRow
  /** The posts that were new, in the order of the plan. */
  readonly posts: readonly Post[]
}

type ScheduleChange = Partial<Omit<ScheduleRow, 'workspace' | 'place' | 'createdAt' | 'updatedAt'>>

/** The clocks of replicas may differ by this much without one undoing the work of another. */
const MAX_SKEW_MS = 3_600_000

/** Limited by how many parameters one statement takes. */
const MAX_DUE = 500

export function storedSchedules(db: Db, engine: Engine) {
  const schedules = table(db, 'schedules', 'place')
  return {
    get: (workspace: string, place: string): Promise<ScheduleRow | undefined> => schedules.find({ workspace, place }),
    /** Creates or replaces the schedule of a place; `createdAt` stays that of the first one. */
    put: ({ createdAt, ...changes }: ScheduleRow): Promise<unknown> =>
      schedules.put({ ...changes, createdAt }, changes),
    /** Resolves to the updated schedule, or to undefined if there is none. */
    update: (workspace: string, place: string, to: ScheduleChange, at: Ms): Promise<ScheduleRow | undefined> =>
      schedules
        .updating({ workspace, place })
        .set({ ...to, updatedAt: at })
        .returningAll()
        .executeTakeFirst(),
    /** Counts one more failed post. Resolves to how many have failed in a row, or to undefined if there is no schedule. */
    async countFailure(workspace: string, place: string, at: Ms): Promise<number | undefined> {
      const counted = schedules.updating({ workspace, place }).set({ failures: sql`failures + 1`, updatedAt: at })
      return (await counted.returning('failures').executeTakeFirst())?.failures
    },
    /** True if there was one. */
    remove: (workspace: string, place: string): Promise<boolean> => schedules.remove({ workspace, place }),
    /**
     * Undoes what a clock that was ahead did: days that haven't come yet no longer count as missed, and their schedules are due, so that
     * the next `takeDue` plans them again. Posts that went out stay, so none goes out twice. Resolves to how many schedules it changed.
     */
    async rewind(now: Ms): Promise<number> {
      const future = now + MAX_SKEW_MS
      const movedAhead = await db
        .selectFrom('schedules')
        .select(['workspace', 'place'])
        .where('updatedAt', '>', future)
        .where('nextAt', 'is not', null)
        // If the schedule didn't exist yet, it's this clock that is wrong.
        .where('createdAt', '<=', now)
        .execute()
      for (const key of movedAhead) {
        await db
          .deleteFrom('posts')
          .where((eb) => eb.and({ ...key, state: 'skipped', reason: 'missed' }))
          .where('claimedAt', '>', future)
          .execute()
        await schedules.update(key, { nextAt: now, updatedAt: now })
      }
      return movedAhead.length
    },

    /**
     * Takes up to `limit` due schedules of all workspaces, the longest due first, except those that another replica is taking, and does
     * what `plan` says with each: all or nothing. `plan` must not throw, wait or use the store; it pauses a schedule that it can't plan.
     * If as many as `limit` come back, there may be more.
     */
    takeDue: (now: Ms, limit: number, plan: (schedule: ScheduleRow) => SchedulePlan): Promise<DueSchedule[]> =>
      db.transaction().execute(async (transaction) => {
        const due = await transaction
          .selectFrom('schedules')
          .selectAll()
          .where('nextAt', '<=', now)
          .where(HAS_THE_APP)
          .orderBy('nextAt')
          .limit(Math.min(limit, MAX_DUE))
          .$if(engine === 'postgres', (query) => query.forUpdate().skipLocked())
          .execute()
        if (due.length === 0) return []
        const planned = due.map((schedule) => ({ schedule, ...plan(schedule) }))
        await transaction
          .insertInto('schedules')
          .values(planned.map(({ schedule, posts: _, ...change }) => ({ ...schedule, ...change, updatedAt: now })))
          .onConflict((conflict) =>
            conflict.columns(['workspace', 'place']).doUpdateSet((eb) => ({
              nextAt: eb.ref('excluded.nextAt'),
              pausedReason: eb.ref('excluded.pausedReason'),
              pausedUntil: eb.ref('excluded.pausedUntil'),
              failures: eb.ref('excluded.failures'),
              updatedAt: eb.ref('excluded.updatedAt'),
            })),
          )
          .execute()
        const newPosts = planned.map(({ schedule: { workspace, place }, posts }) =>
          posts.map((post) => ({ ...post, workspace, place })),
        )
        const inserted = new Map((await insertPosts(transaction, newPosts.flat())).map((post) => [post.id, post]))
        return planned.map(({ schedule, posts }) => ({
          schedule,
          posts: posts.flatMap(({ key }) => inserted.get(postId(schedule.workspace, schedule.place, key)) ?? []),
        }))
      }),
  }
}
