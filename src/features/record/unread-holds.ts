// Watched talk holds up deploys from when it's written until it's read, so no verdict depends on a reading having run.

import { sql } from 'kysely'
import { OPEN } from '../../core/access/rules.ts'
import { prepared } from '../../store/prepared.ts'
import type { Hold } from '../../store/record.ts'
import type { Db, Ms, SloRow, WatchRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Reader } from './reader.ts'

const ID = 'watch'
const PASSED = 'unread-passed/'

export const isOfWatch = ({ id }: Hold): boolean => id === ID

/** The key of a claim. It's dated at the last unread message that a member of this team has let deploys pass over. */
export const passedKey = (place: string): string => PASSED + place

/** Talk holds its channel's own SLOs, and an incident channel's holds all open ones. It takes one of a reader's SLOs. */
export const holdsSlo = ({ place, isForAll }: Pick<WatchRow, 'place' | 'isForAll'>, slo: SloRow): boolean =>
  slo.place === place || (isForAll === 1 && slo.shared === OPEN)

function unreadQueries(db: Db) {
  const lastAt = sql<Ms>`coalesce(noted_at, unread_since)`
  return {
    channels: prepared(db, (workspace: string, now: Ms, lapsed: Ms) =>
      db
        .selectFrom('watchCursors')
        .innerJoin('watches', (join) =>
          join
            .onRef('watches.workspace', '=', 'watchCursors.workspace')
            .onRef('watches.place', '=', 'watchCursors.place'),
        )
        .select(['watches.place', 'isForAll', sql<Ms>`max(${lastAt})`.as('lastAt')])
        .where('watchCursors.workspace', '=', workspace)
        .where('unreadSince', '<=', now)
        .where(lastAt, '>', lapsed)
        .groupBy(['watches.place', 'isForAll']),
    ),
    passes: prepared(db, (workspace: string, lapsed: Ms) =>
      db
        .selectFrom('claims')
        .select(['key', 'at'])
        .where('workspace', '=', workspace)
        .where('key', 'like', sql.lit(`${PASSED}%`))
        .where('at', '>', lapsed),
    ),
  }
}

/**
 * One for each of the reader's SLOs that unread talk holds. None is stored. A message that comes while a verdict waits for its reading
 * doesn't hold that verdict.
 */
export async function loadUnreadHolds({ store, workspace, slos, now }: Reader): Promise<Hold[]> {
  const queries = store.use(unreadQueries)
  const channels = await queries.channels(workspace, now, now - DAY_MS)
  if (channels.length === 0) return []
  const passes = new Map((await queries.passes(workspace, now - DAY_MS)).map(({ key, at }) => [key, at]))
  const lastMessageOn = (slo: SloRow): Ms =>
    Math.max(0, ...channels.filter((channel) => holdsSlo(channel, slo)).map(({ lastAt }) => Number(lastAt)))
  return [...Map.groupBy(slos, ({ place }) => place)].flatMap(([place, own]) => {
    // One press passes all of a team's SLOs, so their Holds have one date.
    const since = Math.max(...own.map(lastMessageOn))
    const hold = { workspace, place, id: ID, reason: 'unread', onlyIn: null, link: null } as const
    const held = own.filter((slo) => lastMessageOn(slo) > (passes.get(passedKey(place)) ?? 0))
    return held.map(({ id }) => ({ ...hold, slo: id, since, until: since + DAY_MS }))
  })
}
