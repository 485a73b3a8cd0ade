// The reply that says what a team watches, and how far that is read.

import type { z } from 'zod'
import { QUIET_DAYS } from '../../../assistant/watching/team.ts'
import { orderText, type watchAnswer } from '../../../assistant/watching/watch-answer.ts'
import { type Button, buttons, compact, type Maybe, text } from '../../../core/reply.ts'
import { listText } from '../../../format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { DAY_MS } from '../../../values/time.ts'
import { isoText, timeText } from '../../../values/time-text.ts'
import type { Reply } from '../../declarations/reply.ts'
import { unreadText } from '../reports/missed-talk.ts'
import { unreadSince } from '../review/channel/watched-verdict.ts'
import type { Team } from './channels.ts'

async function progressText(since: Ms | undefined, team: Team): Promise<string> {
  const { store, context, now } = team
  const clock = await clockOf(context)
  const missed = await store.watchGaps.missed(team, now - QUIET_DAYS * DAY_MS, now + 1)
  const sentences = compact([
    since !== undefined && `What people have written since ${timeText(since, clock)} is still unread.`,
    await unreadText(missed, clock, context),
  ])
  return sentences.join(' ') || "I've read all so far."
}

export async function statusReply(
  lead: string,
  team: Team,
  row: readonly Maybe<Button>[] = [],
): Promise<Reply<z.infer<typeof watchAnswer>>> {
  const rows = await team.store.watches.ofTeam(team)
  const watching = rows.filter(({ state }) => state === 'on')
  const orders = watching.filter(({ pattern }) => !pattern).map((order) => orderText(order, rows))
  const since = await unreadSince(team, team.store)
  const status = orders.length > 0 && `I watch ${listText(orders)}. ${await progressText(since, team)}`
  return {
    blocks: [text(compact([lead, status]).join(' ') || 'I watch nothing for this channel.'), ...buttons(row)],
    answer: {
      type: 'watch',
      watching: watching.map(({ source }) => source),
      ...(since && { unreadSince: isoText(since) }),
    },
  }
}
