// Where a reminder may go, with the best place first. None shows the action to anybody who can't read it already.

import type { Poster } from '../../core/platform/adapter.ts'
import { personOf } from '../../format/mentions.ts'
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

/** Each is only looked up once those before it have refused the reminder, as an archived channel does. */
export async function* targetsOf(action: Line, poster: Poster): AsyncGenerator<Target, void> {
  const { workspace, place, setBy } = action
  const owner = personOf(action.owner ?? '')
  // A mention of somebody who isn't there either invites them into the thread, or doesn't notify them.
  const isAway = owner !== undefined && (await poster.isIn?.(workspace, homeOf(action), owner)) === false
  if (!isAway) yield { place, reaches: 'owner' }
  if (owner !== undefined && (await poster.canOpen?.(workspace, homeOf(action), owner)))
    yield { place: `@${owner}`, reaches: 'owner' }
  if (isAway) yield { place, reaches: 'others' }
  const hasOtherAuthor = setBy !== '' && setBy !== owner
  if (hasOtherAuthor && (await poster.canOpen?.(workspace, homeOf(action), setBy)))
    yield { place: `@${setBy}`, reaches: 'author' }
}
