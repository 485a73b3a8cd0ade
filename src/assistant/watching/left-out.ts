// Remembers the messages that a reading has to leave out: those that are deleted while it runs, and those that the model can't read.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { link } from '../../core/reply.ts'
import type { MissedTalkRow, Ms, WatchRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { QUIET_DAYS, type Team, tell } from './team.ts'

const startOf = ({ place }: Team): string => `watch-left-out/${place}/`

export const deletedKey = (source: string, at: Ms, team: Team): string => `${startOf(team)}deleted/${source}/${at}`

/** An edit gives the message another try. */
export const unreadableKey = (source: string, { at, editedAt = at }: ThreadMessage, team: Team): string =>
  `${startOf(team)}unreadable/${source}/${editedAt}`

export const loadLeftOut = async (team: Team): Promise<Set<string>> =>
  new Set(await team.store.claims.keys(team.workspace, startOf(team)))

export const noteDeleted = (source: string, at: Ms, team: Team): Promise<boolean> =>
  team.store.claims.claim(team.workspace, deletedKey(source, at, team), team.now)

/** Dated ahead, because a thread's later readings would show it as an earlier message for that long. */
export const noteUnreadable = (source: string, message: ThreadMessage, team: Team): Promise<boolean> =>
  team.store.claims.claim(team.workspace, unreadableKey(source, message, team), team.now + QUIET_DAYS * DAY_MS)

/** Notes talk that will never be read, which holds up deploys for a day. */
export async function noteMissed(
  talk: Pick<MissedTalkRow, 'startsAt' | 'endsAt' | 'reason'>,
  watch: WatchRow,
  { store }: Team,
): Promise<void> {
  const { workspace, place, source } = watch
  const missed: MissedTalkRow = { workspace, place, source, ...talk }
  await store.watchGaps.add({ missed }, watch)
}

/** It may tell of an outage, so it holds up deploys for a day, and the team is asked to look at it. */
export async function giveUpOn(message: ThreadMessage, watch: WatchRow, team: Team): Promise<void> {
  const { context, watcher } = team
  const { source } = watch
  const key = unreadableKey(source, message, team)
  const clock = await clockOf(context)
  await noteMissed({ startsAt: message.at, endsAt: message.at, reason: 'skipped' }, watch, team)
  if (!(await noteUnreadable(source, message, team))) return
  await tell(
    watcher.poster,
    team,
    key,
    "I've skipped ",
    message.link ? link('a message', message.link) : 'a message',
    ` from ${timeText(message.at, clock)}, because the language model keeps failing on it. If it tells of an outage, please log that. It holds up deploys for a day.`,
  )
}
