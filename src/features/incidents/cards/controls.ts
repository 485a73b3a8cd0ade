// The questions and buttons under a review's card.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import {
  asChoices,
  type Block,
  type Button,
  buttons,
  compact,
  link,
  type Maybe,
  smallText,
  text,
} from '../../../core/reply.ts'
import { placeStates } from '../../../store/queries/place-states.ts'
import type { Incident } from '../../../store/record.ts'
import { timeText } from '../../../values/time-text.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { badNewsFor, type ReadContext, type Reader, type SeenReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { burnOptions } from '../../slos/measured/text.ts'
import { awaitsLogging, backButton, dismissButton, newsButtons } from '../../slos/unconfirmed.ts'
import { alertOffers } from '../alerts/card.ts'
import { changeCall, reviewFormCall, settlingButtons } from '../buttons.ts'
import type { Cost } from '../cost.ts'
import { refOf } from '../find.ts'
import { shareChoice } from '../sharing/review.ts'
import type { Card } from '../views/card.ts'
import { breakdownChoice } from '../views/measured.ts'
import { pointerTo } from '../views/view.ts'

type CardReader = Reader<ReadContext & Pick<Context, 'button'>>

const MOST_OFFERED = 4
const MOST_CHANGEABLE = 2

/** Asks which burn the outage was, if Prometheus has several that fit. */
function burnChoice(costs: readonly Cost[], { context, clock }: CardReader): Block[] {
  const { incidents: [incident] = [], fitting = [] } = costs.find((cost) => cost.fitting?.[1]) ?? {}
  if (!incident) return []
  const choices = fitting.slice(-MOST_OFFERED).map((burn) => {
    const call = sloCall('edit', { incident: shownRefOf(incident), ...burnOptions(burn) })
    return context.button(timeText(burn.from, clock), call)
  })
  const question = text(`Prometheus has ${fitting.length} burns that fit. When did this one begin?`)
  return [question, ...buttons(asChoices(choices))]
}

/** One incident gets all its buttons. Of several, the latest get one each, such as "Change #3" or "Log #4…". */
function changeButtons(incidents: readonly Incident[], reader: CardReader): Maybe<Button>[] {
  if (incidents.length === 1) return incidents.flatMap((only) => settlingButtons(only, reader))
  const hasOnePlace = new Set(incidents.map(({ place }) => place)).size === 1
  return incidents.slice(-MOST_CHANGEABLE).map((incident) => {
    const name = hasOnePlace ? `#${incident.number}` : incidentName(incident, reader)
    return reader.context.button(incident.isLogged ? `Change ${name}` : `Log ${name}…`, changeCall(incident))
  })
}

/** The button **It wasn't planned**. Only a model has taken it for planned work, so people have to be able to object. */
function objectionButton(incident: Incident, { context }: CardReader): Maybe<Button> {
  const isGuess = incident.counts === 'planned' && incident.toldBy === 'model'
  return isGuess && context.button("It wasn't planned", sloCall('include', { incident: refOf(incident) }))
}

/** Links to the other channel in which a model has found the outage, unless that's private, since a link names its channel. */
async function sourceLink({ review, incidents }: SeenReview, { viewer, store }: CardReader): Promise<Block[]> {
  const isFoundElsewhere = review.place !== viewer.place && incidents.some(({ toldBy }) => toldBy === 'model')
  if (!isFoundElsewhere || !review.link) return []
  const source = await store.use(placeStates).find(review)
  return source?.visibility === 'public' ? smallText(link('Where people reported it', review.link)) : []
}

/** A card's row of buttons: those that log, change, end or dismiss its outage, then **Postmortem** and the other offers. */
function usualControls(seen: SeenReview, repeat: Card['repeat'], reader: CardReader): Block[] {
  const { context } = reader
  const { incidents } = seen
  const form = context.button('Change', reviewFormCall(incidents[0]))
  if (incidents.length === 0) return buttons([form])
  // An outage that hit several teams has an incident for each, and a team settles its own.
  const ofChannel = incidents.filter(({ place }) => place === reader.viewer.place)
  const writable =
    ofChannel.length > 0 ? ofChannel : incidents.filter((incident) => mayWriteIncident(incident, reader))
  const dismissible = writable.length === 1 ? writable.filter(awaitsLogging) : []
  const settling = compact(changeButtons(writable, reader))
  const postmortem = { label: 'Postmortem', call: sloCall('postmortem', pointerTo(seen)) }
  const choices = compact([repeat, postmortem, breakdownChoice(incidents, reader), shareChoice(seen, reader)])
  return buttons([
    ...settling,
    !settling.some(({ label }) => label.startsWith('Change')) && form,
    ...dismissible.flatMap((incident) => [backButton(incident, reader), dismissButton(incident, context)]),
    ...(incidents.length === 1 ? incidents.map((only) => objectionButton(only, reader)) : []),
    ...choices.map(({ label, call }) => context.button(label, call)),
  ])
}

/** The questions and buttons under a card. While bad news waits, a question about the latest takes the place of the usual ones. */
export async function cardControls(
  seen: SeenReview,
  { costs, repeat }: Pick<Card, 'costs' | 'repeat'>,
  reader: CardReader,
): Promise<Block[]> {
  const offers = await alertOffers(seen, reader)
  const latest = (await badNewsFor(reader, seen.incidents)).at(-1)
  const incident = seen.incidents.find(({ id }) => id === latest?.incident)
  if (!latest || !incident) {
    const origin = await sourceLink(seen, reader)
    return [...burnChoice(costs, reader), ...origin, ...offers, ...usualControls(seen, repeat, reader)]
  }
  const source = latest.toldBy === 'alert' ? 'An alert' : 'Somebody'
  const words = `${source} reports other figures for ${incidentName(incident, reader)}: ${figuresText(latest, reader.clock)}.`
  return [...offers, text(words), ...buttons(newsButtons(latest, incident, reader))]
}
