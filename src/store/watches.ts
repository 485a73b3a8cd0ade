// What each team watches, how far it has read in each thread, and the gaps in that. No table has anybody's words.

import { sql } from 'kysely'
import { prepared } from './prepared.ts'
import {
  type CursorRow,
  type Db,
  HAS_THE_APP,
  type InPlace,
  type MissedTalkRow,
  type Ms,
  type WatchRow,
  type WatchStopRow,
} from './schema.ts'
import { Conflict, table } from './table.ts'

export type WatchKey = Pick<WatchRow, 'workspace' | 'place' | 'source'>
export type CursorKey = WatchKey & Pick<CursorRow, 'thread'>
export type UnreadChannel = WatchKey & { readonly since: Ms }

/** A watch that is on, or about to be. */
export const ACTIVE_STATES: readonly WatchRow['state'][] = ['on', 'new', 'found']

/** Moves a cursor on, in the transaction that saves what was read. */
export interface CursorMove {
  /** As it was before the messages were fetched. */
  readonly seen: CursorRow
  readonly readUntil: Ms
  /** The first message that is left for the next reading, if there is one. */
  readonly rest: Ms | undefined
  /** Some of the fetched messages are left, and they may be edits from before `rest`. */
  readonly keepsEdits?: boolean
  readonly about: string | null
  readonly at: Ms
}

/** Throws a Conflict if another replica has read the thread meanwhile, or its watch has ended. */
export async function moveCursor(db: Db, { seen, readUntil, rest, keepsEdits, about, at }: CursorMove): Promise<void> {
  const { workspace, place, source, thread, revision } = seen
  const cursors = table(db, 'watchCursors')
  const key = { workspace, place, source, thread, readUntil: seen.readUntil }
  const left = rest === undefined ? { unreadSince: null, unreadFrom: null } : { unreadFrom: rest }
  const edits = keepsEdits ? {} : { editedFrom: null }
  if (await cursors.update({ ...key, revision }, { readUntil, about, ...left, ...edits })) return
  // People have written again since the fetch. A check that came before them needn't wait for that, but a rest stays as old as it is.
  const unreadSince = (await cursors.find(key))?.unfetchedSince ?? at
  const unread = rest === undefined ? { unreadFrom: readUntil, unreadSince } : left
  if (!(await cursors.update(key, { readUntil, about, ...unread }))) throw new Conflict()
}

/** Resolves to the watch's unread threads, or to undefined if its state had changed already. Without `next`, its row is removed. */
export async function endWatchRow(
  db: Db,
  { workspace, place, source, state }: WatchRow,
  next: WatchRow['state'] | undefined,
): Promise<CursorRow[] | undefined> {
  const rows = table(db, 'watches')
  const key = { workspace, place, source }
  const ending = next ? rows.update({ ...key, state }, { state: next, setBy: '' }) : rows.remove(key)
  if (!(await ending)) return undefined
  const removal = db.deleteFrom('watchCursors').where((eb) => eb.and(key))
  return (await removal.returningAll().execute()).filter(({ unreadSince }) => unreadSince !== null)
}

export function watchQueries(db: Db) {
  const watches = table(db, 'watches', 'place', 'source')
  const cursors = table(db, 'watchCursors', 'place', 'source', 'thread')
  const least = (column: string) =>
    sql`case when excluded.${sql.raw(column)} < coalesce(watch_cursors.${sql.raw(column)}, ${Number.MAX_SAFE_INTEGER})
      then excluded.${sql.raw(column)} else watch_cursors.${sql.raw(column)} end`
  const unreadChannels = prepared(db, () =>
    db
      .selectFrom('watchCursors')
      .select(['workspace', 'place', 'source', (eb) => eb.fn.min('unreadSince').as('since')])
      .where('unreadSince', 'is not', null)
      .where(HAS_THE_APP)
      .groupBy(['workspace', 'place', 'source']),
  )
  return {
    /** Those of all workspaces that are on, or about to be. */
    active: (): Promise<WatchRow[]> =>
      db.selectFrom('watches').selectAll().where('state', 'in', ACTIVE_STATES).where(HAS_THE_APP).execute(),
    /** The same with those that have ended. */
    ever: (): Promise<WatchKey[]> =>
      db.selectFrom('watches').select(['workspace', 'place', 'source']).where(HAS_THE_APP).execute(),
    ofTeam: ({ workspace, place }: InPlace): Promise<WatchRow[]> =>
      watches.select({ workspace, place }).orderBy('source').execute(),
    ofSource: (workspace: string, source: string): Promise<WatchRow[]> =>
      watches.select({ workspace, source }).execute(),
    /** False if it has a row already. */
    add: async (row: WatchRow): Promise<boolean> => (await watches.add(row)) > 0,
    /** False if somebody has changed its state meanwhile. */
    change: async ({ workspace, place, source, state }: WatchRow, to: Partial<WatchRow>): Promise<boolean> =>
      (await watches.update({ workspace, place, source, state }, to)) > 0,
    postponeFound: ({ workspace, place }: InPlace, now: Ms): Promise<unknown> =>
      watches.update({ workspace, place, state: 'found' }, { sweptAt: now }),

    /** Notes that a thread has a new or an edited message, unless its watch has ended. */
    async mark({ workspace, place, source, thread }: CursorKey, at: Ms, isEdit: boolean, now: Ms): Promise<void> {
      const time = (value: Ms | null) => sql`cast(${value} as bigint)`
      await sql`insert into watch_cursors
          (workspace, place, source, thread, read_until, unread_since, noted_at, unfetched_since, unread_from, edited_from, last_at, revision)
        select workspace, place, source, ${thread}, 0, ${time(now)}, ${time(now)}, ${time(now)},
          ${time(isEdit ? null : at)}, ${time(isEdit ? at : null)}, ${time(at)}, 1
          from watches where workspace = ${workspace} and place = ${place} and source = ${source} and state in ('on', 'new')
        on conflict (workspace, place, source, thread) do update set revision = watch_cursors.revision + 1,
          noted_at = case when watch_cursors.noted_at > excluded.noted_at then watch_cursors.noted_at else excluded.noted_at end,
          unfetched_since = ${least('unfetched_since')},
          unread_since = ${least('unread_since')}, unread_from = ${least('unread_from')}, edited_from = ${least('edited_from')},
          last_at = case when excluded.last_at > watch_cursors.last_at then excluded.last_at else watch_cursors.last_at end`.execute(
        db,
      )
    },
    cursors: ({ workspace, place }: InPlace): Promise<CursorRow[]> => cursors.select({ workspace, place }).execute(),
    unread: ({ workspace, place }: InPlace): Promise<CursorRow[]> =>
      cursors.select({ workspace, place }).where('unreadSince', 'is not', null).orderBy('unreadSince').execute(),
    /** Call it before loading the cursors that a reading will fetch. */
    beginFetch: ({ workspace, place }: InPlace, source?: string): Promise<unknown> =>
      cursors
        .updating({ workspace, place, ...(source && { source }) })
        .where('unreadSince', 'is not', null)
        .set({ unfetchedSince: null })
        .execute(),
    /** The watches that have unread talk, each with the time since when. */
    unreadChannels: async (): Promise<UnreadChannel[]> =>
      (await unreadChannels()).map(({ since, ...watch }) => ({ ...watch, since: Number(since) })),
    /** Forgets a channel's threads in which nobody has written since then. Its top level stays, or it would be read again from its start. */
    prune: ({ workspace, place, source }: WatchKey, before: Ms): Promise<unknown> =>
      db
        .deleteFrom('watchCursors')
        .where((eb) => eb.and({ workspace, place, source }))
        .where('lastAt', '<', before)
        .where('thread', '<>', '')
        .where('unreadSince', 'is', null)
        .execute(),
    removeCursor: ({ workspace, place, source, thread }: CursorKey): Promise<boolean> =>
      cursors.remove({ workspace, place, source, thread }),

    /** When each of the workspace's people has deleted their data, by their `personHash`. */
    forgotten: async (workspace: string): Promise<Map<string, Ms>> =>
      new Map((await table(db, 'forgottenPeople').select({ workspace }).execute()).map((row) => [row.hash, row.at])),
  }
}

/** When a watch was stopped, and which talk it never read. */
export interface WatchGap {
  readonly stop?: WatchStopRow | undefined
  readonly missed?: MissedTalkRow
}

export async function addWatchGap(db: Db, { stop, missed }: WatchGap): Promise<void> {
  if (stop) await table(db, 'watchStops', 'place', 'source', 'startsAt').put(stop)
  if (missed) await table(db, 'missedTalk', 'place', 'source', 'startsAt').put(missed)
}

export function gapQueries(db: Db) {
  const stops = table(db, 'watchStops')
  return {
    /** Ends the stop of a watch that begins again. */
    resume: ({ workspace, place, source }: WatchRow, at: Ms): Promise<unknown> =>
      stops.update({ workspace, place, source, endsAt: null }, { endsAt: at }),
    /** Every team's stops of this channel, and of any pattern. */
    stops: (workspace: string, source: string): Promise<WatchStopRow[]> =>
      stops
        .select({ workspace })
        .where((eb) => eb('source', '=', source).or('source', 'like', '%*'))
        .execute(),
    /** Whether any of these teams has watched talk of that time that was never read, or is still waiting. */
    async hasUnreadTalk(workspace: string, places: readonly string[], from: Ms, to: Ms): Promise<boolean> {
      if (places.length === 0) return false
      const ofTeams = sql`workspace = ${workspace} and place in (${sql.join(places)})`
      const { rows } = await sql`select 1 from missed_talk where ${ofTeams} and ends_at >= ${from} and starts_at < ${to}
        union all select 1 from watch_cursors where ${ofTeams} and last_at >= ${from} and unread_since < ${to}
        limit 1`.execute(db)
      return rows.length > 0
    },
    /** What a team has missed from one time until before another, the oldest first. */
    missed: ({ workspace, place }: InPlace, from: Ms, to: Ms): Promise<MissedTalkRow[]> =>
      table(db, 'missedTalk')
        .select({ workspace, place })
        .where('endsAt', '>=', from)
        .where('startsAt', '<', to)
        .orderBy('startsAt')
        .execute(),
  }
}
