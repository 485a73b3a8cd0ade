// Fetches a watched channel's unread threads, keeps the messages that may go to the model, and tells new ones from earlier ones.

import { mergeMessages, type ThreadMessage } from '../../core/platform/history.ts'
import type { ChannelHistory } from '../../core/platform/watching.ts'
import { mention, personOf, replaceMentions, SOMEBODY } from '../../lib/format/mentions.ts'
import { personHash } from '../../store/queries/people.ts'
import type { Ms } from '../../store/schema.ts'
import type { CursorRow } from '../../store/schema-watches.ts'
import { DAY_MS } from '../../values/time.ts'
import { eraseEdited } from '../messages/erase.ts'
import { lastEditedAt, type MessageItem } from '../messages/reading/items.ts'
import { toMessageItems } from '../messages/reading/message-items.ts'
import { loadLeftOut, noteMissed, unreadableKey } from './failures.ts'
import type { Scope, Watched } from './scope.ts'
import { fitsPattern, isPattern, QUIET_DAYS } from './watch.ts'

/** The times when watching was stopped in a channel. Its own stop lasts until its next notice, and a pattern's until this watch was ordered. */
export async function loadStops({ watch, watches }: Watched): Promise<{ startsAt: Ms; endsAt: Ms }[]> {
  const stops = (await watches.stops(watch)).filter((stop) => !isPattern(stop) || fitsPattern(watch.name, stop))
  return stops.map((stop) => ({
    startsAt: stop.startsAt,
    endsAt: Math.min(stop.endsAt ?? Infinity, isPattern(stop) ? watch.orderedAt : Infinity),
  }))
}

/** Leaves out what was written or edited while watching was stopped in that channel. */
async function withoutStopped(messages: readonly ThreadMessage[], scope: Watched): Promise<ThreadMessage[]> {
  const stops = await loadStops(scope)
  const isStopped = (at: Ms): boolean => stops.some(({ startsAt, endsAt }) => startsAt <= at && at < endsAt)
  return messages.filter(({ at, editedAt = at }) => !isStopped(at) && !isStopped(editedAt))
}

/** Leaves out what somebody wrote before they deleted their data, and their name in other messages of that time. */
async function withoutForgotten(
  messages: readonly ThreadMessage[],
  { workspace, watches }: Watched,
): Promise<ThreadMessage[]> {
  const forgotten = await watches.forgotten(workspace)
  const isGone = (person: string | undefined, at: Ms): boolean =>
    person !== undefined && at <= (forgotten.get(personHash(workspace, person)) ?? 0)
  return messages
    .filter(({ author, at }) => !isGone(personOf(author), at))
    .map((each) => ({
      ...each,
      text: replaceMentions(each.text, (id) => (isGone(id, each.at) ? SOMEBODY : mention(id))),
    }))
}

export const roomName = (channel: string, thread: string, number: number): string =>
  thread ? `#${channel} thread ${number}` : `#${channel}`

/**
 * Of a thread's messages, keeps those of members and apps that no stop, deletion of data or skip rules out, with their secrets masked.
 * @param number tells this thread from the others in a request
 */
export async function readableIn(
  messages: readonly ThreadMessage[],
  thread: string,
  number: number,
  scope: Watched,
): Promise<MessageItem[]> {
  const allowed = await withoutForgotten(await withoutStopped(messages, scope), scope)
  const leftOut = await loadLeftOut(scope)
  const where = { room: roomName(scope.watch.name, thread, number), in: { source: scope.place, thread } }
  return (await toMessageItems(allowed, scope.context))
    .filter((each) => !each.isForeign && !leftOut.has(unreadableKey(each, scope)))
    .map((each) => ({ ...each, ...where }))
}

export interface Fetched {
  readonly thread: string
  /** It moves on with each part that is read. Undefined once nothing is left to move. */
  cursor: CursorRow | undefined
  readonly earlier: readonly MessageItem[]
  readonly fresh: readonly MessageItem[]
  /** The platform had more than it gives at once. */
  readonly cutAt: Ms | undefined
  /** When the last of its messages changed, even if the model may not have that one. */
  readonly lastAt: Ms
}

/** Sorts messages by their last change. A thread's first message stands at the top level too, and is only kept in the thread. */
export function inOrderOfChange(all: readonly MessageItem[]): MessageItem[] {
  const inThreadsLast = all.toSorted((a, b) => (a.in?.thread.length ?? 0) - (b.in?.thread.length ?? 0))
  const kept = new Set(
    new Map(inThreadsLast.map((each) => [`${each.at} ${each.author} ${each.text}`, each])).values(),
  )
  return all.filter((each) => kept.has(each)).sort((a, b) => lastEditedAt(a) - lastEditedAt(b))
}

/** Fetches a thread from `from.earlier` on. If those older messages fill the platform's page, it fetches again from `from.fresh`. */
async function fetchMessages(
  thread: string,
  from: { readonly earlier: Ms; readonly fresh: Ms; readonly edited: Ms },
  { workspace, place, channels }: Scope,
): Promise<ChannelHistory> {
  // The minute's one read would go to the earlier messages every time.
  if (channels.hasFewReads?.(workspace))
    return channels.read(workspace, place, thread, Math.max(from.earlier, Math.min(from.fresh, from.edited)))
  const first = await channels.read(workspace, place, thread, from.earlier)
  if (first.cutAt === undefined || first.cutAt > from.fresh) return first
  const rest = await channels.read(workspace, place, thread, from.fresh)
  return { ...rest, messages: mergeMessages(first.messages, rest.messages) }
}

/**
 * Fetches a thread's unread messages, with the earlier ones that give them context.
 * @param number tells this thread from the others in a request
 */
export async function fetchThread(cursor: CursorRow, number: number, scope: Watched): Promise<Fetched> {
  const { thread, unreadFrom } = cursor
  // A thread is one conversation, so it's read from its start. At the top level, nothing from before the watch is.
  const floor = thread ? 0 : scope.watch.since
  const fresh = Math.max(floor, Math.min(cursor.readUntil + 1, unreadFrom ?? Infinity))
  const edited = cursor.editedFrom ?? Infinity
  const contextMs = thread ? QUIET_DAYS * DAY_MS : DAY_MS
  const earlier = Math.max(floor, Math.min(fresh - contextMs, edited))
  const { messages, cutAt, hiddenUntil = 0 } = await fetchMessages(thread, { earlier, fresh, edited }, scope)

  // The platform no longer shows some messages that were never read, so that stretch is noted as missed.
  if (unreadFrom !== null && unreadFrom < hiddenUntil)
    await noteMissed({ startsAt: unreadFrom, endsAt: hiddenUntil, reason: 'gone' }, scope.watch, scope)
  const readUntil = Math.max(cursor.readUntil, floor - 1)
  // An edit's event may be lost, or come before its entry is saved.
  for (const { at, text, editedAt = 0 } of messages)
    if (editedAt > readUntil) await eraseEdited({ ...cursor, at }, async () => text, scope)
  const readable = inOrderOfChange(await readableIn(messages, thread, number, scope))
  const isFresh = (message: MessageItem): boolean => message.at >= fresh || lastEditedAt(message) > readUntil
  const parts = Object.groupBy(readable, (message) => (isFresh(message) ? 'fresh' : 'earlier'))
  const lastAt = Math.max(0, ...messages.map(lastEditedAt))
  return { thread, cursor, earlier: parts.earlier ?? [], fresh: parts.fresh ?? [], cutAt, lastAt }
}

const MOST_FOR_CONTEXT = 4

/**
 * The last day of the channel's other messages, since the deploy that began an outage is often told of in another thread. A reading does
 * without a thread that the platform doesn't give.
 */
export async function fetchContext(unread: readonly Fetched[], since: Ms, scope: Watched): Promise<MessageItem[]> {
  const { workspace, place, channels, watches, watch } = scope
  if (channels.hasFewReads?.(workspace)) return []
  // The top level comes first, and then the latest threads.
  const lively = (await watches.cursors(watch))
    .filter((cursor) => cursor.readUntil >= since && !unread.some(({ thread }) => thread === cursor.thread))
    .sort((a, b) => Number(a.thread !== '') - Number(b.thread !== '') || b.readUntil - a.readUntil)
  const context: MessageItem[] = []
  for (const [nth, { thread, readUntil }] of lively.slice(0, MOST_FOR_CONTEXT).entries()) {
    const history = await channels
      .read(workspace, place, thread, Math.max(since, watch.since), true)
      .catch(() => undefined)
    const known = history?.messages.filter((message) => lastEditedAt(message) <= readUntil) ?? []
    context.push(...(await readableIn(known, thread, unread.length + nth + 1, scope)))
  }
  return context.map((each) => ({ ...each, isContext: true }))
}
