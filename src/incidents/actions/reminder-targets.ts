// Where a reminder may go, with the best place first. None shows the action to anybody who can't read it already.

import type { Poster } from '../../core/platform/adapter.ts'
import { personOf } from '../../format/mentions.ts'
import { receiversOf } from '../../record/handed-over.ts'
import type { Line } from '../../store/record.ts'
import { homeOf } from './reminders.ts'

export interface Target {
  /** A channel, or "@" and a person. */
  readonly place: string
  /**
   * - `owner`: its owner is there, as far as we know
   * - `others`: only the rest of its channel is
   * - `author`: it goes to whoever wrote the action, since nothing else has worked
   */
  readonly reaches: 'owner' | 'others' | 'author'
}

/** The teams that the action was handed to and that its owner is in, and then the owner's direct messages. */
async function* ownersOtherPlaces(
  action: Line,
  owner: string,
  muted: readonly string[],
  poster: Poster,
): AsyncGenerator<Target> {
  const { workspace } = action
  for (const team of receiversOf(action).filter((each) => !muted.includes(each))) {
    const isInternal = !poster.hasOutsiders || (await poster.hasOutsiders(workspace, team)) === false
    if (isInternal && (await poster.isIn?.(workspace, team, owner))) yield { place: team, reaches: 'owner' }
  }
  if (await poster.canOpen?.(workspace, homeOf(action), owner)) yield { place: `@${owner}`, reaches: 'owner' }
}

/** Each is only looked up once those before it have refused the reminder, as an archived channel does. */
export async function* targetsOf(action: Line, muted: readonly string[], poster: Poster): AsyncGenerator<Target, void> {
  const { workspace, place, setBy } = action
  const owner = personOf(action.owner ?? '')
  // A mention of somebody who isn't there either invites them into the thread, or doesn't notify them.
  const isAway = owner !== undefined && (await poster.isIn?.(workspace, homeOf(action), owner)) === false
  if (!isAway) yield { place, reaches: 'owner' }
  if (owner !== undefined) yield* ownersOtherPlaces(action, owner, muted, poster)
  if (isAway) yield { place, reaches: 'others' }
  const hasOtherAuthor = setBy !== '' && setBy !== owner
  if (hasOtherAuthor && (await poster.canOpen?.(workspace, homeOf(action), setBy)))
    yield { place: `@${setBy}`, reaches: 'author' }
}
