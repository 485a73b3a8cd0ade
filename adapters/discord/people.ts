// Looks up what Discord doesn't say with a message: what people are called, who goes by a name, and who may read or post in a channel.

import {
  ChannelType,
  type Client,
  type Guild,
  PermissionFlagsBits,
  type PermissionsBitField,
  RESTJSONErrorCodes,
  Routes,
} from 'discord.js'
import { LRUCache } from 'lru-cache'
import type { Asker } from '../../src/core/asker.ts'
import type { Role } from '../../src/core/platform/adapter.ts'
import { goesBy, type Person, personWith, type Readers } from '../../src/core/platform/people.ts'
import { cachePerObject } from '../../src/lib/runtime/recent.ts'
import { ifAnswered } from '../../src/lib/runtime/timeout.ts'
import { isRefused } from './errors.ts'
import { channelReaderFor, readRecent, readThread } from './history.ts'
import { isPublic } from './visibility.ts'

/** Any other error says nothing about the person, and a no may end their tokens for good. */
const NO_MEMBER = [RESTJSONErrorCodes.UnknownMember, RESTJSONErrorCodes.UnknownUser]
const NO_CHANNEL = [RESTJSONErrorCodes.UnknownChannel, RESTJSONErrorCodes.MissingAccess]

type Permissions = Readonly<PermissionsBitField> | null

/**
 * Adds the functions by which the bot can ask Discord about the asker's surroundings. It changes the asker, since a copy would slow
 * every command down.
 * @param guild the server, if the bot is a member of it
 * @param permissions the bot's own in the channel
 */
export function addLookups(asker: Asker, client: Client, guild: Guild | null, permissions: Permissions): Asker {
  const extended: { -readonly [Key in keyof Asker]: Asker[Key] } = asker
  extended.names = (people) => namesIn(client, guild, people)
  extended.isIn = (place, person = asker.person) => canRead(client, guild, place, person)
  extended.history = (after) => readThread(client, asker.place, after)
  extended.barred = () => whyBarred(asker, client, guild, permissions)
  if (!guild) return extended
  extended.mayPostIn = (places) => mayPostIn(guild, asker.person, places)
  if (asker.channel !== undefined) extended.recent = () => readRecent(client, asker.place)
  const channelReader = !asker.isPrivateThread && channelReaderFor(asker, guild)
  if (channelReader) extended.channelReader = channelReader
  return extended
}

/** Says why the bot can't post where the asker is, if it can't. */
async function whyBarred(asker: Asker, client: Client, guild: Guild | null, permissions: Permissions) {
  if (asker.direct) return undefined
  if (!guild)
    return "I'm not a member here, so I can only answer commands. A server admin can add me from my profile."
  if (asker.isPrivateThread && (await isLeftOut(client, asker.place, permissions)))
    return "I'm not in this private thread. Mention me once to add me."
  if (!permissions) return undefined
  const needed = [VIEW, permissionToPost(asker.channel !== undefined)]
  const missing = needed.filter(({ flag }) => !permissions.has(flag)).map(({ name }) => name)
  if (missing.length === 0) return undefined
  return `I'm not allowed to post in this channel, because I'm missing ${missing.join(' and ')}. An admin can fix that in the channel's Permissions.`
}

// Permissions, with their names in Discord's settings.
const VIEW = { flag: PermissionFlagsBits.ViewChannel, name: 'View Channel' }
const SEND = { flag: PermissionFlagsBits.SendMessages, name: 'Send Messages' }
const SEND_IN_THREADS = { flag: PermissionFlagsBits.SendMessagesInThreads, name: 'Send Messages in Threads' }

export const permissionToPost = (inThread: boolean) => (inThread ? SEND_IN_THREADS : SEND)

/** Whether the bot is no member of a private thread, whose commands reach it anyway. False if Discord doesn't say. */
async function isLeftOut(client: Client, thread: string, permissions: Permissions): Promise<boolean> {
  if (permissions?.has(PermissionFlagsBits.ManageThreads)) return false
  const refused = client.rest.get(Routes.threadMembers(thread, client.user?.id)).then(
    () => false,
    (error: unknown) => isRefused(error, ...NO_MEMBER, ...NO_CHANNEL),
  )
  return (await ifAnswered(refused)) ?? false
}

/** The names of people ("123"), roles ("&123") and public channels ("#123"), by their ids. Unknown ones are left out. */
export async function namesIn(
  client: Client,
  guild: Guild | null,
  ids: readonly string[],
): Promise<Map<string, string>> {
  async function nameOf(id: string): Promise<string | undefined> {
    // Anybody can type the characters of a mention, with any text for its id.
    if (!/^[#&]?\d+$/.test(id)) return undefined
    if (id.startsWith('&')) return (await guild?.roles.fetch(id.slice(1)))?.name
    if (id.startsWith('#')) {
      const channel = await guild?.channels.fetch(id.slice(1))
      // The name of a private channel or thread is only for its members.
      return channel && isPublic(channel) ? channel.name : undefined
    }
    const member = await guild?.members.fetch(id).catch(() => undefined)
    return (member ?? (await client.users.fetch(id))).displayName
  }
  const names = await Promise.all(ids.map(async (id) => [id, await nameOf(id).catch(() => undefined)]))
  return new Map(names.filter((pair): pair is [string, string] => pair[1] !== undefined))
}

/**
 * Whether somebody can read a channel or thread, or undefined outside a server. It asks Discord each time, because the bot isn't told when
 * somebody leaves or loses a role.
 */
export async function canRead(
  client: Client,
  guild: Guild | null,
  place: string,
  user: string,
): Promise<boolean | undefined> {
  if (!guild) return undefined
  try {
    const [channel, member] = await Promise.all([
      client.channels.fetch(place, { force: true }),
      guild.members.fetch({ user, force: true }),
    ])
    if (channel === null || channel.isDMBased()) return false
    const permissions = channel.permissionsFor(member)
    if (!permissions?.has(VIEW.flag)) return false
    // A private thread has the permissions of its channel, but only its members and moderators can read it.
    if (channel.type === ChannelType.PrivateThread && !permissions.has(PermissionFlagsBits.ManageThreads))
      await client.rest.get(Routes.threadMembers(place, user))
    return true
  } catch (error) {
    if (isRefused(error, ...NO_MEMBER, ...NO_CHANNEL)) return false
    throw error
  }
}

/** Picks the channels in which somebody may post. */
async function mayPostIn(guild: Guild, user: string, places: readonly string[]): Promise<Set<string>> {
  const [channels, member] = await Promise.all([guild.channels.fetch(), guild.members.fetch({ user, force: true })])
  const needed = [VIEW.flag, SEND.flag]
  return new Set(places.filter((place) => channels.get(place)?.permissionsFor(member).has(needed)))
}

/** Asks Discord whether somebody manages a server, is a member, or has left. Outside a server, a person manages their own workspace. */
export async function fetchRole(guild: Guild | null, user: string): Promise<Role> {
  if (!guild) return 'manager'
  try {
    const { permissions } = await guild.members.fetch({ user, force: true })
    return permissions.has(PermissionFlagsBits.ManageGuild) ? 'manager' : 'member'
  } catch (error) {
    if (isRefused(error, ...NO_MEMBER)) return 'other'
    throw error
  }
}

/** A search has no further pages. */
const MOST_FOUND = 1000
/** Whether somebody can read a private channel takes two requests. */
const MOST_CHECKED = 10
const CACHED_MS = 60_000

/** Finds the people whose names begin with `query`. Rejects if there are too many for Discord to list. */
async function searchMembers(guild: Guild, query: string): Promise<readonly Person[]> {
  const results = await guild.members.search({ query, limit: MOST_FOUND, cache: false })
  if (results.size >= MOST_FOUND) throw new Error("Discord didn't list everybody whose name begins so")
  const people = [...results.values()].filter(({ user }) => !user.bot)
  return people.map(({ id, nickname, user }) => personWith(id, [user.globalName, nickname, user.username]))
}

const searchesIn = cachePerObject(
  (guild: Guild) =>
    new LRUCache<string, readonly Person[]>({
      max: 50,
      ttl: CACHED_MS,
      fetchMethod: (query) => searchMembers(guild, query),
    }),
)

/**
 * A name's first letter, with and without its accent: "Émile" gives "é" and "e". Discord compares the start of a name as it's spelled, so
 * "Zoe" wouldn't find Zoë. A search for its first letter does.
 */
function initialsOf(name: string): string[] {
  const spellings = [name.normalize('NFC'), name.normalize('NFD')]
  return [...new Set(spellings.map(([initial = '']) => initial.toLowerCase()))]
}

/** Finds a server's members by a typed name. Listing them all takes a privileged intent, but searching doesn't. */
export async function peopleNamed(guild: Guild, name: string, { place, isOpen }: Readers): Promise<Person[]> {
  const results = await Promise.all(initialsOf(name).map((initial) => searchesIn(guild).forceFetch(initial)))
  const byId = new Map(results.flat().map((person) => [person.id, person]))
  const named = [...byId.values()].filter((person) => goesBy(person, name))
  if (isOpen) return named
  if (named.length > MOST_CHECKED) throw new Error('Too many people have that name to ask Discord about each')
  const areReaders = await Promise.all(named.map(({ id }) => canRead(guild.client, guild, place, id)))
  return named.filter((_, at) => areReaders[at])
}
