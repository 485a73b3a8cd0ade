// A Hold blocks deploys while something that may report an outage is unread or lost. A watched channel's messages do so from when they're
// written until they're read, so no verdict depends on a reading having run.

import { sql } from 'kysely'
import { OPEN } from '../../core/access/rules.ts'
import { nobodyIn } from '../../core/asker.ts'
import type { Hold } from '../../store/record.ts'
import type { InPlace, Ms, SloRow } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import type { OpenStore } from '../../store/store.ts'
import { type Db, prepared } from '../../store/table.ts'
import { DAY_MS } from '../../values/time.ts'
import { saveChange } from './change.ts'
import { openReader, type Reader } from './reader.ts'
import { added, newId } from './rows.ts'

const ID = 'watch'
const PASSED = 'unread-passed/'

export const isOfWatch = ({ id }: Hold): boolean => id === ID

/** The key under which a team's go-ahead is stored. Its time is that of the last unread message which no longer blocks their deploys. */
export const passedKey = (place: string): string => PASSED + place

/** Whether a watched channel's unread messages block an SLO. They block the channel's own, and an incident channel's also all open ones. */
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
 * A Hold for each of the reader's SLOs that unread messages block. None is stored. A message that comes while a verdict waits for its reading
 * doesn't hold that verdict.
 */
export async function loadUnreadHolds({ store, workspace, slos, now }: Reader): Promise<Hold[]> {
  const queries = store.use(unreadQueries)
  const channels = await queries.channels(workspace, now, now - DAY_MS)
  if (channels.length === 0) return []
  const passes = new Map((await queries.passes(workspace, now - DAY_MS)).map(({ key, at }) => [key, at]))
  const lastMessageOn = (slo: SloRow): Ms =>
    Math.max(0, ...channels.filter((channel) => holdsSlo(channel, slo)).map(({ lastAt }) => Number(lastAt)))
  return [...Map.groupBy(slos, ({ place }) => place)].flatMap(([place, teamsSlos]) => {
    // One press passes all of a team's SLOs, so their Holds have one date.
    const since = Math.max(...teamsSlos.map(lastMessageOn))
    const hold = { workspace, place, id: ID, reason: 'unread', onlyIn: null, link: null } as const
    const held = teamsSlos.filter((slo) => lastMessageOn(slo) > (passes.get(passedKey(place)) ?? 0))
    return held.map(({ id }) => ({ ...hold, slo: id, since, until: since + DAY_MS }))
  })
}

/** Blocks the deploys of a channel, or of one of its SLOs, for a day. */
export async function holdForDay(
  { workspace, place, slo = null }: InPlace & Partial<Pick<Hold, 'slo'>>,
  reason: Hold['reason'],
  store: OpenStore,
  now: Ms,
): Promise<void> {
  const asker = nobodyIn({ workspace, place }, Temporal.Instant.fromEpochMilliseconds(now))
  const reader = await openReader({ asker, store, thread: {}, zones: { get: async () => 'UTC' } })
  const hold = { workspace, place, id: newId(), slo, reason, onlyIn: null, link: null }
  const edits = [added('hold', { ...hold, since: now, until: now + DAY_MS })]
  await saveChange({ edits, summary: 'block deploys' }, reader)
}
