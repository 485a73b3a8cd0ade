// Ends a watch. It stores the stop, so that nothing written from then on is ever read, and holds deploys over the messages that were unread.

import { compact } from '../../core/reply.ts'
import { saveChange } from '../../features/record/change.ts'
import { holdsSlo } from '../../features/record/holds.ts'
import { added, newId } from '../../features/record/rows.ts'
import type { CursorRow, EndReason, MissedMessagesRow, Ms, WatchRow } from '../../store/schema.ts'
import type { WatchGap } from '../../store/watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { BECAUSE } from './reasons.ts'
import { readerIn, type Scope } from './scope.ts'
import { audit, ordererOf, tell } from './tell.ts'
import { isPattern, watchText } from './watch.ts'

/** When the first unread message of these threads was written or edited, or `now` if there's none. */
export const firstUnreadAt = (unread: readonly CursorRow[], now: Ms): Ms =>
  Math.min(now, ...compact(unread.flatMap(({ unreadFrom, unreadSince }) => [unreadFrom, unreadSince])))

export const unreadSinceText = async (unread: readonly CursorRow[], { context, now }: Scope): Promise<string> =>
  timeText(firstUnreadAt(unread, now), await clockOf(context))

/**
 * Holds the SLOs that a watch's messages may be about for a day, because some of them will never be read.
 * @param spared the channel of a team that has chosen to do without it
 */
export async function holdForMissed(watch: WatchRow, scope: Scope, spared?: string): Promise<void> {
  const { workspace, now } = scope
  const reader = await readerIn(watch, scope)
  const held = reader.slos.filter((slo) => holdsSlo(watch, slo) && slo.place !== spared)
  const hold = { workspace, reason: 'unread', onlyIn: null, link: null, since: now, until: now + DAY_MS } as const
  const edits = held.map(({ place, id }) => added('hold', { ...hold, id: newId(), place, slo: id }))
  if (edits.length > 0) await saveChange({ edits, summary: 'block deploys' }, reader)
}

export interface Ending {
  /** The row's state from now on. A pattern's row is removed. */
  readonly next: WatchRow['state']
  /** Without one, unread talk is dropped and holds nothing. */
  readonly reason?: MissedMessagesRow['reason'] | undefined
  readonly spared?: string
}

/** A stop reaches back over the unread talk, or a later watch would read that. */
function gapOf(watch: WatchRow, { reason }: Ending, unread: readonly CursorRow[], now: Ms): WatchGap {
  const { workspace, place, isForAll } = watch
  const stop = { workspace, place, startsAt: firstUnreadAt(unread, now), endsAt: null }
  // Nobody has objected to reading a channel that has only gone quiet.
  if (unread.length === 0 || !reason) return reason === 'quiet' ? {} : { stop }
  const endsAt = Math.max(stop.startsAt, ...unread.map(({ notedAt, lastAt }) => notedAt ?? lastAt))
  return { stop, missed: { ...stop, endsAt, reason, isForAll } }
}

/** Resolves to the threads that were unread, or to undefined if somebody else has changed the watch. */
export async function stopWatch(watch: WatchRow, ending: Ending, scope: Scope): Promise<CursorRow[] | undefined> {
  const { watches, watcher, now } = scope
  // The Hold comes first, so that a crash in between leaves no talk unread without one.
  if (ending.reason && (await watches.unread(watch)).length > 0) await holdForMissed(watch, scope, ending.spared)
  const next = isPattern(watch) ? undefined : ending.next
  const unread = await watches.end(watch, next, (cursors) => gapOf(watch, ending, cursors, now))
  if (!unread || watch.state !== 'on') return unread
  await audit(watch, 'unwatch', scope)
  await watcher.refresh()
  return unread
}

/** Ends a channel's watch that nobody has turned off, and says so there and where it was ordered. */
export async function endWatch(watch: WatchRow, reason: EndReason, scope: Scope): Promise<void> {
  const unread = await stopWatch(watch, { next: 'idle', reason }, scope)
  if (!unread || watch.state !== 'on') return
  const isDeserted = reason === 'quiet' || reason === 'archived'
  if (isDeserted && watch.pattern !== null && unread.length === 0) return

  const missed =
    unread.length > 0
      ? ` I never read what people wrote since ${await unreadSinceText(unread, scope)}, so deploys are blocked for a day. If they reported an outage, please log that.`
      : ''
  const notified = new Set([(await ordererOf(watch, scope)).place, watch.place])
  if (isDeserted || reason === 'gone') notified.delete(watch.place)
  for (const place of notified) {
    const words = `I've stopped watching ${watchText(watch, place)}, because ${BECAUSE[reason]}.${missed}`
    await tell(scope, { ...watch, place }, `watch-ended-${watch.place}-${watch.since}`, words)
  }
}
