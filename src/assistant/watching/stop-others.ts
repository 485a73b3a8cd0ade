// Ends other teams' watches of a channel whose members don't want them.

import { compact } from '../../core/reply.ts'
import { channelsOf } from '../../store/past-readings.ts'
import type { CursorRow, WatchRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { timeText } from '../../values/time-text.ts'
import { firstUnreadAt, stopWatch } from './end-watch.ts'
import { watchFor } from './past/sources.ts'
import { bareWatch, isActive, isReading, sourceText, type Team, tell } from './team.ts'

export async function droppedText(unread: readonly CursorRow[], { context, now }: Team): Promise<string | undefined> {
  if (unread.length === 0) return undefined
  const since = timeText(firstUnreadAt(unread, now), await clockOf(context))
  return `What people wrote since ${since} stays unread, so please log any outage that it tells of.`
}

/** Ends other teams' watches of this channel, tells them, and bars new ones. Resolves to the threads that were unread. */
export async function stopOthers(others: readonly WatchRow[], team: Team): Promise<CursorRow[]> {
  const { place, store, watcher, context, now } = team
  await store.watches.put({ ...bareWatch(place, 'barred', team), setBy: context.asker.person })
  const dropped: CursorRow[] = []
  for (const watch of others) dropped.push(...(await stopWatch(watch, 'idle', team)))
  for (const watch of others.filter(isReading)) {
    const theirs = dropped.filter((each) => each.place === watch.place)
    const words = [`Somebody in #${watch.name} has stopped my watching there.`, await droppedText(theirs, team)]
    await tell(watcher.poster, watch, `watch-off-${place}-${now}`, compact(words).join(' '))
  }
  return dropped
}

export function stoppedText(source: string | undefined, stopped: readonly WatchRow[]): string {
  const named = stopped.find((each) => each.source === source)
  if (named) return sourceText(named)
  return stopped.some((each) => each.source !== each.place) ? 'every channel for this team' : 'this channel'
}

/** The watches that are active, and the quiet channels whose past a team has ordered and may still read. */
export async function inUse(watches: readonly WatchRow[], team: Team): Promise<WatchRow[]> {
  async function isPastRead(watch: WatchRow): Promise<boolean> {
    const reading = await team.store.pastReadings.find(watch)
    const channel = reading && channelsOf(reading).find(({ source }) => source === watch.source)
    return channel !== undefined && (await watchFor(channel, { ...team, place: watch.place })) !== undefined
  }
  const used: WatchRow[] = []
  for (const watch of watches) if (isActive(watch) || (await isPastRead(watch))) used.push(watch)
  return used
}
