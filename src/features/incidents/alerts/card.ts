// Decides when an outage from alerts gets its card, and adds what that card offers: to end an incident, or to take the outage for one.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Block, type Button, buttons, compact, smallText, text } from '../../../core/reply.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Store } from '../../../store/store.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { clockText, timeText } from '../../../values/time-text.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { incidentsOn, type ReadContext, type Reader, type SeenReview, sloOf } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isOpen, lengthOf, mayOverlap, sizeOf } from '../../record/size.ts'
import { sameButton } from '../buttons.ts'
import { wantUnaskedCard } from '../cards/unasked.ts'
import { utcText } from '../options.ts'
import { type Firing, firingsOf, firingUntil, lastOf } from './firings.ts'
import { alertQueries } from './queries.ts'

type CardReader = Reader<ReadContext & Pick<Context, 'button'>>

const SHORTEST_MS = 2 * 60_000
const LONG_RUNNING_MS = 4 * HOUR_MS
/** PagerDuty retries a webhook for two days. */
const LATEST_MS = 3 * DAY_MS

const isWorthCard = (outage: Incident, now: Ms): boolean =>
  outage.phases.some(isOpen) ? now - outage.startsAt >= LONG_RUNNING_MS : lengthOf(sizeOf(outage, now)) >= SHORTEST_MS

/**
 * Queues a card for each outage from alerts that is long enough and has none. A review only has one card in a channel, so a flap, a
 * restart or another replica makes no second one.
 */
export async function wantAlertCards({ store }: { readonly store: Store }, now: Temporal.Instant): Promise<void> {
  const ms = now.epochMilliseconds
  for (const outage of await store.use(alertQueries).withoutCard(ms - LATEST_MS))
    if (isWorthCard(outage, ms))
      await wantUnaskedCard(outage.review, { ...outage, room: '', conversation: null }, store, now)
}

async function loadFirings(review: string, { store, workspace }: Reader): Promise<Firing[]> {
  const { rows, outages } = await store.use(alertQueries).ofReview(workspace, review)
  return firingsOf(rows).filter(({ outage }) => outages.has(outage))
}

/** The button "End #3 at 14:49" for an incident whose alerts stopped then. Undefined if people have seen it fail since. */
function endButton(incident: Incident, at: Ms, reader: CardReader): Button | undefined {
  const last = incident.phases.at(-1)
  const mayEnd = last?.kind === 'timed' && isOpen(last) && last.start < at && last.end <= at
  if (!mayEnd || incident.counts !== 'yes' || !mayWriteIncident(incident, reader)) return undefined
  const call = sloCall('edit', { incident: shownRefOf(incident), phase: 'last', end: utcText(at) })
  return reader.context.button(`End #${incident.number} at ${clockText(at, reader.clock.zone)}`, call)
}

/** What people have reported or logged for the time of an outage from alerts. */
async function loadOverlapping(outage: Incident, reader: Reader): Promise<Incident[]> {
  const slo = sloOf(outage, reader)
  const near = slo ? await incidentsOn(reader, [slo], outage.startsAt, reader.now) : []
  const isOthers = ({ slo, toldBy, review }: Incident): boolean =>
    slo === outage.slo && toldBy !== 'alert' && review !== outage.review
  return near.filter((each) => isOthers(each) && mayOverlap(each, outage))
}

/** Says that an outage only comes from alerts, and up to when it counts if no resolve has come. */
function sourceText({ phases }: Incident, { clock }: Reader): string {
  const last = phases.at(-1)
  const source = 'I have this from your alerts, and nobody has confirmed it.'
  if (last?.kind !== 'timed' || !isOpen(last) || last.end === last.start) return source
  return `${source} Without a resolve, I only count it up to ${timeText(last.end, clock)}.`
}

/**
 * What a card adds because of alerts: where its outage is from, and buttons to end it or to join it with people's report. Empty for a
 * review without alerts.
 */
export async function alertOffers({ review, incidents }: SeenReview, reader: CardReader): Promise<Block[]> {
  const isSettled = incidents.every(({ isLogged, phases }) => isLogged && !phases.some(isOpen))
  const firings = isSettled ? [] : await loadFirings(review.id, reader)
  const fromAlerts = incidents.find(({ toldBy }) => toldBy === 'alert')
  // The alerts' outage is one that an alert opened, or else an unconfirmed one that an alert has fired for.
  const outage =
    fromAlerts ?? incidents.find((each) => !each.isLogged && firings.some((firing) => firing.outage === each.id))
  const overlapping = outage ? await loadOverlapping(outage, reader) : []
  const unended = [...incidents, ...overlapping].filter(
    ({ toldBy, phases }) => toldBy !== 'alert' && phases.some(isOpen),
  )
  const haveStopped = firings.length > 0 && firingUntil(firings) === undefined
  const endOffer = haveStopped && compact(unended.map((each) => endButton(each, lastOf(firings), reader))).at(-1)
  const sameOffer = outage && mayWriteIncident(outage, reader) && sameButton(outage, overlapping, reader.context)
  const words = compact([
    sameOffer && 'People have reported an outage for that time too.',
    endOffer && "The alerts have stopped, but I don't end what people have reported.",
  ])
  return [
    ...smallText(fromAlerts && sourceText(fromAlerts, reader)),
    ...(words.length > 0 ? [text(words.join(' ')), ...buttons([endOffer, sameOffer])] : []),
  ]
}
