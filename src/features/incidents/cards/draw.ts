// Draws a review's card as everybody in its thread may see it, with its buttons.

import { isDeepStrictEqual } from 'node:util'
import { seesWorkspace } from '../../../core/access/checks.ts'
import { asMemberAlone, isConfined } from '../../../core/access/viewer.ts'
import type { Call } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Poster } from '../../../core/platform/adapter.ts'
import { layOut } from '../../../core/replies/layout.ts'
import { type Reply, smallText, text } from '../../../core/reply.ts'
import { createButtonMaker } from '../../../core/run/stored-calls.ts'
import { anyReaderIn, whoReadsAlong } from '../../../core/schedule/any-reader.ts'
import { UNASKED } from '../../../store/card-queue.ts'
import type { Ms, ReviewCard } from '../../../store/schema.ts'
import type { Store } from '../../../store/store.ts'
import { hasOnlyActions, loadReview, openReader } from '../../record/reader.ts'
import { isRunning, quietAt } from '../../record/size.ts'
import { cardOf } from '../views/card.ts'
import { cardControls } from './controls.ts'

export interface Drawn {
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

export const notice = (words: string): Drawn => ({
  reply: { blocks: [text(words)], answer: { type: 'review-card' } },
  isNotice: true,
  zone: 'UTC',
})

export interface Drawing extends Pick<Context, 'prometheus'> {
  readonly store: Store
  readonly poster: Poster
}

/** Resolves to undefined if the platform doesn't say who would see the card. */
export async function drawCard(
  card: ReviewCard,
  { store, poster, prometheus }: Drawing,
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
  const whole = isConfined(asker)
    ? await loadReview(await openReader({ ...reader.context, asker: asMemberAlone(asker) }), id)
    : seen
  if (!seen || !whole) return notice(REMOVED)
  if (seen.incidents.length === 0) {
    if (whole.incidents.length > 0) return hidden
    // Its SLO may have closed, and the entries alone would say that nobody has stated when it happened.
    const unseen = await reader.queries.find('incident', { workspace, review: id, isRemoved: false })
    if (unseen.length > 0) return notice(CLOSED)
    if (seen.entries.length === 0) return whole.entries.length > 0 ? hidden : notice(REMOVED)
    if (hasOnlyActions(seen) && card.ref === null) return notice(NO_OUTAGE)
  }
  const leftOut = smallText(
    !isDeepStrictEqual(seen, whole) && `This card leaves out what's from other channels, because ${who}.`,
  )

  const { zone } = seen.review
  const inZone = { ...reader, clock: { now, zone } }
  const { reply: drawn, earlier, ...standing } = await cardOf(seen, inZone)
  const reply = await maker.keep(
    layOut({ ...drawn, blocks: [...drawn.blocks, ...leftOut, ...(await cardControls(seen, standing, inZone))] }),
  )
  const running = seen.incidents.find((each) => !each.isLogged && isRunning(each, reader.now))?.phases.at(-1)
  return { reply, isNotice: false, zone, earlier, quietAt: running?.kind === 'timed' ? quietAt(running) : undefined }
}
