// The reply that says what a team watches, and how far that is read.

import type { z } from 'zod'
import { type Button, buttons, compact, type Maybe, type Reply, text } from '../../core/reply.ts'
import { listText } from '../../format/text.ts'
import type { Ms } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { DAY_MS } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { BECAUSE } from './reasons.ts'
import { QUIET_DAYS, type Team } from './team.ts'
import { loadWatchAnswer, orderText, type watchAnswer } from './watch-answer.ts'

async function progressText(since: Ms | undefined, team: Team): Promise<string> {
  const { store, context, now } = team
  const clock = await clockOf(context)
  const missed = (await store.watchGaps.missed(team, now - QUIET_DAYS * DAY_MS, now + 1)).at(-1)
  const sentences = compact([
    since !== undefined && `What people have written since ${timeText(since, clock)} is still unread.`,
    missed && `I never read some talk from ${timeText(missed.startsAt, clock)}, because ${BECAUSE[missed.reason]}.`,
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
  const since = (await team.store.watches.unread(team))[0]?.unreadSince ?? undefined
  const status = orders.length > 0 && `I watch ${listText(orders)}. ${await progressText(since, team)}`
  return {
    blocks: [text(compact([lead, status]).join(' ') || 'I watch nothing for this channel.'), ...buttons(row)],
    answer: await loadWatchAnswer(team),
  }
}
