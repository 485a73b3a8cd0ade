// Picks as much of the past as one request takes, and fetches its messages.

import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Findings } from '../../talk/reading/items.ts'
import { MOST_EARLIER } from '../../talk/reading/read.ts'
import { inOrder } from '../fetch.ts'
import { deletedKey, loadLeftOut } from '../left-out.ts'
import { keepReadable } from '../readable.ts'
import type { Heard, Team } from '../team.ts'
import { watchFor } from './sources.ts'
import { type PastPage, type Room, roomName, type Stretch, type Stub } from './survey.ts'

/** So that a part's words are only minutes old, even under a rate limit. */
const MOST = { rooms: 40, messages: Infinity }
const MOST_WITH_FEW_READS = { rooms: 3, messages: 50 }

export interface PastPart {
  readonly stubs: readonly Stub[]
  readonly until: Ms
  readonly pickedAt: Ms
  readonly todo: Stretch[]
  readonly messages: Map<Room, ThreadMessage[]>
  /** What the model has found in these of its messages, while the check before saving that has no answer. */
  readonly unsaved?: { readonly findings: Findings; readonly said: readonly Heard[] }
}

/**
 * The oldest messages after `readUntil`. Those of one instant stay together. Undefined if none is left.
 * @param space in characters
 */
export function pickPart(all: readonly Stub[], readUntil: Ms, space: number, team: Team): PastPart | undefined {
  const most = team.channels.hasFewReads?.(team.workspace) ? MOST_WITH_FEW_READS : MOST
  const start = all.findIndex(({ at }) => at > readUntil)
  if (start < 0) return undefined
  const stubs: Stub[] = []
  const rooms = new Set<Room>()
  let size = 0
  let until = readUntil
  for (const stub of all.values().drop(start)) {
    size += stub.size
    const isFull = size > space || stubs.length >= most.messages || (rooms.size >= most.rooms && !rooms.has(stub.room))
    if (isFull && stubs.length > 0 && stub.at > until) break
    stubs.push(stub)
    rooms.add(stub.room)
    until = stub.at
  }
  const earlier = all.filter(({ room, at }) => at <= readUntil && rooms.has(room)).slice(-MOST_EARLIER)
  const todo = [...Map.groupBy([...earlier, ...stubs], ({ room }) => room)].map(([room, own]) => {
    const times = own.map(({ at }) => at)
    return { room, from: Math.min(...times), to: Math.max(...times) }
  })
  return { stubs, until, pickedAt: team.now, todo, messages: new Map() }
}

export function addToPart({ room }: Stretch, page: PastPage, { messages }: PastPart): void {
  messages.set(room, [...(messages.get(room) ?? []), ...page.messages])
}

/** The part's messages that may go to the model right now, the oldest first. */
export async function readableIn(part: PastPart, team: Team): Promise<Heard[]> {
  const leftOut = await loadLeftOut(team)
  const heard: Heard[] = []
  for (const [nth, [room, messages]] of [...part.messages].entries()) {
    const { source } = room.channel
    const watch = await watchFor(room.channel, team)
    const standing = messages.filter(({ at }) => !leftOut.has(deletedKey(source, at, team)))
    const said = watch ? await keepReadable(standing, watch, team) : []
    heard.push(...said.map((each) => ({ ...each, room: roomName(room, nth + 1), in: { source, thread: room.thread } })))
  }
  return inOrder(heard).sort((a, b) => a.at - b.at)
}
