// What a reply says of the watches of a team.

import { z } from 'zod'
import { plural } from '../../format/numbers.ts'
import type { WatchRow } from '../../store/schema.ts'
import { isoText } from '../../values/time-text.ts'
import { isPattern, sourceText, type Team } from './team.ts'

export const watchAnswer = z.strictObject({
  type: z.literal('watch'),
  /** Channels by their ids, and patterns. */
  watching: z.array(z.string()),
  /** Since when there has been talk that isn't read yet. */
  unreadSince: z.string().optional(),
})

export function orderText(order: WatchRow, rows: readonly WatchRow[]): string {
  if (!isPattern(order)) return sourceText(order)
  const count = (state: WatchRow['state']): number =>
    rows.filter((each) => each.pattern === order.source && each.state === state).length
  const waiting = count('found') + count('new')
  const rest = waiting > 0 ? `, and I'll look at ${waiting} more in the next minutes` : ''
  return `${order.source} (now ${plural(count('on'), 'channel')}${rest})`
}

export async function loadWatchAnswer(team: Team): Promise<z.infer<typeof watchAnswer>> {
  const watching = (await team.store.watches.ofTeam(team)).filter(({ state }) => state === 'on')
  const since = (await team.store.watches.unread(team))[0]?.unreadSince
  return {
    type: 'watch',
    watching: watching.map(({ source }) => source),
    ...(since && { unreadSince: isoText(since) }),
  }
}
