// Schedules of weekly and monthly posts: one row for each channel and kind of post.

import type { Ms, WeeklyRow } from '../schema.ts'
import { type Db, HAS_THE_APP, table } from '../table.ts'

type WeeklyKey = Pick<WeeklyRow, 'workspace' | 'place' | 'kind'>

export function storedWeeklyPosts(db: Db) {
  const posts = table(db, 'weeklyPosts', 'place', 'kind')
  return {
    get: ({ workspace, place, kind }: WeeklyKey): Promise<WeeklyRow | undefined> =>
      posts.find({ workspace, place, kind }),
    /** Creates or replaces a schedule. What it has already posted is remembered. */
    put: (row: Omit<WeeklyRow, 'sentAt' | 'coveredUntil'>): Promise<unknown> =>
      posts.put({ ...row, sentAt: 0, coveredUntil: 0 }, row),
    remove: ({ workspace, place, kind }: WeeklyKey): Promise<unknown> => posts.remove({ workspace, place, kind }),
    /** Schedules of all workspaces that are due at `now`, or not until after their kind's horizon. The longest due comes first. */
    due: (now: Ms, kinds: readonly { kind: string; horizon: Ms }[], limit: number): Promise<WeeklyRow[]> =>
      db
        .selectFrom('weeklyPosts')
        .selectAll()
        .where((eb) =>
          eb.or(
            kinds.map(({ kind, horizon }) =>
              eb('kind', '=', kind).and(eb('nextAt', '<=', now).or('nextAt', '>', horizon)),
            ),
          ),
        )
        .where(HAS_THE_APP)
        .orderBy('nextAt')
        .limit(limit)
        .execute(),
    /** Changes a schedule if its `nextAt` is still the same. False if another replica or a person got there first. */
    updateIf: async ({ workspace, place, kind, nextAt }: WeeklyRow, to: Partial<WeeklyRow>): Promise<boolean> =>
      (await posts.update({ workspace, place, kind, nextAt }, to)) > 0,
  }
}
