// Draws a review's card as everybody in its thread may see it, with its buttons.

import { asAskerIn } from '../../core/access/viewer.ts'
import { nobodyIn } from '../../core/asker.ts'
import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import { layOut } from '../../core/replies/layout.ts'
import { type Block, buttons, type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import {
  loadReview,
  openReader,
  type ReadContext,
  type Reader,
  type SeenReview,
  sloOf,
  suggestionsFor,
} from '../../record/reader.ts'
import type { ReviewCard } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { refOf } from '../find.ts'
import { changeCall } from '../forms/open.ts'
import { suggestionButtons } from '../suggestions.ts'
import { cardReply } from '../views/card.ts'
import { breakdownChoice } from '../views/measured.ts'

type CardReader = Reader<ReadContext & Pick<Context, 'button'>>

export interface Drawn {
  readonly reply: Reply
  /** It only replaces a card that is there, and is never posted. */
  readonly isNotice: boolean
  readonly zone: string
}

const REMOVED = 'This review was removed, or it has expired.'
const HIDDEN =
  "I don't show this card any more, because it's about another channel's SLO and another company can read this channel."
const OUTDATED = "I don't keep this card up to date any more. Ask me for the review to see it as it is now."

const notice = (words: string): Drawn => ({
  reply: { blocks: [text(words)], answer: { type: 'review-card' } },
  isNotice: true,
  zone: 'UTC',
})

const MOST_CHANGEABLE = 2

async function controls({ incidents }: SeenReview, reader: CardReader): Promise<Block[]> {
  const { button } = reader.context
  const [first] = incidents
  const changes = incidents.slice(-MOST_CHANGEABLE).map((each) => {
    const number = incidents.length > 1 ? ` #${each.number}` : ''
    return button(each.isLogged ? `Change${number}` : `Log${number}…`, changeCall(each))
  })
  const where = breakdownChoice(incidents, reader)
  const own = buttons([
    ...changes,
    first && button('Postmortem', sloCall('postmortem', { incident: refOf(first) })),
    where && button(where.label, where.call),
  ])
  const latest = (await suggestionsFor(reader, incidents)).at(-1)
  const incident = incidents.find(({ id }) => id === latest?.incident)
  if (!latest || !incident) return own
  const words = `Somebody suggests this for ${incidentName(incident, reader)}: ${figuresText(latest, reader.clock)}.`
  return [text(words), ...buttons(suggestionButtons(latest, incident, reader))]
}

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
  const inThread = { ...nobodyIn(card, now), ...(thread !== null && { conversation: { id: thread } }) }
  const asker = asAskerIn({ ...inThread, hasOutsiders: async () => hasOutsiders }, card)
  const maker = createButtonMaker((_, query) => query(store), asker)
  const reader = await openReader({
    asker,
    store: async () => store,
    prometheus,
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
  const drawn = await cardReply(seen, inZone)
  const reply = await maker.keep(layOut({ ...drawn, blocks: [...drawn.blocks, ...(await controls(seen, inZone))] }))
  return { reply, isNotice: false, zone }
}
