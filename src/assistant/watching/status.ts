// The reply that says which channels are watched, and how far they're read.

import { z } from 'zod'
import { reachBeyond } from '../../core/access/rules.ts'
import { type Button, buttons, compact, type Maybe, type Reply, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Ms } from '../../store/schema.ts'
import type { WatchRow } from '../../store/schema-watches.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { isoText, timeText } from '../../values/time-text.ts'
import type { Scope } from './scope.ts'
import { BECAUSE, concerns, isPattern, QUIET_DAYS, watchText } from './watch.ts'

const MOST_NAMED = 12

export const watchAnswer = z.strictObject({
  type: z.literal('watch'),
  /** Channels by their ids, and patterns. */
  watching: z.array(z.string()),
  /** Since when there have been messages that aren't read yet. */
  unreadSince: z.string().optional(),
})

export const namesText = (names: readonly string[]): string =>
  listText(names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED), `${names.length - MOST_NAMED} more`] : names)

/** The rows that concern the asker's channel, and those of a channel or a pattern that they've named. */
export async function loadRelatedWatches({ workspace, place, watches }: Scope, named?: string): Promise<WatchRow[]> {
  const isNamed = (watch: WatchRow): boolean => watch.place === named || watch.pattern === named
  return (await watches.all(workspace)).filter((watch) => concerns(watch, place) || isNamed(watch))
}

/** As "#incidents", or "inc-* (now 3 channels)" for a pattern. */
function orderText(order: WatchRow, rows: readonly WatchRow[], here: string): string {
  if (!isPattern(order)) return watchText(order, here)
  const count = (state: WatchRow['state']): number =>
    rows.filter((row) => row.pattern === order.place && row.state === state).length
  const waiting = count('found') + count('new')
  const stillToCome = waiting > 0 ? `, and I'll look at ${waiting} more in the next minutes` : ''
  return `${order.place} (now ${plural(count('on'), 'channel')}${stillToCome})`
}

/** Says since when messages are unread in these channels, and whether some were missed for good. Otherwise it's "I've read all so far." */
async function progressText(since: Ms | undefined, places: ReadonlySet<string>, scope: Scope): Promise<string> {
  const { workspace, watches, context, now } = scope
  const clock = await clockOf(context)
  const missed = (await watches.missed(workspace, now - QUIET_DAYS * DAY_MS)).findLast(({ place }) =>
    places.has(place),
  )
  const sentences = compact([
    since !== undefined && `What people have written since ${timeText(since, clock)} is still unread.`,
    missed &&
      `I never read some messages from ${timeText(missed.startsAt, clock)}, because ${BECAUSE[missed.reason]}.`,
  ])
  return sentences.join(' ') || "I've read all so far."
}

interface Extras {
  /** The channel or the pattern that the asker has given. */
  readonly named?: string | undefined
  readonly buttons?: readonly Maybe<Button>[]
  /** The asker may have meant all watches. */
  readonly isAfterStop?: boolean
}

/** After the lead, says which watches concern the asker's channel and how far they've read, as "I watch #incidents. I've read all so far." */
export async function statusReply(
  lead: string,
  scope: Scope,
  { named, buttons: row = [], isAfterStop = false }: Extras = {},
): Promise<Reply<z.infer<typeof watchAnswer>>> {
  const { workspace, place: here, watches, context } = scope
  const rows = await loadRelatedWatches(scope, named)
  const places = new Set(rows.map(({ place }) => place))
  const watching = rows.filter(({ state }) => state === 'on')
  const orders = watching.filter(({ pattern, place }) => !pattern || place === here)
  const unread = (await watches.unreadChannels()).find(
    (each) => each.workspace === workspace && places.has(each.place),
  )
  const names = namesText(orders.map((order) => orderText(order, rows, here)))
  const status = isAfterStop
    ? `I still watch ${names}. To stop one, name it after ${context.typed('/slo watch off')}.`
    : `I watch ${names}. ${await progressText(unread?.since, places, scope)}`
  const namesOtherChannel = (named ?? here) !== here || watching.some(({ place }) => place !== here)
  if (namesOtherChannel) reachBeyond(context.asker)
  const words = compact([lead, orders.length > 0 && status]).join(' ') || 'I watch no channel that concerns this one.'
  const since = unread && { unreadSince: isoText(unread.since) }
  return {
    blocks: [text(words), ...buttons(row)],
    answer: { type: 'watch', watching: watching.map(({ place }) => place), ...since },
  }
}

export const doneReply = (words: string): Reply => ({
  public: true,
  blocks: [text(words)],
  answer: { type: 'watch', watching: [] } as Reply['answer'],
})
