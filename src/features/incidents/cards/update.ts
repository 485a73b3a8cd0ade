// Draws, posts and edits cards. A card is the one message that always shows a review as it stands.
//
// After "/slo note cause: DNS", the change only marks the card as due. Whichever replica claims that draws what's stored by then.

import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { asMemberAlone, isConfined, seesWorkspace, viewerOf } from '../../../core/access/viewer.ts'
import type { Asker } from '../../../core/asker.ts'
import type { Bot, Outcome } from '../../../core/bot.ts'
import type { Call } from '../../../core/call.ts'
import { CARD_KEY, type Poster, type PostOutcome } from '../../../core/platform/adapter.ts'
import { layOut } from '../../../core/replies/layout.ts'
import { plainReply } from '../../../core/replies/plain-text.ts'
import { type Reply, smallText, text } from '../../../core/reply.ts'
import { createButtonMaker } from '../../../core/run/stored-calls.ts'
import { anyReaderIn, whoReadsAlong } from '../../../core/schedule/any-reader.ts'
import type { Sender } from '../../../core/schedule/jobs.ts'
import { type CardKey, type CardState, cardQueue, MOVED, UNASKED } from '../../../store/queries/card-queue.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms, ReviewCard } from '../../../store/schema.ts'
import { DAY_MS, localOf } from '../../../values/time.ts'
import { hasOnlyActions, loadReview, openReader } from '../../record/reader.ts'
import { isRunning, quietAt } from '../../record/size.ts'
import { cardOf } from '../views/card.ts'
import { cardControls } from './controls.ts'

interface Drawn {
  readonly reply: Reply
  /** It only replaces a card that is there, and is never posted. */
  readonly isNotice: boolean
  readonly zone: string
  /** The id of the earlier review that it tells of. */
  readonly earlier?: string | undefined
  /** When an outage that it shows as running goes quiet. */
  readonly quietAt?: Ms | undefined
}

const REMOVED = 'This review was removed or joined with another, or it has expired.'
const NO_OUTAGE = 'These actions belong to no incident.'
const CLOSED = "I can't show this review here any more."
const OUTDATED = "I don't keep this card up to date any more. Ask me for the review to see it as it is now."

const notice = (words: string): Drawn => ({
  reply: { blocks: [text(words)], answer: { type: 'review-card' } },
  isNotice: true,
  zone: 'UTC',
})

/** Draws a card as everybody in its thread may see it. Resolves to undefined if the platform doesn't say who would see the card. */
async function drawCard(
  card: ReviewCard,
  { store, poster, prometheus }: Sender,
  now: Temporal.Instant,
): Promise<Drawn | undefined> {
  const { workspace, id, thread } = card
  const anyReader = await anyReaderIn(card, { store, poster }, now)
  // A blip on the platform would otherwise empty a card, and fill it again.
  if (anyReader.isUnsure) return undefined
  const who = whoReadsAlong(anyReader)
  const hidden = notice(`I don't show this card any more, because its review is from another channel and ${who}.`)
  // A watch ends when another company joins, but its card may still have been waiting.
  if (!seesWorkspace(anyReader) && card.shown === UNASKED) return hidden
  const asker = { ...anyReader, ...(thread !== null && { conversation: { id: thread } }) }
  const maker = createButtonMaker((_, query) => query(store), asker)
  const reader = await openReader({
    asker,
    store: async () => store,
    prometheus,
    channels: poster.channels?.(workspace),
    thread: {},
    zones: { get: async () => undefined },
    button: (label: string, call: Call) => maker.button(label, { act: 'call', call }),
  })
  const seen = await loadReview(reader, id)
  // A card of 1.14 has the call that drew it, and its id is no review's.
  if (!seen && card.call !== '{}') return notice(OUTDATED)
  // What a member alone would see tells whether the card leaves anything out.
  const asMember = isConfined(asker)
    ? await loadReview(await openReader({ ...reader.context, asker: asMemberAlone(asker) }), id)
    : seen
  if (!seen || !asMember) return notice(REMOVED)
  if (seen.incidents.length === 0) {
    if (asMember.incidents.length > 0) return hidden
    // Its SLO may have closed, and the entries alone would say that nobody has stated when it happened.
    const unseen = await reader.queries.find('incident', { workspace, review: id, isRemoved: false })
    if (unseen.length > 0) return notice(CLOSED)
    if (seen.entries.length === 0) return asMember.entries.length > 0 ? hidden : notice(REMOVED)
    if (hasOnlyActions(seen) && card.ref === null) return notice(NO_OUTAGE)
  }
  const isPartial = !isDeepStrictEqual(seen, asMember)
  const leftOut = smallText(isPartial && `This card leaves out what's from other channels, because ${who}.`)
  const { zone } = seen.review
  const inZone = { ...reader, clock: { now, zone } }
  const { reply: body, earlier, ...standing } = await cardOf(seen, inZone)
  const controls = await cardControls(seen, standing, inZone)
  const reply = await maker.keep(layOut({ ...body, blocks: [...body.blocks, ...leftOut, ...controls] }))
  return { reply, isNotice: false, zone, earlier, quietAt: goesQuietAt(seen.incidents, reader.now) }
}

/** When the first running, unconfirmed outage goes quiet, unless somebody reports it again. Undefined if there's none. */
function goesQuietAt(incidents: readonly Incident[], now: Ms): Ms | undefined {
  const lastPhase = incidents.find((incident) => !incident.isLogged && isRunning(incident, now))?.phases.at(-1)
  return lastPhase?.kind === 'timed' ? quietAt(lastPhase) : undefined
}

const BATCH = 20
const AT_ONCE = 5
const POSTED_AGAIN = 'I posted this card again, and keep the new one up to date.'
const RETRY_MS = 30_000
const RETENTION_MS = 365 * DAY_MS

/** When a card has to be drawn again, or null: "today" is only true until midnight, and "running" until the outage goes quiet. */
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

/** Sends a card unless it's unchanged, and gives what to store of it, with the time of its next update or retry. */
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

/** Claims, draws and sends one card. Resolves to whether it was posted anew because somebody had asked for it. */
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

/** Updates a few of the workspace's due cards. Resolves to the places where one was posted because somebody had asked for it. */
async function updateCardsIn(workspace: string, sender: Sender, now: Temporal.Instant): Promise<string[]> {
  const due = await sender.store.use(cardQueue).dueIn(workspace, now.epochMilliseconds, AT_ONCE)
  const postedIn: string[] = []
  for (const key of due) if (await updateCard(key, sender, now)) postedIn.push(key.place)
  return postedIn
}

/** A thread that was archived is open again, so its cards get the edits that it has refused. */
export const wakeThread =
  (openSender: () => Promise<Sender>): NonNullable<Bot['wakeThread']> =>
  async ({ workspace, place }, room, now) => {
    const sender = await openSender()
    await sender.store.use(cardQueue).wake({ workspace, place, room }, now.epochMilliseconds)
    await updateCardsIn(workspace, sender, now)
  }

/** Has the adapter bring the cards up to date as soon as a reply is sent. Whatever that leaves waits for the next tick. */
export function withCardUpdates(outcome: Outcome, asker: Asker, openSender: () => Promise<Sender>): Outcome {
  if (!outcome.writes && !outcome.isCard) return outcome
  async function update(): Promise<boolean> {
    const postedIn = await updateCardsIn(asker.workspace, await openSender(), asker.now)
    return postedIn.includes(viewerOf(asker).place)
  }
  // The card stays due, so the tick tries again and logs the fault.
  return { ...outcome, updateCards: () => update().catch(() => false) }
}
