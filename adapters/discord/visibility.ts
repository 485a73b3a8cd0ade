// Decides who can read a channel, and tells the bot when that may have changed.

import {
  type AnyThreadChannel,
  type Channel,
  ChannelFlags,
  ChannelType,
  type ForumChannel,
  type GuildBasedChannel,
  type GuildMember,
  type NewsChannel,
  PermissionFlagsBits,
  type Role,
  type TextChannel,
} from 'discord.js'
import type { Bot } from '../../src/core/bot.ts'
import type { FoundChannel, PlaceFacts } from '../../src/core/platform/watching.ts'
import { workspaceOf } from './receive.ts'

const TO_READ = [PermissionFlagsBits.ViewChannel, PermissionFlagsBits.ReadMessageHistory]

/** Whether the bot can't view a channel. The gateway sends such a one with a made-up name and overwrite. */
const isHidden = ({ flags }: GuildBasedChannel): boolean => flags.has(ChannelFlags.ChannelObfuscated)

/** A channel is public if @everyone may read it, and no role or member is denied that. A denial for the bot hides it from no person. */
export function isPublic(channel: GuildBasedChannel): boolean {
  if (isHidden(channel)) return false
  if (channel.isThread())
    return channel.type !== ChannelType.PrivateThread && channel.parent !== null && isPublic(channel.parent)
  // Only those who may connect to a voice channel can read its chat.
  const needed = channel.isVoiceBased() ? [...TO_READ, PermissionFlagsBits.Connect] : TO_READ
  const keepsSomebodyOut = channel.permissionOverwrites.cache.some(
    ({ id, deny }) => id !== channel.client.user?.id && deny.any(needed),
  )
  return !keepsSomebodyOut && channel.permissionsFor(channel.guild.roles.everyone).has(needed)
}

export const isOpenThreadIn = (place: string, channel: Channel | null): channel is AnyThreadChannel =>
  channel?.isThread() === true && channel.parentId === place && channel.type !== ChannelType.PrivateThread

export type Watchable = TextChannel | NewsChannel | ForumChannel

export const isWatchable = (channel: Channel | null | undefined): channel is Watchable =>
  channel?.type === ChannelType.GuildText ||
  channel?.type === ChannelType.GuildAnnouncement ||
  channel?.type === ChannelType.GuildForum

export const isReadableBy = (me: GuildMember, channel: Watchable): boolean => channel.permissionsFor(me).has(TO_READ)

export const asFound = (channel: Watchable, me: GuildMember): FoundChannel => ({
  place: channel.id,
  name: channel.name,
  isIn: isReadableBy(me, channel),
})

/** Whether it's a server's channel that people write in, and so neither a direct chat, a thread nor a category. */
const isPlace = (channel: Channel): channel is GuildBasedChannel =>
  !channel.isDMBased() && !channel.isThread() && channel.type !== ChannelType.GuildCategory

/** A channel's name, and whether it's public or private. It's missing if it's gone, hidden from the bot, or no channel to write in. */
export function factsOf(channel: Channel | null | undefined): PlaceFacts {
  if (!channel || !isPlace(channel) || isHidden(channel)) return { visibility: 'missing', name: '' }
  return { visibility: isPublic(channel) ? 'public' : 'private', name: channel.name }
}

/**
 * Tells the bot who can read a channel now. A category's permissions are copied to the channels that are synced with it, and each of those
 * gets an event of its own.
 */
export async function notePlace(bot: Bot, channel: Channel): Promise<void> {
  if (!isPlace(channel)) return
  const where = { workspace: workspaceOf(channel.guildId), place: channel.id }
  await bot.notePlace?.(where, factsOf(channel), Temporal.Now.instant())
}

/**
 * Tells the bot of all channels again if @everyone's permissions have changed. No channel gets an event when the permissions of @everyone
 * change. Those of other roles can only add readers.
 */
export async function noteRole(bot: Bot, before: Role, { id, guild, permissions }: Role): Promise<void> {
  if (id !== guild.roles.everyone.id || permissions.equals(before.permissions)) return
  for (const channel of guild.channels.cache.values()) await notePlace(bot, channel)
}
