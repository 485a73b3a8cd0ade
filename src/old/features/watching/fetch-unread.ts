// Fetches a team's unread threads, and tells their new messages from the earlier ones.

import { checkWatches, startCheck } from '../../../assistant/watching/check-watch.ts'
import { endWatch } from '../../../assistant/watching/end-watch.ts'
import { loadLeftOut, noteMissed } from '../../../assistant/watching/left-out.ts'
import { fetchReadable, keepReadable } from '../../../assistant/watching/readable.ts'
import { type Heard, isReading, QUIET_DAYS } from '../../../assistant/watching/team.ts'
import { mergeMessages, type ThreadMessage } from '../../../core/platform/history.ts'
import type { ChannelHistory } from '../../../core/platform/watching.ts'
import type { CursorRow, Ms, WatchRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Team } from './channels.ts'
import { forgetEditedAmong } from './forget.ts'

/** The most threads that are fetched at once. */
const MOST_THREADS = 30
const MOST_FOR_CONTEXT = 6
/** An archived channel that can't be fetched is given up once its talk is this old. Until then, it may be a passing failure. */
const ARCHIVED_PATIENCE_MS = 60 * 60_000

/** A watched thread with its messages. */
export interface Fetched {
  /** It moves on with each part that is read. */
  cursor: CursorRow
  readonly watch: WatchRow
  readonly earlier: readonly Heard[]
  readonly fresh: readonly Heard[]
  /** The platform had more than it gives at once. */
  readonly cutAt: Ms | undefined
  /** The keys of the messages that were left out before the fetch. */
  readonly leftOut: ReadonlySet<string>
}

export const changedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

export const isIn = ({ in: where }: Heard, { source, thread }: CursorRow): boolean =>
  where.source === source && where.thread === thread

/** Sorts messages by their last change. A thread's first message stands at the top level too, and is only kept in the thread. */
export function inOrder(all: readonly Heard[]): Heard[] {
  const inThreadsLast = all.toSorted((a, b) => a.in.thread.length - b.in.thread.length)
  const once = new Map(inThreadsLast.map((each) => [`${each.in.source} ${each.at} ${each.author} ${each.text}`, each]))
  const kept = new Set(once.values())
  return all.filter((each) => kept.has(each)).sort((a, b) => changedAt(a) - changedAt(b))
}

/** Fetches a second time if the earlier messages fill all that the platform gives at once. */
async function fetchMessages(
  cursor: CursorRow,
  earlierFrom: Ms,
  freshFrom: Ms,
  { channels }: Team,
): Promise<ChannelHistory> {
  const { workspace, source, thread, editedFrom } = cursor
  // The minute's one read would go to the earlier messages every time.
  if (channels.hasFewReads?.(workspace))
    return channels.read(workspace, source, thread, Math.max(earlierFrom, Math.min(freshFrom, editedFrom ?? Infinity)))
  const first = await channels.read(workspace, source, thread, earlierFrom)
  if (first.cutAt === undefined || first.cutAt > freshFrom) return first
  const rest = await channels.read(workspace, source, thread, freshFrom)
  return { ...rest, messages: mergeMessages(first.messages, rest.messages) }
}

/** @param number tells this thread from the others in the request */
async function fetchThread(cursor: CursorRow, watch: WatchRow, number: number, team: Team): Promise<Fetched> {
  const { source, thread, readUntil, unreadFrom, editedFrom } = cursor
  // A thread is one conversation, so it's read from its start. At the top level, nothing from before the watch is.
  const floor = thread ? 0 : watch.since
  const contextMs = thread ? QUIET_DAYS * DAY_MS : DAY_MS
  const freshFrom = Math.max(floor, Math.min(readUntil + 1, unreadFrom ?? Infinity))
  const earlierFrom = Math.max(floor, Math.min(freshFrom - contextMs, editedFrom ?? Infinity))

  const leftOut = await loadLeftOut(team)
  const { messages, cutAt, hiddenUntil = 0 } = await fetchMessages(cursor, earlierFrom, freshFrom, team)
  if (unreadFrom !== null && unreadFrom < hiddenUntil)
    await noteMissed({ startsAt: unreadFrom, endsAt: hiddenUntil, reason: 'gone' }, watch, team)
  await forgetEditedAmong(messages, cursor, team)
  const room = thread ? `#${watch.name} thread ${number}` : `#${watch.name}`
  const heard = (await keepReadable(messages, watch, team)).map((each) => ({ ...each, room, in: { source, thread } }))
  const isFresh = (each: Heard): boolean => each.at >= freshFrom || changedAt(each) > readUntil
  return {
    cursor,
    watch,
    earlier: heard.filter((each) => !isFresh(each)),
    fresh: heard.filter(isFresh),
    cutAt,
    leftOut,
  }
}

/** The threads in which people have written lately, apart from these. Top levels come first, since that's where deploys are announced. */
async function findLively(own: readonly Fetched[], since: Ms, team: Team): Promise<CursorRow[]> {
  const isOwn = ({ source, thread }: CursorRow): boolean =>
    own.some(({ cursor }) => cursor.source === source && cursor.thread === thread)
  return (await team.store.watches.cursors(team))
    .filter((cursor) => cursor.readUntil >= since && !isOwn(cursor))
    .sort((a, b) => Number(a.thread !== '') - Number(b.thread !== '') || b.readUntil - a.readUntil)
    .slice(0, MOST_FOR_CONTEXT)
}

/**
 * The last day of the team's other talk, since the deploy that began an outage is often told of elsewhere. All of it has been read before.
 * A reading does without a thread that the platform doesn't give.
 */
async function fetchContext(own: readonly Fetched[], watches: readonly WatchRow[], team: Team): Promise<Fetched[]> {
  const [first] = inOrder(own.flatMap(({ fresh }) => fresh))
  if (!first || team.channels.hasFewReads?.(team.workspace)) return []
  const since = changedAt(first) - DAY_MS
  const leftOut = await loadLeftOut(team)
  const threads: Fetched[] = []
  for (const [nth, cursor] of (await findLively(own, since, team)).entries()) {
    const { source, thread, readUntil } = cursor
    const watch = watches.find((each) => each.source === source)
    const fetched = watch && (await fetchReadable(watch, thread, since, team).catch(() => undefined))
    if (!watch || !fetched) continue
    const room = thread ? `#${watch.name} thread ${MOST_THREADS + nth + 1}` : `#${watch.name}`
    const earlier = fetched.said
      .filter((each) => changedAt(each) <= readUntil)
      .map((each) => ({ ...each, room, in: { source, thread }, isContext: true }))
    threads.push({ cursor, watch, earlier, fresh: [], cutAt: undefined, leftOut })
  }
  return threads
}

/**
 * Fetches the threads that have been unread for longest, and then checks their watches, so what it gives may go to the model at once.
 * A thread that can't be fetched only adds its error, and doesn't hold up the others.
 */
export async function fetchUnread(team: Team): Promise<{ threads: Fetched[]; context: Fetched[]; errors: unknown[] }> {
  const { store, now } = team
  await store.watches.beginFetch(team)
  const cursors = (await store.watches.unread(team)).slice(0, MOST_THREADS)
  const watches = (await store.watches.ofTeam(team)).filter(isReading)
  const fetched: Fetched[] = []
  const failed: { cursor: CursorRow; watch: WatchRow; error: unknown }[] = []
  for (const [nth, cursor] of cursors.entries()) {
    const watch = watches.find(({ source }) => source === cursor.source)
    if (!watch) {
      // On PostgreSQL, a message that is noted just as its watch ends can leave a cursor, which would stay unread for good.
      await store.watches.removeCursor(cursor)
      continue
    }
    try {
      fetched.push(await fetchThread(cursor, watch, nth + 1, team))
    } catch (error) {
      failed.push({ cursor, watch, error })
    }
  }

  const others = await fetchContext(fetched, watches, team)
  const check = startCheck(team)
  const kept = await checkWatches(new Set([...fetched, ...failed, ...others].map(({ watch }) => watch)), team, check)
  const errors: unknown[] = []
  for (const { cursor, watch, error } of failed.filter((each) => kept.includes(each.watch))) {
    const isOld = now - (cursor.unreadSince ?? now) >= ARCHIVED_PATIENCE_MS
    if (isOld && (await check.isArchived(watch))) await endWatch(watch, 'archived', team)
    else errors.push(error)
  }
  const context: Fetched[] = []
  for (const other of others) if (kept.includes(other.watch) && (await check.isPublic(other.watch))) context.push(other)
  return { context, threads: fetched.filter(({ watch }) => kept.includes(watch)), errors }
}
