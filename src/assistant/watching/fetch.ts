// Fetches a watched channel's unread threads once for all the teams that watch it, and tells new messages from earlier ones.

import { mergeMessages, type ThreadMessage } from '../../core/platform/history.ts'
import type { ChannelHistory } from '../../core/platform/watching.ts'
import type { CursorRow, Ms, WatchRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Said } from '../talk/reading/items.ts'
import { eraseEdited } from './erase.ts'
import { noteMissed } from './left-out.ts'
import type { RecordTeam } from './open-team.ts'
import { keepReadable } from './readable.ts'
import { QUIET_DAYS } from './team.ts'

/** A team with its watch of the channel. */
export interface Watched {
  readonly team: RecordTeam
  readonly watch: WatchRow
}

/** All who watch one channel, the first to do so first. */
export type Watchers = readonly [Watched, ...Watched[]]

export interface Fetched {
  readonly thread: string
  /** One for each team. They move on with each part that is read. */
  cursors: readonly CursorRow[]
  readonly earlier: readonly Said[]
  readonly fresh: readonly Said[]
  /** The platform had more than it gives at once. */
  readonly cutAt: Ms | undefined
  /** When the last of its messages changed, even if the model may not have that one. */
  readonly lastAt: Ms
}

export const changedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

/** Sorts messages by their last change. A thread's first message stands at the top level too, and is only kept in the thread. */
export function inOrder<S extends Said>(all: readonly S[]): S[] {
  const inThreadsLast = all.toSorted((a, b) => (a.in?.thread.length ?? 0) - (b.in?.thread.length ?? 0))
  const kept = new Set(
    new Map(inThreadsLast.map((each) => [`${each.in?.source} ${each.at} ${each.author} ${each.text}`, each])).values(),
  )
  return all.filter((each) => kept.has(each)).sort((a, b) => changedAt(a) - changedAt(b))
}

/** What any of the teams may have read, marked with where it stands. */
export async function readableIn(
  messages: readonly ThreadMessage[],
  thread: string,
  number: number,
  watchers: Watchers,
): Promise<Said[]> {
  const { name, source } = watchers[0].watch
  const room = thread ? `#${name} thread ${number}` : `#${name}`
  const all: Said[] = []
  for (const { watch, team } of watchers) all.push(...(await keepReadable(messages, watch, team)))
  return inOrder(all.map((each) => ({ ...each, room, in: { source, thread } })))
}

/** Fetches a second time if the earlier messages fill all that the platform gives at once. */
async function fetchMessages(
  { workspace, source, thread }: CursorRow,
  from: { readonly earlier: Ms; readonly fresh: Ms; readonly edited: Ms },
  { channels }: RecordTeam,
): Promise<ChannelHistory> {
  // The minute's one read would go to the earlier messages every time.
  if (channels.hasFewReads?.(workspace))
    return channels.read(workspace, source, thread, Math.max(from.earlier, Math.min(from.fresh, from.edited)))
  const first = await channels.read(workspace, source, thread, from.earlier)
  if (first.cutAt === undefined || first.cutAt > from.fresh) return first
  const rest = await channels.read(workspace, source, thread, from.fresh)
  return { ...rest, messages: mergeMessages(first.messages, rest.messages) }
}

/** @param number tells this thread from the others in a request */
export async function fetchThread(cursors: readonly CursorRow[], number: number, watchers: Watchers): Promise<Fetched> {
  const cursor = cursors[0] as CursorRow
  const { thread } = cursor
  const [{ team }] = watchers
  // A thread is one conversation, so it's read from its start. At the top level, nothing from before the watch is.
  const floorFor = (place: string): Ms =>
    thread ? 0 : (watchers.find((it) => it.team.place === place)?.watch.since ?? 0)
  const starts = cursors.map((it) =>
    Math.max(floorFor(it.place), Math.min(it.readUntil + 1, it.unreadFrom ?? Infinity)),
  )
  const fresh = Math.min(...starts)
  const edited = Math.min(...cursors.map(({ editedFrom }) => editedFrom ?? Infinity))
  const floor = Math.min(...cursors.map(({ place }) => floorFor(place)))
  const earlier = Math.max(floor, Math.min(fresh - (thread ? QUIET_DAYS * DAY_MS : DAY_MS), edited))
  const { messages, cutAt, hiddenUntil = 0 } = await fetchMessages(cursor, { earlier, fresh, edited }, team)

  for (const { place, unreadFrom } of cursors) {
    const own = watchers.find((each) => each.team.place === place)
    if (own && unreadFrom !== null && unreadFrom < hiddenUntil)
      await noteMissed({ startsAt: unreadFrom, endsAt: hiddenUntil, reason: 'gone' }, own.watch, own.team)
  }
  const readUntil = Math.min(...cursors.map((it) => Math.max(it.readUntil, floorFor(it.place) - 1)))
  // An edit's event may be lost, or come before its line is saved.
  for (const { at, text, editedAt = 0 } of messages)
    if (editedAt > readUntil) await eraseEdited({ ...cursor, place: cursor.source, at }, async () => text, team)
  const said = await readableIn(messages, thread, number, watchers)
  const parts = Object.groupBy(said, (each) => (each.at >= fresh || changedAt(each) > readUntil ? 'fresh' : 'earlier'))
  const lastAt = Math.max(0, ...messages.map(changedAt))
  return { thread, cursors, earlier: parts.earlier ?? [], fresh: parts.fresh ?? [], cutAt, lastAt }
}

const MOST_FOR_CONTEXT = 4

/**
 * The last day of the channel's other talk, since the deploy that began an outage is often told of in another thread. A reading does
 * without a thread that the platform doesn't give.
 */
export async function fetchContext(own: readonly Fetched[], since: Ms, watchers: Watchers): Promise<Said[]> {
  const [{ team, watch }] = watchers
  const { workspace, source } = watch
  if (team.channels.hasFewReads?.(workspace)) return []
  const lively = (await team.store.watches.cursors(team))
    .filter((it) => it.source === source && it.readUntil >= since && !own.some(({ thread }) => thread === it.thread))
    .sort((a, b) => Number(a.thread !== '') - Number(b.thread !== '') || b.readUntil - a.readUntil)
  const all: Said[] = []
  for (const [nth, { thread, readUntil }] of lively.slice(0, MOST_FOR_CONTEXT).entries()) {
    const read = await team.channels
      .read(workspace, source, thread, Math.max(since, watch.since), true)
      .catch(() => undefined)
    const known = read?.messages.filter((each) => changedAt(each) <= readUntil) ?? []
    all.push(...(await readableIn(known, thread, own.length + nth + 1, watchers)))
  }
  return all.map((each) => ({ ...each, isContext: true }))
}
