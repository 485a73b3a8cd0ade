// Ends a watch. It stores the stop, so that nothing written from then on is ever read, and names the talk that was still unread.

import { compact } from '../../core/reply.ts'
import type { CursorRow, EndReason, MissedTalkRow, Ms, WatchRow, WatchStopRow } from '../../store/schema.ts'
import type { WatchGap } from '../../store/watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { timeText } from '../../values/time-text.ts'
import { BECAUSE } from './reasons.ts'
import { isActive, isPattern, isReading, sourceText, type Team, tell } from './team.ts'

/** When the first unread message of these threads was written or edited, or `now` if there's none. */
export const firstUnreadAt = (unread: readonly CursorRow[], now: Ms): Ms =>
  Math.min(now, ...compact(unread.flatMap(({ unreadFrom, unreadSince }) => [unreadFrom, unreadSince])))

/** A stop reaches back over the unread talk, or a later watch would read that. */
function stopOf({ workspace, place, source }: WatchRow, unread: readonly CursorRow[], now: Ms): WatchStopRow {
  return { workspace, place, source, startsAt: firstUnreadAt(unread, now), endsAt: null }
}

function gapOf(watch: WatchRow, reason: EndReason, unread: readonly CursorRow[], now: Ms): WatchGap {
  const stop = stopOf(watch, unread, now)
  // Nobody has objected to reading a channel that has only gone quiet.
  if (unread.length === 0) return reason === 'quiet' ? {} : { stop }
  const endsAt = Math.max(stop.startsAt, ...unread.map(({ notedAt, lastAt }) => notedAt ?? lastAt))
  const missed: MissedTalkRow = { ...stop, endsAt, reason }
  return { stop, missed }
}

/** Ends a watch that a member has turned off. Its unread threads are dropped, and it resolves to those. */
export async function stopWatch(watch: WatchRow, next: 'idle' | 'off', team: Team): Promise<CursorRow[]> {
  const { store, now } = team
  // A quiet channel's stop counts too, if it's meant for that very channel.
  const isStop = isActive(watch) || next === 'off' || watch.place !== team.place
  const gap = (unread: readonly CursorRow[]): WatchGap => (isStop ? { stop: stopOf(watch, unread, now) } : {})
  return (await store.watches.end(watch, isPattern(watch) ? undefined : next, gap)) ?? []
}

async function isWatchedByOthers({ workspace, source }: WatchRow, { store }: Team): Promise<boolean> {
  return (await store.watches.ofSource(workspace, source)).some(isReading)
}

/** Tells a watched channel that a team's watch has ended, and whether Nines reads on there. */
export async function tellSource(watch: WatchRow, team: Team, reason?: EndReason): Promise<void> {
  const { workspace, place, source, since } = watch
  if (!isReading(watch) || source === place) return
  const why = reason ? `, because ${BECAUSE[reason]}` : ''
  const words = (await isWatchedByOthers(watch, team))
    ? `One team's watch of this channel has ended${why}. I still read here for another team, and any member can stop that with ${team.context.typed('/slo watch off')}.`
    : `I've stopped watching this channel for the team that asked for it${why}.`
  await tell(team.watcher.poster, { workspace, place: source }, `watch-ended-${place}-${since}`, words)
}

async function endedText(watch: WatchRow, reason: EndReason, team: Team, hidesName: boolean): Promise<string> {
  const isOwn = watch.source === watch.place
  if (isOwn && (await isWatchedByOthers(watch, team)))
    return `This channel's own watch has ended, because ${BECAUSE[reason]}. I still read here for another team.`
  const what = hidesName && !isOwn ? 'another channel' : sourceText(watch)
  return `I've stopped watching ${what}, because ${BECAUSE[reason]}.`
}

async function missedText(unread: readonly CursorRow[], { context, now }: Team): Promise<string> {
  if (unread.length === 0) return ''
  const since = timeText(firstUnreadAt(unread, now), await clockOf(context))
  return ` I never read what people wrote there since ${since}, so deploys are held for a day. If it tells of an outage, please log that.`
}

/**
 * Ends a watch that nobody has turned off, with the channels of a pattern, and says so in both channels.
 * @param hidesName another company reads along in the team's channel, and mustn't learn the names of other channels
 */
export async function endWatch(watch: WatchRow, reason: EndReason, team: Team, hidesName = false): Promise<void> {
  const { store, watcher, now } = team
  const ofPattern = (await store.watches.ofTeam(team)).filter((each) => each.pattern === watch.source && isActive(each))
  for (const each of ofPattern) await endWatch(each, reason, team, hidesName)

  const next = isPattern(watch) ? undefined : 'idle'
  const unread = await store.watches.end(watch, next, (cursors) => gapOf(watch, reason, cursors, now))
  if (!unread || watch.state !== 'on') return
  await watcher.refresh()

  const isDeserted = reason === 'quiet' || reason === 'archived'
  const isExpected = isDeserted && watch.pattern !== null && unread.length === 0
  if (isExpected) return
  const words = (await endedText(watch, reason, team, hidesName)) + (await missedText(unread, team))
  await tell(watcher.poster, team, `watch-ended-${watch.source}-${watch.since}`, words)
  if (!isDeserted && reason !== 'gone') await tellSource(watch, team, reason)
}
