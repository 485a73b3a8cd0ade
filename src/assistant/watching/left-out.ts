// Remembers the messages that a reading has to leave out: those that are deleted while it runs, and those that the model can't read.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { link } from '../../core/reply.ts'
import type { MissedMessagesRow, Ms, WatchRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { holdForMissed } from './end-watch.ts'
import type { Scope } from './scope.ts'
import { ordererOf, tell } from './tell.ts'
import { QUIET_DAYS } from './watch.ts'

const startOf = ({ place }: Scope): string => `watch-left-out/${place}/`

export const deletedKey = (at: Ms, scope: Scope): string => `${startOf(scope)}deleted/${at}`

/** An edit gives the message another try. */
export const unreadableKey = ({ at, editedAt = at }: ThreadMessage, scope: Scope): string =>
  `${startOf(scope)}unreadable/${editedAt}`

export const loadLeftOut = async (scope: Scope): Promise<Set<string>> =>
  new Set(await scope.store.claims.keys(scope.workspace, startOf(scope)))

export const noteDeleted = (at: Ms, scope: Scope): Promise<boolean> =>
  scope.store.claims.claim(scope.workspace, deletedKey(at, scope), scope.now)

/** Dated ahead, because a thread's later readings would show it as an earlier message for that long. */
export const noteUnreadable = (message: ThreadMessage, scope: Scope): Promise<boolean> =>
  scope.store.claims.claim(scope.workspace, unreadableKey(message, scope), scope.now + QUIET_DAYS * DAY_MS)

/** Notes messages that will never be read, which hold up deploys for a day. */
export async function noteMissed(
  missed: Pick<MissedMessagesRow, 'startsAt' | 'endsAt' | 'reason'>,
  watch: WatchRow,
  scope: Scope,
): Promise<void> {
  const { workspace, place, isForAll } = watch
  await holdForMissed(watch, scope)
  await scope.watches.addGap({ missed: { workspace, place, isForAll, ...missed } })
}

/** It may tell of an outage, so it holds up deploys for a day, and people are asked to look at it. */
export async function giveUpOn(message: ThreadMessage, watch: WatchRow, scope: Scope): Promise<void> {
  const clock = await clockOf(scope.context)
  await noteMissed({ startsAt: message.at, endsAt: message.at, reason: 'skipped' }, watch, scope)
  if (!(await noteUnreadable(message, scope))) return
  await tell(
    scope,
    await ordererOf(watch, scope),
    unreadableKey(message, scope),
    "I've skipped ",
    message.link ? link('a message', message.link) : 'a message',
    ` from ${timeText(message.at, clock)}, because the language model keeps failing on it. If it reports an outage, please log that. It blocks deploys for a day.`,
  )
}
