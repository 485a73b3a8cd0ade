// Decides which review gets new entries. Actions that belong to no incident get a review of their own, which has none.

import { type Call, withArguments } from '../../../core/call.ts'
import { MOST_BUTTONS } from '../../../core/replies/layout.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Edit, Entry, Incident } from '../../../store/record.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { type Reader, type SeenReview, threadReview } from '../../record/reader.ts'
import { added, newReview } from '../../record/rows.ts'
import { isRunning } from '../../record/size.ts'
import { findReview, isChannels, type Which } from '../find.ts'
import { hasContent, NO_INCIDENT, namesNoIncident } from './describe.ts'

/** An incident that's older than this gets no entries from another team, unless they name it. */
const RECENT_MS = 14 * DAY_MS

export interface Destination {
  readonly seen: SeenReview
  /** It adds the review, if that's new. */
  readonly edits: readonly Edit[]
  /** A recent incident that an action without one may have been meant for. */
  readonly passedOver?: Incident | undefined
  /** Neither the thread nor the command has said which incident it is. */
  readonly isAssumed?: boolean
}

/** Begins a review without an incident. */
export async function newDestination(turn: Turn): Promise<Destination> {
  const review = newReview(turn, (await turn.context.asker.link?.()) ?? null)
  return { seen: { review, incidents: [], entries: [] }, edits: [added('review', review)] }
}

const recentIncident = (seen: SeenReview | undefined, { now }: Reader): Incident | undefined =>
  seen?.incidents.find(({ toldAt }) => now - toldAt < RECENT_MS)

/** Whether the channel has had to do with it in the last day. Some platforms have no slash commands in threads. */
function isAtHand({ incidents, entries }: SeenReview, reader: Reader): boolean {
  const { now, viewer } = reader
  const isFresh = (incident: Incident): boolean => isRunning(incident, now) || now - incident.toldAt < DAY_MS
  return (
    incidents.some((incident) => isChannels(incident, reader) && isFresh(incident)) ||
    entries.some(({ place, addedAt }) => place === viewer.place && now - addedAt < DAY_MS)
  )
}

/** Outside a review's thread, entries that name no incident go to the latest review if that may be meant, or else to a new one. */
async function latestOrNew(areActions: boolean, call: Call, turn: Turn): Promise<Destination> {
  // Without a name, a direct chat would get the review that it has passed over.
  const which = areActions && turn.context.asker.direct ? { incident: 'last' } : {}
  const latest = await findReview(which, call, turn).catch((error: unknown) =>
    error instanceof Refusal && error.code === 'no-incident' ? undefined : Promise.reject(error),
  )
  const recent = recentIncident(latest, turn)
  const isOurs = latest?.incidents.some((incident) => isChannels(incident, turn))
  const mayBeMeant = areActions ? latest && isAtHand(latest, turn) : recent || isOurs
  if (!mayBeMeant) return { ...(await newDestination(turn)), passedOver: recent }
  const seen = await findReview(which, call, turn, { isChange: true }).catch((error: unknown) => {
    if (isOurs || !(error instanceof Refusal)) throw error
    const noIncident = { label: 'None of these', call: withArguments(call, { incident: NO_INCIDENT }) }
    throw error.offering([...error.choices.slice(0, MOST_BUTTONS - 1), noIncident])
  })
  return { seen, edits: [], isAssumed: true }
}

/** Finds the review for new entries: the named one, the thread's, the latest or a new one. Also gives the id of the thread's. */
export async function findDestination(
  which: Which,
  entries: readonly Pick<Entry, 'kind'>[],
  call: Call,
  turn: Turn,
): Promise<Destination & { readonly threadReviewId: string | undefined }> {
  const ofThread = await threadReview(turn)
  const areActions = entries.every(({ kind }) => kind === 'action')
  // A direct chat goes on for years, so its last review isn't all that it's about.
  const isStale = areActions && turn.context.asker.direct && ofThread !== undefined && !isAtHand(ofThread, turn)
  const hasThreadReview = ofThread !== undefined && hasContent(ofThread) && !isStale
  const threadReviewId = hasThreadReview ? ofThread.review.id : undefined
  // `incident=none` asks for a review of its own, even in another review's thread.
  if (namesNoIncident(which)) return { ...(await newDestination(turn)), threadReviewId }
  const isUnnamed = which.incident === undefined && which.name === undefined
  if (isUnnamed && hasThreadReview) return { seen: ofThread, edits: [], threadReviewId }
  // An action needs no outage, and a thread may be about a new one. Any other entry needs a review that exists.
  const mayBegin = isUnnamed && (areActions || turn.viewer.thread !== undefined)
  if (mayBegin) return { ...(await latestOrNew(areActions, call, turn)), threadReviewId }
  return { seen: await findReview(which, call, turn, { isChange: true }), edits: [], threadReviewId }
}
