// Widens what a question reads from its thread to its channel, if NINES_READ_THREADS is `channels`.

import { seesChannel } from '../../core/access/checks.ts'
import { type Asker, placeOf } from '../../core/asker.ts'
import {
  type ChannelReader,
  cannotRead,
  type History,
  isIncidentChannel,
  mergeMessages,
  RECENT_MS,
  type Recent,
} from '../../core/platform/history.ts'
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

const readersOf = (read: Read): Pick<Asker, 'recent' | 'history'> => ({
  recent: () => read(RECENT_MS),
  history: (after) => readForCatchingUp(read, after),
})

const dayBefore = (to: number) => ({ from: to - DAY_MS, to })

/** A thread that began with a question to Nines goes on from what that question read. */
async function withDayBefore(readThread: () => Promise<Recent>, channel: ChannelReader): Promise<Recent> {
  const began = performance.now()
  const thread = await readThread()
  if (thread.askedAt === undefined) return thread
  const day = await channel.read(dayBefore(thread.askedAt), Math.max(0, RECENT_MS - (performance.now() - began)))
  const messages = mergeMessages(day.messages, thread.messages)
  const missing = thread.missing ?? day.missing
  return { ...thread, messages, ...(missing && { missing: messages[0] ? 'part' : missing }) }
}

/** @param hasReview whether the asker's own thread has one */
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
  if (channel.isTopLevel) return { ...asker, ...readersOf((ms) => channel.read(dayBefore(now.epochMilliseconds), ms)) }
  return recent ? { ...asker, recent: () => withDayBefore(recent, channel) } : asker
}
