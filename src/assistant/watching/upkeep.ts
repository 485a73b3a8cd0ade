// Makes up for lost events: finds the messages and the channels that no event told of, and ends the watches whose time is over.

import type { ThreadActivity } from '../../core/platform/watching.ts'
import type { Ms } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { DAY_MS } from '../../values/time.ts'
import { RECORD_DAYS } from '../messages/reading/items.ts'
import { adoptNewChannels, beginWatch } from './begin-watch.ts'
import { endWatch, type WatchCheck } from './end-watch.ts'
import type { Scope } from './scope.ts'
import { isPattern, QUIET_DAYS } from './watch.ts'

/** Another replica may take this long to learn of a new watch, and drops its events until then. */
const SPREAD_MS = 60_000

/** When a watch began. For a pattern's channel, `since` is a day before that, because that day is read too. */
const beganAt = ({ since, pattern }: WatchRow): Ms => (pattern ? since + DAY_MS : since)

/** Whether a watch has to be begun or searched for lost events, which is after a start, once all replicas know it, and once a day. */
export function needsUpkeep(watch: WatchRow, startedAt: Ms, now: Ms): boolean {
  const { state, sweptAt } = watch
  if (state !== 'on') return state === 'new'
  const knownAt = beganAt(watch) + SPREAD_MS
  return sweptAt < startedAt || (sweptAt < knownAt && knownAt <= now) || now - sweptAt >= DAY_MS
}

/** Marks the threads whose events were lost, and resolves to all that the platform lists. */
async function markLostMessages(watch: WatchRow, scope: Scope): Promise<readonly ThreadActivity[]> {
  const { workspace, channels, now } = scope
  const unsweptFrom = Math.max(watch.sweptAt, watch.since, now - RECORD_DAYS * DAY_MS)
  const listed = await channels.activity(workspace, watch.place, Math.min(now - QUIET_DAYS * DAY_MS, unsweptFrom))
  const cursors = await scope.watches.cursors(watch)
  for (const { thread, lastAt } of listed) {
    const knownUntil = cursors.find((cursor) => cursor.thread === thread)?.lastAt ?? watch.since
    if (lastAt > knownUntil) await scope.watches.mark(watch, thread, lastAt, false, now)
  }
  return listed
}

/** Marks the lost messages of a channel whose watch is ending. If it no longer answers and the bot has been away, it counts as having unread ones. */
async function markLastMessages(watch: WatchRow, startedAt: Ms, scope: Scope): Promise<void> {
  try {
    await markLostMessages(watch, scope)
  } catch {
    // The event of a kick or a deletion sets it to 0, so the bot was there until the end.
    const wasAway = watch.sweptAt > 0 && watch.sweptAt < startedAt
    if (!wasAway) return
    const knownUntil = Math.max(watch.sweptAt, ...(await scope.watches.cursors(watch)).map(({ lastAt }) => lastAt))
    await scope.watches.mark(watch, '', knownUntil + 1, false, scope.now)
  }
}

async function endIfAllRead(watch: WatchRow, reason: 'archived' | 'quiet', scope: Scope): Promise<void> {
  const cursors = await scope.watches.cursors(watch)
  if (cursors.every(({ unreadSince }) => unreadSince === null)) await endWatch(watch, reason, scope)
}

/** Finds a channel's lost messages, and lets a pattern's channel go once it's quiet. */
async function sweepChannel(watch: WatchRow, scope: Scope): Promise<void> {
  const { now } = scope
  const listed = await markLostMessages(watch, scope)
  await scope.watches.prune(watch, now - RECORD_DAYS * DAY_MS)
  const cursors = await scope.watches.cursors(watch)
  const lastMessageAt = Math.max(beganAt(watch), ...cursors.map(({ lastAt }) => lastAt))
  if (watch.pattern && now - lastMessageAt >= QUIET_DAYS * DAY_MS) return endIfAllRead(watch, 'quiet', scope)

  // A platform may not list a new reply to an old thread, so those of the record are fetched. That only costs a reading if there is one.
  const unlisted = cursors.filter(({ thread }) => !listed.some((each) => each.thread === thread))
  for (const { thread, lastAt, about, unreadSince } of unlisted)
    if (about && unreadSince === null) await scope.watches.mark(watch, thread, lastAt, true, now)
}

/** Searches a channel for lost messages, and ends its watch if it may not go on, or is archived and all read. */
async function sweepOrEnd(watch: WatchRow, check: WatchCheck, startedAt: Ms, scope: Scope): Promise<void> {
  const isEnding = (await check.obstacleTo(watch)) !== undefined || (await check.isArchived(watch))
  if (!isEnding) return sweepChannel(watch, scope)
  await markLastMessages(watch, startedAt, scope)
  if (await check.goesOn(watch)) await endIfAllRead(watch, 'archived', scope)
}

/** Begins a new watch, and searches it for lost events. Rejects if the platform fails, or if its notice is still to be posted. */
export async function doUpkeep(known: WatchRow, check: WatchCheck, startedAt: Ms, scope: Scope): Promise<void> {
  const { watches, now } = scope
  // Another replica may have been faster.
  const row = await watches.find(known)
  if (!row || !needsUpkeep(row, startedAt, now)) return
  if (row.state === 'new' && !(await beginWatch(row, scope))) {
    if ((await watches.find(row))?.state === 'new') throw new Error("a watch's notice isn't posted yet")
    return
  }
  const watch: WatchRow = { ...row, state: 'on' }
  await (isPattern(watch) ? adoptNewChannels(watch, scope) : sweepOrEnd(watch, check, startedAt, scope))
  await watches.change(watch, { sweptAt: now })
}
