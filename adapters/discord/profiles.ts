// Looks up what Discord doesn't say with a message: what people are called in the server, and whether the bot may post in the channel.

import {
  ChannelType,
  type Client,
  type Guild,
  PermissionFlagsBits,
  type PermissionsBitField,
  RESTJSONErrorCodes,
  Routes,
} from 'discord.js'
import type { Asker } from '../../src/core/asker.ts'
import type { Role } from '../../src/core/platform/adapter.ts'
import { ifAnswered } from '../../src/lib/runtime/timeout.ts'
import { isRefused } from './errors.ts'
import { channelReaderFor, readRecent, readThread } from './history.ts'
import { isPublic } from './public.ts'

/** Any other error says nothing about the person, and a no may end their tokens for good. */
const NO_MEMBER = [RESTJSONErrorCodes.UnknownMember, RESTJSONErrorCodes.UnknownUser]
const NO_CHANNEL = [RESTJSONErrorCodes.UnknownChannel, RESTJSONErrorCodes.MissingAccess]

/**
 * @param guild the server, if the bot is a member of it
 * @param permissions the bot's own in the channel
 */
export function lookupsFor(
  asker: Asker,
  client: Client,
  guild: Guild | null,
  permissions: Readonly<PermissionsBitField> | null,
): Partial<Asker> {
  const channelReader = guild && !asker.isPrivateThread && channelReaderFor(asker, guild)
  return {
    ...(channelReader && { channelReader }),
    names: (people) => namesIn(client, guild, people),
    isIn: (place, person = asker.person) => canRead(client, guild, place, person),
    ...(guild && { mayPostIn: (places) => mayPostIn(guild, asker.person, places) }),
    history: (after) => readThread(client, asker.place, after),
    ...(guild && asker.channel !== undefined && { recent: () => readRecent(client, asker.place) }),
    async barred() {
      if (asker.direct) return undefined
      if (!guild)
        return "I'm not a member here, so I can only answer commands. A server admin can add me from my profile."
      if (asker.isPrivateThread && (await isLeftOut(client, asker.place, permissions)))
        return "I'm not in this private thread. Mention me once to add me."
      const missing =
        permissions &&
        [VIEW, permissionToPost(asker.channel !== undefined)]
          .filter(([flag]) => !permissions.has(flag))
          .map(([, name]) => name)
      return missing && missing.length > 0
        ? `I'm not allowed to post in this channel, because I'm missing ${missing.join(' and ')}. An admin can fix that in the channel's Permissions.`
        : undefined
    },
  }
}

/** Commands reach the bot from a private thread that it can't see. False if Discord doesn't say. */
async function isLeftOut(
  client: Client,
  thread: string,
  permissions: Readonly<PermissionsBitField> | null,
): Promise<boolean> {
  if (permissions?.has(PermissionFlagsBits.ManageThreads)) return false
  const refused = client.rest.get(Routes.threadMembers(thread, client.user?.id)).then(
    () => false,
    (error: unknown) => isRefused(error, ...NO_MEMBER, ...NO_CHANNEL),
  )
  return (await ifAnswered(refused)) ?? false
}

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
  const found = await Promise.all(ids.map(async (id) => [id, await nameOf(id).catch(() => undefined)] as const))
  return new Map(found.flatMap(([id, name]) => (name === undefined ? [] : [[id, name]])))
}

/** It asks Discord each time, because the bot isn't told when somebody leaves or loses a role. */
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
    if (!permissions?.has(VIEW[0])) return false
    // A private thread has the permissions of its channel, but only its members and moderators can read it.
    if (channel.type === ChannelType.PrivateThread && !permissions.has(PermissionFlagsBits.ManageThreads))
      await client.rest.get(Routes.threadMembers(place, user))
    return true
  } catch (error) {
    if (isRefused(error, ...NO_MEMBER, ...NO_CHANNEL)) return false
    throw error
  }
}

async function mayPostIn(guild: Guild, user: string, places: readonly string[]): Promise<Set<string>> {
  const [channels, member] = await Promise.all([guild.channels.fetch(), guild.members.fetch({ user, force: true })])
  const needed = [VIEW[0], PermissionFlagsBits.SendMessages]
  return new Set(places.filter((place) => channels.get(place)?.permissionsFor(member).has(needed)))
}

/** Outside a server, a person has a workspace of their own. */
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

const VIEW = [PermissionFlagsBits.ViewChannel, 'View Channel'] as const

/** The permission that posting needs, and its name in Discord's settings. */
export const permissionToPost = (inThread: boolean): readonly [bigint, string] =>
  inThread
    ? [PermissionFlagsBits.SendMessagesInThreads, 'Send Messages in Threads']
    : [PermissionFlagsBits.SendMessages, 'Send Messages']
