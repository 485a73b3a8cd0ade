// Remembers the lines that JSON lines give as `overhear`, in place of a platform's threads and channels. It's all in memory.

import { LRUCache } from 'lru-cache'
import type { Asker } from '../../src/core/asker.ts'
import {
  type ChannelPage,
  type ChannelReader,
  MOST_MESSAGES,
  type OwnMessage,
  type Recent,
  readChannel,
  readInTime,
  type ThreadMessage,
} from '../../src/core/platform/history.ts'
import type { ChannelSource, FoundChannel } from '../../src/core/platform/watching.ts'
import type { InPlace } from '../../src/store/schema.ts'
import { DAY_MS } from '../../src/values/time.ts'
import { createPlaces, type Places } from './places.ts'

/**
 * In characters. Past a limit the oldest messages go, except a thread's first, and the threads that were used longest ago. A question gets
 * less than is kept for a watch.
 */
const LIMITS = {
  message: 40_000,
  question: 1_000_000,
  thread: 5_000_000,
  all: 10_000_000,
  perMessage: 100,
  channels: 5000,
  /** The bot's own messages in all threads, and how many of them a thread keeps. */
  allOwn: 2_000_000,
  ownInThread: 50,
}

interface Channel {
  announced?: InPlace & FoundChannel
  /** The threads that have messages. */
  readonly threads: Set<string>
  /** When the conversation at its top level began. */
  askedAt?: number
  /** Some of its messages from before then have been dropped. */
  hiddenUntil?: number
}

/** A thread or a top level. */
interface KeptConversation extends Recent {
  /** Its channel's key. */
  readonly channel: string
  readonly messages: ThreadMessage[]
  readonly size: number
}

interface Memory {
  /** By `keyOf` their channel and thread. A top level has the key of its channel. */
  readonly threads: LRUCache<string, KeptConversation>
  readonly channels: LRUCache<string, Channel>
  readonly places: Places
}

const keyOf = ({ workspace, place }: InPlace, thread?: string): string => JSON.stringify([workspace, place, thread])

const sizeOf = ({ text }: Pick<ThreadMessage, 'text'>): number => text.length + LIMITS.perMessage

/** Notes that a channel's history is incomplete up to the last of these messages, which are no longer kept. */
function noteDropped(channel: Channel, messages: readonly ThreadMessage[]): void {
  for (const { at } of messages) channel.hiddenUntil = Math.max(channel.hiddenUntil ?? 0, at + 1)
}

/** What a question gets to read of a conversation: its first message, and as many of the latest as fit the limits. */
function recentOf(conversation: KeptConversation | undefined): Recent {
  if (!conversation) return { messages: [] }
  const { messages: all, missing, askedAt } = conversation
  const messages = [...all.slice(0, 1), ...all.slice(Math.max(1, all.length - MOST_MESSAGES + 1))]
  let size = messages.reduce((sum, each) => sum + sizeOf(each), 0)
  while (size > LIMITS.question) size -= sizeOf(messages.splice(1, 1)[0] as ThreadMessage)
  return { messages, askedAt, ...((missing || messages.length < all.length) && { missing: 'part' }) }
}

export type Overheard = ReturnType<typeof createOverheard>

/** Creates the console's memory of threads and channels, which answers what Slack or Discord would be asked. */
export function createOverheard() {
  const threads = new LRUCache<string, KeptConversation>({
    maxSize: LIMITS.all,
    sizeCalculation: ({ size }) => size + LIMITS.perMessage,
    dispose: ({ channel, messages }) => messages[0] && noteDropped(channels.memo(channel), messages),
    noDisposeOnSet: true,
  })
  const channels = new LRUCache<string, Channel>({ max: LIMITS.channels, memoMethod: () => ({ threads: new Set() }) })
  const places = createPlaces()
  const memory = { threads, channels, places }
  const ownMessages = new LRUCache<string, OwnMessage>({ maxSize: LIMITS.allOwn, sizeCalculation: sizeOf })
  /** The keys of each thread's messages in `ownMessages`. */
  const ownKeys = new LRUCache<string, readonly string[]>({ max: LIMITS.channels })

  return {
    places,
    channels: createChannelSource(memory),
    add: (asker: Asker, message: ThreadMessage): void => keepMessage(memory, asker, message),

    /** The asker's channel, if it's public, and is new or has been renamed since the last call. */
    announce({ workspace, place }: Asker): FoundChannel | undefined {
      const channel = channels.memo(keyOf({ workspace, place }))
      const facts = places.locate({ workspace, place })
      if (facts?.visibility !== 'public') {
        delete channel.announced
        return undefined
      }
      if (channel.announced?.name === facts.name) return undefined
      const found = { place, name: facts.name, isIn: true }
      channel.announced = { workspace, ...found }
      return found
    },

    /** Notes what the bot has posted in a thread. */
    addOwn(where: InPlace, thread: string, ref: string, message: OwnMessage): void {
      const key = keyOf(where, thread)
      const ownKey = JSON.stringify([where.workspace, ref])
      ownMessages.set(ownKey, message)
      ownKeys.set(key, [...(ownKeys.get(key) ?? []), ownKey].slice(-LIMITS.ownInThread))
    },

    editOwn(workspace: string, ref: string, text: string): void {
      const key = JSON.stringify([workspace, ref])
      const before = ownMessages.get(key)
      if (before) ownMessages.set(key, { ...before, text })
    },

    /** What reads the asker's thread and channel. If nothing was overheard there, catching up asks for a transcript. */
    readers(asker: Asker, readsChannels = false): Partial<Asker> {
      if (asker.thread === undefined) return asker.direct ? {} : topLevelReaders(memory, asker, readsChannels)
      const own = (ownKeys.get(keyOf(asker, asker.thread)) ?? []).flatMap((key) => ownMessages.get(key) ?? [])
      return { ...threadReaders(memory, asker, own, readsChannels), conversation: { id: asker.thread } }
    },
  }
}

/** Adds a message to the asker's thread or top level, and drops the oldest ones beyond the limit. */
function keepMessage({ threads, channels }: Memory, asker: Asker, message: ThreadMessage): void {
  const key = keyOf(asker, asker.thread)
  const channel = keyOf(asker)
  const before: KeptConversation = threads.get(key) ?? { channel, messages: [], size: 0 }
  const kept = { ...message, text: message.text.slice(0, LIMITS.message) }
  before.messages.push(kept)
  let size = before.size + sizeOf(kept)
  const isPart = kept.text !== message.text || size > LIMITS.thread
  while (size > LIMITS.thread) {
    const dropped = before.messages.splice(1, 1)
    noteDropped(channels.memo(channel), dropped)
    size -= sizeOf(dropped[0] as ThreadMessage)
  }
  threads.set(key, { ...before, size, ...(isPart && { missing: 'part' }) })
  if (asker.thread !== undefined) channels.memo(channel).threads.add(asker.thread)
}

/** The asker's functions for reading their thread and its channel. A thread that isn't known yet is begun here. */
function threadReaders(memory: Memory, asker: Asker, own: OwnMessage[], readsChannels: boolean): Partial<Asker> {
  const { threads } = memory
  const key = keyOf(asker, asker.thread)
  const isNew = !threads.has(key)
  if (isNew) threads.set(key, { channel: keyOf(asker), messages: [], size: 0, askedAt: asker.now.epochMilliseconds })
  const thread = { ...recentOf(threads.get(key)), ...(own.length > 0 && { own }) }
  const readers = {
    recent: async () => thread,
    // A first question reads the channel in place of its thread, even below a post.
    recentInThread: async () => thread,
    ...(!asker.direct && { channelReader: createChannelReader(memory, asker, readsChannels && isNew) }),
  }
  if (!thread.messages[0]) return readers
  return {
    ...readers,
    parent: async () => thread.messages[0],
    history: async (after = 0) => ({ messages: thread.messages.filter(({ at }) => at > after) }),
  }
}

/**
 * The asker's functions for reading a channel, if they're in none of its threads. Questions about the top level's messages go on from each
 * other for a day, so that its review can be kept.
 */
function topLevelReaders(memory: Memory, asker: Asker, readsChannels: boolean): Partial<Asker> {
  const channel = memory.channels.memo(keyOf(asker))
  const channelReader = createChannelReader(memory, asker, true)
  if (!readsChannels || !memory.threads.has(keyOf(asker))) return { channelReader }
  const now = asker.now.epochMilliseconds
  if (now - (channel.askedAt ?? 0) > DAY_MS) channel.askedAt = now
  return { channelReader, conversation: { id: `top level/${channel.askedAt}` } }
}

/** Creates the reader of the asker's channel, over the messages that were overheard there. */
function createChannelReader(
  { threads, channels, places }: Memory,
  asker: Asker,
  isTopLevel: boolean,
): ChannelReader {
  const { threads: ids } = channels.memo(keyOf(asker))
  const recentIn = (id?: string): Recent => recentOf(threads.get(keyOf(asker, id)))
  async function* pages(from: number, to: number): AsyncGenerator<ChannelPage> {
    const { messages: all, missing } = recentIn()
    const messages = all.filter(({ at }) => from <= at && at <= to)
    const latest = [...ids].map((id) => ({ id, lastAt: recentIn(id).messages.at(-1)?.at ?? 0 }))
    yield { messages, count: messages.length, threads: latest, hasMore: !!missing && (all[1]?.at ?? from) >= from }
  }
  async function* readThread(id: string): AsyncGenerator<Recent> {
    yield recentIn(id)
  }
  return {
    isTopLevel,
    async describe(place = asker.place) {
      // A place that no line has used as a channel may be somebody's direct chat.
      const { name = '', isDirect, isPrivate = false } = places.of({ ...asker, place })
      return isDirect === false ? { name, isPrivate } : undefined
    },
    readThread: async (id) => recentIn(id),
    read(part, ms) {
      const reading =
        part === 'whole' ? readChannel(pages(0, Infinity), readThread) : readChannel(pages(part.from, part.to))
      return readInTime(reading, () => false, ms)
    },
  }
}

/** What `/slo watch` reads channels through. */
function createChannelSource({ threads, channels, places }: Memory): ChannelSource {
  const messagesIn = (where: InPlace, thread: string): readonly ThreadMessage[] =>
    threads.get(keyOf(where, thread || undefined))?.messages.toSorted((a, b) => a.at - b.at) ?? []

  // A place that no line has named counts as a public channel, because a watch in the store outlasts the lines that named it.
  async function describe(workspace: string, place: string) {
    const { name = place, isDirect, isPrivate = false } = places.of({ workspace, place })
    return isDirect ? undefined : { name, isPrivate }
  }

  return {
    describe,
    async locate(workspace, ids) {
      const located = ids.map((place) => [place, places.locate({ workspace, place })] as const)
      return new Map(located.flatMap(([place, facts]) => (facts ? [[place, facts]] : [])))
    },
    async lookUp(workspace, typed) {
      const place = /^<?#?([^\s#<>]+)>?$/.exec(typed.trim())?.[1]
      if (place === undefined) return undefined
      const channel = await describe(workspace, place)
      return channel?.isPrivate === false ? { place, name: channel.name, isIn: true } : undefined
    },
    find: async (workspace, prefix) =>
      [...channels.values()]
        .flatMap(({ announced }) => (announced?.workspace === workspace ? announced : []))
        .filter(({ name }) => name.toLowerCase().startsWith(prefix.toLowerCase()))
        .map(({ place, name }) => ({ place, name, isIn: true })),
    read: async (workspace, place, thread, from) => ({
      messages: messagesIn({ workspace, place }, thread).filter(({ at }) => at >= from),
      hiddenUntil: channels.get(keyOf({ workspace, place }))?.hiddenUntil,
    }),
    activity: async (workspace, place, from) =>
      ['', ...(channels.get(keyOf({ workspace, place }))?.threads ?? [])].flatMap((thread) => {
        const lastAt = messagesIn({ workspace, place }, thread).at(-1)?.at ?? -1
        return lastAt >= from ? { thread, lastAt } : []
      }),
    isGuest: async (workspace, person) => places.isGuest(workspace, person),
    peopleNamed: async (workspace, name, readers) => places.peopleNamed(workspace, name, readers),
    conversationOf: (_, thread) => thread,
    threadBelow: (reference) => reference,
  }
}
