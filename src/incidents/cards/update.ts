// Posts and edits the cards that are due. A change only marks its card, and whichever replica claims that draws what's stored by then.

import { hash } from 'node:crypto'
import type { LogProblem, Poster } from '../../core/platform/adapter.ts'
import { plainReply } from '../../core/replies/plain-text.ts'
import { type CardState, cardQueue } from '../../store/card-queue.ts'
import type { Ms, ReviewCard } from '../../store/schema.ts'
import { DAY_MS, localOf } from '../../values/time.ts'
import { type Drawing, type Drawn, drawCard } from './draw.ts'

const BATCH = 20
const RETRY_MS = 30_000
const RETENTION_MS = 365 * DAY_MS

/** "Today" and "yesterday" are only true until midnight. */
function outdatedAt({ reply, zone }: Drawn, now: Ms): Ms | null {
  if (!/\b(?:today|yesterday|tomorrow)\b/i.test(plainReply(reply))) return null
  return localOf(now, zone).add({ days: 1 }).startOfDay().epochMilliseconds
}

async function send(card: ReviewCard, drawn: Drawn, poster: Poster, now: Ms): Promise<CardState> {
  const { workspace, place, id, room, thread, ref } = card
  const shown = hash('sha256', JSON.stringify(drawn.reply.blocks), 'base64url')
  const dueAt = outdatedAt(drawn, now)
  if (shown === card.shown || (drawn.isNotice && ref === null)) return { ...card, dueAt }
  const sent =
    ref === null
      ? await poster.post(workspace, place, drawn.reply, `card-${id}`, { thread: room, conversation: thread ?? '' })
      : await poster.edit(workspace, ref, drawn.reply)
  if (sent.outcome === 'posted') return { ref: sent.reference, shown, dueAt }
  if (sent.outcome === 'later') return { ...card, dueAt: now + sent.seconds * 1000 }
  // A post may have gone out, and a retry could make two cards. So it waits for the next change.
  const mayRetry = sent.outcome === 'unknown' && (ref !== null || poster.repeatable?.(workspace))
  return { ref, shown: '', dueAt: mayRetry ? now + RETRY_MS : null }
}

export async function updateCards(
  ticking: Drawing & { readonly log: LogProblem },
  instant: Temporal.Instant,
): Promise<void> {
  const { store, poster, log } = ticking
  const queue = store.use(cardQueue)
  const now = instant.epochMilliseconds
  const due = await queue.due(now, BATCH)
  for (const key of due) {
    const card = await queue.claim(key, now)
    if (!card) continue
    const drawn = await drawCard(card, ticking, instant).catch((error: unknown) => {
      log('error', "a review's card couldn't be drawn", error)
      return undefined
    })
    await queue.release(card, drawn ? await send(card, drawn, poster, now) : { ...card, dueAt: now + RETRY_MS })
  }
  if (due.length > 0) await queue.removeUnchangedSince(now - RETENTION_MS)
}
