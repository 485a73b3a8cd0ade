// Posts and edits the cards that are due. A change only marks its card, and whichever replica claims that draws what's stored by then.

import { hash } from 'node:crypto'
import { viewerOf } from '../../../core/access/viewer.ts'
import type { Asker } from '../../../core/asker.ts'
import type { Bot, Outcome } from '../../../core/bot.ts'
import { CARD_KEY, type Poster, type PostOutcome } from '../../../core/platform/adapter.ts'
import { plainReply } from '../../../core/replies/plain-text.ts'
import type { LogProblem } from '../../../lib/log.ts'
import { type CardKey, type CardState, cardQueue, MOVED, UNASKED } from '../../../store/card-queue.ts'
import type { Ms, ReviewCard } from '../../../store/schema.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import { type Drawing, type Drawn, drawCard, notice } from './draw.ts'

const BATCH = 20
const AT_ONCE = 5
const POSTED_AGAIN = 'I posted this card again, and keep the new one up to date.'
const RETRY_MS = 30_000
const RETENTION_MS = 365 * DAY_MS

/** "Today" and "yesterday" are only true until midnight, and "running" until the outage goes quiet. */
function outdatedAt({ reply, zone, quietAt }: Drawn, now: Ms): Ms | null {
  if (!/\b(?:today|yesterday|tomorrow)\b/i.test(plainReply(reply))) return quietAt ?? null
  return Math.min(quietAt ?? Infinity, localOf(now, zone).add({ days: 1 }).startOfDay().epochMilliseconds)
}

/** Posts a card that is new or has moved, and edits any other. */
async function deliver(card: ReviewCard, { reply, isNotice }: Drawn, poster: Poster): Promise<PostOutcome> {
  const { workspace, place, id, room, thread, ref, revision } = card
  if (ref !== null && (card.shown !== MOVED || isNotice)) return poster.edit(workspace, ref, reply)
  const key = ref === null ? `${CARD_KEY}${id}` : `${CARD_KEY}${id}-${revision}`
  const posted = await poster.post(workspace, place, reply, key, { thread: room, conversation: thread ?? '' })
  if (ref !== null && posted.outcome === 'posted') await poster.edit(workspace, ref, notice(POSTED_AGAIN).reply)
  return posted
}

async function send(card: ReviewCard, drawn: Drawn, poster: Poster, now: Ms): Promise<CardState> {
  const { workspace, ref } = card
  const shown = hash('sha256', JSON.stringify(drawn.reply.blocks), 'base64url')
  const state = { ...card, names: drawn.earlier ?? '', dueAt: outdatedAt(drawn, now) }
  if (shown === card.shown || (drawn.isNotice && ref === null)) return state
  const sent = await deliver(card, drawn, poster)
  if (sent.outcome === 'posted') return { ...state, ref: sent.reference, shown }
  if (sent.outcome === 'later') return { ...state, dueAt: now + sent.seconds * 1000 }
  // A post may have gone out, and a retry could make two cards. So it waits for the next change.
  const mayRetry = sent.outcome === 'unknown' && (ref !== null || poster.repeatable?.(workspace))
  return { ...state, shown: card.shown === UNASKED ? UNASKED : '', dueAt: mayRetry ? now + RETRY_MS : null }
}

interface Sender extends Drawing {
  readonly log: LogProblem
}

/** Resolves to whether it was posted because somebody had asked for it. */
async function updateCard(key: CardKey, sender: Sender, instant: Temporal.Instant): Promise<boolean> {
  const { store, poster, log } = sender
  const queue = store.use(cardQueue)
  const now = instant.epochMilliseconds
  const card = await queue.claim(key, now)
  if (!card) return false
  const drawn = await drawCard(card, sender, instant).catch((error: unknown) => {
    log('error', "a review's card couldn't be drawn", error)
    return undefined
  })
  const state = drawn ? await send(card, drawn, poster, now) : { ...card, dueAt: now + RETRY_MS }
  await queue.release(card, state)
  return card.shown === MOVED && state.ref !== card.ref
}

export async function updateCards(sender: Sender, instant: Temporal.Instant): Promise<void> {
  const queue = sender.store.use(cardQueue)
  const due = await queue.due(instant.epochMilliseconds, BATCH)
  for (const key of due) await updateCard(key, sender, instant)
  if (due.length > 0) await queue.removeUnchangedSince(instant.epochMilliseconds - RETENTION_MS)
}

/** A thread that was archived is open again, so its cards get the edits that it has refused. */
export const wakeThread =
  (openSender: () => Promise<Sender>): NonNullable<Bot['wakeThread']> =>
  async ({ workspace, place }, room, now) => {
    const sender = await openSender()
    const queue = sender.store.use(cardQueue)
    await queue.wake({ workspace, place, room }, now.epochMilliseconds)
    for (const key of await queue.dueIn(workspace, now.epochMilliseconds, AT_ONCE)) await updateCard(key, sender, now)
  }

/** Has the adapter bring the cards up to date as soon as a reply is sent. Whatever that leaves waits for the next tick. */
export function withCardUpdates(outcome: Outcome, asker: Asker, openSender: () => Promise<Sender>): Outcome {
  if (!outcome.writes && !outcome.isCard) return outcome
  async function update(): Promise<boolean> {
    const sender = await openSender()
    const due = await sender.store.use(cardQueue).dueIn(asker.workspace, asker.now.epochMilliseconds, AT_ONCE)
    let isOwnPosted = false
    for (const key of due) {
      const isPosted = await updateCard(key, sender, asker.now)
      isOwnPosted ||= isPosted && key.place === viewerOf(asker).place
    }
    return isOwnPosted
  }
  // The card stays due, so the tick tries again and logs the fault.
  return { ...outcome, updateCards: () => update().catch(() => false) }
}
