// Fetches the messages of a watched channel that may go to the language model.

import type { ThreadMessage } from '../../core/platform/history.ts'
import { mention, personOf, replaceMentions, SOMEBODY } from '../../format/mentions.ts'
import { personHash } from '../../store/people.ts'
import type { Ms, WatchRow, WatchStopRow } from '../../store/schema.ts'
import type { Said } from '../talk/reading/items.ts'
import { toSaid } from '../talk/reading/read.ts'
import { loadLeftOut, unreadableKey } from './left-out.ts'
import { fitsPattern, isPattern, type Team } from './team.ts'

/** A watch's own stop lasts until its next notice. That of a pattern or of another team only counts until this watch was ordered. */
function endOfStop(stop: WatchStopRow, watch: WatchRow): Ms {
  const endsAt = stop.endsAt ?? Infinity
  const isOwn = stop.place === watch.place && stop.source === watch.source
  return isOwn ? endsAt : Math.min(endsAt, watch.orderedAt ?? watch.since)
}

/** Leaves out what was written or edited while watching was stopped in that channel. */
async function withoutStopped(
  messages: readonly ThreadMessage[],
  watch: WatchRow,
  team: Team,
): Promise<ThreadMessage[]> {
  const stored = await team.store.watchGaps.stops(watch.workspace, watch.source)
  const stops = stored.filter((stop) => !isPattern(stop) || fitsPattern(watch.name, stop.source))
  const isStopped = (at: Ms): boolean => stops.some((stop) => stop.startsAt <= at && at < endOfStop(stop, watch))
  return messages.filter(({ at, editedAt = at }) => !isStopped(at) && !isStopped(editedAt))
}

/** Leaves out what somebody wrote before they deleted their data, and their name in other messages of that time. */
async function withoutForgotten(
  messages: readonly ThreadMessage[],
  { workspace, store }: Team,
): Promise<ThreadMessage[]> {
  const forgotten = await store.watches.forgotten(workspace)
  const isGone = (person: string | undefined, at: Ms): boolean =>
    person !== undefined && at <= (forgotten.get(personHash(workspace, person)) ?? 0)
  return messages
    .filter(({ author, at }) => !isGone(personOf(author), at))
    .map((each) => ({
      ...each,
      text: replaceMentions(each.text, (id) => (isGone(id, each.at) ? SOMEBODY : mention(id))),
    }))
}

/** Of a channel's messages, keeps those of members and apps that no stop, deletion of data or skip rules out, with their secrets masked. */
export async function keepReadable(messages: readonly ThreadMessage[], watch: WatchRow, team: Team): Promise<Said[]> {
  const allowed = await withoutForgotten(await withoutStopped(messages, watch, team), team)
  const leftOut = await loadLeftOut(team)
  const said = await toSaid(allowed, team.context)
  return said.filter((each) => !each.isForeign && !leftOut.has(unreadableKey(watch.source, each, team)))
}
