// Checks whether a watch may go on, and ends it. The stop is stored, so that nothing later is ever read, and unread messages hold deploys.

import { MOST_ASKED_ALONE, type WatchedChannel } from '../../core/platform/watching.ts'
import { compact } from '../../core/reply.ts'
import { saveChange } from '../../features/record/change.ts'
import { holdsSlo } from '../../features/record/holds.ts'
import { added, newId } from '../../features/record/rows.ts'
import { isIncidentChannel } from '../../store/queries/place-states.ts'
import type { WatchGap } from '../../store/queries/watches.ts'
import type { Ms } from '../../store/schema.ts'
import type { CursorRow, EndReason, MissedMessagesRow, WatchRow } from '../../store/schema-watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { logWatchChange, ordererOf, readerIn, type Scope, tell, watchedSlos } from './scope.ts'
import { BECAUSE, fitsPattern, isPattern, mayBePrivate, watchText } from './watch.ts'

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

interface Ending {
  /** The row's state from now on. A pattern's row is removed. */
  readonly next: WatchRow['state']
  /** Without one, unread messages are dropped and hold nothing. */
  readonly reason?: MissedMessagesRow['reason'] | undefined
  readonly spared?: string
}

/** What to store of an ended watch: a stop that reaches back over the unread messages, so that no later watch reads them, and any that were missed. */
function gapOf(watch: WatchRow, { reason }: Ending, unread: readonly CursorRow[], now: Ms): WatchGap {
  const { workspace, place, isForAll } = watch
  const stop = { workspace, place, startsAt: firstUnreadAt(unread, now), endsAt: null }
  // Nobody has objected to reading a channel that has only gone quiet.
  if (unread.length === 0 && reason === 'quiet') return {}
  if (unread.length === 0 || !reason) return { stop }
  const endsAt = Math.max(stop.startsAt, ...unread.map(({ notedAt, lastAt }) => notedAt ?? lastAt))
  return { stop, missed: { ...stop, endsAt, reason, isForAll } }
}

/** Stores the end of a watch, and logs it. Resolves to the threads that were unread, or to undefined if somebody else has changed the watch. */
export async function stopWatch(watch: WatchRow, ending: Ending, scope: Scope): Promise<CursorRow[] | undefined> {
  const { watches, watcher, now } = scope
  // The Hold comes first, so that a crash in between leaves no message unread without one.
  if (ending.reason && (await watches.unread(watch)).length > 0) await holdForMissed(watch, scope, ending.spared)
  const next = isPattern(watch) ? undefined : ending.next
  const unread = await watches.end(watch, next, (cursors) => gapOf(watch, ending, cursors, now))
  if (!unread || watch.state !== 'on') return unread
  await logWatchChange(watch, 'unwatch', scope)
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

/** Returns a cached lookup of channels. A request for each of many would overrun a rate limit, so later ones come from the platform's list. */
function createDescribe({ workspace, channels }: Scope): (place: string) => Promise<WatchedChannel | undefined> {
  const described = new Map<string, Promise<WatchedChannel | undefined>>()
  let listed: Promise<ReadonlyMap<string, WatchedChannel> | undefined> | undefined
  async function load(place: string): Promise<WatchedChannel | undefined> {
    if (described.size >= MOST_ASKED_ALONE) listed ??= channels.describeAll?.(workspace).catch(() => undefined)
    return (await listed)?.get(place) ?? channels.describe(workspace, place)
  }
  return (place) => described.getOrInsertComputed(place, load)
}

/** Each method takes the watch of a channel, and rejects if the platform doesn't answer. So a passing failure ends no watch. */
export interface WatchCheck {
  obstacleTo(watch: WatchRow): Promise<EndReason | undefined>
  /** Ends the watch if there's an obstacle. */
  goesOn(watch: WatchRow): Promise<boolean>
  /** An archived channel stays watched until its last messages are read. */
  isArchived(watch: WatchRow): Promise<boolean>
}

/** One check of any number of watches. It asks the platform once about each channel, so don't keep it. */
export function startCheck(scope: Scope): WatchCheck {
  const { workspace, watches } = scope
  const describe = createDescribe(scope)

  /** Stores a channel's new name, and the pattern that fits it. False if it needs one and none does. */
  async function followRename(watch: WatchRow, { name }: WatchedChannel): Promise<boolean> {
    // The console gives a channel's id until it has seen the name.
    if (name === watch.name || name === watch.place) return true
    const fitting = watch.pattern && (await watches.patterns(workspace)).find((each) => fitsPattern(name, each))
    // Undefined means that no pattern fits any more. A watch that never came from a pattern has null here, and goes on.
    if (fitting === undefined) return false
    await watches.change(watch, { name, pattern: fitting ? fitting.place : null })
    return true
  }

  /** Why a channel can't be watched, if there's a reason. On the way, it stores a new name, and that it has become an incident channel. */
  async function obstacleTo(watch: WatchRow): Promise<EndReason | undefined> {
    const channel = await describe(watch.place)
    if (!channel) return 'gone'
    if (channel.isShared) return 'shared'
    if (channel.isPrivate && !mayBePrivate(watch)) return 'private'
    if (!(await followRename(watch, channel))) return 'renamed'
    const reader = await readerIn(watch, scope)
    const isForIncidents = reader.viewer.here?.isForIncidents ?? 0
    const hasBecomeForAll = !watch.isForAll && !channel.isPrivate && isIncidentChannel({ ...channel, isForIncidents })
    if (hasBecomeForAll) await watches.change(watch, { isForAll: 1 })
    return watchedSlos(reader).length > 0 ? undefined : 'no-slo'
  }

  return {
    obstacleTo,
    isArchived: async ({ place }) => (await describe(place))?.isArchived === true,
    async goesOn(watch) {
      const reason = await obstacleTo(watch)
      if (reason) await endWatch(watch, reason, scope)
      return reason === undefined
    },
  }
}
