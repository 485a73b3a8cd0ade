// Where an owner's reminder may go, with the best place first. None shows the action to anybody who can't read it already.

import { isWorkspaces } from '../../../core/access/rules.ts'
import type { Viewer } from '../../../core/access/viewer.ts'
import type { Poster } from '../../../core/platform/adapter.ts'
import { personOf } from '../../../lib/format/mentions.ts'
import type { Entry, Review } from '../../../store/record.ts'
import { homeOf } from './reminders.ts'

export interface Target {
  /** A mention or a name. */
  readonly owner: string
  /** A channel, or "@" and a person. */
  readonly place: string
  /** Empty outside a thread. */
  readonly thread: string
  /**
   * - `owner`: its owner is there, as far as we know
   * - `others`: only the rest of its channel is
   * - `author`: it goes to whoever wrote the action, since nothing else has worked
   */
  readonly reaches: 'owner' | 'others' | 'author'
  /** They can read the action because it's the workspace's, but not the channel that wrote it. */
  readonly isOutside?: boolean
}

export interface ActionInReview {
  readonly action: Entry
  readonly review: Review
}

/** The thread where the action belongs. Empty if its review began elsewhere. */
export const threadOf = ({ action, review }: ActionInReview): string =>
  action.privateTo ?? (review.place === action.place && !review.isPrivate ? review.thread : null) ?? ''

/** Their direct messages, if they can read the action. What's shared outlives its channel. */
async function directTo(
  person: string,
  action: Entry,
  poster: Poster,
  viewer: Pick<Viewer, 'open'>,
): Promise<Pick<Target, 'place' | 'thread' | 'isOutside'> | undefined> {
  const where = [action.workspace, homeOf(action), person] as const
  const direct = { place: `@${person}`, thread: '' }
  if ((await poster.canOpen?.(...where)) ?? (await poster.isIn?.(...where))) return direct
  const role = isWorkspaces(viewer, action) ? await poster.roleOf?.(action.workspace, person) : undefined
  return role === 'member' || role === 'manager' ? { ...direct, isOutside: true } : undefined
}

/** Each is only looked up once those before it have refused the reminder, as an archived channel or a locked thread does. */
export async function* targetsOf(
  owner: string,
  about: ActionInReview,
  poster: Poster,
  viewer: Pick<Viewer, 'open'>,
): AsyncGenerator<Target, void> {
  const { action } = about
  const { workspace, place, setBy, privateTo } = action
  const thread = threadOf(about)
  const person = personOf(owner)
  // A mention of somebody who isn't there either invites them into the thread, or doesn't notify them.
  const isAway = person !== undefined && (await poster.isIn?.(workspace, homeOf(action), person)) === false
  const home = { owner, place, thread, reaches: isAway ? 'others' : 'owner' } as const
  if (!isAway) yield home
  const toOwner = person !== undefined && (await directTo(person, action, poster, viewer))
  if (toOwner) yield { owner, ...toOwner, reaches: 'owner' }
  if (isAway) yield home
  // Its channel may read the action, unless the thread was private.
  if (thread !== '' && privateTo === null) yield { ...home, thread: '' }
  const toAuthor = setBy !== '' && setBy !== person && (await directTo(setBy, action, poster, viewer))
  if (toAuthor) yield { owner, ...toAuthor, reaches: 'author' }
}
