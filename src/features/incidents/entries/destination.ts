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
import { NO_INCIDENT, namesNoIncident } from './names.ts'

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

export async function ownReview(turn: Turn): Promise<Destination> {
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

/** For entries that name no incident, outside a review's thread. */
async function latestOrOwn(areActions: boolean, call: Call, turn: Turn): Promise<Destination> {
  // Without a name, a direct chat would get the review that it has passed over.
  const which = areActions && turn.context.asker.direct ? { incident: 'last' } : {}
  const latest = await findReview(which, call, turn).catch((error: unknown) =>
    error instanceof Refusal && error.code === 'no-incident' ? undefined : Promise.reject(error),
  )
  const recent = recentIncident(latest, turn)
  const isOurs = latest?.incidents.some((each) => isChannels(each, turn))
  const mayBeMeant = areActions ? latest && isAtHand(latest, turn) : recent || isOurs
  if (!mayBeMeant) return { ...(await ownReview(turn)), passedOver: recent }
  const seen = await findReview(which, call, turn, { isChange: true }).catch((error: unknown) => {
    if (isOurs || !(error instanceof Refusal)) throw error
    const apart = { label: 'None of these', call: withArguments(call, { incident: NO_INCIDENT }) }
    throw error.offering([...error.choices.slice(0, MOST_BUTTONS - 1), apart])
  })
  return { seen, edits: [], isAssumed: true }
}

/** Also gives the id of the review that the thread is about, if there is one. */
export async function findDestination(
  which: Which,
  entries: readonly Pick<Entry, 'kind'>[],
  call: Call,
  turn: Turn,
): Promise<Destination & { readonly threadsOwn: string | undefined }> {
  const own = await threadReview(turn)
  const areActions = entries.every(({ kind }) => kind === 'action')
  // A direct chat goes on for years, so its last review isn't all that it's about.
  const isStale = areActions && turn.context.asker.direct && own !== undefined && !isAtHand(own, turn)
  const hasThreadReview = own !== undefined && own.incidents.length + own.entries.length > 0 && !isStale
  const threadsOwn = hasThreadReview ? own.review.id : undefined
  if (namesNoIncident(which)) return { ...(await ownReview(turn)), threadsOwn }
  const isUnnamed = which.incident === undefined && which.name === undefined
  if (isUnnamed && hasThreadReview) return { seen: own, edits: [], threadsOwn }
  const mayBegin = isUnnamed && (areActions || turn.viewer.thread !== undefined)
  if (mayBegin) return { ...(await latestOrOwn(areActions, call, turn)), threadsOwn }
  return { seen: await findReview(which, call, turn, { isChange: true }), edits: [], threadsOwn }
}
