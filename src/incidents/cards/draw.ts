// Draws a review's card as everybody in its thread may see it, with its buttons.

import { asAskerIn } from '../../core/access/viewer.ts'
import { nobodyIn } from '../../core/asker.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { layOut } from '../../core/replies/layout.ts'
import { type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { loadReview, openReader, sloOf } from '../../record/reader.ts'
import { UNASKED } from '../../store/card-queue.ts'
import type { ReviewCard } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { cardOf } from '../views/card.ts'
import { cardControls } from './controls.ts'

export interface Drawn {
  readonly reply: Reply
  /** It only replaces a card that is there, and is never posted. */
  readonly isNotice: boolean
  readonly zone: string
  /** The id of the earlier review that it tells of. */
  readonly earlier?: string | undefined
}

const REMOVED = 'This review was removed, or it has expired.'
const HIDDEN =
  "I don't show this card any more, because it's about another channel's SLO and another company can read this channel."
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
  const { workspace, place, id, thread } = card
  const hasOutsiders = poster.hasOutsiders ? await poster.hasOutsiders(workspace, place) : false
  if (hasOutsiders === undefined) return undefined
  // A watch ends when another company joins, but its card may still have been waiting.
  if (hasOutsiders && card.shown === UNASKED) return notice(HIDDEN)
  const inThread = { ...nobodyIn(card, now), ...(thread !== null && { conversation: { id: thread } }) }
  const asker = asAskerIn({ ...inThread, hasOutsiders: async () => hasOutsiders }, card)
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
  if (!seen || seen.incidents.length + seen.lines.length === 0) return notice(REMOVED)
  if (hasOutsiders && seen.incidents.some((each) => (sloOf(each, reader)?.place ?? place) !== place))
    return notice(HIDDEN)

  const { zone } = seen.review
  const inZone = { ...reader, clock: { now, zone } }
  const { reply: drawn, earlier, costs } = await cardOf(seen, inZone)
  const reply = await maker.keep(
    layOut({ ...drawn, blocks: [...drawn.blocks, ...(await cardControls(seen, costs, inZone))] }),
  )
  return { reply, isNotice: false, zone, earlier }
}
