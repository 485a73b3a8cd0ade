// The watched channels, how far each of their threads is read, and the gaps in that. No table has anybody's words.

import { sql } from 'kysely'
import type { Flag, InPlace, Ms, ReviewCard } from '../schema.ts'
import type { CursorRow, MissedMessagesRow, WatchRow, WatchStopRow } from '../schema-watches.ts'
import { allOrNothing, Conflict, type Db, HAS_THE_APP, prepared, table } from '../table.ts'

export type UnreadChannel = InPlace & { readonly since: Ms }

/** A watch that is on, or about to be. */
export const ACTIVE_STATES: readonly WatchRow['state'][] = ['on', 'new', 'found']

interface CursorMove {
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

/** Stores how far a thread has been read. Throws a Conflict if another replica has read it meanwhile, or its watch has ended. */
async function moveCursor(db: Db, { seen, readUntil, rest, keepsEdits, about, at }: CursorMove): Promise<void> {
  const { workspace, place, thread, revision } = seen
  const cursors = table(db, 'watchCursors')
  const key = { workspace, place, thread, readUntil: seen.readUntil }
  const afterReading = rest === undefined ? { unreadSince: null, unreadFrom: null } : { unreadFrom: rest }
  const edits = keepsEdits ? {} : { editedFrom: null }
  if (await cursors.update({ ...key, revision }, { readUntil, about, ...afterReading, ...edits })) return
  // People have written again since the fetch. A check that came before them needn't wait for that, but a rest stays as old as it is.
  const unreadSince = (await cursors.find(key))?.unfetchedSince ?? at
  const unread = rest === undefined ? { unreadFrom: readUntil, unreadSince } : afterReading
  if (!(await cursors.update(key, { readUntil, about, ...unread }))) throw new Conflict()
}

/** When a watch was stopped, and which messages it never read. */
export interface WatchGap {
  readonly stop?: WatchStopRow
  readonly missed?: MissedMessagesRow
}

type GapOf = (unread: readonly CursorRow[]) => WatchGap

async function addGap(db: Db, { stop, missed }: WatchGap): Promise<void> {
  if (stop) await table(db, 'watchStops', 'place', 'startsAt').put(stop)
  if (missed) await table(db, 'missedTalk', 'place', 'startsAt').put(missed)
}

async function endWatch(
  db: Db,
  { workspace, place, state }: WatchRow,
  next: WatchRow['state'] | undefined,
  gapOf: GapOf,
): Promise<CursorRow[] | undefined> {
  const rows = table(db, 'watches')
  const key = { workspace, place }
  const ending = next ? rows.update({ ...key, state }, { state: next, setBy: '' }) : rows.remove(key)
  if (!(await ending)) return undefined
  const removal = db.deleteFrom('watchCursors').where((eb) => eb.and(key))
  const unread = (await removal.returningAll().execute()).filter(({ unreadSince }) => unreadSince !== null)
  await addGap(db, gapOf(unread))
  return unread
}

export function watchQueries(db: Db) {
  const watches = table(db, 'watches', 'place')
  const cursors = table(db, 'watchCursors')
  const stops = table(db, 'watchStops')
  /** The earlier of a column's stored time and its new one. Null counts as no time. */
  const least = (column: string) =>
    sql`case when excluded.${sql.raw(column)} < coalesce(watch_cursors.${sql.raw(column)}, ${Number.MAX_SAFE_INTEGER})
      then excluded.${sql.raw(column)} else watch_cursors.${sql.raw(column)} end`
  const unreadChannels = prepared(db, () =>
    db
      .selectFrom('watchCursors')
      .select(['workspace', 'place', (eb) => eb.fn.min('unreadSince').as('since')])
      .where('unreadSince', 'is not', null)
      .where(HAS_THE_APP)
      .groupBy(['workspace', 'place'])
      .orderBy('since'),
  )
  return {
    /** Those of all workspaces that are on, or about to be. */
    active: (): Promise<WatchRow[]> =>
      db.selectFrom('watches').selectAll().where('state', 'in', ACTIVE_STATES).where(HAS_THE_APP).execute(),
    /** The same with those that have ended. */
    ever: (): Promise<InPlace[]> =>
      db.selectFrom('watches').select(['workspace', 'place']).where(HAS_THE_APP).execute(),
    all: (workspace: string): Promise<WatchRow[]> => watches.select({ workspace }).orderBy('place').execute(),
    patterns: (workspace: string): Promise<WatchRow[]> =>
      watches.select({ workspace, state: 'on' }).where('place', 'like', '%*').orderBy('orderedAt').execute(),
    find: ({ workspace, place }: InPlace): Promise<WatchRow | undefined> => watches.find({ workspace, place }),
    /** False if it has a row already. */
    add: async (row: WatchRow): Promise<boolean> => (await watches.add(row)) > 0,
    /** False if somebody has changed its state meanwhile. */
    change: async ({ workspace, place, state }: WatchRow, to: Partial<WatchRow>): Promise<boolean> =>
      (await watches.update({ workspace, place, state }, to)) > 0,
    /** Resolves to the watch's unread threads, or to undefined if its state had changed already. Without `next`, its row is removed. */
    end: (watch: WatchRow, next: WatchRow['state'] | undefined, gapOf: GapOf = () => ({})) =>
      db.transaction().execute((step) => endWatch(step, watch, next, gapOf)),
    postponeFound: (workspace: string, now: Ms): Promise<unknown> =>
      watches.update({ workspace, state: 'found' }, { sweptAt: now }),
    setForIncidents: ({ workspace, place }: InPlace, isForIncidents: Flag): Promise<unknown> =>
      table(db, 'places').update({ workspace, place }, { isForIncidents }),

    /** Notes that a thread has a new or an edited message, unless its watch has ended. */
    async mark({ workspace, place }: InPlace, thread: string, at: Ms, isEdit: boolean, now: Ms): Promise<void> {
      const time = (value: Ms | null) => sql`cast(${value} as bigint)`
      await sql`insert into watch_cursors
          (workspace, place, thread, read_until, unread_since, noted_at, unfetched_since, unread_from, edited_from, last_at, revision)
        select workspace, place, ${thread}, 0, ${time(now)}, ${time(now)}, ${time(now)},
          ${time(isEdit ? null : at)}, ${time(isEdit ? at : null)}, ${time(at)}, 1
          from watches where workspace = ${workspace} and place = ${place} and state in ('on', 'new')
        on conflict (workspace, place, thread) do update set revision = watch_cursors.revision + 1,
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
    beginFetch: ({ workspace, place }: InPlace): Promise<unknown> =>
      cursors
        .updating({ workspace, place })
        .where('unreadSince', 'is not', null)
        .set({ unfetchedSince: null })
        .execute(),
    /** False if another replica has read the thread meanwhile, or its watch has ended. */
    moveCursor: (move: CursorMove): Promise<boolean> => allOrNothing(db, (step) => moveCursor(step, move)),
    /** The channels of all workspaces that have unread messages, the one that has waited longest first. */
    unreadChannels: async (): Promise<UnreadChannel[]> =>
      (await unreadChannels()).map(({ since, ...channel }) => ({ ...channel, since: Number(since) })),
    /** Forgets a channel's threads in which nobody has written since then. Its top level stays, or it would be read again from its start. */
    prune: ({ workspace, place }: InPlace, before: Ms): Promise<unknown> =>
      db
        .deleteFrom('watchCursors')
        .where((eb) => eb.and({ workspace, place }))
        .where('lastAt', '<', before)
        .where('thread', '<>', '')
        .where('unreadSince', 'is', null)
        .execute(),

    addGap: (gap: WatchGap): Promise<void> => addGap(db, gap),
    /** Ends the stop of a watch that begins again. */
    resume: ({ workspace, place }: InPlace, at: Ms): Promise<unknown> =>
      stops.update({ workspace, place, endsAt: null }, { endsAt: at }),
    /** The stops of this channel, and of any pattern. */
    stops: ({ workspace, place }: InPlace): Promise<WatchStopRow[]> =>
      stops
        .select({ workspace })
        .where((eb) => eb('place', '=', place).or('place', 'like', '%*'))
        .execute(),
    /** What a workspace's watches have missed since then, the oldest first. */
    missed: (workspace: string, from: Ms): Promise<MissedMessagesRow[]> =>
      table(db, 'missedTalk').select({ workspace }).where('endsAt', '>=', from).orderBy('startsAt').execute(),
    /**
     * Whether these channels have watched messages of that time that were never read, or are still waiting.
     * @param withIncidentChannels also asks about those, since an open SLO is meant
     */
    async hasUnreadMessages(
      workspace: string,
      places: readonly string[],
      withIncidentChannels: boolean,
      { from, to }: { readonly from: Ms; readonly to: Ms },
    ): Promise<boolean> {
      if (places.length === 0) return false
      const isForAll = withIncidentChannels ? sql`is_for_all = 1` : sql`false`
      const isMeant = sql`workspace = ${workspace} and (place in (${sql.join(places)}) or ${isForAll})`
      const { rows } =
        await sql`select 1 from missed_talk where ${isMeant} and ends_at >= ${from} and starts_at < ${to}
        union all select 1 from watch_cursors join watches using (workspace, place)
          where ${isMeant} and last_at >= ${from} and unread_since < ${to}
        limit 1`.execute(db)
      return rows.length > 0
    },

    cardsAtTopLevel: ({ workspace, place }: InPlace): Promise<ReviewCard[]> =>
      table(db, 'reviewCards').select({ workspace, place, room: '' }).execute(),
    /** When each of the workspace's people has deleted their data, by their `personHash`. */
    forgotten: async (workspace: string): Promise<Map<string, Ms>> =>
      new Map((await table(db, 'forgottenPeople').select({ workspace }).execute()).map((row) => [row.hash, row.at])),
  }
}
