// Says who can read a server's channels, and reads them for `/slo watch`. The REST API is enough for that, because a replica that stands by has no gateway.

import {
  type AnyThreadChannel,
  type Channel,
  ChannelType,
  type Client,
  ClientUser,
  type ForumChannel,
  type Guild,
  type GuildMember,
  type NewsChannel,
  RESTJSONErrorCodes,
  Routes,
  SnowflakeUtil,
  type TextChannel,
} from 'discord.js'
import { lookUpChannel } from '../../src/core/platform/channel-source.ts'
import type { ChannelSource, FoundChannel, PlaceFacts, WatchedChannel } from '../../src/core/platform/watching.ts'
import { cachePerObject } from '../../src/lib/runtime/recent.ts'
import { isRefused } from './errors.ts'
import { isCurrent, waitingAtMost } from './gateway.ts'
import { peopleNamed } from './people.ts'
import { factsOf, isPublic, TO_READ } from './public.ts'
import { readSince } from './watched-messages.ts'

/** Discord's limits are a few requests in a few seconds, so reading several threads in a row has to wait that long. */
const LONGEST_WAIT_MS = 5000

type Watchable = TextChannel | NewsChannel | ForumChannel

export const isWatchable = (channel: Channel | null | undefined): channel is Watchable =>
  channel?.type === ChannelType.GuildText ||
  channel?.type === ChannelType.GuildAnnouncement ||
  channel?.type === ChannelType.GuildForum

const mayRead = (channel: Watchable, me: GuildMember): boolean => channel.permissionsFor(me).has(TO_READ)

export const asFound = (channel: Watchable, me: GuildMember): FoundChannel => ({
  place: channel.id,
  name: channel.name,
  isIn: mayRead(channel, me),
})

const inFlight = cachePerObject((_: Guild) => new Map<string, Promise<unknown>>())

/**
 * Joins the same request if it's still under way. An assistant calls several tools at once, and separate requests would wait for
 * Discord's rate limit, until each answer gives up on them.
 */
function fetchOnce<T>(guild: Guild, key: string, request: () => Promise<T>): Promise<T> {
  const requests = inFlight(guild)
  const running = requests.get(key) ?? request().finally(() => requests.delete(key))
  requests.set(key, running)
  return running as Promise<T>
}

const fetchMe = (guild: Guild): Promise<GuildMember> =>
  fetchOnce(guild, 'me', () => guild.members.fetchMe({ force: true }))

/** Undefined if it's gone, or of another server. */
async function fetchIn(guild: Guild, id: string): Promise<Channel | undefined> {
  if (!/^\d{17,20}$/.test(id)) return undefined
  const channel = await fetchOnce(guild, id, () => guild.client.channels.fetch(id, { force: true })).catch(
    (error: unknown) => (isRefused(error, RESTJSONErrorCodes.UnknownChannel) ? null : Promise.reject(error)),
  )
  return channel && 'guildId' in channel && channel.guildId === guild.id ? channel : undefined
}

/** Also undefined if the bot can't see it. */
async function fetchChannel(guild: Guild, id: string): Promise<Watchable | undefined> {
  const channel = await fetchIn(guild, id).catch((error: unknown) =>
    isRefused(error, RESTJSONErrorCodes.MissingAccess) ? undefined : Promise.reject(error),
  )
  return isWatchable(channel) ? channel : undefined
}

/** Without Read Message History, Discord would answer as if the channel were empty. */
async function fetchReadable(guild: Guild, id: string): Promise<Watchable | undefined> {
  const [channel, me] = await Promise.all([fetchChannel(guild, id), fetchMe(guild)])
  return channel && mayRead(channel, me) ? channel : undefined
}

/** Discord leaves out the channels that the bot can't view. */
const fetchAll = (guild: Guild) => fetchOnce(guild, 'all', () => guild.channels.fetch())

/**
 * One channel comes from the gateway's copy if it can, since an answer waits for it. Several are asked for, because a late response may
 * have overwritten what an event has put into that copy, and nothing else would repair it.
 */
async function locateIn(guild: Guild | undefined, places: readonly string[]): Promise<Map<string, PlaceFacts>> {
  const [first = '', ...others] = places
  const isAtHand = others.length === 0 && isCurrent(guild) && guild?.channels.cache.has(first)
  const channels = guild && (isAtHand ? guild.channels.cache : await fetchAll(guild))
  return new Map(places.map((place) => [place, factsOf(channels?.get(place))]))
}

async function findIn(guild: Guild, prefix: string): Promise<FoundChannel[]> {
  const [channels, me] = await Promise.all([fetchAll(guild), fetchMe(guild)])
  return [...channels.values()]
    .filter(isWatchable)
    .filter((channel) => isPublic(channel) && channel.name.toLowerCase().startsWith(prefix.toLowerCase()))
    .map((channel) => asFound(channel, me))
}

async function describePublic(guild: Guild): Promise<Map<string, WatchedChannel>> {
  const readable = (await findIn(guild, '')).filter(({ isIn }) => isIn)
  return new Map(readable.map(({ place, name }) => [place, { name, isPrivate: false }]))
}

/** The public threads that may have messages since then, however old they are. Discord lists the last to be archived first. */
async function threadsSince({ threads }: Watchable, from: number): Promise<AnyThreadChannel[]> {
  const all = [...(await threads.fetchActive()).threads.values()]
  for (let before: number | undefined, hasMore = true; hasMore;) {
    const page = await threads.fetchArchived({ limit: 100, ...(before && { before }) })
    all.push(...page.threads.values())
    before = page.threads.last()?.archiveTimestamp ?? undefined
    hasMore = page.hasMore && before !== undefined && before >= from
  }
  return all.filter(({ type }) => type !== ChannelType.PrivateThread)
}

const unreadable = (): never => {
  throw new Error("I'm not allowed to read that channel or thread")
}

/** @param guildOf gives the server with its current roles, or null for a person's own workspace */
export function createChannelSource(
  client: Client,
  guildOf: (workspace: string) => Promise<Guild | null>,
): ChannelSource {
  const inGuild = <T>(
    workspace: string,
    work: (guild: Guild) => Promise<T>,
    otherwise: () => T | Promise<T>,
  ): Promise<T> =>
    waitingAtMost(LONGEST_WAIT_MS, async () => {
      const guild = await guildOf(workspace)
      if (!guild) return otherwise()
      // The SDK only learns who the bot is by logging in.
      client.user ??= Reflect.construct(ClientUser, [client, await client.rest.get(Routes.user())])
      return work(guild)
    })

  return {
    isGuest: async () => false,
    peopleNamed: (workspace, name, readers) =>
      inGuild(
        workspace,
        (guild) => peopleNamed(guild, name, readers),
        () => [],
      ),
    conversationOf: (_, thread) => thread,
    locate: (workspace, places) =>
      inGuild(
        workspace,
        (guild) => locateIn(guild, places),
        () => locateIn(undefined, places),
      ),
    find: (workspace, prefix) =>
      inGuild(
        workspace,
        (guild) => findIn(guild, prefix),
        () => [],
      ),

    describe(workspace, place) {
      async function describe(guild: Guild) {
        const channel = await fetchReadable(guild, place)
        return channel && { name: channel.name, isPrivate: !isPublic(channel) }
      }
      return inGuild(workspace, describe, () => undefined)
    },

    describeAll: (workspace) => inGuild(workspace, describePublic, () => new Map()),

    lookUp(workspace, given) {
      function lookUp(guild: Guild) {
        const byId = (id: string) =>
          fetchChannel(guild, id).then(async (each) => each && asFound(each, await fetchMe(guild)))
        return lookUpChannel(given, byId, (prefix) => findIn(guild, prefix))
      }
      return inGuild(workspace, lookUp, () => undefined)
    },

    read(workspace, place, id, from) {
      async function read(guild: Guild) {
        const channel = (await fetchReadable(guild, place)) ?? unreadable()
        if (!id) return channel.isThreadOnly() ? { messages: [] } : readSince(channel, from)
        const thread = await fetchIn(guild, id)
        if (!thread) return { messages: [] }
        const isOpen = thread.isThread() && thread.parentId === place && thread.type !== ChannelType.PrivateThread
        return isOpen ? readSince(thread, from) : unreadable()
      }
      return inGuild(workspace, read, unreadable)
    },

    activity(workspace, place, from) {
      async function activity(guild: Guild) {
        const channel = (await fetchReadable(guild, place)) ?? unreadable()
        const topLevel = channel.isThreadOnly() ? [] : [channel]
        return [...topLevel, ...(await threadsSince(channel, from))].flatMap(({ id, lastMessageId }) => {
          const lastAt = lastMessageId ? SnowflakeUtil.timestampFrom(lastMessageId) : -1
          return lastAt >= from ? { thread: id === place ? '' : id, lastAt } : []
        })
      }
      return inGuild(workspace, activity, unreadable)
    },
  }
}
