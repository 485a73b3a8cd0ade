// What a reading does when things go wrong: its watch ends, a message is deleted while it runs, or the model can't read one.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { link } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import type { Ms } from '../../store/schema.ts'
import type { MissedMessagesRow, WatchRow } from '../../store/schema-watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { MessageItem } from '../messages/reading/items.ts'
import { TIMEOUT_MS } from '../messages/reading/request.ts'
import { holdForMissed } from './end-watch.ts'
import { ordererOf, type Scope, tell } from './scope.ts'
import { type Delay, QUIET_DAYS } from './watch.ts'

/** The watch has ended, another replica has read these messages, or one has been deleted. */
export class Overtaken extends Error {}

/** Wraps a model so that `check` runs before each request and each retry, since a watch may end at any time. */
export const withCheck = (model: Model, check: () => Promise<void>): Model => ({
  ...model,
  async ask(request) {
    await check()
    return model.ask({ ...request, beforeRetry: check })
  },
})

/** A message is given up once it has failed this often, each time right after the model has taken the same request without it. */
export const MOST_STRIKES = 2
/** With these, no request was sent. */
export const NOT_ASKED = ['paused', 'busy', 'limit', 'store']

/** Turns the model's last failure into the reason that people are given for the wait. */
export function delayOf(model: Pick<Model, 'failure'>): Delay {
  const failure = model.failure()
  if (failure === 'limit') return 'limit'
  if (failure === 'store') return 'platform'
  return failure === 'unusable' || failure === 'guards' ? 'unusable' : 'model'
}

/** A harmless message in place of these, to find out whether the model fails on them or on anything. */
export const asGreeting = (messages: readonly MessageItem[]): MessageItem[] =>
  messages.slice(0, 1).map(({ at, author, in: where }) => ({ at, author, in: where, text: 'Hello' }) as MessageItem)

const keyPrefix = ({ place }: Scope): string => `watch-left-out/${place}/`

export const deletedKey = (at: Ms, scope: Scope): string => `${keyPrefix(scope)}deleted/${at}`

/** The key that marks a message as one that the model can't read. It has the time of the last edit, so an edit gives it another try. */
export const unreadableKey = ({ at, editedAt = at }: ThreadMessage, scope: Scope): string =>
  `${keyPrefix(scope)}unreadable/${editedAt}`

/** The keys of the channel's messages that were deleted or can't be read. */
export const loadLeftOut = async (scope: Scope): Promise<Set<string>> =>
  new Set(await scope.store.claims.keys(scope.workspace, keyPrefix(scope)))

export const noteDeleted = (at: Ms, scope: Scope): Promise<boolean> =>
  scope.store.claims.claim(scope.workspace, deletedKey(at, scope), scope.now)

/** Marks a message as unreadable, and resolves to whether that's new. It's dated ahead, as later readings would show it as context for that long. */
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

/** Skips a message that the model keeps failing on. It may report an outage, so it holds up deploys for a day, and people are asked to look at it. */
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

/** How long a replica may keep a reading to itself. It's renewed before each request to the model. */
export const LEASE_MS = 2 * TIMEOUT_MS + 60_000
