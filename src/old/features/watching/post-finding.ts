// Posts what watching has found once its talk is quiet: an outage's card, or the offer to update a logged one.

import { RUNNING_MS } from '../../../assistant/talk/reading/told-phase.ts'
import { isReading } from '../../../assistant/watching/team.ts'
import { sloCall } from '../../../core/call.ts'
import type { Poster } from '../../../core/platform/adapter.ts'
import { bold, buttons, compact, link, text } from '../../../core/reply.ts'
import type { Ms, OutageRow, ReviewCard } from '../../../store/schema.ts'
import type { Reply } from '../../declarations/reply.ts'
import type { Size } from '../../store/slos.ts'
import type { Store } from '../../store/store.ts'
import { KEPT_MS, postInThread, tokenFor } from '../review/actions/post.ts'
import { HAS_HELD_UP } from '../review/channel/watched-verdict.ts'
import { updateChoices } from '../review/record/channel.ts'
import { staysInMaintenance } from '../slo/hours/placing.ts'
import { withoutLogged } from '../slo/incidents/left-to-log.ts'
import { scheduleFor } from '../slo/ledger.ts'
import { readChannelList } from '../slo/pending/channel-list.ts'
import { isUpdate, outageText, sizedIncident, type UnloggedOutage } from '../slo/pending/impact.ts'
import { type Listing, listingColumns, parseListing, parseReviewListing } from '../slo/pending/listing.ts'
import { needsRanges } from '../slo/size.ts'
import { sizeQuestion } from '../slo/size-text.ts'
import { howToAnswer, outageName } from '../slo/verdict-text.ts'

export const QUIET_MS = 30 * 60_000

/** When people last wrote where they've told of it. The top level of a channel that is about many things doesn't count. */
async function lastTalk(row: OutageRow, { seenAt = 0 }: Listing, store: Store): Promise<Ms> {
  const found = new Set((await store.watches.ofTeam(row)).flatMap(({ pattern, source }) => (pattern ? source : [])))
  const own = (await store.watches.cursors(row)).filter(
    ({ about, source, thread }) =>
      about?.includes(JSON.stringify(row.ofReview ?? row.review)) && (thread || found.has(source)),
  )
  return Math.max(seenAt, ...own.map(({ lastAt }) => lastAt))
}

/** Whoever updates the cards posts it. Its id is the review's, so it's only there once. */
async function addCard(
  { workspace, place, review }: OutageRow,
  { origin, zone, subject }: Listing,
  store: Store,
  now: Ms,
) {
  await store.reviewCards.add({
    workspace,
    place,
    id: review,
    names: `\n${review}\n`,
    room: origin?.room ?? '',
    thread: origin?.thread || null,
    zone,
    call: JSON.stringify(sloCall('card', { review, name: subject.slo })),
    ref: null,
    shown: '',
    revision: 0,
    dueAt: now,
    claimedAt: null,
    at: now,
  })
}

/** True for whoever is the first to ask for the outage's size. */
async function claimQuestion(row: OutageRow, store: Store): Promise<boolean> {
  const listing = parseReviewListing(row)
  if (!listing || listing.isAsked) return false
  return store.outages.amend(row, listingColumns({ ...listing, isAsked: true }).subject)
}

/** An edit notifies nobody, so a question that decides a verdict is asked below the card too. */
async function askBelow(
  card: ReviewCard,
  which: string,
  sizes: readonly Size[],
  store: Store,
  poster: Poster,
): Promise<void> {
  const { workspace, place, id, ref } = card
  const isWatched = (await store.watches.ofSource(workspace, place)).some(
    (each) => each.place === place && isReading(each),
  )
  const question = sizeQuestion(sizes.flatMap(({ phases }) => phases))
  const words = text(`A deploy is waiting on ${which}. `, bold(question), howToAnswer(isWatched))
  const room = card.room || (ref && poster.channels?.(workspace)?.threadBelow?.(ref)) || ''
  await postInThread(
    card,
    { ...card, room },
    { look: 'question', blocks: [words], answer: { type: 'reminder' } },
    `size-${id}`,
    poster,
  )
}

/** Posts an outage's card, or has it redrawn. A card asks nothing while its outage runs, so it's due again once that has gone quiet. */
async function showOutage(
  row: OutageRow,
  outages: readonly UnloggedOutage[],
  store: Store,
  poster: Poster,
  now: Ms,
): Promise<void> {
  const sizes = compact(outages.map((each) => sizedIncident(each, now)?.size))
  const lastSigns = compact(sizes.map(({ ending, phases }) => ending === 'running' && phases.at(-1)?.lastSign))
  const card = (await store.reviewCards.named(row.workspace, [row.review])).find(({ place }) => place === row.place)
  if (card) await store.reviewCards.changeEach([card], now)
  else await addCard(row, parseListing(row), store, now)

  const hasQuestion = lastSigns.length === 0 && sizes.some(({ phases }) => needsRanges(phases, null))
  const isAskedNow = hasQuestion && (!card || row.remindAt === HAS_HELD_UP) && (await claimQuestion(row, store))
  if (isAskedNow && card) await askBelow(card, outageName(outages[0] as UnloggedOutage, card), sizes, store, poster)
  const nextAt = lastSigns.length > 0 ? Math.max(...lastSigns) + RUNNING_MS : 0
  await store.outages.moveReminder(row, row.remindAt ?? 0, nextAt)
}

/** A later offer for the same outage takes the place of the earlier one's message. Resolves to whether to try again. */
async function offerUpdate(row: OutageRow, offer: UnloggedOutage, store: Store, poster: Poster, now: Temporal.Instant) {
  const listing = parseListing(row)
  const { zone, origin = { room: '', thread: '' } } = listing
  const earlier = offer.posted
  const update = sloCall('update-listed', { review: offer.key })
  const choices = updateChoices(offer, { now, zone }).map(async ({ label, call }) => ({
    label,
    token: await tokenFor(
      { act: 'answer', call: call.form === 'count-listed' ? call : update },
      row.workspace,
      store,
      now.epochMilliseconds + KEPT_MS,
    ),
  }))
  const which = offer.number ? `#${offer.number}` : 'an unconfirmed outage'
  const lead = ` People have written other figures for it (${outageText(offer, { now, zone })}), and I count those until somebody decides. `
  const reply: Reply = {
    look: 'question',
    blocks: [
      text(bold(`Should I update ${which}?`), lead, offer.link && link('The message', offer.link)),
      ...buttons(await Promise.all(choices)),
    ],
    answer: { type: 'reminder' },
  }
  const sent = await (earlier
    ? poster.edit(row.workspace, earlier, reply)
    : postInThread(
        row,
        { ...origin, thread: origin.thread || null, zone, at: 0 },
        reply,
        `${row.review}-${row.listedAt}`,
        poster,
      ))
  if (sent.outcome === 'posted')
    await store.outages.amend(row, listingColumns({ ...listing, kind: 'update', posted: sent.reference }).subject)
  return sent.outcome === 'later'
}

const RECHECK_MS = 10 * 60_000

function isMaintenance(outage: UnloggedOutage, now: Ms): boolean {
  const incident = sizedIncident(outage, now)
  return incident !== undefined && staysInMaintenance(incident, scheduleFor(outage.slo, incident, now), now)
}

/** Does nothing if it has been logged, dismissed or withdrawn by now, or has stayed inside a maintenance window. */
export async function postFinding(row: OutageRow, store: Store, poster: Poster, now: Temporal.Instant): Promise<void> {
  const listing = parseListing(row)
  const at = now.epochMilliseconds
  const dueAt = row.remindAt ?? 0
  const quietAt = dueAt === HAS_HELD_UP ? at : (await lastTalk(row, listing, store)) + QUIET_MS
  if (quietAt > at) {
    await store.outages.moveReminder(row, dueAt, quietAt)
    return
  }
  const { workspace, place } = row
  // The channel may have got another company since the reading.
  const isMuted =
    (await store.actions.isMuted(workspace, place)) ||
    (await poster.channels?.(workspace)?.describe(workspace, place))?.isShared
  const open = (await readChannelList(store, row, at)).filter(
    (it) => it.key === row.review && !it.isDismissed && !isMuted,
  )
  const [offer] = open.filter(isUpdate)
  const outages = await withoutLogged(
    open.filter((each) => !isUpdate(each)),
    { now, zone: listing.zone },
    { store: async () => store },
  )
  const unlogged = open.filter(({ name }) => outages.some((each) => each.name === name))
  if (unlogged.length > 0 && !offer && unlogged.every((each) => isMaintenance(each, at))) {
    // One without an end may still overrun its window. For any other, null lets the next reading that changes it set a new time.
    const mayOverrun = unlogged.some((each) => sizedIncident(each, at)?.size.ending !== 'over')
    await store.outages.moveReminder(row, dueAt, mayOverrun ? at + RECHECK_MS : null)
    return
  }
  if (unlogged.length > 0) return showOutage(row, unlogged, store, poster, at)
  // An offer is claimed before it's posted, so it goes out at most once.
  if (!(await store.outages.moveReminder(row, dueAt, 0)) || !offer) return
  if (await offerUpdate(row, offer, store, poster, now)) await store.outages.moveReminder(row, 0, dueAt)
}
