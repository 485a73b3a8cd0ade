// Makes up for lost events: finds the talk and the channels that no event told of, and ends the watches whose time is over.

import type { ThreadActivity } from '../../core/platform/watching.ts'
import type { CursorRow, Ms, WatchRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { RECORD_DAYS } from '../talk/reading/request.ts'
import { begin } from './begin-watch.ts'
import { startCheck, type WatchCheck } from './check-watch.ts'
import { endWatch } from './end-watch.ts'
import { adoptNewChannels } from './patterns.ts'
import { isPattern, QUIET_DAYS, type Team } from './team.ts'

/** Another replica may take this long to learn of a new watch, and drops its events until then. */
const SPREAD_MS = 60_000

/** A pattern's channel is read from a day before its watch began. */
const beganAt = ({ since, pattern }: WatchRow): Ms => (pattern ? since + DAY_MS : since)

/** Whether a watch has to be begun or searched for lost events, which is after a start, once all replicas know it, and once a day. */
export function needsUpkeep(watch: WatchRow, startedAt: Ms, now: Ms): boolean {
  const { state, sweptAt } = watch
  if (state !== 'on') return state === 'new'
  const knownAt = beganAt(watch) + SPREAD_MS
  return sweptAt < startedAt || (sweptAt < knownAt && knownAt <= now) || now - sweptAt >= DAY_MS
}

async function cursorsOf(watch: WatchRow, { store }: Team): Promise<CursorRow[]> {
  return (await store.watches.cursors(watch)).filter(({ source }) => source === watch.source)
}

/** Marks the threads whose events were lost, and resolves to all that the platform lists. */
async function markLostTalk(watch: WatchRow, team: Team): Promise<readonly ThreadActivity[]> {
  const { workspace, store, channels, now } = team
  const unsweptFrom = Math.max(watch.sweptAt, watch.since, now - RECORD_DAYS * DAY_MS)
  const listed = await channels.activity(workspace, watch.source, Math.min(now - QUIET_DAYS * DAY_MS, unsweptFrom))
  const cursors = await cursorsOf(watch, team)
  for (const { thread, lastAt } of listed) {
    const knownUntil = cursors.find((each) => each.thread === thread)?.lastAt ?? watch.since
    if (lastAt > knownUntil) await store.watches.mark({ ...watch, thread }, lastAt, false, now)
  }
  return listed
}

/** The same for a channel that may never answer again. If it doesn't, and the bot has been away, it counts as having unread talk. */
async function markLastTalk(watch: WatchRow, startedAt: Ms, team: Team): Promise<void> {
  try {
    await markLostTalk(watch, team)
  } catch {
    // The event of a kick or a deletion sets it to 0, so the bot was there until the end.
    const wasAway = watch.sweptAt > 0 && watch.sweptAt < startedAt
    if (!wasAway) return
    const knownUntil = Math.max(watch.sweptAt, ...(await cursorsOf(watch, team)).map(({ lastAt }) => lastAt))
    await team.store.watches.mark({ ...watch, thread: '' }, knownUntil + 1, false, team.now)
  }
}

async function endIfAllRead(watch: WatchRow, reason: 'archived' | 'quiet', team: Team): Promise<void> {
  const cursors = await cursorsOf(watch, team)
  if (cursors.every(({ unreadSince }) => unreadSince === null)) await endWatch(watch, reason, team)
}

/** Finds a channel's lost talk, and lets a pattern's channel go once it's quiet. */
async function sweepChannel(watch: WatchRow, team: Team): Promise<void> {
  const { store, now } = team
  const listed = await markLostTalk(watch, team)
  await store.watches.prune(watch, now - RECORD_DAYS * DAY_MS)
  const cursors = await cursorsOf(watch, team)
  const lastTalkAt = Math.max(beganAt(watch), ...cursors.map(({ lastAt }) => lastAt))
  if (watch.pattern && now - lastTalkAt >= QUIET_DAYS * DAY_MS) return endIfAllRead(watch, 'quiet', team)

  // A platform may not list a new reply to an old thread, so those of the record are fetched. That only costs a reading if there is one.
  const unlisted = cursors.filter(({ thread }) => !listed.some((each) => each.thread === thread))
  for (const { thread, lastAt, about, unreadSince } of unlisted)
    if (about && unreadSince === null) await store.watches.mark({ ...watch, thread }, lastAt, true, now)
}

async function keepChannel(watch: WatchRow, check: WatchCheck, startedAt: Ms, team: Team): Promise<void> {
  const isEnding = (await check.obstacleTo(watch)) !== undefined || (await check.isArchived(watch))
  if (!isEnding) return sweepChannel(watch, team)
  await markLastTalk(watch, startedAt, team)
  if (await check.goesOn(watch)) await endIfAllRead(watch, 'archived', team)
}

async function keepOne(row: WatchRow, check: WatchCheck, startedAt: Ms, team: Team): Promise<void> {
  if (row.state === 'new' && !(await begin(row, team))) return
  const watch: WatchRow = { ...row, state: 'on' }
  if (!isPattern(watch)) await keepChannel(watch, check, startedAt, team)
  else if (await check.goesOn(watch)) await adoptNewChannels(watch, team)
  await team.store.watches.change(watch, { sweptAt: team.now })
}

/** Rejects if the platform fails for any channel, or if a notice is still to be posted. What is done by then stays done. */
export async function keepUp(team: Team, startedAt: Ms): Promise<void> {
  const { store, now } = team
  const check = startCheck(team)
  const failures: unknown[] = []
  const tried = new Set<string>()
  async function keepEach(isMeant: (row: WatchRow) => boolean): Promise<void> {
    for (const row of (await store.watches.ofTeam(team)).filter(isMeant)) {
      if (tried.has(row.source) || !needsUpkeep(row, startedAt, now)) continue
      tried.add(row.source)
      await keepOne(row, check, startedAt, team).catch((error) => failures.push(error))
    }
  }
  // A pattern may end with all its channels, or find new ones, so channels have a turn before it and after it.
  const isChannel = (row: WatchRow): boolean => !isPattern(row)
  for (const isMeant of [isChannel, isPattern, isChannel]) await keepEach(isMeant)
  if (failures.length > 0) throw failures[0]
  if ((await store.watches.ofTeam(team)).some(({ state }) => state === 'new'))
    throw new Error("a watch's notice isn't posted yet")
}
