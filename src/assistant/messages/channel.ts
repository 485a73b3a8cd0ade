// Widens what a question reads from its thread to its channel, if NINES_READ_THREADS is `channels`.

import { seesChannel, viewerOf } from '../../core/access/viewer.ts'
import { type Asker, placeOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import {
  type ChannelReader,
  cannotRead,
  type History,
  isIncidentChannel,
  mergeMessages,
  RECENT_MS,
  type Recent,
  type ThreadMessage,
} from '../../core/platform/history.ts'
import { recordQueries } from '../../features/record/queries.ts'
import type { Reader } from '../../features/record/reader.ts'
import { within } from '../../lib/runtime/timeout.ts'
import { STORE_TIMEOUT_MS } from '../../store/lazy-store.ts'
import type { Review } from '../../store/record.ts'
import type { OpenStore } from '../../store/store.ts'
import { DAY_MS } from '../../values/time.ts'

/** Catching up is acknowledged first, so it may wait longer than a question. */
const CATCH_UP_MS = 30_000

type Read = (ms: number) => Promise<Recent>

async function readForCatchingUp(read: Read, after = 0): Promise<History> {
  const { messages, missing } = await read(CATCH_UP_MS)
  if (missing === 'refused') throw cannotRead("I'm not allowed to read this channel.")
  if (missing === 'slow') throw cannotRead("I couldn't read this channel in time. Ask me again in a few minutes.")
  return { messages: messages.filter(({ at }) => at > after), isPart: missing === 'part' }
}

/** The asker's two ways to get messages: `recent` for a question, and `history` for catching up, which may take longer. */
const readersOf = (read: Read): Pick<Asker, 'recent' | 'history'> => ({
  recent: () => read(RECENT_MS),
  history: (after) => readForCatchingUp(read, after),
})

const dayBefore = (to: number) => ({ from: to - DAY_MS, to })

/** Reads a thread. If it began with a question to Nines, this adds the channel's messages from the day before that question. */
async function withDayBefore(readThread: () => Promise<Recent>, channel: ChannelReader): Promise<Recent> {
  const began = performance.now()
  const thread = await readThread()
  if (thread.askedAt === undefined) return thread
  const day = await channel.read(dayBefore(thread.askedAt), Math.max(0, RECENT_MS - (performance.now() - began)))
  const messages = mergeMessages(day.messages, thread.messages)
  const missing = thread.missing ?? day.missing
  if (!missing) return { ...thread, messages }
  return { ...thread, messages, missing: messages.length > 0 ? 'part' : missing }
}

/**
 * Widens what an asker reads: all of an incident's own channel, the last day at a channel's top level, or a thread with the day before it.
 * @param hasReview whether the asker's own thread has one
 */
export async function withChannelMessages<A extends Asker>(asker: A, hasReview: () => Promise<boolean>): Promise<A> {
  const { channelReader: channel, recent, now } = asker
  if (!channel || !seesChannel(asker)) return asker
  const about = await channel.describe(placeOf(asker), true)
  // A thread whose review began before the channel was read as a whole stays with that review.
  if (about && isIncidentChannel(about.name) && !(await hasReview())) {
    const readers = readersOf((ms) => channel.read('whole', ms))
    const conversation = { id: `channel/${placeOf(asker)}` }
    const recentInThread = channel.isTopLevel ? asker.recentInThread : recent
    return { ...asker, ...readers, recentInThread, conversation, incidentChannel: about }
  }
  if (channel.isTopLevel)
    return { ...asker, ...readersOf((ms) => channel.read(dayBefore(now.epochMilliseconds), ms)) }
  return recent ? { ...asker, recent: () => withDayBefore(recent, channel) } : asker
}

/**
 * The thread in which a review began, for a retro or a draft in another thread of that channel.
 * Empty unless the operator lets questions read their channel. A private thread is never read from outside.
 */
export async function loadOutageThread(
  review: Review | undefined,
  { context: { asker, messageReader }, viewer }: Reader<Context>,
): Promise<readonly ThreadMessage[]> {
  // An incident's channel is read as a whole.
  if (!messageReader?.readsChannels || !seesChannel(asker) || asker.incidentChannel) return []
  if (!review?.thread || review.isPrivate || review.place !== viewer.place || review.thread === viewer.thread)
    return []
  // The review itself still answers most questions.
  const read = await asker.channelReader?.readThread?.(review.thread).catch(() => undefined)
  return read?.messages ?? []
}

/** The asker, with a way to read their channel. If the platform or the store fails, only their thread is read. */
export function readingChannel(asker: Asker, store: OpenStore): Promise<Asker> {
  const { workspace, place, thread } = viewerOf(asker)
  async function hasReview(): Promise<boolean> {
    if (thread === undefined) return false
    return (await (await store()).use(recordQueries).find('review', { workspace, place, thread })).length > 0
  }
  return withChannelMessages(asker, () => within(STORE_TIMEOUT_MS, hasReview())).catch(() => asker)
}
