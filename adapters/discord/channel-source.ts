// Says who can read a server's channels, and reads them for `/slo watch`. The REST API is enough for that, because a replica that stands by has no gateway.

import {
  type AnyThreadChannel,
  type Channel,
  ChannelType,
  type Client,
  ClientUser,
  type Guild,
  type GuildMember,
  RESTJSONErrorCodes,
  Routes,
  SnowflakeUtil,
} from 'discord.js'
import type { History } from '../../src/core/platform/history.ts'
import {
  type ChannelSource,
  type FoundChannel,
  lookUpChannel,
  type PlaceFacts,
  type WatchedChannel,
} from '../../src/core/platform/watching.ts'
import { cachePerObject } from '../../src/lib/runtime/recent.ts'
import { ignoring } from './errors.ts'
import { isCurrent, waitingAtMost } from './gateway.ts'
import { peopleNamed } from './people.ts'
import {
  asFound,
  factsOf,
  isOpenThreadIn,
  isPublic,
  isReadableBy,
  isWatchable,
  type Watchable,
} from './visibility.ts'
import { readSince } from './watching.ts'

/** Discord's limits are a few requests in a few seconds, so reading several threads in a row has to wait that long. */
const LONGEST_WAIT_MS = 5000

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

/** Fetches a channel or a thread of this server. Undefined if it's gone, or of another server. */
async function fetchInGuild(guild: Guild, id: string): Promise<Channel | undefined> {
  if (!/^\d{17,20}$/.test(id)) return undefined
  const fetching = fetchOnce(guild, id, () => guild.client.channels.fetch(id, { force: true }))
  const channel = await fetching.catch(ignoring(RESTJSONErrorCodes.UnknownChannel))
  return channel && 'guildId' in channel && channel.guildId === guild.id ? channel : undefined
}

/** Fetches a text, announcement or forum channel. Undefined for any other, and if the bot can't see it. */
async function fetchWatchable(guild: Guild, id: string): Promise<Watchable | undefined> {
  const channel = await fetchInGuild(guild, id).catch(ignoring(RESTJSONErrorCodes.MissingAccess))
  return isWatchable(channel) ? channel : undefined
}

/** Fetches a channel if the bot may read its history. Without Read Message History, Discord would answer as if the channel were empty. */
async function fetchReadable(guild: Guild, id: string): Promise<Watchable | undefined> {
  const [channel, me] = await Promise.all([fetchWatchable(guild, id), fetchMe(guild)])
  return channel && isReadableBy(me, channel) ? channel : undefined
}

/** Fetches a server's channels. Discord leaves out those that the bot can't view. */
const fetchAllChannels = (guild: Guild) => fetchOnce(guild, 'all', () => guild.channels.fetch())

/**
 * Says of each channel whether it's public, private or missing. One channel comes from the gateway's copy if it can, since an answer waits
 * for it. Several are asked for, because a late response may have overwritten what an event has put into that copy, and nothing else would
 * repair it.
 */
async function fetchVisibility(
  guild: Guild | undefined,
  places: readonly string[],
): Promise<Map<string, PlaceFacts>> {
  const [first = '', ...others] = places
  const isCached = others.length === 0 && isCurrent(guild) && guild?.channels.cache.has(first)
  const channels = guild && (isCached ? guild.channels.cache : await fetchAllChannels(guild))
  return new Map(places.map((place) => [place, factsOf(channels?.get(place))]))
}

/** Finds the public channels whose names begin with a prefix, such as "inc-". */
async function findPublic(guild: Guild, prefix: string): Promise<FoundChannel[]> {
  const [channels, me] = await Promise.all([fetchAllChannels(guild), fetchMe(guild)])
  return [...channels.values()]
    .filter(isWatchable)
    .filter((channel) => isPublic(channel) && channel.name.toLowerCase().startsWith(prefix.toLowerCase()))
    .map((channel) => asFound(channel, me))
}

async function describeChannel(guild: Guild, place: string): Promise<WatchedChannel | undefined> {
  const channel = await fetchReadable(guild, place)
  return channel && { name: channel.name, isPrivate: !isPublic(channel) }
}

/** Finds the channel that somebody has typed as a mention, an id or a name. */
async function lookUp(guild: Guild, typed: string): Promise<FoundChannel | undefined> {
  async function byId(id: string) {
    const channel = await fetchWatchable(guild, id)
    return channel && asFound(channel, await fetchMe(guild))
  }
  return lookUpChannel(typed, byId, (prefix) => findPublic(guild, prefix))
}

/** Describes all public channels that the bot can read, by their ids. */
async function describePublic(guild: Guild): Promise<Map<string, WatchedChannel>> {
  const readable = (await findPublic(guild, '')).filter(({ isIn }) => isIn)
  return new Map(readable.map(({ place, name }) => [place, { name, isPrivate: false }]))
}

/** The public threads that may have messages since then, however old they are. Discord lists the last to be archived first. */
async function threadsSince({ threads }: Watchable, from: number): Promise<AnyThreadChannel[]> {
  const all = [...(await threads.fetchActive()).threads.values()]
  let before: number | undefined
  let hasMore = true
  while (hasMore) {
    const page = await threads.fetchArchived({ limit: 100, ...(before && { before }) })
    all.push(...page.threads.values())
    before = page.threads.last()?.archiveTimestamp ?? undefined
    hasMore = page.hasMore && before !== undefined && before >= from
  }
  return all.filter(({ type }) => type !== ChannelType.PrivateThread)
}

const throwUnreadable = (): never => {
  throw new Error("I'm not allowed to read that channel or thread")
}

/** Reads a thread, or the channel's top level if `threadId` is empty. */
async function readMessages(guild: Guild, place: string, threadId: string, from: number): Promise<History> {
  const channel = (await fetchReadable(guild, place)) ?? throwUnreadable()
  if (!threadId) return channel.isThreadOnly() ? { messages: [] } : readSince(channel, from)
  const thread = await fetchInGuild(guild, threadId)
  if (!thread) return { messages: [] }
  return isOpenThreadIn(place, thread) ? readSince(thread, from) : throwUnreadable()
}

/** Lists the top level and the threads that have had a message since then. */
async function listActivity(guild: Guild, place: string, from: number) {
  const channel = (await fetchReadable(guild, place)) ?? throwUnreadable()
  const topLevel = channel.isThreadOnly() ? [] : [channel]
  return [...topLevel, ...(await threadsSince(channel, from))].flatMap(({ id, lastMessageId }) => {
    const lastAt = lastMessageId ? SnowflakeUtil.timestampFrom(lastMessageId) : -1
    return lastAt >= from ? { thread: id === place ? '' : id, lastAt } : []
  })
}

/** @param guildOf gives the server with its current roles, or null for a person's own workspace */
export function createChannelSource(
  client: Client,
  guildOf: (workspace: string) => Promise<Guild | null>,
): ChannelSource {
  /** Turns work on a server into a method that takes a workspace. In a person's own workspace, `otherwise` answers. */
  function inGuild<Args extends unknown[], Result>(
    work: (guild: Guild, ...args: Args) => Promise<Result>,
    otherwise: NoInfer<(...args: Args) => Result | Promise<Result>>,
  ) {
    return (workspace: string, ...args: Args): Promise<Result> =>
      waitingAtMost(LONGEST_WAIT_MS, async () => {
        const guild = await guildOf(workspace)
        if (!guild) return otherwise(...args)
        // The SDK only learns who the bot is by logging in.
        client.user ??= Reflect.construct(ClientUser, [client, await client.rest.get(Routes.user())])
        return work(guild, ...args)
      })
  }

  return {
    isGuest: async () => false,
    conversationOf: (_, thread) => thread,
    peopleNamed: inGuild(peopleNamed, () => []),
    locate: inGuild(fetchVisibility, (places) => fetchVisibility(undefined, places)),
    find: inGuild(findPublic, () => []),
    describe: inGuild(describeChannel, () => undefined),
    describeAll: inGuild(describePublic, () => new Map()),
    lookUp: inGuild(lookUp, () => undefined),
    read: inGuild(readMessages, throwUnreadable),
    activity: inGuild(listActivity, throwUnreadable),
  }
}
