// Reads and describes a workspace's channels when nobody is asking.

import type { Context, webApi } from '@slack/bolt'
import { LRUCache } from 'lru-cache'
import { lookUpChannel } from '../../src/core/platform/channel-source.ts'
import type { Claims } from '../../src/core/platform/deduplicate.ts'
import type { ChannelSource, FoundChannel, WatchedChannel } from '../../src/core/platform/watching.ts'
import { DAY_MS } from '../../src/values/time.ts'
import { authorLookups, isShared } from './channels.ts'
import { isGuestUser } from './company.ts'
import type { Guests } from './guests.ts'
import type { Reader } from './history.ts'
import { type Infos, listChannels, locateChannels, type SlackChannel } from './locate.ts'
import type { ReadLimit } from './read-limit.ts'
import { type Progress, readActivity, readReplies, readTopLevel } from './watched-talk.ts'

const CACHE = { max: 5000, ttl: 10 * 60 * 1000 }

/** Claimed by whoever makes the bot join, so that it doesn't greet a channel that gets a notice anyway. */
export const joinKey = (place: string): string => `slack/joined/${place}`

export const asFound = ({
  id = '',
  name = '',
  is_member = false,
}: Pick<SlackChannel, 'id' | 'name' | 'is_member'>) => ({
  place: id,
  name,
  isIn: is_member,
})

const asWatched = (channel: SlackChannel): WatchedChannel => ({
  name: channel.name ?? '',
  isPrivate: channel.is_private !== false,
  isShared: isShared(channel),
  ...(channel.is_archived && { isArchived: true }),
})

export function createChannelSource(
  clientOf: (workspace: string) => Promise<webApi.WebClient>,
  limitOf: (workspace: string) => ReadLimit,
  claims: Claims,
  guests: Guests,
  infos: Infos,
): ChannelSource {
  const contexts = new LRUCache<string, Context>(CACHE)
  const progress = new LRUCache<string, Progress>({
    ...CACHE,
    ttl: DAY_MS,
    updateAgeOnGet: true,
    memoMethod: () => ({ bookmarks: new Set() }),
  })

  async function readerOf(workspace: string, canWait = false): Promise<Reader> {
    const client = await clientOf(workspace)
    async function identify(): Promise<Context> {
      const { user_id = '', bot_id = '', enterprise_id = '' } = await client.auth.test()
      const found = { botUserId: user_id, botId: bot_id, enterpriseId: enterprise_id, isEnterpriseInstall: false }
      contexts.set(workspace, found)
      return found
    }
    const context = contexts.get(workspace) ?? (await identify())
    const limit = limitOf(workspace)
    const takeUnasked: ReadLimit['takeUnasked'] = (method) => limit.takeUnasked(method, canWait)
    return {
      client,
      context,
      ...authorLookups({ client, context }, workspace, guests),
      limit: { ...limit, takeUnasked },
    }
  }

  async function find(workspace: string, prefix: string, withArchived = false): Promise<FoundChannel[]> {
    const all = listChannels(await clientOf(workspace), workspace, 'conversations.list', { withArchived })
    const found: FoundChannel[] = []
    for await (const channel of all)
      found.push({ ...asFound(channel), ...(channel.is_archived && { isArchived: true }) })
    return found.filter(({ name }) => name.startsWith(prefix.toLowerCase()))
  }

  return {
    find,
    locate: async (workspace, places, stored) =>
      locateChannels({ client: await clientOf(workspace), infos }, workspace, places, stored),
    isGuest: async (workspace, person) =>
      isGuestUser(await guests.fetchUser(await clientOf(workspace), workspace, person), workspace),
    peopleNamed: async (workspace, name, readers) => guests.named(await clientOf(workspace), workspace, name, readers),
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
      const own = listChannels(await clientOf(workspace), workspace, 'users.conversations', { withArchived: false })
      const all = new Map<string, WatchedChannel>()
      for await (const channel of own) all.set(channel.id ?? '', asWatched(channel))
      return all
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
