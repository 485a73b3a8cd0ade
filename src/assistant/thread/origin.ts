// Loads the thread in which a review began, for a postmortem that is asked for somewhere else.

import { mayRead } from '../../core/access/rules.ts'
import type { Context } from '../../core/context.ts'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { Reader } from '../../features/record/reader.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { placeStates } from '../../store/place-states.ts'
import type { Review } from '../../store/record.ts'
import type { KeptMessage } from '../../store/schema.ts'
import { readableIn } from '../watching/readable.ts'
import { openScope } from '../watching/scope.ts'
import { storedMessages } from './queries.ts'

export interface Origin {
  /** The messages to Nines, with their replies. */
  readonly kept: readonly KeptMessage[]
  /** What people said to each other there, as far as the model may have it. */
  readonly written: readonly ThreadMessage[]
  /** All of that, to tell whether a kept reply still holds. */
  readonly wholeConversation: readonly ThreadMessage[]
}

export const NO_ORIGIN: Origin = { kept: [], written: [], wholeConversation: [] }
const MOST_KEPT = 40
const READ_MS = 10_000

/** Nobody has asked in that thread, so it's only read if it's watched, and only as its watch would. */
async function loadWatched(place: string, thread: string, context: Context): Promise<Omit<Origin, 'kept'>> {
  const watcher = context.messageReader?.watcher
  const scope = watcher?.isOn ? await openScope(context, watcher) : undefined
  const watch = await scope?.watches.find({ workspace: scope.workspace, place })
  if (!scope || watch?.state !== 'on') return NO_ORIGIN
  const history = await ifAnswered(scope.channels.read(scope.workspace, place, thread, 0), READ_MS)
  const wholeConversation = history?.messages ?? []
  const readable = await readableIn(wholeConversation, thread, 1, { ...scope, place, watch })
  return {
    wholeConversation,
    written: readable.map(({ text, body = text, ...message }) => ({ ...message, text: body })),
  }
}

/**
 * Whether it was all written in the open. Opening a channel passes on its record, and not its messages. One earlier message rules out the
 * whole thread, since any later answer may repeat it.
 */
async function wasInPublic({ kept, wholeConversation }: Origin, place: string, reader: Reader): Promise<boolean> {
  const { store, queries, workspace } = reader
  const [state, openings] = await Promise.all([
    store.use(placeStates).find({ workspace, place }),
    queries.find('entry', { workspace, place, kind: 'sharing', act: 'share', isWaiting: false }),
  ])
  const openedAt = Math.max(0, ...openings.map(({ at }) => at))
  return state?.visibility === 'public' && [...kept, ...wholeConversation].every(({ at }) => at > openedAt)
}

/**
 * Empty unless that thread is of this channel or the workspace's, and the reader may have that.
 * @param hasTalk the asker's own channel has given its talk already
 */
export async function loadOrigin(
  review: Review | undefined,
  hasMessages: boolean,
  reader: Reader<Context>,
): Promise<Origin> {
  const { viewer, context, store, workspace, now } = reader
  if (!review?.thread || review.isPrivate) return NO_ORIGIN
  const { place, thread } = review
  const isReachable = place === viewer.place ? thread !== viewer.thread : viewer.open.has(place)
  if (!isReachable || !mayRead(viewer, { place })) return NO_ORIGIN
  // On some platforms, a thread is a room of its own.
  const rooms = context.model?.keepsMessages ? [...new Set([place, thread])] : []
  const [watched, ...kept] = await Promise.all([
    hasMessages ? NO_ORIGIN : loadWatched(place, thread, context),
    ...rooms.map((room) => store.use(storedMessages).latest({ workspace, place, room, thread }, MOST_KEPT, now)),
  ])
  const origin = { ...watched, kept: kept.flat() }
  return place === viewer.place || (await wasInPublic(origin, place, reader)) ? origin : NO_ORIGIN
}
