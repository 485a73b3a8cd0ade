// Watched talk holds up its team's deploys from when it's written until it's read, so no verdict depends on a reading having run.

import { sql } from 'kysely'
import { prepared } from '../store/prepared.ts'
import type { Hold } from '../store/record.ts'
import type { Db, Ms } from '../store/schema.ts'
import { DAY_MS } from '../values/time.ts'

const ID = 'watch'
const PASSED = 'unread-passed/'

export const isOfWatch = ({ id }: Hold): boolean => id === ID

/** The key of a claim. It's dated at the last unread message that a member has said to go ahead over. */
export const passedKey = (place: string): string => PASSED + place

/** A message that comes while a verdict waits for its reading doesn't hold that verdict. */
export function createUnreadHolds(db: Db): (workspace: string, now: Ms) => Promise<Hold[]> {
  const lastAt = sql<Ms>`coalesce(noted_at, unread_since)`
  const load = prepared(db, (workspace: string, now: Ms, lapsed: Ms) =>
    db
      .selectFrom('watchCursors')
      .select(['place', sql<Ms>`max(${lastAt})`.as('since')])
      .where('workspace', '=', workspace)
      .where('unreadSince', '<=', now)
      .where(lastAt, '>', lapsed)
      .where(sql<boolean>`not exists (select 1 from claims c where c.workspace = watch_cursors.workspace
        and c.key = ${sql.lit(PASSED)} || watch_cursors.place and c.at >= ${lastAt})`)
      .groupBy('place'),
  )
  return async (workspace, now) =>
    (await load(workspace, now, now - DAY_MS)).map(({ place, since }) => {
      const times = { since: Number(since), until: Number(since) + DAY_MS }
      return { workspace, place, id: ID, slo: null, reason: 'unread', onlyIn: null, link: null, ...times }
    })
}
