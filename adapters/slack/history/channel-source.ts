// Reads and describes a workspace's channels when nobody is asking.

import type { Context } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import type { Claims } from '../../../src/core/platform/deduplicate.ts'
import {
  type ChannelSource,
  type FoundChannel,
  lookUpChannel,
  type WatchedChannel,
} from '../../../src/core/platform/watching.ts'
import { DAY_MS } from '../../../src/values/time.ts'
import { createListings } from '../lookups/cache.ts'
import {
  type ClientOf,
  type Infos,
  isShared,
  listChannels,
  locateChannels,
  PAGE,
  pageOfChannels,
  type SlackChannel,
} from '../lookups/channels.ts'
import { type Guests, isGuestUser } from '../lookups/people.ts'
import { authorLookups } from '../lookups/senders.ts'
import type { Client } from '../send.ts'
import type { Reader } from './history.ts'
import type { ReadLimit } from './read-limit.ts'
import { type Progress, readActivity, readReplies, readTopLevel } from './watched.ts'

const CACHE = { max: 5000, ttl: 10 * 60 * 1000 }
/** A list of one page is always loaded again, and each further page keeps it for so long. */
const LIST_FRESH_MS = 30_000
const LIST_WAITS_MS = { ifNeeded: 8000, forHints: 1500 }

/** Claimed by whoever makes the bot join, so that it doesn't greet a channel that gets a notice anyway. */
export const joinKey = (place: string): string => `slack/joined/${place}`

export function asFound({ id = '', name = '', is_member = false }: SlackChannel): FoundChannel {
  return { place: id, name, isIn: is_member }
}

const asWatched = (channel: SlackChannel): WatchedChannel => ({
  name: channel.name ?? '',
  isPrivate: channel.is_private !== false,
  isShared: isShared(channel),
  ...(channel.is_archived && { isArchived: true }),
})

export function createChannelSource(
  clientOf: ClientOf,
  limitOf: (workspace: string) => ReadLimit,
  claims: Claims,
  { guests, infos }: { readonly guests: Guests; readonly infos: Infos },
  signal: AbortSignal,
): ChannelSource {
  const contexts = new LRUCache<string, Context>(CACHE)
  const progress = new LRUCache<string, Progress>({
    ...CACHE,
    ttl: DAY_MS,
    updateAgeOnGet: true,
    memoMethod: () => ({ bookmarks: new Set() }),
  })

  /** Asks who the bot is in a workspace, which Bolt would say with an event. */
  async function fetchContext(client: Client, workspace: string): Promise<Context> {
    const { user_id = '', bot_id = '', enterprise_id = '' } = await client.auth.test()
    const context = { botUserId: user_id, botId: bot_id, enterpriseId: enterprise_id, isEnterpriseInstall: false }
    contexts.set(workspace, context)
    return context
  }

  /** Puts together what reading a workspace's messages takes: its client, the bot's ids, lookups of authors, and the rate limit. */
  async function readerOf(workspace: string, canWait = false): Promise<Reader> {
    const client = await clientOf(workspace)
    const context = contexts.get(workspace) ?? (await fetchContext(client, workspace))
    const limit = limitOf(workspace)
    const takeUnasked: ReadLimit['takeUnasked'] = (method) => limit.takeUnasked(method, canWait)
    return {
      client,
      context,
      ...authorLookups({ client, context }, workspace, guests),
      limit: { ...limit, takeUnasked },
    }
  }

  /** Creates the cache of each workspace's public channels. The longer a list is, the longer it's kept. */
  function createPublicLists(withArchived: boolean) {
    async function fetchPage(workspace: string, cursor: string) {
      const client = await clientOf(workspace)
      const page = await pageOfChannels(client, workspace, 'conversations.list', cursor, { withArchived })
      const items = page.items.map((channel) => ({
        id: channel.id ?? '',
        found: { ...asFound(channel), ...(channel.is_archived && { isArchived: true as const }) },
      }))
      return { ...page, items }
    }
    return createListings(fetchPage, (length) => Math.floor(length / PAGE) * LIST_FRESH_MS, signal)
  }
  const lists = { inUse: createPublicLists(false), all: createPublicLists(true) }

  /**
   * Finds the public channels whose names begin with a prefix. Rejects if their list takes too long, but that goes on loading for the next
   * call.
   */
  async function find(workspace: string, prefix: string, withArchived = false): Promise<FoundChannel[]> {
    const { ifNeeded } = LIST_WAITS_MS
    const { items, isFresh } = await lists[withArchived ? 'all' : 'inUse'].get(workspace, ifNeeded, ifNeeded)
    if (!isFresh) throw new Error("Slack didn't list the channels")
    const channels = Array.from(items.values(), ({ found }) => found)
    return channels.filter(({ name }) => name.startsWith(prefix.toLowerCase()))
  }

  return {
    find,
    async lastListed(workspace) {
      const { items, isWhole } = await lists.inUse.get(workspace, LIST_WAITS_MS.forHints)
      return isWhole ? Array.from(items.values(), ({ found }) => found) : undefined
    },
    locate: async (workspace, places, stored) =>
      locateChannels({ client: await clientOf(workspace), infos }, workspace, places, stored),
    isGuest: async (workspace, person) =>
      isGuestUser(await guests.fetchUser(await clientOf(workspace), workspace, person), workspace),
    peopleNamed: async (workspace, name, readers) =>
      guests.named(await clientOf(workspace), workspace, name, readers),
    // Each takes up to five calls of conversations.info, and questions need some of the minute's 50.
    noticesAMinute: 6,
    hasFewReads: (workspace) => limitOf(workspace).hasFewReads(),
    conversationOf: (_, thread) => thread,
    threadBelow: (reference) => reference.split('/')[1] ?? '',
    activity: async (workspace, place, from) =>
      readActivity(await readerOf(workspace), place, from, progress.memo(`${workspace}/${place}`)),

    async read(workspace, place, thread, from, canWait) {
      const reader = await readerOf(workspace, canWait)
      if (thread) return readReplies(reader, place, thread, from)
      return readTopLevel(reader, place, from, progress.memo(`${workspace}/${place}`))
    },

    async describe(workspace, place) {
      const client = await clientOf(workspace)
      const channel = await infos.current(client, workspace, place)
      if (!channel || !(channel.is_member || isShared(channel))) return undefined
      return asWatched(channel)
    },

    async describeAll(workspace) {
      const channels = listChannels(await clientOf(workspace), workspace, 'users.conversations', {
        withArchived: false,
      })
      return new Map(await Array.fromAsync(channels, (channel) => [channel.id ?? '', asWatched(channel)] as const))
    },

    async lookUp(workspace, given) {
      const client = await clientOf(workspace)
      async function byId(id: string): Promise<FoundChannel | undefined> {
        const channel = await infos.current(client, workspace, id)
        return channel && !channel.is_archived ? asFound(channel) : undefined
      }
      return lookUpChannel(given, byId, (prefix) => find(workspace, prefix))
    },

    async join(workspace, place) {
      const client = await clientOf(workspace)
      const channel = await infos.current(client, workspace, place)
      if (channel && isShared(channel)) return
      await claims.claim(joinKey(place), Temporal.Now.instant())
      await client.conversations.join({ channel: place })
    },
  }
}
