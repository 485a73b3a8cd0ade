// Picks the messages of a watched channel that may go to the language model.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { mention, personOf, replaceMentions, SOMEBODY } from '../../lib/format/mentions.ts'
import { personHash } from '../../store/people.ts'
import type { Ms } from '../../store/schema.ts'
import type { Said } from '../messages/reading/items.ts'
import { toSaid } from '../messages/reading/read.ts'
import { loadLeftOut, unreadableKey } from './left-out.ts'
import type { Watched } from './scope.ts'
import { fitsPattern, isPattern } from './watch.ts'

/** A channel's own stop lasts until its next notice. That of a pattern only counts until this watch was ordered. */
export async function loadStops({ watch, watches }: Watched): Promise<{ startsAt: Ms; endsAt: Ms }[]> {
  const stops = (await watches.stops(watch)).filter((stop) => !isPattern(stop) || fitsPattern(watch.name, stop))
  return stops.map((stop) => ({
    startsAt: stop.startsAt,
    endsAt: Math.min(stop.endsAt ?? Infinity, isPattern(stop) ? watch.orderedAt : Infinity),
  }))
}

/** Leaves out what was written or edited while watching was stopped in that channel. */
async function withoutStopped(messages: readonly ThreadMessage[], scope: Watched): Promise<ThreadMessage[]> {
  const stops = await loadStops(scope)
  const isStopped = (at: Ms): boolean => stops.some(({ startsAt, endsAt }) => startsAt <= at && at < endsAt)
  return messages.filter(({ at, editedAt = at }) => !isStopped(at) && !isStopped(editedAt))
}

/** Leaves out what somebody wrote before they deleted their data, and their name in other messages of that time. */
async function withoutForgotten(
  messages: readonly ThreadMessage[],
  { workspace, watches }: Watched,
): Promise<ThreadMessage[]> {
  const forgotten = await watches.forgotten(workspace)
  const isGone = (person: string | undefined, at: Ms): boolean =>
    person !== undefined && at <= (forgotten.get(personHash(workspace, person)) ?? 0)
  return messages
    .filter(({ author, at }) => !isGone(personOf(author), at))
    .map((each) => ({
      ...each,
      text: replaceMentions(each.text, (id) => (isGone(id, each.at) ? SOMEBODY : mention(id))),
    }))
}

export const roomName = (channel: string, thread: string, number: number): string =>
  thread ? `#${channel} thread ${number}` : `#${channel}`

/**
 * Of a thread's messages, keeps those of members and apps that no stop, deletion of data or skip rules out, with their secrets masked.
 * @param number tells this thread from the others in a request
 */
export async function readableIn(
  messages: readonly ThreadMessage[],
  thread: string,
  number: number,
  scope: Watched,
): Promise<Said[]> {
  const allowed = await withoutForgotten(await withoutStopped(messages, scope), scope)
  const leftOut = await loadLeftOut(scope)
  const where = { room: roomName(scope.watch.name, thread, number), in: { source: scope.place, thread } }
  return (await toSaid(allowed, scope.context))
    .filter((each) => !each.isForeign && !leftOut.has(unreadableKey(each, scope)))
    .map((each) => ({ ...each, ...where }))
}
