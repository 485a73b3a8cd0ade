// Fetches a watched channel's unread threads, and tells new messages from earlier ones.

import { mergeMessages, type ThreadMessage } from '../../core/platform/history.ts'
import type { ChannelHistory } from '../../core/platform/watching.ts'
import type { CursorRow, Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { eraseEdited } from '../messages/erase.ts'
import type { Said } from '../messages/reading/items.ts'
import { noteMissed } from './left-out.ts'
import { readableIn } from './readable.ts'
import type { Scope, Watched } from './scope.ts'
import { QUIET_DAYS } from './watch.ts'

export interface Fetched {
  readonly thread: string
  /** It moves on with each part that is read. Undefined once nothing is left to move. */
  cursor: CursorRow | undefined
  readonly earlier: readonly Said[]
  readonly fresh: readonly Said[]
  /** The platform had more than it gives at once. */
  readonly cutAt: Ms | undefined
  /** When the last of its messages changed, even if the model may not have that one. */
  readonly lastAt: Ms
}

export const changedAt = ({ at, editedAt = at }: ThreadMessage): Ms => editedAt

/** Sorts messages by their last change. A thread's first message stands at the top level too, and is only kept in the thread. */
export function inOrder(all: readonly Said[]): Said[] {
  const inThreadsLast = all.toSorted((a, b) => (a.in?.thread.length ?? 0) - (b.in?.thread.length ?? 0))
  const kept = new Set(new Map(inThreadsLast.map((each) => [`${each.at} ${each.author} ${each.text}`, each])).values())
  return all.filter((each) => kept.has(each)).sort((a, b) => changedAt(a) - changedAt(b))
}

/** Fetches a second time if the earlier messages fill all that the platform gives at once. */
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

/** @param number tells this thread from the others in a request */
export async function fetchThread(cursor: CursorRow, number: number, scope: Watched): Promise<Fetched> {
  const { thread, unreadFrom } = cursor
  // A thread is one conversation, so it's read from its start. At the top level, nothing from before the watch is.
  const floor = thread ? 0 : scope.watch.since
  const fresh = Math.max(floor, Math.min(cursor.readUntil + 1, unreadFrom ?? Infinity))
  const edited = cursor.editedFrom ?? Infinity
  const earlier = Math.max(floor, Math.min(fresh - (thread ? QUIET_DAYS * DAY_MS : DAY_MS), edited))
  const { messages, cutAt, hiddenUntil = 0 } = await fetchMessages(thread, { earlier, fresh, edited }, scope)

  if (unreadFrom !== null && unreadFrom < hiddenUntil)
    await noteMissed({ startsAt: unreadFrom, endsAt: hiddenUntil, reason: 'gone' }, scope.watch, scope)
  const readUntil = Math.max(cursor.readUntil, floor - 1)
  // An edit's event may be lost, or come before its entry is saved.
  for (const { at, text, editedAt = 0 } of messages)
    if (editedAt > readUntil) await eraseEdited({ ...cursor, at }, async () => text, scope)
  const said = inOrder(await readableIn(messages, thread, number, scope))
  const parts = Object.groupBy(said, (each) => (each.at >= fresh || changedAt(each) > readUntil ? 'fresh' : 'earlier'))
  const lastAt = Math.max(0, ...messages.map(changedAt))
  return { thread, cursor, earlier: parts.earlier ?? [], fresh: parts.fresh ?? [], cutAt, lastAt }
}

const MOST_FOR_CONTEXT = 4

/**
 * The last day of the channel's other messages, since the deploy that began an outage is often told of in another thread. A reading does
 * without a thread that the platform doesn't give.
 */
export async function fetchContext(own: readonly Fetched[], since: Ms, scope: Watched): Promise<Said[]> {
  const { workspace, place, channels, watches, watch } = scope
  if (channels.hasFewReads?.(workspace)) return []
  const lively = (await watches.cursors(watch))
    .filter((it) => it.readUntil >= since && !own.some(({ thread }) => thread === it.thread))
    .sort((a, b) => Number(a.thread !== '') - Number(b.thread !== '') || b.readUntil - a.readUntil)
  const all: Said[] = []
  for (const [nth, { thread, readUntil }] of lively.slice(0, MOST_FOR_CONTEXT).entries()) {
    const read = await channels
      .read(workspace, place, thread, Math.max(since, watch.since), true)
      .catch(() => undefined)
    const known = read?.messages.filter((each) => changedAt(each) <= readUntil) ?? []
    all.push(...(await readableIn(known, thread, own.length + nth + 1, scope)))
  }
  return all.map((each) => ({ ...each, isContext: true }))
}
